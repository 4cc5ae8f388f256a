"""Serializers for estimates, paired differences and metric experiments."""

from django.utils.translation import gettext_noop as N_
from drf_spectacular.utils import PolymorphicProxySerializer
from rest_framework import serializers as s

from simulator.web.api import shapes


def either(name: str, of_latencies: type[s.Serializer], of_metrics: type[s.Serializer], **more: bool) -> s.Serializer:
    """A schema with one alternative for latency experiments and one for metric experiments."""
    return PolymorphicProxySerializer(component_name=name, serializers=[of_latencies, of_metrics], resource_type_field_name=None, **more)


class Estimate(s.Serializer):
    """A mean with its 95 % confidence interval, from mean - half to mean + half. `half` is null for fewer than two seeds."""

    mean = s.FloatField()
    half = s.FloatField(allow_null=True)
    count = s.IntegerField(help_text=N_("Number of seeds used."))


class DiffShape(s.Serializer):
    """The paired difference of two configurations on the same seeds: b minus a."""

    difference = s.FloatField()
    half = s.FloatField()
    count = s.IntegerField()
    p = s.FloatField(help_text=N_("From a two-sided paired t-test."))
    significant = s.BooleanField(
        help_text=N_("Whether the difference is significant at the 5 % level, with Holm correction across all pairs at this point.")
    )
    lower = s.ChoiceField(choices=("a", "b"), allow_null=True)


class MetricShape(s.Serializer):
    """A system-specific metric that the experiment estimates."""

    key = s.CharField()
    title = s.CharField()
    unit = s.CharField(allow_blank=True)
    better = s.IntegerField(help_text=N_("1: higher is better; -1: lower is better; 0: neither."))


class WorstSeed(s.Serializer):
    """The seed with the earliest invariant violation, and its time. Without violations, the seed with the worst metrics."""

    seed = s.IntegerField()
    at_ns = s.IntegerField(allow_null=True)


class BrokenPromise(s.Serializer):
    """An invariant and the number of seeds that violated it."""

    property = s.CharField()
    sentence = s.CharField()
    seeds = s.IntegerField()


class MetricCell(s.Serializer):
    """One configuration of a metric experiment."""

    number = s.IntegerField()
    at = s.ListField(child=s.IntegerField(), help_text=N_("The configuration's index on each axis."))
    stamp = s.IntegerField(help_text=N_("The value of the experiment's stamp (its change counter) when this configuration last changed."))
    done = s.IntegerField(help_text=N_("Number of seeds completed."))
    seeds = s.IntegerField(help_text=N_("Number of seeds requested."))
    metrics = s.DictField(child=Estimate(allow_null=True), help_text=N_("Indexed by metric key; null if there is no value."))
    broken = s.IntegerField(help_text=N_("Seeds that violated an invariant."))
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


class MetricPair(s.Serializer):
    """The paired differences between two values of the compared axis."""

    a = s.IntegerField()
    b = s.IntegerField()
    metrics = s.DictField(child=DiffShape(allow_null=True), help_text=N_("Indexed by metric key; null if there is no value."))


class RankShape(s.Serializer):
    """The compared values ranked on one metric, best mean first. If neither direction is better, the highest comes first."""

    best = s.ListField(
        child=s.IntegerField(),
        help_text=N_("The configurations tied for best: all those ranked above the first significantly worse configuration."),
    )
    behind = s.ListField(
        child=s.IntegerField(), help_text=N_("Configurations that are significantly worse than at least one other configuration.")
    )
    undecided = s.ListField(
        child=s.IntegerField(),
        help_text=N_("Configurations with a worse mean, but too much variance for the difference to be significant."),
    )
    lacking = s.ListField(child=s.IntegerField(), help_text=N_("Configurations that are not ranked because some seeds produced no value."))


class MetricPoint(s.Serializer):
    """The compared values at one point of the other axes."""

    at = s.ListField(
        child=s.IntegerField(allow_null=True), help_text=N_("The index on each axis; null for the axis whose values are being compared.")
    )
    cells = s.ListField(child=s.IntegerField())
    ranks = s.DictField(child=RankShape())
    pairs = MetricPair(many=True)
