"""A configuration with several pools is tested and fixed as a whole, and each pool as it would be alone."""

import json
import subprocess

import pytest
from django.core.management import call_command

import distviz
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.pool_documents import list_pools, select_pool
from simulator.studies.fix.study import FixStudy
from simulator.studies.stress.pools import composite
from simulator.studies.stress.study import StressStudy
from simulator.studies.study import copy_as_json
from tests.studies.computing import compute_all, compute_stage, plan_study
from tests.studies.pool_files import CADDY, DATABASE, HAPROXY, NGINX, TRAEFIK

pytestmark = pytest.mark.slow

RETRYING_NGINX = NGINX.replace("        proxy_next_upstream off;\n", "").replace(" max_fails=0", "")
QUICK = {"tests": ["none", "crash"], "seeds": 2, "fault_s": 3}


@pytest.fixture
def load(tmp_path):
    def load(text, upstream=None, **arguments):
        (tmp_path / "proxy.conf").write_text(text)
        return distviz.load_scenario(distviz.read_proxy_config(tmp_path / "proxy.conf", upstream), **arguments)

    return load


def write_sites(sizes):
    servers = ["".join(f"server 10.0.{index}.{number}:80;" for number in range(size)) for index, size in enumerate(sizes)]
    return "\n".join(
        f"upstream site{index} {{ {listed} }} server {{ server_name s{index}.example; location / {{ proxy_pass http://site{index}; }} }}"
        for index, listed in enumerate(servers)
    )


def conclude(kind, document, request=QUICK):
    study = plan_study(kind, document, request)
    return study.conclude(study.load(study.dump(compute_all(study))))


def test_each_pool_in_use_gets_the_row_that_it_has_alone(load):
    whole = conclude(StressStudy, load(NGINX).document)
    assert (whole.subject, [row.title for row in whole.rows], whole.passed) == ("pools", ["shop", "admin"], False)
    for row in whole.rows:
        study = plan_study(StressStudy, load(NGINX, row.title).document, QUICK)
        alone = study.conclude(compute_all(study, lambda task: task.row in (-1, 0))).rows[0]
        assert [(cell.state, cell.values) for cell in row.cells] == [(cell.state, cell.values) for cell in alone.cells]
    assert [cell.state for cell in whole.rows[1].cells] == ["pass", "fail"]
    assert [warning.values["names"] for warning in whole.report.warnings if "names" in warning.values] == ["old"]


def test_one_pool_in_use_keeps_the_table_of_strategies(load):
    document = load(NGINX.replace("http://admin", "http://shop")).document
    assert plan_study(StressStudy, document, QUICK).plan["subject"] == "strategies"
    assert [(pool.name, pool.reason) for pool in document.pools.skipped] == [("admin", "unused"), ("old", "unused")]


def test_a_pool_is_selected_by_its_name_or_key(load):
    document = load(NGINX).document
    assert select_pool(document, "admin").config == select_pool(document, "pool-2").config == load(NGINX, "admin").document.config
    with pytest.raises(Mistake) as error:
        select_pool(document, "old")
    assert error.value.field == "upstream"


def test_options_change_every_pool_and_the_document_can_be_read_again(load):
    scenario = distviz.load_scenario(load(NGINX), {"retries.retries": 4}, actions=[(1, "crash", "server-0")])
    pools = list_pools(parse(scenario.to_dict()))
    assert [(pool["config"]["retries"]["retries"], len(pool["actions"])) for pool in pools] == [(4, 1), (4, 0)]


def test_pools_that_differ_only_in_names_are_computed_once(load):
    study = plan_study(StressStudy, load(write_sites([2, 3, 2, 2])).document, QUICK)
    assert [member["like"] for member in study.members] == [0, 1, 1, 1]
    other = load(write_sites([2, 2]).replace("10.0.1.0:80;", "10.0.1.0:80 max_fails=3;")).document
    assert [member["like"] for member in plan_study(StressStudy, other, QUICK).members] == [0, 1]


def test_waves_do_not_change_the_results_and_the_progress_never_falls(load, monkeypatch):
    document = load(write_sites([4, 3, 2])).document
    expected = conclude(StressStudy, document).document()
    monkeypatch.setattr(composite, "WAVE", 2)
    study, results, progress = plan_study(StressStudy, document, QUICK), {}, []
    while (stage := study.list_tasks(results)).tasks:
        assert len(copy_as_json(study.find_setup(results))) <= 2
        progress += [stage.done, stage.done + stage.step * len(stage.tasks)]
        assert study.conclude(results).report is None
        compute_stage(study, results, stage.tasks)
    assert [*progress, stage.total] == sorted([*progress, stage.total])
    assert study.conclude(results).document() == expected


