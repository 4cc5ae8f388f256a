"""Importers: request logs, distributed traces, Compose files and Kubernetes manifests, read and turned into scenarios."""
