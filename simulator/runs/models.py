"""What outlives every process: Scenarios, Recordings, Runs with their Segments, Comparisons, Hunts, Experiments."""

import uuid
from collections.abc import Iterator

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from simulator.runs.challenges.models import Assignment, Challenge, HandIn, Try  # noqa: F401  so that Django finds them
from simulator.runs.course.models import Answer, Course, CourseClass, FinishedStory, Membership  # noqa: F401
from simulator.runs.my_work.models import WorkItem  # noqa: F401
from simulator.runs.owners.owned import Owned
from simulator.runs.program_runs.models import ProgramSubmission, StoredRecording  # noqa: F401


class Scenario(Owned):
    """A saved set-up. `document` is a scenario document as scenarios/document.py describes it; `origin` is what it was copied from."""

    key = models.SlugField(_("key"), max_length=80, unique=True)
    document = models.JSONField(_("document"))
    builtin = models.BooleanField(_("built-in"), default=False, editable=False)
    origin = models.ForeignKey("self", models.SET_NULL, null=True, editable=False, related_name="copies")

    class Meta(Owned.Meta):
        ordering = ["key"]
        verbose_name = _("scenario")
        verbose_name_plural = _("scenarios")

    def __str__(self):
        return self.key


class Version(models.Model):
    """A document as `author` left it: of a Scenario; or, without one, the choice for the home page (scenarios/home.py), null for the usual one."""

    scenario = models.ForeignKey(Scenario, models.CASCADE, null=True, related_name="versions")
    document = models.JSONField(null=True)
    author = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+")
    created = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["-pk"]

    def __str__(self):
        return f"{self.scenario or 'home'}/{self.pk}"


class Recording(Owned):
    """Recorded traffic. `key` is the beginning of the content's digest, so equal keys mean equal arrays."""

    key = models.CharField(_("key"), max_length=16, db_index=True)
    name = models.CharField(_("name"), max_length=200)
    arrays = models.BinaryField(editable=False)
    rows = models.PositiveIntegerField(_("rows"))
    span_ns = models.BigIntegerField(_("duration (ns)"))
    demand = models.BooleanField(_("includes service demand"))
    refused_total = models.PositiveIntegerField(_("rejected rows"), default=0)
    warnings = models.JSONField(_("warnings"), default=list)
    figures = models.JSONField(default=dict, editable=False)

    class Meta(Owned.Meta):
        ordering = ["-created"]
        verbose_name = _("recording")
        verbose_name_plural = _("recordings")
        constraints = [models.UniqueConstraint(fields=["key", "owner", "session_key"], name="one_recording_each")]

    def __str__(self):
        return self.name


