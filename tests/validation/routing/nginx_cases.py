"""Generates NGINX configurations that mix all kinds of routing rule, and requests for them."""

import random

from simulator.importers.proxies.routing import Request, Route
from tests.validation.routing.harness import REQUESTS, Case, Network, Probe, number_lines
from tests.validation.setups import HOST

WORDS = ("api", "v1", "static", "app", "a", "ab", "users", "42", "Api", "x.php", "b.PNG", "a-b")
NAMES = ("shop.test", "*.shop.test", ".blog.test", "www.*", "www.shop.*", r"~^(?<site>\w+)\.apps\.test$", r"~^api\d*\.", "*.eu.shop.test")
HOSTS = (
    *("shop.test", "SHOP.test", "shop.test.", "a.shop.test", "a.eu.shop.test", "blog.test", "x.blog.test", "www.shop.test"),
    *("www.other.test", "www.shop.org", "api.apps.test", "app.apps.test", "api2.test", "other.test"),
)
METHODS = ("GET",) * 6 + ("POST", "POST", "HEAD", "PUT", "DELETE", "PROPFIND", "TRACE")
POOLS = ("red", "green", "blue", "grey")
REGEXES = (
    r"~ \.php$",
    r"~* \.(png|jpg)$",
    r"~ ^/users/(\d+)",
    r"~ ^/(?<first>[^/]+)/v1",
    r"~* ^/api/(.*)$",
    '~ "^/[a-z]{1,2}/"',
    "~ /a/|/ab$",
    "~ ^/(?!api)a.+/",
)
NOISE = ("//", "/./", "/x/../", "/%2e%2e/", "%2F", "/../", "/%zz/", "/%C3%A9/", "/a%20b/", "/%3F/")

_CONDITIONS = (
    "$request_method = POST",
    "$request_method !~ ^(GET|HEAD)$",
    "$host = shop.test",
    "$host ~* ^www\\.(.+)$",
    "$uri ~ ^/(a|app)/",
    "$request_uri ~* /api",
    "$arg_v = 2",
    "$args",
    "$is_old",
    '$flag = "1"',
    '$first != ""',
    "$site = api",
    "$scheme != http",
)
_OPEN_CONDITIONS = ("$http_x_beta", "$cookie_beta = 1", "$uri ~ ^/a((?!pi).)*$", "-f $request_filename")
_MAPS = r"""
map $host $by_host { hostnames; default red; .shop.test green; www.* blue; ~^api grey; }
map $uri $by_uri { default green; /API blue; ~^/a red; ~*\.png$ grey; ~^/static ""; }
map "$request_method:$by_host" $by_both { default grey; GET:green red; ~^P blue; }
map $request_uri $is_old { ~^/v1 1; ~v=1 0; ~^/app/(?<first>\w+) $first; }
map $http_x_beta $by_header { default red; 1 blue; }
split_clients $request_id $by_split { 30% green; * grey; }
"""


