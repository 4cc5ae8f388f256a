"""What the runs show for the questions of the chapter on consistency models."""

from tests.course.actors import (
    changes,
    holders,
    is_stale,
    last_write,
    latency,
    messages,
    models,
    ms,
    nodes,
    numbers,
    operations,
    revealed,
    seconds,
    stored,
    values,
)


def linearizability(run):
    write, [read] = last_write(run, "x"), revealed(run, client="client-2", f="read", key="x")
    old = values(run, "replica-2", run.pause_ns)["x"]
    assert write["client"] == "client-3" and numbers(old, write["value"]) == [99, 102]
    assert ms(read["invoked_ns"] - write["completed_ns"]) == 26 and ms(latency(read)) == 11
    path = [message.dst for message in messages(run, kind="Request") if message.body["number"] == read["id"]]
    assert path == ["replica-2", "replica-0"] and run.state("replica-0", run.pause_ns)["leading"]
    return {"old": read["result"] == old, "new": read["result"] == write["value"], "error": read["outcome"] != "ok"}


def sequential_consistency(run):
    write, [read] = last_write(run, "y"), revealed(run, client="client-2", f="read", key="y")
    assert write["client"] == "client-1" and ms(read["invoked_ns"] - write["completed_ns"]) == 52 and ms(latency(read)) == 1
    assert len({row["client"] for row in operations(run, result=write["value"]) if row["completed_ns"] < run.pause_ns}) == 2
    assert models(run, run.until_ns) & {"linearizable", "sequential"} == {"sequential"}
    assert numbers(read["result"], write["value"]) == [139, 141]
    caught_up = "replica-2" in holders(run, write, read["completed_ns"])
    return {"new": read["result"] == write["value"], "waits": caught_up, "old": is_stale(run, read)}


def causal_consistency(run):
    write = revealed(run, client="client-1", f="write", key="a")[0]
    assert holders(run, write, run.pause_ns) == ["replica-1"]
    assert [sum(run.state(replica, run.pause_ns)["vector"][2:]) for replica in ("replica-0", "replica-1")] == [0, 36]
    arrival = next(message for message in messages(run, kind="Spread", src="replica-1", dst="replica-0") if message.at_ns > run.pause_ns)
    assert arrival.body["updates"][0]["version"]["value"] == write["value"]
    assert numbers(*(values(run, replica, run.until_ns)["a"] for replica in nodes(run, "replica"))) == [113, 152, 152, 152]
    shown = next((event for event, store in changes(run, "replica-0", "store") if store.get("a", {}).get("value") == write["value"]), None)
    caught_up = next(event for event, vector in changes(run, "replica-0", "vector") if sum(vector[2:]) >= 36)
    assert ms(caught_up.at_ns - arrival.at_ns) == 173
    return {"shows": shown and shown.id == arrival.id, "holds": shown == caught_up, "drops": shown is None}


def eventual_consistency(run):
    write = last_write(run, "x")
    assert all(row["completed_ns"] < run.pause_ns for row in operations(run, f="write"))
    older = values(run, "replica-0", run.pause_ns)["x"]
    assert holders(run, write, run.pause_ns) == ["replica-1"] and values(run, "replica-2", run.pause_ns)["x"] == older
    assert revealed(run, client="client-2", result=older) and numbers(older, write["value"]) == [178, 184]
    assert seconds(max(stored(run, replica, write).at_ns for replica in ("replica-0", "replica-2")) - run.pause_ns) == 0.6
    final = {values(run, replica, run.until_ns)["x"] for replica in nodes(run, "replica")}
    return {"majority": final == {older}, "differ": len(final) > 1, "newest": final == {write["value"]}}


def session_guarantees(run):
    write, [read] = last_write(run, "y", client="client-3"), revealed(run, client="client-3", f="read", key="y")
    assert seconds(read["invoked_ns"] - write["completed_ns"]) == 0.1 and holders(run, write, run.pause_ns) == ["replica-2"]
    assert [message.dst for message in messages(run, kind="Fetch") if message.body["number"] == read["id"]] == ["replica-0"]
    [source] = operations(run, value=read["result"])
    assert numbers(read["result"], write["value"]) == [114, 126]
    return {"own": source == write, "older": source["completed_ns"] < write["invoked_ns"], "error": read["outcome"] != "ok"}


def consistency_model(run):
    assert last_write(run, "a", client="client-1") and last_write(run, "z", client="client-3")
    reads = revealed(run, client="client-1", f="read", key="z") + revealed(run, client="client-3", f="read", key="a")
    assert [read["result"] for read in reads] == [None, None] and "sequential" in models(run, run.pause_ns)
    by_strength = ("linearizable", "sequential", "causal")
    strongest = next(model for model in by_strength if model in models(run, run.until_ns))
    return {model: model == strongest for model in by_strength}


def stale_read(run):
    assert [run.state(server, run.pause_ns)["standing"] for server in ("server-0", "server-1")] == ["leader", "leader"]
    stale = [read for read in operations(run, f="read", outcome="ok") if is_stale(run, read) and read["completed_ns"] <= run.until_ns]
    assert all(read["completed_ns"] > run.pause_ns for read in stale) and {read["client"] for read in stale} <= {"client-1"}
    servers = {run.state(read["client"], read["completed_ns"])["asking"] for read in stale}
    assert [stale[0]["result"], last_write(run, "x")["value"]] == ["0.46", "4.40"]
    return {"old-side": "server-0" in servers, "new-side": "server-1" in servers, "nobody": not stale}


