"""The inputs of the features. Each function takes a size and a seed, and returns a file's content."""

import json
from base64 import b64encode
from collections.abc import Callable
from datetime import UTC, datetime
from io import BytesIO
from pathlib import Path
from random import Random

import yaml
from google.protobuf.json_format import ParseDict
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest

from simulator.importers import proxies
from simulator.inputs.simulation_inputs import Options, combined
from simulator.judges.telling import jepsen
from tests.importers.kubernetes.written import ingress, service, workload
from tests.importers.proxies.large_files import make_caddyfile, make_envoy, make_nginx
from tests.importers.traces import written
from tests.importers.traces.written import Piece
from tests.judges.consistency import stores as registers
from tests.judges.delivery.logs import Log
from tests.judges.transactions import stores as databases

BEGIN_S = 1_797_240_600
SERVERS = 6
ROUTES_A_POOL = 3
CALLS = {"shop": ("cart", "search"), "cart": ("stock", "price"), "search": ("index",), "price": ("tax",)}


def write_pool(rate_per_s: int, seed: int, **config: object) -> str:
    """Six servers that are 60 % busy at any rate."""
    traffic = {
        "arrivals": {"law": "poisson", "rate_per_s": rate_per_s},
        "service": {"law": "exponential", "mean_ms": 600 * SERVERS / rate_per_s},
    }
    pool = {"servers": [{"count": SERVERS}], "strategy": {"name": "round_robin"}}
    return _write_scenario(seed, "load_balancer", 60, traffic | pool | config)


def write_uneven_pool(rate_per_s: int, seed: int) -> str:
    """One of the servers cannot keep up."""
    return write_pool(rate_per_s, seed, servers=[{"count": SERVERS - 1}, {"count": 1, "speed": 0.4}])


def write_sweep(configurations: int, seed: int) -> str:
    """The request for an experiment."""
    axis = {"path": "arrivals.rate_per_s", "values": [5 + step / 10 for step in range(configurations)]}
    return json.dumps({"document": json.loads(write_pool(20, seed)), "axes": [axis]})


def write_pools(pools: int, seed: int) -> str:
    """The scenario of an NGINX configuration."""
    setup = proxies.read(BytesIO(write_nginx(pools, seed).encode()), "nginx.conf")
    return json.dumps(combined(Options(), None, None, setup).document.document() | {"seed": seed})


def write_diagram(rate_per_s: int, seed: int) -> str:
    """A web shop of six components that are equally busy at any rate."""
    shop = json.loads((Path(__file__).parents[1] / "_web_shop.json").read_text(), object_hook=lambda part: _at_rate(part, rate_per_s))
    return json.dumps(shop | {"seed": seed})


def write_raft(duration_s: int, seed: int) -> str:
    return _write_scenario(seed, "raft", duration_s, {"clients": 4})


def write_faulty_raft(duration_s: int, seed: int) -> str:
    return _write_scenario(seed, "raft", duration_s, {"nemesis": {"rate_per_s": 1}})


def write_store(duration_s: int, seed: int) -> str:
    return _write_scenario(seed, "replicated_store", duration_s, {})


def write_access_log(lines: int, seed: int) -> str:
    def write(end_s: float, took_s: float, server: int, path: str) -> str:
        stamp = datetime.fromtimestamp(end_s, UTC).strftime("%d/%b/%Y:%H:%M:%S +0000")
        return f'10.0.9.{len(path)} - - [{stamp}] "GET {path} HTTP/1.1" 200 512 "-" "Mozilla/5.0" {took_s:.3f} 10.0.1.{server}:80\n'

    return "".join(write(*request) for request in _serve(lines, seed))


def write_json_log(lines: int, seed: int) -> str:
    def write(end_s: float, took_s: float, server: int, path: str) -> str:
        stamp = datetime.fromtimestamp(end_s, UTC).isoformat(timespec="milliseconds")
        fields = {"time": stamp, "path": path, "status": 200, "request_time": round(took_s, 3), "upstream_addr": f"10.0.1.{server}:80"}
        return json.dumps(fields) + "\n"

    return "".join(write(*request) for request in _serve(lines, seed))


