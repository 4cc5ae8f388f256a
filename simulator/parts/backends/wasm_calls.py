"""Gives WebAssembly entry points the signatures that Numba's have. An array is passed as its address and its shape."""

from collections.abc import Callable, Sequence
from ctypes import addressof, c_char

import numpy as np

from simulator.parts.backends.definition import KernelDefinition
from simulator.parts.jit.interface import FLOAT, Parameter
from simulator.parts.jit.tables import Floats, Ints

Call = Callable[..., int]


def bind_entry_points(kernel: KernelDefinition, find_export: Callable[[str, str], Call]) -> dict[str, Call]:
    """find_export: the `entry_point` method of a host's Instance."""
    calls = {}
    for name, (_function, parameters, _has_result) in kernel.entry_points.items():
        formats = ["d" if parameter == FLOAT else "q" * (1 + parameter.ndim) for parameter in parameters]
        export = find_export(name, "q" + "".join(formats))
        has_arrays = any(parameter.ndim for parameter in parameters)
        calls[name] = _flatten_arrays(export, parameters) if has_arrays else export
    return calls


def _flatten_arrays(export: Call, parameters: Sequence[Parameter]) -> Call:
    dtypes = [np.dtype(parameter.dtype) if parameter.ndim else None for parameter in parameters]

    def call(table: int, *arguments: float | Ints | Floats) -> int:
        words: list[float] = []
        arrays = []  # keeps converted arrays alive during the call
        for dtype, argument in zip(dtypes, arguments, strict=True):
            if not isinstance(argument, np.ndarray):
                words.append(argument)
            elif not argument.size:
                words += (0, *argument.shape)
            else:
                arrays.append(array := np.ascontiguousarray(argument, dtype))  # NumPy's indices have 32 bits in the browser
                words += (_find_address(array), *argument.shape)
        return export(table, *words)

    return call


def _find_address(array: Ints | Floats) -> int:
    """`array.ctypes` takes several times as long as a buffer, which counts in short runs. Only a writable array has that buffer."""
    return addressof(c_char.from_buffer(array.data)) if array.flags.writeable else array.ctypes.data
