"""Code that the Compose, Kubernetes and trace importers share to build an architecture diagram."""
