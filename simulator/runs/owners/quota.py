"""How much one person may store: Runs and Recordings together."""

from django.conf import settings
from django.db.models import Sum
from django.db.models.functions import Length

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.access import MB, Who, mine
from simulator.runs.models import Recording, Run


def stored_bytes(who: Who) -> int:
    """What the Runs and Recordings of `who` take. A Trace that several Runs show counts for each."""
    runs = mine(who, Run.objects.order_by()).aggregate(total=Sum("trace_bytes"))["total"]
    recordings = mine(who, Recording.objects.order_by()).aggregate(total=Sum(Length("arrays")))["total"]
    return (runs or 0) + (recordings or 0)


def most_bytes(who: Who) -> int | None:
    """What `who` may store; None where there is no limit, as for staff."""
    return None if who.role == "staff" or not settings.DISTVIZ_QUOTA_MB else settings.DISTVIZ_QUOTA_MB * MB


def needs_quota(who: Who) -> None:
    """Mistake (413) where `who` has stored as much as one person may."""
    most = most_bytes(who)
    if most is not None and stored_bytes(who) >= most:
        sentence = N_("Your runs and recordings have used up your storage quota of {most:,} MB. Delete some first.")
        raise Mistake("quota", Phrase(sentence, most=settings.DISTVIZ_QUOTA_MB), status=413)
