"""Makes stored work look older."""

from datetime import timedelta

from django.utils import timezone

from simulator.runs.models import Comparison, Run


def age(*things, days=31, state="done"):
    """Backdate `things` by `days` and set the state of their runs."""
    for thing in things:
        type(thing).objects.filter(pk=thing.pk).update(created=timezone.now() - timedelta(days=days))
        runs = thing.runs if isinstance(thing, Comparison) else Run.objects.filter(pk=thing.pk)
        runs.update(state=state)
