"""The stage of a Maelstrom test: its layout, its texts, and its status line against the recorded history."""

import json
import uuid
from base64 import b64encode
from itertools import combinations

import pytest
from playwright.sync_api import expect

from simulator.inputs.simulation_inputs import Inputs
from simulator.maelstrom.config import WORKLOADS
from simulator.maelstrom.workloads import workload_class
from simulator.maelstrom.workloads.topologies import neighbours
from simulator.programs.runner import run_test
from simulator.rendering.told import told_summary
from simulator.stage.lanes import play_lane
from simulator.stage.systems import nodes_of, system
from tests.front.fake_stage import FakeStage
from tests.maelstrom import hosting

pytestmark = pytest.mark.slow

S = 10**9
MARKUP = "<b>{line}</b> leader"
NO_GOSSIP = f"""
    if kind == "broadcast":
        seen.append(body["message"])
        print({MARKUP!r}, body["message"], file=sys.stderr)
        print("@state", json.dumps({{"from": {{"__proto__": len(seen)}}}}), file=sys.stderr, flush=True)
    reply(**({{"messages": seen}} if kind == "read" else {{}}))
"""
IMPORT = "const load = (name) => import(`/static/distviz/systems/maelstrom/${name}.js`);"


def evaluate(page, site, body, argument=None):
    page.goto(f"{site}/tests/front/charts/blank.html")
    return page.evaluate(f"async (given) => {{ {IMPORT} {body} }}", argument)


@pytest.fixture(scope="module")
def lane(tmp_path_factory):
    """A broadcast that never tells the other nodes, under partitions."""
    path = hosting.program(tmp_path_factory.mktemp("node"), NO_GOSSIP, "seen = []")
    recorded = run_test(
        hosting.trial(
            path,
            workload="broadcast",
            nodes=("n0", "n1", "n2"),
            time_limit_s=2,
            recovery_s=3,
            rate_per_s=20,
            deterministic=True,
            nemesis={"faults": ("partition",), "rate_per_s": 2},
        )
    )
    return play_lane(Inputs(recorded.document, programs={recorded.recording.key: recorded.recording}))


class RecordedStage(FakeStage):
    """The page of a server that has imported the run."""

    def __init__(self, lane):
        self.lane = lane
        super().__init__([("", {})])

    def _run(self, options, **more):
        document, plan = self.lane.run.document, self.lane.run
        return super()._run(options, **more) | {
            "id": str(uuid.uuid4()),
            "title": "node: broadcast",
            "system": "maelstrom",
            "duration_ns": plan.duration_ns,
            "actions": [],
            "window_ns": plan.window_ns,
            "sample_ns": plan.sample_ns,
            "segments": len(self.lane.payloads),
            "progress_ns": plan.duration_ns,
            "config": document["config"],
            "nodes": nodes_of(document),
            "summary": json.loads(json.dumps(told_summary(self.lane.summary))),
        }

    def _add(self, run, options):
        self.runs[run["id"]], self.payloads[run["id"]] = run, self.lane.payloads

    def data(self, **more):
        return super().data(system=system("maelstrom"), **more)


def test_suggested_links_are_those_that_the_nodes_receive(page, site):
    cases = [(topology, count) for topology in ("grid", "line", "tree", "tree3", "tree4") for count in (1, 2, 5, 9, 24, 100)]
    found = evaluate(
        page,
        site,
        """const { suggestedLinks } = await load("cluster");
        return given.map(([topology, count]) => suggestedLinks({ workload: "broadcast", topology }, count));""",
        cases,
    )
    for (topology, count), links in zip(cases, found, strict=True):
        sent = neighbours(topology, [str(index) for index in range(count)])
        assert sorted(links) == sorted([int(a), int(b)] for a in sent for b in sent[a] if int(a) < int(b)), (topology, count)