class Comparison(Owned):
    """Two to four Runs (its lanes) that share seed, arrivals, demands and Actions."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    title = models.JSONField(_("title"), default=str)
    document = models.JSONField(_("document"))
    scenario = models.ForeignKey(Scenario, models.SET_NULL, null=True, related_name="comparisons")
    parent = models.ForeignKey("self", models.SET_NULL, null=True, related_name="branches")
    branch_at_ns = models.BigIntegerField(null=True)
    kept = models.DateTimeField(null=True, editable=False)  # when its maker said that it stays: see retention.py

    class Meta(Owned.Meta):
        ordering = ["-created"]
        verbose_name = _("comparison")
        verbose_name_plural = _("comparisons")

    def __str__(self):
        return str(self.id)


class State(models.TextChoices):
    """Where a Run stands. The last four are final."""

    QUEUED = "queued", _("queued")
    RUNNING = "running", _("running")
    DONE = "done", _("done")
    CANCELLED = "cancelled", _("cancelled")
    FAILED = "failed", _("failed")
    BUDGET = "budget", _("limit reached")


UNFINISHED = (State.QUEUED, State.RUNNING)


class Run(Owned):
    """A Scenario frozen as it was, a seed and the whole journal: together they fix every byte of the Trace.

    Runs with the same Trace share its Segments. `lineage` says which Run stores them: [[first number, run id], ...],
    rising; `segment_count` says how many there are, without a gap. A Branch begins with those below `first_segment`.

    `trace_key` says which Runs may reuse the Trace (runs/identity.py); null until a worker has begun, except in a Branch. Only
    one Run of a key is computed at a time. Others are queued and running with it: they `follows` it.

    One engine computes all of a Run: `engine_version` says which. `older` is what one before it had made of the same:
    {"engine_version", "digest", "summary"}, both null where it had computed only what this Run comes from, and once the Run is
    done "same", whether the Traces are. Null where there was none.
    """

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    scenario = models.ForeignKey(Scenario, models.SET_NULL, null=True, related_name="runs")
    document = models.JSONField(_("document"))
    seed = models.BigIntegerField(_("seed"))
    journal = models.JSONField(_("action log"), default=list)
    duration_ns = models.BigIntegerField()
    window_ns = models.BigIntegerField()
    sample_ns = models.BigIntegerField()

    parent = models.ForeignKey("self", models.SET_NULL, null=True, related_name="branches")
    branch_at_ns = models.BigIntegerField(null=True)
    lineage = models.JSONField(default=list)
    comparison = models.ForeignKey(Comparison, models.CASCADE, null=True, related_name="runs")
    lane = models.PositiveSmallIntegerField(default=0)
    lane_title = models.CharField(max_length=100, blank=True, default="")

    state = models.CharField(_("state"), max_length=9, choices=State, default=State.QUEUED)
    progress_ns = models.BigIntegerField(default=0)
    first_segment = models.PositiveIntegerField(default=0)
    segment_count = models.PositiveIntegerField(default=0)
    trace_bytes = models.BigIntegerField(default=0)
    digest = models.CharField(_("digest"), max_length=64, blank=True, default="")
    summary = models.JSONField(null=True)
    engine_version = models.CharField(_("engine version"), max_length=8)
    older = models.JSONField(null=True)
    error = models.JSONField(default=str)

    budget_events = models.BigIntegerField()
    budget_bytes = models.BigIntegerField()
    lease_until = models.DateTimeField(default=timezone.now, db_index=True)
    runner = models.CharField(max_length=64, blank=True, default="")
    attempts = models.PositiveSmallIntegerField(default=0)
    started = models.DateTimeField(null=True)
    finished = models.DateTimeField(null=True)
    trace_key = models.CharField(max_length=64, null=True, editable=False)  # no default: the column is added without copying the table
    follows = models.ForeignKey("self", models.SET_NULL, null=True, editable=False, related_name="followers")
    kept = models.DateTimeField(null=True, editable=False)  # as of a Comparison

    class Meta(Owned.Meta):
        ordering = ["-created", "lane"]
        verbose_name = _("run")
        verbose_name_plural = _("runs")
        indexes = [models.Index(fields=["lease_until"], condition=Q(state__in=["queued", "running"]), name="unfinished_runs"),
                   models.Index(fields=["trace_key"], name="runs_by_trace")]
        constraints = [models.UniqueConstraint(fields=["trace_key"], condition=Q(state="running", follows=None), name="one_computation_each")]

    def __str__(self):
        return str(self.id)

    @property
    def unfinished(self) -> bool:
        """Whether a worker still has something to do for it."""
        return self.state in UNFINISHED

    def holder(self, number: int) -> uuid.UUID:
        """The Run, this one or an ancestor, that stores Segment `number`."""
        return uuid.UUID(next(run for first, run in reversed(self.lineage) if first <= number))


class Loan(models.Model):
    """`run` shows Segments that `holder` stores: the lineages of all Runs, the other way round. runs/inheritance.py keeps it."""

    run = models.ForeignKey(Run, models.CASCADE, related_name="borrowed")
    holder = models.ForeignKey(Run, models.DO_NOTHING, related_name="lent")  # whoever is deleted has handed all over before

    class Meta:
        constraints = [models.UniqueConstraint(fields=["run", "holder"], name="one_loan_each")]

    def __str__(self):
        return f"{self.run_id} of {self.holder_id}"


class Segment(models.Model):
    """One window of a Run's Trace, packed by codec.py. Never changed once stored."""

    run = models.ForeignKey(Run, models.CASCADE, related_name="segments")
    number = models.PositiveIntegerField()
    from_ns = models.BigIntegerField()
    until_ns = models.BigIntegerField()
    payload = models.BinaryField()

    class Meta:
        ordering = ["run", "number"]
        constraints = [models.UniqueConstraint(fields=["run", "number"], name="one_segment_each")]

    def __str__(self):
        return f"{self.run_id}/{self.number}"


