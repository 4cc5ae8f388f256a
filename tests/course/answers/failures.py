"""What the runs show for the chapter "Failures and fault tolerance"."""

import numpy as np

from simulator.engine.clock import MS, S
from tests.course.traffic import Requests, mean_latency_ms, near, node, operations, queues, requests, samples, total


def crash_failure(run):
    failed = Requests.of(run).failed
    held, new = failed.where(failed.outcome == "crashed"), failed.where(failed.outcome == "refused")
    assert set(failed.server) == {"server-3"} and (len(held), len(new), len(failed)) == (6, 17, 23)
    assert failed.done_ns.min() >= run.pause_ns
    last_ns = new.sent_ns.max()
    return {"held": len(new) == 0, "both": len(held) > 0 and 26 * S < last_ns < 27 * S, "share": last_ns > 28 * S}


def timeout(run):
    rows = Requests.of(run)
    finished = rows.where((rows.depart_ns > run.pause_ns) & (rows.depart_ns <= run.until_ns))
    assert near(sum(queues(run, 25)), 700) and near(len(finished), 1000)
    assert near(np.median(finished.start_ns - finished.at_server_ns), 3 * S, 0.15)
    busy, in_time = samples(run, "busy").mean(), total(run, "ok")
    return {"wasted": busy == 20 and in_time == 0, "skip": in_time > 0, "idle": busy < 10}


def grey_failure(run):
    sent = requests(run)
    there, late = sent.to("server-3"), sent.during(25, 30)
    assert total(run, "failed", 0, 15) == 0 and near(len(there) / 15, 23) and near(len(there.failed), 350)
    assert set(there.outcome) == {"timeout", "rejected"}
    stays = near(len(late.to("server-3")) / len(late), 0.1)
    return {"moved": not stays, "slow": stays and len(there.ok) > len(there) / 2, "fail": stays and len(there.ok) == 0}


def single_point_of_failure(run):
    assert total(run, "failed", 0, 6) == 0
    assert [node(run, f"{name}-0", 8)["state"] for name in ("web", "orders", "stock", "database")] == ["up", "up", "up", "down"]
    share = np.mean([row["outcome"] == "fail" for row in operations(run)])
    return {"none": share < 0.1, "quarter": near(share, 0.25, 0.5), "all": share == 1}


def fault_tolerance(run):
    rows = operations(run)
    assert near(mean_latency_ms(operations(run, 1, 3.9)), 40, 0.15) and node(run, "server-0", 5)["state"] == "down"
    slow = [row for row in rows if row["completed_ns"] - row["invoked_ns"] > 100 * MS]
    assert len(slow) == 2 and near(mean_latency_ms(slow), 260)
    served = all(row["outcome"] == "ok" and row["completed_ns"] < 6 * S for row in rows)
    return {"delayed": served and slow, "same": served and not slow, "stop": all(row["completed_ns"] > 8 * S for row in rows)}
