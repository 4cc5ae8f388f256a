"""The scenario from which a study starts: that of a stored item, as far as the user may see it, or of a pool of servers."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple, cast

from simulator.rendering.series_colours import strategy_of
from simulator.runs.access import Who
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Comparison, Experiment, Recording, Run, Scenario
from simulator.runs.privacy.redaction import known_scenario, redacted_document
from simulator.runs.recordings.storage import described
from simulator.scenarios.document import parse
from simulator.scenarios.pool_documents import select_pool
from simulator.scenarios.traffic_facts import state_traffic
from simulator.studies.stress.balancer.pool import describe_pool

Json = Mapping[str, object]

SMALL_POOL = 100
"""The configuration of a proxy with more servers is imported in a job."""


class Source(NamedTuple):
    """What is studied. origin: the kind and the id of the run, comparison or experiment from which the study was started.

    strategies: rows of a stress test, unless the request names its own.
    """

    document: Json
    scenario: Scenario | None = None
    origin: tuple[str, str] | None = None
    strategies: Sequence[str] = ()


def read_source(item: Scenario | Recording | Run | Comparison | Experiment, who: Who) -> Source:
    """What `who` may see of a stored item. Of a comparison, the first lane is the user's setup, and the others' strategies are rows."""
    if isinstance(item, Recording):
        return Source(described(item)["document"])
    if isinstance(item, Scenario):
        return Source(redacted_document(item, who), item)
    scenario, origin = known_scenario(item, who), (item._meta.model_name, str(item.pk))
    if isinstance(item, Experiment):
        return Source(redacted_document(item, who), scenario, origin)
    first, *others = item.runs.order_by("lane") if isinstance(item, Comparison) else [item]
    names = [strategy_of(lane.document["config"]) for lane in others]
    strategies = [name for name in dict.fromkeys(names) if name and name != strategy_of(first.document["config"])]
    return Source(_include_journal(first, who), scenario, origin, strategies)


def read_pool(raw: Json) -> Source:
    """The scenario of a pool of equal servers."""
    servers = raw.get("servers")
    is_large = bool(raw.get("proxy")) and isinstance(servers, int | float) and servers > SMALL_POOL
    return Source(web_jobs.call(describe_pool, raw, small=not is_large))


def narrow_source(source: Source, upstream: str) -> Source:
    """The scenario of one of its pools."""
    return source._replace(document=select_pool(parse(dict(source.document)), upstream).document())


def add_traffic(source: Source, raw: Json) -> Source:
    """The scenario with what the user knows of its example traffic."""
    return source._replace(document=state_traffic(parse(dict(source.document)), raw).document())


def _include_journal(run: Run, who: Who) -> Json:
    """The scenario of a run, with the actions that the user injected. Its story might not be true with them."""
    document = redacted_document(run, who)
    actions = sorted([*cast(list[Json], document["actions"]), *run.journal], key=lambda action: action["at_ns"])
    kept = {name: value for name, value in document.items() if name not in ("beats", "keep_beats")}
    return kept | {"actions": actions, "seed": run.seed}
