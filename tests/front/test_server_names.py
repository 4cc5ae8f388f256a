"""The user's names for servers fit their boxes and stay apart."""

import re

import pytest

from tests.front.blank_page import open_blank
from tests.front.module_calls import ASK

pytestmark = pytest.mark.slow

SHORTEN = """async ([names, most]) => {
  const { shortenNames } = await import("/static/distviz/systems/load_balancer/marks/short_names.js");
  return shortenNames(names, (label) => label.length <= most);
}"""
LABELS = """async ([names, width, height]) => {
  const load = (module) => import(`/static/distviz/${module}.js`);
  const [{ boxAt, fan }, { labelServers }, { readTheme }] = await Promise.all(
    ["systems/load_balancer/layouts/fan", "systems/load_balancer/marks/server", "lib/canvas"].map(load));
  const box = boxAt(fan(names.length, width, height, 1, null, names[0].length).servers, 0);
  return [...labelServers(document.createElement("canvas").getContext("2d"), box, names, readTheme()).values()];
}"""


@pytest.mark.parametrize(
    "pattern",
    ["checkout-api-eu-west-1-node-{:02}", "{}-checkout-api.internal.example.com:8080", "node-{0}.checkout.{1}.example.com:8080"],
)
def test_long_names_that_share_an_end_stay_apart(page, site, pattern):
    names = [pattern.format(number % 20 if "{1}" in pattern else number, ("eu", "us")[number // 20]) for number in range(40)]
    open_blank(page, site)
    for most in (5, 12, 25):
        labels = page.evaluate(SHORTEN, [names, most])
        assert len(set(labels)) == 40 and max(map(len, labels)) <= most
        assert all(re.search(".*".join(map(re.escape, label.split("…"))), name) for label, name in zip(labels, names, strict=True))
    assert page.evaluate(SHORTEN, [names, 50]) == names and page.evaluate(SHORTEN, [names, 1]) is None


def test_an_id_that_is_another_server_in_another_lane_has_both_names(page, site):
    open_blank(page, site)
    script = f"async (given) => [...(await ({ASK})(given)).labels]"
    runs = [{"names": {"servers": ["a", "b"]}}, {"names": {"servers": ["a", None, "b"]}}]
    labels = [["server-0", "a"], ["server-1", "b / server-1"], ["server-2", "b"]]
    assert page.evaluate(script, ["lib/node_names.js", "withNames", {}, runs]) == labels


@pytest.mark.parametrize("size", [(1074, 480), (530, 430), (372, 430)], ids=["desktop", "comparison", "phone"])
def test_each_of_forty_servers_has_a_label(page, site, size):
    open_blank(page, site, themed=True)
    names = [f"checkout-api-eu-west-n{number:02}.prod:80" for number in range(40)]
    labels = page.evaluate(LABELS, [names, *size])
    assert [label[-2:] for label in labels] == [f"{number:02}" for number in range(40)]
