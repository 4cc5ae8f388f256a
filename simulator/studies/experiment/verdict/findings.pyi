"""Static types of findings.py, which computes the answer of a latency grid."""

from collections.abc import Iterable, Mapping, Sequence

from simulator.scenarios.document import ScenarioDocument
from simulator.studies.experiment.results import LatencyAnswer, LatencyFacts, Plan

MEASURES: tuple[str, ...]
RANKED: tuple[str, ...]
STABLE: dict[tuple[bool, bool], str]

def answer(document: ScenarioDocument, plan: Plan, cells: Iterable[Mapping[str, object]]) -> LatencyAnswer: ...
def ranked(facts: Sequence[LatencyFacts], served: Iterable[int], name: str) -> dict[int, float]: ...
