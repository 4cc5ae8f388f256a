"""Recordings as a run replays them: the stored columns, resampling and calibration. `simulator.importers.logs` makes them from files."""

from simulator.moved import forward

forward(__name__, "simulator.importers.logs")  # released versions had `read` and `preview` here
