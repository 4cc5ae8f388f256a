"""A page loads only the modules for what it shows, plus the system-specific module if there is one."""

import gzip
import json
import re
from functools import cache
from pathlib import Path

import pytest
from django.core.management import call_command
from django.templatetags.static import static
from playwright.sync_api import expect

from distviz.static import HashedStorage
from simulator.scenarios import library
from simulator.stage.browser_modules import with_imports
from simulator.stage.system_modules import STAGES, system_entry
from tests.front import pages
from tests.front.fake_cluster import FakeCluster
from tests.front.site import ROOT
from tests.tools.modules_js import SHARED_BY_SYSTEMS, imports, loaded, modules, opened, system_of

pytestmark = pytest.mark.slow

OWN = ROOT / "static" / "distviz"
SYSTEMS = sorted(folder.name for folder in (OWN / "systems").iterdir() if folder.is_dir() and folder.name not in SHARED_BY_SYSTEMS)
CARDS = {"gallery", "lib", "vendor"}
FORM = {"controls", "lib", "setup", "stage", "trace", "vendor"}
SITE_STAGE = {"controls", "course", "lib", "sharing", "site", "stage", "trace", "vendor"}
STAGE = {
    "challenge",
    "controls",
    "course",
    "inspector",
    "layouts",
    "lesson",
    "lib",
    "marks",
    "results",
    "sharing",
    "stage",
    "story",
    "trace",
    "vendor",
}
SHOWN = {
    "authoring/class_form.js": {"authoring", "lib"},
    "authoring/course_editor.js": {"authoring", "lib"},
    "authoring/home_choice.js": {"authoring", "controls", "lib", "setup", "vendor"},
    "authoring/scenario.js": FORM | {"authoring", "gallery", "recordings"},
    "authoring/versions.js": {"authoring", "controls", "lib", "setup", "stage", "trace", "vendor"},
    "challenge/assignment.js": {"challenge", "lib"},
    "course/concept.js": {"course", "inspector", "lib", "marks", "results", "sharing", "stage", "trace", "vendor"},
    "course/exercise.js": {"course", "lib"},
    "course/filter.js": {"course", "lib"},
    "course/lesson/page.js": {"course", "lib", "vendor"},
    "course/overview.js": {"course", "lib"},
    "course/site_stage.js": {"course", "lib", "sharing", "trace", "vendor"},
    "editor/page.js": {"controls", "editor", "lib", "marks", "player", "setup", "stress", "trace", "vendor"},
    "gallery/gallery.js": CARDS,
    "home/choose.js": {"home", "lib"},
    "home/home.js": {"editor", "home", "lib", "marks", "player", "stress", "trace", "vendor"},
    "hunt/hunt.js": {"hunt", "lib"},
    "my_work/my_work.js": CARDS | {"controls", "my_work"},
    "my_work/open_link.js": {"lib", "my_work", "vendor"},
    "site/challenge_pages.js": {"course", "lib", "site"},
    "site/choice_page.js": {"home", "lib", "site"},
    "site/draw_page.js": SITE_STAGE,
    "site/editor_page.js": {"controls", "editor", "engine", "lib", "marks", "player", "setup", "site", "stress", "trace", "vendor"},
    "site/form_page.js": {"lib", "site", "vendor"},
    "site/home_page.js": {"editor", "home", "lib", "marks", "player", "sharing", "site", "stress", "trace", "vendor"},
    "site/recorded_page.js": SITE_STAGE,
    "site/run_page.js": SITE_STAGE,
    "site/stress_page.js": {"controls", "lib", "site", "stress", "vendor"},
    "site/work_page.js": CARDS | {"controls", "course", "my_work", "programs", "site"},
    "results/run_list.js": {"controls", "lib", "results", "vendor"},
    "recordings/recordings.js": {"controls", "editor", "lib", "recordings", "vendor"},
    "recordings/recording.js": CARDS | {"recordings", "stress"},
    "sharing/pictures.js": {"controls", "lib", "marks", "sharing", "trace", "vendor"},
    "setup/scenario.js": FORM | {"gallery", "recordings", "stress"},
    "setup/new_comparison.js": FORM,
    "experiment/new_experiment.js": FORM | {"experiment"},
    "experiment/experiment.js": {"controls", "experiment", "lib", "recordings", "results", "setup", "vendor"},
    "experiment/question.js": {"controls", "experiment", "lib", "results", "vendor"},
    "experiment/repeats.js": {"experiment", "lib", "results", "vendor"},
    "stress/page.js": {"controls", "lib", "stress", "vendor"},
    "fix/page.js": {"controls", "fix", "lib", "stress", "vendor"},
    "history/judge.js": {"controls", "history", "inspector", "lib", "marks", "results", "spacetime", "stage", "trace", "vendor"},
    "systems/load_balancer/stage.js": STAGE | {"systems"},
    "stage/stage_actors.js": STAGE | {"history", "pictures"},
}
"""Page module -> the folders that it may import from."""
MAX_TRANSFER_BYTES = 1_000_000
"""The compressed scripts of any page. Far above the largest page, so that it catches a heavy library but no ordinary change."""


