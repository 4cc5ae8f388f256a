"""The form that starts an experiment and the page of its result, in a real browser; the server is played by the test."""

import re
from queue import SimpleQueue

import pytest
from playwright.sync_api import expect

from tests.front import experiments as made
from tests.front import pages
from tests.front.site import Answer, told

pytestmark = pytest.mark.slow

URL = f"/api/experiments/{made.ID}/"
PROPOSAL = {"axes": [], "sizing_axes": [], "pace": {"start_s": 1, "replication_s": 0.01, "request_s": 1e-6}, "seeds": 10, "first_seed": 1, "duration_s": 60, "sizing": None, "budget": {"cells": 1000, "replications": 2000, "requests": 100_000_000}}


@pytest.fixture
def shown(page, site):
    """shown(panel, data, answers) opens a page; answers: {path: JSON, or a function of the request}. Gives (page, what was asked)."""
    asked = []

    def answer(one, answers):
        asked.append((one.method, one.path, one.json()))
        said = answers[one.path.partition("?")[0]]
        said = said(one) if callable(said) else said
        return said if isinstance(said, Answer) else told(said)

    def show(panel, given, answers=None, query=""):
        site.answer("/page.html", lambda _one: Answer(pages.html(panel, given)))
        site.answer("/(runs|experiments)/", lambda _one: Answer(pages.GONE))
        site.answer("/api/", lambda one: answer(one, answers or {}))
        page.goto(f"{site}/page.html{query}")
        expect(page.locator("main > div > *").first).to_be_attached()
        return page, asked

    return show


def form(shown, query="", more=None, **given):
    """The form on a calm scenario; more: what the server proposes besides."""
    given = pages.data(proposal=PROPOSAL | (more or {}), **given)
    given["urls"]["experiments"] = "/api/experiments/"
    return shown("experiment_new", given, {"/api/experiments/": {"url": "/experiments/1/"}}, query)


def result(shown, experiment):
    """The page of an experiment, each of whose cells can be asked for."""
    cells = {f"{URL}cells/{cell['number']}/": made.whole_cell(cell) for cell in experiment["cells"]}
    runs = {f"{URL}cells/{cell['number']}/run/": {"url": "/runs/1/?t=12.345000000"} for cell in experiment["cells"]}
    return shown("experiment", {"who": pages.WHO, "urls": {"experiments": "/api/experiments/"}, "experiment": experiment}, cells | runs)


# The form


@pytest.mark.proof
def test_the_form_says_how_much_it_is_and_asks_for_what_was_picked(shown):
    page, asked = form(shown)
    choices = page.get_by_role("group", name="Strategy")
    choices.get_by_role("button", name="None").click()
    choices.get_by_label("Random", exact=True).check()
    choices.get_by_label("Power of two choices", exact=True).check()
    page.get_by_label("From", exact=True).fill("600")
    page.get_by_label("To", exact=True).fill("900")
    page.get_by_label("Values", exact=True).fill("4")
    expect(page.get_by_role("list", name="Values: Arrivals › Rate").get_by_role("listitem")).to_have_text(
        ["600 60 %", "700 70 %", "800 80 %", "900 90 %", "percentages are relative to server capacity"])
    page.get_by_label("Seeds", exact=True).fill("900")
    expect(page.get_by_text("Over the limit")).to_contain_text("at most 2,000 are allowed")
    page.get_by_label("Seeds", exact=True).fill("5")
    expect(page.get_by_text("2 × 4 × 5 seeds = 40 replications across 8 configurations. About 1.8M requests.")).to_be_visible()
    expect(page.get_by_text("Within limits: 8 of 1,000 configurations, 40 of 2,000 replications, 1.8M of 100M requests.")).to_be_visible()
    page.get_by_role("button", name="Start the experiment").click()
    page.wait_for_url("**/experiments/1/")
    assert asked == [("POST", "/api/experiments/", {
        "scenario": "one-slow", "kind": "grid", "seeds": 5, "first_seed": 1, "duration_s": 60, "warm_up_s": None,
        "axes": [{"path": "strategy", "values": [{"name": "random"}, {"name": "power_of_two", "choices": 2, "replacement": False}]}, {"path": "arrivals.rate_per_s", "values": [600, 700, 800, 900]}]})]