def generate(rng: random.Random, network: Network, is_open: bool = False) -> Case:
    """is_open: also rules that depend on headers, files or chance, and requests whose host, port or method the router is not told."""
    writer = _Writer(rng, is_open)
    names, default = rng.sample(NAMES, len(NAMES)), rng.randrange(6)
    ports = [network.listener(number) for number in range(2)]
    servers = [
        writer.write_server(f"{HOST}:{ports[number % 2 if is_open else 0]}{' default_server' * (number == default)}", names[number::4])
        for number in range(4)
    ]
    lines = [
        "daemon off; master_process off; pid nginx.pid; events {}",
        "http { access_log off; root files; uninitialized_variable_warn off;",
        *(f"{name}_temp_path {name};" for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")),
        f"merge_slashes {rng.choice(['on', 'on', 'off'])}; proxy_cache_path cache keys_zone=cache:1m;",
        *(f"upstream {pool} {{ server {network.server()}; }}" for pool in POOLS),
        _MAPS,
        *servers,
        "}",
    ]
    files = {f"files{path}": "" for path in ("/static/a", "/app/index.html", "/index.php", "/b.PNG")}
    return Case(number_lines("\n".join(lines)), [writer.draw_probe(ports) for _ in range(REQUESTS)], _label, files)


def _label(route: Route) -> str:
    return f"{route.line} {route.pool}"


class _Writer:
    """A location is one line, apart from those within it, so that its `if` blocks can share its X-Route."""

    def __init__(self, rng: random.Random, is_open: bool) -> None:
        self._rng, self._is_open = rng, is_open
        self._paths = [self._draw_path() for _ in range(12)]

    def write_server(self, listen: str, names: list[str]) -> str:
        rng = self._rng
        prefixes = {path + rng.choice(["", "/"]) for path in rng.sample(self._paths, 6)} | ({"/"} if rng.random() < 0.8 else set())
        headers = [rng.choice(["", "", "^~ "]) + prefix for prefix in sorted(prefixes)]
        headers += [f"= {path}{rng.choice(['', '/'])}" for path in rng.sample(sorted(set(self._paths)), 2)]
        headers += [*rng.sample(REGEXES, 3), *["~ ^/ap((?!i).)*$"] * self._is_open]
        rng.shuffle(headers)
        script = [self._write_statement() for _ in range(rng.choice([0, 0, 1, 2]))]
        pages = rng.choice(["", "error_page 418 = @other;", f"error_page 403 418 {self._paths[0]};"])
        locations = [self._write_location(header) for header in (*headers, "@other")]
        return "\n".join([f"server {{ listen {listen}; server_name {' '.join(names)}; set $flag $flag;", pages, *script, *locations, "}"])

    def draw_probe(self, ports: list[int]) -> Probe:
        rng = self._rng
        path = rng.choice(self._paths) + rng.choice(["", "", "/", self._draw_path()]) if rng.random() < 0.8 else self._draw_path()
        if rng.random() < 0.2:
            path = "/" + (path[1:] + "/").replace("/", rng.choice(NOISE), 1).removesuffix(rng.choice(["", "/"]))
        request = Request(rng.choice(HOSTS), path + rng.choice(["", "", "", "?v=2", "?a=/api&V=1"]), rng.choice(METHODS))
        if not self._is_open:
            return Probe(request)
        listener = rng.randrange(2)
        request = request._replace(host=f"{request.host}:{ports[listener]}")
        known = rng.choice([request] * 8 + [request._replace(host=""), request._replace(method="")])
        known = request if request.method == "TRACE" else known  # an unknown method is taken to be one that NGINX accepts
        return Probe(request, rng.choice([{}, {"X-Beta": "1"}, {"Cookie": "beta=1"}]), listener, known)

    def _draw_path(self) -> str:
        return "".join(f"/{word}" for word in self._rng.choices(WORDS, k=self._rng.choice([1, 1, 2])))

    def _write_location(self, header: str, depth: int = 0) -> str:
        rng = self._rng
        body = [self._write_statement() for _ in range(rng.choice([0, 0, 0, 1, 2]))]
        if rng.random() < 0.85:
            body += [self._write_pass(), self._write_guard()]
        else:
            body.append(self._write_own_response())
        nested = []
        if depth < 2 and header[0] in "/^" and rng.random() < 0.4:
            inner = header.removeprefix("^~ ").removesuffix("/") + "/" + rng.choice(WORDS)
            headers = [rng.choice([inner, f"{inner}/", f"^~ {inner}", f"= {inner}"]), rng.choice(REGEXES)]
            nested = [f"\n{self._write_location(own, depth + 1)}" for own in rng.sample(headers, rng.choice([1, 2]))]
        return f'location {header} {{ proxy_set_header X-Route "@LINE@ $proxy_host"; {" ".join(body)} {"".join(nested)} }}'

    def _write_pass(self) -> str:
        variables = ["$by_host", "$by_uri", "$by_both$request_uri", *["$by_header", "$by_split"] * self._is_open]
        return f"proxy_pass http://{self._rng.choice([*POOLS * 3, *variables])};"

    def _write_guard(self) -> str:
        rng = self._rng
        guards = [
            "internal;",
            "limit_except GET { deny all; }",
            f"limit_except GET POST {{ proxy_pass http://{rng.choice(POOLS)}; }}",
            f"if ({self._draw_condition()}) {{ proxy_pass http://{rng.choice(POOLS)}; }}",
            "deny all;",
        ]
        open_guards = [
            "allow 127.0.0.1; deny all;",
            "proxy_cache cache;",
            "try_files $uri =404;",
            'auth_basic "x"; auth_basic_user_file x;',
        ]
        return rng.choice([""] * 10 + guards + open_guards * self._is_open)

    def _write_own_response(self) -> str:
        fallback = self._rng.choice(["@other", "/index.php?$args", f"{self._paths[1]}$uri", "=418"])
        from_disk = [f"try_files $uri $uri/ {fallback};", "index index.php index.html;", "error_page 404 = @other;"]
        return self._rng.choice(["return 200 ok;", "return 418;", "return 444;", *from_disk * 2 * self._is_open])

    def _write_statement(self) -> str:
        if self._rng.random() < 0.5:
            return self._write_rewrite()
        actions = ["return 403;", "return 418;", "return 418 tea;", "set $flag 1;", "break;", self._write_rewrite()]
        return f"if ({self._draw_condition()}) {{ {self._rng.choice(actions)} }}"

    def _draw_condition(self) -> str:
        return self._rng.choice(_CONDITIONS + _OPEN_CONDITIONS * self._is_open)

    def _write_rewrite(self) -> str:
        rng = self._rng
        pattern = rng.choice([f"^/{rng.choice(WORDS)}(/.*)$", r"^(/\w+)/\w+$", f"^{rng.choice(self._paths)}()", r"(?i)(/API).*"])
        replacement = rng.choice(["$1", f"{rng.choice(self._paths)}$1", f"{rng.choice(self._paths)}?v=2", "/app$1?"])
        return f"rewrite {pattern} {replacement} {rng.choice(['', '', 'last', 'last', 'break', 'redirect'])};"
