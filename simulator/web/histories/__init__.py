"""Histories: the checker's page and REST endpoints."""
