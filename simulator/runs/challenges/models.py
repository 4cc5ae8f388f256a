"""Challenges, Assignments of a teacher, and what students do about them."""

import uuid

from django.db import models
from django.utils.translation import gettext_lazy as _

from simulator.runs.owners.owned import Owned


class Challenge(Owned):
    """A Scenario with a goal that a judge checks. `document` is as scenarios/challenges/document.py describes it."""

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
    """Challenges that a teacher, its owner, gives to a class. Whoever has its address takes part. due: the deadline, if there is one."""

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
    """A Run that was begun to solve a Challenge, or branched from one; it outlives the Run.

    assignment: for which it is played, if for any. met: what the judges said last, null before they were asked. count: how often they
    were asked about something new.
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
    """A Run that a student gave to the teacher, with the verdict of that moment. It outlives the Run.

    name: how the student is called. findings: the sentences of the verdict, as told.py keeps them. digest: of the Run, which tells
    whether two students handed in the same.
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
