"""A request that is sent twice under the same key makes one thing: the header `Idempotency-Key` of REST."""

import json
from dataclasses import dataclass
from hashlib import sha256
from typing import Any

from django.db.models import QuerySet

from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.owners.owner_keys import BROWSER

LONGEST = 255


@dataclass(frozen=True, slots=True)
class Attempt:
    """request_key: who asks under which key; request_body: what for. Both as hashes, for the fields of that name."""

    request_key: str
    request_body: str

    def earlier(self, things: QuerySet[Any]) -> Any:
        """Which of `things` an attempt before this one made, or None; Mistake where that one asked for something else."""
        made = things.filter(request_key=self.request_key).first()
        if made and made.request_body != self.request_body:
            sentence = N_("This Idempotency-Key was already used for a different request. Use a new key for each request.")
            raise Mistake("Idempotency-Key", sentence, status=422)
        return made


def attempt(key: str, body: Any, who: Who) -> Attempt | None:
    """This person's attempt with the JSON `body`; None without a key."""
    if not key:
        return None
    if len(key) > LONGEST:
        raise Mistake("Idempotency-Key", N_("An Idempotency-Key must have at most 255 characters."))
    person = f"user {who.user.pk}" if who.signed_in else f"visitor {who.session_key.removeprefix(BROWSER)}"
    return Attempt(_hash([person, key]), _hash(body))


def _hash(value: Any) -> str:
    return sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()
