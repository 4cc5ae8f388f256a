"""Judges of a log with partitions, such as Kafka's: what was sent and polled, held against what delivery may promise.

deeds.py says what an operation sent and read, partition.py gathers it by partition, judging.py asks whether each promise was kept.
delivery.py finds lost and unseen records, origins.py reads that no send explains.
"""
