"""The State as compiled code accesses it: one pointer to a table with the addresses of its arrays and of functions such as a strategy's.

A State is a named tuple of arrays. Numba would pass fifty arrays to each function as four hundred scalars, which take longer to compile
than the kernel's logic. The address table does not change during a call, so LLVM may keep its entries in registers.
"""

import operator
from collections.abc import Mapping, Sequence
from functools import cache, partial
from hashlib import sha256
from typing import NamedTuple

from llvmlite import ir
from numba import typeof, types
from numba.core.cpu import CPUContext
from numba.core.datamodel import DataModelManager
from numba.core.imputils import impl_ret_borrowed
from numba.core.pythonapi import _UnboxContext
from numba.core.typing.templates import AbstractTemplate, AttributeTemplate, Signature, signature
from numba.extending import NativeValue, infer_getattr, lower_builtin, lower_getattr_generic, models, register_model, unbox
from numba.np.arrayobj import load_item, populate_array

from simulator.parts.jit.address_table import addresses as addresses

WORD = ir.IntType(64)


class Called(NamedTuple):
    """A function that the kernel calls by its address, as in `s.pick(...)`."""

    returns: types.Type
    takes: int  # the number of its arguments, all int64
    owner: int | None = None  # if there are several implementations: the position of the argument that selects one


class DirectRecords(types.Array):
    """A one-dimensional array of records whose indexes are never negative. Counting from the end costs four instructions an access."""


register_model(DirectRecords)(models.ArrayModel)


@lower_builtin(operator.getitem, DirectRecords, types.Integer)
def _lower_record(context: CPUContext, builder: ir.IRBuilder, call: Signature, arguments: Sequence[ir.Value]) -> ir.Value:
    array = context.make_array(call.args[0])(context, builder, arguments[0])
    index = context.cast(builder, arguments[1], call.args[1], types.intp)
    return load_item(context, builder, call.args[0], builder.gep(array.data, [index], inbounds=True))


class StateView(types.Type):
    """The Numba type of the pointer. arrays: the type of each and its offset in the address table, where the functions follow."""

    def __init__(self, state: NamedTuple, functions: Mapping[str, Called], direct_records: bool = False) -> None:
        self.arrays: dict[str, tuple[types.Array, int]] = {}
        offset = 0
        for name, array in state._asdict().items():
            array_type = typeof(array)
            array_class = DirectRecords if direct_records and array.dtype.names and array.ndim == 1 else types.Array
            self.arrays[name] = array_class(array_type.dtype, array_type.ndim, "C"), offset
            offset += 1 + array.ndim
        self.functions, self.functions_offset = dict(functions), offset
        for name in functions:
            _register_call(name)
        super().__init__(f"StateView{sha256(repr([self.arrays, self.functions]).encode()).hexdigest()[:12]}")


def signature_of(view: StateView, name: str) -> Signature:
    """The signature with which a function that is called by address has to be compiled. Its first argument is the State."""
    called = view.functions[name]
    return signature(called.returns, view, *[types.int64] * called.takes)


@register_model(StateView)
class _PointerModel(models.PrimitiveModel):
    def __init__(self, manager: DataModelManager, view: StateView) -> None:
        super().__init__(manager, view, WORD)


@unbox(StateView)
def _unbox(_view: StateView, address: ir.Value, context: _UnboxContext) -> NativeValue:
    return NativeValue(context.pyapi.long_as_longlong(address))


@infer_getattr
class _Attributes(AttributeTemplate):
    key = StateView

    def generic_resolve(self, view: StateView, name: str) -> types.Type | None:  # type: ignore[override]
        if name in view.functions:
            return _method_type(view, name)
        return view.arrays[name][0] if name in view.arrays else None


@cache
def _method_type(view: StateView, name: str) -> types.BoundFunction:
    called = view.functions[name]

    class Method(AbstractTemplate):
        key = f"StateView.{name}"

        def generic(self, _arguments: object, _keywords: object) -> Signature:
            return signature(called.returns, *[types.int64] * called.takes, recvr=view)

    return types.BoundFunction(Method, view)


def _load_entry(builder: ir.IRBuilder, table: ir.Value, offset: int | ir.Value) -> ir.Value:
    """Load an entry of the address table. The load is marked invariant, so LLVM may hoist and reuse it."""
    index = ir.Constant(WORD, offset) if isinstance(offset, int) else offset
    entry = builder.load(builder.gep(builder.inttoptr(table, WORD.as_pointer()), [index], inbounds=True))
    entry.set_metadata("invariant.load", builder.module.add_metadata([]))
    return entry


@lower_getattr_generic(StateView)
def _lower_array(context: CPUContext, builder: ir.IRBuilder, view: StateView, table: ir.Value, name: str) -> ir.Value:
    array_type, offset = view.arrays[name]
    shape = [_load_entry(builder, table, offset + 1 + axis) for axis in range(array_type.ndim)]
    itemsize = ir.Constant(WORD, context.get_abi_sizeof(context.get_data_type(array_type.dtype)))
    strides = [itemsize]
    for size in shape[:0:-1]:
        strides.insert(0, builder.mul(strides[0], size, flags=["nsw"]))
    data = builder.inttoptr(_load_entry(builder, table, offset), context.get_data_type(array_type.dtype).as_pointer())
    array = context.make_array(array_type)(context, builder)
    populate_array(array, data=data, shape=shape, strides=strides, itemsize=itemsize, meminfo=None)
    return impl_ret_borrowed(context, builder, array_type, array._getvalue())


def _lower_call(name: str, context: CPUContext, builder: ir.IRBuilder, call: Signature, arguments: Sequence[ir.Value]) -> ir.Value:
    """Emit an indirect call through the address table."""
    view, function_type = call.args[0], context.call_conv.get_function_type(call.return_type, call.args)
    assert isinstance(view, StateView)
    owner, offset = view.functions[name].owner, view.functions_offset + list(view.functions).index(name)
    if owner is not None:
        offset = builder.add(builder.mul(arguments[1 + owner], ir.Constant(WORD, len(view.functions))), ir.Constant(WORD, offset))
    pointer = builder.inttoptr(_load_entry(builder, arguments[0], offset), function_type.as_pointer())
    status, result = context.call_conv.call_function(builder, pointer, call.return_type, call.args, arguments)
    with builder.if_then(status.is_error, likely=False):
        context.call_conv.return_status_propagate(builder, status)
    return result


@cache
def _register_call(name: str) -> None:
    """Register the lowering of `s.name(...)` with Numba."""
    lower_builtin(f"StateView.{name}", StateView, types.VarArg(types.Any))(partial(_lower_call, name))
