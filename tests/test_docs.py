"""Checks the manual against the code: links and paths exist, examples run, and tables are complete."""

import gzip
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from dataclasses import fields
from functools import cache
from importlib.util import find_spec
from io import StringIO
from pathlib import Path
from types import ModuleType
from typing import get_args

import numpy as np
import pytest
from django.contrib.auth import get_user_model
from django.core.management import call_command, get_commands, load_command_class

from simulator.engine import ENGINE_VERSION
from simulator.engine import system as engine_systems
from simulator.engine.actor import Node
from simulator.engine.faults import FAULTS
from simulator.engine.world import World
from simulator.importers.logs.mapping import parse_mapping
from simulator.judges.consistency.verdict import MODELS
from simulator.judges.delivery.judging import GUARANTEES
from simulator.parts.balancing import strategies as balancing
from simulator.runs.access import BUDGETS, MB
from simulator.runs.models import Recording
from simulator.scenarios.challenges.document import ChallengeDocument
from simulator.scenarios.challenges.document import parse as parse_challenge
from simulator.scenarios.challenges.grading import validate_solution
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.library import builtin
from simulator.scenarios.play import simulate
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.options.steps import Step
from simulator.web.accounts.models import Scope, Token
from simulator.web.api.docs import document as openapi
from tests.builtin_rows import load_builtin
from tests.importers.traces.written import Piece, numbered, otlp
from tests.manual_pages import DOCS, PAGES, ROOT, TEXTS, blocks, page
from tests.released.asking import commands
from tests.released.conftest import tasks_at_once
from tests.test_tidy import name, tracked

pytestmark = pytest.mark.slow

SITE, DEPLOYED = "http://127.0.0.1:8000", "https://distviz.example"
OWN = re.compile(r"\bmy[-_]")
"""Anything a reader creates by following an example is named my_something; tests/systems/test_extensions.py creates it too."""
WRITTEN_BY_COMMANDS = ("run.json", "results.json", "store/latest/run.json")
RUN = ("list", "simulate", "compare", "import", "hunt", "judge")
SEARCHES = ("/api/fixes/", "/api/questions/", '"sizing"')
"""Words in the REST examples that take longest."""
CONFIGURATIONS = {
    "compose.yaml": "services: {web: {image: shop}}",
    "nginx.conf": "http { upstream shop { server 10.0.0.1; server 10.0.0.2; } server { location / { proxy_pass http://shop; } } }",
    "haproxy.cfg": "backend shop\n  server a 10.0.0.1:80\n  server b 10.0.0.2:80\n",
    "envoy.yaml": """static_resources: {clusters: [{name: shop, load_assignment: {endpoints: [{lb_endpoints: [
        {endpoint: {address: {socket_address: {address: 10.0.0.1, port_value: 80}}}}]}]}}]}""",
    "k8s/orders.yaml": "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: orders}\n"
    "spec: {template: {spec: {containers: [{name: orders, image: shop}]}}}\n",
}

PRELUDE = """set -eu
curl() { command curl --fail-with-body "$@"; }
jq() { "$PYTHON" -c 'import functools, json, sys
print(functools.reduce(dict.__getitem__, sys.argv[1].split(".")[1:], json.load(sys.stdin)))' "$2"; }
sleep() { exit 1; }
distviz() { :; }
"""
"""The script fails on a rejected request, or on a run that does not finish immediately. jq need not be installed.
A block may show a command beside its REST call; test_documented_commands_run runs those."""


def said(text: str) -> str:
    """A page without its code blocks."""
    return re.sub(r"```.*?```", "", text, flags=re.DOTALL)


