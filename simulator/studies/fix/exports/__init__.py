"""What a fix can be turned into: a patch, a comparison and an HTML page."""
