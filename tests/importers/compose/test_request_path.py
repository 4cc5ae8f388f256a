"""An imported Compose file has the file's components, takes requests where the file publishes ports, and is not overloaded."""

import pytest

from tests.importers.compose.diagrams import Imported, calls, compose
from tests.importers.logs.reading import shared

pytestmark = pytest.mark.slow

DB = "db: {image: postgres}"
SHOP = "shop: {image: shop, ports: ['80:80'], depends_on: [db]}"


@pytest.mark.parametrize(
    ("ports", "entries"),
    [
        ("['8080:80']", "a"),
        ("['0.0.0.0:8080:80/tcp']", "a"),
        ("[{target: 80, published: 8080}]", "a"),
        ("['${PORT}:80']", "a"),
        ("['[::]:80:80']", "a"),
        ("[80]", "a"),
        ("['127.0.0.1:80:80']", "a"),
        ("['53:53/udp']", "ab"),
        ("[]", "ab"),
    ],
)
def test_clients_call_the_services_that_publish_ports(ports, entries):
    found = compose(f"a: {{image: a, ports: {ports}}}", "b: {image: b}", "db: {image: postgres, ports: ['5432:5432']}")
    assert [part for part, _endpoint in found.requests] == list(entries)


@pytest.mark.parametrize("ports", ["[9090]", "['127.0.0.1:9229:9229']", "[{target: 80}]"])
def test_a_debugging_port_does_not_compete_with_a_public_one(ports):
    assert compose(SHOP, DB, f"tool: {{image: tool, ports: {ports}}}").requests == [("shop", "")]


def test_a_service_behind_a_proxy_gets_its_requests_from_it():
    assert compose("edge: {image: nginx, ports: ['443:443'], depends_on: [shop, db]}", SHOP, DB).calls == calls(
        "clients>edge edge>shop shop>db"
    )


@pytest.mark.parametrize(
    "job",
    [
        "migrate: {image: shop}",
        "once: {image: shop, command: [./manage, migrate]}",
        "once: {image: shop, restart: 'no'}",
        "once: {image: shop, deploy: {mode: replicated-job}}",
        "timer: {image: shop, command: crond -f}",
        "timer: {image: shop, command: celery -A shop beat}",
        "init-db: {image: postgres, command: psql -h db}",
        "schema: {image: flyway/flyway}",
    ],
)
def test_jobs_are_omitted(job):
    found = compose(SHOP, DB, job)
    assert set(found.parts) == {"clients", "shop", "db"} and f"on a schedule: {job.partition(':')[0]}." in found.text


@pytest.mark.parametrize(
    "server",
    [
        "api: {image: a, command: sh -c './manage migrate && gunicorn shop'}",
        "api: {image: a, command: serve --migrate}",
        "api: {image: a, restart: 'no'}",
        "api: {image: a, command: gunicorn --worker-class gevent}",
    ],
)
def test_a_server_is_not_taken_for_a_job_or_worker(server):
    assert "web>api" in compose("web: {image: web, ports: ['80:80'], depends_on: [api]}", server).calls


def test_whoever_waits_for_a_job_inherits_its_dependencies():
    done = "{condition: service_completed_successfully}"
    found = compose(
        f"shop: {{image: shop, depends_on: {{a: {done}}}}}",
        f"a: {{image: shop, depends_on: {{b: {done}}}}}",
        "b: {image: shop, depends_on: [db]}",
        DB,
    )
    assert found.calls == calls("clients>shop shop>db")


def traefik(*rules, command="--providers.docker"):
    return compose(
        f"edge: {{image: traefik, ports: ['80:80'], command: {command}}}",
        *(f"{name}: {{image: {name}, labels: {{'traefik.{label}': '{rule}'}}}}" for name, (label, rule) in zip("ab", rules, strict=True)),
    )


@pytest.mark.parametrize(
    ("first", "second", "routes"),
    [
        ("Host(`x`)", "Host(`x`) && PathPrefix(`/Api`)", [("/", "a"), ("/Api", "b")]),
        ("Host(`x`) || Host(`www.x`)", "Host(`y`)", [("x/", "a"), ("y/", "b")]),
        ("PathPrefix(`/a`, `/b`)", "Path(`/c`) || Path(`/d`)", [("/a", "a"), ("/b", "a"), ("/c", "b"), ("/d", "b")]),
        ("Host(`x`) && !PathPrefix(`/api`)", 'PathPrefix("/api")', [("/", "a"), ("/api", "b")]),
        ("Host:x", "Host:x;PathPrefixStrip:/api", [("/", "a"), ("/api", "b")]),
    ],
)
def test_traefik_rules_become_routes(first, second, routes):
    label = "frontend.rule" if first.startswith("Host:") else "http.routers.r.rule"
    found = traefik((label, first), (label, second))
    assert [route[:2] for route in found.routes("edge")] == routes and found.requests == [("edge", path) for path, _target in routes]
    answered = {part["name"]: part["answered"] for part in found.run()["parts"]}
    assert answered["a"] == pytest.approx(answered["edge"] / 2, rel=0.25)


