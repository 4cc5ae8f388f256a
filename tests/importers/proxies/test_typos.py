"""An unknown or invalid line is found in any block, and only its owner sees the wrong word. NGINX and HAProxy must agree."""

import json
from io import BytesIO

import pytest

import distviz
from simulator.importers import proxies
from simulator.importers.proxies.typo_search import list_typos, list_wordings, write_warning
from tests.importers.proxies.real_syntax import check_with_program

pytestmark = pytest.mark.slow

NGINX = """pid nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
  limit_conn_zone $host zone=open:1m;
  limit_req_zone $host zone=rate:1m rate=900r/s;
  map $uri $kind { default plain; }
  upstream shop {
    server 127.0.0.1:9001 max_fails=0 weight=2 fail_timeout=5s;
    server 127.0.0.1:9002;
    keepalive 8;
  }
  server {
    listen 127.0.0.1:18099;
    keepalive_timeout 65 60;
    location / {
      proxy_pass http://shop;
      proxy_next_upstream error timeout;
      limit_conn open 500;
      limit_req zone=rate burst=50 nodelay;
    }
    location /search {
      proxy_pass http://shop;
      proxy_read_timeout 20s;
    }
    location /static {
      gzip on;
    }
  }
}
"""
HAPROXY = """defaults
  mode http
  timeout connect 1s
  timeout client 20s
  timeout server 30s
frontend web
  bind 127.0.0.1:18099
  default_backend be_web
backend be_web
  balance roundrobin
  option forwardfor
  retry-on conn-failure 503
  server a 127.0.0.1:9001 check inter 2s rise 2 weight 10
  server b 127.0.0.1:9002 check
backend be_spare
  server c 127.0.0.1:9003 maxconn 5
"""
FILES = {"nginx": NGINX, "haproxy": HAPROXY}
TYPOS = [
    ("nginx", "weight=2", "weight=0", "weight=0"),
    ("nginx", "weight=2", "weight=two", "weight=two"),
    ("nginx", "weight=2", "wieght=2", "wieght"),
    ("nginx", "fail_timeout=5s", "fail_timeout=500ms", "fail_timeout=500ms"),
    ("nginx", "keepalive 8", "keepalive 0", "0"),
    ("nginx", "error timeout", "error timout", "timout"),
    ("nginx", "open 500", "open 0", "0"),
    ("nginx", "burst=50", "burst=0", "burst=0"),
    ("nginx", "proxy_read_timeout", "proxy_read_timout", "proxy_read_timout"),
    ("nginx", "20s", "20x", "20x"),
    ("nginx", "20s", "1.5s", "1.5s"),
    ("nginx", "gzip on", "gizp on", "gizp"),
    ("nginx", "gzip on", "proxy_set_heder A b", "proxy_set_heder"),
    ("nginx", "gzip on", "ssl_protocosl TLSv1.3", "ssl_protocosl"),
    ("haproxy", "option forwardfor", "http-check expct status 200", "expct"),
    ("haproxy", "option forwardfor", "option forwardfr", "forwardfr"),
    ("haproxy", "balance", "balanse", "balanse"),
    ("haproxy", "roundrobin", "roundrobn", "roundrobn"),
    ("haproxy", "timeout server", "timeout sever", "sever"),
    ("haproxy", "client 20s", "client 20x", "20x"),
    ("haproxy", "conn-failure", "conn-fail", "conn-fail"),
    ("haproxy", "inter 2s", "intr 2s", "intr"),
    ("haproxy", "inter 2s", "inter 0", "0"),
    ("haproxy", "rise 2", "rise 0", "0"),
    ("haproxy", "weight 10", "weight 300", "300"),
    ("haproxy", "inter 2s", "inter soon", "soon"),
    ("haproxy", "maxconn 5", "maxcon 5", "maxcon"),
    ("haproxy", "default_backend be_web", "default_backend be_wbe", "be_wbe"),
]


def read(text):
    return proxies.read(BytesIO(text.encode()), "proxy.conf")


@pytest.mark.parametrize(("product", "old", "new", "word"), TYPOS)
def test_a_typo_is_found_with_its_line_and_word(product, old, new, word):
    text = FILES[product]
    line = text.count("\n", 0, text.index(old)) + 1
    typos = list_typos(read(text.replace(old, new)))
    assert {(typo.finding.lines[0], typo.written.split()[-1]) for typo in typos} == {(line, word)}


@pytest.mark.parametrize(("product", "old", "new", "word"), TYPOS)
def test_the_real_program_rejects_each_of_them(product, old, new, word, tmp_path):
    with pytest.raises(AssertionError):
        check_with_program(product, FILES[product].replace(old, new), tmp_path)


@pytest.mark.parametrize("product", FILES)
def test_a_valid_file_has_none(product, tmp_path):
    assert list_typos(read(FILES[product])) == []
    check_with_program(product, FILES[product], tmp_path)


@pytest.mark.parametrize(
    "text",
    [
        NGINX.replace("weight=2", "hunter2"),
        HAPROXY.replace("inter 2s", "hunter2"),
        ":80 {\n\treverse_proxy a:80 b:80 {\n\t\tlb_policy hunter2\n\t}\n}\n",
    ],
)
def test_the_wrong_word_is_not_stored(text, tmp_path):
    (tmp_path / "proxy.conf").write_text(text)
    document = distviz.load_scenario(distviz.read_proxy_config(tmp_path / "proxy.conf")).document
    assert "hunter2" not in json.dumps(document.document())
    setup = read(text)
    typos = list_typos(setup)
    warning = write_warning(setup, typos[0])
    assert warning in setup.warnings and "hunter2" not in warning
    assert "hunter2" in list_wordings(setup, typos)[warning]
