"""Importers: request logs, distributed traces and compose files, read and turned into scenarios."""
