"""Who may see, change and make what, and how much of it: budgets by role.

Pages, REST and sockets all ask here, so that they cannot disagree.
"""

from dataclasses import dataclass
from typing import Any

from django.db.models import Q, QuerySet

from simulator.engine.words import N_
from simulator.runs import Forbidden
from simulator.runs.owners import owner_keys
from simulator.runs.owners.owned import Owned, Visibility

MB = 1024 * 1024
DAY_S = 24 * 3600

SIGN_IN_FIRST = N_("Sign in first: only signed-in users can create content on this server.")


@dataclass(frozen=True, slots=True)
class Budget:
    """The most that one person may ask for: of one Run, Hunt or Experiment, at one time, in one upload."""

    events: int
    simulated_s: int
    trace_bytes: int
    concurrent_runs: int
    upload_bytes: int
    hunt_seeds: int
    hunt_events: int
    concurrent_hunts: int
    experiment_replications: int
    experiment_requests: int
    concurrent_experiments: int
    journal: int = 200


BUDGETS = {
    "visitor": Budget(events=50_000_000, simulated_s=7 * DAY_S, trace_bytes=64 * MB, concurrent_runs=8,
                      upload_bytes=64 * MB, hunt_seeds=10_000, hunt_events=200_000_000, concurrent_hunts=2, experiment_replications=20_000,
                      experiment_requests=500_000_000, concurrent_experiments=2),
    "member": Budget(events=200_000_000, simulated_s=30 * DAY_S, trace_bytes=128 * MB, concurrent_runs=16,
                     upload_bytes=128 * MB, hunt_seeds=100_000, hunt_events=1_000_000_000, concurrent_hunts=4, experiment_replications=100_000,
                     experiment_requests=2_000_000_000, concurrent_experiments=4),
    "staff": Budget(events=1_000_000_000, simulated_s=90 * DAY_S, trace_bytes=256 * MB, concurrent_runs=64,
                    upload_bytes=256 * MB, hunt_seeds=1_000_000, hunt_events=10_000_000_000, concurrent_hunts=8, experiment_replications=1_000_000,
                    experiment_requests=20_000_000_000, concurrent_experiments=8),
}


@dataclass(frozen=True, slots=True)
class Who:
    """A person as the rules see them. `session_key` stands for a visitor (owner_keys.py); it is never shown to anybody.

    single_user: the local user, who also owns what earlier releases stored under any session. browser_key: the key of the browser's own
    session, where new work is stored under another key.
    """

    user: Any = None
    session_key: str = ""
    open_mode: bool = False
    single_user: bool = False
    browser_key: str = ""

    @property
    def keys(self) -> set[str]:
        """The owner keys of this person's work without an account."""
        return owner_keys.aliases(self.session_key, self.browser_key)

    @property
    def signed_in(self) -> bool:
        """Whether there is a user behind it."""
        return bool(self.user and self.user.is_authenticated)

    @property
    def role(self) -> str:
        """visitor, member or staff."""
        if not self.signed_in:
            return "visitor"
        return "staff" if self.user.is_staff else "member"

    @property
    def budget(self) -> Budget:
        """What this person may ask for."""
        return BUDGETS[self.role]

    @property
    def may_create(self) -> bool:
        """Signed in; or anybody with a session in open mode."""
        return self.signed_in or (self.open_mode and bool(self.session_key))

    def made(self, thing: Owned) -> bool:
        """Whether `thing` is this person's own."""
        if self.signed_in and thing.owner_id == self.user.pk:
            return True
        return thing.owner_id is None and (thing.session_key in self.keys or (self.single_user and owner_keys.is_local(thing.session_key)))

    def marks(self) -> dict:
        """The fields that make a new thing this person's."""
        return {"owner": self.user, "session_key": ""} if self.signed_in else {"session_key": self.session_key}


def can_see(who: Who, thing: Owned) -> bool:
    """Own things, unlisted and public ones, built-in Scenarios; staff see everything.

    A teacher sees a Run that was handed in to them, where whoever looked it up knows of that (challenges/hand_ins.py, with_teachers).
    """
    return (thing.visibility != Visibility.PRIVATE or getattr(thing, "builtin", False)
            or who.made(thing) or who.role == "staff" or any(who.made(one) for one in getattr(thing, "teachers", ())))


def can_change(who: Who, thing: Owned) -> bool:
    """Own things; staff may change everything. In deployed mode only who is signed in."""
    return who.may_create and (who.made(thing) or who.role == "staff")


def needs_create(who: Who) -> None:
    """Forbidden unless this person may create."""
    if not who.may_create:
        raise Forbidden(SIGN_IN_FIRST)


def needs_change(who: Who, thing: Owned) -> None:
    """Forbidden unless this person may change `thing`."""
    needs_create(who)
    if not can_change(who, thing):
        raise Forbidden(N_("This item belongs to another user."))


def visible(who: Who, things: QuerySet) -> QuerySet:
    """Those of `things` that may be listed to this person: own, public, built-in (unlisted needs the link)."""
    if who.role == "staff":
        return things
    listed = Q(visibility=Visibility.PUBLIC) | _own(who)
    if any(field.name == "builtin" for field in things.model._meta.fields):
        listed |= Q(builtin=True)
    return things.filter(listed)


def mine(who: Who, things: QuerySet) -> QuerySet:
    """Those of `things` that this person made."""
    return things.filter(_own(who))


def _own(who: Who) -> Q:
    own = Q(owner=None, session_key__in=sorted(who.keys))
    if who.single_user:
        own |= owner_keys.local_work()
    return own | Q(owner=who.user) if who.signed_in else own
