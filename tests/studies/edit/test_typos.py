"""A typo gives an error near its line, or a statement that something is not simulated."""

import pytest

from simulator.importers.proxies.typo_search import list_typos
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.editor.marks import describe_marks, locate_error, name_wrong_words
from simulator.studies.edit.editor.scheduler import describe_error
from simulator.studies.edit.exports.markdown import as_markdown
from simulator.studies.edit.exports.sarif import as_sarif
from simulator.studies.edit.verdict.result import describe_comparison
from simulator.studies.edit.verdict.unsimulated import list_unsimulated
from tests.importers.proxies import typo_samples as samples
from tests.studies.edit.comparing import SHOP, make_version, read_base, run_comparison
from tests.studies.edit.manifests import INGRESS, ROUTE, SAFE

pytestmark = pytest.mark.slow

NGINX = "events {}\nhttp {\n" + "".join(f"  {line}\n" for line in SHOP.splitlines()) + "}\n"
HAPROXY = "backend shop\n  mode http\n  retry-on 503\n  server a 10.0.0.1:80\n  server b 10.0.0.2:80\n"
CADDY = ":80 {\n\treverse_proxy {\n\t\tto a:80 b:80\n\t\tto c:80\n\t\ttransport http {\n\t\t\tdial_timeout 1s\n\t\t}\n\t}\n}\n"
ENVOY = """static_resources:
  clusters:
  - name: shop
    load_assignment:
      endpoints:
      - lb_endpoints:
        - endpoint:
            address:
              socket_address: {address: 10.0.0.1, port_value: 80}
"""


@pytest.mark.parametrize(
    ("text", "old", "new", "line"),
    [
        (NGINX, "0;\n  }\n", "0;\n\n", 3),
        (NGINX, "      }\n", "\n", 10),
        (NGINX, "server {", "server", 15),
        (NGINX, "http://shop;", "http://shop", 11),
        (NGINX, "proxy_pass http://shop;", "proxy_pass", 11),
        (CADDY, "\t\t}\n", "\n", 5),
        (CADDY, "http {", "http", 7),
    ],
)
def test_an_error_is_where_the_typo_is(text, old, new, line):
    version = make_version(text.replace(old, new))
    with pytest.raises(Mistake) as raised:
        version.read()
    assert locate_error(raised.value, version) == ("main.conf", line)


@pytest.mark.parametrize(
    ("text", "old", "new"),
    [
        (NGINX, "http://shop", "http://shp"),
        (NGINX, "proxy_read_timeout", "proxy_read_timout"),
        (NGINX, "10s", "10x"),
        (NGINX, "proxy_read_timeout 10s", "proxy_next_upstream"),
        (HAPROXY, "retry-on 503", "retry-on"),
        (CADDY, "to c:80", "to"),
        (ENVOY, "            address:", "          address:"),
    ],
)
def test_a_typo_that_can_be_read_is_reported(text, old, new):
    assert list(list_unsimulated(Comparison(read_base(text), make_version(text.replace(old, new)), {})))


def test_another_indentation_of_the_same_yaml_is_no_change():
    assert not Comparison(read_base(ENVOY), make_version(ENVOY.replace(" socket", "   socket")), {}).suspects.hunks


@pytest.mark.parametrize(("product", "old", "new", "word"), samples.TYPOS[:-1:2])
def test_a_typo_is_marked_and_is_not_grey(product, old, new, word):
    text = samples.FILES[product]
    line = text.count("\n", 0, text.index(old)) + 1
    comparison = Comparison(read_base(text), make_version(text.replace(old, new)), {})
    marks = describe_marks(comparison.edited)["marks"]
    (typo,) = marks["typos"]["main.conf"]
    assert typo["line"] == line and word in typo["message"]
    assert marks["grey"]["main.conf"] and line not in marks["grey"]["main.conf"]
    assert [part.risk for part in list_unsimulated(comparison)][:1] == ["invalid"]
    assert line not in [place.line for part in list_unsimulated(comparison) for place in part.lines]


