"""The id of a stress test: the link of its scenario (../links.py), a dot, and its request as JSON in base64url. It is untrusted input."""

import json
from base64 import b64decode, urlsafe_b64encode
from collections.abc import Mapping

from simulator.browser_engine import site_files
from simulator.browser_engine.links import DAMAGED, MAX_LENGTH, TOO_LONG, Link, decoded
from simulator.scenarios.checked import loaded
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.stage.data import JsonObject
from simulator.studies.stress.request import read_request


def encode_id(link: Link, request: Mapping[str, object]) -> str:
    """The text that `decode_id` reads. Raises Mistake if it is too long, or if the request is invalid."""
    canonical = read_request(request).model_dump(mode="json", exclude_unset=True)  # as in a plan, so that "Run again" finds the same id
    content = json.dumps(canonical, ensure_ascii=False, separators=(",", ":"), sort_keys=True)
    stress_id = f"{link.encoded()}.{urlsafe_b64encode(content.encode()).decode().rstrip('=')}"
    if len(stress_id) > MAX_LENGTH:
        raise Mistake("link", Phrase(TOO_LONG, most=MAX_LENGTH), status=413)
    return stress_id


def decode_id(stress_id: str) -> tuple[Link, JsonObject]:
    """The scenario and the request, which is not checked yet. Raises Mistake."""
    text, _dot, payload = stress_id.rpartition(".")
    try:
        request = loaded(b64decode(payload + "=" * (-len(payload) % 4), altchars="-_", validate=True))
    except ValueError:
        raise Mistake("link", DAMAGED) from None
    link = decoded(text)
    if link.lanes or link.actions or link.challenge:
        raise Mistake("link", DAMAGED)
    return link, request


def locate_page(stress_id: str) -> str:
    """The request has its own parameter, so that "Open a link" on a server still finds the scenario."""
    text, _dot, payload = stress_id.rpartition(".")
    return f"{site_files.STRESS}#run={text}&stress={payload}"
