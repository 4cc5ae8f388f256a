"""Django's CommandError, for modules that must not import Django until there is an error."""


def command_error(message: str) -> Exception:
    """A CommandError to raise."""
    from django.core.management.base import CommandError

    error: Exception = CommandError(message)
    return error
