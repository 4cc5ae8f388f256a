"""The stage without its server: the page, its data, and a socket that sends made-up Segments and makes Branches."""

import json
import threading
import uuid
from functools import cache

from simulator.studies.causes.verdict import Causes
from simulator.reports.comparison import comparison_report
from simulator.reports.run import run_report
from simulator.stage.system_modules import system_file
from tests.front.pages import WHO, module_of, system
from tests.front.site import Answer, told
from tests.front.synthetic import S, Traffic
from tests.stack import wait_until

HTML = """<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Stage</title>
<meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="/static/distviz/favicon.svg">
<link rel="stylesheet" href="/static/distviz/style/tokens.css">
<link rel="stylesheet" href="/static/distviz/style/tokens_dark.css" id="dark-colours" media="(prefers-color-scheme: dark)">
<script src="/static/distviz/lib/theme.js"></script>
<link rel="stylesheet" href="/static/distviz/style/base.css"><link rel="stylesheet" href="/static/vendor/uplot.css">
<link rel="stylesheet" href="/static/distviz/style/charts.css"><link rel="stylesheet" href="/static/distviz/style/report.css"><link rel="stylesheet" href="/static/distviz/style/stage.css">
<link rel="stylesheet" href="/static/distviz/style/story.css"><link rel="stylesheet" href="/static/distviz/style/lesson.css"><link rel="stylesheet" href="/static/distviz/style/spacetime.css">
<link rel="stylesheet" href="/static/distviz/style/judge.css"><link rel="stylesheet" href="/static/distviz/style/sharing.css">
<link rel="stylesheet" href="/static/distviz/style/stage_small.css">
%s</head>
<body class="on-stage"><main id="stage" data-page="stage" tabindex="-1"></main>
<script type="application/json" id="page-data">%s</script><script type="module" src="/static/distviz/main.js"></script></body></html>"""
HOST_HTML = HTML.partition("%s")[0] + "</head><body></body></html>"


@cache
def _segments(options: str) -> list[bytes]:
    """The Segments of Traffic with these options, a JSON text."""
    return Traffic(**json.loads(options)).segments()


