"""What the page "Test a config" asks for. The same code answers in a server's process and in the browser's worker.

session.py keeps the base and the cells of one page in memory, and lists the kinds of request. scheduler.py interleaves and
cancels the requests, and is all that a host needs.
"""
