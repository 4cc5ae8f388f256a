"""What the runs show for the questions of the chapter on serverless, edge and federated learning."""

from itertools import pairwise
from statistics import mean, median

from simulator.engine.clock import S
from tests.course.actors import changes, first_change, is_revealed, latency, learned, messages, metric, nodes, operations, revealed, variant


def _environments(run, t_ns):
    [frame] = [segment.keyframe for segment in run.segments_until(t_ns) if segment.from_ns == t_ns]
    return next(node["fields"]["environments"] for node in frame["nodes"] if node["id"] == "reports-0")


def _burst(run):
    """When the burst of traffic begins and ends."""
    start_ns, end_ns = (action.at_ns for action in run.document.actions)
    assert is_revealed(run, start_ns) and end_ns == run.until_ns and _environments(run, start_ns) == 4
    return start_ns, end_ns


def serverless(run):
    start_ns, end_ns = _burst(run)
    before, total = (metric(run.summary_at(t_ns), "cost_per_h") for t_ns in (start_ns, end_ns))
    factor = (total * end_ns - before * start_ns) / (end_ns - start_ns) / before
    assert 12 < _environments(run, end_ns) < 20
    served = all(row["outcome"] == "ok" and latency(row) < 2 * S for row in revealed(run))
    return {"overload": not served, "scales": served and 10 < factor < 15, "free": served and factor < 2}


def cold_start(run):
    start_ns, end_ns = _burst(run)
    invocations = [row for row in operations(run) if start_ns <= row["invoked_ns"] < end_ns]

    def cold(t_ns):
        summary = run.summary_at(t_ns)
        return round(metric(summary, "reports_cold") * (summary["operations"]["ok"] + summary["operations"]["open"]))

    count = cold(end_ns) - cold(start_ns)
    assert round(len(invocations), -2) == 500 and round(count / len(invocations), 2) == 0.02
    assert count == _environments(run, end_ns) - 4 == 11 and median(map(latency, invocations)) < 0.2 * S
    early = cold(start_ns + 3 * S) - cold(start_ns)
    return {"most": count > len(invocations) / 2, "none": count == 0, "few": 0 < count < len(invocations) / 10 and early > count / 2}


def edge_computing(run):
    def places(site, t_ns):
        return {state["place"] for device in nodes(run, "device") if (state := run.state(device, t_ns))["site"] == site}

    costs = run.state("device-0", run.pause_ns)["costs"]
    assert {place: round(cost["ms"] / 1000, 1) for place, cost in costs.items()} == {"device": 5, "edge": 0.7, "cloud": 0.3}
    assert run.document.config["tasks"]["data_kb"] / run.state("site-0", run.pause_ns)["uplink_kb_s"] == 2.5
    assert places("site-0", run.pause_ns) == places("site-1", run.until_ns) == {"cloud"}
    assert round(run.state("device-0", run.until_ns)["costs"]["edge"]["ms"], -2) == 700
    return {place: places("site-0", run.until_ns) == {place} for place in ("cloud", "edge", "device")}


def _arrivals(run):
    """(arrival, creation) in ns for each reading that site-0 delivers to the region after the pause."""
    return [
        (message.at_ns, message.body["message"]["payload"]["made_ns"])
        for message in messages(run, kind="Publish", src="site-0")
        if message.dst == "region-0"
        and message.body["message"]["topic"].startswith("reading/")
        and run.story.knows(message.id)
        and is_revealed(run, message.at_ns)
    ]


def internet_of_things(run):
    ages = [(arrived_ns - made_ns) / S for arrived_ns, made_ns in _arrivals(run)]
    assert round(ages[-1]) == 35 and metric(variant(run, "edge-raw-or-means", 1).summary_at(run.until_ns), "age_s") < 5
    before, after = run.summary_at(run.pause_ns), run.summary_at(run.until_ns)
    per_s = (metric(after, "made") - metric(before, "made")) * S / (run.until_ns - run.pause_ns)
    growing = all(earlier < later for earlier, later in pairwise(ages[::50]))
    return {"sampled": metric(after, "dropped"), "slower": per_s < 19, "stale": growing}


def _accuracies(run, t_ns):
    """The model's accuracy in percent: initially, and after each round that has ended."""
    return [100 * point["accuracy"] for point in run.state("server-0", t_ns)["curve"]]


def federated_learning(run):
    assert [round(percent) for percent in _accuracies(run, run.pause_ns)] == [10]
    assert round(mean(run.state(client, run.pause_ns)["examples"] for client in nodes(run, "client"))) == 67
    assert {message.kind for message in messages(run)} == {"Train", "Update"}
    [_, first], whole = _accuracies(run, run.until_ns), _accuracies(run, run.document.duration_ns)
    assert (round(first), round(whole[8])) == (84, 91)
    return {"guessing": first < 20, "partial": 20 <= first < 50, "good": first > 80}


