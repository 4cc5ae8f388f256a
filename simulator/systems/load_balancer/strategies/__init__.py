"""Aliases the modules of parts/balancing/strategies under their released import path.

A strategy file that is placed in this folder is loaded like a built-in one.
"""

import sys
from importlib import import_module
from pkgutil import iter_modules

from simulator.parts.balancing import strategies as _home
from simulator.parts.balancing.strategies import *  # noqa: F403  (any of its names may be imported)

for _one in iter_modules(_home.__path__):
    sys.modules[f"{__name__}.{_one.name}"] = globals()[_one.name] = import_module(f"{_home.__name__}.{_one.name}")
for _one in iter_modules(__path__):  # noqa: F405  (every package has one)
    import_module(f"{__name__}.{_one.name}")