def logical_clock(run):
    first, second, last = writes = operations(run, f="write")[-3:]
    assert numbers(*(write["value"] for write in writes)) == [20, 21, 22] and revealed(run, f="write") == [second, last]
    assert [run.state(replica, run.pause_ns)["lamport"] for replica in ("replica-0", "replica-1")] == [5, 5]
    states = [run.state(write["client"].replace("client", "replica"), write["completed_ns"]) for write in writes]
    stamps = [state["store"]["x"]["tag"]["counter"] for state in states]
    assert stamps == [15, 6, 7] and seconds(last["invoked_ns"] - first["invoked_ns"]) == 0.4
    held = {values(run, replica, run.until_ns)["x"] for replica in nodes(run, "replica")}
    return {"first": held == {first["value"]}, "last": held == {last["value"]}, "split": len(held) > 1}


def vector_clock(run):
    def held(replica, key, t_ns):
        state = run.state(replica, t_ns)["store"][key]
        vector = [dict(state["seen"]).get(client, 0) for client in nodes(run, "client")]
        return sorted(numbers(*(sibling[-1] for sibling in state["values"]))), vector

    assert [held(replica, key, run.pause_ns) for key in "xy" for replica in ("replica-0", "replica-4")] == [
        ([4], [0, 0, 0, 0, 3]),
        ([11], [0, 0, 0, 0, 10]),
        ([20], [19, 2, 0, 0, 0]),
        ([15], [0, 2, 0, 14, 8]),
    ]
    [(x, y)] = {tuple(tuple(held(replica, key, run.until_ns)[0]) for key in "xy") for replica in nodes(run, "replica")}
    assert (x, y) == ((11,), (15, 20)) and not revealed(run, f="write")
    counts = (len(x), len(y))
    return {"x": counts == (2, 1), "y": counts == (1, 2), "both": counts == (2, 2), "neither": counts == (1, 1)}


def _temperatures(run, node, t_ns):
    return {version["value"] for version in run.state(node, t_ns)["versions"]}


def version_vector(run):
    assert _temperatures(run, "cloud-0", run.from_ns) == {20}
    assert [_temperatures(run, node, run.pause_ns) for node in ("site-0", "site-1", "cloud-0")] == [{18}, {24}, {24}]
    kept = _temperatures(run, "cloud-0", run.until_ns)
    return {"later": kept == {24}, "both": kept == {18, 24}, "all": kept == {18, 20, 24}}


def conflict_resolution(run):
    larger, smaller = (values(run, replica, run.pause_ns) for replica in ("replica-0", "replica-4"))
    assert {key: len(holders(run, last_write(run, key), run.pause_ns)) for key in "xyz"} == {"x": 2, "y": 3, "z": 2}
    final = values(run, "replica-0", run.until_ns)
    assert all(values(run, replica, run.until_ns) == final for replica in nodes(run, "replica"))
    assert final == smaller | {"y": larger["y"]}
    latest = smaller if operations(run, f="write")[-1]["value"] in smaller.values() else larger
    assert latest == smaller
    return {"majority": final == larger, "mix": final not in (larger, smaller), "latest": final == latest}


def last_write_wins(run):
    first, second = (last_write(run, "x", client=client) for client in ("client-0", "client-4"))
    assert seconds(second["invoked_ns"] - first["invoked_ns"]) == 0.6
    assert numbers(first["value"], second["value"]) == [452, 454]
    assert [len(holders(run, write, run.pause_ns)) for write in (first, second)] == [3, 2]
    assert len(holders(run, second, run.until_ns)) == 5 and not operations(run, client="client-4", result=first["value"])
    remaining = len(holders(run, first, run.until_ns))
    return {"discarded": remaining == 0, "wins": remaining == 5, "stays": remaining == 3}


def crdt(run):
    def counter(replica, t_ns):
        return sum(count for _, count in run.state(replica, t_ns)["store"]["x"]["counts"])

    split_ns = run.document.actions[0].at_ns
    assert [counter(replica, t_ns) for t_ns in (split_ns, run.pause_ns) for replica in ("replica-0", "replica-4")] == [15, 15, 48, 40]
    increments = operations(run, f="add", key="x", outcome="ok")
    assert len(increments) == 73 and increments[-1]["completed_ns"] < run.pause_ns
    [final] = {counter(replica, run.until_ns) for replica in nodes(run, "replica")}
    return {"larger": final == 48, "increments": final == 73, "added": final == 88}


def clock_skew(run):
    sites = ("site-0", "site-1")
    writes = [
        (event.at_ns / 1e9, versions[0]["value"], versions[0]["stamp_ns"] / 1e9)
        for site in sites
        for event, versions in changes(run, site, "versions")
        if event.kind == "set_value"
    ]
    assert writes == [(25, 18, 325), (40, 24, 40)] and _temperatures(run, "cloud-0", run.pause_ns) == {24}
    final = [_temperatures(run, node, run.until_ns) for node in (*sites, "cloud-0")]
    return {"earlier": final == [{18}] * 3, "later": final == [{24}] * 3, "split": final[:2] == [{18}, {24}]}
