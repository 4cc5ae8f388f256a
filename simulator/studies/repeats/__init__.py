"""A run or comparison with other seeds."""
