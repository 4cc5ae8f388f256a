"""The shapes of what tells two runs apart: what an action changed, and what it cost each kind of request."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

LONGEST_NS = 90 * 24 * 3600 * 10**9
"""90 simulated days: the longest Run."""

NANOSECONDS = {"min_value": 0, "max_value": LONGEST_NS}


class MeasureShape(s.Serializer):
    """A number of two runs that share all but one thing."""

    key = s.CharField()
    title = s.CharField()
    unit = s.CharField(allow_blank=True)
    better = s.IntegerField(help_text=N_("1: higher is better; -1: lower is better; 0: neither."))
    before = s.FloatField(allow_null=True)
    after = s.FloatField(allow_null=True)


class EndedShape(s.Serializer):
    """What became of the requests of one kind."""

    name = s.CharField()
    ok = s.IntegerField()
    fail = s.IntegerField()
    latency_ms = s.DictField(child=s.FloatField(allow_null=True))


class KindShape(s.Serializer):
    """One kind of request, without the action (before) and with it (after)."""

    name = s.CharField()
    before = EndedShape()
    after = EndedShape()


class ChangeShape(s.Serializer):
    """What the Action of a branch changed: numbers of the time from then on, without it (before) and with it (after)."""

    from_ns = s.IntegerField(**NANOSECONDS)
    disturbed = s.BooleanField(help_text=N_("Whether the number of waiting or failed requests ever exceeded its peak without the action."))
    recovered_ns = s.IntegerField(allow_null=True, help_text=N_("Time from the action to recovery; null if the system never recovered "
                                                                "or was never affected."))
    measures = MeasureShape(many=True)
    requests = KindShape(many=True, help_text=N_("Impact on each request type; empty if there is only one type."))
