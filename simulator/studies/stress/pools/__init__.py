"""The stress test of a whole configuration: each pool is tested as it would be alone, and becomes a row."""
