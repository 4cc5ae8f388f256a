"""The setup form and the stage with the options of real proxies, which documents omit at their defaults."""

import pytest
from playwright.sync_api import expect

from simulator.systems.load_balancer.config import Config
from tests.front import pages
from tests.front.balancer_form import load_balancer
from tests.front.setup_form import STARTED, submitted
from tests.front.test_setup import form, shown  # noqa: F401  a fixture

pytestmark = pytest.mark.slow


@pytest.mark.proof
def test_omitted_options_show_their_defaults_and_can_be_set(shown):  # noqa: F811
    page, asked = form(shown, STARTED)
    page.get_by_text("More options").click()
    page.locator("#field-config-passive-on").check()
    page.locator("#field-config-retries-retries").fill("1")
    expect(page.locator("#field-config-passive-fail_timeout_ms")).to_have_value("10000")
    expect(page.locator("#field-config-retries-target")).to_have_value("any")
    page.locator("#field-config-queue-on").check()
    page.locator(".row-more summary").first.click()
    page.locator("#field-config-servers-0-max_fails").fill("0")
    expect(page.locator(".changes summary")).to_have_text("4 changes")
    config = submitted(page, asked)
    assert (config.queue.on, config.servers[0].max_fails, config.passive.on) == (True, 0, True)


@pytest.mark.proof
@pytest.mark.soak_except("haproxy-nginx")
@pytest.mark.parametrize(("first", "second"), [("nginx", "envoy"), ("haproxy", "nginx"), ("nginx", "alb")])
def test_a_preset_replaces_the_one_before(shown, first, second):  # noqa: F811
    system = load_balancer()
    page, asked = form(shown, STARTED, system=system)
    for key in (first, second):
        page.locator("#preset").select_option(key)
        expect(page.locator("#preset")).to_have_value(key)
    expect(page.locator(".preset-validation")).to_contain_text("Measured against NGINX" if second == "nginx" else "Not validated")
    preset = next(preset for preset in system["presets"] if preset["key"] == second)
    assert submitted(page, asked) == Config.model_validate(pages.document()["config"] | preset["config"])


@pytest.mark.proof
def test_the_form_shows_the_servers_warnings_after_a_change(shown):  # noqa: F811
    urls = pages.data()["urls"] | {"check": "/api/scenarios/check/"}
    page, _asked = form(shown, {urls["check"]: (200, {"warnings": ["Weights are ignored."]})}, system=load_balancer(), urls=urls)
    page.get_by_label("Weight, group 1").fill("3")
    expect(page.get_by_role("list", name="Warnings")).to_have_text("Weights are ignored.")


def test_the_length_of_the_proxy_queue_is_that_of_the_latest_sample(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    assert page.evaluate("""async () => {
      const { pendingAt } = await import("/static/distviz/trace/balancers.js");
      const segment = (balancers, pending) => ({ from_ns: 0, keyframe: { balancers }, tables: { samples: { t_ns: [10, 20], pending } } });
      const two = [{ pending: 1 }, { pending: 2 }];
      return [pendingAt(segment(two), 15), ...[0, 15, 20].map((at) => pendingAt(segment(two, [7, 9]), at))];
    }""") == [None, *({"count": count, "exact": exact} for count, exact in ((3, True), (7, False), (9, True)))]
