"""`travel`: asynchronous Python with a parallel fan-out, limited by the connections of an HTTP client."""

from tests.validation.services.cases import BASELINE, Bottleneck, Case, Flush, Instances, Kill, Pool, Retries, Slower, System
from tests.validation.services.rig.stack import CACHE, DATABASE, Stack


def start(stack: Stack) -> None:
    stack.postgresql()
    stack.redis(reads_per_s=stack.system.rate_per_s * stack.case.load, ttl_s=300)
    for service in ("flights", "hotels", "search"):
        stack.uvicorn(service)


def slowdown(component: str, callee: str, attempts: int) -> tuple[Slower, Retries]:
    return Slower(component, 5, from_s=10, until_s=20), Retries("search", callee, 1, attempts)


CASES = (
    Case(BASELINE, "As traced", seconds=180, runs=1),
    Case("load-1.5", "Load ×1.5", load=1.5, seconds=90, runs=5),
    Case("load-1.8", "Load ×1.8", load=1.8, seconds=90, runs=5),
    Case("overload", "Load ×2.3", load=2.3, seconds=50, overloaded=True),
    Case("overload-impatient", "Load ×2.3, client timeout 1 s", load=2.3, seconds=50, overloaded=True, client_timeout_s=1),
    Case("flights-slower", "`flights` 1.5× slower", (Slower("flights", 1.5),), seconds=70),
    Case("connections-doubled", "Connections to `flights` doubled, load ×1.8", (Pool("search", "flights", 12),), load=1.8),
    Case("pool-halved", "Database pools halved", (Pool("hotels", DATABASE, 1),), seconds=70),
    Case("hotels-killed", "One `hotels` killed", (Kill("hotels"),), seconds=70),
    Case("cache-flushed", "Cache flushed every 15 s", (Flush(CACHE, 15),)),
    Case("retry-3", "Database slowdown, 3 attempts", slowdown(DATABASE, "hotels", 3), seconds=65),
    Case("retry-1", "Database slowdown, 1 attempt", slowdown(DATABASE, "hotels", 1), seconds=65),
    Case("flights-retry-3", "`flights` slowdown, 3 attempts", slowdown("flights", "flights", 3), seconds=65),
)
SYSTEM = System(
    name="travel",
    description=(
        "FastAPI on uvicorn. `search` calls `flights` and `hotels` in parallel, two instances each. aiohttp allows it 6 connections "
        "to `flights`. Each `hotels` has an asyncpg pool of 2 and cache-aside on Redis. Work is sleep. "
        "That pool does not serve its queue in order, which lengthens the tail where it is busy."
    ),
    start=start,
    rate_per_s=12,
    mix=("trips",),
    slo_ms=1200,
    setup=(Instances("flights", 2), Instances("hotels", 2), Pool("search", "flights", 6), Pool("hotels", DATABASE, 2)),
    bottleneck=Bottleneck("flights", confirmed_by="connections-doubled", caller="search"),
    cases=CASES,
    core_share=0.17,
)
