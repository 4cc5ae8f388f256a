"""Serializers for the effect of a branch's action, overall and by request type."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.engine.measure import MeasureChange
from simulator.routes.runs import JournalAction
from simulator.web.api.request_serializers import field_of
from simulator.web.api.typed_shapes import shape_of

MeasureShape = shape_of(MeasureChange)


class EndedShape(s.Serializer):
    """The outcomes of the requests of one type."""

    name = s.CharField()
    ok = s.IntegerField()
    fail = s.IntegerField()
    latency_ms = s.DictField(child=s.FloatField(allow_null=True))


class KindShape(s.Serializer):
    """One request type, without the action (before) and with it (after)."""

    name = s.CharField()
    before = EndedShape()
    after = EndedShape()


class ChangeShape(s.Serializer):
    """The effect of a branch's action: metrics from that time on, without it (before) and with it (after)."""

    from_ns = field_of(JournalAction, "at_ns")
    disturbed = s.BooleanField(
        help_text=N_("Whether the action raised the failures, more than doubled the requests in flight, or made a queue grow or stall.")
    )
    recovered_ns = s.IntegerField(
        allow_null=True, help_text=N_("Time from the action to recovery; null if the system never recovered or was never affected.")
    )
    growing = s.DictField(child=s.BooleanField(), help_text=N_("Whether a queue keeps growing to the end of the run, before and after."))
    peaks = s.DictField(
        child=s.IntegerField(), allow_null=True, help_text=N_("The most requests in flight: before, and after from the recovery on.")
    )
    measures = MeasureShape(many=True)
    requests = KindShape(many=True, help_text=N_("Impact on each request type; empty if there is only one type."))
