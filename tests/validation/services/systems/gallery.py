"""`gallery`: limited by CPU, because the workers of its renderer share one core."""

from tests.validation.services.cases import BASELINE, Bottleneck, Case, Pool, Retries, Slower, System, Workers
from tests.validation.services.rig.stack import DATABASE, Stack


def start(stack: Stack) -> None:
    stack.postgresql()
    stack.gunicorn("renderer", "--workers", stack.workers["renderer"], last_core=True)
    stack.gunicorn("web", "--threads", 128)


def slowdown(attempts: int) -> tuple[Slower, Retries]:
    return Slower("renderer", 4, from_s=10, until_s=20), Retries("web", "renderer", 1, attempts)


CASES = (
    Case(BASELINE, "As traced", seconds=180, runs=1),
    Case("load-1.5", "Load ×1.5", load=1.5, seconds=70),
    Case("load-1.8", "Load ×1.8", load=1.8, seconds=70),
    Case("overload", "Load ×2.4", load=2.4, seconds=50, overloaded=True),
    Case("overload-impatient", "Load ×2.4, client timeout 1 s", load=2.4, seconds=50, overloaded=True, client_timeout_s=1),
    Case("more-work", "Rendering 1.4× slower", (Slower("renderer", 1.4),), seconds=70),
    Case("less-work", "Rendering 2× faster, load ×1.8", (Slower("renderer", 0.5),), load=1.8, seconds=50),
    Case("workers-doubled", "Workers doubled, load ×1.5", (Workers("renderer", 8),), load=1.5, seconds=70),
    Case("workers-halved", "Workers halved", (Workers("renderer", 2),), seconds=70),
    Case("db-3x-slower", "Database 3× slower", (Slower(DATABASE, 3),)),
    Case("retry-3", "Renderer slowdown, 3 attempts", slowdown(3), seconds=65),
    Case("retry-1", "Renderer slowdown, 1 attempt", slowdown(1), seconds=65),
)
SYSTEM = System(
    name="gallery",
    description=(
        "Flask on gunicorn. `web` queries PostgreSQL, then calls `renderer`, whose 4 worker processes share one core and "
        "compute for 23 ms a request on average."
    ),
    start=start,
    rate_per_s=20,
    mix=("thumbnail", "thumbnail", "thumbnail", "thumbnail", "poster"),
    slo_ms=500,
    setup=(Workers("renderer", 4), Pool("web", DATABASE, 16)),
    bottleneck=Bottleneck("renderer", confirmed_by="less-work"),
    cases=CASES,
    core_share=0.1,
    needs_own_core=True,
)
