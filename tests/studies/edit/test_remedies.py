"""Notes, "Find a fix" and the patch of the editor. What they offer is judged again, by a comparison that starts from the user's text."""

from dataclasses import replace
from functools import cache

import pytest

from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.editor import fixing, notes, verifying
from simulator.studies.edit.editor.searching import NEXT_STEP
from simulator.studies.edit.editor.session import Session
from simulator.studies.edit.variants import Variant
from simulator.studies.fix.study import FixStudy
from simulator.studies.stress.suite import NO_FAULT
from tests.importers.proxies.local_proxies import Ports, check_syntax, point_at_loopback
from tests.studies.edit.comparing import QUICK, SHOP, compare, find_cell, make_version

pytestmark = pytest.mark.slow

CONDITIONS = QUICK | {"traffic": {"rate_per_s": 20, "service_ms": 100, "workers": 4}}
SERVERS = ("10.0.1.1", "10.0.1.2", "10.0.1.3")
NGINX = SHOP.replace(" max_fails=0;", ";  # password Xy7hunter2")
SITE = {"upstream.conf": NGINX[: NGINX.index("server {")], "sites-enabled/shop.example.com": NGINX[NGINX.index("server {") :]}
MAIN = "events {}\nhttp {\n  include upstream.conf;\n  include sites-enabled/*;\n}\n"
FOLDER = {f"nginx/{path}": text for path, text in ({"nginx.conf": MAIN} | SITE).items()}
BACKEND = "backend {name}\n  balance roundrobin\n" + "".join(f"  server s{host[-1]} {host}:{{port}}\n" for host in SERVERS)
HAPROXY = "defaults\n  mode http\n  timeout connect 5s\n  timeout server 10s\n  timeout client 30s\n"
POOLS = {
    "haproxy.cfg": HAPROXY + "frontend web\n  bind :80\n  use_backend api if { path_beg /api }\n  default_backend shop\n",
    "shop.cfg": BACKEND.format(name="shop", port=80) + BACKEND.format(name="api", port=81),
}
EDITED_POOLS = POOLS | {"shop.cfg": POOLS["shop.cfg"].replace("roundrobin", "random")}
ENVOY = """static_resources:
  listeners:
  - filter_chains:
    - filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          route_config:
            virtual_hosts:
            - domains: ["*"]
              routes:
              - match: {prefix: /}
                route:
                  cluster: shop
  clusters:
  - name: shop
    load_assignment:
      endpoints:
      - lb_endpoints:
""" + "".join(f"        - endpoint: {{address: {{socket_address: {{address: {host}, port_value: 80}}}}}}\n" for host in SERVERS)
TRAEFIK = """http:
  routers:
    shop:
      rule: PathPrefix(`/`)
      service: shop
  services:
    shop:
      loadBalancer:
        servers:
""" + "".join(f"          - url: http://{host}:80\n" for host in SERVERS)
CASES = {
    "nginx": ({"shop.conf": NGINX}, "unreachable"),
    "nginx-folder": (FOLDER, "unreachable"),
    "nginx-crlf": ({"shop.conf": "\ufeff" + NGINX.replace("\n", "\r\n")}, "unreachable"),
    "nginx-dump": ({"dump": "".join(f"# configuration file /etc/{path}:\n{text}\n" for path, text in FOLDER.items())}, "unreachable"),
    "haproxy": ({"haproxy.cfg": HAPROXY + BACKEND.format(name="shop", port=80)}, "crash"),
    "haproxy-pools": (POOLS, "crash"),
    "caddy": ({"Caddyfile": f":80 {{\n\treverse_proxy {':80 '.join(SERVERS)}:80\n}}\n"}, "crash"),
    "traefik": ({"shop.yml": TRAEFIK}, "crash"),
    "envoy": ({"envoy.yaml": ENVOY}, "crash"),
}


def open_editor(base, edited=None, session=None, **conditions):
    """With the results, but no notes."""
    session = session or Session()
    list(session.answer("open", {"files": base, "conditions": CONDITIONS | conditions}))
    next(reply for reply in session.answer("edit", {"files": edited or base}) if reply and reply.get("result", {}).get("stage") == "done")
    return session


@cache
def get_shared_session():
    """It keeps its cells and searches when another file is opened, so equal pools are simulated once."""
    return Session()


def ask(session, kind, **body):
    return [reply for reply in session.answer(kind, body) if reply][-1][kind]


def finish(work):
    while True:
        try:
            next(work)
        except StopIteration as stop:
            return stop.value


@cache
def find_note(case):
    files, test = CASES[case]
    return ask(open_editor(files, session=get_shared_session()), "note", pool="pool-1", test=test)


@pytest.mark.proof
@pytest.mark.soak_except(*(CASES.keys() - {"nginx-folder", "nginx-dump", "haproxy-pools"}))
@pytest.mark.parametrize("case", CASES)
def test_a_remedy_improves_its_cell_and_makes_nothing_worse(case):
    (files, test), note = CASES[case], find_note(case)
    patched = files | note["remedy"]["files"]
    result = compare(files, patched, **CONDITIONS)
    assert (find_cell(result, test).change, result.is_regression) == ("better", False)
    assert find_cell(result, test).share.text in note["remedy"]["outcome"]
    old, new = files[note["file"]].split("\n"), patched[note["file"]].split("\n")
    first = next(number for number, (before, after) in enumerate(zip(old, new, strict=False), 1) if before != after)
    assert first - note["line"] in (0, 1)
    assert all(line.strip() in "".join(patched.values()) for line in note["remedy"]["lines"] if line != "…")


