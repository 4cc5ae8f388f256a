"""The page My work, and the requests with which it changes a row. simulator/runs/my_work groups and stores the rows."""
