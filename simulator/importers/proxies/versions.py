"""The release of a proxy that a patch needs."""

from simulator.importers.proxies.read_back import origin_of, plan_patch
from simulator.importers.proxies.releases import find_requirement
from simulator.scenarios.document import ScenarioDocument
from simulator.systems.load_balancer.config import Config


def find_needed_version(document: ScenarioDocument, config: Config) -> str:
    """Such as "3.6" for a patch towards `config`. Raises Mistake if there is no such patch.

    Empty if common releases handle the patch rightly, or if the file already has a directive of the release that it needs.
    """
    plan, goal = plan_patch(document, config)
    needed = find_requirement(origin_of(document), plan, goal)
    return needed.version if needed else ""