def test_a_pool_that_cannot_be_tested_does_not_stop_the_others_but_prevents_a_pass(load):
    text = write_sites([3, 2]).replace("10.0.1.0:80;", "10.0.1.0:80 down;").replace("10.0.1.1:80;", "10.0.1.1:80 down;")
    result = conclude(StressStudy, load(text).document, QUICK | {"tests": ["none"]})
    assert ([(row.title, row.passed) for row in result.rows], result.passed) == ([("site0", 1)], None)
    assert result.report.warnings[0].values["name"] == "site1"


def test_a_tcp_pool_gets_no_http_fault_beside_pools_that_do(load):
    document = load(HAPROXY + DATABASE).document
    result = plan_study(StressStudy, document, QUICK | {"tests": ["none", "errors"]}).conclude({})
    assert {row.title: row.cells[1].state for row in result.rows} == {"shop": "pending", "api": "pending", "db": "none"}
    with pytest.raises(Mistake) as error:
        plan_study(StressStudy, document, {"tests": ["none", "eror"]})
    assert error.value.field == "tests.1.key"


def test_a_cell_opens_a_run_of_its_own_pool(load):
    study = plan_study(StressStudy, load(NGINX).document, QUICK)
    watched = parse(dict(study.watch(compute_all(study), "pool-2", "crash").document))
    assert (sum(group.count for group in watched.options.servers), watched.pools) == (2, None)


@pytest.mark.proof
@pytest.mark.soak_except("traefik")
@pytest.mark.parametrize("text", [RETRYING_NGINX, HAPROXY, CADDY, TRAEFIK], ids=["nginx", "haproxy", "caddy", "traefik"])
def test_one_patch_gives_every_pool_its_own_fix(load, tmp_path, text):
    request = {"tests": ["none", "unreachable"], "seeds": 4, "fault_s": 15, "locks": ["servers"], "options": {"health.path": "/up"}}
    request["traffic"] = {"rate_per_s": 10, "service_ms": 100, "workers": 4}
    found = distviz.fix(load(text), **request, jobs=1)
    fixed = [pool["config"] for pool in list_pools(found.apply().document)]
    names = [row.title for row in found.result.rows if row.is_own]
    assert fixed == [distviz.fix(load(text, name), **request, jobs=1).apply().document.config for name in names]
    subprocess.run(["patch", "-p1", "--fuzz=0"], input=found.patch(), cwd=tmp_path, check=True)
    patched = distviz.load_scenario(load((tmp_path / "proxy.conf").read_text()), request["options"], traffic=request["traffic"])
    assert [pool["config"] for pool in list_pools(patched.document)] == fixed


def test_a_finished_search_is_concluded_from_what_is_stored(load):
    study = plan_study(FixStudy, load(HAPROXY).document, QUICK)
    results = compute_all(study)
    stored = study.load(study.dump(results | study.seal(results)))
    assert study.conclude(stored).document() == study.conclude(results).document()
    assert sum(group["count"] for group in study.watch(stored, "pool-2", "crash").document["config"]["servers"]) == 2


@pytest.mark.proof
def test_the_verdict_says_why_nothing_could_be_tried_for_a_pool(load):
    text = TRAEFIK.replace("service: api\n", "service: api\n      middlewares: [elsewhere]\n")
    reason = conclude(FixStudy, load(text, "api").document).withheld[-1]
    assert reason in conclude(FixStudy, load(text).document).caveat


def test_the_command_fails_and_names_the_users_line_if_its_patch_leaves_out_a_pool(tmp_path, capsys):
    upstream = "upstream {0} {{\n  server 10.0.{1}.1:80 max_fails=0;\n  server 10.0.{1}.2:80 max_fails=0;\n}}\n"
    site = "server {{\n  server_name {0}.example;\n  location / {{\n    proxy_pass http://{0};\n    {1}\n  }}\n}}\n"
    text = "proxy_next_upstream_tries 1;\n" + upstream.format("shop", 1) + site.format("shop", "")
    text += upstream.format("admin", 2) + site.format("admin", "proxy_next_upstream_tries 1; # password=hunter2")
    (tmp_path / "proxy.conf").write_text(text)
    options = "--tests none,crash --seeds 2 --fault-duration 3 --lock servers --rate 10 --service-time 100 --workers 4 --jobs 1"
    with pytest.raises(SystemExit) as ending:
        call_command("fix", "--proxy-config", tmp_path / "proxy.conf", "--patch", tmp_path / "fix.patch", "--json", *options.split())
    printed = capsys.readouterr()
    (omission,) = [line for line in printed.err.splitlines() if "line 21" in line]
    assert "admin" in omission and omission in (tmp_path / "fix.patch").read_text()
    assert (json.loads(printed.out)["is_solved"], ending.value.code) == (True, 1)
