"""A Numba rewrite that compiles each member of a KernelEnum as an int64 constant. Importing this module registers it.

Numba would give every enumeration a type of its own. Functions would then be compiled once for members and again for the integers that
records hold, and Numba 0.61 raises a TypeError for some operations that mix the two.
"""

from numba.core import ir
from numba.core.ir_utils import get_definition, guard
from numba.core.rewrites import Rewrite, register_rewrite

from simulator.parts.jit.tables import KernelEnum


@register_rewrite("before-inference")
class _FoldMembers(Rewrite):
    """Replaces `Enumeration.MEMBER`, where Enumeration is a global name, by the member's value."""

    def match(self, func_ir: ir.FunctionIR, block: ir.Block, typemap: object, calltypes: object) -> bool:
        self._block = block
        self._members: list[tuple[ir.Assign, KernelEnum]] = []
        for assign in block.find_insts(ir.Assign):
            if isinstance(assign.value, ir.Expr) and assign.value.op == "getattr":
                owner = guard(get_definition, func_ir, assign.value.value)
                if isinstance(owner, ir.Global) and isinstance(owner.value, type) and issubclass(owner.value, KernelEnum):
                    self._members.append((assign, owner.value[assign.value.attr]))
        return bool(self._members)

    def apply(self) -> ir.Block:
        for assign, member in self._members:
            assign.value = ir.Const(member.value, assign.loc, use_literal_type=False)  # a literal type would specialize each callee
        return self._block
