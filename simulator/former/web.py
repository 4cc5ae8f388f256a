"""Former names of the modules of web."""

from collections.abc import Mapping, Sequence

from simulator.answers.experiment_report import labels
from simulator.engine.system import find_system
from simulator.rendering.told import said
from simulator.reports import hunt, units
from simulator.reports.experiment_tables import MAX_PAIRS
from simulator.runs.access import Who
from simulator.runs.models import Comparison, Run
from simulator.scenarios.experiments import results
from simulator.stage.data import JsonObject
from simulator.stage.page_data import SETUP as SETUP
from simulator.stage.page_data import UNSEEN as UNSEEN
from simulator.stage.page_data import beats, description
from simulator.web.experiments.metric_serializers import typed
from simulator.web.my_work.pages import ROWS_A_PAGE, my_work
from simulator.web.shown import Visitor

PAIRS_AT_MOST, NOISE = MAX_PAIRS, units.NOISE
DiffShape, MetricPair, RankShape = map(typed, (results.PairedDifference, results.MetricPair, results.Rank))
PairShape, ProbeShape = map(typed, (results.LatencyPair, results.Probe))
RUNS_A_PAGE, runs = ROWS_A_PAGE, my_work
percent, servers_title = units.percent, labels.servers_title


def shown_in(metric: Mapping[str, str]) -> tuple[str, float]:
    """The unit in which a metric is shown, and the factor that converts its values."""
    return labels.shown_in(metric["unit"])


def words(system: Mapping[str, object], action: hunt.Step) -> str:
    """An action in words, such as "Crash server-3"."""
    return said(hunt.action_words(find_system(str(system["key"])), action))


def story(run: Run) -> list[JsonObject]:
    """The BEATs of a run."""
    return [*map(dict, beats([run], None))]


def told_by(run: Run, who: Who) -> JsonObject | None:
    """{"text", "watch_for"} of the run's own document."""
    return description(run, Visitor(who))


def stage_beats(lanes: Sequence[Run], comparison: Comparison | None, who: Who) -> list[JsonObject]:
    """The BEATs that are true of `lanes`, as `who` may see them."""
    return list(Visitor(who).redact(beats(lanes, comparison), comparison or lanes[0]))
