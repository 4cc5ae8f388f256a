"""The Django app of Runs: models, tasks and commands, without a page."""

from django.apps import AppConfig
from django.db.models.signals import pre_delete
from django.utils import translation
from django.utils.translation import gettext_lazy as _

from simulator.reports import language


class RunsConfig(AppConfig):
    """Scenarios, Recordings, Runs, their Segments and Comparisons."""

    name = "simulator.runs"
    label = "runs"
    verbose_name = _("Runs")

    def ready(self):
        """Whoever deletes a Run, and however, others keep what they show of it. Shared code translates as Django does."""
        language.follow(translation)
        pre_delete.connect(_going, self.get_model("Run"), dispatch_uid="inheritance")


def _going(instance, **_signal):
    from simulator.runs.runs.segment_handover import leave  # loads all systems: most commands delete nothing

    leave(instance)