@pytest.mark.proof
def test_starting_again_after_a_lost_answer_makes_no_second_experiment(shown):
    late = told({"error": "Gateway Time-out", "field": ""}, 504)
    answers = iter([late, late, told({"url": "/experiments/1/"})])
    given = pages.data(proposal=PROPOSAL)
    given["urls"]["experiments"] = "/api/experiments/"
    page, _asked = shown("experiment_new", given, {"/api/experiments/": lambda _one: next(answers)})
    keys = []
    page.on("request", lambda request: keys.append(request.headers["idempotency-key"]) if request.url.endswith("/api/experiments/") else None)
    start = page.get_by_role("button", name="Start the experiment")
    start.click()
    expect(page.get_by_role("alert")).to_have_text("Gateway Time-out")
    start.click()
    expect(page.get_by_role("alert")).to_have_text("Gateway Time-out")
    page.get_by_label("Seeds", exact=True).fill("5")
    start.click()
    page.wait_for_url("**/experiments/1/")
    assert keys[0] == keys[1] != keys[2] and keys[0]
    page.troubles.clear()  # that the answers were late


def test_the_strategies_to_tick_stand_in_their_families(shown):
    page, _asked = form(shown)
    hashes = page.get_by_role("group", name="Strategy").get_by_role("group", name="Client affinity")
    expect(hashes.get_by_role("listitem").locator("label").filter(has_text="Maglev").first).to_be_visible()
    expect(hashes.get_by_role("checkbox", name="Random")).to_have_count(0)


@pytest.mark.proof
def test_a_strategy_can_stand_there_twice_with_other_options(shown):
    page, asked = form(shown)
    choices = page.get_by_role("group", name="Strategy")
    choices.get_by_role("button", name="None").click()
    choices.get_by_label("Peak EWMA", exact=True).check()
    first = choices.get_by_role("listitem").filter(has_text="Peak EWMA").first
    first.get_by_label("About Peak EWMA and its options").click()
    first.get_by_role("button", name="Duplicate with different options").click()
    page.get_by_role("button", name="Start the experiment").click()
    expect(page.get_by_text("Two entries are identical. Change an option in one of them.")).to_be_visible()
    first.get_by_label("Choices", exact=True).fill("5")
    expect(choices.get_by_label("Peak EWMA, Choices 5", exact=True)).to_be_checked()
    page.get_by_role("button", name="Stop varying Arrivals › Rate").click()
    page.get_by_role("button", name="Start the experiment").click()
    page.wait_for_url("**/experiments/1/")
    values = asked[-1][2]["axes"][0]["values"]
    assert [value["choices"] for value in values] == [5, 2] and len(asked[-1][2]["axes"]) == 1


@pytest.mark.proof
def test_any_other_field_can_be_varied_by_its_title(shown):
    page, asked = form(shown)
    more = page.get_by_label("Vary another option")
    more.select_option("timeout_ms")
    axis = page.get_by_role("region", name="Timeout")
    axis.get_by_label("a list").check()
    axis.get_by_label("Values", exact=True).fill("100, fast, 400")
    page.get_by_role("button", name="Start the experiment").click()
    expect(axis.get_by_text("fast is not a number.")).to_be_visible()
    axis.get_by_label("Values", exact=True).fill("100 400")
    page.get_by_role("button", name="Start the experiment").click()
    page.wait_for_url("**/experiments/1/")
    assert asked[-1][2]["axes"][2] == {"path": "timeout_ms", "values": [100, 400]}


