"""One module (or package) per distributed system. Importing this package makes them all available, and loads the plugins.

A built-in system is imported when it is first asked for: see `find_system` and `registered` in engine/system.py. It then registers
itself, and the layers above find it by its key.

load_balancer/ and architecture/ have compiled kernels of their own. The others are protocols on the engine's actor kernel. Typically,
config.py declares the options, `__init__.py` builds the nodes from them, and the nodes exchange what messages.py defines. properties.py
checks invariants during the run, measures.py reports metrics, and story.py narrates the events.

No system imports another: shared code belongs in `simulator.parts`. No system reads a wall clock or uses a global RNG, so a run depends
only on its scenario, seed and actions.
"""

from importlib import import_module
from pkgutil import iter_modules

from simulator.engine.system import register_modules
from simulator.parts.plugins import STRATEGIES, SYSTEMS, plugins

register_modules({module.name: f"{__name__}.{module.name}" for module in iter_modules(__path__)})

_added = [*plugins(SYSTEMS), *plugins(STRATEGIES)]
if _added:  # strategies may have come after the Options that name them
    import_module("simulator.parts.balancing.choice").refresh_strategy_options()
