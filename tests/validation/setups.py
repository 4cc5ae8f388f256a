"""A setup: a proxy's configuration, its servers, the traffic and the faults. Its requests regenerate from a seed."""

import random
import zlib
from dataclasses import dataclass
from itertools import accumulate
from typing import ClassVar, NamedTuple

HOST = "127.0.0.1"
MEAN_WORK_S = 0.1
PATHS = 500
CLIENTS = 300
CONFIG_NAMES = {"nginx": "nginx.conf", "haproxy": "haproxy.cfg", "caddy": "Caddyfile", "traefik": "dynamic.yml"}

COMBINED = '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"'
NGINX_LOG_FORMATS = {
    "timed": f'{COMBINED} rt=$request_time ua="$upstream_addr" urt="$upstream_response_time"',
    "msec": f'{COMBINED} rt=$request_time ua="$upstream_addr" urt="$upstream_response_time" msec=$msec',
    "no_server": f'{COMBINED} rt=$request_time urt="$upstream_response_time"',
}


@dataclass(frozen=True)
class Server:
    speed: float = 1.0
    workers: int = 1
    weight: int = 1
    options: str = ""  # appended to its line in the proxy's configuration


class Application(NamedTuple):
    """Facts about the servers that no proxy configuration reveals."""

    checks_queue: bool = False  # a health check waits behind the requests
    checks_see_errors: bool = False  # a health check fails as often as a request


PLAIN_APPLICATION = Application()


class Fault(NamedTuple):
    at_s: float
    kind: str  # crash, restart, pause, resume, unreachable or reachable
    server: int


class Errors(NamedTuple):
    """From this time on, a server responds to a share of its requests with an error status."""

    at_s: float
    server: int
    share: float
    status: int = 500
    when: str = "at_once"  # or after_work


class Request(NamedTuple):
    at_s: float
    work_s: float
    path: str
    client: str
    method: str = ""  # empty: the client draws it


@dataclass(frozen=True)
class Setup:
    counts_by_path: ClassVar[bool] = False
    name: str
    description: str
    proxy: str  # a key of CONFIG_NAMES
    balance: str  # the proxy's directive; empty for the default
    servers: tuple[Server, ...] = (Server(),) * 5
    rate: float = 40.0
    seconds: int = 75
    work: str = "exponential"
    seed: int = 1
    faults: tuple[Fault, ...] = ()
    directives: tuple[str, ...] = ()  # for NGINX's location, HAProxy's backend, Caddy's reverse_proxy or Traefik's loadBalancer
    processes: int = 1  # NGINX's worker processes, HAProxy's threads
    listen: str = ""
    skewed_paths: bool = False
    many_clients: bool = False
    log_format: str = "timed"
    runs: int = 1
    transport: tuple[str, ...] = ()  # for Caddy's transport or Traefik's forwardingTimeouts
    middleware: str = ""  # Traefik's
    errors: tuple[Errors, ...] = ()
    application: Application = PLAIN_APPLICATION
    post_share: float = 0.0

    @property
    def config_name(self) -> str:
        return CONFIG_NAMES[self.proxy]

    @property
    def queues(self) -> bool:
        """Whether requests can wait in HAProxy's queue."""
        return any("maxconn" in line for line in (*self.directives, *(server.options for server in self.servers)))

    def config(self, port: int) -> str:
        """The configuration file. The proxy listens on `port`, its servers on the following ports."""
        return {"nginx": _nginx, "haproxy": _haproxy, "caddy": _caddy, "traefik": _traefik}[self.proxy](self, port)

    def requests(self) -> list[Request]:
        """Poisson arrivals. Skewed paths follow Zipf's law; clients have addresses all over 127.0.0.0/8."""
        traffic, keys = random.Random(self.seed), random.Random(-self.seed - 1000)
        popularity = list(accumulate(1 / rank for rank in range(1, PATHS + 1)))
        clients = [f"127.{keys.randrange(1, 255)}.{keys.randrange(256)}.{keys.randrange(1, 255)}" for _ in range(CLIENTS)]
        at, requests = 0.0, []
        while at < self.seconds:
            work, item = _work(self.work, traffic), traffic.randrange(PATHS)
            if self.skewed_paths:
                item = keys.choices(range(PATHS), cum_weights=popularity)[0]
            client = keys.choice(clients) if self.many_clients else HOST
            requests.append(Request(round(at, 6), max(round(work, 6), 1e-6), f"/item/{item}", client))
            at += traffic.expovariate(self.rate)
        return requests

    def requests_csv(self) -> str:
        rows = (f"{at:.6f},{work:.6f},{path},{client}\n" for at, work, path, client, _method in self.requests())
        return "arrival_s,work_s,path,client\n" + "".join(rows)

    def fingerprint(self) -> str:
        """Changes with anything that makes a stored measurement obsolete."""
        capacities = [(server.speed, server.workers) for server in self.servers]
        text = f"{self.config(0)}{capacities}{[tuple(fault) for fault in self.faults]}{self.requests_csv()}"
        if self.errors or any(self.application) or self.post_share:  # setups without these keep their stored fingerprints
            text += f"{[tuple(errors) for errors in self.errors]}{tuple(self.application)}{self.post_share}"
        return f"{zlib.crc32(text.encode()):08x}"


