"""The source of the two modules that connect a user's module with our WASI.

The user's module imports WASI, and WASI needs that module's memory. To break the cycle, the front module exports functions that jump
through a table, and the back module, which is instantiated last, fills that table.
"""

from ctypes import sizeof
from pathlib import Path

from simulator.programs.wasi.abi import CALLS, PARAMETERS
from simulator.programs.wasi.mailbox import BUFFER_BYTES, CATCH_UP, NEVER, TICK_NS, WAIT, Mailbox

PAGE_BYTES = 1 << 16


def front_source() -> str:
    """It exports the table and then the functions of CALLS."""
    functions = (
        f'(func (export "{name}") {_type(name)} {" ".join(_arguments(name))} (call_indirect {_type(name)} (i32.const {index})))'
        for index, name in enumerate(CALLS)
    )
    return f'(module (table (export "table") {len(CALLS)} funcref) {" ".join(functions)})'


def back_source() -> str:
    """It imports the user's memory, the table and the entry into Python, and exports the mailbox."""
    narrow = {name: getattr(Mailbox, name).offset for name, *_ in Mailbox._fields_}
    narrow |= {"WAIT": WAIT, "CATCH_UP": CATCH_UP, "BUFFER_BYTES": BUFFER_BYTES}
    constants = {name: f"(i32.const {value})" for name, value in narrow.items()}
    constants |= {"NEVER": f"(i64.const {NEVER})", "TICK_NS": f"(i64.const {TICK_NS})"}
    hot = Path(__file__).with_name("hot_calls.wat").read_text(encoding="utf-8").format_map(constants)
    return f"""(module
        (import "" "memory" (memory $guest 0)) (import "" "table" (table {len(CALLS)} funcref)) (import "" "python" (func $python))
        (memory $box (export "mailbox") {sizeof(Mailbox) // PAGE_BYTES + 1})
        (elem (i32.const 0) {" ".join(f"${name}" if f"(func ${name} " in hot else f"$python.{name}" for name in CALLS)})
        {" ".join(map(_passed_to_python, CALLS))}
        {hot})"""


def _passed_to_python(name: str) -> str:
    stores = (
        f"(i64.store $box (i32.const {Mailbox.arguments.offset + 8 * index}) {value if kind == 'I' else f'(i64.extend_i32_u {value})'})"
        for index, (kind, value) in enumerate(zip(PARAMETERS[name], _arguments(name), strict=True))
    )
    return f"(func $python.{name} {_type(name)} {' '.join(stores)} (call $call_python (i32.const {CALLS.index(name)})) return)"


def _type(name: str) -> str:
    parameters = " ".join("i64" if kind == "I" else "i32" for kind in PARAMETERS[name])
    return f"(param {parameters}) (result {'' if name == 'proc_exit' else 'i32'})"


def _arguments(name: str) -> list[str]:
    return [f"(local.get {index})" for index in range(len(PARAMETERS[name]))]
