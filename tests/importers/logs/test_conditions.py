"""Row conditions: alternatives, roles as column names, and their errors."""

import json
import pickle

import pytest

from simulator.importers.logs.conditions import parse_condition
from simulator.importers.logs.mapping import parse_mapping
from simulator.scenarios.mistake import Mistake, kept
from tests.importers.logs.reading import read
from tests.importers.logs.written import asked, combined, haproxy, s, text_of

pytestmark = pytest.mark.slow

COLUMNS = ["t", "$request", "$upstream_addr", "code", "cluster"]
FIELDS = {"format": "csv", "time": "t", "path": "$request", "server": "$upstream_addr", "status": "code"}


def passes(condition, cell):
    mapping = parse_mapping(FIELDS | {"only": [condition]})
    return parse_condition(condition, COLUMNS, mapping).test(cell)


@pytest.mark.parametrize(
    ("condition", "accepted", "rejected"),
    [
        ("code=200|3*|*4", ["200", "301", "404"], ["201", "500", ""]),
        ("status!=200 | 404", ["500"], ["200", "404"]),
        (
            "$upstream_addr=10.0.0.1:80|10.0.0.2:80",
            ["10.0.0.2:80", "10.0.0.9:80, 10.0.0.1:80", "10.0.0.1:80 : 10.9.9.9:80"],
            ["10.0.0.1:8080", "10.0.0.8:80, 10.0.0.9:80"],
        ),
        ("server!=10.0.0.1", ["10.0.0.11:80"], ["10.0.0.1:80", "http://10.0.0.1:80/", "10.0.0.2:80, 10.0.0.1:80"]),
        ("server=10.0.1.*", ["10.0.1.7:80"], ["10.0.2.7:80"]),
        ("server=app1", ["app/app1"], ["app1/s1"]),
        ("backend=app", ["app/app1", "app/<NOSRV>"], ["apps/s1", "img/app"]),
        ("$upstream_addr=app/*", ["app/app1"], ["img/app"]),
        ("path=/api/*", ["GET /api/a HTTP/1.1", "/api/", "GET https://shop:443/api/a HTTP/2.0"], ["GET /img/api/a HTTP/1.1"]),
        ("Path!=/health", ["GET /healthy HTTP/1.1"], ["GET /health?full=1 HTTP/1.1"]),
        (r"cluster=a\|b|c", ["a|b", "c"], ["a", "b"]),
        ("cluster!=outbound|*", ["inbound|80||"], ["outbound|80||shop"]),
        ("cluster=outbound|80|v1|shop", ["outbound|80|v1|shop"], ["outbound|80|v2|shop"]),
        ("cluster=a*a", ["aa", "aba"], ["a"]),
        ("cluster=", [""], ["a"]),
    ],
)
def test_cells_that_a_condition_accepts(condition, accepted, rejected):
    assert [cell for cell in accepted + rejected if passes(condition, cell)] == accepted


def test_a_condition_lists_up_to_a_thousand_addresses():
    addresses = [f"[2001:0db8:0000:0000:0000:0000:0000:{number:04x}]:8080" for number in range(1001)]
    condition = "server=" + "|".join(addresses[:1000])
    assert passes(condition, addresses[999]) and not passes(condition, addresses[1000])
    for texts in (addresses, [f"*{number}" for number in range(21)]):
        with pytest.raises(Mistake, match="1,000 alternatives"):
            passes("server=" + "|".join(texts), "")


def haproxy_log():
    return "".join(haproxy(r).replace("app/app1", f"{'shop' if n % 4 else 'img'}/s{n % 3}") + "\n" for n, r in enumerate(asked(1)))


@pytest.mark.parametrize("condition", ["backend=img", "$backend=img", "$backend=img/*", "backend!=shop"])
def test_a_backend_is_selected_by_name_and_the_rest_are_not_called_outgoing(condition):
    mapping = read(haproxy_log()).reading.mapping
    found = read(haproxy_log(), mapping | {"only": [condition]})
    assert len(found.start_ns) == 15
    assert "Requests that were left out by Row conditions (mapping.only): 45." in found.reading.warnings


@pytest.mark.parametrize(
    ("conditions", "message"),
    [
        (["backend=app"], 'none of 60 requests meets "backend=app". Values of backend include "img", "shop".'),
        (["backend=img", "path=/v9/*"], 'none of 15 requests meets "path=/v9/*". Values of path include "/'),
        (["host=a"], "one of the file's columns: path, server, backend, status"),
    ],
)
def test_an_error_names_the_condition_and_shows_what_would_match(conditions, message):
    with pytest.raises(Mistake, match=r"^Row conditions") as error:
        read(haproxy_log(), read(haproxy_log()).reading.mapping | {"only": conditions})
    assert message in str(error.value)


def test_mixed_backends_are_named_to_the_uploader_but_not_stored():
    nginx = text_of(lambda r, n: f"{combined(r.end, r)} {s(r.took)} 10.0.{int(r.path == '/')}.{n % 2}:80 200", 400)
    for log, names in ((haproxy_log(), "img"), (nginx, "10.0.0.0:80, 10.0.0.1:80; 10.0.1.0:80")):
        (warning,) = [warning for warning in read(log).reading.warnings if "backends" in warning]
        assert names in pickle.loads(pickle.dumps(warning)).say(str)
        assert names not in json.dumps([warning, kept(warning)])
