"""REST endpoints for challenges, assignments and submissions."""

from uuid import UUID

from django.http import HttpResponse, JsonResponse
from django.utils.translation import gettext_noop as N_
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiParameter
from rest_framework.request import Request
from rest_framework.response import Response
from rest_framework.throttling import BaseThrottle

from simulator.routes.challenges import Begin, Judging
from simulator.runs import Mistake, access
from simulator.runs.challenges.attempts import check_run, start_attempt
from simulator.runs.challenges.repository import change_challenge, delete_challenge, export_challenge, save_challenge
from simulator.runs.challenges.submissions import create_assignment, delete_assignment, submit
from simulator.runs.models import Assignment, Challenge
from simulator.runs.revisions import revision_of
from simulator.web import lookup, shown
from simulator.web.api import shapes
from simulator.web.api.base import CONFIRM, Api, checked, confirmed, paged
from simulator.web.api.keyed_routes import check_key_is_free
from simulator.web.api.schema import list_operation, operation
from simulator.web.api.shared_routes import read_request
from simulator.web.api.throttles import Heavy
from simulator.web.challenges import presentation
from simulator.web.challenges import serializers as challenge_serializers
from simulator.web.csv_download import csv_download


class Played(Api):
    """Base class of the views that simulate a challenge's solution."""

    def get_throttles(self) -> list[BaseThrottle]:
        """Add the heavy throttle to writes, which take seconds."""
        return [*super().get_throttles(), *([] if self.request.method in ("GET", "DELETE") else [Heavy()])]


class Challenges(Played):
    """The challenges visible to the caller."""

    @list_operation(
        "challenges_list",
        N_("List challenges, sorted by key. Filter with `?system=`."),
        challenge_serializers.ChallengeShape,
        OpenApiParameter("system", str),
    )
    def get(self, request: Request) -> Response:
        rows = access.visible(self.who, Challenge.objects.order_by("key"))
        return paged(self, rows, lambda row: presentation.challenge(row, self.who), system="document__scenario__system")

    @operation(
        N_("Create a custom challenge. The challenge is rejected unless the included solution meets its goals and rules."),
        challenge_serializers.ChallengeShape,
        409,
        status=201,
        body=challenge_serializers.NewChallenge,
    )
    def post(self, request: Request) -> Response:
        body = checked(challenge_serializers.NewChallenge, request)
        if "key" in body:
            check_key_is_free("challenge", body["key"])
        created = save_challenge(body["document"], self.who, body.get("key"))
        return Response(presentation.challenge(created, self.who), status=201)


class OneChallenge(Played):
    """One challenge."""

    @operation(N_("Get a challenge."), challenge_serializers.ChallengeWithRevision)
    def get(self, request: Request, key: str) -> Response:
        return self._show(lookup.challenge(key, self.who))

    @operation(
        N_("Replace the document. Existing submissions keep their results."),
        challenge_serializers.ChallengeWithRevision,
        409,
        body=challenge_serializers.ChallengeDocumentOnly,
    )
    def patch(self, request: Request, key: str) -> Response:
        row = lookup.challenge(key, self.who)
        wanted = checked(challenge_serializers.ChallengeDocumentOnly, request)
        return self._show(change_challenge(row, self.who, wanted["document"], wanted.get("revision")))

    @operation(N_("Delete one of your challenges. Its runs are kept."), None, 409, status=204)
    def delete(self, request: Request, key: str) -> Response:
        delete_challenge(lookup.challenge(key, self.who), self.who)
        return Response(status=204)

    def _show(self, row: Challenge) -> Response:
        """The revision is a digest of a document with the solution, so it could confirm a player's guess."""
        revision = revision_of(row.document) if access.can_change(self.who, row) else None
        return Response({**presentation.challenge(row, self.who), "revision": revision})


class ChallengeFile(Api):
    """The export of a challenge."""

    @operation(N_("Export the document with its solution, for import on another server. Author and staff only."), OpenApiTypes.OBJECT)
    def get(self, request: Request, key: str) -> JsonResponse:
        row = lookup.challenge(key, self.who)
        response = JsonResponse(export_challenge(row, self.who), json_dumps_params={"ensure_ascii": False, "indent": 1})
        response["Content-Disposition"] = f'attachment; filename="distviz-challenge-{row.key}.json"'
        return response


