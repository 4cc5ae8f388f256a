"""A server and the browser's engine, both in this process, with the same runs on each, and their replies in a form that compares."""

import json
import re
from collections.abc import Mapping
from typing import NamedTuple
from urllib.parse import urlencode

from django.core.cache import cache
from django.test import Client

from simulator.routes.runs import NewRun
from simulator.routes.table import Route
from simulator.runs.models import UNFINISHED, Challenge, Experiment, Run, Scenario, State
from simulator.runs.runs.worker import execute
from simulator.scenarios.challenges.library import builtin_challenge
from simulator.scenarios.library import builtin_scenario
from simulator.studies.api_requests import NewStudy
from simulator.studies.stress.api_requests import StressSource
from tests.in_browser.native import Worker
from tests.in_browser.request_cases import UNKNOWN_ID
from tests.web.stress import take_step

SCENARIO, CHALLENGE = "raft-first-election", "paxos-duel"
"""The built-in ones that the server has too."""

RAFT = {"format": "distviz-scenario/1", "system": "raft", "duration_s": 5.1, "config": {"servers": 2}}
BALANCER = {"format": "distviz-scenario/1", "system": "load_balancer", "duration_s": 2.1, "config": {"servers": [{"count": 3}]}}
"""Both last just longer than a round duration, which has twice as many segments."""
CRASH = {"at_ns": 2 * 10**9, "kind": "crash", "target": "server-0"}
LANES = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("round_robin", "random")]

SUBJECTS = {
    "run": ("runs/", {"document": RAFT | {"actions": [CRASH]}, "seed": 7}),
    "balancer": ("runs/", {"document": BALANCER}),
    "branch": ("runs/{balancer}/branch/", {"at_ns": 10**9, "action": {"kind": "crash", "target": "server-1"}}),
    "comparison": ("comparisons/", {"document": BALANCER, "lanes": LANES}),
    "attempt": (f"challenges/{CHALLENGE}/runs/", {}),
    "stress_test": ("stress-tests/", StressSource.example),
    "study": ("studies/", NewStudy.example),
}
"""How each is created. A request names one as "{run}". It is computed to its end on first use."""

SUBJECTS_BY_NOUN = {
    "runs": ["{run}", "{branch}"],
    "comparisons": ["{comparison}"],
    "challenges": [CHALLENGE],
    "stress-tests": ["{stress_test}"],
    "studies": ["{study}"],
}
"""What a route's placeholder is replaced with, by the first part of its path."""

OF_STORAGE = {"id", "parent", "url", "created", "visibility", "scenario", "comparison"}
"""Keys of a run, a comparison or a stress test that describe a database's row on a server, and a link in the browser."""
OF_PROGRESS = {"state", "segments", "progress_ns", "unattended", "summary", "digest", "change", "changes"}
"""Keys that differ until it is computed: a server queues it or finds an identical one, and a browser waits until a page watches it."""
OF_EXPERIMENTS = {"title", "heading", "system", "report", "counterpart", "unattended", "compiled", "events", "seconds"}
"""A server's stress test is also an experiment, with these keys."""
OF_WORKERS = {"stored_as", "unattended", "engine_version"}
"""Only a server's study has these keys."""


class Reply(NamedTuple):
    status: int
    media_type: str
    content: object


class Side:
    """One of the two. `send` replaces the names of subjects with their ids here."""

    def __init__(self) -> None:
        self._ids = {"unknown": UNKNOWN_ID}

    def send(self, route: Route, subject: str, request: object, language: str) -> Reply:
        """The reply without what must differ."""
        path, request = self._fill_in(route.path.format(id=subject, key=subject), request)
        if route.method == "GET":
            path, request = f"{path}?{urlencode(request)}", {}
        status, media_type, content = self._exchange(route.method, path, request, language)
        media_type = media_type.partition(";")[0]
        if media_type != "application/json":
            return Reply(status, media_type, content.decode().splitlines())
        reply, ignored = json.loads(content), OF_STORAGE
        if route.request and route.method != "GET":
            ignored = ignored | OF_PROGRESS
        if route.load_request() is NewRun:  # a link can hold the actions of a `journal` only as branches, and no page sends one
            ignored = ignored | {"branch_at_ns"}
        if route.method == "PATCH" and status == 200:  # a changed run has a new link, with which the page goes on
            self._ids[subject.strip("{}")] = reply["id"]
        return Reply(status, media_type, _leave_out(reply, ignored))

    def _fill_in(self, path: str, request: object) -> list:
        return json.loads(re.sub(r"\{(\w+)\}", lambda name: self._find_id(name[1]), json.dumps([path, request])))

    def _find_id(self, name: str) -> str:
        if name not in self._ids:
            status, _type, content = self._exchange("POST", *self._fill_in(*SUBJECTS[name]), "en")
            assert status == 201, content
            created = json.loads(content)
            self._finish(created)
            self._ids[name] = created["id"]
        return self._ids[name]

    def _exchange(self, method: str, path: str, body: object, language: str) -> tuple[int, str, bytes]:
        raise NotImplementedError

    def _finish(self, created: Mapping[str, object]) -> None:
        raise NotImplementedError


class ServerSide(Side):
    def __init__(self) -> None:
        super().__init__()
        self._client = Client()
        Scenario.objects.create(key=SCENARIO, document=builtin_scenario(SCENARIO).document(), builtin=True, visibility="public")
        Challenge.objects.create(key=CHALLENGE, document=builtin_challenge(CHALLENGE).document(), builtin=True, visibility="public")

    def _exchange(self, method, path, body, language):
        # Neither the throttles nor the limit on unfinished work may answer for the route.
        cache.clear()
        for model in (Run, Experiment):
            model.objects.filter(state__in=UNFINISHED).update(state=State.CANCELLED)
        headers = {"Accept-Language": language}
        response = self._client.generic(method, f"/api/{path}", json.dumps(body), "application/json", headers=headers)
        return response.status_code, response["Content-Type"], response.getvalue()

    def _finish(self, created):
        if _is_study(created):
            assert not all(take_step(created) for _step in range(100))
            return
        for run in created.get("runs", [created]):
            execute(run["id"], "test")


class BrowserSide(Side):
    def __init__(self) -> None:
        super().__init__()
        self._worker = Worker()

    def _exchange(self, method, path, body, language):
        self._worker.language = language
        head, content = self._worker.request(method, path, body=body)
        return head["status"], head["type"], content

    def _finish(self, created):
        noun = "stress-tests" if "stress" in created else "studies"
        while _is_study(created) and created["state"] == "running":
            created = self._worker.ask("POST", f"{noun}/{created['id']}/advance/")
        for run in [] if _is_study(created) else created.get("runs", [created]):
            self._worker.watch(run["id"])


def _is_study(reply: Mapping[str, object]) -> bool:
    return "done" in reply and "total" in reply


def _leave_out(reply: object, ignored: set[str]) -> object:
    """A run, a comparison, a study or a page's address without the `ignored` keys. Any other reply stays as it is."""
    if not isinstance(reply, dict) or not ("url" in reply or _is_study(reply)):
        return reply
    if list(reply) == ["url"]:
        return re.search(r"\?t=[\d.]+", reply["url"])[0]  # of the page, only its moment
    if "stress" in reply:
        ignored = ignored | OF_EXPERIMENTS
    elif _is_study(reply):
        ignored = ignored | OF_WORKERS
    kept = {name: value for name, value in reply.items() if name not in ignored}
    if "runs" in kept:
        kept["runs"] = [_leave_out(run, ignored) for run in kept["runs"]]
    return kept
