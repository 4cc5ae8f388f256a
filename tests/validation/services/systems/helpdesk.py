"""`helpdesk`: Node.js, held out while the importer was written."""

from tests.validation.services.cases import BASELINE, Bottleneck, Case, Flush, Instances, Kill, Pool, Retries, Slower, System
from tests.validation.services.rig.stack import CACHE, DATABASE, Stack


def start(stack: Stack) -> None:
    stack.postgresql()
    stack.redis(reads_per_s=stack.system.rate_per_s * stack.case.load, ttl_s=300)
    stack.node("auth", last_core=True)
    stack.node("tickets")
    stack.node("gateway", last_core=True)


def slowdown(attempts: int) -> tuple[Slower, Retries]:
    return Slower(DATABASE, 4, from_s=10, until_s=20), Retries("gateway", "tickets", 1, attempts)


CASES = (
    Case(BASELINE, "As traced", seconds=180, runs=1),
    Case("load-1.5", "Load ×1.5", load=1.5, seconds=70, runs=5),
    Case("load-1.8", "Load ×1.8", load=1.8, seconds=70, runs=5),
    Case("overload", "Load ×2.3", load=2.3, seconds=50, overloaded=True),
    Case("overload-impatient", "Load ×2.3, client timeout 1 s", load=2.3, seconds=50, overloaded=True, client_timeout_s=1),
    Case("db-slower", "Database 1.5× slower", (Slower(DATABASE, 1.5),), seconds=70),
    Case("pool-doubled", "Pools of `tickets` doubled, load ×1.8", (Pool("tickets", DATABASE, 4),), load=1.8, seconds=50),
    Case("tickets-added", "One `tickets` added, load ×1.8", (Instances("tickets", 4),), load=1.8),
    Case("tickets-killed", "One `tickets` killed", (Kill("tickets"),), seconds=70),
    Case("auth-slower", "`auth` 5× slower", (Slower("auth", 5),)),
    Case("cache-flushed", "Cache flushed every 15 s", (Flush(CACHE, 15),)),
    Case("retry-3", "Database slowdown, 3 attempts", slowdown(3), seconds=65),
    Case("retry-1", "Database slowdown, 1 attempt", slowdown(1), seconds=65),
)
SYSTEM = System(
    name="helpdesk",
    description=(
        "Express on Node.js. `gateway` calls `auth`, which computes on its event loop and has cache-aside on Redis, and then one of "
        "three `tickets` instances. Each has a `pg` pool of 2, for parallel queries and transactions."
    ),
    start=start,
    rate_per_s=10,
    mix=("ticket", "ticket", "ticket", "ticket", "reply"),
    slo_ms=1200,
    setup=(Instances("tickets", 3), Pool("tickets", DATABASE, 2), Pool("auth", DATABASE, 10)),
    bottleneck=Bottleneck(DATABASE, confirmed_by="pool-doubled", caller="tickets"),
    cases=CASES,
    core_share=0.12,
    runtime="node",
    shares_last_core=True,
    held_out=True,
)
