"""Opens a row as its study and the store of its results."""

from collections.abc import Iterator, Mapping
from typing import Any, cast

from simulator.engine.words import N_
from simulator.runs import Mistake, Phrase
from simulator.runs.models import Experiment, Hunt, StudyRow
from simulator.runs.privacy.private_sources import recording_keys
from simulator.runs.recordings.fits import find_copies
from simulator.runs.recordings.storage import load_copies
from simulator.runs.studies.stores.cells import CellStore
from simulator.runs.studies.stores.hunts import HuntStore
from simulator.runs.studies.stores.store import Store
from simulator.runs.studies.stores.tasks import TaskStore
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.proxy_names import drop_names
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.experiment.study import ExperimentStudy
from simulator.studies.hunt.plan import Plan as HuntPlan
from simulator.studies.hunt.study import HuntStudy
from simulator.studies.registry import STUDIES, AnyStudy, AnyTaskStudy, load_study

AnyStore = Store[Any, Any, Any]
"""For code that only hands a store its own tasks and results."""


class StoredInputs(Mapping[str, Recording]):
    """The recordings that a row names and its owner may use. They are loaded on demand, because an axis may name many."""

    def __init__(self, row: StudyRow) -> None:
        self._copies = find_copies(recording_keys(row), row)

    def __getitem__(self, key: str) -> Recording:
        """Raises KeyError if it has been deleted."""
        return load_copies({key: self._copies[key]})[key]

    def __iter__(self) -> Iterator[str]:
        """Their keys."""
        return iter(self._copies)

    def __len__(self) -> int:
        """Their number."""
        return len(self._copies)


def open_store(row: StudyRow, study: AnyStudy | None = None) -> AnyStore:
    """study: that of the row, if the caller has it already."""
    study = study or build_study(row, parse(drop_names(row.document)))
    if isinstance(study, HuntStudy):
        return HuntStore(cast(Hunt, row), study)
    return (CellStore if isinstance(study, ExperimentStudy) else TaskStore)(cast(Experiment, row), study)


def build_study(row: StudyRow, document: ScenarioDocument) -> AnyStudy:
    """The study of a row, without its inputs."""
    if isinstance(row, Hunt):
        plan = HuntPlan(seeds=row.seeds, first_seed=row.first_seed, model=row.model, stop_at_first=False, max_events=row.budget_events)
        return HuntStudy(document, plan)
    kind = find_task_study(cast(Experiment, row))
    return kind(document, kind.load_plan(row.plan)) if kind else ExperimentStudy(document, row.plan)


def find_task_study(row: Experiment) -> type[AnyTaskStudy] | None:
    """None for a grid or a sizing. Raises Mistake if its study has been removed."""
    if row.has_configurations:
        return None
    if row.plan["kind"] not in STUDIES:
        raise Mistake("study", Phrase(N_("This server does not have the study {key}."), key=row.plan["kind"]), status=409)
    return cast(type[AnyTaskStudy], load_study(row.plan["kind"]))


def name_task_study(row: Experiment) -> Phrase | None:
    """What lists call it. None for a grid or a sizing."""
    kind = find_task_study(row)
    return kind.name(kind.load_plan(row.plan)) if kind else None
