"""The export files of a run, which a server and the browser write alike."""
