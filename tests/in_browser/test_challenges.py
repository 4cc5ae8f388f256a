"""The worker gives a server's verdicts on the built-in challenges, and hides what a server hides."""

import json
import zlib
from base64 import urlsafe_b64encode

import pytest

from simulator.browser_engine.attempts import attempt_link
from simulator.browser_engine.links import decoded
from simulator.runs import Mistake
from simulator.runs.challenges.linked import open_attempt
from simulator.runs.challenges.secret import attempt_of
from simulator.runs.models import Challenge
from simulator.scenarios.challenges.document import Attempt
from simulator.scenarios.challenges.library import builtin_challenge
from tests.in_browser.attempts import FILES, attempted, verdict
from tests.in_browser.native import Worker
from tests.in_browser.server import after_actions, server_fixture  # noqa: F401

pytestmark = pytest.mark.slow

WITH_BUG = [key for key, raw in FILES.items() if raw["solution"].get("answer")]


def offer(key, builtin=True):
    Challenge.objects.create(key=key, document=builtin_challenge(key).document(), builtin=builtin, visibility="public")


def edited(run_id, **fields):
    content = json.dumps(decoded(run_id).model_dump(mode="json") | fields).encode()
    return f"{run_id.partition('.')[0]}.{urlsafe_b64encode(zlib.compress(content)).decode().rstrip('=')}"


@pytest.mark.quick_rows("paxos-duel")
@pytest.mark.soak_except("commit-bug", "paxos-duel")
@pytest.mark.parametrize("key", FILES)
def test_the_solution_passes_and_the_untouched_run_does_not_as_on_a_server(server, key):
    offer(key)
    for attempt, is_solution in ((Attempt(), False), (builtin_challenge(key).solution, True)):
        worker, run = Worker(), attempted(Worker(), key, attempt)
        assert worker.watch(run)[0]["state"] == "done"
        found = verdict(worker, key, run, attempt.answer)
        assert (found["met"], found["untouched"], bool(found["lesson"])) == (is_solution, not is_solution, is_solution)
        assert found == verdict(server, key, attempted(server, key, attempt), attempt.answer)


@pytest.mark.quick_rows("commit-bug")
@pytest.mark.soak_except("commit-bug", "architecture-pays-twice")
@pytest.mark.parametrize("key", WITH_BUG)
def test_nothing_names_a_hidden_bug(key):
    worker, challenge = Worker(), builtin_challenge(key)
    bug, run = challenge.solution.answer, attempted(worker, key, challenge.solution)
    ended, segments = worker.watch(run)
    stage = worker.ask("GET", f"stages/{run}/")
    assert (stage["trial"], stage["editable"], stage["concepts"]["tags"]) == (None, False, [])
    del stage["system"], stage["reworded"], stage["challenge"]["answers"]  # these list every bug of the system
    why = worker.ask("GET", f"runs/{run}/why/?event={ended['summary']['breaches'][0]['event']}")
    seen = [ended, stage, why, decoded(run).model_dump(), worker.ask("GET", f"runs/{run}/report/"), verdict(worker, key, run)]
    text = json.dumps(seen, ensure_ascii=False).encode() + b"".join(map(zlib.decompress, segments.values()))
    assert [name for name in (bug, challenge.facts.actors.twins[bug]) if name.encode() in text] == []
    assert why["broken_rule"] is None or why["broken_rule"]["sentence"] == "The missing rule would have prevented this step."
    assert "Solve the challenge first" in worker.ask("GET", f"runs/{run}/document.json", status=409)["error"]
    assert worker.ask("GET", f"runs/{run}/document.json?solved=yes")["scenario"]["config"]["faulty"] == bug


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"seed": 987}, "setup differs"),
        ({"scenario": "raft-first-election"}, "setup differs"),
        ({"changes": [[["config", "faulty"], FILES["commit-bug"]["solution"]["answer"]]]}, "setup differs"),
        ({"lanes": [{"title": "A"}, {"title": "B"}]}, "setup differs"),
        ({"options": {"faulty": "none"}}, "faulty cannot be changed"),
        ({"challenge": "../builtin/commit-bug"}, "no built-in challenge"),
    ],
)
def test_a_link_that_changes_the_setup_does_not_open(fields, reason):
    with pytest.raises(Mistake) as refused:
        decoded(edited(attempt_link("commit-bug", {}).encoded(), **fields))
    assert reason in refused.value.say(str)


def test_meeting_the_goal_against_the_rules_is_no_solution():
    worker, key = Worker(), "commit-in-doubt"
    challenge = builtin_challenge(key)
    journal = challenge.solution.model_dump()["journal"]
    forbidden = {"at_ns": challenge.played.duration_ns - 1, "kind": "pause", "target": "participant-0"}
    longer = challenge.played.document() | {"duration_s": challenge.played.duration_s + 1}
    runs = {
        "Not allowed here": edited(attempt_link(key, {}).encoded(), actions=[*journal, forbidden]),
        "setup differs": worker.ask("POST", "runs/", {"document": longer, "journal": journal})["id"],
    }
    for reason, run in runs.items():
        found = verdict(worker, key, run)
        assert found["findings"][0]["met"] and not found["met"] and reason in found["findings"][1]["sentence"]


def test_a_wrong_answer_is_no_solution():
    worker, challenge = Worker(), builtin_challenge("commit-bug")
    run = attempted(worker, "commit-bug", challenge.solution)
    assert [bug for bug in challenge.facts.actors.twins if verdict(worker, "commit-bug", run, bug)["met"]] == [challenge.solution.answer]
    assert verdict(worker, "commit-bug", run, "unlisted", status=400)["field"] == "answer"


def test_a_server_opens_a_link_as_an_attempt_and_keeps_its_bug_hidden(server):
    offer("commit-bug")
    run = open_attempt(attempt_link("commit-bug", {}), server.who)
    assert attempt_of(run).challenge.key == "commit-bug"
    assert server.ask("GET", f"runs/{run.pk}/")["config"]["faulty"] == "hidden"


def test_a_server_reuses_only_the_same_users_attempt_with_the_same_options(server):
    offer("paxos-duel")
    options = builtin_challenge("paxos-duel").solution.options
    link = attempt_link("paxos-duel", options)
    run = open_attempt(link, server.who)
    assert options.items() <= run.document["config"].items()
    assert open_attempt(link, server.who) == run
    assert run not in (open_attempt(link.but(options={}), server.who), open_attempt(link, type(server)().who))


def test_a_server_refuses_a_challenge_that_it_does_not_offer(server):
    offer("commit-bug", builtin=False)
    for key in ("commit-bug", "paxos-duel"):
        with pytest.raises(Mistake, match="does not offer"):
            open_attempt(attempt_link(key, {}), server.who)