class Beginning(Api):
    """Starts an attempt."""

    @operation(N_("Start a run with the challenge's setup."), shapes.RunShape, status=201, body=Begin)
    def post(self, request: Request, key: str) -> Response:
        wanted = read_request(Begin, request)
        assignment = lookup.assignment(wanted.assignment, self.who) if wanted.assignment else None
        created = start_attempt(lookup.challenge(key, self.who), self.who, wanted.options, assignment)
        return Response(shown.run(created, self.who), status=201)


class Judge(Api):
    """Checks whether a run solves the challenge."""

    @operation(
        N_("Check a finished run. Checking your own run counts as an attempt."), challenge_serializers.ChallengeVerdict, 409, body=Judging
    )
    def post(self, request: Request, key: str) -> Response:
        wanted = read_request(Judging, request)
        run = lookup.run(wanted.run, self.who)
        return Response(check_run(lookup.challenge(key, self.who), run, self.who, wanted.answer))


class Assignments(Api):
    """The caller's assignments."""

    @list_operation("assignments_list", N_("List your assignments, newest first."), challenge_serializers.AssignmentShape)
    def get(self, request: Request) -> Response:
        rows = access.mine(self.who, Assignment.objects.order_by("-created"))
        name = presentation.last_name(self.who)
        return paged(self, rows, lambda row: presentation.brief(row, self.who, name))

    @operation(
        N_("Assign challenges to a class. Anyone with the link can take part."),
        challenge_serializers.AssignmentShape,
        status=201,
        body=challenge_serializers.NewAssignment,
    )
    def post(self, request: Request) -> Response:
        body = checked(challenge_serializers.NewAssignment, request)
        chosen = [lookup.challenge(key, self.who) for key in dict.fromkeys(body["challenges"])]
        return Response(presentation.brief(create_assignment(body["title"], chosen, self.who, body["due"]), self.who), status=201)


class OneAssignment(Api):
    """One assignment."""

    @operation(N_("Get an assignment with your own submissions. The teacher sees all submissions."), challenge_serializers.WholeAssignment)
    def get(self, request: Request, id: UUID) -> Response:
        row = lookup.assignment(id, self.who)
        brief = presentation.brief(row, self.who)
        rows = row.hand_ins.select_related("challenge")
        seen = rows if brief["mine"] else access.mine(self.who, rows)
        keys = [challenge.key for challenge in row.challenges.all()]
        return Response({**brief, "challenges": keys, "hand_ins": [presentation.hand_in(submission) for submission in seen]})

    @operation(N_("Delete one of your assignments and all its submissions. The runs are kept."), None, status=204)
    def delete(self, request: Request, id: UUID) -> Response:
        delete_assignment(lookup.assignment(id, self.who), self.who)
        return Response(status=204)


class HandIns(Api):
    """The submissions for an assignment."""

    @operation(
        N_("Submit one of your runs. The server checks it."),
        challenge_serializers.HandInShape,
        status=201,
        body=challenge_serializers.NewHandIn,
        parameters=CONFIRM,
    )
    def post(self, request: Request, id: UUID) -> Response:
        body = checked(challenge_serializers.NewHandIn, request)
        assignment = lookup.assignment(id, self.who)
        challenge = assignment.challenges.filter(key=body["challenge"]).first()
        if challenge is None:
            raise Mistake("challenge", N_("This challenge is not part of the assignment."))
        run = lookup.run(body["run"], self.who)
        created = submit(assignment, challenge, run, self.who, body["name"], body["answer"], confirmed(request))
        return Response(presentation.hand_in(created), status=201)


class ResultsCSV(Api):
    """The results of an assignment as CSV."""

    @operation(N_("Results, with one row per student and challenge. Teacher only."), OpenApiTypes.STR, media="text/csv")
    def get(self, request: Request, id: UUID) -> HttpResponse:
        row = lookup.assignment(id, self.who)
        students = presentation.students(row, self.who)
        header = ["name", "account", "challenge", "solved", "handed_in", "late", "faults", "tries", "run", "same_run_as"]
        rows = []
        for student in students:
            for key, entry in sorted(student["hand_ins"].items()):
                solved, late = ("yes" if flag else "no" for flag in (entry["met"], entry["late"]))
                address = request.build_absolute_uri(entry["url"]) if entry["url"] else ""
                hand_in = [solved, entry["created"], late, entry["faults"], entry["tries"], address, ", ".join(entry["alike"])]
                rows.append([student["name"], student["account"], key, *hand_in])
        return csv_download(f"distviz-assignment-{row.pk}.csv", [header, *rows])
