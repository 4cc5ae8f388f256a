"""Compiles the statements of a function."""

import ast
from collections.abc import Callable, Sequence

from simulator.parts.jit.wasm import encoding as op
from simulator.parts.jit.wasm import memory
from simulator.parts.jit.wasm.expressions import Expressions
from simulator.parts.jit.wasm.operators import binary
from simulator.parts.jit.wasm.values import INT, NOTHING, Body, Type, UnsupportedError, Value, cast, common, unpacked

RESULT = "return"
"""The name of the result among the types of the variables. No variable can have it."""


class WidenedError(Exception):
    """A variable needs a wider type than the code so far has assumed, so the function has to be compiled again."""


class Statements:
    """One attempt to compile a function. types: one for each variable; they are kept from attempt to attempt.

    may_convert: whether a variable may be assigned values of different types. It then holds all of them in the widest type.
    """

    def __init__(self, body: Body, expressions: Expressions, types: dict[str, Type], may_convert: bool) -> None:
        self._may_convert = may_convert
        self._body, self._expressions, self._types = body, expressions, types
        self._depth = 0  # of blocks within the innermost loop
        self.line = 0  # of the current statement

    def declare_parameter(self, name: str, argument: Value) -> None:
        """Make an argument a variable. It is copied only if the variable has a wider type."""
        value = self._widened(name, argument)
        self._expressions.variables[name] = argument if value == argument else self._body.evaluate(value.type, value.code)

    def block(self, nodes: Sequence[ast.stmt]) -> None:
        """Compile consecutive statements, as far as they can be reached."""
        pending = list(reversed(nodes))
        while pending:
            node = pending.pop()
            self.line = node.lineno
            if isinstance(node, ast.If):
                pending += reversed(self._branch(node))
            else:
                self._statement(node)
            if isinstance(node, (ast.Return, ast.Break, ast.Continue)):
                return

    def assign(self, target: ast.expr, value: Value) -> None:
        """Compile an assignment."""
        match target:
            case ast.Name(name):
                value, variables = self._widened(name, value), self._expressions.variables
                variables[name] = self._body.assign(variables.get(name) or self._body.variable(value.type), value.code)
            case ast.Tuple(targets):
                for item_target, item in zip(targets, unpacked(value), strict=True):
                    self.assign(item_target, item)
            case ast.Attribute() | ast.Subscript():
                memory.store(self._body, self._expressions.reference(target), value)
            case _:
                raise UnsupportedError(f"assigning to {ast.unparse(target)}")

    def _widened(self, name: str, value: Value) -> Value:
        assumed = self._types.setdefault(name, value.type)
        if value.type != assumed and not self._may_convert:
            raise UnsupportedError(f"{name} as both {assumed} and {value.type}")
        self._types[name] = common(assumed, value.type)
        if self._types[name] != assumed:
            raise WidenedError
        return cast(value, assumed)

    def _statement(self, node: ast.stmt) -> None:
        body, value_of = self._body, self._expressions.value
        match node:
            case ast.Pass() | ast.Expr(ast.Constant()) | ast.AnnAssign(value=None):
                pass
            case ast.Expr(source):
                value_of(source)
            case ast.Assign(targets, source):
                self._assign_all(targets, value_of(source))
            case ast.AnnAssign(target, _, ast.expr() as source):
                self.assign(target, value_of(source))
            case ast.AugAssign(ast.Name() as target, operator, source):
                self.assign(target, binary(body, operator, value_of(target), value_of(source)))
            case ast.AugAssign(ast.Attribute() | ast.Subscript() as target, operator, source):
                reference = self._expressions.reference(target)
                memory.store(body, reference, binary(body, operator, memory.load(body, reference), value_of(source)))
            case _:
                self._control_flow(node)

    def _assign_all(self, targets: Sequence[ast.expr], value: Value) -> None:
        if len(targets) > 1 or isinstance(value.type, tuple):  # one target may be a variable that the value reads
            value = self._body.evaluate(value.type, value.code)
        for target in targets:
            self.assign(target, value)

    def _control_flow(self, node: ast.stmt) -> None:
        emit, condition = self._body.emit, self._expressions.condition
        match node:
            case ast.Return(source):
                emit(self._widened(RESULT, self._expressions.value(source) if source else NOTHING).code, op.RETURN)
            case ast.Assert(test):
                self._body.trap_if(condition(test), op.I32_EQZ)
            case ast.While(test, statements, []):
                self._loop(lambda: self._leave_unless(test), lambda: None, statements)
            case ast.For(target, ast.Call(ast.Name("range"), arguments), statements, []):
                self._range_loop(target, arguments, statements)
            case ast.Continue() | ast.Break():
                emit(op.BR, op.unsigned(self._depth + isinstance(node, ast.Break)))
            case _:
                raise UnsupportedError(f"the statement {ast.unparse(node).splitlines()[0]}")

    def _branch(self, node: ast.If) -> Sequence[ast.stmt]:
        """Compile an `if`. Where its condition is constant, return the statements that replace it instead."""
        with self._body.aside() as test:
            truth = self._expressions.jump_if(False, node.test, 0)
        if truth is not None:
            self._body.emit(op.BLOCK, bytes(test), op.END)
            return node.body if truth else node.orelse
        blocks = 2 if node.orelse else 1
        self._body.emit(op.BLOCK * blocks, bytes(test))
        self._depth += blocks
        self.block(node.body)
        if node.orelse:
            self._body.emit(op.BR, op.unsigned(1), op.END)
            self._depth -= 1
            self.block(node.orelse)
        self._depth -= 1
        self._body.emit(op.END)
        return ()

    def _range_loop(self, target: ast.expr, arguments: Sequence[ast.expr], statements: Sequence[ast.stmt]) -> None:
        body, bounds = self._body, arguments[:2] if arguments[1:] else [ast.Constant(0), *arguments]
        counter, stop = (body.evaluate(INT, cast(self._expressions.value(bound), INT).code) for bound in bounds)
        try:
            step = ast.literal_eval(arguments[2]) if arguments[2:] else 1
        except ValueError:
            raise UnsupportedError("a range whose step is not a literal") from None

        def advance() -> None:
            self.assign(target, counter)
            body.assign(counter, counter.code, op.i64(step), op.I64_ADD)

        is_over = binary(body, ast.GtE() if step > 0 else ast.LtE(), counter, stop)
        self._loop(lambda: body.emit(is_over.code, op.BR_IF, op.unsigned(1)), advance, statements)

    def _leave_unless(self, test: ast.expr) -> None:
        if self._expressions.jump_if(False, test, 1) is False:
            self._body.emit(op.BR, op.unsigned(1))

    def _loop(self, leave_if_over: Callable[[], None], advance: Callable[[], None], statements: Sequence[ast.stmt]) -> None:
        outer, self._depth = self._depth, 0
        self._body.emit(op.BLOCK, op.LOOP)
        leave_if_over()
        advance()
        self.block(statements)
        self._body.emit(op.BR, op.unsigned(0), op.END, op.END)
        self._depth = outer