def write_csv_log(lines: int, seed: int) -> str:
    rows = (f"{end_s - took_s:.3f},{took_s * 1000:.1f},web-{server},{path},200\n" for end_s, took_s, server, path in _serve(lines, seed))
    return "timestamp,duration_ms,server,path,status\n" + "".join(rows)


def write_nginx(pools: int, _seed: int) -> str:
    return make_nginx(pools, ROUTES_A_POOL * pools)


def write_nginx_without_retries(pools: int, seed: int) -> str:
    """Every pool needs a fix: a crashed server keeps getting requests."""
    text = write_nginx(pools, seed).replace("/r", "/r/")  # a patch quotes no word that could be a password, such as r100
    return text.replace(":80;", ":80 max_fails=0;").replace("http {", "http {\n  proxy_next_upstream_tries 1;")


def write_haproxy(pools: int, _seed: int) -> str:
    rules = "".join(f"  use_backend p{route % pools} if {{ path_beg /r{route}/ }}\n" for route in range(ROUTES_A_POOL * pools))
    backends = "".join(f"backend p{pool}\n  server a a{pool}:80 check\n  server b b{pool}:80 check\n" for pool in range(pools))
    return f"defaults\n  mode http\n  timeout server 30s\nfrontend web\n  bind :80\n{rules}{backends}"


def write_envoy(pools: int, _seed: int) -> str:
    return make_envoy(pools, ROUTES_A_POOL * pools)


def write_caddyfile(pools: int, _seed: int) -> str:
    return make_caddyfile(pools, ROUTES_A_POOL * pools)


def write_traefik(pools: int, _seed: int) -> str:
    routers = {f"r{route}": {"rule": f"PathPrefix(`/r{route}/`)", "service": f"p{route % pools}"} for route in range(ROUTES_A_POOL * pools)}
    services = {f"p{pool}": {"loadBalancer": {"servers": [{"url": f"http://{host}{pool}:80"} for host in "ab"]}} for pool in range(pools)}
    return yaml.safe_dump({"http": {"routers": routers, "services": services}})


def write_compose(count: int, seed: int) -> str:
    services = {name: {"image": f"example/{name}", "environment": addresses} for name, addresses in _connect(count, seed).items()}
    services["app0"]["ports"] = ["80:80"]
    return yaml.safe_dump({"services": services})


def write_manifests(count: int, seed: int) -> str:
    objects = [made for name, addresses in _connect(count, seed).items() for made in (workload(name, addresses), service(name))]
    return yaml.safe_dump_all([ingress("entry", "app0"), *objects])


def write_jaeger(traces: int, seed: int) -> str:
    def tag(span: dict) -> dict:
        return {"tags": span["tags"] + [{"key": key, "value": value} for key, value in _describe(span["operationName"]).items()]}

    return _change_spans(written.jaeger(_trace(traces, seed)), "operationName", tag)


def write_zipkin(traces: int, seed: int) -> str:
    return _change_spans(written.zipkin(_trace(traces, seed)), "traceId", lambda span: {"tags": _describe(span["name"])})


def write_otlp(traces: int, seed: int) -> str:
    def tag(span: dict) -> dict:
        return {"attributes": [{"key": key, "value": {"stringValue": value}} for key, value in _describe(span["name"]).items()]}

    return _change_spans(written.otlp(_trace(traces, seed)), "traceId", tag)


def write_protobuf(traces: int, seed: int) -> bytes:
    def encode_ids(span: dict) -> dict:
        return {name: b64encode(bytes.fromhex(text)).decode() for name, text in span.items() if name.endswith("Id")}

    requests = map(json.loads, _change_spans(write_otlp(traces, seed), "traceId", encode_ids).splitlines())
    return b"".join(ParseDict(request, ExportTraceServiceRequest()).SerializeToString() for request in requests)


