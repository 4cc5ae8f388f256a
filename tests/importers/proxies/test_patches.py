"""Patches for small files: where new lines go, which files they name, what they leave alone, and what is refused."""

import gzip
import json

import pytest
import yaml

from simulator.importers.proxies.listing import list_lines, list_notes
from simulator.importers.proxies.patching.patch import make_patch
from simulator.importers.proxies.read_back import read_back
from simulator.scenarios.document import merged
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.patching import fix_config, import_file, patch_file, refusal, run_patch, side, write_files
from tests.importers.proxies.reading import read, scenario, servers
from tests.importers.proxies.wanted_changes import FILES

pytestmark = pytest.mark.slow

LAYOUTS = {
    "nginx": (
        ("least connections", "statuses", "max_fails"),
        """
         upstream shop {  # the shop
        +\tzone shop_state 256k;
        +\tleast_conn;
        -\tserver a:80    weight=2;  # large
        +\tserver a:80    weight=2 max_fails=3 fail_timeout=5s;  # large
         \tkeepalive 8;
         }
         server {
         \tlocation / {
         \t\tproxy_pass http://shop;
        +\t\tproxy_next_upstream error timeout http_500 http_502 http_503 http_504;
        +\t\tproxy_next_upstream_tries 2;
         \t\tif ($a) {
         \t\t\treturn 403;
         \t\t}
         \t}
         }
        """,
    ),
    "nginx, blocks on one line": (
        ("least connections", "attempt timeout", "no max_fails"),
        """
        -upstream shop { server a:80; server a:80; }
        -server { location / { proxy_pass http://shop; } }
        +upstream shop { zone shop_state 256k; least_conn; server a:80 max_fails=0; server a:80 max_fails=0; }
        +server { location / { proxy_read_timeout 1500ms; proxy_pass http://shop; } }
        """,
    ),
    "nginx, FastCGI has no http_502": (
        ("statuses",),
        """
         upstream php { server a:9000; server b:9000; }
         location / {
           fastcgi_pass php;
        +  fastcgi_next_upstream error timeout http_500 http_503;
        +  fastcgi_next_upstream_tries 2;
         }
        """,
    ),
    "haproxy": (
        ("health checks", "statuses", "connect timeout"),
        """
         listen shop
           bind :8000
           mode http
           timeout server 30s
        +  option httpchk GET /healthz
        +  retries 1
        +  retry-on conn-failure empty-response response-timeout 500 502 503 504
        +  http-request disable-l7-retry unless { method GET HEAD OPTIONS PUT DELETE }
        +  timeout connect 250ms
        +  default-server check inter 1s fall 2
           server a a:80
           # The old one
        -  server b b
        +  server b b port 8000
        """,
    ),
    "haproxy, no HTTP check for a TCP service": (
        ("health checks",),
        """
         backend database
        -  server a a:5432
        +  server a a:5432 check inter 1s fall 2
        """,
    ),
    "caddy": (
        ("retries", "attempt timeout"),
        """
         :80 {
        -  reverse_proxy a:80 b:80  # both
        +  reverse_proxy a:80 b:80 {  # both
        +    lb_retries 2
        +    transport http {
        +      response_header_timeout 1500ms
        +    }
        +  }
         }
        """,
    ),
    "caddy, h2c": (
        ("more servers",),
        """
         reverse_proxy {
           to unix+h2c//run/shop.sock
        +  to h2c://192.0.2.2:8080
        +  to h2c://192.0.2.3:8080
         }
        """,
    ),
    "traefik, YAML": (
        ("health checks", "retries"),
        """
         http:
             routers:
        -        shop: {service: shop}
        +        shop: {middlewares: ["pool-retry"], service: shop}
             services:
                 shop:
                     loadBalancer:
        -                healthCheck: {path: /up}
        +                healthCheck: {interval: "1s", timeout: "1s", path: /up}
                         servers:
                             - url: http://a:80
        +    middlewares:
        +        pool-retry:
        +            retry:
        +                attempts: 3
        """,
    ),
    "traefik, TOML": (
        ("retries", "two choices", "more servers"),
        """
         [http.routers.shop]
         service = "shop"
         middlewares = [
           "pool-retry",
        +  "pool-retry2",
         ]
         [http.middlewares.pool-retry.compress]
        +
        +[http.middlewares.pool-retry2.retry]
        +attempts = 3
        +[http.services.shop.loadBalancer]
        +strategy = "p2c"
         [[http.services.shop.loadBalancer.servers]]
         url = "http://a:80"
        +[[http.services.shop.loadBalancer.servers]]
        +url = "http://192.0.2.2:80"
        +[[http.services.shop.loadBalancer.servers]]
        +url = "http://192.0.2.3:80"
        """,
    ),
    "envoy, camel case and flow style": (
        ("two choices", "circuit breaker", "connect timeout"),
        """
         clusters:
         - name: shop
        -  connectTimeout: "1s"  # generous
        -  lbPolicy: RING_HASH
        -  ringHashLbConfig:
        -    minimumRingSize: 64
        -  circuitBreakers: {thresholds: [{priority: HIGH, maxRequests: 5}]}
        +  connectTimeout: "0.25s"  # generous
        +  lbPolicy: LEAST_REQUEST
        +  circuitBreakers: {thresholds: [{priority: HIGH, maxRequests: 5}, {max_requests: 60}]}
        """,
    ),
}
NGINX = b"upstream shop {\n  server a:80;\n  server b:80;\n}\nserver {\n  location / {\n    proxy_pass http://shop;\n  }\n}\n"


