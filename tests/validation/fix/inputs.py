"""What the product gets of a setup: its file, and either an access log and the number of workers, or a scenario."""

import json
import lzma
import tempfile
from pathlib import Path

from simulator.inputs.simulation_inputs import Inputs, Options, read_inputs
from simulator.scenarios.document import FORMAT
from tests.validation.fix.definition import Setup


def read_setup(setup: Setup) -> Inputs:
    """As the command line reads SCENARIO, --proxy-config, --recording, --workers and --objective."""
    common = {"proxy_config": str(setup.file), "objective": setup.slo}
    with tempfile.TemporaryDirectory() as folder:
        if setup.has_log:
            log = Path(folder, "access.log")
            log.write_bytes(lzma.decompress(setup.log_file.read_bytes()))
            return read_inputs(Options(recording=str(log), workers=setup.servers[0].workers, **common))
        scenario = Path(folder, "scenario.json")
        scenario.write_text(json.dumps(_write_scenario(setup)))
        return read_inputs(Options(scenario=str(scenario), **common))


def _write_scenario(setup: Setup) -> dict[str, object]:
    """Only the traffic and the servers' capacity."""
    traffic = setup.traffic
    config = {
        "arrivals": {"law": "poisson", "rate_per_s": traffic.rate_per_s},
        "service": traffic.endpoints[0].service.describe(),
        "servers": [{"speed": server.speed, "slots": server.workers} for server in setup.servers],
        "sources": {"population": traffic.clients},
        "non_idempotent_share": traffic.post_share,
    }
    return {"format": FORMAT, "system": "load_balancer", "warm_up_s": 0, "config": config}