@cache
def compressed_bytes(file: Path) -> int:
    return len(gzip.compress(file.read_bytes()))


def transfer_bytes(files: list[Path]) -> int:
    return sum(map(compressed_bytes, files))


def test_every_page_has_an_import_rule():
    assert {found.path.relative_to(OWN).as_posix() for found in opened(OWN / "main.js")} == set(SHOWN)


@pytest.mark.parametrize("page_module", SHOWN)
def test_a_page_loads_only_what_it_shows(page_module):
    folders = SHOWN[page_module]
    files = loaded(OWN / "main.js", OWN / page_module)
    assert {file.relative_to(OWN).parts[0] if file.is_relative_to(OWN) else "vendor" for file in files} - {"main.js"} <= folders
    assert transfer_bytes(files) <= MAX_TRANSFER_BYTES


@pytest.mark.parametrize("page_module", ["home/home.js", "site/home_page.js"])
def test_home_page_loads_only_the_way_into_the_editor(page_module):
    files = loaded(OWN / "main.js", OWN / page_module)
    assert {file.name for file in files if file.parent.name == "editor"} == {"arrivals.js", "handover.js"}


def stage_files(key: str, dynamic: bool, editable: bool = False) -> list[Path]:
    entries = [STAGES["traffic" if key == "load_balancer" else "actors"], *filter(None, [system_entry(key, editable)])]
    names = with_imports("distviz/main.js") + with_imports(*entries, dynamic=dynamic)
    return [OWN.parent / name for name in dict.fromkeys(names)]


def test_every_system_has_one_folder():
    listed = [package.parent.name for package in (ROOT / "simulator" / "systems").glob("*/__init__.py")]
    assert sorted([*listed, "maelstrom"]) == SYSTEMS


@pytest.mark.proof_rows("architecture-False")
@pytest.mark.parametrize(("key", "editable"), [*((key, False) for key in SYSTEMS), ("architecture", True)])
def test_stage_loads_no_other_system_and_stays_in_budget(key, editable):
    assert {system_of(file, OWN) for file in stage_files(key, dynamic=True, editable=editable)} == {None, key}
    assert transfer_bytes(stage_files(key, dynamic=False, editable=editable)) <= MAX_TRANSFER_BYTES


@pytest.mark.parametrize("key", [key for key in SYSTEMS if key != "load_balancer"])
def test_actor_stage_loads_no_load_balancer_state(key):
    """These modules are outside the load balancer's folder only because the player on the home page uses them too."""
    state = {OWN / "trace" / f"{name}.js" for name in ("balancers", "frame", "servers", "tally")}
    assert all(file.is_file() for file in state)
    assert not state & set(stage_files(key, dynamic=True))


def test_traffic_modules_are_in_the_load_balancer_folder():
    assert {system_of(file, OWN) for file in modules(OWN) if file.stem.endswith("_traffic")} == {"load_balancer"}


@pytest.mark.proof
def test_no_shared_module_imports_from_a_system():
    """The only exception: main.js starts the traffic kernel's stage, which is the load balancer's."""
    shared = [file for file in modules(OWN) if system_of(file, OWN) is None]
    found = {(file.name, found.target) for file in shared for found in [*imports(file), *opened(file)] if system_of(found.path, OWN)}
    assert found == {("main.js", "./systems/load_balancer/stage.js")}


VIEWS = {
    "log": "stage/event_log.js",
    "spacetime": "spacetime/spacetime.js",
    "history": "history/history.js",
    "charts": "results/charts.js",
    "results": "results/summary.js",
}


@pytest.mark.proof
def test_a_view_is_loaded_when_it_is_first_opened(page, site):
    requested = []
    page.on("request", lambda request: requested.append(request.url.partition("/static/distviz/")[2]))
    FakeCluster(scenario_of("raft")).open(page, site, t_ns=0)
    expect(page.locator(".lane canvas").first).to_be_visible()
    assert not set(VIEWS.values()) & set(requested)
    for tab, module in VIEWS.items():
        page.locator(f"#tab-{tab}").click()
        expect(page.locator(f"#view-{tab} > :not(.guard)").first).to_be_visible()
        assert module in requested


