"""The session engine: Django's database sessions, except that in open mode the session of a visitor does not expire.

A visitor's session key owns their work, so the cookie is all the proof there is. Sign-ins expire as usual.
"""

import re

from django.conf import settings
from django.contrib.auth import SESSION_KEY
from django.contrib.sessions.backends import db
from django.contrib.sessions.backends.base import UpdateError
from django.db import DatabaseError
from django.utils import timezone

from simulator.runs.disk import failures
from simulator.runs.owners.owner_keys import BROWSER, of_session
from simulator.runs.owners.ownership import has_work
from simulator.runs.write_turns import write_turn

VISITOR = "visitor"
"""The session field that holds the visitor's owner key. Signing in rotates the session key itself."""

RENEWED = "renewed"
COOKIE_AGE_S = 400 * 24 * 3600
"""The longest that browsers keep a cookie."""

KEY = re.compile(rf"({BROWSER})?[a-z0-9]{{32}}")


class SessionStore(db.SessionStore):
    """The name of this class is part of the signature of stored sessions, so it must be the same as Django's."""

    _optional = False
    """Whether the request can be served without storing its session."""

    def load(self) -> dict[str, object]:
        """The stored data. A session that has expired or was deleted is restored, signed out, if its key owns work."""
        key = self.session_key
        data: dict[str, object] = super().load()
        if not settings.DISTVIZ_OPEN:
            return data
        if self.session_key is None and key and KEY.fullmatch(key) and has_work(of_session(key)):
            self.model.objects.update_or_create(
                session_key=key, defaults={"session_data": self.encode({}), "expire_date": self.get_expiry_date(expiry=COOKIE_AGE_S)}
            )
            self._session_key = key
        if self.session_key and SESSION_KEY not in data:
            data.setdefault(VISITOR, self.session_key)  # also after a change of SECRET_KEY, which makes the stored data unreadable
        return data

    def get_session_cookie_age(self) -> int:
        """The lifetime of the cookie and of the stored session, in seconds."""
        visitor = settings.DISTVIZ_OPEN and SESSION_KEY not in self
        return COOKIE_AGE_S if visitor else int(super().get_session_cookie_age())

    def save(self, must_create: bool = False) -> None:
        """Store the session. Django would report a full disk as a session that was deleted meanwhile."""
        try:
            with write_turn():
                super().save(must_create)
        except UpdateError as error:
            if error.__context__ is None or not failures.is_disk_full(error):
                raise
            if not self._optional:
                raise error.__context__ from None

    def keep_alive(self, optional: bool = False) -> None:
        """Create the session if there is none, and renew a visitor's cookie once a day. If that is `optional`, a full disk skips it."""
        self._optional = optional
        signed_in, today = SESSION_KEY in self, timezone.now().date().isoformat()  # reading drops a key that is not ours
        if not self.session_key:
            try:
                self.create()
            except DatabaseError as error:
                if not (optional and failures.is_disk_full(error)):
                    raise
                self._session_key = None
                return
            self[VISITOR] = self.session_key
        if not signed_in and self.get(RENEWED) != today:
            self[RENEWED] = today

    def _get_new_session_key(self) -> str:
        return BROWSER + str(super()._get_new_session_key())
