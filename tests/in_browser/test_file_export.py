"""The command, the Python API and the server write an interactive HTML file, or refuse it before any long work."""

import json
import re
from dataclasses import replace

import pytest
from django.core.management import call_command

import distviz
from simulator.browser_engine import interactive_file
from simulator.browser_engine.links import parsed
from simulator.browser_engine.runtime import bundle, cache, downloads
from simulator.inputs.simulation_inputs import Inputs
from simulator.parts.balancing import strategies
from simulator.runs.challenges.attempts import start_attempt
from simulator.runs.models import Run
from simulator.runs.runs import worker
from simulator.runs.runs.creation import create_run
from simulator.scenarios import play
from simulator.scenarios.library import builtin_scenario
from simulator.scenarios.mistake import Mistake
from simulator.terminal.command import CommandError
from tests.in_browser.native import Worker
from tests.web.conftest import client_of, no_broker, visitor, who_of  # noqa: F401  (fixtures)
from tests.web.graded_challenges import stored
from tests.web.html_files import content_of

pytestmark = pytest.mark.slow

SMALL = "paxos-one-proposer"
ARCHIVES = dict.fromkeys(("worker", "wasm", "base", "numpy"), b"bytes")
MANIFEST = {
    "worker": "worker",
    "wasm": "wasm",
    "archives": ["base"],
    "packages": {"numpy": ["numpy"]},
    "systems": {"load_balancer": ["numpy"]},
}
ENGINE = {**ARCHIVES, "manifest.json": json.dumps(MANIFEST | {"files": list(ARCHIVES)}).encode(), "licences/a.txt": b"(c) <A & B>"}


def assert_interactive(page):
    assert re.findall(r'data-engine="(.+?)"', page) == ["manifest.json", "worker", "wasm", "base"]
    assert "(c) &lt;A &amp; B&gt;" in page
    (run,) = content_of(page)["languages"]["en"]["page_data"]["runs"]
    assert Worker().watch(run["id"])[0]["digest"] == run["digest"]


def test_the_command_and_the_python_api_add_the_engine_only_on_request(monkeypatch, tmp_path):
    monkeypatch.setattr(bundle, "engine_files", ENGINE.copy)
    call_command("simulate", SMALL, "--seed=4", "--interactive", f"--output={tmp_path / 'run.html'}")
    assert_interactive((tmp_path / "run.html").read_text())
    run = distviz.simulate(SMALL, seed=5)
    assert_interactive(run.html(interactive=True))
    assert not re.search("data-engine|wasm-unsafe-eval", run.html())


@pytest.mark.parametrize(("scenario", "has_numpy"), [(SMALL, False), ("store-pbs", True), ("one-slow-server", True)])
def test_numpy_is_included_if_it_can_be_needed(scenario, has_numpy):
    assert ("numpy" in interactive_file.needed_files(json.dumps(MANIFEST), builtin_scenario(scenario))) == has_numpy


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        ([SMALL], "needs --open or --output"),
        ([SMALL, "-o", "run.json"], "must end in .html"),
        (["load_balancer", "--set=duration_s=80000", "--set=arrivals.rate_per_s=9000", "--open"], "the limit in the browser"),
        (["--recording", "log.csv", "--open"], "cannot replay an imported log"),
        (["--proxy-config", "nginx.conf", "--open"], "cannot read a proxy configuration"),
    ],
)
def test_the_command_refuses_before_it_downloads_or_simulates(monkeypatch, tmp_path, arguments, reason):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "nginx.conf").write_text("upstream app { server a; server b; }")
    (tmp_path / "log.csv").write_text("timestamp,duration_ms\n" + "".join(f"{1_700_000_000 + at},5\n" for at in range(50)))
    monkeypatch.setattr(bundle, "engine_files", lambda: pytest.fail("downloaded"))
    monkeypatch.setattr(play, "prepare", lambda *_, **__: pytest.fail("simulated"))
    with pytest.raises(CommandError, match=reason):
        call_command("simulate", *arguments, "--interactive")


def test_custom_code_is_refused_by_its_name(monkeypatch):
    monkeypatch.setitem(strategies._strategies, "random", replace(strategies.named("random"), pick=lambda: 0))
    raw = {
        "format": "distviz-scenario/1",
        "system": "load_balancer",
        "title": "A",
        "duration_s": 1,
        "config": {"strategy": {"name": "random"}},
    }
    with pytest.raises(Mistake, match="random is custom"):
        interactive_file.check(Inputs(parsed(raw)))
    monkeypatch.setattr(builtin_scenario(SMALL).facts.build, "__module__", "my_systems.paxos")
    with pytest.raises(Mistake, match="paxos is custom"):
        interactive_file.check(Inputs(builtin_scenario(SMALL)))


@pytest.mark.django_db
def test_a_server_uses_only_its_cache_and_keeps_a_hidden_bug(visitor, monkeypatch, tmp_path):  # noqa: F811
    def download(run, status=409):
        answer = visitor.get(f"/api/runs/{run.pk}/file.html?interactive=true")
        assert answer.status_code == status
        return answer.content.decode()

    for module in ("runs.worker", "scheduling.leased_work"):
        monkeypatch.setattr(f"simulator.runs.{module}.announce", lambda *_: None)
    monkeypatch.setenv(cache.VARIABLE, str(tmp_path))
    monkeypatch.setattr(downloads, "package", lambda _pin: pytest.fail("downloaded"))
    run = create_run(builtin_scenario(SMALL).document(), who_of(visitor))
    assert "simulated to its end" in download(run)
    worker.execute(run.pk, "here")
    assert "distviz simulate raft --interactive" in download(run)
    monkeypatch.setattr(bundle, "cached_engine_files", ENGINE.copy)
    assert_interactive(download(run, 200))
    Run.objects.update(engine_version="1")
    assert "older engine" in download(run)
    attempt = start_attempt(stored(), who_of(visitor))
    Run.objects.update(state="done")
    assert "planted bug" in download(attempt)
