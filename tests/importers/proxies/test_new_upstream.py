"""A new upstream block takes over every NGINX route to an address, and the server still gets the same requests."""

import re
import socket
from contextlib import closing

import pytest

from simulator.importers.proxies.listing import list_lines, list_notes
from simulator.importers.proxies.patching.new_servers import COMMENTED
from simulator.importers.proxies.patching.record import record_patch
from simulator.scenarios.document import parse
from simulator.scenarios.withheld import Withheld
from tests.importers.proxies.patching import apply_patch, fix_config, import_file, patch_file, side
from tests.importers.proxies.reading import read
from tests.validation.rig.programs import START_S, find, running, wait_for_port
from tests.validation.rig.proxy import ARGUMENTS
from tests.validation.setups import HOST

pytestmark = pytest.mark.slow

SITES = {
    "headers and redirects": """
        +upstream backend_pool {
        +  server app:8000;
        +  # server 192.0.2.2:8000;
        +  # server 192.0.2.3:8000;
        +}
        +
         server {
           proxy_set_header X-Real-IP $remote_addr;
           location / {
        -    proxy_pass http://app:8000;
        +    proxy_pass http://backend_pool;
        +    proxy_set_header X-Real-IP $remote_addr;
        +    proxy_set_header Host app:8000;
        +    proxy_redirect http://app:8000/ /;
           }
           location /api/ {
        -    proxy_pass http://app:8000/v1/;
        +    proxy_pass http://backend_pool/v1/;
             proxy_set_header Host $host;
             proxy_redirect off;
           }
         }
        """,
    "FastCGI has no Host of its own": """
        +upstream backend_pool {
        +  server app:9000;
        +  # server 192.0.2.2:9000;
        +  # server 192.0.2.3:9000;
        +}
        +
         server {
           location / {
             include fastcgi_params;
        -    fastcgi_pass app:9000;
        +    fastcgi_pass backend_pool;
           }
         }
        """,
}
REAL = """daemon off;
pid nginx.pid;
events {{}}
http {{
  access_log off;
  client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
  proxy_set_header X-Real-IP $remote_addr;
  proxy_ssl_server_name on;
  server {{
    listen {listen};
    location / {{
      proxy_pass {url};
    }}
    location /api/ {{
      proxy_pass {url}/v1/;
      proxy_set_header X-Forwarded-Proto $scheme;
    }}
    location /own/ {{
      proxy_pass {url};
      proxy_set_header Host $host;
    }}
  }}
}}
"""


@pytest.mark.parametrize("name", SITES)
def test_every_route_moves_to_the_new_block(name, tmp_path):
    document, setup = import_file(side(SITES[name], "-"))
    config = fix_config(document, "more servers")
    assert apply_patch(document, config, setup, tmp_path).decode() == side(SITES[name], "+")
    listed = [line for line in list_lines(document, config) if line.kind == "add"]
    assert len(listed) == side(SITES[name], "+").count("\n") - SITES[name].count("\n         ") - 1
    assert COMMENTED in list_notes(document, config)


def test_the_block_gets_the_settings_of_the_pool_and_a_second_fix_finds_it(tmp_path):
    document, setup = import_file(side(SITES["headers and redirects"], "-"))
    config = fix_config(document, "more servers", "least connections", "connect timeout")
    patched = read(patch_file(document, config, setup, tmp_path))
    second = parse(document.document() | {"config": config, "proxy": record_patch(document, config).model_dump()})
    text = patch_file(second, fix_config(second, "max_fails"), patched, tmp_path).decode()
    assert [text.count(words) for words in ("upstream backend_pool", "least_conn", "zone", "max_fails=3")] == [1, 1, 1, 3]


@pytest.mark.parametrize(
    "text",
    [
        "http { include generated/upstreams.conf; server { location / { fastcgi_pass orders; } } }",
        "server { location / { include proxy_params; proxy_pass http://a:80; } }",
        "server { location / { proxy_pass http://a:80$request_uri; } }",
        "server { location / { proxy_pass http://a:80; proxy_set_header X-Target $proxy_host; } }",
        "server { location / { proxy_pass http://a:80; proxy_redirect default; } }",
        "server { location / { proxy_pass http://a:80; proxy_cache pages; } }",
        "server { location / { proxy_pass http://a:80; location /b/ { proxy_pass http://b:80; } } }",
        "server { location / { proxy_pass http://a:80; } location /b/ { proxy_pass https://a:80; } }",
        "server { location / { grpc_pass a:80; } }",
        "location / { proxy_pass http://a:80; }",
    ],
    ids=range(10),
)
def test_an_address_stays_where_the_requests_could_change(text):
    document, _setup = import_file(text)
    with pytest.raises(Withheld):
        fix_config(document, "more servers")


def observe(text, server, port, folder):
    """For each route, what the server receives and where the client is redirected."""
    (folder / "nginx.conf").write_text(text)
    with running("nginx", ARGUMENTS["nginx"], folder) as process:
        wait_for_port(process, folder, port)
        return [exchange(path, server, port) for path in ("/a?b=1", "/api/a", "/own/a")]


def exchange(path, server, port):
    with socket.create_connection((HOST, port), START_S) as client:
        client.sendall(f"GET {path} HTTP/1.0\r\nHost: shop\r\n\r\n".encode())
        with server.accept()[0] as connection:
            received = connection.recv(65536)
            if not received.startswith(b"GET"):  # a TLS handshake, which has the server's name in the clear
                return re.findall(rb"backend_pool", received), None
            connection.sendall(b"HTTP/1.0 302 Found\r\nLocation: http://127.0.0.1:%d/v1/next\r\n\r\n" % server.getsockname()[1])
        return sorted(received.splitlines()), re.search(rb"Location: (\S+)", client.recv(65536))[1]


@pytest.mark.proof
@pytest.mark.skipif(not find("nginx"), reason="nginx is not installed")
@pytest.mark.parametrize(("scheme", "kept"), [("http", [f"proxy_set_header Host {HOST}", "proxy_redirect"]), ("https", ["proxy_ssl_name"])])
def test_the_server_of_a_real_nginx_gets_the_same_requests(scheme, kept, tmp_path):
    with closing(socket.create_server((HOST, 0))) as server:
        server.settimeout(START_S)
        with socket.create_server((HOST, 0)) as reserved:
            port = reserved.getsockname()[1]
        before = REAL.format(listen=f"{HOST}:{port}", url=f"{scheme}://{HOST}:{server.getsockname()[1]}")
        document, setup = import_file(before)
        after = apply_patch(document, fix_config(document, "no max_fails"), setup, tmp_path).decode()
        expected = observe(before, server, port, tmp_path)
        assert "upstream backend_pool" in after and observe(after, server, port, tmp_path) == expected
        for directive in kept:
            assert observe(after.replace(directive, "#"), server, port, tmp_path) != expected
