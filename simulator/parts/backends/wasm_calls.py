"""Gives WebAssembly entry points the signatures that Numba's have. An array is passed as its address and its shape."""

from collections.abc import Callable, Sequence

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
    def call(table: int, *arguments: float | Ints | Floats) -> int:
        words: list[float] = []
        arrays = []  # keeps converted arrays alive during the call
        for parameter, argument in zip(parameters, arguments, strict=True):
            if not isinstance(argument, np.ndarray):
                words.append(argument)
            elif not argument.size:
                words += (0, *argument.shape)
            else:
                arrays.append(np.ascontiguousarray(argument, parameter.dtype))  # NumPy's indices have 32 bits in the browser
                words += (arrays[-1].ctypes.data, *argument.shape)
        return export(table, *words)

    return call
