"""The API as its users meet it: no side effects, checked types, and a manual whose examples run and that names everything."""

import ast
import inspect
import os
import re
import subprocess
import sys
from functools import cached_property

import pytest

import distviz
from tests.manual_pages import blocks, page
from tests.runs.proxy_inputs import FILES
from tests.test_tidy import ROOT

NO_SIDE_EFFECTS = """
import gc, os, signal, sys, threading

def state():
    return dict(os.environ), os.getcwd(), os.listdir(), signal.getsignal(signal.SIGINT), gc.get_threshold(), sys.getswitchinterval()

gc.freeze()
before = state()
import distviz
assert not {"django", "celery", "numpy", "pydantic", "rich"} & set(sys.modules) and threading.active_count() == 1
from distviz import *
repr(check(simulate("store-sequential"))), repr(hunt("paxos-duel", seeds=2))
repr(compare("calm", ["random", "round_robin"], options={"duration_s": 2, "warm_up_s": 0}))
repr(experiment("calm", {"strategy.name": ["random", "round_robin"]}, options={"duration_s": 2, "warm_up_s": 0}, jobs=1))
repr(simulate(read_log("requests.csv", proxy_config=read_proxy_config("nginx.conf"))))
sized = experiment(read_log("requests.csv"), sizing=dict(low=1, high=2, below_ms=900), seeds=5, jobs=1)
sized.html(), sized._repr_html_()
repr(read_traces("traces.json")), repr(read_compose("compose.yaml"))
simulate("paxos-duel")._repr_html_()
assert state() == before, [pair for pair in zip(before, state()) if pair[0] != pair[1]]
assert gc.get_freeze_count()  # a run that froze and unfroze would never free earlier ones
from django.conf import settings
assert not settings.configured and not {"simulator.runs.models", "celery", "redis", "sqlite3", "psycopg"} & set(sys.modules)
"""
MISTAKES = """
import distviz
run = distviz.simulate("calm", {"duration_s": 2}, seed=3)
p99: float | None = run.metric("latency_ms.p99")
run.requests.to_polars().height + distviz.hunt("raft", seeds=5).violations
distviz.simulat("calm")  # wrong
distviz.hunt("raft", seeds="many")  # wrong
run.violations[0].invariants  # wrong
"""


@pytest.fixture
def python(tmp_path):
    """Runs Python in a folder with a user's files, without the tests' Django settings."""
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    kept = {name: value for name, value in os.environ.items() if not name.startswith(("DJANGO_", "DISTVIZ_", "OPENBLAS_"))}
    environment = kept | {"PYTHONPATH": str(ROOT)}
    return lambda *arguments, **variables: subprocess.run(
        [sys.executable, *arguments], cwd=tmp_path, env=environment | variables, capture_output=True, text=True, check=False
    )


@pytest.mark.proof
def test_importing_and_using_it_changes_nothing_in_the_process(python, tmp_path):
    theirs = {"DJANGO_SETTINGS_MODULE": "their.settings", "DATABASE_URL": "mysql://nowhere"}
    done = python("-c", NO_SIDE_EFFECTS, **theirs, DISTVIZ_VAR=str(tmp_path / "data"), TMPDIR=str(tmp_path))
    assert (done.returncode, done.stdout, done.stderr) == (0, "", ""), done.stderr


@pytest.mark.proof
def test_mypy_accepts_correct_use_and_reports_mistakes():
    """It runs in the repository, to use the settings and the cache of `make lint`."""
    done = subprocess.run([sys.executable, "-m", "mypy", "-c", MISTAKES], cwd=ROOT, capture_output=True, text=True, check=False)
    reported = [int(line.split(":")[1]) for line in done.stdout.splitlines() if ": error:" in line]
    assert reported == [number for number, line in enumerate(MISTAKES.splitlines(), 1) if line.endswith("# wrong")], done.stdout


def test_the_stub_has_the_names_of_the_package():
    stub = ast.parse((ROOT / "distviz" / "__init__.pyi").read_text())
    imported = {alias.asname: node.module for node in stub.body if isinstance(node, ast.ImportFrom) for alias in node.names if alias.asname}
    assert imported == {name: getattr(distviz, name).__module__ for name in distviz.__all__}


def test_the_reference_names_every_function_argument_and_attribute():
    text = page("reference/python.md")
    names = set(distviz.__all__)
    for value in (getattr(distviz, name) for name in distviz.__all__):
        assert value.__doc__
        if inspect.isfunction(value):
            names |= set(inspect.signature(value).parameters)
        else:
            names |= {
                name
                for name, member in vars(value).items()
                if not name.startswith("_") and (inspect.isfunction(member) or isinstance(member, property | cached_property))
            }
    internal = {"document", "recordings", "journal"}  # of Scenario
    assert names - internal - set(re.findall(r"\w+", " ".join(re.findall(r"`([^`]+)`", text)))) == set()


@pytest.mark.proof
def test_the_guide_shows_a_real_failure():
    found = distviz.hunt("two_phase_commit", {"duration_s": 1, "faulty": "forgets_too_early"}, seeds=200, stop_at_first=True, jobs=1)
    assert blocks(page("guides/python.md"), "text") == [f"{found!r}\n"]


@pytest.mark.proof
def test_the_guides_examples_run(python, tmp_path):
    (tmp_path / "access.log").write_text(
        "".join(
            f'10.0.0.1 - - [17/May/2015:10:05:{number // 2:02} +0000] "GET / HTTP/1.1" 200 10 "-" "-" 0.0{number % 7 + 1}0\n'
            for number in range(120)
        )
    )
    examples = [block for block in blocks(page("guides/python.md"), "python") if "server=" not in block and "load_systems" not in block]
    done = python("-c", "\n".join(examples))
    assert len(examples) >= 5 and (done.returncode, done.stderr) == (0, "")
