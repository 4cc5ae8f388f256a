"""shard_hashes() predicts where a run really stores each shard."""

import json

import pytest

from simulator.course.run_data import RunData
from simulator.scenarios.mistake import Mistake

pytestmark = pytest.mark.slow

SCENARIO = {"format": "distviz-scenario/1", "system": "sharded_files", "seed": 1, "duration_s": 1.1}
SHARDS = 40


def after_a_fourth_node_joins(placement):
    design = {"name": "hashed", "placement": placement, "shards": SHARDS, "replication": 1}
    config = {"design": design, "racks": 3, "nodes_per_rack": 1, "files": 0, "clients": 0}
    run = RunData(json.dumps(SCENARIO | {"config": config, "actions": [{"at_ns": 1000, "kind": "add_data_node", "target": ""}]}))
    owners = {shard: node for node in run.nodes for shard in run.state(node).get("blocks", ())}
    return run.functions()["shard_hashes"](), [owners[shard] for shard in range(SHARDS)]


def test_the_remainder_of_a_hash_is_the_number_of_the_owner():
    found, owners = after_a_fourth_node_joins({"name": "modulo"})
    assert [f"data_node-{value % 4}" for value in found["hashes"]] == owners


@pytest.mark.parametrize("points", [1, 5])
def test_the_next_point_clockwise_is_the_owner(points):
    found, owners = after_a_fourth_node_joins({"name": "ring", "points": points})
    assert [min(found["points"], key=lambda point: (point["position"] - place) % 1)["node"] for place in found["positions"]] == owners


@pytest.mark.parametrize("system", ["sharded_files", "raft"])
def test_a_run_without_hash_sharding_is_an_error(system):
    with pytest.raises(Mistake, match="design hashed"):
        RunData(json.dumps(SCENARIO | {"system": system})).functions()["shard_hashes"]()
