"""Fixtures and steps for the diagram editor: on the setup form, and without a page."""

import pytest
from playwright.sync_api import expect

from simulator.scenarios import library
from simulator.scenarios.document import parse
from simulator.stage.systems import nodes_of, systems
from tests.front import pages
from tests.front.blank_page import open_blank
from tests.front.module_calls import evaluate_json
from tests.front.site import Answer, told

EDITOR = """async ([schema, script]) => {
    const load = (file) => import(`/static/distviz/${file}.js`);
    const [{ Editor }, { FormState }, { runnable }, { arrowsOf }, { rerouted },
           { withParallelCalls, update }, templates] = await Promise.all([
        "systems/architecture/editor/model", "setup/form_state", "systems/architecture/editor/completeness",
        "systems/architecture/picture/arrows_of", "systems/architecture/editor/connections", "systems/architecture/editor/edits",
        "systems/architecture/workbench/templates"].map(load));
    const form = new FormState({ root: schema, document: { actions: [], config: { parts: [], links: [] } }, check: () => [] });
    const editor = new Editor(form, "config.parts");
    const arrows = () => arrowsOf(editor.diagram.value.parts, { draft: true }).map(({ source, target }) => [source, target]);
    const name = (key) => (typeof key === "string" ? key : editor.diagram.value.parts.at(key % editor.diagram.value.parts.length)?.name);
    const commands = {
        add: (kind) => editor.add(kind),
        connect: (a, b) => name(a) && editor.connect(name(a), name(b)),
        remove: (a) => name(a) && (editor.choose({ components: [name(a)] }), editor.removeSelection()),
        cut: (a) => arrows().length && (editor.choose({ arrow: arrows()[a % arrows().length] }), editor.removeSelection()),
        copy: (a, b) => name(a) && (editor.choose({ components: [...new Set([name(a), name(b)])] }), editor.paste(editor.copy())),
        rename: (a, text) => name(a) && editor.rename(name(a), text),
        path: (a, path) => {
            const proxy = editor.diagram.value.parts.find(({ routes, kind }) => routes?.length && kind !== "queue");
            const routes = proxy?.routes.map((route, index) => (index === a % proxy.routes.length ? { ...route, path } : route));
            if (proxy) editor.apply(rerouted(editor.current, proxy.name, routes));
        },
        parallel: (a) => editor.component(name(a))?.kind === "service"
            && editor.apply(update(editor.current, name(a), (service) => withParallelCalls(service, true))),
        undo: () => editor.undo(),
        template: (index) => editor.apply(templates.diagramOf(templates.templates()[index], (parts) => editor.whole(parts))),
    };
    return script.map(([command, ...given]) => {
        commands[command](...given);
        const rest = runnable(editor.diagram.value);
        return { arrows: arrows(), config: rest && { parts: rest.parts, links: rest.links } };
    });
}"""


@pytest.fixture
def sheet(page, site):
    """Open the setup form of a built-in architecture. Returns the page and the bodies posted to the server."""
    posted = []
    page.set_viewport_size({"width": 1440, "height": 1200})

    def show(key="architecture-shop-checkout", panel="scenario", threats=None, **more):
        document = library.builtin()[key].document()
        if threats:
            document = document | {"config": document["config"] | {"threats": threats}}
        system = next(system for system in systems() if system["key"] == "architecture")
        scenario = {"key": key, "title": key, "text": "", "compare_url": "/compare/new/", "document": document, "nodes": nodes_of(document)}
        given = pages.data(system=system, scenario=scenario, document=document, **more)
        site.answer("/page.html", lambda _one: Answer(pages.html(panel, given)))
        site.answer("/api/", lambda request: (posted.append(request.json()), told({"url": "/runs/x/"}, 201))[1])
        site.answer("/runs/x/", lambda _one: Answer(pages.GONE))
        page.goto(f"{site}/page.html")
        expect(page.locator("[data-part]").first).to_be_visible()
        return page, posted

    return show


def sent(page, posted):
    """Click Run and return the submitted config, validated as the server would."""
    page.get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url("**/runs/x/")
    return parse(posted[-1]["document"]).document()["config"]


def more(page, title="All settings"):
    """Unfolds the remaining options of the selection."""
    page.get_by_text(title, exact=True).click()


def clear(page):
    """Removes all components."""
    page.get_by_role("application").press("Control+a")
    page.keyboard.press("Delete")
    expect(page.locator("[data-part]")).to_have_count(0)


@pytest.fixture
def draw(page, site):
    """draw(*commands) -> after each command, {"arrows", "config": of the part that can run, or None}."""
    open_blank(page, site)
    schema = next(system for system in systems() if system["key"] == "architecture")["schema"]
    return lambda *script: evaluate_json(page, EDITOR, [schema, script])
