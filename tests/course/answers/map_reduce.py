"""What the runs show for the questions on MapReduce."""

from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import simulate
from simulator.systems.map_reduce.texts import GETTYSBURG
from tests.course.actors import changes, is_revealed, messages, metric, revealed, seconds

S = 10**9


def _attempts(run, prefix=""):
    """The attempts that have ended by the end of the run, in that order."""
    master = next(node for node in run.segments[-1].keyframe["nodes"] if node["id"] == "master-0")
    return [attempt for attempt in master["fields"]["ended"] if attempt["attempt"].startswith(prefix)]


def _job_s(run):
    [job] = revealed(run, outcome="ok")
    return (job["completed_ns"] - job["invoked_ns"]) / S


def _groups(run, key):
    """For each reduce attempt whose sampled input has the key, that key's values at the end of the run."""
    rows = [row for row in run.segments[-1].tables["display"] if row["key"].startswith("reduce/")]
    return {row["key"].removeprefix("reduce/"): group for row in rows for group in row["value"]["groups"] if group["key"] == key}


def mapreduce(run):
    carrying = [message for message in messages(run) if "'that'" in repr(message.body)]
    fetched = [message for message in carrying if message.kind == "Pieces"]
    reducers = {message.body["attempt"] for message in fetched}
    assert reducers == {"r0.0"} and _groups(run, "that")["r0.0"]["records"] == 7
    assert GETTYSBURG.lower().split().count("that") == 13 and _job_s(run)
    assert run.summary["output"]["rows"][0] == {"key": "that", "value": 13, "file": 0, "error": "", "expected": None}
    on_master = any(message.dst.startswith("master") for message in carrying)
    return {"master": on_master, "all": len(reducers) == 4, "single": len(reducers) == 1 and not on_master}


def straggler(run):
    healthy_s = metric(simulate(run.document.model_copy(update={"actions": []})), "job_s")
    assert round(healthy_s) == 29
    assert round(_job_s(run)) == 85 and set(run.state("worker-3", run.pause_ns)["running"]) == {"m11.0", "r3.0"}
    *_, before, last = _attempts(run)
    assert (last["attempt"], last["worker"]) == ("r3.0", "worker-3") and round(before["until_ns"] / S) == 47
    assert _attempts(run, "m")[-1]["attempt"] == "m11.0" and len(_attempts(run)) == 24 + 4
    ratio = _job_s(run) / healthy_s
    return {"same": ratio < 1.05, "eighth": 1.05 <= ratio < 1.3, "double": ratio > 2}


def shuffle(run):
    maps = [attempt["until_ns"] for attempt in _attempts(run, "m")]
    assert sum(t_ns <= run.pause_ns for t_ns in maps) == 6 and seconds(max(maps)) == 14.7
    starts = [
        next(
            event.at_ns
            for event, running in changes(run, attempt["worker"], "running")
            if running.get(attempt["attempt"], {}).get("phase") == "reduce"
        )
        for attempt in _attempts(run, "r")
    ]
    assert len(starts) == 4 and is_revealed(run, max(starts))
    parallel = max(starts) < _attempts(run, "r")[0]["until_ns"]
    return {"now": min(starts) < max(maps), "last": min(starts) > max(maps) and parallel, "turn": not parallel}


def combiner(run):
    [row] = run.summary["output"]["rows"]
    assert _job_s(run) and row["expected"] == 4 and sorted(_groups(run, "mean")["r0.0"]["values"]) == [[2, 1], [10, 1]]
    assert _attempts(run)[0]["until_ns"] > run.pause_ns
    return {choice: row["value"] == int(choice) for choice in ("4", "6", "8")}


def data_locality(three, single):
    ends = [_attempts(run, "m")[-1]["until_ns"] for run in (three, single)]
    assert [seconds(t_ns) for t_ns in ends] == [14.7, 16.5] and is_revealed(single, ends[1])
    assert [12 - len(messages(run, kind="SplitData")) for run in (three, single)] == [11, 6]
    return {"three": ends[0] < ends[1] - S, "single": ends[1] < ends[0] - S, "same": abs(ends[0] - ends[1]) <= S}


def speculative_execution(run):
    first, second = sorted(_attempts(run, "r3."), key=lambda attempt: attempt["since_ns"])
    assert (first["worker"], second["worker"]) == ("worker-3", "worker-1")
    assert second["since_ns"] < run.pause_ns and 25 * S < run.pause_ns - first["since_ns"] < 26 * S
    assert round((second["until_ns"] - second["since_ns"]) / S) == 13 and round(_job_s(run)) == 43
    assert round(metric(simulate(with_config(run.document, {"backups": {"on": False}})), "job_s")) == 85
    assert not run.summary["breaches"]
    outcomes = first["how"], second["how"]
    return {"second": outcomes == ("killed", "done"), "first": outcomes == ("done", "killed"), "both": outcomes == ("done", "done")}


def hot_key(more_reducers, combined):
    original_s = metric(simulate(builtin()["mapreduce-skewed-key"]), "job_s")
    assert [round(duration) for duration in (original_s, _job_s(more_reducers), _job_s(combined))] == [48, 46, 15]
    assert max(group["records"] for group in _groups(more_reducers, "the").values()) == metric(combined.summary, "value") == 3880
    assert [group["records"] for group in _groups(combined, "the").values()] == [20] and metric(combined.summary, "pairs") == 20_000
    halved = [_job_s(run) <= original_s / 2 for run in (more_reducers, combined)]
    return {"reducers": halved == [True, False], "both": all(halved), "combiner": halved == [False, True]}


def poison_pill(run):
    attempts = _attempts(run, "m5.")
    assert [attempt["worker"] for attempt in attempts] == ["worker-3"] * 3 + ["worker-1"]
    assert attempts[0]["until_ns"] < run.pause_ns < attempts[1]["until_ns"] and metric(run.summary, "maps") == 11
    assert [message.body["record"] for message in messages(run, kind="TaskFailed")] == [13] * 4
    skipping = simulate(with_config(run.document, {"failures": {"skip_records": True}}))
    assert skipping["operations"]["ok"] == metric(skipping, "skipped") == 1
    [job] = revealed(run)
    ok, retried = job["outcome"] == "ok", attempts[-1]["how"] == "done"
    return {"retry": ok and retried, "partial": ok and not retried, "fails": not ok and not run.summary["output"]["records"]}
