"""What a run computes does not depend on the process that computes it; what is compiled is compiled once."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from simulator.engine.clock import S
from tests.systems.load_balancer.twins import balancer, do

pytestmark = pytest.mark.proof

ROOT = Path(__file__).resolve().parents[3]
OPTIONS = {"strategy": {"name": "peak_ewma"}, "service": {"law": "bounded_pareto"}, "arrivals": {"law": "bursty"},
           "client_delay": {"law": "exponential"}, "timeout_ms": 80, "servers": [{"count": 8}]}
CODE = '''
import json, sys
from simulator.engine.clock import S
from tests.systems.load_balancer.test_processes import story
from simulator.parts.backends import wasm_kernel
wasm_kernel.generate_kernel = None  # the kernel has to come from the cache
print(json.dumps({"digest": story()}))
'''


def story() -> str:
    """The digest of a short run with a crash."""
    run = balancer(OPTIONS, 3 * S)
    do(run, S, "crash", "server-2")
    run.advance(3 * S)
    return run.summary()["digest"]


def test_processes_agree_under_another_hash_seed_and_compile_nothing_again():
    here = story()
    subprocess.run([sys.executable, "-c", "from tests.systems.load_balancer.test_processes import story; story()"], cwd=ROOT, check=True)
    environment = os.environ | {"PYTHONHASHSEED": "4242", "PYTHONPATH": str(ROOT)}
    done = subprocess.run([sys.executable, "-c", CODE], cwd=ROOT, capture_output=True, text=True, env=environment, check=True)
    assert json.loads(done.stdout)["digest"] == here


def test_importing_the_systems_wakes_no_compiler():
    code = "import sys, simulator.systems; sys.exit('numba' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], cwd=ROOT, check=False).returncode == 0
