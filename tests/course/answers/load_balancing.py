"""What the runs show for the chapter "Load balancing"."""

import numpy as np

from tests.course.traffic import Requests, near, node, queues, requests, total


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
    return {"no": not keeps_up, "yes": keeps_up and 0.1 < share < 0.5, "idle": share <= 0.1}


def tail_latency(steady, pausing):
    before, after = ([requests(run).latency_ms(percentile) for percentile in (50, 99)] for run in (steady, pausing))
    assert all(map(near, [*before, *after], [10, 70, 11, 200]))
    median, tail = np.divide(after, before)
    return {"little": tail < 1.2, "tail": median < 1.2 and tail > 2, "both": median > 2 and tail > 2}


def hardware_and_software_load_balancers(software, hardware):
    assert near(requests(software, 9).latency_ms(50), 1600) and near(requests(hardware, 9).latency_ms(50), 8, 0.15)
    assert len(requests(software).failed) == 0 and near(len(requests(hardware).failed) / len(requests(hardware)), 1 / 7)
    assert all(near(run.summary_at(run.until_ns)["utilisation"], 0.5) for run in (software, hardware))
    proxy, appliance = (node(run, "balancer-0", 10) for run in (software, hardware))
    return {"servers": sum(queues(software, 10)) > 50, "both": proxy["inside"] > 50 and appliance["inside"] > 50,
            "differ": proxy["inside"] > 50 and appliance["inside"] == 0 < appliance["dropped"]}
