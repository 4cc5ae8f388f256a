"""The command line for people: verdicts, tables and progress bars on a terminal, and the commands built on the Python API."""
