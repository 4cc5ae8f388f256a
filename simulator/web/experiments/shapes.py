"""The shapes of Experiments."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.runs.experiments.speed import Pace
from simulator.studies.experiment import results
from simulator.studies.experiment.cell import LATENCIES
from simulator.studies.registry import STUDIES
from simulator.web.api import shapes
from simulator.web.api.schema import REPORT
from simulator.web.api.typed_shapes import shape_of
from simulator.web.experiments.metric_serializers import CellFields, Estimate, MetricCell, MetricPoint, MetricShape, WholeMetricCell, either, typed
from simulator.web.recordings.proxy_serializers import AdviceFields

KINDS = ("grid", "sizing", *(key for key in STUDIES if key not in ("experiment", "hunt")))

PoolShape, PointShape, LoadShape, SizeShape = map(typed, (results.PoolSize, results.LatencyPoint, results.LoadLimit, results.Size))
AxisShape, PathShape, PaceShape = map(shape_of, (results.LabelledAxis, results.AxisOption, Pace))


class AxisWanted(s.Serializer):
    """A config option, by its dotted path (servers.0.count), and the values to test."""

    path = s.CharField(max_length=200)
    values = s.ListField(child=s.JSONField(allow_null=True), min_length=1, max_length=1000,
                         help_text=N_('A strategy is given as an object: {"name": "random"}.'))


class SizingWanted(s.Serializer):
    """A search for the minimum number of servers that meets an SLO. Omitted fields default to the scenario's SLO."""

    servers = s.CharField(max_length=200, default="servers.0.count", help_text=N_(
        "If this path points to an option that sets the load, the sizing searches for the maximum load instead of a server count."))
    low = s.IntegerField(min_value=1, max_value=100_000, default=1)
    high = s.IntegerField(min_value=1, max_value=100_000, default=64)
    percentile = s.FloatField(required=False, help_text=N_("The fraction of requests that must succeed within the latency threshold, "
                                                           "above 0 and below 1."))
    below_ms = s.FloatField(required=False, help_text=N_("The latency threshold."))
    failure_share = s.FloatField(required=False, help_text=N_("The maximum error rate, at least 0 and below 1."))
    lost = s.IntegerField(min_value=0, max_value=1000, default=0, help_text=N_("Number of servers that are down for the whole run."))
    largest = s.BooleanField(required=False, help_text=N_("Response only. True if the sizing searches for the maximum load instead of a "
                                                          "server count."))


class NewExperiment(shapes.FromScenario):
    """Give exactly one of `scenario` (a key) and `document`. `config` and `duration_s` are applied before the axes."""

    kind = s.ChoiceField(choices=("grid", "sizing"), default="grid")
    config = shapes.Document(required=False, help_text=N_("Overrides of the scenario's settings, applied to all configurations."))
    duration_s = s.FloatField(required=False, allow_null=True, help_text=N_(
        "Duration of each replication; overrides the scenario's duration."))
    warm_up_s = s.FloatField(required=False, allow_null=True, min_value=0, help_text=N_(
        "If null, the warm-up period is estimated with MSER-5 from a pilot run of each configuration."))
    axes = AxisWanted(many=True, default=list)
    seeds = s.IntegerField(min_value=2, max_value=1000, required=False, help_text=N_(
        "Number of seeds (default: 10). For a sizing, the maximum number of seeds per tested value (default: 30)."))
    first_seed = s.IntegerField(min_value=0, max_value=2**53 - 1, default=1)
    sizing = SizingWanted(required=False, allow_null=True)
    objective = shapes.Document(required=False, allow_null=True, help_text=shapes.OBJECTIVE)


class CellRun(s.Serializer):
    """The seed to run. Defaults to the cell's worst seed."""

    seed = s.IntegerField(min_value=0, max_value=2**53 - 1, required=False)


class RunAtMoment(s.Serializer):
    """A run, with a link to its stage at a given time."""

    run = shapes.RunShape()
    url = s.CharField()


class ObjectiveShape(s.Serializer):
    """A service-level objective (SLO)."""

    percentile = s.FloatField(help_text=N_("The fraction of requests that must succeed within the latency threshold, above 0 and below 1."))
    below_ms = s.FloatField(required=False, allow_null=True, help_text=N_("The latency threshold."))
    failure_share = s.FloatField(help_text=N_("The maximum error rate, at least 0 and below 1."))


