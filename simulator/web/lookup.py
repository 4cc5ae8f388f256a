"""Looks things up for pages, REST and sockets alike: what one may not see is not there."""

from django.core.exceptions import ValidationError
from django.http import Http404

from simulator.runs import access
from simulator.runs.challenges.submissions import with_teachers
from simulator.runs.models import Assignment, Challenge, Comparison, Experiment, Hunt, Recording, Run, Scenario


def found(queryset, who, **key):
    """The one thing with this key; Http404 where there is none that `who` may see."""
    for thing in _with_key(queryset, **key):
        if access.can_see(who, thing):
            return thing
    raise Http404(f"no visible {queryset.model.__name__}")


def _with_key(queryset, **key):
    """A key from a query string need not be a uuid."""
    try:
        return queryset.filter(**key)
    except ValidationError:
        return queryset.none()


def scenario(key: str, who) -> Scenario:
    """The Scenario called `key`."""
    return found(Scenario.objects.all(), who, key=key)


def run(key, who) -> Run:
    """The Run with this uuid, its Comparison with it. A teacher finds what was handed in to them."""
    row = _with_key(Run.objects.select_related("scenario", "comparison"), pk=key).first()
    if row is None or not (access.can_see(who, row) or access.can_see(who, with_teachers(row))):
        raise Http404("no visible Run")
    return row


def challenge(key: str, who) -> Challenge:
    """The Challenge called `key`."""
    return found(Challenge.objects.all(), who, key=key)


def assignment(key, who) -> Assignment:
    """The Assignment with this uuid."""
    return found(Assignment.objects.select_related("owner"), who, pk=key)


def comparison(key, who) -> Comparison:
    """The Comparison with this uuid."""
    return found(Comparison.objects.select_related("scenario").prefetch_related("runs"), who, pk=key)


def hunt(key, who) -> Hunt:
    """The Hunt with this uuid."""
    return found(Hunt.objects.select_related("scenario"), who, pk=key)


def experiment(key, who) -> Experiment:
    """The Experiment with this uuid."""
    return found(Experiment.objects.select_related("scenario"), who, pk=key)


def task_study(kind, key, who) -> Experiment:
    """The experiment with this uuid, if it is a study of this class."""
    return found(Experiment.objects.select_related("scenario").filter(plan__kind=kind.key), who, pk=key)


def grid_or_sizing(key, who) -> Experiment:
    """The experiment with this uuid, if it has configurations to export or to edit."""
    return found(Experiment.objects.select_related("scenario").filter(plan__kind__in=["grid", "sizing"]), who, pk=key)


def recording(key: str, who) -> Recording:
    """One's own Recording with this key before anybody else's."""
    rows = found_all(Recording.objects.defer("arrays").filter(key=key), who)
    if not rows:
        raise Http404("no visible Recording")
    return rows[0]


def found_all(queryset, who) -> list:
    """Those of `queryset` that may be seen, one's own first."""
    seen = [thing for thing in queryset if access.can_see(who, thing)]
    return sorted(seen, key=lambda thing: not who.made(thing))
