"""The set-up form, the new comparison and the import, in a real browser under the product's policy; the server is played by the test."""


import pytest
from playwright.sync_api import expect

from simulator.systems.load_balancer.config import Config
from tests.front import pages
from tests.front.blank_page import open_blank
from tests.front.site import Answer, told

pytestmark = pytest.mark.proof


@pytest.fixture
def shown(page, site):
    """shown(panel, data, {path: answer}) opens a page; returns (page, what was asked of the server)."""
    asked = []

    def show(panel, given, answers=None, places=pages.PLACES):
        site.answer("/page.html", lambda _one: Answer(pages.html(panel, given, places)))
        site.answer("/(runs|scenarios|compare|recordings)/", lambda _one: Answer(pages.GONE))
        site.answer("/api/", lambda one: _answer(one, asked, answers or {}))
        page.goto(f"{site}/page.html")
        return page, asked

    yield show
    page.troubles[:] = [one for one in page.troubles if "the server responded with a status of 4" not in one]  # it was told to


def _answer(one, asked, answers):
    asked.append((one.method, one.path, one.body if b"form-data" in one.body[:200] else one.json()))
    status, answer = answers.get(one.path, (404, {"error": "There is nothing here.", "field": ""}))
    return told(answer, status)


def form(shown, answers=None, **more):
    """The set-up form of a calm scenario."""
    page, asked = shown("scenario", pages.data(**more), answers)
    expect(page.locator("#form > *").first).to_be_attached()
    return page, asked


def test_the_browser_fills_in_the_same_defaults_as_the_server(page, site):
    open_blank(page, site)
    for given in ({}, {"service": {"law": "bounded_pareto"}}, {"servers": [{"count": 3}, {"speed": 0.5}]},
                  {"strategy": {"name": "peak_ewma"}, "client_delay": {"law": "uniform"}}):
        got = page.evaluate("""async ([schema, given]) => {
            const { complete, problems } = await import("/static/distviz/lib/schema.js");
            const whole = complete(schema, schema, given);
            return [whole, problems(schema, schema, whole, "config")];
        }""", [pages.schema(), given])
        assert got == [Config.model_validate(given).model_dump(mode="json"), []]


@pytest.mark.parametrize(("path", "value"), [
    ("arrivals.rate_per_s", 0), ("arrivals.rate_per_s", "fast"), ("servers.0.count", 1.5), ("servers.0.count", 1001),
    ("servers", []), ("timeout_ms", -1), ("detection_ms", 3_600_001), ("strategy.choices", 0)])
def test_the_browser_sees_what_the_server_would_refuse(page, site, path, value):
    open_blank(page, site)
    got = page.evaluate("""async ([schema, path, value]) => {
        const { complete, problems, set } = await import("/static/distviz/lib/schema.js");
        return problems(schema, schema, set(complete(schema, schema, {}), path, value), "config");
    }""", [pages.schema(), path, value])
    assert [problem["path"] for problem in got] == [f"config.{path}"]


def test_an_untouched_scenario_is_run_by_its_key(shown):
    page, asked = form(shown, {"/api/runs/": (201, {"url": "/runs/1/"})})
    page.get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url("**/runs/1/")
    assert asked == [("POST", "/api/runs/", {"scenario": "one-slow"})]


def test_an_endpoint_of_the_log_can_be_a_class_of_requests(shown):
    arrivals = {"law": "recorded", "recording": pages.RECORDING["key"]}
    log = pages.RECORDING | {"endpoints": ["GET /", "POST /orders"]}
    given = pages.document(config={"arrivals": arrivals, "classes": [{"name": "all"}], "servers": [{"discipline": "priority"}]})
    page, asked = form(shown, {"/api/runs/": (201, {"url": "/runs/1/"})}, document=given, recordings=[log])
    page.get_by_role("button", name="Add: Request classes").click()
    choice = page.get_by_label("Endpoint, Request classes 2")
    expect(choice.locator("option")).to_have_text(["all others", "GET /", "POST /orders"])
    choice.select_option("POST /orders")
    expect(page.get_by_label("Weight, Request classes 2")).to_have_text("as logged")
    page.get_by_label("Priority, Request classes 2").fill("3")
    page.get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url("**/runs/1/")
    ((_method, _path, body),) = asked
    assert body["document"]["config"]["classes"][1] == {
        "name": "", "endpoint": "POST /orders", "share": 1, "demand": 1, "priority": 3, "group": None}


