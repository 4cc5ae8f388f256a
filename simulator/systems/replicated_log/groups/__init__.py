"""Consumer groups: the consumer, the group coordinator with both rebalance protocols, the assignors, and consumer lag."""
