"""`shop`: threaded and sync gunicorn workers, limited by a database connection pool."""

from tests.validation.services.cases import BASELINE, Bottleneck, Case, Flush, Instances, Kill, Pool, Retries, Slower, System
from tests.validation.services.rig.stack import CACHE, DATABASE, Stack


def start(stack: Stack) -> None:
    stack.postgresql()
    stack.redis(reads_per_s=stack.system.rate_per_s * stack.case.load / 2, ttl_s=300)
    stack.gunicorn("catalog", "--workers", 2, "--preload", instances=stack.instances["catalog"])
    stack.gunicorn("orders", "--workers", stack.instances["orders"], "--threads", 16)
    stack.gunicorn("gateway", "--threads", 128)


def pool(size: int) -> Pool:
    return Pool("orders", DATABASE, size)


def slowdown(attempts: int, budget: int = 0) -> tuple[Slower, Retries]:
    return Slower(DATABASE, 5, from_s=20, until_s=30), Retries("gateway", "orders", 1, attempts, budget)


CASES = (
    Case(BASELINE, "As traced", seconds=180, runs=1),
    Case("load-1.5", "Load ×1.5", load=1.5, seconds=150, runs=2),
    Case("load-1.8", "Load ×1.8", load=1.8, seconds=180, runs=1),
    Case("load-2.0", "Load ×2", load=2, seconds=180, runs=1),
    Case("overload", "Load ×2.6", load=2.6, seconds=50, runs=1, overloaded=True),
    Case("overload-impatient", "Load ×2.6, client timeout 1 s", load=2.6, seconds=50, runs=1, overloaded=True, client_timeout_s=1),
    Case("db-2x-slower", "Database 2× slower", (Slower(DATABASE, 2),), seconds=240, runs=1),
    Case("pool-halved", "Pool halved", (pool(2),), seconds=240, runs=1),
    Case("pool-doubled", "Pool doubled, load ×1.8", (pool(8),), load=1.8, seconds=120, runs=1),
    Case("two-processes", "Two `orders` with half the pool each, load ×1.5", (Instances("orders", 2), pool(2)), 1.5, seconds=150, runs=1),
    Case("catalog-killed", "One `catalog` killed", (Kill("catalog"),), seconds=150, runs=1, endpoint="product"),
    Case("catalog-added", "One `catalog` added, load ×1.8", (Instances("catalog", 3),), 1.8, seconds=120, runs=1, endpoint="product"),
    Case("cache-flushed", "Cache flushed every 15 s", (Flush(CACHE, 15),), seconds=150, runs=1, endpoint="product"),
    Case("cache-down", "Cache down", (Kill(CACHE),), seconds=150, runs=1, endpoint="product"),
    Case("retry-3", "Database slowdown, 3 attempts", slowdown(3), seconds=110, runs=1),
    Case("retry-2", "Database slowdown, 2 attempts", slowdown(2), seconds=110, runs=2),
    Case("retry-1", "Database slowdown, 1 attempt", slowdown(1), seconds=70, runs=1),
    Case("retry-3-budget", "Database slowdown, 3 attempts, retry budget", slowdown(3, budget=10), seconds=70, runs=1),
)
SYSTEM = System(
    name="shop",
    description=(
        "Flask on gunicorn. `gateway` calls `orders`, which has a pool of 4 connections to PostgreSQL, or one of two `catalog` "
        "instances with 2 workers each and cache-aside on Redis. Work is sleep."
    ),
    start=start,
    rate_per_s=30,
    mix=("checkout", "product"),
    slo_ms=1000,
    setup=(Instances("catalog", 2), Instances("orders", 1), pool(4)),
    bottleneck=Bottleneck(DATABASE, confirmed_by="pool-doubled", caller="orders"),
    cases=CASES,
    core_share=0.25,
    warm_up_s=10,
)
