"""Checkers for the delivery guarantees of a partitioned log such as Kafka.

micro_ops.py extracts the sends and polls of an operation, partition.py groups them by partition, and judging.py checks each guarantee.
delivery.py finds lost and unseen records, and origins.py finds reads that no send explains.
"""
