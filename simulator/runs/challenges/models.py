"""Models for challenges, assignments, attempts and submissions."""

import uuid

from django.db import models
from django.utils.translation import gettext_lazy as _

from simulator.runs.owners.owned import Owned


class Challenge(Owned):
    """A scenario with goals that are checked automatically. scenarios/challenges/document.py defines `document`."""

    key = models.SlugField(_("key"), max_length=80, unique=True)
    document = models.JSONField(_("document"))
    builtin = models.BooleanField(_("built-in"), default=False, editable=False)

    class Meta(Owned.Meta):
        ordering = ["key"]
        verbose_name = _("challenge")
        verbose_name_plural = _("challenges")

    def __str__(self) -> str:
        return self.key


class Assignment(Owned):
    """Challenges that a teacher, the owner, assigns to a class. Anyone with the link can take part. `due` is an optional deadline."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    title = models.CharField(_("title"), max_length=200)
    challenges = models.ManyToManyField(Challenge, related_name="assignments", verbose_name=_("challenges"))
    due = models.DateTimeField(_("due"), null=True, blank=True)

    class Meta(Owned.Meta):
        ordering = ["-created"]
        verbose_name = _("assignment")
        verbose_name_plural = _("assignments")

    def __str__(self) -> str:
        return self.title


class Try(Owned):
    """An attempt: a run started for a challenge, or a branch of such a run. It outlives the run.

    `assignment` is optional. `met` is the latest verdict, null before the first check. `count` is the number of checks of new actions or
    answers.
    """

    challenge = models.ForeignKey(Challenge, models.CASCADE, related_name="tries")
    run = models.OneToOneField("runs.Run", models.SET_NULL, null=True, related_name="attempt")
    assignment = models.ForeignKey(Assignment, models.SET_NULL, null=True, related_name="tries")
    answer = models.CharField(max_length=80, blank=True, default="")
    met = models.BooleanField(null=True)
    count = models.PositiveIntegerField(default=0)

    class Meta(Owned.Meta):
        verbose_name = _("challenge attempt")
        verbose_name_plural = _("challenge attempts")

    def __str__(self) -> str:
        return f"{self.run_id} at {self.challenge_id}"


class HandIn(Owned):
    """A submission: a run with its verdict at the time of submitting. It outlives the run.

    `name` is the student's display name. `findings` holds the verdict's messages in the format of told.py. `digest` is the run's, and
    detects identical submissions.
    """

    assignment = models.ForeignKey(Assignment, models.CASCADE, related_name="hand_ins")
    challenge = models.ForeignKey(Challenge, models.CASCADE, related_name="hand_ins")
    run = models.ForeignKey("runs.Run", models.SET_NULL, null=True, related_name="hand_ins")
    name = models.CharField(max_length=80)
    met = models.BooleanField()
    faults = models.PositiveIntegerField()
    tries = models.PositiveIntegerField()
    late = models.BooleanField(default=False)
    findings = models.JSONField(default=list)
    digest = models.CharField(max_length=64, blank=True, default="")

    class Meta(Owned.Meta):
        ordering = ["created", "pk"]
        verbose_name = _("submission")
        verbose_name_plural = _("submissions")
        constraints = [models.UniqueConstraint(fields=["assignment", "challenge", "run"], name="one_hand_in_each")]

    def __str__(self) -> str:
        return f"{self.name}: {self.challenge_id}"
