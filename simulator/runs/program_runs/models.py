"""Models for imported runs of programs. Neither has an owner of its own: both belong to their run, and are deleted with it."""

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _


class StoredRecording(models.Model):
    """The recording that a run replays (maelstrom/recording.py). `program` is only a name to show."""

    run = models.OneToOneField("runs.Run", models.CASCADE, primary_key=True, related_name="stored_recording")
    program = models.CharField(max_length=100)
    data = models.BinaryField()

    class Meta:
        default_permissions = ()
        verbose_name = _("recording of a program")
        verbose_name_plural = _("recordings of programs")

    def __str__(self) -> str:
        return self.program


class ProgramSubmission(models.Model):
    """A recorded run that a learner has submitted to a class. The other fields are copied from the run, so that lists need not load it.

    `verdict` is "yes", "no" or "unknown", as this server computed it. `check_title` names the first check that did not pass.
    """

    course_class = models.ForeignKey("runs.CourseClass", models.CASCADE, related_name="program_submissions")
    run = models.ForeignKey("runs.Run", models.CASCADE, related_name="program_submissions")
    program = models.CharField(max_length=100)
    config = models.JSONField()
    faults = models.PositiveIntegerField()
    verdict = models.CharField(max_length=7)
    check_title = models.CharField(max_length=100, blank=True, default="")
    created = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["-created", "-pk"]
        default_permissions = ()
        verbose_name = _("submitted program run")
        verbose_name_plural = _("submitted program runs")
        constraints = [models.UniqueConstraint(fields=["course_class", "run"], name="one_program_submission_each")]

    def __str__(self) -> str:
        return self.program
