"""`distviz.fix`: its fixes hold in a stress test of their own, for any number of processes, and it can be stopped."""

import json

import pytest

import distviz
from tests.python_api.fix_cases import SLO, apply_patch, write_proxy_files
from tests.python_api.stress_cases import ERROR_SHARE, POOL, SMALL

pytestmark = pytest.mark.slow

TESTS = ["none", "errors"]


@pytest.fixture(scope="module")
def shares():
    """The progress that the search `found` reported."""
    return []


@pytest.fixture(scope="module")
def found(shares):
    return distviz.fix(POOL, TESTS, **SMALL, jobs=1, progress=lambda done, total: shares.append(done / total))


def test_the_fixed_scenario_passes_a_stress_test_with_other_seeds(found):
    assert (found.passed, found.ok, found.is_confirmed) == (False, True, True)
    assert not distviz.stress(found.scenario, TESTS, **SMALL, first_seed=500, jobs=1).ok
    assert distviz.stress(found.apply(), TESTS, **SMALL, first_seed=500, jobs=1).ok


def test_the_table_has_the_setup_and_the_fix(found):
    errors = {row["row.key"]: row["errors"] for row in found.table()}
    assert errors["own"] == pytest.approx(ERROR_SHARE, rel=0.1) and errors["settings"] < 0.01


@pytest.mark.proof
def test_the_result_is_the_same_with_two_processes(found, monkeypatch):
    monkeypatch.setattr("simulator.python_api.pool.START_AFTER_S", 0)
    assert distviz.fix(POOL, TESTS, **SMALL, jobs=2).summary == found.summary


def test_progress_never_falls_and_ends_at_its_total(found, shares):
    assert len(set(shares)) > 2 and shares == sorted(shares) and shares[-1] == 1


def test_a_setup_that_passes_gets_no_fix():
    passing = distviz.fix(POOL, ["none"], **SMALL, jobs=1)
    assert (passing.ok, passing.passed, passing.fixes) == (True, True, ())
    with pytest.raises(distviz.DistvizError, match="There is no fix to apply"):
        passing.apply()


def test_a_lock_keeps_its_kind_out_of_every_fix(found):
    kind = found.choose().changes[0].kind
    locked = distviz.fix(POOL, TESTS, locks=[kind], **SMALL, jobs=1)
    assert kind not in {change.kind for fix in locked.fixes for change in fix.changes}


def test_ctrl_c_returns_the_best_fix_so_far_without_a_patch():
    def interrupt(result):
        if result.fixes:
            raise KeyboardInterrupt

    stopped = distviz.fix(POOL, TESTS, **SMALL, jobs=1, interim=interrupt)
    assert stopped.fixes and not stopped.is_confirmed and not stopped.ok
    assert "no fix is confirmed" in repr(stopped) and "no fix is confirmed" in stopped.html()
    assert stopped.apply().options != stopped.scenario.options
    with pytest.raises(distviz.DistvizError, match="There is no patch"):
        stopped.patch()


def test_ctrl_c_before_any_result_is_reported_too(monkeypatch):
    def interrupt(*_arguments):
        raise KeyboardInterrupt

    monkeypatch.setattr("simulator.studies.fix.study.FixStudy.perform", interrupt)
    stopped = distviz.fix(POOL, TESTS, **SMALL, jobs=1)
    assert stopped.fixes == () and "stopped" in repr(stopped) and "no fix is confirmed" in stopped.html()


@pytest.mark.proof
def test_the_patch_of_a_proxy_configuration_can_also_be_made_for_a_saved_scenario(tmp_path):
    config_file, log_file = write_proxy_files(tmp_path)
    config = distviz.read_proxy_config(config_file)
    log = distviz.read_log(log_file, proxy_config=config, workers=1)
    direct = distviz.fix(log, ["errors"], objective=SLO, **SMALL, jobs=1)
    saved = distviz.load_scenario(direct.scenario.to_dict(), log=distviz.Log(log.recording))
    later = distviz.fix(saved, ["errors"], objective=SLO, **SMALL, jobs=1)
    assert b"http_500" in direct.patch() and later.patch(proxy_config=config) == direct.patch()
    with pytest.raises(distviz.DistvizError, match="A patch needs a file"):
        later.patch()


def test_the_patch_of_a_scenario_file_gives_the_fixed_scenario(tmp_path):
    (file := tmp_path / "pool.json").write_text(json.dumps(POOL, indent=2))
    search = distviz.fix(file, TESTS, **SMALL, jobs=1)
    apply_patch(search.patch(), tmp_path)
    assert distviz.load_scenario(file).options == search.apply().options != search.scenario.options


def test_text_page_and_files_show_every_change(found, tmp_path):
    found.save(tmp_path / "fix.json")
    found.save(tmp_path / "fix.html")
    assert json.loads((tmp_path / "fix.json").read_text()) == found.summary and found.summary["format"] == "distviz-fix/1"
    for text in (repr(found), (tmp_path / "fix.html").read_text(), found._repr_html_()):
        assert found.verdict in text and all(change.title in text for change in found.choose().changes)
    with pytest.raises(distviz.DistvizError, match="must end in"):
        found.save(tmp_path / "fix.csv")


def test_the_page_shows_a_users_text_as_text():
    page = distviz.fix(POOL | {"title": "<script>alert(1)</script>"}, ["none"], **SMALL, jobs=1).html()
    assert "<script" not in page and "&lt;script&gt;alert(1)" in page


@pytest.mark.parametrize(
    ("arguments", "field"),
    [
        ({"locks": "timeouts"}, "locks"),
        ({"locks": ["timeoots"]}, "locks"),
        ({"allow": ["anything"]}, "allow"),
        ({"seeds": 1}, "seeds"),
        ({"params": {"slow": 2}}, "params"),
        ({"interim": 3}, "interim"),
    ],
)
def test_an_invalid_argument_is_named(arguments, field):
    with pytest.raises(distviz.DistvizError) as raised:
        distviz.fix(POOL, **arguments)
    assert raised.value.field.startswith(field)
