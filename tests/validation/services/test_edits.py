"""A case edits the imported diagram correctly, however the import modelled the limits."""

from tests.validation.services.edits import Edited, Json
from tests.validation.services.systems import SYSTEMS

SHOP = SYSTEMS["shop"]


def edited(case: str, pool: Json | None = None, **options: Json) -> Edited:
    parts = [{"kind": "service", "name": name, **options.get(name, {})} for name in ("gateway", "orders", "catalog", "postgresql", "redis")]
    clients = {"kind": "clients", "name": "clients", "arrivals": {"rate_per_s": 30}}
    links = [{"source": "gateway", "target": "orders"}, {"source": "orders", "target": "postgresql", **(pool or {})}]
    return Edited({"config": {"parts": [clients, *parts], "links": links}}, SHOP, SHOP.case(case))


def part(edit: Edited, name: str) -> Json:
    return next(part for part in edit.document["config"]["parts"] if part["name"] == name)


def pool_size(edit: Edited) -> int | None:
    return edit.document["config"]["links"][1].get("pool_size")


def test_a_load_reveals_no_limit():
    expected = edited("baseline")
    part(expected, "clients")["arrivals"]["rate_per_s"] = 45
    assert edited("load-1.5").document == expected.document
    assert pool_size(expected) is None and "patience_ms" not in part(expected, "clients")


def test_a_pool_is_set_on_its_link():
    assert pool_size(edited("pool-halved")) == pool_size(edited("pool-halved", {"pool_size": 5})) == 2
    split = edited("two-processes", {"pool_size": 4})
    assert (pool_size(split), part(split, "orders")["instances"]) == (2, 2)


def test_a_pool_that_was_imported_as_a_limit_of_the_callee_scales_it():
    edit = edited("pool-doubled", postgresql={"cores": 5, "inferred": ["cores"]})
    assert (pool_size(edit), part(edit, "postgresql")["cores"]) == (None, 10)


def test_instances_change_in_proportion():
    assert part(edited("catalog-added", catalog={"instances": 4, "threads": 1}), "catalog")["instances"] == 6
    assert part(edited("catalog-added", catalog={"threads": 4}), "catalog")["threads"] == 6


def test_a_kill_takes_its_share_of_instances_or_of_limits():
    assert edited("catalog-killed", catalog={"instances": 4}).actions(10, 99) == [(10, "crash", f"catalog-{n}", {}) for n in (0, 2)]
    merged = edited("catalog-killed", catalog={"threads": 4})
    assert (merged.actions(10, 99), part(merged, "catalog")["threads"]) == ([], 2)


def test_faults_keep_their_times_after_a_longer_warm_up():
    assert [(action[0], action[3]) for action in edited("retry-3").actions(100, 200)] == [(110, {"factor": 5}), (120, {"factor": 1})]
    assert [action[0] for action in edited("cache-flushed").actions(100, 140)] == [100, 115, 130]
    assert [action[0] for action in edited("db-2x-slower").actions(100, 140)] == [0]