@pytest.mark.proof
def test_the_question_of_a_sizing_is_a_sentence(shown):
    page, asked = form(shown, query="?kind=sizing")
    expect(page.get_by_label("Latency threshold", exact=True)).to_be_in_viewport()
    page.get_by_label("Latency threshold", exact=True).fill("250")
    page.get_by_label("Percentile", exact=True).select_option("p99.9")
    expect(page.get_by_text("How many servers are needed to keep p99.9 below 250 ms with one server down?")).to_be_visible()
    page.get_by_label("Failed servers", exact=True).fill("2")
    page.get_by_role("button", name="Find the number of servers").click()
    expect(page.get_by_text("Must be greater than the number of failed servers.")).to_be_visible()
    page.get_by_label("Failed servers", exact=True).fill("1")
    page.get_by_role("button", name="Find the number of servers").click()
    page.wait_for_url("**/experiments/1/")
    sent = asked[-1][2]
    assert sent["kind"] == "sizing" and [axis["path"] for axis in sent["axes"]] == ["strategy"] and sent["seeds"] == 30
    assert sent["sizing"] == {"servers": "servers.0.count", "low": 2, "high": 40, "percentile": 0.999, "below_ms": 250, "failure_share": 0.001, "lost": 1}


@pytest.mark.proof
def test_an_experiment_is_made_again_as_it_was(shown):
    before = made.grid() | {"axes": [{"path": "strategy", "values": [{"value": {"name": "random"}}]}, {"path": "arrivals.rate_per_s", "values": [{"value": 300}, {"value": 500}]}], "seeds": 7}
    page, asked = form(shown, before=before)
    page.get_by_role("button", name="Start the experiment").click()
    page.wait_for_url("**/experiments/1/")
    assert asked[-1][2]["axes"] == [{"path": "strategy", "values": [{"name": "random"}]}, {"path": "arrivals.rate_per_s", "values": [300, 500]}] and asked[-1][2]["seeds"] == 7


@pytest.mark.proof
def test_a_changed_document_is_sent_whole_though_its_scenario_is_known(shown):
    """An experiment made again, or made of a run, differs from the scenario that both are of."""
    promised = {"objective": {"percentile": 0.99, "below_ms": 300, "failure_share": 0.001}}
    scenario = {"key": "one-slow", "title": "Round robin with one slow server", "document": pages.document()}
    for more, sends in (({}, "scenario"), (promised, "document")):
        page, asked = form(shown, scenario=scenario, document=pages.document() | more)
        page.get_by_role("button", name="Start the experiment").click()
        page.wait_for_url("**/experiments/1/")
        assert sends in asked[-1][2] and ("scenario" in asked[-1][2]) != ("document" in asked[-1][2])


# The result


@pytest.mark.proof
def test_the_sentence_stands_on_top_and_the_chart_answers_to_keys_and_clicks(shown):
    page, _asked = result(shown, grid := made.grid())
    expect(page.locator(".report-verdict h2")).to_have_text(grid["report"]["headline"])
    others = [finding["title"] for finding in grid["report"]["findings"] if finding["kind"] != "ranking"]  # that one is the headline
    expect(page.locator(".report-finding h3")).to_have_text(others)
    chart = page.get_by_role("slider", name="p99 latency vs Rate")
    chart.press("ArrowRight")
    expect(chart).to_have_attribute("aria-valuetext", re.compile("^400/s; Power of two 52.8 ± 2.1 ms; Random 73 ± 3 ms|^400/s; Power of two 52.8"))
    chart.press("End")
    expect(chart).to_have_attribute("aria-valuetext", "1,100/s; Power of two unstable; Random unstable; Round robin unstable; Least connections unstable")

    lines = page.locator(".experiment-line")
    expect(lines).to_have_count(4)
    page.locator(".experiment-legend").get_by_role("button", name="Random", exact=True).first.click()
    expect(lines).to_have_count(3)
    page.get_by_role("slider", name="p99 latency vs Rate").locator("svg").click(position={"x": 70, "y": 310})
    expect(page.get_by_role("heading", name="Least connections · 400/s")).to_be_visible()


@pytest.mark.proof
def test_a_noisy_verdict_leads_to_the_form_with_more_seeds(shown):
    noisy = made.grid(noise=1000)
    page, _asked = result(shown, noisy)
    expect(page.locator(".report-verdict h2")).to_contain_text("too noisy", ignore_case=True)
    link = page.get_by_role("link", name="Run with 40 seeds…").get_attribute("href")
    assert link == f"/experiments/new/?experiment={made.ID}&seeds=40"
    page, _asked = form(shown, query=link[link.index("?"):], before=noisy | {"axes": noisy["axes"][1:]})
    expect(page.get_by_label("Seeds", exact=True)).to_have_value("40")


