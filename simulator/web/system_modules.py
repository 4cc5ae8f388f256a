"""The URL of a system's browser module."""

from django.templatetags.static import static

from simulator.stage.system_modules import system_entry


def system_module(key: str, editable: bool = False) -> str | None:
    """The URL of `system_entry(key, editable)`."""
    name = system_entry(key, editable)
    return static(name) if name else None
