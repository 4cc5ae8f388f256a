"""A page preloads all its modules in its head, so the browser waits for one round trip instead of one per import level."""

import re
from pathlib import Path

import pytest
from django.templatetags.static import static

from simulator.runs.models import State
from simulator.scenarios.library import builtin
from simulator.stage.browser_modules import with_imports
from tests.tools.modules_js import loaded, opened
from tests.web.conftest import who_of

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2] / "static"
MAIN = ROOT / "distviz" / "main.js"
PAGES = dict(re.findall(r'(\w+): \(\) => import\("\./([^"]+)"\)', MAIN.read_text(encoding="utf-8")))


def preloaded(answer) -> set[str]:
    return set(re.findall(r'<link rel="modulepreload" href="([^"]+)"', answer.content.decode()))


def addresses(*files) -> set[str]:
    return {static(file.relative_to(ROOT).as_posix()) for file in loaded(*files)}


@pytest.mark.proof_rows("/", "/scenarios/{}/")
@pytest.mark.parametrize(
    "path",
    [
        "/",
        "/runs/",
        "/hunts/",
        "/experiments/",
        "/judge/",
        "/recordings/",
        "/systems/raft/",
        "/scenarios/{}/",
        "/compare/new/?scenario={}",
        "/experiments/new/?scenario={}",
    ],
)
def test_page_preloads_its_modules(visitor, scenario_of, path):
    answer = visitor.get(path.format(scenario_of(who_of(visitor)).key))
    name = re.search(r'data-page="(\w+)"', answer.content.decode())[1]
    thumbnail = [MAIN.parent / "systems/load_balancer/thumbnail.js"] if name in ("scenario", "my_work") else []
    editor = [MAIN.parent / "systems/load_balancer/editor.js"] if name in ("scenario", "compare_new", "experiment_new") else []
    assert preloaded(answer) == addresses(MAIN, MAIN.parent / PAGES[name], *thumbnail, *editor)


@pytest.mark.quick_rows("architecture-editor-/compare/new/?scenario={}-parts1")
@pytest.mark.parametrize(
    ("path", "parts"),
    [("/scenarios/{}/", ["thumbnail", "editor"]), ("/compare/new/?scenario={}", ["editor"]), ("/experiments/new/?scenario={}", ["editor"])],
)
@pytest.mark.parametrize(
    ("system", "available"),
    [("architecture", ["thumbnail", "editor"]), ("edge", ["thumbnail"])],
    ids=["architecture-editor", "edge-thumbnail"],
)
def test_form_references_only_its_systems_assets(visitor, scenario_of, path, parts, system, available):
    document = next(scenario for scenario in builtin().values() if scenario.system == system).document()
    page = visitor.get(path.format(scenario_of(who_of(visitor), **document).key)).content.decode()
    assert re.findall(r'data-system="(\w+)" data-system-part="(\w+)"', page) == [(system, part) for part in parts if part in available]
    assert re.findall(r"distviz/systems/(\S+)\.css", page) == [f"{system}/{part}" for part in parts if part == available[-1]]
    assert set(re.findall(r"distviz/systems/(\w+)/", page)) <= {system}


@pytest.mark.proof
@pytest.mark.parametrize(
    ("scenario", "page", "own"),
    [
        ("raft-first-election", "stage/stage_actors.js", ["systems/raft/raft.js"]),
        ("one-slow-server", "systems/load_balancer/stage.js", []),
        ("hdfs-lost-rack", "stage/stage_actors.js", ["systems/sharded_files/sharded_files.js"]),
    ],
)
def test_stage_preloads_kernel_and_system_modules(visitor, run_of, scenario, page, own):
    run = run_of(who_of(visitor), 3, State.DONE, **builtin()[scenario].document())
    files = [MAIN, *(MAIN.parent / name for name in (page, *own))]
    assert preloaded(visitor.get(f"/runs/{run.pk}/")) == addresses(*files)


def test_duplicate_and_missing_modules_are_omitted():
    names = with_imports("distviz/main.js", "distviz/nothing.js", "distviz/main.js")
    assert names[0] == "distviz/main.js" and len(names) == len(set(names)) == len(loaded(MAIN))


def test_page_modules_match_entry_point_dynamic_imports():
    by_kernel = {"stage/stage_actors.js", "systems/load_balancer/stage.js", "course/concept.js", "course/site_stage.js"}
    wrappers = {"site/form_page.js", "site/recorded_page.js"}
    assert set(PAGES.values()) | by_kernel | wrappers == {module.path.relative_to(MAIN.parent).as_posix() for module in opened(MAIN)}
