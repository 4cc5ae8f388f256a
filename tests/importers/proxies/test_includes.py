"""NGINX's includes, and the limits on what a file can make the reader do."""

import io
import json
import time

import pytest

from simulator.importers import proxies
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.reading import SAMPLES, applied, read

pytestmark = pytest.mark.slow

DUMP = """nginx: the configuration file /etc/nginx/nginx.conf syntax is ok
# configuration file /etc/nginx/nginx.conf:
http { include sites-enabled/*; include /etc/nginx/conf.d/*.conf; }

# configuration file /etc/nginx/sites-enabled/hunter2.example.com:
upstream pool {
    include snippets/servers.conf;
    least_conn;
}

# configuration file /etc/nginx/snippets/servers.conf:
server 192.0.2.1; server 192.0.2.2;
"""


def test_dump_has_its_includes_and_hides_domains_in_file_names():
    document = applied(DUMP)
    rows = {row["directive"]: (row["file"], row["line"]) for row in proxies.report_of(document, str)["directives"]}
    assert rows["least_conn"] == ("sites-enabled/<file 2>", 3)
    assert rows["server <address>"] == ("snippets/servers.conf", 1)
    assert "hunter2" not in json.dumps(document.document())


def test_includes_are_read_only_below_a_given_root(tmp_path):
    root = tmp_path / "nginx"
    root.mkdir()
    (root / "inside.conf").write_text("server 192.0.2.2;")
    (tmp_path / "outside.conf").write_text("server 192.0.2.3;")
    text = f"upstream pool {{ server 192.0.2.1;\ninclude {root}/in*.conf;\ninclude ../outside.conf; }}"
    assert read(text).current().addresses == ("192.0.2.1:80",)
    followed = read(text, include_root=root)
    assert followed.current().addresses == ("192.0.2.1:80", "192.0.2.2:80")
    assert any("Line 3" in warning and "not read" in warning for warning in followed.warnings)


def test_include_cycle_is_refused(tmp_path):
    (tmp_path / "a.conf").write_text("include a.conf;")
    with pytest.raises(Mistake, match="includes itself"):
        read("http { include a.conf; }", include_root=tmp_path)


def test_other_uploads_are_not_taken_for_configurations():
    others = [
        "services:\n  web:\n    image: nginx\n",
        '192.0.2.1 - - [10/Oct/2000:13:55:36 -0700] "GET /server HTTP/1.0" 200 1\n',
        '{"upstream": "a", "server": {"location": "b"}}\n',
        "backend,time\nglobal,1\n",
    ]
    assert [proxies.product_of(io.BytesIO(text.encode())) for text in (*others, *SAMPLES.values())] == [*[None] * 4, *SAMPLES]


def _doubling(levels):
    files = "".join(f"# configuration file /{level}:\ninclude /{level + 1}; include /{level + 1};\n" for level in range(levels))
    return f"# configuration file /main:\nhttp {{ include /0; }}\n{files}"


LARGE = {
    "aliases": lambda: "lb_policy: &a0 [x, x]\n" + "".join(f"k{n}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(40)),
    "includes": lambda: _doubling(40),
    "size": lambda: "upstream a { server b; }" + " " * proxies.MAX_BYTES,
    "blanks": lambda: "upstream a { server b; }" + " " * 1_900_000 + "\n" * 100_000,
    "blank lines": lambda: "backend a\nserver b c\n" + " \n" * 500_000 + " " * 900_000,
    "nesting": lambda: "http {" * 100_000,
    "quotes": lambda: "backend a\nserver b c\nacl " + '"${a' * 300_000,
    "locations": lambda: "upstream a { server b; } server {" + "location /x { proxy_pass http://a; }\n" * 5000 + "}",
    "limits": lambda: "upstream a { server b; }" + "limit_req zone=z;\n" * 1400 + "a b;" * 100_000,
    "variables": lambda: "server {" + "set $a $a$a;" * 30 + "location /x { proxy_pass http://$a; }\n" * 5000 + "}",
    "frontends": lambda: "defaults\n" + "acl a b\n" * 20_000 + "frontend f\n" * 20_000 + "backend a\nserver b c\n",
    "comments": lambda: "# configuration file /a:\n" * 2 + "upstream a { server b; }" + "# " * 500_000,
    "lua": lambda: "upstream a { server b; } a_by_lua_block {" + "[=" * 500_000 + "}",
}


@pytest.mark.quick_rows("aliases", "size", "nesting", "comments", "lua")
@pytest.mark.soak_except("aliases", "size", "nesting", "comments", "lua", "includes")
@pytest.mark.parametrize("kind", LARGE)
def test_large_files_are_read_or_refused_within_seconds(kind):
    text, start = LARGE[kind](), time.process_time()
    try:
        proxies.apply(read(text), None)
    except Mistake as refusal:
        assert len(str(refusal)) < 2000
    assert time.process_time() - start < 10
