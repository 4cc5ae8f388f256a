"""The answers of `stress` and `fix` for manifests say which Deployment they are about, and why its rollout fails."""

from io import StringIO

import pytest
from django.core.management import call_command

from tests.importers.proxies.manifest_patching import PROBE, SERVICE, write_ingress, write_manifests
from tests.terminal.screens import flat, piped

pytestmark = pytest.mark.slow

QUICK = ("--seeds", "2", "--jobs", "1", "--rate", "10", "--service-time", "20", "--workers", "4")
DEPLOY = ("--tests", "deploy", *QUICK)
NO_SLEEP = write_manifests(container=PROBE, replicas=2)
SAFE = write_manifests(container=f"{PROBE}\nlifecycle: {{preStop: {{sleep: {{seconds: 15}}}}}}", replicas=2)
RECREATE = SAFE.replace("  replicas: 2\n", "  replicas: 1\n  strategy: {type: Recreate}\n")


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def run(command, text, *words):
        (tmp_path / "shop.yaml").write_text(text)
        return piped(command, "shop.yaml", *words)

    return run


def add_cart(text, cart):
    return f"{text}---\n{cart.replace('shop', 'cart')}"


def cut_answer(output):
    return flat(output.partition("Requests that failed")[0])


@pytest.mark.parametrize("command", ["stress", "fix"])
def test_an_untested_deployment_is_named_before_the_table(run, command):
    output = run(command, add_cart(SAFE, SAFE.replace(SERVICE, "")), *DEPLOY)
    assert "only about shop. Not tested: cart." in cut_answer(output)
    assert command == "fix" or flat(output).endswith("Not tested: cart.")


def test_each_rollout_of_several_is_named(run):
    answer = cut_answer(run("fix", add_cart(NO_SLEEP, RECREATE), *DEPLOY))
    assert "shop: The rollout is safe if" in answer and "cart: The rollout fails because" in answer


@pytest.mark.proof
def test_a_sleep_that_delays_a_restart_is_shown_as_the_alternative(run):
    probes = "readinessProbe: {httpGet: {port: http}, periodSeconds: 5}\nlivenessProbe: {httpGet: {port: http}}"
    output = run("fix", write_manifests(container=probes, replicas=3), "--jobs", "1")
    assert "only the alternative" in output.splitlines()[0]
    assert all(part in flat(output) for part in ("+ seconds: 15", "within 14 s", "--fix alternative"))


def test_a_rollout_without_a_fix_gets_its_cause_and_then_the_withheld_changes(run):
    output = run("fix", RECREATE, *DEPLOY)
    assert "(strategy: Recreate)" in output.splitlines()[0] and "single point" not in cut_answer(output)
    assert "RollingUpdate" in output.partition("Withheld changes")[2]


def test_the_suggested_command_has_the_file_as_its_argument(run):
    output = run("fix", NO_SLEEP, *DEPLOY, "--lock", "servers")
    assert "fix shop.yaml --tests" in output and "--proxy-config" not in output
    assert "1 candidates" not in flat(output)


def test_a_list_of_fields_is_not_called_a_patch(tmp_path):
    (tmp_path / "shop.yaml").write_text(f"# Source: shop/templates/all.yaml\n{NO_SLEEP}")
    said = StringIO()
    call_command("fix", str(tmp_path / "shop.yaml"), *DEPLOY, "--patch", str(tmp_path / "fields"), stdout=said, stderr=said)
    assert "Saved the fields of Fix A" in said.getvalue() and "+++" not in (tmp_path / "fields").read_text()


def test_the_headline_names_no_strategy_and_the_slo_is_not_broken(run):
    assert "your setup passes" in run("stress", SAFE, "--tests", "none", *QUICK).splitlines()[0]
    assert "SLO: 99 % succeed within 1 s\n" in run("stress", SAFE, "--tests", "deploy", "--jobs", "1")


def test_the_assumptions_of_a_comparison_are_one_sentence(run, tmp_path):
    (tmp_path / "old.yaml").write_text(SAFE + write_ingress("nginx"))
    output = run("stress", SAFE.replace("seconds: 15", "seconds: 20") + write_ingress("nginx"), "--base", "old.yaml", "-v", "2", *DEPLOY)
    assert "; only idempotent requests" in flat(output)