class HeldShape(s.Serializer):
    """The SLO result of a cell. Each budget is the fraction of the error budget that was used; above 1 it is exceeded."""

    met = s.BooleanField()
    sentence = s.CharField()
    late_budget = s.FloatField(allow_null=True)
    failure_budget = s.FloatField(allow_null=True)
    timely_share = s.DictField(help_text=N_("Estimated fraction of requests that succeeded within the latency threshold."))


class ExperimentBudget(s.Serializer):
    """Your limits for one experiment."""

    cells = s.IntegerField()
    replications = s.IntegerField()
    requests = s.IntegerField()


class ProposalShape(s.Serializer):
    """Default values for a new experiment."""

    kind = s.ChoiceField(choices=("grid", "sizing"))
    axes = AxisWanted(many=True)
    sizing_axes = AxisWanted(many=True, help_text=N_("The default axes for a sizing. They have fewer values because a sizing takes "
                                                     "longer than a parameter sweep."))
    pace = PaceShape(allow_null=True, help_text=N_("Estimated speed of experiments on this server."))
    seeds = s.IntegerField()
    first_seed = s.IntegerField()
    duration_s = s.FloatField()
    warm_up_s = s.FloatField(allow_null=True)
    sizing = SizingWanted(allow_null=True)
    paths = PathShape(many=True)
    budget = ExperimentBudget()


Latency = type("Latency", (s.Serializer,), {
    "__doc__": "Latencies of successful requests in ms. Percentiles are pooled over all seeds.", **{name: Estimate() for name in LATENCIES}})
SeedLatencies = type("SeedLatencies", (s.Serializer,), {name: s.FloatField(allow_null=True) for name in LATENCIES.values()})


class WorstMoment(s.Serializer):
    """The worst seed, with the time and size of its peak number of requests in the system."""

    seed = s.IntegerField()
    at_ns = s.IntegerField()
    in_system = s.IntegerField()


class CellShape(CellFields):
    """One configuration of a grid, or one server count of a sizing. All numbers are null before the first seed."""

    pool = PoolShape(required=False)
    servers = s.IntegerField(allow_null=True, help_text=N_("Sizing only."))
    stable = s.BooleanField(allow_null=True, help_text=N_("False if queues keep growing in at least two seeds and at least a fifth of "
                                                          "all seeds. No latency is then reported."))
    unstable = s.IntegerField(help_text=N_("Number of seeds in which a queue keeps growing."))
    stability = s.CharField(allow_null=True)
    served = s.BooleanField(allow_null=True, help_text=N_("True if the configuration is stable and the success rate is at least 99.9 %, "
                                                          "or the SLO's target if it sets one."))
    service = s.CharField(allow_null=True, help_text=N_("The verdict, written out as a sentence."))
    objective = HeldShape(allow_null=True, help_text=N_("Null if there is no SLO."))
    warm_up_s = s.FloatField(allow_null=True)
    latency_ms = Latency(allow_null=True)
    throughput_per_s = Estimate(allow_null=True, help_text=N_("Requests completed by servers, including those whose client had already "
                                                              "timed out."))
    goodput_per_s = Estimate(allow_null=True, help_text=N_("Successful requests."))
    offered_per_s = Estimate(allow_null=True)
    failure_share = Estimate(allow_null=True)
    failed_or_late = Estimate(allow_null=True, help_text=N_("Fraction of requests that failed or took longer than the report's `late_ms`."))
    utilisation = Estimate(allow_null=True)
    server_hours = Estimate(allow_null=True, help_text=N_("Per replication, excluding the warm-up."))
    outcomes = s.DictField(child=s.FloatField(), allow_null=True, help_text=N_("Failures by cause, as fractions of all finished requests."))
    extras = s.DictField(child=Estimate(), allow_null=True, help_text=N_("Other system-specific metrics."))
    requests = s.IntegerField(allow_null=True)
    worst = WorstMoment(allow_null=True)


