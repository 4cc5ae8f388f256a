"""Serializers for the cells of metric experiments."""

from django.utils.translation import gettext_noop as N_
from drf_spectacular.utils import PolymorphicProxySerializer
from rest_framework import serializers as s

from simulator.studies.experiment import results
from simulator.web.api import shapes
from simulator.web.api.typed_shapes import shape_of


def either(name: str, of_latencies: type[s.Serializer], of_metrics: type[s.Serializer], **more: bool) -> s.Serializer:
    """A schema with one alternative for latency experiments and one for metric experiments."""
    return PolymorphicProxySerializer(component_name=name, serializers=[of_latencies, of_metrics], resource_type_field_name=None, **more)


def typed(kind: type) -> type[s.Serializer]:
    """The shape of one of the types in studies/experiment/results.py."""
    return shape_of(kind, "Experiment")


Estimate, WorstSeed, MetricShape, MetricPoint = map(typed, (results.Estimate, results.WorstSeed, results.Metric, results.MetricPoint))


class BrokenPromise(s.Serializer):
    """An invariant and the number of seeds that violated it."""

    property = s.CharField()
    sentence = s.CharField()
    seeds = s.IntegerField()


class CellFields(s.Serializer):
    """The fields of every configuration."""

    number = s.IntegerField()
    at = s.ListField(child=s.IntegerField(), help_text=N_("The configuration's index on each axis."))
    stamp = s.IntegerField(help_text=N_("The value of the experiment's stamp (its change counter) when this configuration last changed."))
    done = s.IntegerField(help_text=N_("Number of seeds completed."))
    seeds = s.IntegerField(help_text=N_("Number of seeds requested."))
    broken = s.IntegerField(help_text=N_("Seeds that violated an invariant."))


class MetricCell(CellFields):
    """One configuration of a metric experiment."""

    metrics = s.DictField(child=Estimate(allow_null=True), help_text=N_("Indexed by metric key; null if there is no value."))
    breaches = BrokenPromise(many=True)
    worst = WorstSeed(allow_null=True)


class MetricReplication(s.Serializer):
    """One seed of a cell, with the invariants that it violated and the time of the first violation."""

    seed = s.IntegerField()
    events = s.IntegerField()
    metrics = s.DictField(child=s.FloatField(allow_null=True), help_text=N_("Indexed by metric key; null if there is no value."))
    breaches = s.ListField(child=s.CharField())
    worst_ns = s.IntegerField(allow_null=True)


class WholeMetricCell(MetricCell):
    """A cell with its config and replications."""

    config = shapes.Free()
    actions = shapes.JournalAction(many=True)
    replications = MetricReplication(many=True)