def test_options_that_a_scenario_leaves_as_they_are_stay_folded(page, site):
    open_blank(page, site)
    assert page.evaluate("""async ([schema, given]) => {
        const { complete, same } = await import("/static/distviz/lib/schema.js");
        const usual = complete(schema, schema, {});
        return Object.keys(schema.properties).filter((key) => !same(usual[key], given[key]));
    }""", [pages.schema(), Config.model_validate({}).model_dump(mode="json")]) == []


def test_a_changed_scenario_is_run_as_a_whole_document(shown):
    page, asked = form(shown, {"/api/runs/": (201, {"url": "/runs/1/"})})
    page.get_by_role("group", name="Arrivals").get_by_label("Rate", exact=True).fill("1200")
    page.get_by_role("combobox", name="Strategy").select_option("peak_ewma")
    page.get_by_role("button", name="Add a group").click()
    page.get_by_label("Speed, group 2").fill("0.2")
    page.get_by_role("textbox", name="Timeout", exact=True).fill("250")
    page.get_by_role("button", name="Add an action").click()
    page.get_by_label("At, action 1").fill("20.5")
    page.get_by_label("Action type, action 1").select_option("slow")
    page.get_by_label("Target, action 1").fill("server-3")
    page.get_by_role("button", name="Run", exact=True).click()
    page.wait_for_url("**/runs/1/")
    sent = asked[0][2]["document"]
    assert sent["title"] == "Load balancer: custom setup" and not {"text", "watch_for", "summary", "beats"} & set(sent)
    assert sent | {"text": "", "watch_for": ""} == pages.document(title=sent["title"], actions=sent["actions"], config={
        "arrivals": {"law": "poisson", "rate_per_s": 1200}, "strategy": {"name": "peak_ewma"}, "timeout_ms": 250,
        "servers": [{"count": 10}, {"count": 10, "speed": 0.2}]})
    assert sent["actions"] == [{"at_ns": 20_500_000_000, "kind": "slow", "target": "server-3", "params": {"factor": 5}}]


def test_the_menu_of_strategies_is_grouped_by_what_they_go_by(shown):
    """Whatever families there are: the schema brings them, and one without a heading would stand there, too."""
    page, _asked = form(shown)
    groups = page.get_by_role("combobox", name="Strategy").locator("optgroup")
    shown_ = groups.evaluate_all("(all) => Object.fromEntries(all.map((one) => [one.label, [...one.children].map((option) => option.value)]))")
    known = {}
    for choice in pages.schema()["$defs"].values():
        if "family" in choice:
            known.setdefault(choice["family"], set()).add(choice["properties"]["name"]["const"])
    assert {family: set(names) for family, names in shown_.items()} == known and len(known) == 5
    assert "maglev" in shown_["Client affinity"] and shown_["Reference"] == ["least_work_left"]


def test_a_slip_is_named_at_its_field_and_arrow_keys_step_within_bounds(shown):
    page, asked = form(shown)
    page.get_by_role("group", name="Arrivals").get_by_label("Rate", exact=True).fill("12x")
    page.get_by_role("button", name="Run", exact=True).click()
    field = page.get_by_role("group", name="Arrivals").get_by_label("Rate", exact=True)
    expect(field).to_be_focused()
    expect(field).to_have_attribute("aria-invalid", "true")
    expect(field).to_have_accessible_description("Enter a number.")
    expect(field).to_have_value("12x")
    assert asked == []

    count = page.get_by_label("Count, group 1")
    count.press("ArrowUp")
    expect(count).to_have_value("11")
    count.fill("1")
    count.press("ArrowDown")
    expect(count).to_have_value("1")


def test_a_refusal_without_a_field_comes_into_view_on_a_phone(shown):
    page, _asked = form(shown, {"/api/runs/": (429, {"error": "Too many requests.", "field": ""})})
    page.set_viewport_size({"width": 390, "height": 844})
    page.locator("form.setup-sheet").evaluate("(form) => form.requestSubmit()")  # as the button above the form does
    expect(page.get_by_role("alert")).to_be_in_viewport()


