"""Serializers for challenges and assignments."""

from django.utils.translation import gettext_noop as N_
from rest_framework import serializers as s

from simulator.challenges.types import VerdictJson
from simulator.routes import challenges
from simulator.web.api.request_serializers import serializer_of
from simulator.web.api.shapes import REVISION, SEEN_REVISION, Document
from simulator.web.api.typed_shapes import shape_of
from simulator.web.challenges.presentation import AssignmentJson, LinkedChallenge, SubmissionJson

ChallengeShape, ChallengeVerdict = shape_of(LinkedChallenge), shape_of(VerdictJson)
AssignmentShape, HandInShape = shape_of(AssignmentJson), shape_of(SubmissionJson)


class NewChallenge(s.Serializer):
    """A challenge document. Its solution must pass."""

    key = s.SlugField(max_length=80, required=False, help_text=N_("Derived from the title if omitted."))
    document = Document()


class ChallengeDocumentOnly(s.Serializer):
    """A replacement document for a challenge."""

    document = Document()
    revision = s.CharField(required=False, help_text=SEEN_REVISION)


class ChallengeWithRevision(ChallengeShape):  # type: ignore[misc, valid-type]
    """One challenge."""

    revision = s.CharField(allow_null=True, help_text=REVISION)


class NewAssignment(s.Serializer):
    """Challenges for a class."""

    title = s.CharField(max_length=200)
    challenges = s.ListField(child=s.SlugField(max_length=80), min_length=1, max_length=50)
    due = s.DateTimeField(required=False, allow_null=True, default=None)


class WholeAssignment(AssignmentShape):  # type: ignore[misc, valid-type]
    """An assignment with your own submissions. The teacher gets all submissions."""

    challenges = s.ListField(child=s.CharField())
    hand_ins = HandInShape(many=True)


class NewHandIn(serializer_of(challenges.Judging)):  # type: ignore[misc]
    """A run to submit."""

    challenge = s.SlugField(max_length=80)
    name = s.CharField(
        max_length=80,
        required=False,
        allow_blank=True,
        default="",
        help_text=N_("For visitors only; signed-in users submit under their account name."),
    )