class TailShape(s.Serializer):
    """The latency tail (CCDF): the fraction of successful requests slower than each latency, for a log-log plot."""

    ms = s.ListField(child=s.FloatField())
    share = s.ListField(child=s.FloatField())


class ReplicationShape(SeedLatencies):
    """One seed of a cell."""

    seed = s.IntegerField()
    stable = s.BooleanField()
    sent = s.IntegerField()
    ok = s.IntegerField()
    failed = s.IntegerField()
    throughput_per_s = s.FloatField()
    goodput_per_s = s.FloatField()
    offered_per_s = s.FloatField()
    utilisation = s.FloatField()
    server_hours = s.FloatField()
    worst_ns = s.IntegerField()
    worst_in_system = s.IntegerField()
    failed_or_late = s.FloatField(allow_null=True)


class WholeCell(CellShape):
    """A cell with its config, latency tail and replications."""

    config = shapes.Free()
    actions = shapes.JournalAction(many=True)
    tail = TailShape()
    replications = ReplicationShape(many=True)


ANY_WHOLE_CELL = either("AnyWholeCell", WholeCell, WholeMetricCell)


class AnswerShape(s.Serializer):
    """The overall result: `points` and `loads` for a grid, `sizes` for a sizing."""

    sentence = s.CharField(help_text=N_("The headline of the report."))
    sentences = s.DictField(child=s.CharField(), required=False, help_text=N_(
        "The summary sentence for each latency metric or system metric."))
    served = s.IntegerField(required=False, help_text=N_("Number of configurations that are stable and within the error limit."))
    broken = s.IntegerField(required=False, help_text=N_("Replications that violated an invariant."))
    compared = s.IntegerField(allow_null=True, required=False, help_text=N_("The axis whose values are compared."))
    measures = s.ListField(child=s.CharField(), required=False)
    baselines = s.ListField(child=s.IntegerField(), required=False, help_text=N_("Indices of the compared values that are ideal baselines."))
    points = either("AnyPoint", PointShape, MetricPoint, many=True, required=False)
    loads = LoadShape(many=True, required=False)
    sizes = SizeShape(many=True, required=False)


class EntryShape(shapes.StudyFields, shapes.SimulationFields):
    """An experiment as it appears in a list."""

    phase = s.ChoiceField(choices=("warm_up", "replications", "probes"), allow_null=True)
    kind = s.ChoiceField(choices=KINDS)
    heading = s.CharField(required=False, help_text=N_("For a question, its text. Its answer is at `/api/questions/{id}/`."))
    scenario = s.CharField(allow_null=True)
    warm_up_s = s.FloatField(allow_null=True)
    first_seed = s.IntegerField()
    seeds = s.IntegerField()
    axes = AxisShape(many=True)
    sizing = SizingWanted(allow_null=True)
    objective = ObjectiveShape(allow_null=True, help_text=N_("The scenario's SLO."))
    cells_total = s.IntegerField()
    done = s.IntegerField(help_text=N_("Completed replications, including pilot runs."))
    total = s.IntegerField(help_text=N_("For a sizing: the replications scheduled so far."))
    requests = s.IntegerField()
    seconds = s.FloatField(allow_null=True, help_text=N_("Elapsed time."))
    stamp = s.IntegerField(help_text=N_("A counter that increases whenever the experiment changes. Pass it as `since` in your next "
                                        "request to get only the changes."))
    remaining_s = s.FloatField(allow_null=True, required=False, help_text=N_("Estimated time remaining while the experiment is running."))


class ExperimentShape(EntryShape, AdviceFields):
    """A grid of configurations run with many seeds, or a search for the minimum number of servers."""

    metrics = MetricShape(many=True, required=False, help_text=N_("The metrics measured so far. Present only for experiments on a "
                                                                  "system's own metrics."))
    compared = s.IntegerField(allow_null=True, required=False, help_text=N_("The axis whose values are compared."))
    cells = either("AnyCell", CellShape, MetricCell, many=True)
    answer = AnswerShape(allow_null=True)
    report = REPORT(required=False)
    assumptions = s.ListField(child=s.CharField())
    calibration = shapes.Free(allow_null=True, help_text=N_("Measured and simulated latencies, if the diagram was imported from traces."))
