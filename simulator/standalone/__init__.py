"""What the server, the Python API and the terminal share. Nothing here imports Django or needs a service."""
