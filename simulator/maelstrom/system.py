"""Registers the system `maelstrom`, which only replays recordings. It is not listed with the built-in systems."""

from simulator.engine.system import enlist_unlisted
from simulator.engine.words import N_
from simulator.maelstrom.definition import maelstrom_system

KEY = "maelstrom"
SYSTEM = maelstrom_system(KEY, N_("Your own program"))
enlist_unlisted(SYSTEM)
