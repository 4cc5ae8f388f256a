"""Without Numba, traffic simulations give identical results."""

import json
import subprocess
import sys

import pytest

from simulator.scenarios.library import builtin
from simulator.scenarios.replication import record
from tests.stack import ROOT

pytestmark = pytest.mark.proof

PROGRAM = """
import json, sys
sys.modules["numba"] = None  # as if it were not there
from simulator.scenarios import play
from simulator.scenarios.replication import record
from simulator.scenarios.library import builtin
document = builtin()["calm"]
print(json.dumps([play.simulate(document, 1)["digest"], record(document, 2, 0, {})[0]]))
"""


def test_runs_and_experiments_give_the_same_numbers():
    said = subprocess.run([sys.executable, "-c", PROGRAM], cwd=ROOT, capture_output=True, text=True, check=True)
    digest, replication = json.loads(said.stdout)
    golden = json.loads((ROOT / "tests/scenarios/golden.json").read_text(encoding="utf-8"))
    assert digest == golden["digests"]["calm"]["1"]
    assert replication == json.loads(json.dumps(record(builtin()["calm"], 2, 0, {})[0]))
