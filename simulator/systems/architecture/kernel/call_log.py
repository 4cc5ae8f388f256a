"""Logs finished calls, and counts them for the live figures while their tasks are still in the CPU's cache.

Of every call Python needs only a checksum and the latency. Whole rows are written for the few requests that a segment may show.
"""

from simulator.parts.jit.inner import inline, plain
from simulator.systems.architecture.kernel.call_checksums import compute_checksum
from simulator.systems.architecture.kernel.client_records import Client
from simulator.systems.architecture.kernel.connections import client_of
from simulator.systems.architecture.kernel.enums import Outcome
from simulator.systems.architecture.kernel.layout import LATENCY_BITS, LONGEST_LATENCY, ExtractColumn, LogColumn, View
from simulator.systems.architecture.kernel.records import Cells, Task


@plain
def log_call(s: View, c: Cells, task: Task) -> None:
    """Append a finished call to the call log, if the run keeps one."""
    if not c.logs_calls:
        return
    client = client_of(s, task)
    s.call_checksums[c.logged_calls] = compute_checksum(task)
    c.logged_calls += 1
    sample_call(s, c, task)
    is_request = task.link < 0 and task.request_type >= 0
    has_run = (task.link >= 0 or is_request) and task.arrived >= 0 and task.left >= 0
    if is_request and task.outcome == Outcome.OK:
        s.request_latencies[c.logged_requests] = task.done - task.sent
        c.logged_requests += 1
    if has_run and task.outcome == Outcome.OK and not client.hostile:
        log_latency(s, c, task.component, task.left - task.arrived)
        if is_request:
            log_latency(s, c, len(s.components), task.left - task.arrived)
    if task.link >= 0:
        count_at_link(s, task, client)
    elif is_request and 0 <= client.timeout <= task.done - task.sent:
        client.last_expired = max(client.last_expired, task.request)
    if has_run:
        count_at_component(s, task, client)


@inline
def sample_call(s: View, c: Cells, task: Task) -> None:
    """Count a call's messages, and write its row if its request is among those that ../tracing/call_sampler.py still keeps."""
    index = task.request if len(s.clients) == 1 else task.request // len(s.clients)
    messages = 0
    if task.link >= 0:
        messages = messages_in_window(c, task)
        c.logged_messages += messages
        c.last_index = max(c.last_index, index)
    if index & (c.stride - 1) == 0:
        write_row(s, c.logged_rows, task)
        s.log_extract[ExtractColumn.INDEX_AT_CLIENT, c.logged_rows] = index
        s.log_extract[ExtractColumn.MESSAGES, c.logged_rows] = messages
        c.logged_rows += 1


@inline
def log_latency(s: View, c: Cells, group: int, ns: int) -> None:
    """Append the sort key of a latency. group: a component, or one more for the requests of all users."""
    s.latency_keys[c.logged_latencies] = (group << LATENCY_BITS) | (LONGEST_LATENCY - min(ns, LONGEST_LATENCY))
    c.logged_latencies += 1


@plain
def write_row(s: View, at: int, task: Task) -> None:
    """Copy a task into a row of the log."""
    entry = s.call_log[at]
    entry[LogColumn.CALL_MESSAGE] = task.call_message
    entry[LogColumn.RESPONSE_MESSAGE] = task.response_message
    entry[LogColumn.CALL_CAUSE] = task.call_cause
    entry[LogColumn.RESPONSE_CAUSE] = task.response_cause
    entry[LogColumn.REQUEST] = task.request
    entry[LogColumn.REQUEST_TYPE] = task.request_type
    entry[LogColumn.CALLER] = task.caller if task.parent >= 0 else -1
    entry[LogColumn.NODE] = task.node
    entry[LogColumn.ENDPOINT] = task.endpoint
    entry[LogColumn.ATTEMPT] = task.attempt
    entry[LogColumn.OUTCOME] = task.outcome
    entry[LogColumn.LINK] = task.link
    entry[LogColumn.SENT] = task.sent
    entry[LogColumn.ARRIVED] = task.arrived
    entry[LogColumn.BEGAN] = task.began
    entry[LogColumn.LEFT] = task.left
    entry[LogColumn.DONE] = task.done
    entry[LogColumn.DUE] = task.due


@inline
def messages_in_window(c: Cells, task: Task) -> int:
    """How many of a call's two messages belong to the current segment, by the rule of `is_in_window` in ../tracing/call_messages.py."""
    if task.parent < 0 or task.caller < 0 or task.node < 0:
        return 0
    return int(is_in_window(c, task.sent, task.arrived, task.due)) + int(is_in_window(c, task.left, task.done, task.due))


@inline
def is_in_window(c: Cells, sent: int, arrived: int, due: int) -> bool:
    """Whether a message was sent, and arrived or would have arrived after the start of the current segment."""
    return sent >= 0 and ((arrived if arrived >= 0 else due) > c.window_start or arrived == -1 or c.window_start == 0)


@inline
def is_refused(task: Task) -> bool:
    """Whether a call was rejected or throttled on arrival."""
    return task.outcome in (Outcome.REJECTED, Outcome.LIMITED) and task.response_cause == task.call_message


@inline
def count_at_link(s: View, task: Task, client: Client) -> None:
    """Add an attempt to the totals of its link."""
    link = s.links[task.link]
    if client.hostile:
        link.attack += 1
        link.attack_retries += task.attempt > 0
        return
    link.logged += 1
    if task.outcome != Outcome.OK:
        link.rejected += is_refused(task)
    elif task.done >= 0 and (link.timeout < 0 or task.done - task.sent < link.timeout):
        link.in_time += not is_past_deadline(s, task, client)


@inline
def is_past_deadline(s: View, task: Task, client: Client) -> bool:
    """Whether a call's request or a later one has timed out: the deadlines of a client pass in order.

    A deadline that is not propagated applies only to the client's own calls.
    """
    if task.request > client.last_expired or task.request_type < 0:
        return False
    return bool(s.endpoints[task.endpoint].has_deadline if client.propagates_deadline else s.links[task.link].drops_deadline)


@inline
def count_at_component(s: View, task: Task, client: Client) -> None:
    """Add a call that has reached an instance and left it to the totals of its component."""
    if is_refused(task):
        return
    component, inside = s.components[task.component], task.left - task.arrived
    is_admitted = task.outcome == Outcome.OK or inside > 0
    if is_admitted:
        component.all_admitted += 1
        component.all_late += task.outcome == Outcome.LATE
        component.all_cpu_ns += s.endpoints[task.endpoint].cpu_ns
    if client.hostile:
        return
    component.begun += task.began >= 0
    if is_admitted:
        component.served += task.outcome == Outcome.OK
        component.timed += 1
        component.inside_ns += inside
        component.entry_ns += task.began - task.arrived if task.began >= 0 else inside
