"""The files that Maelstrom writes for a test, for the scripts that read them."""