class StudyRow(Owned):
    """A study that the workers compute (runs/studies). One engine, `engine_version`, computes all of it.

    It goes on in stages. The current one has `stage_slots` tasks, of which the first `claimed` have been given to chunks and `stage_done`
    are done; one takes about `slot_s` seconds. `stage_progress` is [done, total, step] of that Stage. `generation` is the number under
    which its steps are queued: steps of an older one stop. `request_key`, `request_body`: idempotency.py.
    """

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    document = models.JSONField(_("document"))
    engine_version = models.CharField(_("engine version"), max_length=8)
    state = models.CharField(_("state"), max_length=9, choices=State, default=State.QUEUED)
    error = models.JSONField(default=str)

    stage = models.PositiveIntegerField(default=0)
    stage_slots = models.PositiveIntegerField(default=0)
    stage_done = models.PositiveIntegerField(default=0)
    stage_progress = models.JSONField(null=True)
    claimed = models.PositiveIntegerField(default=0)
    slot_s = models.FloatField(null=True)

    budget_events = models.BigIntegerField()
    generation = models.PositiveIntegerField(default=0)
    lease_until = models.DateTimeField(default=timezone.now, db_index=True)
    started = models.DateTimeField(null=True)
    finished = models.DateTimeField(null=True)
    request_key = models.CharField(max_length=64, null=True, unique=True, editable=False)
    request_body = models.CharField(max_length=64, default="", editable=False)

    class Meta(Owned.Meta):
        abstract = True

    def __str__(self):
        return str(self.id)

    @property
    def unfinished(self) -> bool:
        """Whether a worker still has something to do for it."""
        return self.state in UNFINISHED

    def count_progress(self) -> tuple[int, int]:
        """How much is done, and the total, in the study's own unit. Rows of earlier releases count tasks."""
        if self.stage_progress is None:
            return self.progress, self.total
        done, total, step = self.stage_progress
        return done + self.stage_done * step, total


class Hunt(StudyRow):
    """A search through `seeds` seeds of one Scenario, its nemesis on, for one that breaks a promise.

    Where `model` names one, the promise is that this consistency model explains what clients see, and no other is looked at.
    `tally` is what the finished chunks found, `shrinking` how far the worst seed's schedule of faults has
    been made smaller (studies/hunt says what they hold).
    """

    REQUESTED = ("document",)

    scenario = models.ForeignKey(Scenario, models.SET_NULL, null=True, related_name="hunts")
    model = models.CharField(_("consistency model"), max_length=20, blank=True, default="")
    first_seed = models.BigIntegerField(_("first seed"))
    seeds = models.PositiveIntegerField(_("seeds"))

    tally = models.JSONField(_("counts"))
    shrinking = models.JSONField(null=True)
    worst_run = models.ForeignKey(Run, models.SET_NULL, null=True, related_name="worst_of")
    shrunk_run = models.ForeignKey(Run, models.SET_NULL, null=True, related_name="shrunk_from")

    class Meta(Owned.Meta):
        ordering = ["-created"]
        verbose_name = _("hunt")
        verbose_name_plural = _("hunts")

    @property
    def progress(self) -> int:
        """How many seeds were searched."""
        return self.tally["done"]

    @property
    def total(self) -> int:
        """How many seeds are to be searched."""
        return self.seeds

    @property
    def is_over_budget(self) -> bool:
        """Whether it must be stopped. Once all seeds are done, the schedule is shrunk in any case."""
        return self.tally["events"] > self.budget_events and self.progress < self.seeds


