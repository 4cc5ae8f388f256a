"""What the runs show for the chapter "Load balancing"."""

from collections import Counter

from simulator.scenarios.content import Lane
from tests.course.actors import variant
from tests.course.traffic import near, node, queues, requests, total


def load_balancing(run):
    *fast, slow = queues(run, 20)
    assert max(queues(run, 1)) < 5 and slow > 100 and near(slow / 20, 7, 0.15)
    assert all(near(server["utilisation"], 0.5, 0.2) for server in run.summary_at(run.until_ns)["servers"][:9])
    return {"short": max(*fast, slow) < 10, "one": max(fast) < 10 < slow, "all": min(fast) > 10}


def power_of_two_choices(round_robin, two_choices):
    reference, longest = queues(round_robin, 20)[9], two_choices.summary_at(two_choices.until_ns)["servers"][9]["max_queue"]
    assert reference > 100 and near(reference / 20, 7, 0.15) and near(len(requests(two_choices).to("server-9")) / 19, 4)
    return {"same": longest > 0.8 * reference, "slower": 5 < longest <= 0.8 * reference, "short": longest <= 5}


def reverse_proxy(run):
    sent = requests(run, 3)
    forwarded = sum(server is not None for server in sent.server)
    share = forwarded / len(sent)
    assert near(len(sent) / 3, 1200) and near(forwarded / 3, 400) and near(1 - share, 2 / 3)
    keeps_up = sum(queues(run, 6)) < 20
    return {"no": not keeps_up, "yes": keeps_up and near(share, 1 / 3), "idle": share <= 0.1}


def tail_latency(steady, pausing):
    before, after = ([requests(run).latency_ms(percentile) for percentile in (50, 99)] for run in (steady, pausing))
    assert all(map(near, [*before, *after], [10, 70, 11, 200]))
    growth = after[1] / before[1]
    return {"same": growth < 1.01, "little": 1.01 <= growth < 1.2, "tail": growth > 2}


def hardware_and_software_load_balancers(software, hardware):
    assert near(node(software, "balancer-0", 10)["inside"], 830, 0.02) and near(total(hardware, "failed"), 780, 0.02)
    assert near(requests(software, 9).latency_ms(50), 1600)
    assert len(requests(software).failed) == 0 and near(len(requests(hardware).failed) / len(requests(hardware)), 1 / 7)
    assert all(near(run.summary_at(run.until_ns)["utilisation"], 0.5) for run in (software, hardware))
    proxy, appliance = (node(run, "balancer-0", 10) for run in (software, hardware))
    return {
        "servers": sum(queues(software, 10)) > 50,
        "both": proxy["inside"] > 50 and appliance["inside"] > 50,
        "differ": proxy["inside"] > 50 and appliance["inside"] == 0 < appliance["dropped"],
    }


def least_connections(run):
    sent = requests(run)
    there = sent.to("server-4")
    assert (len(sent), len(there), len(there.failed)) == (714, 365, 365)
    share = len(there) / len(sent)
    return {"none": share < 0.05, "eighth": near(share, 1 / 8, 0.3), "half": near(share, 0.5)}


def latency_aware_load_balancing(counting, timing):
    least, ewma = (len(requests(run, 0).to("server-9")) for run in (counting, timing))
    assert (least, ewma) == (109, 61) and near(requests(counting).latency_ms(99), 640) and near(requests(timing).latency_ms(99), 540)
    ratio = requests(timing).latency_ms(99) / requests(counting).latency_ms(99)
    return {"least": ratio > 1.1, "same": near(ratio, 1), "ewma": ratio < 0.9}


def sticky_sessions(run):
    sent = requests(run)
    pairs = set(zip(sent.source, sent.server, strict=True))
    assert set(Counter(server for _client, server in pairs).values()) == {2}
    assert near(max(Counter(sent.source).values()) / len(sent), 1 / 6) and near(max(Counter(sent.server).values()) / 14, 120)
    longest = [max(queues(run, t_s)) for t_s in (1, 8, 15)]
    return {"short": max(longest) < 30, "grows": longest == sorted(longest) and longest[-1] > 200, "moves": len(pairs) > 20}


