"""The requests and responses of /api/fixes/."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.studies.fix.verdict.model import FixResult
from simulator.web.api import shapes
from simulator.web.api.schema import REPORT
from simulator.web.api.typed_shapes import shape_of
from simulator.web.experiments.question_serializers import TaskExperiment
from simulator.web.experiments.stress_serializers import SharedChoices


class NewSearch(SharedChoices):
    """Give exactly one source. The tests, SLO, load and seeds of a `stress_test` or `fix` carry over unless they are given."""

    locks = s.ListField(
        child=s.CharField(), required=False, help_text=N_("What must not change: kinds of change such as timeouts, or paths of options.")
    )
    allow = s.ListField(
        child=s.CharField(),
        required=False,
        help_text=N_("Changes that can break a site: unsafe_retries, no_affinity, short_timeouts, recent_version."),
    )


class FixTable(shape_of(FixResult, "Fix")):  # type: ignore[misc]
    """The result of a search, also while it is incomplete. Until `report` is there, the fixes are not confirmed."""

    format = s.CharField()
    report = REPORT(allow_null=True)


class SearchShape(TaskExperiment):
    """A search for a fix. It is an experiment with the same id. `counterpart`: the page of your stress test with the same conditions."""

    fix = FixTable()
    document = shapes.Free()
    counterpart = s.CharField(allow_null=True)


class ChosenFix(s.Serializer):
    """One of the fixes of a search."""

    key = s.CharField(max_length=100, help_text=N_("The key of a fix: settings, servers or alternative."))