@pytest.mark.proof
def test_a_sizing_begins_with_few_strategies_and_says_how_long_it_may_take(shown):
    few = [{"path": "strategy", "values": [{"name": "random"}, {"name": "round_robin"}]}]
    every = [{"path": "strategy", "values": [{"name": name} for name in ("random", "round_robin", "power_of_two", "least_connections")]}]
    page, _asked = form(shown, more={"axes": every, "sizing_axes": few})
    expect(page.get_by_text(re.compile(r"^4 of \d+ selected"))).to_be_visible()
    page.get_by_role("tab", name="Sizing").click()
    expect(page.get_by_text(re.compile(r"^2 of \d+ selected"))).to_be_visible()
    expect(page.get_by_text(re.compile(r"Estimated time on this server: \d+ s\."))).to_be_visible()
    page.get_by_role("tab", name="Sizing").press("ArrowLeft")
    expect(page.get_by_role("tab", name="Parameter sweep")).to_be_focused()
    expect(page.get_by_text(re.compile(r"^4 of \d+ selected"))).to_be_visible()


@pytest.mark.soak
def test_a_chart_of_twenty_strategies_highlights_five_and_any_other_on_request(shown, monkeypatch):
    monkeypatch.setattr(made, "STRATEGIES", tuple(f"Strategy {letter}" for letter in "ABCDEFGHIJKLMNOPQRST"))
    monkeypatch.setattr(made, "STRENGTH", tuple(0.1 + 0.05 * (7 * place % 20) for place in range(20)))  # A is the best, R the worst
    page, _asked = result(shown, made.grid())
    chart = page.locator(".experiment-chart").first
    expect(chart.locator(".experiment-line")).to_have_count(5)
    expect(chart.locator(".experiment-faint")).to_have_count(15)
    assert {"Strategy A", "Strategy R"} <= {name.strip() for name in chart.get_by_role("button", pressed=True).all_inner_texts()}
    chart.get_by_role("button", name="Strategy B").hover()
    expect(chart.locator(".experiment-line")).to_have_count(6)
    chart.get_by_role("button", name="Strategy B").click()
    expect(chart).to_contain_text("6 of 20 lines are highlighted")


@pytest.mark.proof
def test_differences_are_told_from_either_side_and_an_unstable_cell_gets_no_latency(shown):
    page, _asked = result(shown, made.grid())
    page.get_by_role("combobox", name="Rate").select_option("900/s")
    pairs = page.get_by_role("region", name="Paired differences on the same seeds")
    expect(pairs.get_by_role("row", name="Random")).to_contain_text("+70.2 ± 0.8 ms 29.8 ms → 100 ms")
    expect(pairs.get_by_role("row", name="Random").get_by_text("significantly worse")).to_have_count(2)
    expect(pairs.get_by_role("row", name="Random").get_by_text("no difference")).to_have_count(1)
    page.get_by_label("compared with").select_option("Random")
    expect(pairs.get_by_role("row", name="Least connections")).to_contain_text("−70.2 ± 0.8 ms 100 ms → 29.8 ms")

    expect(page.get_by_role("button", name="Random, 1,000/s: unstable")).to_have_text("✕")
    page.get_by_role("combobox", name="Rate").select_option("1,000/s")
    row = page.locator(".experiment-table").first.get_by_role("row", name="Random")
    expect(row.get_by_text("unstable", exact=True)).to_be_visible()
    expect(row).not_to_contain_text(" ms")
    expect(pairs.get_by_text("both unstable")).to_have_count(6)
    expect(page.get_by_text("Select a stable configuration to see its tail latency.")).to_be_visible()


