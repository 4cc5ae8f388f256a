"""The lines to change name the servers that the user removed, also when that changes the number of groups."""

import pytest

from simulator.importers import proxies
from simulator.scenarios.document import FORMAT, with_config
from tests.importers.proxies.reading import applied, read

pytestmark = pytest.mark.slow

SERVERS = "".join(f"  server app{n} 10.0.1.{n}:80\n" for n in range(1, 7))
FILE = f"backend app\n  mode http\n{SERVERS}  server spare 10.0.9.9:80 backup\n"
SLOW_FOURTH = {
    "format": FORMAT,
    "system": "load_balancer",
    "config": {"servers": [{"count": 3, "slots": 2}, {"count": 1, "slots": 2, "speed": 0.6}, {"count": 2, "slots": 2}]},
}


def changes_for(change):
    document = applied(FILE, SLOW_FOURTH)
    wanted = with_config(document, change(document.config["servers"]))
    return proxies.lines_to_change(wanted, wanted.config, read(FILE))


@pytest.mark.parametrize(
    ("change", "removed", "added"),
    [
        (lambda groups: groups[:1] + groups[2:], ["app4"], []),
        (lambda groups: groups[1:], ["app1", "app2", "app3"], []),
        (lambda groups: groups[:2] + groups[3:], ["app5", "app6"], []),
        (lambda groups: groups[:3], ["spare"], []),
        (lambda groups: [groups[0], groups[2] | {"count": 3}, groups[3]], ["app4"], ["new1"]),
        (lambda groups: [*groups[:3], groups[0] | {"count": 1, "weight": 4}, groups[3]], [], ["new1"]),
        (lambda groups: [groups[0] | {"count": 1, "weight": 4}, groups[0] | {"count": 2}, *groups[1:]], ["app1"], ["app1"]),
    ],
)
def test_the_right_servers_change(change, removed, added):
    changes = changes_for(lambda groups: {"servers": change(groups)})
    assert changes.exact
    assert [line.split()[1] for edit in changes.edits for line in edit.remove.splitlines()] == removed
    assert [line.split()[1] for edit in changes.edits for line in edit.add.splitlines()] == added


def test_balance_first_comes_with_a_limit_for_each_server():
    changes = changes_for(lambda groups: {"strategy": {"name": "first"}})
    assert changes.text().count("maxconn 2") == 7 and "+ balance first" in changes.text() and "needs maxconn" in changes.text()


def test_without_the_file_example_addresses_number_the_servers_in_order():
    document = applied("upstream app {\n least_conn;\n server 10.0.0.7;\n server 10.0.0.8;\n server 10.0.0.9;\n}")
    wanted = with_config(document, {"servers": [document.config["servers"][0] | {"count": 1}]})
    changes = proxies.lines_to_change(wanted, wanted.config)
    assert [edit.remove for edit in changes.edits] == ["server 192.0.2.2:8080;", "server 192.0.2.3:8080;"]
