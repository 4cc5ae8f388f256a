"""The shapes of bodies and answers: what is validated on the way in, and what the OpenAPI document says."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.routes import runs
from simulator.runs.models import State
from simulator.routes.runs import OBJECTIVE, SCENARIO_DOCUMENT, SCENARIO_KEY  # noqa: F401  for other modules' shapes
from simulator.web.api.change_serializers import ChangeShape, MeasureShape
from simulator.web.recordings.architecture_serializers import TraceFields
from simulator.web.recordings.proxy_serializers import WARNINGS, AdviceFields, LogSetupFields, PoolFields, ProxyReportShape
from simulator.web.api.document_field import Document
from simulator.web.api.request_serializers import serializer_of

VISIBILITIES = ("private", "unlisted", "public")

JournalAction = serializer_of(runs.JournalAction)
FromScenario = serializer_of(runs.FromScenario)
REVISION = N_("Identifies this version of the document; null if you cannot change it.")
SEEN_REVISION = N_("The revision that you read. If a newer one is stored, the response is 409 and nothing changes.")


class Error(s.Serializer):
    """The body of every error response."""

    error = s.CharField(help_text=N_("A one-sentence message."))
    field = s.CharField(allow_blank=True, help_text=N_("Dotted path of the invalid field, or empty."))
    hint = s.CharField(required=False, help_text=N_("How to proceed. Present only if the request must be confirmed or authenticated."))


class Free(s.DictField):
    """A JSON object whose shape depends on the system."""

    child = s.JSONField(allow_null=True)


class VisibilityOnly(s.Serializer):
    """The visibility: private, unlisted (anyone with the link) or public."""

    visibility = s.ChoiceField(choices=VISIBILITIES)


class Kept(s.Serializer):
    """The editable fields of a run or a comparison."""

    visibility = s.ChoiceField(choices=VISIBILITIES, required=False)
    kept = s.BooleanField(required=False, help_text=N_("Whether this item is exempt from automatic deletion."))

    def validate(self, attrs: dict) -> dict:
        """Something must be asked for."""
        if not attrs:
            raise s.ValidationError({"visibility": self.fields["visibility"].error_messages["required"]})
        return attrs


class NewScenario(s.Serializer):
    """A scenario to save."""

    key = s.SlugField(max_length=100, required=False, help_text=N_("Derived from the title if omitted."))
    document = Document(help_text=SCENARIO_DOCUMENT)
    visibility = s.ChoiceField(choices=VISIBILITIES, default="private")


class ChangedScenario(s.Serializer):
    """The fields to update. Omitted fields are unchanged."""

    document = Document(required=False, help_text=SCENARIO_DOCUMENT)
    visibility = s.ChoiceField(choices=VISIBILITIES, required=False)
    revision = s.CharField(required=False, help_text=SEEN_REVISION)


class Checked(s.Serializer):
    """A scenario document with all defaults filled in."""

    document = Free()
    warnings = s.ListField(child=s.CharField(), help_text=WARNINGS)
    needs = s.CharField(allow_null=True, help_text=N_("The key of a required recording that is missing."))


TODAY = N_("Number of servers that currently handle these requests; used to separate service time from queueing time.")


class PreviewRecording(LogSetupFields):
    """A file and an optional column mapping."""

    file = s.FileField()
    mapping = s.CharField(required=False, max_length=10_000)
    servers = s.IntegerField(required=False, min_value=1, max_value=1000, help_text=TODAY)


class NewRecording(PreviewRecording):
    """A file and its column mapping, as a JSON string."""

    name = s.CharField(required=False, max_length=200)
    visibility = s.ChoiceField(choices=VISIBILITIES, default="private")


class NewArchitecture(TraceFields):
    """Traces (Jaeger or Zipkin JSON, OTLP JSON or protobuf, console exporter output), a Docker Compose file, or Kubernetes manifests."""

    file = s.FileField()
    visibility = s.ChoiceField(choices=VISIBILITIES, default="private")


class Row(s.Serializer):
    """One row of an export; its columns depend on the system."""

    at_ns = s.IntegerField(required=False)


class NodeShape(s.Serializer):
    """One node."""

    id = s.CharField()
    role = s.CharField()


class OlderShape(s.Serializer):
    """The result of the same run under an older engine. For a run derived from an older one, there is no digest."""

    engine_version = s.CharField()
    digest = s.CharField(allow_null=True)
    same = s.BooleanField(allow_null=True, help_text=N_("Whether this run's trace is identical to the earlier run's; null until known."))
    measures = MeasureShape(many=True, help_text=N_("The earlier run's metrics (`before`) next to this run's (`after`)."))


class OwnedFields(s.Serializer):
    """The fields of everything that has an owner and a page."""

    url = s.CharField()
    visibility = s.ChoiceField(choices=VISIBILITIES)
    mine = s.BooleanField()


class JobFields(OwnedFields):
    """The fields of everything that workers compute."""

    id = s.UUIDField()
    title = s.CharField()
    state = s.ChoiceField(choices=State.values)
    unattended = s.BooleanField(help_text=N_("Whether the job is queued and no worker is responding."))
    error = s.CharField(allow_null=True)


class SimulationFields(JobFields):
    """The fields that runs, hunts and experiments share."""

    system = s.CharField()
    config = Free()
    duration_ns = s.IntegerField()
    engine_version = s.CharField()
    created = s.CharField()


class RunShape(SimulationFields):
    """A run. The websocket sends the same representation."""

    seed = s.IntegerField()
    window_ns = s.IntegerField()
    sample_ns = s.IntegerField()
    segments = s.IntegerField(help_text=N_("Segments stored so far, including those shared with the parent run."))
    progress_ns = s.IntegerField()
    compiled = s.FloatField(allow_null=True, help_text=N_("Always null. Kept for compatibility."))
    parent = s.UUIDField(allow_null=True)
    branch_at_ns = s.IntegerField(allow_null=True)
    journal = JournalAction(many=True)
    actions = JournalAction(many=True)
    positions = Free(allow_null=True, help_text=N_("The position [x, y] of each component on the canvas, by name."))
    calibration = Free(allow_null=True, help_text=N_("Measured and simulated latencies, if the diagram was imported from traces."))
    import_report = s.ListField(child=Free(), allow_null=True, help_text=N_("What became of each field, if the diagram was imported from files."))
    nodes = NodeShape(many=True, allow_null=True, help_text=N_("The initial nodes, if the Config specifies them."))
    comparison = s.UUIDField(allow_null=True)
    lane = s.IntegerField()
    lane_title = s.CharField(allow_blank=True)
    lane_label = s.CharField(required=False, help_text=N_("The lane's title with its strategy named in the reader's language, if that differs."))
    names = Free(required=False, help_text=N_("Your names for the pool and for each server, in the order of their ids. Only the owner and staff get them."))
    digest = s.CharField(allow_null=True)
    summary = Free(allow_null=True)
    engine_version = s.CharField(help_text=N_("The engine version that computed the run. Other versions may produce a different trace."))
    outdated = s.BooleanField(help_text=N_("Whether the run was computed by an older engine. If so, exports use the current engine, and "
                                           "branches are recomputed from the start."))
    older = OlderShape(allow_null=True)
    change = ChangeShape(allow_null=True)
    kept = s.BooleanField(help_text=N_("Whether this item is exempt from automatic deletion."))
    can_act = s.BooleanField()
    recorded = s.BooleanField(help_text=N_("Whether the run replays an unverified recording of a program. It cannot be varied."))
    url = s.CharField(help_text=N_("URL of the stage."))


class StudyFields(JobFields):
    """What every stored study shows."""

    done = s.IntegerField()
    events = s.IntegerField()


class SegmentShape(s.Serializer):
    """The position of a segment in its run."""

    number = s.IntegerField()
    from_ns = s.IntegerField()
    until_ns = s.IntegerField()
    url = s.CharField()


class ScenarioShape(OwnedFields):
    """A saved scenario, without its document."""

    key = s.CharField()
    title = s.CharField()
    text = s.CharField(allow_blank=True)
    watch_for = s.ListField(child=s.CharField())
    system = s.CharField()
    system_title = s.CharField()
    seed = s.IntegerField()
    duration_s = s.FloatField()
    builtin = s.BooleanField()
    needs = s.CharField(allow_null=True, help_text=N_("The key of a required recording that is missing."))
    compare_url = s.CharField()
    hunt_url = s.CharField(allow_null=True, help_text=N_("Null if the system has no invariants."))


class WholeScenario(ScenarioShape):
    """A saved scenario with its document."""

    document = Free()
    warnings = s.ListField(child=s.CharField(), help_text=WARNINGS)
    proxy = ProxyReportShape(allow_null=True)
    revision = s.CharField(allow_null=True, help_text=REVISION)


class ComparisonShape(OwnedFields, AdviceFields):
    """Runs of one scenario with different options."""

    id = s.UUIDField()
    title = s.CharField()
    parent = s.UUIDField(allow_null=True)
    branch_at_ns = s.IntegerField(allow_null=True)
    kept = s.BooleanField(help_text=N_("Whether this item is exempt from automatic deletion."))
    can_act = s.BooleanField()
    created = s.CharField()
    runs = RunShape(many=True)


class RecordingShape(OwnedFields):
    """Recorded traffic."""

    key = s.CharField()
    name = s.CharField()
    rows = s.IntegerField()
    span_ns = s.IntegerField()
    demand = s.BooleanField(help_text=N_("Whether the recording includes service demands."))
    endpoints = s.ListField(child=s.CharField(), help_text=N_("The endpoints that appear in the recording, most frequent first."))
    warnings = s.ListField(child=s.CharField())
    refused_total = s.IntegerField()
    created = s.CharField()


class SavedRecording(RecordingShape):
    """A recording and the scenario that replays it."""

    scenario = s.CharField(allow_null=True)
    scenario_url = s.CharField(allow_null=True)


class SystemShape(s.Serializer):
    """A kind of distributed system that can be simulated."""

    key = s.CharField()
    title = s.CharField()
    summary = s.CharField()
    schema = Free(help_text=N_("The JSON Schema of the system's Config."))
    actions = s.ListField(child=Free())
    roles = Free()
    sources = s.ListField(child=s.CharField())
    modelled = s.ListField(child=s.CharField())
    left_out = s.ListField(child=s.CharField())
    presets = s.ListField(child=Free(), help_text=N_("Named option sets, such as a product's defaults: the Config overrides and the "
                                                     "source of each value."))
    validation = s.ListField(child=Free(), help_text=N_("The measured error against each real program; empty if there is none."))
    kernel = s.ChoiceField(choices=("traffic", "actors"), help_text=N_(
        "The kind of model: a queueing model or a real protocol implementation."))
    messages = s.ListField(child=Free())
    timers = s.ListField(child=s.CharField())
    properties = s.ListField(child=Free(), help_text=N_("Invariants and coverage checks. If a property applies only to certain Config "
                                                        "values, `when` is [dotted Config path, values]; otherwise it is null."))
    twins = s.ListField(child=Free(), help_text=N_("Planted bugs that the Config can enable."))
    hue = s.ListField(child=s.CharField())
    status = s.ListField(child=s.CharField(), allow_null=True)
    committed = s.ListField(child=s.CharField(), allow_null=True)
    cards = Free(help_text=N_("For each role, the fields shown on its node cards, most important first."))
    times = s.ListField(child=s.CharField(), help_text=N_("Fields that contain times in ns although their names do not end in _ns."))
    joins = s.ListField(child=s.CharField(), help_text=N_("Roles whose nodes can be added during a run."))
    points = s.ListField(child=Free(), help_text=N_("Named crash points."))
    gauges = s.ListField(child=Free())
    wrong = s.ListField(child=s.CharField(), help_text=N_("Keys of the summary metrics that count incorrect responses to clients."))
    experiments = s.BooleanField(help_text=N_("Whether the system supports experiments."))
    objective = s.BooleanField(help_text=N_("Whether the system has a request load that can be measured in experiments and checked "
                                            "against an SLO."))
    studied = s.ListField(child=s.CharField(), help_text=N_("Keys of the summary metrics that experiments estimate for systems without "
                                                            "a request load."))
    unjudged = s.CharField(allow_blank=True, help_text=N_("The reason why the system's client histories are not checked against "
                                                          "consistency models; empty if they are checked."))
    refuses = Free(help_text=N_("Faults that do not apply to this system, each with a reason."))
    nodes = s.ListField(child=Free(), allow_null=True)
    url = s.CharField(help_text=N_("The system's model description."))


class PreviewShape(PoolFields):
    """A preview of a file parsed as a recording."""

    format = s.CharField()
    columns = s.ListField(child=Free())
    mapping = Free()
    rows = s.IntegerField()
    span_ns = s.IntegerField()
    warnings = s.ListField(child=s.CharField())
    proxy = ProxyReportShape(required=False)
    send_to = s.CharField(required=False, help_text=N_("If the file is not a request log, the URL to upload it to instead."))


def page_of(shape: type[s.Serializer]) -> s.Serializer:
    """The shape of one page of a list."""
    name = f"PageOf{shape.__name__}"
    fields = {
        "count": s.IntegerField(), "next": s.CharField(allow_null=True), "previous": s.CharField(allow_null=True),
        "results": shape(many=True), "__doc__": f"One page of a list of {shape.__name__}.",
    }
    return type(name, (s.Serializer,), fields)()
