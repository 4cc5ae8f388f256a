"""What a page loads: the modules of what it shows, and a system's own file where there is one."""

import json

import pytest
from django.core.management import call_command
from django.templatetags.static import static
from playwright.sync_api import expect

from simulator.scenarios import library
from tests.front import pages
from tests.front.fake_cluster import FakeCluster
from tests.front.site import ROOT
from tests.tools.modules_js import imports, loaded, modules, opened

OWN = ROOT / "static" / "distviz"
CARDS = {"gallery", "lib", "marks", "vendor"}
FORM = {"controls", "drawing", "gallery", "layouts", "lib", "setup", "stage", "trace", "vendor"}
BALANCER = {
    "challenge", "controls", "inspector", "layouts", "lesson", "lib", "marks", "pictures", "results", "sharing", "stage", "story", "trace",
    "vendor"}
SHOWN = {
    "authoring/home_choice.js": (16, 80, {"authoring", "controls", "lib", "setup", "vendor"}),
    "authoring/scenario.js": (66, 270, FORM | {"authoring", "recordings"}),
    "authoring/versions.js": (30, 130, {"authoring", "controls", "lib", "setup", "stage", "trace", "vendor"}),
    "challenge/assignment.js": (7, 20, {"challenge", "lib"}),
    "gallery/gallery.js": (20, 80, CARDS),
    "home/choose.js": (6, 20, {"home", "lib"}),
    "home/home.js": (40, 130, {"home", "lib", "marks", "player", "trace", "vendor"}),
    "hunt/hunt.js": (5, 10, {"hunt", "lib"}),
    "results/run_list.js": (10, 30, {"controls", "lib", "results", "vendor"}),
    "recordings/recordings.js": (23, 150, {"controls", "lib", "recordings", "vendor"}),
    "recordings/recording.js": (30, 180, CARDS | {"recordings"}),
    "sharing/pictures.js": (30, 110, {"controls", "lib", "marks", "sharing", "trace", "vendor"}),
    "setup/scenario.js": (66, 270, FORM | {"recordings"}),
    "setup/new_comparison.js": (55, 235, FORM),
    "experiment/new_experiment.js": (60, 275, FORM | {"experiment"}),
    # The 48th module downloads the report, which may need a confirmation.
    "experiment/experiment.js": (48, 275, {"controls", "experiment", "lib", "recordings", "results", "setup", "vendor"}),
    "history/judge.js": (60, 250, {"controls", "history", "inspector", "lib", "marks", "spacetime", "stage", "trace", "vendor"}),
    "stage/stage_traffic.js": (153, 632, BALANCER | {"recordings"}),
    # 909 kB: stage 174, trace 131, vendor 106, space-time diagram 88, marks 85, results 83, inspector 48, history 43, the rest 151.
    # One stage serves every system of actors. What only one system needs belongs in its file under systems/, which is not counted.
    "stage/stage_actors.js": (212, 913, BALANCER | {"history", "spacetime"}),
}
"""For the module of each page: how many modules it may load, how many kB, and from which folders."""


def test_every_page_says_what_it_may_load():
    assert {one.path.relative_to(OWN).as_posix() for one in opened(OWN / "main.js")} == set(SHOWN)


@pytest.mark.parametrize("page_module", SHOWN)
def test_a_page_loads_only_what_it_shows(page_module):
    count, kilobytes, folders = SHOWN[page_module]
    files = loaded(OWN / "main.js", OWN / page_module)
    assert {file.parent.name for file in files} - {"distviz"} <= folders
    assert len(files) <= count
    assert sum(file.stat().st_size for file in files) <= 1000 * kilobytes


def test_a_card_asks_for_the_stage_once_somebody_is_about_to_run_something(page, site):
    asked = []
    page.on("request", lambda request: asked.append(request.url))
    config = pages.document()["config"]
    card = {"key": "one", "url": "/scenarios/one/", "kernel": "traffic", "duration_s": 60, "config": config, "actions": []}
    body = pages.html("system", {"scenarios": [card]}).replace(
        pages.PLACES, '<div data-sketch="one"></div><form action="/scenarios/one/" method="post" data-once><button>Run</button></form>')
    page.route(f"{site}/gallery", lambda route: route.fulfill(body=body, content_type="text/html"))
    page.goto(f"{site}/gallery")
    expect(page.locator("[data-sketch] svg")).to_be_attached()
    assert not [url for url in asked if "/stage/" in url or "/spacetime/" in url]
    with page.expect_request("**/stage/stage.js"):
        page.get_by_role("button", name="Run").hover()


@pytest.mark.proof
def test_one_file_gives_a_system_its_own_picture_and_headline(page, site):
    source = """
        import { Picture as Cards } from "../pictures/cards.js";
        export class Picture extends Cards {
          draw(view) {
            document.body.dataset.drawn = view.run.system;
            return super.draw(view);
          }
        }
        export const headline = ({ nodes }) => [{ key: "nodes", title: "nodes in sight", value: String(nodes.length) }];"""
    module = "/static/distviz/systems/custom.js"
    assert not (ROOT / module[1:]).exists()
    page.route(f"**{module}", lambda route: route.fulfill(body=source, content_type="text/javascript"))
    scenario = next(one.document() for one in library.builtin().values() if one.document()["system"] == "raft")
    FakeCluster(scenario).open(page, site, t_ns=0, system_module=module)
    expect(page.locator(".lane-headline")).to_contain_text("nodes in sight")
    expect(page.locator("body")).to_have_attribute("data-drawn", "raft")


@pytest.fixture(scope="module")
def collected(tmp_path_factory):
    """Where `collectstatic` puts the real tree for a deployed server, and {name: hashed name} of all of it."""
    from django.conf import settings
    from django.test.utils import override_settings

    root = tmp_path_factory.mktemp("collected")
    storages = {**settings.STORAGES, "staticfiles": {"BACKEND": "distviz.static.HashedStorage"}}
    with override_settings(STORAGES=storages, STATIC_URL="/static/", STATIC_ROOT=root):
        call_command("collectstatic", interactive=False, verbosity=0)
        assert static("distviz/main.js") != "/static/distviz/main.js"
    return root, json.loads((root / "staticfiles.json").read_text(encoding="utf-8"))["paths"]


@pytest.mark.proof
def test_every_import_is_found_under_its_hashed_name(collected):
    root, names = collected
    for file in modules(OWN):
        hashed = root / names[file.relative_to(ROOT / "static").as_posix()]
        for find in (imports, opened):
            wanted = [root / names[one.path.relative_to(ROOT / "static").as_posix()] for one in find(file)]
            assert [one.path for one in find(hashed)] == wanted, file


@pytest.mark.proof
def test_a_stage_with_a_file_of_its_own_runs_under_hashed_names(page, site, collected):
    root, names = collected
    asked, wrong = set(), []
    page.on("pageerror", lambda error: wrong.append(str(error)))

    def answer(route):
        name = route.request.url.partition("/static/")[2]
        asked.add(names.get(name, name))
        route.fulfill(path=root / names.get(name, name))

    page.route("**/static/**", answer)
    scenario = next(one.document() for one in library.builtin().values() if one.document()["system"] == "replicated_store")
    own = names["distviz/systems/replicated_store.js"]
    FakeCluster(scenario).open(page, site, t_ns=1_000_000_000, system_module=f"/static/{own}")
    expect(page.locator(".lane-headline")).to_contain_text("divergent keys")
    assert own in asked and asked <= set(names.values()) and not wrong