def test_a_typo_leads_the_verdict_also_if_it_makes_tests_worse():
    base = read_base(MANIFESTS, tests=["deploy"])
    result = describe_comparison(run_comparison(base, MANIFESTS.replace("readinessProbe:", "readynessProbe:")))
    assert any(finding.change == "worse" for finding in result.findings)
    assert result.detail.startswith(next(part.text for part in result.unsimulated if part.risk == "invalid"))


def test_only_the_editor_names_the_wrong_word():
    comparison = run_comparison(read_base(HAPROXY, tests=["none"]), HAPROXY.replace("10.0.0.2:80", "10.0.0.2:80 hunter$2"))
    result = describe_comparison(comparison)
    assert "hunter$2" in name_wrong_words(result, comparison.edited).document()["detail"]
    assert "hunter" not in as_markdown(result) + as_sarif(result, {"main.conf": "main.conf"})


FRONTEND = "frontend web\n  mode http\n  bind :80\n  default_backend shop\n"


@pytest.mark.parametrize(
    ("base", "path", "old", "new", "line"),
    [
        ({"main.conf": FRONTEND + HAPROXY}, "main.conf", "default_backend shop", "default_backend shpo", 5),
        ({"a.cfg": HAPROXY, "web.example.com.cfg": FRONTEND}, "web.example.com.cfg", "backend shop", "backend shpo", 5),
        ({"main.conf": FRONTEND + HAPROXY}, "main.conf", "\nbackend shop", "\nbakend shop", 6),
    ],
)
def test_an_error_of_the_whole_edit_is_at_the_line_that_causes_it(base, path, old, new, line):
    text = base[path].replace(old, new).replace("  mode http\n  bind", "  maxconn 500\n  mode http\n  bind")
    version = make_version(base | {path: text})
    with pytest.raises(Mistake) as raised:
        Comparison(read_base(base), version, {})
    assert locate_error(raised.value, version) == (path, line)


MANIFESTS = SAFE.replace(ROUTE, INGRESS)


@pytest.mark.parametrize(
    ("text", "old", "new", "word"),
    [
        (samples.NGINX.replace("proxy_pass http://shop;", "", 1), "proxy_pass ", "proxy_pas ", "proxy_pas"),
        (samples.HAPROXY, "default_backend be_web", "default_backend be_wbe", "be_wbe"),
        (samples.HAPROXY, "frontend web", "fronted web", "fronted"),
        (MANIFESTS, "preStop:", "prestop:", "prestop"),
        (MANIFESTS, "image:", "imagee:", "imagee"),
        (MANIFESTS, "kind: Ingress", "kind: Ingres", "Ingres"),
        (MANIFESTS, "kind: Service\n", "kind: Servise\n", "Servise"),
        (MANIFESTS, "replicas:", "replica:", "replica"),
        (MANIFESTS, "readinessProbe:", "readynessProbe:", "readynessProbe"),
        (MANIFESTS, " seconds:", " second:", "second"),
    ],
    ids=lambda value: value[:20],
)
def test_the_editor_names_a_misspelt_word_at_its_line_with_or_without_an_error(text, old, new, word):
    base, edited = read_base(text), text.replace(old, new)
    try:
        (shown,) = describe_marks(Comparison(base, make_version(edited), {}).edited)["marks"]["typos"]["main.conf"]
    except Mistake as error:
        shown = describe_error(error, {"files": {"main.conf": edited}})
    assert shown["line"] == text.count("\n", 0, text.index(old)) + 1 and f"{word}:" in shown["message"]


@pytest.mark.parametrize("added", ["hostnameOverride: a", "hostIPC: false", "nodeSelector: {volume: a, image: b}"])
def test_a_valid_field_that_is_not_listed_is_no_typo(added):
    text = MANIFESTS.replace("      containers:", f"      {added}\n      containers:")
    assert added in text and list_typos(make_version(text).read(None)) == []
