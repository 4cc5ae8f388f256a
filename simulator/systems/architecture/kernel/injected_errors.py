"""The action `errors`: an instance fails a share of its calls, either on arrival or in place of a successful response."""

from simulator.parts.jit.inner import plain
from simulator.systems.architecture.kernel.connections import client_of
from simulator.systems.architecture.kernel.draws import health_draw
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Task


@plain
def inject_error(s: View, call: Task, after_work: bool) -> bool:
    """Whether a call has to fail at this point. It then counts like an error of its endpoint. Probes and background tasks never fail."""
    node = s.nodes[call.node]
    if call.link < 0 or node.errors_after_work != after_work or health_draw(s, call, 0) >= node.error_share:
        return False
    if not client_of(s, call).hostile:
        node.errors += 1
    return True
