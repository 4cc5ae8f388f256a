"""The real systems, by name."""

from tests.validation.services.systems import gallery, helpdesk, shop, travel

SYSTEMS = {module.SYSTEM.name: module.SYSTEM for module in (shop, gallery, travel, helpdesk)}
CASES = {f"{system.name}-{case.name}": (system, case) for system in SYSTEMS.values() for case in system.cases}
"""By the names that `make validate ONLY=...` takes."""
