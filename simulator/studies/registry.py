"""The studies by key. Each is imported on demand, because most load NumPy and a system."""

from pkgutil import resolve_name
from typing import Any, cast

from simulator.studies.study import Study, TaskStudy

STUDIES = {
    "experiment": "simulator.studies.experiment.study:ExperimentStudy",
    "fix": "simulator.studies.fix.study:FixStudy",
    "hunt": "simulator.studies.hunt.study:HuntStudy",
    "question": "simulator.studies.question.study:QuestionStudy",
    "repeats": "simulator.studies.repeats.study:RepeatsStudy",
    "stress": "simulator.studies.stress.study:StressStudy",
}

AnyStudy = Study[Any, Any, Any, Any]
"""For code that only hands a study its own plan, tasks and results."""
AnyTaskStudy = TaskStudy[Any, Any, Any]


def load_study(key: str) -> type[AnyStudy]:
    """The class of a study. key: one of STUDIES."""
    return cast(type[AnyStudy], resolve_name(STUDIES[key]))
