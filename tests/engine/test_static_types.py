"""The stubs of the engine match its code, and with them mypy reports a misspelt method, field or option of a node."""

import subprocess
import sys
from pathlib import Path

import pytest

from simulator.engine.actor import Node
from simulator.engine.cluster import Cluster
from simulator.engine.system import Experiments, define_system
from simulator.engine.world import World
from simulator.scenarios import library  # noqa: F401  registers the systems

ROOT = Path(__file__).parents[2]
SYSTEM = """
from simulator.engine.actor import Node
from simulator.engine.cluster import Cluster
from simulator.engine.world import World
from simulator.parts.options import ActorConfig

class Config(ActorConfig):
    lease_ms: float = 100.0

class Holder(Node[Config]):
    def begin(self) -> None:
        self.token = 0

    def on_start(self) -> None:
        self.send("storage-0", (self.token, self.options.lease_ms))

def newest(world: World[Config]) -> int:
    return max(holder.token for holder in world.of(Holder)) + world.now_ns

def of_cluster(cluster: Cluster[Config]) -> int:
    return newest(cluster)
"""
MISSPELT = {
    "self.send(": "self.sned(",
    "(self.token,": "(self.tokn,",
    "options.lease_ms": "options.leese_ms",
    "holder.token": "holder.toekn",
    "world.now_ns": "world.now_sn",
}


def test_subscripted_node_is_plain_node_at_runtime():
    class Holder(Node[dict]):
        pass

    assert Holder.__mro__ == (Holder, Node, object)
    assert [name for name in vars(World) if name[0] != "_" and not hasattr(Cluster, name)] == [
        "seed",
        "options",
        "nodes",
        "roster",
        "node",
        "operation",
        "ghost",
    ]  # these are set by Cluster.__init__


def test_released_keywords_are_aliases_of_current_ones():
    required = dict.fromkeys(
        ("key", "title", "summary", "config", "actions", "build", "estimate", "roles", "sources", "modelled", "left_out")
    )
    system = define_system(**required, studied=("a",), usual={"b": (1,)}, wrong=("c",), losing=print, planted_bugs={"d": "e"})
    assert system.experiments == Experiments(lose_servers=print, experiment_metrics=("a",), default_axes={"b": (1,)})
    assert (system.reporting.error_metrics, system.actors.twins) == (("c",), {"d": "e"})


@pytest.mark.soak
def test_mypy_accepts_a_correct_system_and_reports_each_misspelling(tmp_path):
    (tmp_path / "correct.py").write_text(SYSTEM, encoding="utf-8")
    for number, (right, wrong) in enumerate(MISSPELT.items()):
        (tmp_path / f"misspelt_{number}.py").write_text(SYSTEM.replace(right, wrong), encoding="utf-8")
    done = subprocess.run(
        [sys.executable, "-m", "mypy", f"--cache-dir={tmp_path}/cache", *map(str, sorted(tmp_path.glob("*.py")))],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
    )
    errors = sorted(line for line in done.stdout.splitlines() if ": error: " in line)
    assert len(errors) == len(MISSPELT), done.stdout
    for number, (error, wrong) in enumerate(zip(errors, MISSPELT.values(), strict=True)):
        assert f"misspelt_{number}.py" in error and f'has no attribute "{wrong.partition(".")[2].strip("(,")}"' in error


@pytest.mark.proof
def test_the_stubs_match_the_code():
    modules = [f"simulator.engine.{stub.stem}" for stub in (ROOT / "simulator/engine").glob("*.pyi")]
    command = [sys.executable, "-m", "mypy.stubtest", "--concise", "--ignore-disjoint-bases", "--mypy-config-file=pyproject.toml", *modules]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert {line.split()[0].removeprefix("simulator.engine.") for line in done.stdout.splitlines()} == {
        "actor.Node.__class_getitem__",
        "cluster.Cluster.__class_getitem__",  # Generic in the stubs
        "actor.Node.state",  # a node may define a field of this name
        *(f"cluster.Cluster.{name}" for name in ("nodes", "options", "ordered", "playing")),  # attributes, read-only in the stub
    }, done.stdout
