"""The live picture of an architecture: its geometry, what it says, and the interface that the editor uses."""

import re

import pytest

from tests.front.architecture_picture import PICTURE, call, evaluate, service
from tests.front.status_cases import CASES
from tests.front.status_line import S

pytestmark = pytest.mark.proof

WORK = {"do": "work"}


@pytest.mark.soak_except("retry-storm-35-texts0-shapes0", "false-payments-10-texts3-shapes3")
@pytest.mark.parametrize(
    ("key", "at_s", "texts", "shapes"),
    [
        ("retry-storm", 35, {"Bottleneck", "Demand", "Capacity", "Wait at the current rate: "}, {"retry", "failed"}),
        ("cold-starts", 22, {"Throttled", "Cold starts so far", "Cost so far", "  cannot scale fast enough"}, {"good", "rejected"}),
        ("half-open", 40, {"Under attack", "SYN flood", "SYN backlog", "Goodput of real users"}, {"attack", "rejected"}),
        ("false-payments", 10, {"Attacker", "Message tampering"}, {"good", "attack"}),
        ("hidden-outage", 30, {"Down"}, {"good", "retry"}),
    ],
)
def test_trouble_is_named_and_traffic_has_its_shape(page, site, key, at_s, texts, shapes):
    written, drawn = evaluate(
        page,
        site,
        f"architecture-{key}",
        """
      const picture = recording(1040, 620);
      picture.draw(view(argument));
      return [picture.texts.map(({ text }) => text), Object.keys(picture.dots).filter((shape) => picture.dots[shape].length)];""",
        at_s * S,
    )
    assert texts <= set(written) and shapes <= set(drawn)


def test_card_behind_an_open_breaker_gets_no_calls_and_its_dot_is_in_the_key(page, site):
    link, card, written = evaluate(
        page,
        site,
        "architecture-circuit-breaker",
        """
      const picture = recording(1040, 620);
      picture.draw(view(25e9));
      const { reading } = picture.scene.links.find(({ open }) => open);
      return [reading, picture.scene.cards.get(reading.target).reading, picture.texts.map(({ text }) => text).join("|")];""",
    )
    assert link["rate"] > 50 and (card["rate"], card["errors"]) == (0, None)
    assert "instances:|up|paused" in written


def test_failures_have_one_name_and_no_goodput_is_an_empty_bar(page, site):
    written, (red, green, blue, _alpha) = evaluate(
        page,
        site,
        "architecture-retry-storm",
        """
      const picture = recording(1040, 620);
      picture.draw(view(40e9));
      const { x, y, width } = picture.panel;
      return [picture.texts.map(({ text }) => text).join("|"), [...picture.contexts[2].getImageData(x + width / 2, y + 75, 1, 1).data]];""",
    )
    assert re.search(r"100.% failed.*/s failed \(timeout\)", written) and "errors" not in written
    assert max(red, green, blue) - min(red, green, blue) < 30


def test_calls_lost_in_the_network_are_not_shown_as_queued(page, site):
    document, at_s, *_ = CASES["lost requests"]
    written = evaluate(
        page,
        site,
        document,
        """
      const picture = recording(1040, 620);
      picture.draw(view(argument));
      return picture.texts.map(({ text }) => text).join("|");""",
        at_s * S,
    )
    assert re.search(r"\d+ hanging", written) and "Calls lost" in written and not re.search("queued|waits", written)


def test_between_samples_only_dots_move_and_with_reduced_motion_nothing(page, site):
    assert evaluate(
        page,
        site,
        "architecture-shop-checkout",
        """
      return [4.5e8, 0].map((linger_ns) => {
        const picture = recording(1040, 560);
        const dots = [5e9, 5.02e9].map((t_ns) => picture.draw(view(t_ns, { state_ns: 5e9, linger_ns })) && JSON.stringify(picture.dots));
        return [picture.paints, dots[0] !== dots[1]];
      });""",
    ) == [[1, True], [1, False]]