@pytest.mark.proof
def test_nodes_are_largest_and_nothing_overlaps(page, site):
    cases = [
        (count, clients, shape, size)
        for count, clients in ((1, 1), (1, 400), (3, 6), (5, 20), (9, 9), (25, 25), (100, 100))
        for shape in ("grid", "line", "tree4", "hub", "mesh")
        for size in ((1070, 590), (374, 500))
    ]
    layouts = evaluate(
        page,
        site,
        """const { arrange } = await load("layout");
        const some = (length, role, name) => Array.from({ length }, (_, index) => ({ id: name(index), role }));
        return given.map(([count, clients, shape, size]) => {
          const nodes = [...some(count, "server", (n) => `n${n}`), ...some(clients + 1, "client", (n) => `c${n}`),
            ...some(2, "service", String)];
          const used = (n) => ({ hub: [[0, n + 1]], mesh: [[0, n + 1], [n, n + 1]] })[shape] ?? [];
          const links = [...Array(count - 1).keys()].flatMap(used);
          const config = { workload: "broadcast", topology: shape === "hub" || shape === "mesh" ? "total" : shape };
          return arrange(nodes, config, [...links, [0, nodes.length - 1]], ...size)
            .map(({ x, y, width, height }) => [x, y, x + width, y + height]);
        });""",
        cases,
    )
    for case, boxes in zip(cases, layouts, strict=True):
        count, clients, _shape, (width, height) = case
        shown = [box for box in boxes if box[2] > box[0]]
        assert shown == [*boxes[:count], *boxes[count + 1 : -2], boxes[-1]], case  # not c0, and not the unused service
        assert all(0 <= left < right <= width and 0 <= top < bottom <= height for left, top, right, bottom in shown), case
        assert not any(a[0] < b[2] and b[0] < a[2] and a[1] < b[3] and b[1] < a[3] for a, b in combinations(shown, 2)), case
        for number in range(clients):
            client, home = boxes[count + 1 + number], boxes[number % count]
            assert home[0] <= client[0] and client[2] <= home[2] and client[3] - client[1] < home[3] - home[1], case


def test_texts_of_sets_sentences_and_networks(page, site):
    assert evaluate(
        page,
        site,
        """const { setText, sentenceText } = await load("program_text");
        const { partitionText, impairmentText } = await load("cluster");
        const ids = ["a", "b", "d"];
        const links = ids.flatMap((src) => ids.filter((dst) => dst !== src).map((dst) => ({ src, dst, loss: 0.2 })));
        const why = { template: "{node} wrote {line}.", values: { node: "n0", line: "{count} $&" } };
        return [
          setText([10, 2, 0, 1, 3, 7, 7, "7"]), setText([0, 2, 4, 6, 8], 3),
          sentenceText({ template: "{count:,}: {why}", values: { count: 12345, why } }),
          partitionText(ids, [["a", "b"], ["b", "a"], ["d", "b"], ["b", "d"]]), partitionText(ids, [["a", "b"]]),
          impairmentText(ids, links), impairmentText(ids, links.slice(4)), impairmentText(ids, [{ src: "a", dst: "b", loss: 0 }]),
        ].map((text) => text.replace(/\\s/g, " "));""",
    ) == [
        '8 elements: 0–3, 7, 7, 10, "7"',
        "5 elements: 0, 2, …, 8",
        "12,345: n0 wrote {count} $&.",
        "network partition: b | a, d",
        "link failure: a ↛ b",
        "messages between all nodes: 20 % lost",
        "2 links are slow or lossy",
        "",
    ]


def test_kinds_are_merged_by_title_across_runs(page, site):
    assert evaluate(
        page,
        site,
        """const { adaptSegment } = await load("segments");
        const kinds = [];
        const adapted = (declared, bodies) => {
          const messages = { kind: Uint8Array.from(bodies.keys()), src: bodies.map(() => 0), dst: bodies.map(() => 1) };
          const segment = { meta: { kinds: declared.map(([title, ...fields]) => ({ title, fields })) },
            tables: { messages, bodies, breaches: [], operations: [] } };
          adaptSegment(segment, kinds, { workload: "echo", nodes: ["n0"] });
          return bodies.map(([body], row) => [kinds[messages.kind[row]].title, body]);
        };
        return [adapted([["vote", "term"], ["vote", "to", "term"]], [[1], ["n1", 2]]),
          adapted([["ping"], ["vote", "term"]], [[], [3]]), kinds.length];""",
    ) == [[["vote", {"term": 1}], ["vote", {"to": "n1", "term": 2}]], [["ping", {}], ["vote", {"term": 3}]], 2]


def test_only_workloads_with_final_reads_recover(page, site):
    phases = evaluate(
        page,
        site,
        """const { phaseOf } = await load("phases");
        const segments = () => [{ meta: { test: { start_ns: 0, end_ns: null } } }];
        const frame = { t_ns: 2e9, open: [] };
        return given.map((workload) => phaseOf({ segments, config: { workload, time_limit_s: 1 } }, frame));""",
        WORKLOADS,
    )
    assert [phase == "recovery" for phase in phases] == [workload_class(name).final_reads for name in WORKLOADS]


