"""CPU requests and limits mean in the simulation what they mean in a cluster."""

from io import BytesIO
from math import ceil, log

import pytest
import yaml

from simulator.importers.uploads import scenario_of_file
from simulator.systems.architecture.kernel.enums import Phase
from tests.importers.kubernetes.written import cluster, manifest, workload
from tests.systems.architecture.observed import observed

WORK_S = 0.005


@pytest.mark.proof
@pytest.mark.soak_except("None-0.25-None-70-124", "0.1-0.5-None-70-50", "2.5-None-None-10-178")
@pytest.mark.parametrize(
    ("cpu_request", "limit", "cores", "percent", "rate"),
    [
        (0.25, 0.25, None, 70, 124),
        (None, 0.25, None, 70, 124),
        (0.1, 0.5, None, 70, 50),
        (0.1, None, None, 70, 50),
        (0.25, 0.25, 2, 70, 124),
        (1, 1, None, 20, 142),
        (1, None, None, 20, 142),
        (1, 1.5, None, 20, 142),
        (1.5, 1.5, None, 10, 106),
        (2.5, None, None, 10, 178),
    ],
)
def test_an_autoscaler_settles_at_the_cpu_demand_over_its_target(cpu_request, limit, cores, percent, rate):
    resources = {"requests": {"cpu": cpu_request}, "limits": {"cpu": limit}}
    target = {
        "scaleTargetRef": {"name": "web"},
        "minReplicas": 2,
        "maxReplicas": 30,
        "targetCPUUtilizationPercentage": percent,
        "behavior": {"scaleDown": {"stabilizationWindowSeconds": 30}},
    }
    text = yaml.safe_dump_all([workload("web", resources=resources), manifest("HorizontalPodAutoscaler", "web", spec=target)])
    document, _remarks = scenario_of_file(BytesIO(text.encode()), "web.yaml", rate_per_s=rate, cores=cores and {"web": cores})
    pods = (observed(document["config"], 150).levels("phase")[-1, 1:] == Phase.READY).sum()
    assert pods == ceil(rate * WORK_S / ((cpu_request or limit) * percent / 100)) == 4


def test_a_small_request_without_a_limit_does_not_slow_a_pod():
    found = cluster(workload("web", resources={"requests": {"cpu": "10m"}}))
    assert found.parts == cluster(workload("web")).parts and "2 cores where there is no CPU limit: web." in found.text
    assert found.run(duration_s=60)["latency_ms"]["p50"] == pytest.approx(1000 * WORK_S * log(2), abs=1.5)
