"""The diagrams of the workbench, and the index behind My work."""

import uuid
from datetime import datetime
from enum import StrEnum
from typing import TYPE_CHECKING, cast

from django.db import models
from django.utils.translation import gettext_lazy as _

from simulator.runs.owners.owned import Owned
from simulator.runs.revisions import revision_of

if TYPE_CHECKING:
    from simulator.runs.my_work.chart import Chart

SUBJECTS = ("run", "comparison", "experiment", "hunt", "scenario", "recording", "diagram")
"""The fields of a WorkItem of which exactly one is set."""


class Category(StrEnum):
    """What a row is about."""

    DIAGRAM = "diagram"
    SCENARIO = "scenario"
    LOG = "log"
    PROGRAM = "program"


class Role(StrEnum):
    """What an item is within its row. A branch is one of a run or of a comparison."""

    RUN = "run"
    COMPARISON = "comparison"
    BRANCH = "branch"
    QUESTION = "question"
    STRESS = "stress"
    FIX = "fix"
    EXPERIMENT = "experiment"
    HUNT = "hunt"
    SCENARIO = "scenario"
    RECORDING = "recording"
    DIAGRAM = "diagram"


ON_STAGE = (Role.RUN, Role.COMPARISON, Role.BRANCH)
LEADING = (*ON_STAGE, Role.STRESS, Role.FIX)
"""The roles of the items that stand for their row, if it has any."""
SAVED = (Role.SCENARIO, Role.RECORDING, Role.DIAGRAM)


class Diagram(Owned):
    """A canvas as it is drawn. `document` has the form of a scenario, but may be unfinished or invalid. It is always private.

    `run`: the last one on its stage. `scenario`: the one as which it was saved, which follows it while that has `scenario_revision`.
    """

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    document: dict[str, object] = models.JSONField()
    run = models.ForeignKey("runs.Run", models.SET_NULL, null=True, related_name="+")
    scenario = models.ForeignKey("runs.Scenario", models.SET_NULL, null=True, related_name="diagrams")
    scenario_revision = models.CharField(max_length=16, blank=True, default="")

    class Meta(Owned.Meta):
        default_permissions = ()
        verbose_name = _("diagram")
        verbose_name_plural = _("diagrams")

    def __str__(self) -> str:
        return str(self.id)

    def link(self, scenario: Owned) -> None:
        """Make `scenario`, as it is now, the one that follows this diagram."""
        self.scenario, self.scenario_revision = scenario, revision_of(scenario.document)
        self.save(update_fields=["scenario", "scenario_revision"])

    def change(self, fields: dict[str, object]) -> None:
        """Set fields of the document that do not affect its results, so that its run remains its run."""
        for version in self.versions.filter(run=self.run_id):
            if version.document == self.document:
                self.versions.filter(pk=version.pk).update(document=self.document | fields)
        self.document |= fields
        self.save(update_fields=["document"])


class DiagramVersion(models.Model):
    """`document`: the diagram as it was drawn when `run` last simulated it. Null if the run was only on its stage."""

    diagram = models.ForeignKey(Diagram, models.CASCADE, related_name="versions")
    run = models.ForeignKey("runs.Run", models.CASCADE, related_name="diagram_versions")
    document = models.JSONField(null=True)

    class Meta:
        default_permissions = ()
        constraints = (models.UniqueConstraint(fields=["diagram", "run"], name="one_version_each"),)

    def __str__(self) -> str:
        return f"{self.diagram_id}/{self.run_id}"


class WorkItem(models.Model):
    """An item has no owner of its own: it belongs to its subject, and is deleted with it.

    `row` is unique only among one owner's items. `touched`: when the subject was created, last opened or last saved.

    `based_on`: the scenario of which the subject is an edit. `is_derived`: whether the subject only shows a result of an experiment or a
    hunt, such as a cell of a stress test, so that its setup is not the user's.

    `verdict`, `severity`, `chart` and `words` (what search matches) are a cache of the subject's report, valid for the language and code
    in `stamp`.
    """

    row = models.UUIDField(db_index=True)
    category = models.CharField(max_length=8)
    role = models.CharField(max_length=10)
    touched: datetime = models.DateTimeField()
    based_on = models.ForeignKey("runs.Scenario", models.SET_NULL, null=True, related_name="+")
    is_derived = models.BooleanField(default=False)

    run = models.OneToOneField("runs.Run", models.CASCADE, null=True, related_name="work_item")
    comparison = models.OneToOneField("runs.Comparison", models.CASCADE, null=True, related_name="work_item")
    experiment = models.OneToOneField("runs.Experiment", models.CASCADE, null=True, related_name="work_item")
    hunt = models.OneToOneField("runs.Hunt", models.CASCADE, null=True, related_name="work_item")
    scenario = models.OneToOneField("runs.Scenario", models.CASCADE, null=True, related_name="work_item")
    recording = models.OneToOneField("runs.Recording", models.CASCADE, null=True, related_name="work_item")
    diagram = models.OneToOneField(Diagram, models.CASCADE, null=True, related_name="work_item")

    stamp = models.CharField(max_length=40, blank=True, default="")
    severity = models.CharField(max_length=10, blank=True, default="")
    verdict = models.TextField(blank=True, default="")
    chart: "Chart | None" = models.JSONField(null=True)
    words = models.TextField(blank=True, default="")

    class Meta:
        default_permissions = ()
        verbose_name = _("entry in My work")
        verbose_name_plural = _("entries in My work")

    def __str__(self) -> str:
        return f"{self.role} {getattr(self, f'{self.kind}_id')}"

    @property
    def kind(self) -> str:
        """The one of SUBJECTS that is set."""
        return next(name for name in SUBJECTS if getattr(self, f"{name}_id") is not None)

    @property
    def subject(self) -> Owned:
        """The run, comparison or other object."""
        return cast(Owned, getattr(self, self.kind))