@pytest.mark.proof
def test_status_line_agrees_with_the_history(page, site, lane):
    start_ns, final_ns = lane.history[0]["invoked_ns"], lane.history[-1]["invoked_ns"]
    times = [start_ns - 1, start_ns + 1000, start_ns + 3 * S // 2, start_ns + 4 * S, final_ns, lane.run.duration_ns]
    given = {"data": RecordedStage(lane).data(), "payloads": [b64encode(payload).decode() for payload in lane.payloads], "times": times}
    lines, offered = evaluate(
        page,
        site,
        """
        const { actors } = await import("/static/distviz/stage/adapter_actors.js");
        const { TraceStore } = await import("/static/distviz/trace/store.js");
        const kernel = (await load("maelstrom")).adapt(actors);
        const { system, runs: [run] } = kernel.prepare({ ...given.data, feed: true });
        const store = Object.assign(new TraceStore(run), { system });
        const bytes = (text) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
        for (const [number, text] of given.payloads.entries()) await store.put(number, bytes(text));
        const text = ({ tone, words }) => `${tone} ${words}`.replace(/\\s/g, " ");
        const line = (run, t_ns) => text(kernel.standing({ run, store }, t_ns, { system }));
        const frame = actors.frame(store, given.times[2]);
        const desk = { system, lanes: { peek: () => [{ run, store }] }, frame: () => frame, frames: () => [frame] };
        const groups = (target) => kernel.offers(desk, target).filter(({ params }) => params).map(({ params }) => params.groups);
        return [given.times.map((t_ns) => line(run, t_ns)),
          [groups({ node: "n1" }), groups({ node: "c1", nodes: ["n0", "c1"] }),
            kernel.offers(desk, { node: "c1" }), frame.partitionable]];""",
        given,
    )
    recent = sum(times[2] - S <= operation["completed_ns"] <= times[2] for operation in lane.history)
    assert lines[0] == "ok Starting: the nodes are being initialised."
    assert lines[1] == "unknown Load: there is a network partition; no operation has completed yet."
    assert lines[2].endswith(f" {recent} operations succeeded in the last 1 s.") and recent > 5
    assert lines[3:] == [
        "ok Recovery: no faults and no requests; the final reads begin in 1 s.",
        "ok Final reads: 3 clients are reading.",
        " Finished: no verdict yet.",  # until the stage has the report
    ]
    assert offered == [["n1|n0,n2"], ["n0|n1,n2"], [], ["n0", "n1", "n2"]]


@pytest.mark.proof
def test_recording_on_a_server_shows_its_evidence_and_offers_no_faults(page, site, lane):
    written = [operation for operation in lane.history if operation["f"] == "broadcast" and operation["client"] == "c1"]
    RecordedStage(lane).open(page, site, t_ns=written[1]["completed_ns"])
    inspector = page.locator(".inspector")
    expect(inspector).to_contain_text("distviz maelstrom again")
    expect(page.locator(".verdict-strip")).to_contain_text("The final result is invalid.")
    page.get_by_role("button", name="More", exact=True).click()
    expect(page.get_by_role("menu")).not_to_contain_text("partition")
    page.keyboard.press("Escape")
    page.keyboard.press("n")
    expect(inspector.locator(".stderr span")).to_have_text([f"{MARKUP} {operation['value']}" for operation in written[:2]])
    expect(inspector.locator(".node-fields dt")).to_have_text("from")
    expect(inspector.get_by_role("button", name="Actions")).to_have_count(0)
    page.keyboard.press("b")
    expect(page.get_by_role("menu")).to_contain_text("This run is a recording")
    expect(page.get_by_role("menuitem")).to_have_count(0)
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Show the counterexample").first.click()
    expect(page.locator(".verdict-part li")).to_have_count(2)
    expect(page.locator(".verdict-part li").last).to_contain_text(", …]")


def test_violation_takes_the_translation_of_the_check_with_its_template_and_values(page, site):
    lost, stale = "{node} lost a message", "{node} is stale"
    checks = [
        {"template": lost, "values": {"node": "n0"}, "said": "n0 丢失了消息"},
        {"template": stale, "values": {"node": "n1"}, "said": "n1 已过时"},
        {"template": lost, "values": {"node": "n1"}, "said": "n1 丢失了消息"},
    ]
    breaches = [{"template": lost, "values": {"node": node}} for node in ("n1", "n2")]
    texts = evaluate(
        page,
        site,
        """const { adaptSegment } = await load("segments");
        const tables = { messages: { kind: [] }, operations: [], breaches: given.breaches };
        adaptSegment({ tables }, [], { workload: "broadcast", nodes: [] }, given.checks);
        return tables.breaches.map(({ values }) => values.text);""",
        {"checks": checks, "breaches": breaches},
    )
    assert texts == ["n1 丢失了消息", "n2 lost a message"]
