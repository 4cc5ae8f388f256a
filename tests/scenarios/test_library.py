"""The built-in Scenarios: complete in both languages, and the same bytes in every process."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Sequence
from functools import cache
from pathlib import Path

import pytest

from simulator.engine import ENGINE_VERSION
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from tests.builtin import builtin, systems
from tests.proof import SOAK_SEED
from tests.readable import checksum
from tests.recorded_text import assert_as_recorded
from tests.scenarios import digests
from tests.scenarios.expected_violations import EXPECTED, expected

ROOT = Path(__file__).resolve().parents[2]
LONG = (
    "architecture-account-limit", "architecture-bug-to-find", "architecture-cache-flushed", "architecture-functions-or-servers",
    "architecture-half-open", "architecture-hidden-outage", "architecture-hotel-search", "architecture-lying-replica",
    "architecture-max-connections", "architecture-out-or-up", "architecture-payment-failover", "architecture-retry-storm",
    "architecture-shop-checkout",
    "architecture-slow-headers", "architecture-social-post", "architecture-stampede", "architecture-stolen-passwords",
    "architecture-stolen-tokens", "architecture-three-layers", "architecture-zone", "commit-presumptions", "commit-three-protocols",
    "commit-throughput-collapses", "edge-ten-thousand", "edge-uplink-hour", "federated-first-rounds", "hdfs-thousand-nodes",
    "large-cluster", "log-group-coordinator", "log-group-joins", "log-group-one-dies", "log-group-rolling-restart",
    "retry-storm",
)
"""Scenarios that take 0.4 s or more, and run little code that the others do not."""
SHORT = [key for key in builtin() if key not in LONG]
QUICK = {builtin()[key].system: key for key in reversed(SHORT)}.values()
"""The first scenario of each system."""


def test_there_is_a_gallery():
    assert len(builtin()) >= 9
    assert next(iter(builtin())) == "calm"
    for key in systems():
        orders = [document.order for document in builtin().values() if document.system == key]
        assert orders == sorted(set(orders)), f"two scenarios of {key} have the same `order`, their place in the gallery"


@pytest.mark.parametrize("key", builtin())
def test_texts_are_complete_in_both_languages(key):
    document = builtin()[key]
    english, chinese = document.told("en"), document.told("zh-hans")
    for part in ("title", "text"):
        assert english[part] and re.search("[\u4e00-\u9fff]", chinese[part]) and not re.search("[\u4e00-\u9fff]", english[part])
    assert english["watch_for"] and len(english["watch_for"]) == len(chinese["watch_for"])
    assert all(re.search("[\u4e00-\u9fff]", point) for point in chinese["watch_for"])
    assert [bool(lane["title"]) for lane in document.lanes("zh-hans")] == [True] * len(document.compare or ())


@pytest.mark.slow
@pytest.mark.parametrize("key", builtin())
def test_a_number_told_in_one_language_is_told_in_the_other(key):
    english, chinese = (builtin()[key].told(language) for language in ("en", "zh-hans"))

    def numbers(told: dict) -> list:
        whole = " ".join([told["text"], *told["watch_for"]]).replace(",", "")
        return sorted(re.findall(r"\d+(?:\.\d+)?", whole))

    assert numbers(english) == numbers(chinese)


@pytest.mark.slow
@pytest.mark.parametrize("key", builtin())
def test_a_built_in_scenario_is_read_back_equal(key):
    assert parse(json.dumps(builtin()[key].document())) == builtin()[key]


def test_the_recorded_digests_are_of_this_engine_and_these_scenarios():
    golden = digests.frozen()
    assert golden["engine"] == ENGINE_VERSION, "ENGINE_VERSION was bumped: record the digests again"
    assert list(golden["digests"]) == list(builtin()), "run `python -m tests.builtin`: it records the digests of new scenarios"


@cache
def outcome_of(key: str, seed: int) -> tuple[str, set[str], str]:
    """The digest of a run, the invariants that it violates and a checksum of its summary. The next three tests share it."""
    summary = simulate(builtin()[key], seed)
    return summary["digest"], {violation["property"] for violation in summary.get("breaches", ())}, checksum(json.loads(json.dumps(summary)))


@pytest.mark.parametrize("key", [key if key in QUICK else pytest.param(key, marks=pytest.mark.slow) for key in SHORT])
def test_the_digest_is_frozen(key):
    """Under the scenario's own seed if a digest is recorded for that, otherwise under seed 1."""
    seed = builtin()[key].seed if builtin()[key].seed in digests.SEEDS else 1
    digest, _violated, _summary = outcome_of(key, seed)
    assert digest == digests.frozen()["digests"][key][str(seed)]


@pytest.mark.slow
@pytest.mark.parametrize("key", SHORT)
def test_a_scenario_violates_exactly_what_it_declares(key):
    _digest, violated, _summary = outcome_of(key, builtin()[key].seed)
    assert violated == expected(key), "tests/scenarios/expected_violations.py lists the violations that a scenario is meant to show"


@pytest.mark.slow
def test_the_summaries_are_as_recorded(pytestconfig):
    """test_recorded_summaries.py has some of them in full."""
    assert_summaries_as_recorded(pytestconfig, SHORT, "short-summaries.txt")


@pytest.mark.proof
def test_the_long_scenarios_pass_the_same_checks(pytestconfig):
    for key in LONG:
        test_the_digest_is_frozen(key)
        test_a_scenario_violates_exactly_what_it_declares(key)
    assert_summaries_as_recorded(pytestconfig, LONG, "long-summaries.txt")


def assert_summaries_as_recorded(pytestconfig, keys: Sequence[str], file: str) -> None:
    lines = [f"{key} {outcome_of(key, builtin()[key].seed)[2]}" for key in keys]
    assert_as_recorded(pytestconfig, Path(__file__).with_name("transcripts") / file, "\n".join(lines))


def test_each_declared_violation_belongs_to_a_scenario_and_has_a_reason():
    assert set(EXPECTED) <= set(builtin())
    assert [key for key, (invariants, reason) in EXPECTED.items() if not invariants or not reason] == []


@pytest.mark.proof
def test_the_order_of_hashes_changes_no_digest():
    """This process was started under another PYTHONHASHSEED. One scenario a system; most scenarios' own seed, 1, is checked above."""
    one = {document.system: key for key, document in reversed(builtin().items())}
    assert digests.changed(_elsewhere("31337", list(one.values()), [2]), digests.frozen()["digests"]) == []


@pytest.mark.parametrize(("hash_seed", "seeds"), [
    pytest.param("1", digests.SEEDS, id="1-all seeds", marks=pytest.mark.soak),
    pytest.param(str(SOAK_SEED + 1), digests.SEEDS, id="fresh-all seeds", marks=pytest.mark.soak)])
@pytest.mark.parametrize("system", systems())
def test_all_digests_are_frozen_in_every_process(system, hash_seed, seeds):
    keys = [key for key, document in builtin().items() if document.system == system]
    assert digests.changed(_elsewhere(hash_seed, keys, seeds), digests.frozen()["digests"]) == []


def _elsewhere(hash_seed: str, keys: list[str], seeds: Sequence[int]) -> dict:
    """The digests as a process of its own computes them."""
    command = f"import json; from tests.scenarios import digests; print(json.dumps(digests.computed({keys}, {[*seeds]})))"
    result = subprocess.run([sys.executable, "-c", command], cwd=ROOT, capture_output=True, text=True, check=False,
                            env=os.environ | {"PYTHONHASHSEED": hash_seed})
    assert result.returncode == 0, result.stderr
    return json.loads(result.stdout)