@pytest.mark.proof
def test_a_remedy_keeps_comments_and_line_ends():
    (text,) = find_note("nginx-crlf")["remedy"]["files"].values()
    assert text.startswith("\ufeff") and text.count("\n") == text.count("\r\n") and text.count("Xy7hunter2") == 3


@pytest.mark.proof
@pytest.mark.parametrize("product", ["nginx", "haproxy", "caddy"])
def test_the_real_proxy_accepts_a_remedy(product, tmp_path):
    (text,), ports = find_note(product)["remedy"]["files"].values(), Ports()
    try:
        assert check_syntax(product, point_at_loopback(text.encode(), ports), tmp_path, ports) == ""
    finally:
        ports.close()


def test_reverting_is_the_first_remedy_for_a_cell_that_got_worse():
    session = open_editor({"shop.conf": SHOP}, {"shop.conf": SHOP.replace("10s", "100ms") + "# mine\n"})
    note = ask(session, "note", pool="pool-1", test=NO_FAULT)
    assert (note["line"], note["remedy"]["files"]) == (11, {"shop.conf": SHOP + "# mine\n"})
    assert not session.searches


def test_a_cell_that_passes_has_no_note():
    assert ask(open_editor({"shop.conf": SHOP}), "note", pool="pool-1", test=NO_FAULT) is None


def test_notes_follow_the_results_and_nothing_is_searched_unasked():
    session = open_editor({"shop.conf": SHOP})
    *_, done, marks, last = filter(None, session.answer("edit", {"files": {"shop.conf": SHOP.replace("10s", "100ms")}}))
    assert done["result"]["stage"] == "done" and "marks" in marks
    assert [note["is_pending"] for note in last["notes"]] == [True] * 8
    assert not session.searches


@pytest.mark.proof
def test_a_new_comment_repeats_no_run_and_moves_the_note(monkeypatch):
    files, test = CASES["nginx"]
    session = open_editor(files, session=get_shared_session())
    before = ask(session, "note", pool="pool-1", test=test)
    monkeypatch.setattr(session, "beat", pytest.fail)
    list(session.answer("edit", {"files": {"shop.conf": "# mine\n" + NGINX}}))
    assert ask(session, "note", pool="pool-1", test=test)["line"] == before["line"] + 1


@pytest.mark.proof
@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("shop {", "shop {\n    least_conn;"),  # a failing server attracts requests
        ("10s;", "100ms;"),
        (":80;", ":80 max_conns=20;"),  # only open streams reach this limit
    ],
)
def test_a_harmful_text_is_not_verified(old, new):
    session = open_editor({"shop.conf": NGINX})
    patched = Variant(session.baseline, make_version({"shop.conf": NGINX.replace(old, new)}))
    assert not finish(verifying.is_harmless(session, session.base, patched))


@pytest.mark.proof
def test_a_text_that_does_not_do_what_the_search_found_is_withheld(monkeypatch):
    def write_wrongly(current, pool, config):
        right = verifying.write_options(current, pool, config)
        return right._replace(version=make_version({"shop.conf": right.version.texts["shop.conf"].replace("10s;", "100ms;")}))

    monkeypatch.setattr(notes, "write_options", write_wrongly)
    monkeypatch.setattr(fixing, "write_options", write_wrongly)
    session = open_editor({"shop.conf": NGINX}, session=get_shared_session())
    note = ask(session, "note", pool="pool-1", test="unreachable")
    assert (note["remedy"], note["line"], ask(session, "fix")["files"]) == (None, 1, None)


@pytest.fixture(scope="module")
def searched_pools():
    """A session that has searched for a fix in both pools, and its replies."""
    session = open_editor(POOLS, EDITED_POOLS, tests=[NO_FAULT, "crash"])
    return session, list(filter(None, session.answer("fix", {})))


@pytest.mark.proof
def test_the_fix_changes_every_pool_under_the_conditions_of_the_base(searched_pools):
    _session, (*progress, last) = searched_pools
    result = compare(EDITED_POOLS, EDITED_POOLS | last["fix"]["files"], **CONDITIONS)
    assert {finding.pool for finding in result.findings if finding.change == "better"} == {"pool-1", "pool-2"}
    assert result.is_regression is False
    done = [reply["progress"]["done"] for reply in progress]
    assert done == sorted(done) and done[-1] <= progress[-1]["progress"]["total"]


@pytest.mark.proof
def test_a_pool_that_cannot_be_patched_is_not_reported_as_fixed(searched_pools, monkeypatch):
    def refuse_second(current, pool, config):
        if pool == "pool-2":
            raise Mistake("file", "The cause.")
        return verifying.write_options(current, pool, config)

    monkeypatch.setattr(fixing, "write_options", refuse_second)
    session, _replies = searched_pools
    fix = ask(session, "fix")
    assert fix["files"]["shop.cfg"].endswith(BACKEND.format(name="api", port=81).replace("roundrobin", "random"))
    assert "one of 2" in fix["headline"] and fix["detail"].startswith("api: ") and "api: The cause." in fix["detail"]


@pytest.mark.proof
def test_pools_without_a_harmless_fix_get_their_trade_off_and_a_next_step(searched_pools, monkeypatch):
    def find_only_trade_off(study, results):
        result = conclude(study, results)
        titles.extend(str(change.title) for change in result.fixes[0].changes)
        return replace(result, fixes=(), alternative=result.fixes[0])

    conclude, titles = FixStudy.conclude, []
    monkeypatch.setattr(FixStudy, "conclude", find_only_trade_off)
    fix = ask(searched_pools[0], "fix")
    assert (fix["files"], fix["detail"].count(NEXT_STEP)) == (None, 1)
    assert titles and all(title.lower() in fix["detail"].lower() for title in titles)
