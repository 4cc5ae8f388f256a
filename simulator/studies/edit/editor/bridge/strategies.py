"""The requests for "Compare strategies": the stress test of one pool of the edited text, under the conditions of the base."""

from simulator.engine.words import N_
from simulator.importers.proxies.scenario import suggest_lanes
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.editor.bodies import read_version
from simulator.studies.edit.editor.bridge.scenarios import describe_upload, export_scenario
from simulator.studies.edit.editor.session import Body, Replies, Session
from simulator.studies.edit.variants import PoolVariant, Variant
from simulator.studies.stress.balancer.plan import plan_strategies
from simulator.studies.stress.request import StressRequest, read_request
from simulator.studies.study import Limits


def prepare_strategies(session: Session, body: Body) -> Replies:
    """body: {"files", "pool": its key, or null for the busiest, "is_link"}. Replies with {"document", "request", "upload"}."""
    comparison = session.get_comparison()
    baseline = comparison.baseline
    pools = Variant(baseline, read_version(body)).pools
    key = str(body.get("pool") or next(iter(pools), ""))
    if key not in pools:
        raise Mistake("pool", N_("The edited configuration no longer has this pool."), status=409)
    pool = pools[key]
    is_edited = pool.signature != comparison.base.signatures[key]
    setup = pool.edited.setup
    lanes = suggest_lanes(setup, setup.derive(pool.config.sources.population), pool.config)
    document = export_scenario(pool, pool.document.document() | {"compare": lanes}, bool(body.get("is_link")), is_edited)
    request = _pin_conditions(pool, document, pool.planned.request)
    yield {"document": document.document(), "request": request, "upload": describe_upload(document, baseline.request)}


def _pin_conditions(pool: PoolVariant, document: ScenarioDocument, chosen: StressRequest) -> dict[str, object]:
    """Only a default that the edit would change is stated, so that the others still adapt to a user's limits."""
    request = chosen.model_dump(mode="json", exclude_unset=True)
    if not document.proxy:
        request["proxy"] = pool.edited.setup.product
    for name in ("objective", "fault_s", "seeds"):  # each default depends on those before it
        details = plan_strategies(document, read_request(request), pool.edited.inputs, Limits(), compares=False)["details"]
        if details[name] != pool.details[name]:
            request[name] = pool.details[name]
    return request