def _work(distribution: str, rng: random.Random) -> float:
    if distribution == "exponential":
        return rng.expovariate(1 / MEAN_WORK_S)
    if distribution == "lognormal":
        return MEAN_WORK_S * rng.lognormvariate(-0.18, 0.6)
    if distribution == "bimodal":  # one request in ten takes eleven times as long
        return MEAN_WORK_S * (5.5 if rng.random() < 0.1 else 0.5) * rng.lognormvariate(-0.045, 0.3)
    raise ValueError(distribution)


def _nginx(setup: Setup, port: int) -> str:
    upstream = [line.strip() for line in setup.balance.split(";") if line]
    upstream += [f"server {HOST}:{port + 1 + i} weight={server.weight} {server.options}".rstrip() for i, server in enumerate(setup.servers)]
    location = ["proxy_pass http://pool", *setup.directives]
    return f"""daemon off;
worker_processes {setup.processes};
pid nginx.pid;
error_log error.log warn;
events {{ worker_connections 1024; }}
http {{
    client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
    log_format timed '{NGINX_LOG_FORMATS[setup.log_format]}';
    access_log access.log timed;
    upstream pool {{
{_indented(upstream, 8, ";")}
    }}
    server {{
        listen {f"{HOST}:{port} {setup.listen}".rstrip()};
        location / {{
{_indented(location, 12, ";")}
        }}
    }}
}}
"""


def _haproxy(setup: Setup, port: int) -> str:
    servers = [
        f"server s{i} {HOST}:{port + 1 + i} check weight {server.weight} {server.options}".rstrip()
        for i, server in enumerate(setup.servers)
    ]
    return f"""global
    log stdout format raw local0
    maxconn 1000
    nbthread {setup.processes}
defaults
    mode http
    log global
    option httplog
    timeout connect 5s
    timeout client 60s
    timeout server 60s
frontend web
    bind {HOST}:{port}
    default_backend pool
backend pool
{_indented([f"balance {setup.balance}", *setup.directives, *servers], 4, "")}
"""


def _caddy(setup: Setup, port: int) -> str:
    lines = [*([f"lb_policy {setup.balance}"] if setup.balance else []), *setup.directives]
    if setup.transport:
        lines += ["transport http {", *(f"    {line}" for line in setup.transport), "}"]
    return f"""{{
    admin off
    auto_https off
    persist_config off
}}
http://:{port} {{
    bind {HOST}
    reverse_proxy {" ".join(f"{HOST}:{port + 1 + i}" for i in range(len(setup.servers)))} {{
{_indented(lines, 8, "")}
    }}
}}
"""


def _traefik(setup: Setup, port: int) -> str:
    """The dynamic configuration. The port that Traefik listens on is an argument."""
    balancer = [*([f"strategy: {setup.balance}"] if setup.balance else []), *setup.directives, "servers:"]
    for i, server in enumerate(setup.servers):
        balancer += [f"  - url: http://{HOST}:{port + 1 + i}", f"    weight: {server.weight}"]
    router, sections = ["rule: PathPrefix(`/`)", "service: pool"], []
    if setup.middleware:
        router.append("middlewares: [guard]")
        sections += ["middlewares:", "  guard:", f"    {setup.middleware}"]
    if setup.transport:
        balancer.append("serversTransport: timed")
        sections += ["serversTransports:", "  timed:", "    forwardingTimeouts:", *(f"      {line}" for line in setup.transport)]
    return f"""http:
  routers:
    web:
{_indented(router, 6, "")}
  services:
    pool:
      loadBalancer:
{_indented(balancer, 8, "")}
{_indented(sections, 2, "")}
"""


def _indented(lines: list[str], spaces: int, end: str) -> str:
    return "\n".join(" " * spaces + line + end for line in lines)
