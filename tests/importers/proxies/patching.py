"""The changes that a fix may have, and the means to patch files with the real `patch` program."""

import copy
import io
import os
import re
import shutil
import subprocess
from textwrap import dedent

import pytest

from simulator.importers import proxies
from simulator.importers.proxies.patching.new_servers import LEFT_OUT
from simulator.importers.proxies.patching.patch import make_patch
from simulator.importers.proxies.read_back import read_back
from simulator.scenarios.document import merged, parse
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.reading import read, scenario

FAILURES = ["timeout", "crashed", "refused"]
SAFE = {"idempotent_only": True}
CHECKS = {"on": True, "connect_only": False, "interval_ms": 1000, "timeout_ms": 1000, "fall": 2, "path": "/healthz"}
EJECTION = {"on": True, "consecutive": 3, "base_ejection_ms": 5000, "max_ejection_share": 0.5, "statuses": [500, 502, 503, 504]}


def on_servers(config, **values):
    return {"servers": [group | values for group in config["servers"]]}


def add_servers(config):
    return {"servers": [*config["servers"], config["servers"][0] | {"count": 2, "backup": False, "disabled": False}]}


REMEDIES = {
    "least connections": {"strategy": {"name": "least_connections"}},
    "two choices": {"strategy": {"name": "power_of_two"}},
    "round robin": {"strategy": {"name": "round_robin"}},
    "retries": {"retries": {"retries": 2, "retry_on": FAILURES} | SAFE},
    "statuses": {"retries": {"retries": 1, "retry_on": [*FAILURES, "rejected"], "statuses": [500, 502, 503, 504]} | SAFE},
    "another server": {"retries": {"retries": 2, "target": "untried"} | SAFE},
    "attempt timeout": {"retries": {"try_timeout_ms": 1500}},
    "connect timeout": {"retries": {"connect_timeout_ms": 250}},
    "retry budget": {"retries": {"retries": 2, "budget": 0.1} | SAFE},
    "health checks": {"health": CHECKS},
    "ejection": {"outliers": EJECTION},
    "checks and ejection": {"health": CHECKS, "outliers": EJECTION},
    "max_fails": lambda config: on_servers(config, max_fails=3, fail_timeout_ms=5000),
    "no max_fails": lambda config: on_servers(config, max_fails=0),
    "connection limit": lambda config: on_servers(config, max_connections=8),
    "queue": lambda config: on_servers(config, max_connections=4) | {"queue": {"on": True, "timeout_ms": 500}},
    "requests in flight": {"queue": {"on": True, "max_in_flight": 50, "limit": 20}},
    "circuit breaker": {"breakers": {"max_requests": 60}},
    "rate limit": {"rate_limit": {"rate_per_s": 120, "burst": 20}},
    "slow start": {"slow_start": {"window_ms": 20_000}},
    "shared state": {"balancers": {"count": 1}},
    "more servers": add_servers,
}


def import_file(content, upstream=None, include_root=None, base=None):
    setup = read(content, upstream, include_root)
    base = base or scenario(servers=[{"count": 3}], sources={"population": 100})
    return parse(proxies.apply(setup, base)), setup


def fix_config(document, *names):
    """The config that a fix with these remedies has."""
    config = document.config
    for remedy in (REMEDIES[name] for name in names):
        config = merged(config, remedy(config) if callable(remedy) else remedy)
    return read_back(document, config)


def run_patch(diff, folder, command=("patch", "-p1", "--fuzz=0", "--batch")):
    if not shutil.which(command[0]):
        pytest.skip(f"{command[0]} is not installed")
    environment = os.environ | {"GIT_CEILING_DIRECTORIES": str(folder.parent)}
    result = subprocess.run(command, input=diff, cwd=folder, env=environment, capture_output=True, check=False, timeout=60)
    assert (result.returncode, b"offset" in result.stdout) == (0, False), result.stdout + result.stderr + diff


def patch_file(document, config, setup, folder):
    """The main file after its patch, with the new servers uncommented."""
    return enter_servers(setup.files[""], apply_patch(document, config, setup, folder))


def enter_servers(before, after):
    """Uncomment each run of new comments that has an example address."""

    def uncomment(run):
        lines = run[0].splitlines(keepends=True)
        return b"".join(line if line in before or b"192.0.2." not in run[0] else line.replace(b"# ", b"", 1) for line in lines)

    return re.sub(rb"(?m)(?:^[ \t]*# .*\n?)+", uncomment, after)


def apply_patch(document, config, setup, folder):
    """The main file as its patch leaves it."""
    (folder / "proxy.conf").write_bytes(setup.files[""])
    run_patch(make_patch(document, config, setup, "proxy.conf").diff, folder)
    return (folder / "proxy.conf").read_bytes()


def import_patched(content, config, upstream):
    """The config of an ordinary import, with the traffic and the machines of `config`."""
    names = proxies.upstreams(io.BytesIO(content), "proxy.conf")
    base = scenario(**config | {"timeout_ms": None, "classes": [], "routes": []})
    return import_file(content, upstream if upstream in names else "backend_pool", base=base)[0].config


def assert_reads_back(document, config, setup, patched):
    """Where the patch leaves out the new servers, only they are missing. Their place on a hash ring depends on their addresses."""
    actual, wanted = (copy.deepcopy(each) for each in (import_patched(patched, config, setup.upstream), config))
    is_left_out = LEFT_OUT in make_patch(document, config, setup, "proxy.conf").notes
    assert (count_servers(actual) == count_servers(document.config) < count_servers(config)) == is_left_out
    for each in (actual, wanted):
        each["strategy"].pop("server_hashes", None)
        each["servers"] = [group | {"count": 1} for group in each["servers"] for _ in range(group["count"])]
    assert actual == wanted | {"servers": wanted["servers"][: len(actual["servers"])]}


def count_servers(config):
    return sum(group["count"] for group in config["servers"])


def refusal(content, config_of=lambda document: fix_config(document, "least connections"), imported=None, upstream=None):
    document, _setup = import_file(imported or content, upstream)
    with pytest.raises(Mistake) as error:
        make_patch(document, config_of(document), read(content, upstream), "proxy.conf")
    return str(error.value)


def side(diff, sign):
    return "".join(f"{line[1:]}\n" for line in dedent(diff).strip("\n").split("\n") if line[0] in (" ", sign))


def write_files(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