def write_register_history(operations: int, seed: int, store: type = registers.Register) -> str:
    made = registers.history(seed, operations, clients=8, keys="xyz", store=store, lost=0.002, cas=0.1)
    return "".join(jepsen.edn_lines(_as_row(operation) for operation in made.operations))


def write_stale_history(operations: int, seed: int) -> str:
    return write_register_history(operations, seed, registers.Stale)


def write_transactions(count: int, seed: int) -> str:
    entries = databases.entries(seed, databases.Snapshots, transactions=count, processes=5, keys=6, lost=0.01, most=16)
    return "".join(json.dumps(entry) + "\n" for entry in entries)


def write_kafka_history(operations: int, seed: int) -> str:
    log = Log(seed)
    log.history(operations)
    return "".join(jepsen.edn_lines(log.rows))


def _write_scenario(seed: int, system: str, duration_s: int, config: dict) -> str:
    return json.dumps(
        {"format": "distviz-scenario/1", "system": system, "title": "Benchmark", "seed": seed, "duration_s": duration_s, "config": config}
    )


def _at_rate(part: dict, rate_per_s: int) -> dict:
    if "rate_per_s" in part:
        return part | {"rate_per_s": rate_per_s}
    if "mean_ms" in part:
        return part | {"mean_ms": part["mean_ms"] * 400 / rate_per_s}
    return part


def _serve(count: int, seed: int) -> list[tuple[float, float, int, str]]:
    """The end, duration, server and path of requests that round robin spreads over servers with one worker, in the order of a log."""
    random, now_s, free_s, served = Random(seed), BEGIN_S, [0.0] * SERVERS, []
    for number in range(count):
        now_s += random.expovariate(60)
        server = number % SERVERS
        free_s[server] = max(now_s, free_s[server]) + random.expovariate(20)
        path = random.choice(("/", "/items?page={}", "/static/app.js", "/orders/{}")).format(random.randrange(5000))
        served.append((free_s[server], free_s[server] - now_s, server + 1, path))
    return sorted(served)


def _connect(count: int, seed: int) -> dict[str, dict[str, str]]:
    """The environment variables of services that call each other as a random tree."""
    random, services = Random(seed), {f"app{number}": {"LOG_LEVEL": "info"} for number in range(count)}
    for number in range(1, count):
        services[f"app{random.randrange(number // 3 + 1)}"][f"APP{number}_URL"] = f"http://app{number}:80"
    return services


def _trace(count: int, seed: int) -> list[Piece]:
    random, now_us, roots = Random(seed), 0, []

    def serve(name: str, start_us: int) -> Piece:
        span = Piece(name, f"GET /{name}", start_us, start_us + 200 + int(random.expovariate(1 / 2000)), "server")
        for callee in CALLS.get(name, ()):
            if random.random() < 0.8:
                served = serve(callee, span.end + 150)
                span.children.append(Piece(name, served.name, span.end, served.end + 150, "client", children=[served]))
                span.end = served.end + 250
        return span

    for _ in range(count):
        now_us += int(random.expovariate(1 / 50_000))
        roots.append(serve("shop", now_us))
    return written.numbered(*roots)


def _describe(operation: str) -> dict[str, str]:
    """The attributes of a span."""
    method, route = operation.split()
    return {"http.method": method, "http.route": route, "http.status_code": "200", "net.peer.name": route[1:], "thread.name": "main"}


def _change_spans(text: str, sign: str, change: Callable[[dict], dict]) -> str:
    """Update each object that has the key `sign`, in JSON Lines."""
    lines = (json.loads(line, object_hook=lambda found: found | change(found) if sign in found else found) for line in text.splitlines())
    return "".join(json.dumps(line) + "\n" for line in lines)


def _as_row(operation: object) -> dict:
    row = {name: getattr(operation, name) for name in ("id", "client", "f", "key", "value", "result", "outcome")}
    is_open = operation.ends is None
    return row | {"invoked_ns": operation.begins, "completed_ns": operation.ends} | ({"outcome": "open"} if is_open else {})