def test_a_refusal_names_fields_as_the_form_does(shown):
    sentence = "actions.0.target must suit config.servers.0.count, config.zones and duration_s, but not config.unknown or “a.b”."
    page, _asked = form(shown, {"/api/runs/": (400, {"error": sentence, "field": "actions.0.target"})})
    page.get_by_role("button", name="Add an action").click()
    page.get_by_role("button", name="Run", exact=True).click()
    named = "“Target, action 1” must suit “Count, group 1”, “Zones” and “Duration”, but not config.unknown or “a.b”."
    expect(page.get_by_role("alert")).to_have_text(named)


def test_a_refusal_of_the_server_stands_at_its_field_until_that_is_changed(shown):
    sentence = "The total number of servers is limited to 1,000."
    page, _asked = form(shown, {"/api/runs/": (400, {"error": sentence, "field": "config.servers"})})
    page.get_by_label("Count, group 1").fill("1000")
    page.get_by_role("button", name="Add a group").click()
    page.get_by_role("button", name="Run", exact=True).click()
    expect(page.get_by_text(sentence)).to_be_visible()
    expect(page.get_by_label("Count, group 2")).to_have_value("1000")
    page.get_by_role("button", name="Remove group 2").click()
    expect(page.get_by_text(sentence)).to_have_count(0)


def test_what_was_typed_into_another_choice_and_before_a_reload_is_kept(shown):
    page, _asked = form(shown)
    law = page.get_by_role("combobox", name="Arrivals")
    page.get_by_role("group", name="Arrivals").get_by_label("Rate", exact=True).fill("333")
    law.select_option("bursty")
    page.get_by_label("High rate", exact=True).fill("4000")
    law.select_option("poisson")
    expect(page.get_by_role("group", name="Arrivals").get_by_label("Rate", exact=True)).to_have_value("333")
    law.select_option("bursty")
    page.reload()
    expect(page.get_by_label("High rate", exact=True)).to_have_value("4000")
    page.get_by_text("1 change").click()
    page.get_by_role("button", name="Undo all").click()
    expect(page.get_by_text("No changes")).to_be_visible()


def test_a_scenario_is_saved_under_a_title_of_its_own(shown):
    page, asked = form(shown, {"/api/scenarios/": (201, {"key": "mine", "url": "/scenarios/mine/"})})
    page.get_by_role("button", name="Save as scenario…").click()
    page.get_by_label("Title").fill("")
    page.get_by_role("button", name="Save", exact=True).click()
    expect(page.get_by_text("This must not be empty.")).to_be_visible()
    page.get_by_label("Title").fill("Mine")
    page.get_by_role("button", name="Save", exact=True).click()
    page.wait_for_url("**/scenarios/mine/")
    assert asked[0][2]["visibility"] == "private" and asked[0][2]["document"]["title"] == "Mine"


def test_a_comparison_asks_for_what_differs_and_no_more(shown):
    lanes = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("random", "round_robin")]
    page, asked = shown("compare_new", pages.data(lanes=lanes, lanes_at_most=4), {"/api/comparisons/": (201, {"url": "/compare/1/"})})
    page.get_by_role("button", name="Add a lane").click()
    page.get_by_role("button", name="Start the comparison").click()
    expect(page.get_by_text("This lane is identical to another one")).to_be_visible()
    third = page.get_by_role("region", name="Lane 3")
    third.get_by_label("Change another option").select_option("detection_ms")
    third.get_by_label("Detection time", exact=True).fill("100")
    third.get_by_label("Title of lane 3").fill("Quick to notice")
    page.get_by_role("button", name="Start the comparison").click()
    page.wait_for_url("**/compare/1/")
    sent = asked[0][2]
    assert sent["lanes"] == [
        {"title": "random", "config": {"strategy": {"name": "random"}}}, {"title": "round_robin", "config": {"strategy": {"name": "round_robin"}}},
        {"title": "Quick to notice", "config": {"strategy": {"name": "round_robin"}, "detection_ms": 100}}]
    assert sent["scenario"] == "one-slow" and "document" not in sent  # so that the comparison knows what to look for