def anchors(text: str) -> set[str]:
    """The anchors of a page's headings, as GitHub generates them."""
    titles = re.findall(r"^#+ (.*)$", said(text), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-") for title in titles}


def dead_links(text: str, folder: Path) -> list[str]:
    """The broken repository links of a page in `folder`."""
    found = []
    for link in re.findall(r"\]\(([^)\s]+)\)", said(text)):
        target, _sharp, anchor = link.partition("#")
        file = (folder / target).resolve() if target else None
        if not link.startswith("http") and (
            (file and not file.exists()) or (anchor and anchor not in anchors(file.read_text(encoding="utf-8") if file else text))
        ):
            found.append(link)
    return found


@cache
def list_path_suffixes() -> set[str]:
    paths = [name(file).split("/") for file in tracked()]
    return {"/".join(parts[start:]) for parts in paths for start in range(len(parts))}


def missing_files(text: str) -> list[str]:
    """Files and directories that a page mentions but that do not exist. A path suffix counts as a match."""
    whole = re.findall(r"(?<![\w./<-])(?:simulator|static|tests|distviz|templates|docs)/[\w./-]*\w", text)
    ends = re.findall(r"`([\w./-]+\.(?:py|js|ini|json))`", text)
    made = {f"{stem}.py" for stem in re.findall(r'name: Literal\["(\w+)"\]', text)} | {"token_ring.py", *WRITTEN_BY_COMMANDS}
    found = [path for path in whole if not (ROOT / path).exists()]
    found += [end for end in ends if not OWN.search(end) and end not in made and end not in list_path_suffixes()]
    return list(dict.fromkeys(found))


@pytest.mark.parametrize("file", PAGES, ids=name)
def test_links_and_paths_resolve(file):
    assert dead_links(TEXTS[file], file.parent) == []
    assert missing_files(TEXTS[file]) == []


@pytest.mark.parametrize(
    ("text", "dead", "missing"),
    [
        ("[a](nowhere.md)", ["nowhere.md"], []),
        ("# One\n[a](#two)", ["#two"], []),
        ("[a](docs/README.md#nothing)", ["docs/README.md#nothing"], []),
        ("# One thing\n[a](#one-thing) [b](README.md)", [], []),
        ("see `simulator/engine/gone.py`", [], ["simulator/engine/gone.py"]),
        ("`gone.js` in `engine/actor.py`", [], ["gone.js"]),
    ],
)
def test_broken_link_or_path_is_detected(text, dead, missing):
    assert (dead_links(text, ROOT), missing_files(text)) == (dead, missing)


def test_every_page_is_in_the_table_of_contents():
    linked = set(re.findall(r"\]\(([^)#]+)\)", page("README.md")))
    assert {file.relative_to(DOCS).as_posix() for file in PAGES if DOCS in file.parents} - linked == {"README.md"}


def test_readme_starts_with_run_and_test_commands():
    head = "\n".join(TEXTS[ROOT / "README.md"].splitlines()[:20])
    assert "make run " in head and "make test " in head


# Examples


def lines(start: str) -> list[str]:
    """The command lines on all pages that start with this prefix, without the prefix and comments."""
    found = (line.partition(" # ")[0].strip() for text in TEXTS.values() for block in blocks(text, "sh") for line in block.splitlines())
    return list(dict.fromkeys(line.removeprefix(start) for line in found if line.startswith(start)))


@pytest.fixture
def files(tmp_path, monkeypatch):
    """A directory with the files that the examples use: the history shown in the manual, a log, traces and configurations."""
    (tmp_path / "history.edn").write_text(blocks(page("guides/check-a-history.md"), "clojure")[0], encoding="utf-8")
    log = "".join(
        f'10.0.0.1 - - [17/May/2015:10:05:{second:02} +0000] "GET /{"a" * (second % 2)} HTTP/1.1" 200 10 "-" "-"\n' for second in range(60)
    )
    (tmp_path / "access.log.gz").write_bytes(gzip.compress(log.encode()))
    (tmp_path / "access.log").write_text(log, encoding="utf-8")
    (tmp_path / "k8s").mkdir()
    for path, text in CONFIGURATIONS.items():
        (tmp_path / path).write_text(text, encoding="utf-8")
    (tmp_path / "traces.json").write_text(otlp(numbered(Piece("shop", "GET /", 0, 900, "server"))), encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    return tmp_path


def documented_commands() -> list[list[str]]:
    """The arguments of every `distviz` command in the manual, except `run`, which is not a Django command."""
    return [words for line in lines("distviz ") if (words := shlex.split(line.partition(" | ")[0]))[0] != "run"]


def test_documented_commands_have_valid_arguments():
    for command, *rest in documented_commands():
        assert load_command_class(get_commands()[command], command).create_parser("distviz", command).parse_args(rest)


@pytest.mark.proof
def test_documented_commands_run(files):
    """Runs the commands that need neither a service nor the reader's own code, without opening a browser."""
    run = [words for words in documented_commands() if words[0] in RUN and not OWN.search(" ".join(words))]
    assert {words[0] for words in run} == set(RUN)
    for words in run:
        answer = StringIO()
        call_command(*(word for word in words if word != "--open"), stdout=answer)
        assert answer.getvalue().strip(), words


def test_documented_programs_exist():
    every = "\n".join(TEXTS.values())
    modules = set(re.findall(r"python -m ([\w.]+)", every))
    benches = set(re.findall(r"tests\.bench ([a-z][a-z_ ]*[a-z])", every))
    targets = set(re.findall(r"`make ([\w-]+)", every)) | {line.split()[0] for line in lines("make ")}
    assert {"tests.bench", "tests.builtin"} <= modules and [module for module in modules if find_spec(module) is None] == []
    assert benches and [bench for names in benches for bench in names.split() if find_spec(f"tests.bench.{bench}") is None] == []
    makefile = (ROOT / "Makefile").read_text(encoding="utf-8")
    assert {"run", "test"} <= targets and [target for target in targets if f"\n{target}:" not in makefile] == []


@pytest.mark.proof
@pytest.mark.parametrize(
    ("mode", "without"),
    [
        pytest.param("deployed", SEARCHES, id="deployed"),
        pytest.param("open", (*SEARCHES, "/api/experiments/", "stress-test", "/api/hunts/", "/api/comparisons/"), id="open"),
        pytest.param("deployed", (), id="all calls", marks=pytest.mark.soak),
    ],
)
def test_documented_rest_calls_succeed(files, live_server, settings, mode, without):
    """Runs the calls as one script: with a token where sign-in is required, otherwise in a session. The server runs tasks eagerly."""
    settings.DISTVIZ_OPEN = mode == "open"
    if not shutil.which("curl"):
        pytest.skip("curl is not installed")
    load_builtin()
    ada = get_user_model().objects.create_user("ada")
    _row, token = Token.objects.create(ada, name="notebook", scope=Scope.WRITE)
    with_token, with_session, *rest = blocks(page("reference/rest.md"), "sh")
    session = [with_session if mode == "open" else with_token]
    session += [block for block in rest if not any(words in block for words in without)]
    others = [
        block for file, text in TEXTS.items() if file != DOCS / "reference/rest.md" for block in blocks(text, "sh") if "$site" in block
    ]
    script = PRELUDE + "\n".join(session + others).replace(SITE, live_server.url).replace(DEPLOYED, live_server.url)
    environment = os.environ | {"PYTHON": sys.executable, "TMPDIR": str(files), "DISTVIZ_TOKEN": token}
    with tasks_at_once():
        done = subprocess.run(["sh", "-c", script], cwd=files, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr
    assert '"verdict":"yes"' in done.stdout and (files / "requests.csv").stat().st_size > 0
    assert Recording.objects.get().owner == (None if mode == "open" else ada)


@pytest.mark.proof
def test_json_examples_are_valid():
    examples = [text for whole in TEXTS.values() for text in blocks(whole, "json")]
    scenarios = [text for text in examples if "distviz-scenario" in text and "distviz-challenge" not in text]
    challenges = [text for text in examples if "distviz-challenge" in text]
    actions = [text for text in examples if text.startswith('{"at_ns"')]
    mappings = [text for text in examples if text not in scenarios + challenges + actions]
    with_actions = builtin()["fast-errors"].document() | {"actions": [json.loads(text) for text in actions], "beats": None}
    assert [action.kind for action in parse(with_actions).deeds()] == ["errors"]
    assert [validate_solution(parse_challenge(text)) for text in challenges] == [None]
    assert [parse(text).system for text in scenarios] == ["architecture", "architecture", "raft"]
    assert all(part["answered"] for part in simulate(parse(scenarios[1]))["parts"])
    diagram = simulate(parse(scenarios[0]))
    assert (diagram["served"], diagram["objective"]["met"], diagram["breaches"]) == (True, True, [])
    assert not diagram.get("unused_link")
    assert [parse_mapping(text).demand_factor for text in mappings] == [0.02]


def test_documented_scenarios_are_in_the_gallery():
    titles = {document.told("en")["title"] for document in builtin().values()}
    opened = {title for text in TEXTS.values() for title in re.findall(r'Open\s"([^"]+)"', text)}
    assert len(opened) > 2 and opened <= titles


def module(monkeypatch, folder: str, stem: str, source: str) -> ModuleType:
    """Load an example as an in-memory module of `folder`."""
    made = ModuleType(f"{folder}.{stem}")
    monkeypatch.setitem(sys.modules, made.__name__, made)
    exec(compile(source, f"{stem}.py", "exec"), vars(made))
    return made


def test_example_strategy_accounts_for_capacity(monkeypatch):
    monkeypatch.setattr(balancing, "_strategies", {})
    (example,) = blocks(page("guides/add-a-strategy.md"), "python")
    made = module(monkeypatch, balancing.__name__, "shortest_expected_delay", example)
    in_flight, weight = np.array([2, 3, 9]), np.array([1.0, 2.0, 4.0])
    assert made.pick(0, 0, 0, np.arange(3), 3, in_flight, weight, None, None, None, None, None, 0) == 1
    assert balancing._strategies["shortest_expected_delay"].family == "Other"


def test_example_protocol_violates_invariant_only_with_planted_bug(monkeypatch):
    monkeypatch.setattr(engine_systems, "_systems", {})
    (example,) = blocks(page("guides/add-a-system.md"), "python")
    module(monkeypatch, "simulator.systems", "token_ring", example)
    ring = {"format": "distviz-scenario/1", "system": "token_ring", "duration_s": 3}
    sound, faulty = (simulate(parse(ring | {"config": {"faulty": faulty}})) for faulty in ("none", "makes_a_new_token"))
    assert (sound["breaches"], list(sound["reached"])) == ([], ["full_round"])
    assert [breach["property"] for breach in faulty["breaches"]] == ["one_at_a_time"]


# Tables


def section(text: str, heading: str) -> str:
    """The part of a page under a second-level heading."""
    return text.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]


def first_column(text: str) -> list[str]:
    """The identifiers in the first column of a page's tables."""
    return [word for cell in re.findall(r"^\| ([^|]*) \|", text, re.MULTILINE) for word in re.findall(r"`(\w+)[^`]*`", cell)]


def test_every_command_and_option_is_in_the_manual():
    text = page("reference/commands.md")
    for command, options in commands().items():
        assert re.search(rf"^## .*\b{command}\b", text, re.MULTILINE), command
        assert [option for option in options if option.startswith("--") and option not in text] == []


def test_every_route_and_budget_is_in_the_manual():
    text = page("reference/rest.md")
    assert [path for path in openapi()["paths"] if f"`{path}`" not in text] == []
    rows = page("reference/limits.md").partition("| Visitor |")[2].splitlines()[2:13]
    for role, budget in BUDGETS.items():
        numbers = [
            budget.events,
            budget.simulated_s // 86_400,
            budget.trace_bytes // MB,
            budget.upload_bytes // MB,
            budget.concurrent_runs,
            budget.hunt_seeds,
            budget.hunt_events,
            budget.concurrent_hunts,
            budget.experiment_replications,
            budget.experiment_requests,
            budget.concurrent_experiments,
        ]
        column = [row.split("|")[2 + list(BUDGETS).index(role)].strip() for row in rows]
        assert column == [f"{number:,}" for number in numbers], role


def test_every_setting_is_in_the_manual():
    source = "\n".join(file.read_text(encoding="utf-8") for file in sorted((ROOT / "distviz").glob("*.py")))
    read = re.findall(r'(?:environ\.get|environ|flag|number|words)[(\[]"([A-Z_]+)"', source)
    assert "DISTVIZ_OPEN" in read
    assert set(read) - {"DJANGO_SETTINGS_MODULE"} <= (listed := set(first_column(page("reference/settings.md"))))
    source += "".join((ROOT / name).read_text(encoding="utf-8") for name in ("Makefile", "simulator/browser_engine/runtime/cache.py"))
    assert [setting for setting in listed if setting not in source] == []


def test_the_node_api_is_in_the_manual():
    text = page("reference/node-api.md")
    world = {member for member in vars(World) if member[0] != "_"}
    assert set(first_column(section(text, "World"))) == world
    node = {member for member in vars(Node) if member[0] != "_"}
    assert node - set(re.findall(r"`(\w+)[`(]", section(text, "Node"))) == set()
    set_by_actors = {"key", "build", "kernel", "cast", "cache"}
    only_for_programs = {"named_nodes", "replays_program"}
    only_under_load = {"is_baseline", "role_targets", "service_time_ms"}
    own = {field.name for field in fields(engine_systems.System)} - set(engine_systems.PARTS)
    every = own.union(engine_systems.ALIASES, *(part._fields for part in engine_systems.PARTS.values()))
    keywords = every - set_by_actors - only_for_programs - only_under_load
    assert set(first_column(section(text, "`@actors`"))) == keywords


def test_the_document_formats_are_in_the_manual():
    text = page("reference/scenario-format.md")
    assert set(first_column(section(text, "Fields"))) == {*ScenarioDocument.model_fields, "concepts"}
    assert set(ChallengeDocument.model_fields) <= set(first_column(section(text, "Challenges")))
    assert {fault.kind for fault in FAULTS} | {"crash_at"} == set(first_column(section(text, "Actions")))
    text = page("reference/diagram-format.md")
    for heading, union, tag in (("Components", Drawn, "kind"), ("Steps", Step, "do")):
        tags = {model.model_fields[tag].default for model in get_args(get_args(union)[0])}
        assert set(first_column(section(text, heading))) == tags | {tag}


def test_models_and_the_engine_version_are_in_the_manual():
    assert re.findall(r"^\| `(\w+)` \|", page("guides/check-a-history.md"), re.MULTILINE) == [*MODELS, *GUARANTEES]
    text = page("reference/compatibility.md")
    assert f"| Engine | `engine_version` of a run | {ENGINE_VERSION} |" in text
