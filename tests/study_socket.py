"""Follows a study over the WebSocket of a running server, as its page does."""

import json
from collections.abc import Iterator
from functools import reduce
from operator import getitem

from websockets.sync.client import connect

from tests.stack import COMPILE_S, Visitor


def follow_study(visitor: Visitor, study_id: str) -> Iterator[dict]:
    """The study after each message, until it has ended. The same object is changed and yielded again."""
    cookies = "; ".join(f"{cookie.name}={cookie.value}" for cookie in visitor.cookies)
    url, study = visitor.stack.url, None
    with connect(f"{url.replace('http', 'ws')}/ws/", origin=url, additional_headers={"Cookie": cookies}, max_size=None, proxy=None) as wire:
        wire.send(json.dumps({"do": "watch_study", "study": study_id}))
        while study is None or study["state"] in ("queued", "running"):
            message = json.loads(wire.recv(COMPILE_S))
            assert message["is"] == "study", message
            study = apply_changes(study, message["changes"])
            yield study


def apply_changes(study: dict | None, changes: list) -> dict:
    """`study`, changed in place."""
    holder = [study]
    for path, value in changes:
        *parents, last = [0, *path]
        reduce(getitem, parents, holder)[last] = value
    return holder[0]