PREVIEW = {
    "name": "log", "mapping": {"format": "csv", "header": True, "delimiter": ",", "time": "when", "time_unit": "auto", "demand": None,
                               "demand_factor": 0.001},
    "columns": [{"name": "when", "examples": ["1"], "time": "s", "number": True}, {"name": "size", "examples": ["44"], "time": None, "number": True}],
    "first_rows": [["1", "44"]], "rows": 4, "refused_total": 1, "refused": [{"line": 3, "reason": "no time"}], "warnings": ["All times are whole seconds."],
    "span_ns": 4_000_000_000, "mean_rate_per_s": 0.75, "cv2": 0.2, "rate": {"bin_ns": 1_000_000_000, "counts": [1, 0, 2, 0, 1]}, "demand": None,
}


def test_a_log_is_looked_at_mapped_and_imported(shown):
    answers = {"/api/recordings/preview/": (200, PREVIEW), "/api/recordings/": (201, {"url": "/recordings/abc/"})}
    page, asked = shown("recordings", pages.data(upload_bytes_at_most=1_000_000, formats=[], strategies={}), answers)
    page.get_by_label("Choose files").set_input_files({"name": "log.csv", "mimeType": "text/csv", "buffer": b"when,size\n1,44\n"})
    expect(page.get_by_text("All times are whole seconds.")).to_be_visible()
    page.get_by_text("1 row was rejected").click()
    expect(page.get_by_role("row", name="3 no time")).to_be_visible()
    page.get_by_label("Service time", exact=True).select_option("size")
    page.get_by_label("Seconds of service time per unit").fill("0.02")
    expect(page.get_by_text("44 corresponds to 0.88 s of service time")).to_be_visible()
    answers["/api/recordings/preview/"] = (200, PREVIEW | {"mapping": PREVIEW["mapping"] | {"demand": "size", "demand_factor": 0.02}})
    page.get_by_label("Name", exact=True).fill("My log")
    page.get_by_role("button", name="Import", exact=True).click()
    page.wait_for_url("**/recordings/abc/")
    assert [path for _method, path, _body in asked][-1] == "/api/recordings/"
    assert b'"demand":"size","demand_factor":0.02' in asked[-1][2] and b"My log" in asked[-1][2]


def test_a_refused_import_is_seen_on_a_phone(shown):
    answers = {"/api/recordings/preview/": (200, PREVIEW), "/api/recordings/": (429, {"error": "Too many requests.", "field": ""})}
    page, _asked = shown("recordings", pages.data(upload_bytes_at_most=1_000_000, formats=[], strategies={}), answers)
    page.set_viewport_size({"width": 390, "height": 600})
    page.get_by_label("Choose files").set_input_files({"name": "log.csv", "mimeType": "text/csv", "buffer": b"when,size\n1,44\n"})
    page.get_by_role("button", name="Import", exact=True).click()
    expect(page.get_by_role("alert")).to_be_in_viewport()


def test_a_file_that_is_too_large_is_refused_before_it_is_sent(shown):
    page, asked = shown("recordings", pages.data(upload_bytes_at_most=10, formats=[]))
    page.get_by_label("Choose files").set_input_files({"name": "log.csv", "mimeType": "text/csv", "buffer": b"when,size\n1,44\n"})
    expect(page.get_by_role("alert")).to_contain_text("too large")
    assert asked == []


def test_a_scenario_of_ones_own_is_kept_as_changed(shown):
    given = pages.data()
    given["scenario"] |= {"mine": True, "builtin": False, "visibility": "private", "revision": "first"}
    page, asked = shown("scenario", given, {"/api/scenarios/one-slow/": (200, {})})
    save = page.get_by_role("button", name="Save", exact=True)
    expect(save).to_be_disabled()
    page.get_by_label("Seed", exact=True).fill("7")
    save.click()
    expect(page.get_by_text("No changes")).to_be_visible()
    assert asked == [("PATCH", "/api/scenarios/one-slow/", {"document": pages.document(seed=7), "revision": "first"})]
