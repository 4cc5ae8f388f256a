"""Aliases the modules of parts/balancing/strategies under their released import path.

A strategy file that is placed in this folder is loaded like a built-in one.
"""

import sys
from importlib import import_module
from pkgutil import iter_modules

from simulator.parts.balancing import strategies as _builtin
from simulator.parts.balancing.strategies import *  # noqa: F403  (any of its names may be imported)

for _module in iter_modules(_builtin.__path__):
    sys.modules[f"{__name__}.{_module.name}"] = globals()[_module.name] = import_module(f"{_builtin.__name__}.{_module.name}")
for _module in iter_modules(__path__):  # noqa: F405  (every package has one)
    import_module(f"{__name__}.{_module.name}")