def test_traefik_may_require_the_enable_label():
    found = traefik(("enable", "true"), ("http.routers.b.rule", "Host(`b`)"), command="--providers.docker.exposedByDefault=false")
    assert found.calls == calls("clients>edge edge>a")


def test_a_cache_is_for_the_database_behind_its_pool():
    found = compose(
        "web: {image: web, depends_on: [files, memcached, pool]}",
        "files: {image: minio/minio}",
        "memcached: {image: memcached}",
        "pool: {image: bitnami/pgbouncer, depends_on: [db], ports: ['6432:6432']}",
        DB,
        "meta: {image: supabase/postgres-meta}",
    )
    assert [(step["part"], step.get("cache")) for step in found.steps("web")] == [("files", None), ("pool", "memcached")]
    assert found.parts["meta"]["kind"] == "service" and "clients>pool" not in found.calls
    answered = {part["name"]: part["answered"] for part in found.run()["parts"]}
    assert answered["db"] == pytest.approx(0.2 * answered["web"], rel=0.5)


def test_redis_between_a_service_and_a_worker_is_a_queue():
    found = compose(
        "web: {image: a, ports: ['80:80'], depends_on: [redis, tasks]}",
        "redis: {image: redis}",
        DB,
        "tasks: {image: a, command: celery -A shop worker, depends_on: [redis, db]}",
    )
    assert found.calls == calls("clients>web web>redis redis>tasks tasks>db") and "task queues" in found.text


def test_guessed_calls_are_listed():
    found = compose("edge: {image: nginx, ports: ['80:80']}", "orders: {image: a}", "orders-db: {image: mysql}", "users: {image: b}")
    assert found.calls == calls("clients>edge edge>orders edge>users orders>orders-db")
    assert "orders → orders-db, edge → orders, edge → users." in found.text and "routes" in found.parts["edge"]["guessed"]


def test_only_what_the_file_does_not_state_is_marked_as_guessed():
    found = compose(
        "Web App: {image: a, cpus: 0.5, mem_limit: 256m, depends_on: [数据库]}",
        "数据库: {image: mysql, deploy: {resources: {reservations: {cpus: '0.25'}}}}",
    )
    assert {name: part["guessed"] for name, part in found.parts.items()} == {
        "clients": ["arrivals"],
        "Web App": ["endpoints", "call_mb"],
        "数据库": ["cores", "read", "write"],
    }
    assert (found.parts["Web App"]["memory_mb"], found.parts["数据库"]["read"]["mean_ms"]) == (256, 1)


def layered(width, depth):
    return [
        f"s{layer}x{at}: {{image: a, depends_on: [{', '.join(f's{layer + 1}x{to}' for to in range(width))}]}}"
        for layer in range(depth)
        for at in range(width)
    ]


DEMANDING = {
    "slow consumers": [
        "web: {image: a, depends_on: [mq]}",
        "mq: {image: kafka}",
        "db: {image: mysql, cpus: 0.02, scale: 3}",
        *(f"consumer{at}: {{image: a, cpus: 0.05, depends_on: [mq, db]}}" for at in range(8)),
    ],
    "consumers that produce": [
        "web: {image: a, depends_on: [api]}",
        "api: {image: a, depends_on: [mq]}",
        "mq: {image: nats}",
        "worker: {image: a, depends_on: [mq, api]}",
    ],
    "tiny limits": ["web: {image: a, cpus: 0.01, depends_on: [api]}", "api: {image: a, cpus: 0.01, mem_limit: 6m}"],
    "broker without consumer": ["web: {image: a, depends_on: [mq]}", "mq: {image: rabbitmq}"],
    "layers": layered(4, 10),
}


@pytest.mark.proof_rows("layers", "opentelemetry-demo-shop.yaml")
@pytest.mark.parametrize(
    "case", [*DEMANDING, "hotel-reservation.yml", "opentelemetry-demo-shop.yaml", "social-network.yml", "voting-app.yml"]
)
def test_an_import_sustains_its_load(case):
    found = compose(*DEMANDING[case]) if case in DEMANDING else Imported(shared(f"samples/compose/{case}"))
    summary = found.run(duration_s=4 * found.document["duration_s"])
    assert summary["stable"] and summary["operations"]["fail"] == 0 and summary["operations"]["ok"] > 1000
    assert max(part["utilisation"] or 0 for part in summary["parts"]) < 0.6
    assert case not in DEMANDING or set(found.parts) == {"clients", *(service.partition(":")[0] for service in DEMANDING[case])}
