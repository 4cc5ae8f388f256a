"""Masks the parts of an endpoint name that may be credentials, because scenarios are shared."""

import re
from itertools import pairwise

MASK = "{id}"

_KNOWN = re.compile(
    r"(?<![\w-])eyJ[\w-]{8,}+(?>\.[\w=-]*+)*+"  # JSON Web Token
    r"|(?<!\d)\d{5,}+(?::|%3[Aa])[\w-]{20,}+"  # Telegram bot token
    r"|(?<![\w-])(?:[spr]k_(?:live|test)_|whsec_|xox[a-z]-|gh[pousr]_|github_pat_|glpat-|AKIA|AIza)[\w-]{8,}+"
    r"|(?<=://)[^/\s]+(?=@)"  # user and password of a URL
    r"|(?<=(?<!\w)')(?>[^']|'')++(?=')",
    re.A,
)  # SQL string literal
_ASSIGNED = re.compile(r"((?:token|key|secret|password|passwd|pwd|signature)=|\bbearer )[^\s/&,]+", re.I)
_AFTER_KEYWORD = re.compile(
    r"((?<![a-z])(?:token|(?:api)?key|secret|password|reset|invite|invitation|verify|confirm|activate|unsubscribe|(?:web)?hook)s?/)"
    r"([\w.~%+=:-]{6,}+)",
    re.I | re.A,
)
_PIECE = re.compile(r"[\w~%+=-]{8,}", re.A)
_RUN = re.compile(r"[A-Za-z0-9]{8,}")
_HEX, _VERSION = re.compile(r"[0-9a-fA-F]+"), re.compile(r"[vV]\d{1,2}(?:(?:alpha|beta)\d?)?$|(?i:oauth)2")
_CAMEL_WORD = re.compile(r"(?:^[a-z]|[A-Z])[a-z]{2,}")
_ESCAPE = re.compile(r"%[0-9a-fA-F]{2}")
_RPC = re.compile(r"/?(?:\w+\.)*[A-Z]\w*/[A-Za-z]\w*", re.A)


def is_rpc(name: str) -> bool:
    """Whether `name` has the form of a gRPC method, package.Service/Method, and so is no URL path."""
    return _RPC.fullmatch(name) is not None


def without_credentials(name: str) -> str:
    """`name` with MASK for each token. Decimal and hexadecimal IDs are left to `without_ids`."""
    masked = _ASSIGNED.sub(lambda found: found[1] + MASK, _KNOWN.sub(MASK, name))
    masked = _AFTER_KEYWORD.sub(lambda found: found[0] if _is_words(found[2]) else found[1] + MASK, masked)
    in_path = "/" in name and not is_rpc(name)
    return _PIECE.sub(lambda found: MASK if _is_token(found[0], in_path) else found[0], masked)


def _is_words(segment: str) -> bool:
    """Whether a path segment reads like part of a route: "confirm-email", "validateToken"."""
    words = re.split(r"[._-]|(?<=[a-z]{2})(?=[A-Z][a-z])", _VERSION.sub("", segment))
    return all(re.fullmatch(r"[A-Z]?[a-z]{0,15}", word) for word in words)


def _is_token(piece: str, in_path: bool) -> bool:
    """Whether letters and digits alternate as in random text. In a URL path, any long mixture of digits and capitals counts too."""
    for run in _RUN.findall(_VERSION.sub("", _ESCAPE.sub("-", piece))):
        if _HEX.fullmatch(run):
            continue
        digit_changes = sum(first.isdigit() != second.isdigit() for first, second in pairwise(run))
        case_changes = sum(first.islower() and second.isupper() for first, second in pairwise(run))
        is_camel_case = sum(map(len, _CAMEL_WORD.findall(run))) >= 0.6 * len(run)
        if digit_changes >= 5 or (len(run) >= 16 and 5 * (digit_changes + case_changes) >= len(run) + 4 and not is_camel_case):
            return True
        if in_path and len(run) >= 10 and digit_changes >= (3 if run.islower() else 1):
            return True
    return False
