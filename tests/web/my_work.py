"""Reads the page My work."""

from django.test import Client


def rows(client: Client, **query) -> list:
    """The ShownRows of the page."""
    return client.get("/runs/", query).context["rows"]


def expanded(client: Client, number: int = 0) -> str:
    """The page with one row expanded."""
    return client.get("/runs/", {"open": rows(client)[number].key}).content.decode()
