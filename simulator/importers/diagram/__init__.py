"""Code that the compose and trace importers share to build an architecture diagram."""
