"""The two tables: a proxy's configuration file, the strategies that it is run with, the pool behind it and the SLO."""

from collections.abc import Mapping
from dataclasses import dataclass

from tests.validation.setups import CONFIG_NAMES, HOST

SERVERS = 6
WORKERS = 2
MEAN_WORK_S = 0.25
RATE_PER_S = 34.0
CLIENTS = 10_000
SLO = {"percentile": 0.99, "below_ms": 2000, "failure_share": 0.01}
TESTS = ("none", "crash", "unreachable", "hang", "slow", "errors", "deploy", "spike")
OWN = "own"

NGINX = """daemon off;
worker_processes 2;
pid nginx.pid;
error_log error.log crit;
events {{ worker_connections 1024; }}
http {{
    client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
    access_log off;
    upstream shop {{
        zone shop 64k;
        {balance}
{servers}
    }}
    server {{
        listen {address};
        location / {{
            proxy_pass http://shop;
            proxy_set_header Host $host;
            proxy_connect_timeout 1s;
            proxy_read_timeout 3s;
            proxy_next_upstream error timeout http_502 http_503;
            proxy_next_upstream_tries 3;
        }}
    }}
}}
"""
HAPROXY = """global
    maxconn 1000
    nbthread 2
defaults
    mode http
    timeout connect 1s
    timeout client 30s
    timeout server 3s
    retries 2
    option redispatch
frontend web
    bind {address}
    default_backend shop
backend shop
    {balance}
    option httpchk GET /health
    default-server check inter 1s fall 3 rise 2
{servers}
"""
FILES = {"nginx": NGINX, "haproxy": HAPROXY}
SERVER_LINES = {"nginx": "        server {address} max_fails=2 fail_timeout=5s;", "haproxy": "    server app{number} {address}"}


@dataclass(frozen=True)
class Table:
    """directives: by the key of a row in the product's table. That of OWN is in the file that the product imports."""

    name: str
    proxy: str
    directives: Mapping[str, str]

    @property
    def config_name(self) -> str:
        return CONFIG_NAMES[self.proxy]

    def write_config(self, row: str, port: int) -> str:
        """The file with the strategy of this row. The proxy listens on `port`, its servers on the following ports."""
        line = SERVER_LINES[self.proxy]
        servers = [line.format(number=number, address=f"{HOST}:{port + 1 + number}") for number in range(SERVERS)]
        return FILES[self.proxy].format(address=f"{HOST}:{port}", balance=self.directives[row], servers="\n".join(servers))


_NGINX_ROWS = {
    OWN: "",
    "least_connections": "least_conn;",
    "power_of_two": "random two least_conn;",
    "random": "random;",
    "ring_hash": "hash $remote_addr consistent;",
}
_HAPROXY_ROWS = {
    OWN: "balance roundrobin",
    "least_connections": "balance leastconn",
    "power_of_two": "balance random(2)",
    "random": "balance random(1)",
    "ring_hash": "balance source\n    hash-type consistent",
}
TABLES = {table.name: table for table in (Table("stress-nginx", "nginx", _NGINX_ROWS), Table("stress-haproxy", "haproxy", _HAPROXY_ROWS))}
