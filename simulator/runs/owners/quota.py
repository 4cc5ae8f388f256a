"""The per-user storage quota, which covers runs, recordings and diagrams together."""

from django.conf import settings
from django.db.models import Sum, TextField
from django.db.models.functions import Cast, Length

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.access import MB, Who, mine
from simulator.runs.disk.space import needs_space
from simulator.runs.models import Recording, Run
from simulator.runs.my_work.models import Diagram


def stored_bytes(who: Who) -> int:
    """The size of the runs, recordings and diagrams of `who`. A shared trace counts once for each run."""
    runs = mine(who, Run.objects.order_by()).aggregate(traces=Sum("trace_bytes"), programs=Sum(Length("stored_recording__data")))
    recordings = mine(who, Recording.objects.order_by()).aggregate(total=Sum(Length("arrays")))["total"]
    diagrams = mine(who, Diagram.objects.order_by()).aggregate(total=Sum(Length(Cast("document", TextField()))))["total"]
    return sum(size or 0 for size in (runs["traces"], runs["programs"], recordings, diagrams))


def most_bytes(who: Who) -> int | None:
    """The quota of `who`, or None if there is no limit, as for staff."""
    return None if who.role == "staff" or not settings.DISTVIZ_QUOTA_MB else settings.DISTVIZ_QUOTA_MB * MB


def needs_quota(who: Who) -> None:
    """Raise Mistake (413) if `who` has used up the quota, or (507) if the disk has no room for new work."""
    needs_space()
    most = most_bytes(who)
    if most is not None and stored_bytes(who) >= most:
        sentence = N_("Your runs and recordings have used up your storage quota of {most:,} MB. Delete some first.")
        raise Mistake("quota", Phrase(sentence, most=settings.DISTVIZ_QUOTA_MB), status=413)
