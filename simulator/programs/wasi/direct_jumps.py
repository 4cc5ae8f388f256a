"""Jump threading for modules from Go's compiler. It changes their speed, and not their behaviour.

Go wraps a function in `loop block block ... (br_table (local.get 0))`, and jumps by setting local 0 and repeating that loop. Each jump
thus costs an indirect branch and a check for interruption. The target of a forward jump is the end of an enclosing block, so it can go
there directly. Only the label of its `br` changes, and every offset in the module stays.
"""

import re
from collections.abc import Iterator

from simulator.programs.wasi.sections import CODE_SECTION, find_section, read_number

_NUMBER = rb"[\x80-\xff]*+[\x00-\x7f]"
_DISPATCH = re.compile(rb"(?:\x23\x00\x21\x01)?(?:\x02\x40)?\x03\x40((?:\x02\x40)+)\x20\x00\x0e")
_CONTROL = re.compile(
    rb"""(?> [\x20-\x24\x42\x0c\x0d\x10\x3f\x40] N   # variables, i64.const, br, br_if, call, memory.size, memory.grow
           | [\x45-\xc4\x00\x01\x05\x0f\x1a\x1b]     # no immediate
           | [\x28-\x3e] [\x00-\x03] N               # loads and stores
           | \x41 N (?!\x21\x00\x0c)                 # i32.const, unless it begins a jump
           | \x11 N N | \x43 .{4} | \x44 .{8}        # call_indirect, floats
           | \xfc (?:[\x00-\x07] | \x0a N N | \x0b N)  # conversions, memory.copy, memory.fill
         )*+
         (?: (?P<end>\x0b) | (?P<begin>[\x02-\x04][\x40\x7c-\x7f]) | \x41 (?P<case>N) \x21\x00\x0c (?P<label>N) )
    """.replace(b"N", _NUMBER),
    re.VERBOSE | re.DOTALL,
)
"""Skips to the next instruction of interest. It does not match beyond one that Go does not emit, so the rest stays as it is."""


def with_direct_jumps(module: bytes) -> bytes:
    """`module`, which must be valid, with its forward jumps made direct."""
    result = bytearray(module)
    for start in _functions(module):
        if dispatch := _DISPATCH.match(module, start):
            for at, end, label in _forward_jumps(module, dispatch.end(), len(dispatch[1]) // 2):
                for index in range(at, end):  # the new label is smaller, and LEB128 allows padding
                    result[index] = (label >> 7 * (index - at)) & 0x7F | 0x80 * (index < end - 1)
    return bytes(result)


def _functions(module: bytes) -> Iterator[int]:
    """The offset of each function's first instruction."""
    count, following = find_section(module, CODE_SECTION)
    for _function in range(count):
        size, at = read_number(module, following)
        following = at + size
        groups, at = read_number(module, at)
        for _locals in range(groups):
            at = read_number(module, at)[1] + 1
        yield at


def _forward_jumps(module: bytes, at: int, blocks: int) -> Iterator[tuple[int, int, int]]:
    """The start, end and new value of each label. `at` is in the br_table. Depths count from the loop, so they are also its label."""
    count, at = read_number(module, at)
    target_depths = []
    for _case in range(count + 1):
        label, at = read_number(module, at)
        target_depths.append(blocks - label)
    depth = open_blocks = blocks
    while open_blocks and (found := _CONTROL.match(module, at)):
        at, kind = found.end(), found.lastgroup
        if kind == "end":
            open_blocks -= depth == open_blocks
            depth -= 1
        elif kind == "begin":
            depth += 1
        elif read_number(module, label_at := found.start("label"))[0] == depth and not found["case"][-1] & 0x40:  # the sign
            target = target_depths[min(count, read_number(module, found.start("case"))[0])]
            if 0 < target <= open_blocks:
                yield label_at, at, depth - target
