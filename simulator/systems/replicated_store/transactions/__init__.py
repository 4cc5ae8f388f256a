"""Transactions across replicas, each of which is one shard.

workloads    transaction generators           transactor   the client: reads, then requests the commit
coordinator  two-phase commit                 shard        reads, locks and votes of one replica
oracle       the timestamp oracle             isolation    online detection of isolation anomalies
"""