def noisy_neighbour(run):
    def orders(start_s, end_s):
        return [row for row in operations(run, client="customers-0") if start_s * S <= row["invoked_ns"] < end_s * S]

    before, during = orders(5, 15), orders(20, 30)
    assert all(row["outcome"] == "ok" for row in before)
    assert all(round(metric(run.summary_at(15 * S), f"{name}_busy"), -1) == 10 for name in ("orders", "pictures"))
    served = [row for row in during if row["outcome"] == "ok"]
    rejected, slowdown = 1 - len(served) / len(during), mean(map(latency, served)) / mean(map(latency, before))
    assert 0.4 < rejected < 0.5 and slowdown < 1.1 and metric(run.summary_at(run.until_ns), "orders_refused") > 200
    return {"unaffected": not rejected and slowdown < 2, "throttled": rejected > 0.25, "slower": slowdown >= 2}


def will_message(run):
    crash_ns = run.document.actions[0].at_ns
    noticed_ns = first_change(run, "cloud-0", "offline", bool).at_ns
    last_ns = max(message.sent_ns for message in messages(run, src="device-4") if message.sent_ns < noticed_ns)
    assert last_ns < crash_ns < run.pause_ns and round((noticed_ns - crash_ns) / S) == 26
    assert run.state(run.state("device-4", crash_ns)["site"], run.until_ns)["wills"] == 1
    silence_s = round((noticed_ns - last_ns) / S)
    return {"at-once": noticed_ns - crash_ns < S, "missed": silence_s <= 10, "keep-alive": silence_s == 30}


def store_and_forward(run):
    down_ns, up_ns = (action.at_ns for action in run.document.actions)
    assert round((first_change(run, "site-0", "dropped", bool).at_ns - down_ns) / (60 * S)) == 9
    made = {made_ns for _, made_ns in _arrivals(run) if made_ns < up_ns}
    early = [made_ns for made_ns in made if made_ns < (down_ns + up_ns) / 2]
    lost = run.state("site-0", run.until_ns)["dropped"]
    assert (len(early), lost, round((up_ns - min(made.difference(early))) / (60 * S))) == (20, 1544, 8)
    return {"all": not lost, "newest": lost and len(early) < len(made) / 4, "oldest": lost and len(early) > len(made) / 2}


def exponential_backoff(fixed, backoff):
    assert not learned(backoff, backoff.pause_ns) and learned(backoff, S) and not learned(fixed, fixed.document.duration_ns)
    first, second = (learned(run, run.until_ns) for run in (fixed, backoff))
    return {"fixed": first, "backoff": second and not first, "neither": not first and not second}


def thundering_herd(run):
    before, after = run.summary_at(run.from_ns), run.summary_at(run.until_ns)
    assert metric(before, "connected") == metric(variant(run, "edge-everybody-reconnects", 2).summary_at(150 * S), "connected") == 1000
    assert metric(run.summary_at(91 * S), "connected") == 200
    connected = metric(after, "connected")
    return {"all": connected == 1000, "first": connected == 200, "none": connected == 0}


def non_iid_data(run):
    assert median(sum(map(bool, run.state(client, run.pause_ns)["labels"])) for client in nodes(run, "client")) == 2
    rounds = _accuracies(run, run.until_ns)[1:]
    setbacks = [(round(before), round(after)) for before, after in pairwise(rounds) if after < before]
    assert (len(rounds), round(rounds[-1]), len(setbacks)) == (20, 91, 5) and (69, 57) in setbacks
    assert metric(variant(run, "federated-first-rounds").summary, "target_round") == 5
    return {"steady": not setbacks, "stuck": max(rounds) < 30, "erratic": setbacks and rounds[-1] > 80}


def model_poisoning(run):
    honest = len(_accuracies(run, run.pause_ns)) - 1
    assert honest + 1 == run.document.config["attack"]["from_round"]
    rounds = _accuracies(run, run.until_ns)[honest:]
    assert (round(rounds[0]), round(rounds[-1]), len(rounds) - 1) == (90, 50, 6)
    drops = [after < before for before, after in pairwise(rounds)]
    return {"rises": not any(drops), "dips": any(drops) and rounds[-1] >= rounds[0], "falls": all(drops)}


def differential_privacy(run):
    epsilons = [epsilon for event, epsilon in changes(run, "server-0", "epsilon") if event.at_ns <= run.until_ns]
    final = run.state("server-0", run.until_ns)
    assert round(run.state("server-0", run.pause_ns)["epsilon"], 1) == 2.5 and final["phase"] == "spent"
    assert (len(epsilons), round(epsilons[-1], 1), round(final["accuracy"], 2)) == (19, 7.9, 0.9)
    steps = [after - before for before, after in pairwise(epsilons)]
    assert all(0 < step < epsilons[0] for step in steps)
    return {"constant": len(epsilons) == 30, "grows": 3 < len(epsilons) < 30, "linear": len(epsilons) <= 3}


def secure_aggregation(run):
    senders = {message.src for message in messages(run, kind="MaskedUpdate") if message.body["round"] == 2}
    assert senders == set(nodes(run, "client")) - {"client-3"}
    assert any(message.body["round"] == 2 for message in messages(run, kind="Shares", src="client-3"))
    assert sum(is_revealed(run, message.sent_ns) for message in messages(run, kind="Reveal")) == 9
    before, after = (run.state("server-0", t_ns)["curve"] for t_ns in (run.pause_ns, run.until_ns))
    counted = len(after) > len(before) and after[-1]["answers"] == 9
    intact = round(after[-1]["accuracy"], 2) == round(before[-1]["accuracy"], 2) == 0.86
    return {"noise": counted and not intact, "abandoned": not counted, "sum": counted and intact}
