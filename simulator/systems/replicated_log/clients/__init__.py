"""The producer, and the metadata cache that it shares with the consumer."""