def test_draft_with_a_cycle_and_partial_positions_is_drawn_without_a_run(page, site):
    parts = [
        {"kind": "clients", "name": "用户", "asks": []},
        service("Web 前端", call("b")),
        service("b", call("Web 前端"), call("db")),
        {"kind": "store", "name": "db", "guessed": ["cores"]},
    ]
    found = evaluate(
        page,
        site,
        None,
        """
      const picture = recording(1040, 560);
      picture.viewport = { x: 40, y: 200, zoom: 0.9 };
      picture.draft = { parts: argument, positions: { b: [400, 20] }, errors: new Map([["b", "Too slow."]]), idle: new Set(["用户"]) };
      const shown = picture.draw({ store: null });
      const { pointAt } = await import("/static/distviz/systems/architecture/picture/geometry.js");
      const [{ route }] = picture.scene.links;
      const { x, y } = pointAt(route, route.length / 2);
      return { shown, faults: faults(picture), positions: picture.positions, texts: picture.texts.map(({ text }) => text),
        hits: [picture.hit(480, 270, null), picture.hit(x * 0.9 + 40, y * 0.9 + 200, null), picture.hit(1030, 550, null)] };""",
        parts,
    )
    assert found["shown"] is None and found["faults"] == []
    assert found["positions"]["b"] == [400, 20] and len(found["positions"]) == 4
    assert {"用户", "Web 前端", "Too slow.", "not connected", "cores guessed", "–"} <= set(found["texts"])
    assert found["hits"] == [{"component": "b"}, {"arrow": ["Web 前端", "b"]}, None]


def test_arrows_have_order_routes_and_cache_misses(page, site):
    routes = [{"target": "a", "weight": 3}, {"target": "b", "weight": 1}, {"target": "b", "path": "/b"}]
    parts = [
        {"kind": "clients", "name": "users"},
        {"kind": "balancer", "name": "lb", "target": "", "routes": routes},
        service("a", WORK, call("db", cache="cache"), {"do": "together", "branches": [[call("b")], [call("c")]]}),
        service("b"),
        service("c"),
        {"kind": "cache", "name": "cache", "target": ""},
        {"kind": "store", "name": "db"},
    ]
    arrows, drafted = evaluate(page, site, None, "return [arrowsOf(argument), arrowsOf(argument, { draft: true })];", parts)
    assert [tuple(arrow[key] for key in ("source", "target", "order", "paths", "weight", "onMiss", "parallel")) for arrow in arrows] == [
        ("users", "lb", None, [], None, False, False),
        ("lb", "a", None, [], 0.75, False, False),
        ("lb", "b", None, ["/b"], 0.25, False, False),
        ("a", "cache", 1, [], None, False, False),
        ("a", "db", 2, [], None, True, False),
        ("a", "b", 3, [], None, False, True),
        ("a", "c", 3, [], None, False, True),
    ]
    assert drafted == arrows[1:]


def test_svg_export_has_the_icons_and_texts(page, site):
    icons, texts = evaluate(
        page,
        site,
        "architecture-half-open",
        f"""
      const {{ SvgContext }} = await import("/static/distviz/marks/svg_context.js");
      const {{ KINDS }} = await import("{PICTURE}/icons.js");
      const picture = recording(1040, 620);
      picture.contexts = ["a", "b", "c"].map((name) => new SvgContext(new OffscreenCanvas(1, 1).getContext("2d"), name));
      picture.draw(view(40e9));
      const text = picture.contexts.map((context) => context.done()).join("");
      const svg = new DOMParser().parseFromString(`<svg>${{text}}</svg>`, "application/xml");
      return [Object.keys(KINDS).filter((kind) => text.includes(KINDS[kind].path)),
        [...svg.querySelectorAll("text")].map((element) => element.textContent)];""",
    )
    assert icons == ["clients", "gateway", "service", "attacker"]
    assert {"front_door", "SYN backlog", "Goodput of real users"} <= set(texts)
