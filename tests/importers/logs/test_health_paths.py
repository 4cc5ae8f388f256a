"""A health check path is taken from a log only if the pool's own servers always answered it with 2xx."""

from dataclasses import replace
from io import BytesIO

import pytest

from simulator.importers import logs
from simulator.importers.logs import CurrentSetup, Recording
from simulator.importers.logs.health_paths import PATHS
from simulator.systems.load_balancer.config.resilience import HealthChecks

pytestmark = pytest.mark.slow

OWN, OTHER = "10.0.0.1:80", "10.0.9.9:80"
POOL = CurrentSetup(addresses=(OWN,))


def imported(rows: list[str], current: CurrentSetup | None = POOL) -> Recording:
    usual = [f"GET,/shop,200,{OWN}"] * 5
    text = "time,duration_ms,method,path,status,upstream_addr\n" + "".join(f"{at},5,{row}\n" for at, row in enumerate(usual + rows))
    return logs.read(BytesIO(text.encode()), "log", current=current)


@pytest.mark.parametrize("current", [POOL, None, CurrentSetup(addresses=("app:80",))])
@pytest.mark.parametrize(
    ("rows", "path"),
    [
        ([f"GET,/,200,{OWN}", f"GET,/healthz,204,{OWN}"], "/healthz"),
        ([f"GET,/actuator/health,200,{OWN}"], "/actuator/health"),
        ([f"GET,/,200,{OWN}", f"GET,/healthz,200,{OWN}", f"GET,/healthz,503,{OWN}"], "/"),
        ([f"GET,/,302,{OWN}"], ""),
        ([f"POST,/ping,200,{OWN}"], ""),
        ([f"GET,/health?token=1,200,{OWN}"], ""),
        ([f"GET,/orders/7/status,200,{OWN}", f"GET,/s3cret/health,200,{OWN}"], ""),
        (["GET,/healthz,200,-"], ""),
        ([f"GET,/healthz,200,{OTHER}"], ""),
    ],
)
def test_path(rows, path, current):
    assert imported(rows, current).health_path == path


def test_host_names_cannot_tell_two_pools_apart():
    current = CurrentSetup(addresses=("app:80",))
    assert imported([f"GET,/healthz,200,{OTHER}"], current).health_path == ""


def test_path_is_stored_but_no_part_of_the_digest():
    recording = imported([f"GET,/up,200,{OWN}"])
    assert Recording.from_bytes(recording.to_bytes()).health_path == "/up"
    assert replace(recording, health_path="").digest == recording.digest


def test_every_candidate_is_a_valid_option():
    assert all(HealthChecks(path=path).path == path for path in PATHS)
