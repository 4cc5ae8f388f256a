"""What the numerical parts of the trace import share."""

from typing import TypeAlias

import numpy as np
import numpy.typing as npt

Times: TypeAlias = npt.NDArray[np.float64]

GOLDEN_FRACTION = 0.6180339887498949
"""Its multiples, modulo 1, spread evenly for any count. They stand in for random numbers, so that an import needs no seed."""
