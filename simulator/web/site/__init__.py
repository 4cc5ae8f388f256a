"""What `export-site --interactive` adds to the static site of course/site.py."""
