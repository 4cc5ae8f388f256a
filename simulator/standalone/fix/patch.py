"""A fix as a unified diff against the user's own file."""

from __future__ import annotations

from typing import TYPE_CHECKING

from simulator.reports.fix.model import Fix
from simulator.scenarios.document import ScenarioDocument

if TYPE_CHECKING:
    from simulator.importers.proxies import ProxySetup


def write_patch(document: ScenarioDocument, fix: Fix, setup: ProxySetup, name: str) -> bytes:
    """The diff, in the file's own encoding, below the fix's warnings as comments. name: the file's. Raises Mistake for another file."""
    raise NotImplementedError