@pytest.mark.parametrize("name", LAYOUTS)
def test_new_lines_follow_the_layout_of_the_file(name, tmp_path):
    remedies, diff = LAYOUTS[name]
    document, setup = import_file(side(diff, "-"))
    assert patch_file(document, fix_config(document, *remedies), setup, tmp_path).decode() == side(diff, "+")


@pytest.mark.parametrize("command", [("patch", "-p1"), ("git", "apply")], ids=" ".join)
@pytest.mark.parametrize("name", ["nginx.conf", "conf d/my site.conf", 'caf\u00e9 "1".conf'])
def test_patch_and_git_keep_the_bytes_of_a_windows_file(command, name, tmp_path):
    content = b"# caf\xe9 \x81\r\n" + NGINX.replace(b"\n", b"\r\n").replace(b"a:80;", b"a:80; # caf\xe9").rstrip()
    document, setup = import_file(content)
    (tmp_path / name).parent.mkdir(exist_ok=True)
    (tmp_path / name).write_bytes(content)
    run_patch(make_patch(document, fix_config(document, "no max_fails", "attempt timeout"), setup, name).diff, tmp_path, command)
    expected = content.replace(b":80;", b":80 max_fails=0;").replace(b"shop;", b"shop;\r\n    proxy_read_timeout 1500ms;")
    expected = expected.replace(b"shop {", b"shop {\r\n  zone shop_state 256k;")
    assert (tmp_path / name).read_bytes() == expected


INCLUDING = {
    "nginx.conf": "http {\n  include pools.conf;\n  include sites-enabled/*;\n}\n",
    "pools.conf": "upstream shop {\n  server a:80;\n}\nupstream blog {\n  server b:80;\n}\n",
    "timeouts.conf": "proxy_read_timeout 9s;\nproxy_buffering off;\n",
    "sites-enabled/all": "".join(
        f"location /{name} {{\n  include timeouts.conf;\n  proxy_pass http://{name};\n}}\n" for name in ("blog", "shop")
    ),
}


@pytest.mark.parametrize("is_dump", [False, True], ids=["on the disk", "nginx -T"])
def test_included_files_are_patched_and_a_shared_one_stays(is_dump, tmp_path):
    root = tmp_path / "nginx"
    write_files(root, INCLUDING)
    site = root / "sites-enabled/all"
    if not is_dump:
        site = site.rename(root / "available")
        (root / "sites-enabled/all").symlink_to(site)
    dump = "nginx: the syntax is ok\n" + "".join(f"# configuration file /etc/nginx/{name}:\n{text}\n" for name, text in INCLUDING.items())
    document, setup = import_file(dump if is_dump else INCLUDING["nginx.conf"], "shop", root)
    patch = make_patch(document, fix_config(document, "least connections", "attempt timeout"), setup, "nginx/nginx.conf")
    assert site.read_text() == INCLUDING["sites-enabled/all"]
    run_patch(patch.diff, root if is_dump else tmp_path)
    assert (root / "pools.conf").read_text() == INCLUDING["pools.conf"].replace("shop {", "shop {\n  zone shop_state 256k;\n  least_conn;")
    assert (root / "timeouts.conf").read_text() == INCLUDING["timeouts.conf"]
    assert site.read_text().endswith("/shop {\n  proxy_read_timeout 1500ms;\n  proxy_buffering off;\n  proxy_pass http://shop;\n}\n")
    assert "were copied" in patch.notes[0] and ["/etc/nginx" in note for note in patch.notes[1:]] == [True] * is_dump