class FakeStage:
    """One Run, or a Comparison of several: `lanes` is a list of (title, Traffic options)."""

    def __init__(self, lanes, **run):
        self.runs, self.options, self.payloads = {}, {}, {}
        self.results, self.lanes = {}, {}  # for reports: the Result of each run, and the runs of each comparison
        self.repeats = lambda _asked: told({"results": []})
        self.stubs: dict[str, object] = {}  # JSON responses by path; a Playwright route would disable the browser cache
        self.heard: list[dict] = []
        self.news = threading.Condition()
        self.sockets: list = []
        self.deaf = False
        self.late = False  # Branches are made, but the answer is on its way for as long as this holds
        self.answers: list = []
        self.branches: dict = {}  # fields in which a Branch differs from a finished run
        self.cancelled: list[str] = []
        for lane, (title, options) in enumerate(lanes):
            self._add(self._run(options, lane=lane, lane_title=title if len(lanes) > 1 else "", **run), options)
        self.first = list(self.runs.values())
        self.comparison = {"id": self._compared(self.first), "title": "Two strategies", "parent": None} if len(lanes) > 1 else None

    def _compared(self, runs):
        """The id of a new comparison of several runs; None for one."""
        comparison = str(uuid.uuid4()) if len(runs) > 1 else None
        self.lanes[comparison] = runs
        return comparison

    def report(self, key):
        """The report of a run or comparison, by its id."""
        if key in self.results:
            return run_report(self.results[key]).document()
        return comparison_report({run["lane_title"]: self.results[run["id"]] for run in self.lanes[key]}).document()

    def _run(self, options, **more):
        traffic = Traffic(**options)
        duration = traffic.seconds * S
        return {
            "id": str(uuid.uuid4()), "state": "done", "title": "Round robin with one slow server", "system": "load_balancer", "seed": 1,
            "duration_ns": duration, "window_ns": S, "sample_ns": S // 20, "segments": traffic.seconds, "progress_ns": duration,
            "parent": None, "branch_at_ns": None, "journal": [], "actions": traffic.happened(0, traffic.seconds)["actions"],
            "config": {"strategy": {"name": options.get("strategy", "random")}, "balancers": {"count": options.get("balancers", 1)}}, "comparison": None, "lane": 0, "lane_title": "",
            "digest": None, "summary": None, "error": None, "visibility": "private", "mine": True, "can_act": True,
        } | more

    def _add(self, run, options):
        self.runs[run["id"]], self.options[run["id"]] = run, options
        self.payloads[run["id"]] = _segments(json.dumps(options))

    def data(self, **more):
        """What the server puts beside the page."""
        given = {"runs": self.first, "comparison": self.comparison, "system": system(), "t_ns": None, "socket": "/ws/", "who": WHO,
                 "scenario": {"watch_for": ["The queue of server-3 grows."], "text": ""}} | more
        return {"system_module": module_of(given["system"]["key"])} | given

    def open(self, page, site, path=None, **more):
        """Show the stage; paused where `t_ns` is given."""
        site.answer("/(runs|compare)/", lambda _asked: self._page(more))
        site.answer("/api/", self._rest)
        site.converse = self.converse
        more = {"socket": site.socket} | more
        url = site + (path or f"/runs/{self.first[0]['id']}/")
        if hasattr(page, "keeper"):
            page.keeper.show(site, url, self.first[0]["system"], HOST_HTML)
        else:
            page.goto(url)
        return page

    def wait_until_loaded(self, page):
        """Wait for all segments of every lane. Until then the page redraws for each one, and on a busy machine a click times out."""
        is_loaded = "(lanes) => performance.getEntriesByName('whole run').length >= lanes"
        wait_until(lambda: page.evaluate(is_loaded, len(self.first)), what="the whole trace", every_s=0.1)

    def _page(self, more):
        data = self.data(**more)
        style = system_file(data["system"]["key"], "stage.css")
        link = f'<link rel="stylesheet" href="/static/{style}">' if style else ""
        return Answer(HTML % (link, json.dumps(data).replace("<", "\\u003c")))

    def _rest(self, asked):
        if asked.path in self.stubs:
            return told(self.stubs[asked.path])
        parts = asked.path.removeprefix("/api/runs/").strip("/").split("/")
        if parts[-1] == "report":
            return told(self.report(parts[-2]))
        if parts[-1] == "causes":
            return told(Causes().document())
        if asked.path.startswith("/api/repeats/"):
            return self.repeats(asked)
        if parts[-1] == "cancel":
            self.cancelled.append(parts[0])
        if len(parts) == 1 or parts[-1] == "cancel":
            return told(self.runs[parts[0]])
        return Answer(self.payloads[parts[0]][int(parts[2])], "application/octet-stream")

    def converse(self, socket):
        """Answer one socket as the product does."""
        if self.deaf:
            return
        self.sockets.append(socket)
        for text in socket:
            message = json.loads(text)
            self._answer(socket, message)
            with self.news:
                self.heard.append(message)
                self.news.notify_all()

    def until(self, there):
        """What `there()` gives as soon as it is something: the stage shows an act before the server has heard of it."""
        with self.news:
            found = self.news.wait_for(there, timeout=180)
        assert found, self.heard
        return found

    def asked_for(self, count=1, **fields):
        """The messages with these fields, as soon as there are so many."""
        def enough():
            asked = [message for message in self.heard if fields.items() <= message.items()]
            return asked if len(asked) >= count else None

        return self.until(enough)

    def acts(self, count=1):
        """What was asked to be done to nodes and links, as soon as it is so much."""
        return [message["action"] for message in self.asked_for(count, do="act")]

    def _answer(self, socket, message):
        if message["do"] == "watch":
            run = self.runs[message["run"]]
            socket.send(json.dumps({"is": "run", "run": run}))
            for number in range(message["have"] + 1, run["segments"]):
                self.send(socket, run["id"], number)
        elif message["do"] == "act":
            self._act(socket, message)

    def send(self, socket, run, number):
        """Send one Segment."""
        socket.send(b"\x01" + uuid.UUID(run).bytes + number.to_bytes(4, "little") + self.payloads[run][number])

    def _act(self, socket, message):
        action = {"at_ns": message["at_ns"], **message["action"]}
        if action["kind"] != "crash":
            return socket.send(json.dumps({"is": "error", "tag": message["tag"], "field": "action.kind", "error": "Only crashes here."}))
        made = []
        for parent in message["runs"]:
            role, number = action["target"].split("-")
            crash, which = (int(number), action["at_ns"] / S, 1e9), {"server": "crashes", "balancer": "fronts"}[role]
            options = self.options[parent] | {which: [*self.options[parent].get(which, ()), crash]}
            old = self.runs[parent]
            made.append(old | {"id": str(uuid.uuid4()), "parent": parent, "branch_at_ns": action["at_ns"], "journal": [*old["journal"], action]} | self.branches)
            self._add(made[-1], options)
        comparison = self._compared(made)
        answer = json.dumps({"is": "branch", "tag": message["tag"], "runs": made, "comparison": comparison})
        return self.answers.append(answer) if self.late else socket.send(answer)
