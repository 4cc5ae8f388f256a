"""Runs: start, look, branch, cancel, forget, and their Segments."""

from django.http import Http404, HttpResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiParameter
from rest_framework.response import Response

from simulator.routes.results import ChosenEvent
from simulator.routes.runs import Branching, NewRun
from simulator.runs import Mistake, access, shelf
from simulator.runs.challenges import guarded
from simulator.runs.owners.retention import set_kept
from simulator.runs.privacy.proxy_names import copy_document
from simulator.runs.privacy.redaction import redact
from simulator.runs.runs import creation
from simulator.runs.runs.explanation import explained
from simulator.runs.runs.presentation import segment_payload
from simulator.stage import run_json
from simulator.stage.codec import version as version_of_segment, written_out
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import CONFIRM, Api, checked, confirmed, paged
from simulator.web.api.schema import BINARY, STATE_FILTER, list_operation, operation
from simulator.web.api.shared_routes import read_request
from simulator.web.api.spooled import Spooled, SpooledJSON
from simulator.web.api.throttles import Heavy
from simulator.web.hunts import shapes as hunt_shapes
from simulator.web.runs.document_import import import_file

DIGITS = 15


class Runs(Api):
    """The caller's runs."""

    @list_operation("runs_list", N_("List your runs, newest first. Filter with `?state=`."), shapes.RunShape, STATE_FILTER)
    def get(self, request):
        rows = access.mine(self.who, Run.objects.select_related("scenario").order_by("-created", "lane"))
        return paged(self, rows, lambda row: shown.run(row, self.who), state="state")

    @operation(N_("Start a run from a scenario or a full document."), shapes.RunShape, status=201, body=NewRun)
    def post(self, request):
        wanted = read_request(NewRun, request)
        scenario = lookup.scenario(wanted.scenario, self.who) if wanted.scenario else None
        document = (copy_document(scenario, self.who) if scenario else wanted.document) | wanted.pick_overrides("objective")
        journal = [action.model_dump() for action in wanted.journal or ()]
        made = creation.create_run(document, self.who, wanted.seed, scenario, journal)
        return Response(shown.run(made, self.who), status=201)


class Import(Api):
    """Imports an exported run."""

    parser_classes = (SpooledJSON,)
    is_heavy = True  # reading it may take seconds

    @operation(
        N_("Start a run from the output of /api/runs/<id>/document.json. The new run has the same digest as the original."),
        shapes.RunShape, status=201, body=OpenApiTypes.OBJECT)
    def post(self, request):
        access.needs_create(self.who)
        if not isinstance(request.data, Spooled):
            raise Mistake("file", N_("The file is empty."))
        with request.data as path:
            made = Run.objects.get(pk=web_jobs.call(import_file, path, self.who))
        return Response(shown.run(made, self.who), status=201)


class OneRun(Api):
    """One run."""

    @operation(N_("The current state of the run."), shapes.RunShape)
    def get(self, request, id):
        return Response(shown.run(lookup.run(id, self.who), self.who))

    @operation(
        N_("Change the run's visibility and whether it is exempt from automatic deletion."),
        shapes.RunShape, body=shapes.Kept, parameters=CONFIRM)
    def patch(self, request, id):
        run = lookup.run(id, self.who)
        change(run, checked(shapes.Kept, request), self.who, confirmed(request))
        return Response(shown.run(run, self.who))

    @operation(N_("Delete one of your runs. Its branches are kept."), None, status=204, parameters=CONFIRM)
    def delete(self, request, id):
        shelf.delete(lookup.run(id, self.who), self.who, confirmed(request))
        return Response(status=204)


def change(thing, wanted, who, sure):
    """Who may see a run or a comparison, and whether it is kept: what `wanted` says of them. sure: see confirmed()."""
    if "visibility" in wanted:
        shelf.set_visibility(thing, wanted["visibility"], who, sure)
    if "kept" in wanted:
        set_kept(thing, wanted["kept"], who)


class Branch(Api):
    """What-if."""

    @operation(
        N_("Create a branch: a new run that is identical to this one until `at_ns`, when the action is applied."),
        shapes.RunShape, status=201, body=Branching)
    def post(self, request, id):
        run = lookup.run(id, self.who)
        wanted = read_request(Branching, request)
        made = guarded.branch(run, wanted.at_ns, wanted.action.model_dump(), self.who)
        return Response(shown.run(made, self.who), status=201)


class Cancel(Api):
    """Cancels a run."""

    @operation(
        N_("Cancel the run and keep the results so far. Has no effect on a finished run."),
        shapes.RunShape, body=None)
    def post(self, request, id):
        run = lookup.run(id, self.who)
        creation.cancel(run, self.who)
        return Response(shown.run(lookup.run(id, self.who), self.who))


class Anew(Api):
    """Recomputes a run."""

    @operation(
        N_("Recompute the run with the current engine. The new run also shows the older result."),
        shapes.RunShape, 400, 413, status=201, body=None)
    def post(self, request, id):
        made = guarded.compute_anew(lookup.run(id, self.who), self.who)
        return Response(shown.run(made, self.who), status=201)


class Segments(Api):
    """The index of a run's segments."""

    @operation(N_("The segments stored so far, in order, including those shared with the parent run."), shapes.SegmentShape(many=True))
    def get(self, request, id):
        return Response(shown.segments(lookup.run(id, self.who)))


class OneSegment(Api):
    """One segment."""

    @operation(
        N_("zlib-compressed msgpack, with columns as typed little-endian binary."),
        BINARY, 400, 413, media="application/octet-stream", parameters=[OpenApiParameter("v", int, description=N_(
            "The newest format version that the client supports; 1 by default. Version 2 can encode a change to a protocol field as a "
            "delta (additions and removals only)."))])
    def get(self, request, id, number):
        run = lookup.run(id, self.who)
        newest = request.query_params.get("v", "1")
        if not (newest.isascii() and newest.isdecimal() and len(newest) <= DIGITS and int(newest)):
            raise Mistake("v", N_("v must be a positive integer: the newest format version that the client supports."))
        payload = segment_payload(run, number) if number < run.segment_count else None
        if payload is None:
            raise Http404(f"no segment {number}")
        if version_of_segment(payload) > int(newest):
            payload = web_jobs.call(written_out, payload)
        answer = HttpResponse(payload, content_type="application/octet-stream")
        answer["Cache-Control"] = "private, max-age=31536000, immutable"
        return answer


class Why(Api):
    """Explains an event."""

    def get_throttles(self):
        """The run is computed again up to the event, but for a class that asks what its teacher has asked."""
        known = explained(self.kwargs["id"], self.request.query_params.get("event", ""))
        return [*super().get_throttles(), *([] if known else [Heavy()])]

    @operation(
        N_("The minimal causal history of a protocol event: at most 20 events, each described in one sentence."),
        hunt_shapes.WhyShape, 409, 413, query=ChosenEvent)
    def get(self, request, id):
        run = lookup.run(id, self.who)
        return Response(guarded.why(run, read_request(ChosenEvent, request).event, self.who))


class Summary(Api):
    """The summary of a run."""

    @operation(N_("The run's summary; 404 until it is available."), OpenApiTypes.OBJECT)
    def get(self, request, id):
        run = lookup.run(id, self.who)
        summary = redact(run_json.summary(run), run, self.who)
        if summary is None:
            raise Http404("no summary yet")
        return Response(summary)