def test_another_file_is_refused_but_edited_comments_are_not(tmp_path):
    assert "not the configuration" in refusal(NGINX.replace(b"b:80", b"b:80 weight=2"), imported=NGINX)
    assert "not the configuration" in refusal(FILES["plain"], imported=NGINX)
    document, _setup = import_file(NGINX)
    patched = patch_file(document, fix_config(document, "least connections"), read(b"# new\n\n" + NGINX), tmp_path)
    assert patched == b"# new\n\n" + NGINX.replace(b"shop {\n", b"shop {\n  zone shop_state 256k;\n  least_conn;\n")


@pytest.mark.parametrize("content", [NGINX.decode().encode("utf-16"), NGINX.replace(b"\n", b"\r"), gzip.compress(NGINX, mtime=0)])
def test_a_file_that_patch_cannot_handle_is_refused(content):
    assert "plain text file" in refusal(content)


def test_options_that_the_patched_file_would_not_give_are_refused():
    assert "exactly the simulated setup" in refusal(NGINX, lambda document: merged(document.config, {"health": {"on": True}}))
    assert "changes nothing" in refusal(NGINX, lambda document: document.config)


def test_reading_back_leaves_out_what_the_proxy_lacks():
    document, _setup = import_file(NGINX)
    lacking = {"health": {"on": True}, "retries": {"budget": 0.1}, "slow_start": {"window_ms": 1000}, "shedding": {"after_ms": 100}}
    wanted = merged(document.config, lacking | {"servers": [group | {"queue_limit": 3} for group in document.config["servers"]]})
    assert read_back(document, wanted) == document.config


@pytest.mark.parametrize("content", [NGINX.partition(b"server {")[0], 'http: {services: {a: {loadBalancer: {servers: [{url: "a"}]}}}}'])
def test_retries_cannot_be_written_without_a_route(content):
    with pytest.raises(Mistake, match="not in the file"):
        fix_config(import_file(content)[0], "retries")


@pytest.mark.parametrize("name", ["nginx", "haproxy", "envoy"])
def test_new_servers_come_last(name):
    document, _setup = import_file(FILES[name], base=scenario(servers=[{"speed": 2}, {"count": 2}, {"speed": 3}]))
    config = fix_config(document, "more servers")
    assert [group["speed"] for group in config["servers"] for _ in range(group["count"])] == [*servers(document, "speed"), 2, 2]
    assert "192.0.2.x" in list_notes(document, config)[0]


def test_envoy_in_json_stays_json_with_its_indentation(tmp_path):
    document, setup = import_file(json.dumps(yaml.safe_load(FILES["envoy"]), indent=4))
    patched = patch_file(document, fix_config(document, "round robin", "attempt timeout", "slow start"), setup, tmp_path)
    assert patched.decode() == json.dumps(json.loads(patched), indent=4)


def test_one_server_stands_for_many_that_change_alike():
    document, _setup = import_file(NGINX.replace(b"server b:80;", b"server b:80; server c:80;"))
    lines = list_lines(document, fix_config(document, "no max_fails", "attempt timeout"))
    assert [line.kind for line in lines] == ["context", "add", "remove", "add", "place", "gap", "context", "add"]


def test_lines_and_notes_for_display():
    document, _setup = import_file(NGINX + b"location /api { proxy_pass http://shop; }")
    config = fix_config(document, "least connections", "attempt timeout")
    assert list_lines(document, config) == [
        ("context", "upstream shop {"),
        ("add", "    zone shop_state 256k;"),
        ("add", "    least_conn;"),
        ("gap", ""),
        ("context", "location / {  # line 6"),
        ("add", "    proxy_read_timeout 1500ms;"),
    ]
    assert [note.split()[:2] for note in list_notes(document, config)] == [["The", "response"], ["The", "shorter"]]


@pytest.mark.parametrize(
    "text",
    [
        "backend a\n balance uri\n hash-type consistent\n hash-balance-factor 150\n server a a:80",
        "clusters: [{name: a, lb_policy: RING_HASH, common_lb_config: {consistent_hashing_lb_config: {hash_balance_factor: 150}}}]",
    ],
)
def test_the_balance_factor_is_in_percent(text):
    assert import_file(text)[0].options.strategy.balance_factor == 150
