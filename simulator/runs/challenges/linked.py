"""Opens a challenge's link from an interactive site as an attempt on this server."""

from simulator.browser_engine.links import Link
from simulator.custom_systems.folder import engine_of
from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Who, mine
from simulator.runs.challenges.attempts import start_attempt
from simulator.runs.challenges.repository import parsed
from simulator.runs.models import UNFINISHED, Challenge, Run, State, Try


def open_attempt(link: Link, who: Who) -> Run:
    """The run before the link's actions, which `guarded.branch` adds. An identical earlier one of `who` is reused.

    Only the options come from the link; the setup and the verdict are this server's.
    """
    challenge = Challenge.objects.filter(key=link.challenge, builtin=True).first()
    if challenge is None:
        raise Mistake("challenge", N_("This link is an attempt at a challenge that this server does not offer."), status=404)
    document = parsed(challenge).with_options(link.options).document()
    attempts = mine(who, Try.objects.filter(challenge=challenge, assignment=None)).values("run")
    usable = Run.objects.filter(pk__in=attempts, parent=None, state__in=(*UNFINISHED, State.DONE), engine_version=engine_of(document))
    earlier = (run for run in usable if (run.document, run.seed, run.journal) == (document, document["seed"], []))
    return next(earlier, None) or start_attempt(challenge, who, dict(link.options))
