"""Reads a stored study: its results, and the study that is paired with it."""

import json
from collections.abc import Callable, Mapping
from hashlib import sha256
from typing import Any, TypeVar, cast
from uuid import UUID

import orjson
from django.utils.translation import get_language

from simulator.engine.custom.hot_reload import derived
from simulator.engine.words import N_
from simulator.runs import Forbidden
from simulator.runs.access import Who, mine, needs_change
from simulator.runs.models import Experiment, StudyRow
from simulator.runs.privacy.redaction import Hidden, hidden_from, redacted_document
from simulator.runs.studies.stores.opening import open_store
from simulator.scenarios.document import parse
from simulator.scenarios.proxy_words import apply_aliases
from simulator.studies.registry import AnyTaskStudy
from simulator.studies.single_flight import SingleFlight
from simulator.studies.study import TaskResult

KindT = TypeVar("KindT", bound=AnyTaskStudy)
ViewT = TypeVar("ViewT")

_studies: SingleFlight[tuple[UUID, bytes], AnyTaskStudy] = derived(SingleFlight(16))
"""A page follows a study, and parsing its scenario would take much of each update. Callers must not change a study."""

_views: SingleFlight[tuple[UUID, int, Hidden, str], object] = derived(SingleFlight(16))
"""By study, its stamp, what is hidden from the viewer, and language."""


def open_study(kind: type[KindT], row: Experiment, who: Who | None = None) -> tuple[KindT, dict[Any, TaskResult]]:
    """The study of a row of this kind, and its results so far.

    who: a viewer, whose redacted scenario and words the study gets. Exports need this, because they do not pass through JSON.
    """
    document = redacted_document(row, who) if who else row.document

    def build() -> KindT:
        return kind(parse(document), kind.load_plan(row.plan))

    study = cast(KindT, _studies.do(_identify(row, document), build))
    results = open_store(row, study).read_results()
    return study, apply_aliases(results, hidden_from(row, who).proxy_words) if who else results


def share_view(row: Experiment, who: Who, describe: Callable[[], ViewT]) -> ViewT:
    """What `describe` makes of the results for `who`, once for each change. Viewers who see the same share it, and must not change it."""
    return cast(ViewT, _views.do((row.pk, row.stamp, hidden_from(row, who), get_language()), describe))


def needs_raw_results(row: StudyRow, who: Who) -> None:
    """Raises Forbidden unless `who` may read the results without redaction."""
    needs_change(who, row)
    if hidden_from(row, who).has_log:
        raise Forbidden(N_("These results are based on a recording that is no longer shared with you."))


def dump_results(row: StudyRow) -> str:
    """The plan and the results so far as JSON, from which a client can conclude."""
    store = open_store(row)
    return json.dumps({"plan": store.study.plan, "results": store.study.dump(store.read_results())})


def find_counterpart(key: str, conditions: str, who: Who) -> Experiment | None:
    """The viewer's own latest study of this key with these conditions. Sharing one of a pair does not share the other."""
    rows = mine(who, Experiment.objects.filter(plan__kind=key, plan__conditions=conditions))
    return cast(Experiment | None, rows.only("pk").order_by("-created").first())


def _identify(row: Experiment, document: Mapping[str, object]) -> tuple[UUID, bytes]:
    """Viewers who may see different parts of the scenario do not share a study."""
    return row.pk, sha256(orjson.dumps([row.engine_version, document])).digest()