@pytest.mark.proof
def test_a_failed_download_is_reported_and_can_be_retried(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    page.evaluate("""async () => {
      const { html, render } = await import("/static/distviz/lib/html.js");
      const { Guard } = await import("/static/distviz/controls/error_boundary.js");
      const { LazyModule } = await import("/static/distviz/controls/lazy.js");
      console.error = () => {};
      let attempts = 0;
      const download = async () => { if ((attempts += 1) === 1) throw new Error("offline"); return { View: () => "loaded" }; };
      render(html`<${Guard} View=${new LazyModule(download).component("View")} given=${{}} title="Charts" />`, document.body);
    }""")
    expect(page.get_by_role("alert")).to_contain_text("offline")
    page.get_by_role("button").click()
    expect(page.locator("body")).to_have_text("loaded")


def scenario_of(system: str) -> dict:
    return next(scenario.document() for scenario in library.builtin().values() if scenario.system == system)


@pytest.mark.proof
def test_hovering_run_button_prefetches_stage(page, site):
    asked = []
    page.on("request", lambda request: asked.append(request.url))
    config = pages.document()["config"]
    card = {
        "key": "one",
        "url": "/scenarios/one/",
        "system": "load_balancer",
        "kernel": "traffic",
        "duration_s": 60,
        "config": config,
        "actions": [],
    }
    body = pages.html("system", {"scenarios": [card]}).replace(
        pages.PLACES, '<div data-sketch="one"></div><form action="/scenarios/one/" method="post" data-once><button>Run</button></form>'
    )
    page.route(f"{site}/gallery", lambda route: route.fulfill(body=body, content_type="text/html"))
    page.goto(f"{site}/gallery")
    expect(page.locator("[data-sketch] svg")).to_be_attached()
    assert not [url for url in asked if "/stage/" in url or "/spacetime/" in url]
    with page.expect_request("**/stage/stage.js"):
        page.get_by_role("button", name="Run").hover()


def test_collectstatic_rewrites_each_import_once_and_nothing_else():
    """Its patterns also match a call that ends in "import", and the word "export" in a comment above an import."""
    patterns = [re.compile(pattern, re.IGNORECASE) for pattern, _template in HashedStorage._js_module_import_aggregation_patterns[1]]
    for file in modules(OWN):
        found = [match for pattern in patterns for match in pattern.finditer(file.read_text(encoding="utf-8"))]
        assert len({match.span("url") for match in found}) == len(found), file
        assert [match["url"] for match in found if not (file.parent / match["url"]).is_file()] == [], file


@pytest.fixture(scope="module")
def collected(tmp_path_factory):
    """The production `collectstatic` output directory for the real static files, and their {name: hashed name} manifest."""
    from django.conf import settings
    from django.test.utils import override_settings

    root = tmp_path_factory.mktemp("collected")
    storages = {**settings.STORAGES, "staticfiles": {"BACKEND": "distviz.static.HashedStorage"}}
    uncompressed = ["js", "json", "map", "png", "woff2"]  # compressing them takes longer than all else
    with override_settings(STORAGES=storages, STATIC_URL="/static/", STATIC_ROOT=root, WHITENOISE_SKIP_COMPRESS_EXTENSIONS=uncompressed):
        call_command("collectstatic", interactive=False, verbosity=0)
        assert static("distviz/main.js") != "/static/distviz/main.js"
    return root, json.loads((root / "staticfiles.json").read_text(encoding="utf-8"))["paths"]


@pytest.mark.soak
def test_every_import_is_found_under_its_hashed_name(collected):
    root, names = collected
    for file in modules(OWN):
        hashed = root / names[file.relative_to(ROOT / "static").as_posix()]
        for find in (imports, opened):
            wanted = [root / names[imported.path.relative_to(ROOT / "static").as_posix()] for imported in find(file)]
            assert [imported.path for imported in find(hashed)] == wanted, file


@pytest.mark.soak
def test_stage_with_system_module_runs_under_hashed_names(page, site, collected):
    root, names = collected
    asked, wrong = set(), []
    page.on("pageerror", lambda error: wrong.append(str(error)))

    def answer(route):
        name = route.request.url.partition("/static/")[2]
        asked.add(names.get(name, name))
        route.fulfill(path=root / names.get(name, name))

    page.route("**/static/**", answer)
    scenario = scenario_of("replicated_store")
    own = names["distviz/systems/replicated_store/replicated_store.js"]
    FakeCluster(scenario).open(page, site, t_ns=1_000_000_000, system_module=f"/static/{own}")
    expect(page.locator(".lane-headline")).to_contain_text("divergent keys")
    page.locator("#tab-charts").click()
    expect(page.locator(".chart").first).to_be_visible()
    assert own in asked and asked <= set(names.values()) and not wrong