class Experiment(StudyRow):
    """A grid of Configs times many seeds, or the smallest number of servers that is enough (studies/experiment/plan.py); or any TaskStudy.

    `slots` lists the tasks of a grid's or a sizing's stage: [[Cell's number, number of the first seed or -1 for the pilot, count], ...].
    `done`, `events` and `requests` count over all stages; `stamp` grows with every change.
    """

    REQUESTED = ("document", "plan")

    scenario = models.ForeignKey(Scenario, models.SET_NULL, null=True, related_name="experiments")
    plan = models.JSONField(_("plan"))

    slots = models.JSONField(null=True)
    done = models.PositiveIntegerField(_("replications completed"), default=0)
    total = models.PositiveIntegerField(_("replications"), default=0)
    events = models.BigIntegerField(default=0)
    requests = models.BigIntegerField(default=0)
    stamp = models.PositiveIntegerField(default=0)

    class Meta(Owned.Meta):
        ordering = ["-created"]
        verbose_name = _("experiment")
        verbose_name_plural = _("experiments")

    @property
    def progress(self) -> int:
        """How many replications and pilots were computed."""
        return self.done

    @property
    def is_over_budget(self) -> bool:
        """Whether it must be stopped."""
        return self.events > self.budget_events and self.unfinished

    @property
    def has_configurations(self) -> bool:
        """Whether it is a grid or a sizing. The cells of other studies are tasks."""
        return self.plan["kind"] in ("grid", "sizing")

    def read_cells(self, *fields: str) -> Iterator["ExperimentCell"]:
        """The cells in order. The large fields, "records" and "tail", are loaded only if they are named, a few cells at a time."""
        cells = self.cells.order_by("number").defer(*{"records", "tail"} - {*fields})
        return cells.iterator(10) if fields else iter(cells)

    def read_cell(self, number: int, *fields: str) -> "ExperimentCell":
        """One cell, with the large fields that are named."""
        return self.cells.defer(*{"records", "tail"} - {*fields}).get(number=number)


class ExperimentCell(models.Model):
    """One Config of an Experiment: indices into the axes' values, of a sizing the number of servers too.

    warm_ns: what its replications leave out, null until that is known; pilot_ns: what its own pilot found. records, tail (packed
    by judges/tail.py) and facts: studies/experiment/cell.py says what they hold.
    """

    experiment = models.ForeignKey(Experiment, models.CASCADE, related_name="cells")
    number = models.PositiveIntegerField()
    at = models.JSONField()
    servers = models.PositiveIntegerField(null=True)
    pilot_ns = models.BigIntegerField(null=True)
    warm_ns = models.BigIntegerField(null=True)
    records = models.JSONField(default=list)
    tail = models.BinaryField(default=b"")
    facts = models.JSONField(null=True)
    stamp = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["experiment", "number"]
        constraints = [models.UniqueConstraint(fields=["experiment", "number"], name="one_cell_each")]

    def __str__(self):
        return f"{self.experiment_id}/{self.number}"


class Chunk(models.Model):
    """Some tasks of a stage of a Hunt or an Experiment, computed by one step: `count` of them, `number` after its first.

    It is deleted when their results are stored, by the step that claimed it last.
    """

    hunt = models.ForeignKey(Hunt, models.CASCADE, null=True, related_name="chunks")
    experiment = models.ForeignKey(Experiment, models.CASCADE, null=True, related_name="chunks")
    stage = models.PositiveIntegerField()
    number = models.PositiveIntegerField()
    count = models.PositiveIntegerField()
    lease_until = models.DateTimeField()
    attempts = models.PositiveSmallIntegerField(default=1)

    def __str__(self):
        return f"{self.hunt_id or self.experiment_id}/{self.stage}/{self.number}"
