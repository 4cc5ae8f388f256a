"""Recordings: look at a file, keep it, list, forget."""

from django.urls import reverse
from django.utils.translation import gettext_noop as N_
from rest_framework.parsers import MultiPartParser
from rest_framework.response import Response

from simulator.runs import Mistake, access, shelf
from simulator.runs.models import Recording
from simulator.runs.recordings.proxy_config import LogSetup, proxy_file
from simulator.runs.recordings.uploads import ACCEPTED_FIELDS, import_architecture, store_replay
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import CONFIRM, Api, checked, confirmed, paged
from simulator.web.api.parsers import parse
from simulator.web.api.schema import list_operation, operation
from simulator.web.api.throttles import Heavy
from simulator.web.bodies import declared
from simulator.web.recordings import budget
from simulator.web.recordings.architecture_serializers import ImportFields


class Upload(Api):
    """A multipart body whose file is spooled to disk, never held in memory."""

    parser_classes = (MultiPartParser,)

    def initial(self, request, *args, **kwargs):
        """Refuse what is over the asker's budget before the body is looked at."""
        super().initial(request, *args, **kwargs)
        budget.check(self.who, declared([(b"content-length", request.META.get("CONTENT_LENGTH", "").encode())]))

    def get_throttles(self):
        """Reading a file costs seconds."""
        return [*super().get_throttles(), *([Heavy()] if self.request.method == "POST" else [])]


class Recordings(Upload):
    """The recordings that the caller may list."""

    @list_operation("recordings_list", N_("List your recordings and the public recordings, newest first."), shapes.RecordingShape)
    def get(self, request):
        rows = access.visible(self.who, Recording.objects.defer("arrays").order_by("-created"))
        return paged(self, rows, lambda row: shown.recording(row, self.who))

    @operation(N_("Save a file as a recording."), shapes.SavedRecording, status=201, body=shapes.NewRecording)
    def post(self, request):
        access.needs_create(self.who)
        wanted = checked(shapes.NewRecording, request)
        file = wanted["file"]
        made, scenario = store_replay(
            file, file.name, mapping(wanted), wanted.get("name") or file.name, self.who, wanted["visibility"],
            wanted.get("servers"), log_setup(wanted))
        replay = {"scenario": scenario, "scenario_url": scenario and reverse("scenario", args=[scenario])}
        return Response(shown.recording(made, self.who) | replay, status=201)


class Preview(Upload):
    """A preview of an uploaded file."""

    @operation(
        N_("Preview the recording that a file would produce, using the given column mapping or an auto-detected one."),
        shapes.PreviewShape, body=shapes.PreviewRecording)
    def post(self, request):
        access.needs_create(self.who)
        wanted = checked(shapes.PreviewRecording, request)
        return Response(shown.preview(wanted["file"], mapping(wanted), self.who, wanted.get("servers"), log_setup(wanted)))


class ImportedArchitecture(ImportFields, shapes.WholeScenario):
    """A scenario that was built from a file."""


class Architecture(Upload):
    """A scenario built from traces, a Compose file or Kubernetes manifests."""

    @operation(
        N_("Create a custom scenario from traces, a Compose file or Kubernetes manifests."),
        ImportedArchitecture, status=201, body=shapes.NewArchitecture)
    def post(self, request):
        access.needs_create(self.who)
        wanted = checked(shapes.NewArchitecture, request)
        made, kind = import_architecture(wanted["file"], wanted["file"].name, self.who, wanted["visibility"],
                                         cores=wanted.get("cores"), sampling_rate=wanted.get("sampling_rate"),
                                         threads=wanted.get("threads"), pools=wanted.get("pools"))
        return Response(shown.whole_card(made, self.who) | {"file_kind": kind, "accepts": ACCEPTED_FIELDS.get(kind, [])}, status=201)


class OneRecording(Api):
    """One recording."""

    @operation(N_("Get a recording and its preview: request rate over time, burstiness and time span."), shapes.RecordingShape)
    def get(self, request, key):
        return Response(shown.whole_recording(lookup.recording(key, self.who), self.who))

    @operation(N_("Change its visibility."), shapes.RecordingShape, body=shapes.VisibilityOnly)
    def patch(self, request, key):
        recording = lookup.recording(key, self.who)
        shelf.set_visibility(recording, checked(shapes.VisibilityOnly, request)["visibility"], self.who)
        return Response(shown.recording(recording, self.who))

    @operation(N_("Delete one of your recordings."), None, status=204, parameters=CONFIRM)
    def delete(self, request, key):
        shelf.delete(lookup.recording(key, self.who), self.who, confirmed(request))
        return Response(status=204)


def log_setup(wanted: dict) -> LogSetup:
    """The fields of an upload that describe the setup behind its log."""
    config = wanted.get("proxy_config")
    proxy = proxy_file(config, wanted.get("upstream"), "proxy_config") if config else None
    return LogSetup(wanted.get("workers"), wanted.get("strategy"), proxy)


def mapping(wanted: dict) -> dict | None:
    """The mapping among the fields of an upload, read as JSON; None where there is none."""
    read = parse(wanted["mapping"]) if wanted.get("mapping") else None
    if not isinstance(read, dict | None):
        raise Mistake("mapping", N_("mapping must be a JSON object."))
    return read
