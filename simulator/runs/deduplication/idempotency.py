"""Support for the `Idempotency-Key` header: a repeated request creates only one object."""

import json
from dataclasses import dataclass
from hashlib import sha256
from typing import TypeVar

from django.db.models import Model, QuerySet

from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.owners.owner_keys import BROWSER

Row = TypeVar("Row", bound=Model)

LONGEST = 255


@dataclass(frozen=True, slots=True)
class Attempt:
    """Hashes of the sender with the key (`request_key`) and of the body (`request_body`), stored in the model fields of those names."""

    request_key: str
    request_body: str

    def earlier(self, rows: QuerySet[Row]) -> Row | None:
        """The row created by an earlier request with this key, or None. Raises Mistake if that request had another body."""
        row = rows.filter(request_key=self.request_key).first()
        if row and row.request_body != self.request_body:
            sentence = N_("This Idempotency-Key was already used for a different request. Use a new key for each request.")
            raise Mistake("Idempotency-Key", sentence, status=422)
        return row


def attempt(key: str, body: object, who: Who) -> Attempt | None:
    """The attempt for a request with the JSON `body`, or None if it has no key."""
    if not key:
        return None
    if len(key) > LONGEST:
        raise Mistake("Idempotency-Key", N_("An Idempotency-Key must have at most 255 characters."))
    sender = f"user {who.user.pk}" if who.signed_in else f"visitor {who.session_key.removeprefix(BROWSER)}"
    return Attempt(_hash([sender, key]), _hash(body))


def _hash(value: object) -> str:
    return sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()
