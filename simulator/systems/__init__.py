"""One module (or package) per distributed system. Importing this package registers them all, and all strategies."""

from importlib import import_module
from pkgutil import iter_modules

from simulator.parts.balancing.choice import refresh_strategy_options
from simulator.parts.plugins import STRATEGIES, SYSTEMS, plugins

for _module in iter_modules(__path__):
    import_module(f"{__name__}.{_module.name}")
plugins(SYSTEMS)
plugins(STRATEGIES)
refresh_strategy_options()  # also those that came after the Options that name them