@pytest.mark.proof
def test_only_values_that_were_compared_with_all_others_are_offered_as_the_base(shown):
    grid = made.grid()
    for point in grid["answer"]["points"]:
        point["pairs"] = [pair for pair in point["pairs"] if pair["a"] == 0]
    page, _asked = result(shown, grid)
    expect(page.get_by_label("compared with").get_by_role("option")).to_have_text(["Power of two"])
    pairs = page.get_by_role("region", name="Paired differences on the same seeds")
    expect(pairs.get_by_role("row", name="Least connections")).to_contain_text(" ms")


@pytest.mark.proof
def test_a_cell_shows_its_seeds_its_tail_and_opens_at_its_worst_moment(shown):
    page, asked = result(shown, made.grid())
    grid = page.get_by_role("grid", name="All configurations")
    first = grid.get_by_role("button").first
    first.press("ArrowDown")
    grid.get_by_role("button", name="Random, 400/s").press("ArrowRight")
    grid.get_by_role("button", name="Random, 500/s").press("Enter")
    cell = page.get_by_role("region", name="Random · 500/s")
    expect(cell).to_contain_text("seed 3 at 12.3 s: 61 requests in the system")
    cell.get_by_text("Results by seed").click()
    expect(cell.get_by_role("row")).to_have_count(made.SEEDS + 1)
    tails = page.get_by_role("region", name="Tail latency: fraction of requests slower than a given latency")
    expect(tails.locator("svg[role=img] path")).to_have_count(4)
    tails.get_by_role("button", name="Add the selected configuration").click()
    expect(tails.locator("svg[role=img] path")).to_have_count(5)
    cell.get_by_role("button", name="Open this run at its worst moment").click()
    page.wait_for_url("**/runs/1/?t=12.345000000")
    assert asked[-1] == ("POST", f"{URL}cells/9/run/", {})


def test_one_configuration_is_singular(shown):
    page, _asked = form(shown)
    choices = page.get_by_role("group", name="Strategy")
    choices.get_by_role("button", name="None").click()
    choices.get_by_label("Random", exact=True).check()
    page.get_by_label("a list").check()
    page.get_by_label("Values", exact=True).fill("600")
    expect(page.locator(".experiment-amount")).to_contain_text("1 configuration.")


@pytest.mark.proof
def test_partial_answers_come_in_and_only_what_is_new_is_asked_for(shown):
    going, done = made.grid(4), made.grid()
    more, polls = going | {"cells": done["cells"][:2], "done": 140, "stamp": 45}, SimpleQueue()
    page, asked = shown("experiment", {"who": pages.WHO, "urls": {"experiments": "/api/experiments/"}, "experiment": going},
                        {URL: lambda _one: polls.get()} | {f"{URL}cells/{cell['number']}/": made.whole_cell(cell) for cell in done["cells"]})
    expect(page.get_by_text("128 of 320 replications")).to_be_visible()
    expect(page.locator(".experiment-part")).to_have_count(32)
    polls.put(more)
    expect(page.get_by_text("140 of 320 replications")).to_be_visible()
    expect(page.locator(".experiment-part")).to_have_count(30)
    polls.put(done)
    expect(page.get_by_text("320 of 320 replications, including pilot runs")).to_be_visible()
    expect(page.locator(".experiment-part")).to_have_count(0)
    assert [path for _method, path, _body in asked if "since" in path][:2] == [f"{URL}?since=44", f"{URL}?since=45"]


@pytest.mark.proof
def test_it_can_be_cancelled_and_what_was_found_stays(shown):
    states = [made.grid(4)]

    def stopped(_one):
        states.append(states[0] | {"state": "cancelled", "phase": None})
        return states[-1]

    answers = {f"{URL}cancel/": stopped, URL: lambda _one: states[-1] | {"cells": []}}
    answers |= {f"{URL}cells/{cell['number']}/": made.whole_cell(cell) for cell in states[0]["cells"]}
    page, _asked = shown("experiment", {"who": pages.WHO, "urls": {"experiments": "/api/experiments/"}, "experiment": states[0]}, answers)
    page.get_by_role("button", name="Cancel").click()
    expect(page.get_by_text("cancelled")).to_be_visible()
    expect(page.get_by_role("grid", name="All configurations").get_by_role("button", name="Random, 500/s")).to_be_visible()
