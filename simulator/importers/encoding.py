"""The character encoding of a user's file. Every reader asks here, and chardet decides."""

CODE_PAGES = {"cp1252": "Windows-1252", "gb18030": "GB18030"}
"""The display names of the legacy encodings. Each further candidate would make short files in these two misread more often."""

_CANDIDATES = ("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", *CODE_PAGES)


def detect_encoding(content: bytes, sample_bytes: int | None = None) -> str:
    """The codec for `content`, judged by all of it or by its first `sample_bytes`. Binary content gets UTF-8, and fails to decode."""
    import chardet  # commands that read no file do not pay for loading it

    found = chardet.detect(
        content, max_bytes=sample_bytes or len(content) + 1, include_encodings=_CANDIDATES, compat_names=False, no_match_encoding=None
    )["encoding"]
    return "utf-8" if found is None or found == "ascii" else found  # what follows an ASCII sample need not be ASCII


def storable(text: str) -> str:
    """`text` with U+FFFD for NUL and for unpaired surrogates, which escapes can produce and no database or response can hold."""
    valid = text if text.isascii() else text.encode("utf-16", "surrogatepass").decode("utf-16", "replace")
    return valid.replace("\0", "\ufffd")
