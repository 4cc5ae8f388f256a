"""Makes a user's text safe for a log or a terminal."""


def printable(text: str) -> str:
    """`text` with its control characters escaped."""
    return "".join(character if character.isprintable() else ascii(character)[1:-1] for character in text)
