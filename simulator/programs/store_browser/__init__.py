"""`distviz maelstrom serve`: the saved tests as web pages on a loopback port."""
