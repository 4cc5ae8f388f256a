"""The id of a study: `<link of its scenario>.<its request as JSON, in base64url>.<its key>`. It is untrusted input.

The routes and the page of a stress test use the first two parts alone.
"""

import json
from base64 import b64decode, urlsafe_b64encode

from simulator.browser_engine.links import DAMAGED, Link, decoded, within_limit
from simulator.scenarios.checked import loaded
from simulator.scenarios.mistake import Mistake
from simulator.stage.data import JsonObject
from simulator.studies.study import Request


def encode_request(link: Link, request: Request) -> str:
    """The first two parts. Raises Mistake if they are too long."""
    content = json.dumps(request, ensure_ascii=False, separators=(",", ":"), sort_keys=True)
    return within_limit(f"{link.encoded()}.{urlsafe_b64encode(content.encode()).decode().rstrip('=')}")


def decode_request(encoded: str) -> tuple[Link, JsonObject]:
    """The scenario and the request, which is not checked yet. Raises Mistake."""
    text, _dot, payload = encoded.rpartition(".")
    try:
        request = loaded(b64decode(payload + "=" * (-len(payload) % 4), altchars="-_", validate=True))
    except ValueError:
        raise Mistake("link", DAMAGED) from None
    link = decoded(text)
    if link.lanes or link.actions or link.challenge:
        raise Mistake("link", DAMAGED)
    return link, request
