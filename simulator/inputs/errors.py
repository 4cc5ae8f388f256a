"""The error for inputs that only the command line and the Python API take."""


class InputError(Exception):
    """An invalid file name or option. Unlike a Mistake, it has no field and is only in English."""