def maglev(run):
    def servers(lane):
        return (dict(zip(sent.source, sent.server, strict=True)) for sent in (requests(lane, 20, 25), requests(lane, 27.5)))

    def moves(lane):
        before, after = servers(lane)
        return {before[client]: after[client] for client in before if after[client] != before[client]}

    before, after = servers(run)
    assert sorted(before.values()) == ["server-2", "server-3", "server-5", "server-7"] and list(after.values()).count("server-5") == 2
    modulo = Lane(title="Modulo", config=run.document.config | {"strategy": {"name": "source_hash"}})
    assert len(moves(variant(run, "crash-at-the-peak", modulo))) == 3
    moved = moves(run)
    return {"own": moved == {"server-3": "server-5"}, "some": len(moved) in (2, 3), "all": len(moved) == 4}


def layer_4_and_layer_7_load_balancing(layer_4, layer_7):
    assert max(queues(layer_4, 15)) > 200
    four, seven = (max(max(queues(run, t_s)) for t_s in range(1, 16)) < 10 for run in (layer_4, layer_7))
    return {"four": four and not seven, "seven": seven and not four, "both": four and seven}


def connection_pool(run):
    assert max(server["max_queue"] for server in run.summary["servers"]) <= 1
    at_servers, at_proxy = sum(queues(run, 15)), node(run, "balancer-0", 15)["pending"]
    return {"servers": at_servers > 200, "proxy": at_proxy > 200, "nowhere": at_servers + at_proxy < 50}


def hedged_request(plain, hedging):
    before, attempts = requests(plain, 0), requests(hedging, 0)
    assert near(before.latency_ms(50), 11) and near(before.latency_ms(99), 200)
    p99, load = hedging.summary_at(hedging.until_ns)["latency_ms"]["p99"], len(attempts) / len(before)
    assert near(p99, 95) and sum(attempts.attempt == 0) == len(before)
    helps = p99 < 0.6 * before.latency_ms(99)
    return {"double": helps and load > 1.5, "cheap": helps and near(load - 1, 0.1, 0.3), "useless": not helps}


def head_of_line_blocking(fifo, sharing):
    in_order, shared = requests(fifo), requests(sharing)
    assert near(in_order.latency_ms(99), 3000) and near(shared.latency_ms(99), 250)
    assert near(shared.latency_ms(100) / in_order.latency_ms(100), 2)
    ratio = shared.latency_ms(99) / in_order.latency_ms(99)
    return {"fifo": ratio > 1.1, "sharing": ratio < 0.9, "same": near(ratio, 1)}


def health_check(run):
    there = requests(run).to("server-3")
    after_s = (there.sent_ns.max() - run.pause_ns) / 1e9
    assert near(after_s, 7) and near(len(there.failed), 160)
    return {"next": after_s <= 2, "three": 5 <= after_s <= 8, "never": after_s > 12}


def outlier_ejection(run):
    failed = requests(run).failed
    assert total(run, "failed", 0, 30) == 5 and node(run, "server-4", 60)["state"] == "down"
    assert len(failed) == len(failed.during(50, 51)) == 5
    return {"none": len(failed) == 0, "few": 0 < len(failed) < 10, "many": len(failed.during(55, 60)) > 0}


def panic_threshold(run):
    assert sum(node(run, f"server-{number}", 30)["known_down"] for number in range(10)) == 6 and total(run, "failed") == 0
    used = len(set(requests(run, 26).ok.server))
    return {"healthy": used == 4, "all": used == 10, "rejected": used == 0}


def slow_start(run):
    def rates(start, end):
        return [round(len(requests(run, start, end).to(f"server-{number}")) / (end - start)) for number in range(4)]

    assert rates(42, 45) == [14, 0, 14, 14] and 0 < rates(48, 51)[1] < rates(54, 57)[1]
    other, restarted, *rest = rates(54, 57)  # centred on the middle of the window, which opens at 45.5 s
    assert [other, *rest] == [12, 12, 12]
    return {"most": near(restarted, 21), "ramp": restarted == other / 2, "full": near(restarted, other), "none": restarted == 0}


def coordinated_omission(closed_loop, open_loop):
    assert all(near(len(requests(run, 10, 20)) / 10, 160) for run in (closed_loop, open_loop))
    waiting, independent = requests(closed_loop), requests(open_loop)
    assert near(waiting.latency_ms(50), 430) and near(independent.latency_ms(50), 1700) and near(len(independent) - len(waiting), 400)
    ratios = [independent.latency_ms(percentile) / waiting.latency_ms(percentile) for percentile in (50, 99)]
    return {"closed": max(ratios) < 0.9, "open": min(ratios) > 1.1, "same": near(ratios[0], 1)}
