"""The error of a runtime that cannot be fetched or built."""


class RuntimeUnavailableError(Exception):
    """The message says what is missing and what the user can do about it."""
