"""Index arrays that also work where NumPy's `intp` has 32 bits, as in WebAssembly.

There, `arange`, `nonzero`, `searchsorted`, `bincount` and arrays of Python integers give int32 too. Convert those to int64 before shifting
them or multiplying them by a time, because an overflow is silent.
"""

import numpy as np
from numpy.typing import NDArray


def as_indices(values: NDArray[np.int64]) -> NDArray[np.intp]:
    """`values` for `reduceat`, which rejects a wider type. On a 64-bit platform this is the same array."""
    return values.astype(np.intp, copy=False)
