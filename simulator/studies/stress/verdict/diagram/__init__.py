"""What the stress test of a diagram found: verdicts.py judges each cell, cells.py explains it, summary.py sums up, table.py joins them."""
