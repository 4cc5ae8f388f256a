"""Load generation: when clients send which requests, and the statistics of finished requests."""

import numpy as np

from simulator.engine.chance import below, uniform
from simulator.engine.clock import NEVER
from simulator.parts.jit.inner import inline, plain
from simulator.parts.load import laws
from simulator.parts.load.buckets import bucket_of
from simulator.parts.load.rate_curve import expected_until, reached_at
from simulator.parts.load.workload import FIRST_THOUGHTS, think_time, zipf_between
from simulator.systems.architecture.kernel.call_log import log_call
from simulator.systems.architecture.kernel.connections import address_of, client_of
from simulator.systems.architecture.kernel.databases import VERSION_STRIDE
from simulator.systems.architecture.kernel.draws import derive_draw
from simulator.systems.architecture.kernel.enums import EventKind, Invariant, Outcome, Stage
from simulator.systems.architecture.kernel.events import (
    allocate_task,
    free_task,
    init_call,
    make_ready,
    next_sequence,
    report_violation,
    schedule,
)
from simulator.systems.architecture.kernel.layout import ANONYMOUS, View
from simulator.systems.architecture.kernel.paths import add_to_totals
from simulator.systems.architecture.kernel.probes import finish_probe
from simulator.systems.architecture.kernel.records import Cells, Task
from simulator.systems.architecture.kernel.samples import deal_sample


@plain
def send_request(s: View, c: Cells, client_id: int) -> None:
    """Send a client's next request, and schedule the one after it."""
    client = s.clients[client_id]
    task = allocate_task(s, c)
    index = client.sent
    request_type = client.first_request_type
    if client.request_type_count > 1:
        drawn = uniform(client.request_type_key, index)
        last_type = request_type + client.request_type_count - 1
        while request_type < last_type and drawn > s.request_types[request_type].cumulative_share:
            request_type += 1
    init_call(c, task)
    task.request, task.client = index * len(s.clients) + client_id, client_id
    task.request_type = request_type
    task.sample = deal_sample(s, request_type)
    task.draw = task.request_draw = index if client_id == 0 else derive_draw(client.draw_key, index, 0)
    task.source = index if client.users == 0 else below(client.user_key, index, client.users)
    if client.arrival_distribution == laws.RECORDED_ARRIVALS:
        task.key = s.recorded[2, index]
    else:
        task.key = zipf_between(client.item_key, index, client.keys, client.skew, client.zipf_low, client.zipf_high)
    task.parent = task.parent_id = task.link = -1
    task.attempt = 0
    task.endpoint = s.request_types[request_type].endpoint
    task.component = s.endpoints[task.endpoint].component
    task.node = s.components[task.component].first_node
    task.pc = s.endpoints[task.endpoint].first_op
    task.arrived = task.began = c.now
    task.deadline = task.client_deadline = NEVER if client.timeout < 0 else c.now + client.timeout
    task.event = task.call_message = next_sequence(c)
    task.call_cause = task.response_message = task.response_cause = -1
    c.in_system += 1
    c.in_system_area -= c.now
    client.sent += 1
    client.outstanding += 1
    draw_next_arrival(s, c, client_id)
    make_ready(s, c, task, Stage.RUNNABLE)
    if client.audit_endpoint >= 0:
        start_audit(s, c, task, client.audit_endpoint)


@plain
def start_audit(s: View, c: Cells, request: Task, endpoint: int) -> None:
    """Start the background task that later checks the atomicity of a request's side effects."""
    auditor = allocate_task(s, c)
    init_call(c, auditor)
    auditor.request, auditor.client = request.request, request.client
    auditor.request_type = -1
    auditor.draw = auditor.request_draw = request.draw
    auditor.source = request.source
    auditor.key = request.key
    auditor.parent = auditor.parent_id = auditor.link = -1
    auditor.attempt = 0
    auditor.endpoint = endpoint
    auditor.component = request.component
    auditor.node = request.node
    auditor.pc = s.endpoints[endpoint].first_op
    auditor.arrived = auditor.began = c.now
    auditor.deadline = auditor.client_deadline = NEVER
    auditor.call_message = -1
    auditor.event = request.call_message
    make_ready(s, c, auditor, Stage.RUNNABLE)


@plain
def start_closed_loop(s: View, c: Cells, client_id: int) -> None:
    """Schedule the first request of each closed-loop user, after a think time."""
    client = s.clients[client_id]
    for user in range(client.closed_users):
        schedule(s, c, think_time(client, FIRST_THOUGHTS + user), EventKind.NEXT_REQUEST, client_id)


@plain
def draw_next_arrival(s: View, c: Cells, client_id: int) -> None:
    """Draw the nominal time of an open-loop client's next request, if it has one, and schedule it."""
    client = s.clients[client_id]
    gap = laws.gap(client.arrival_distribution, s.gaps[client_id], s.recorded, client.arrival_key, client.sent)
    if gap < 0.0:
        return
    exact = gap + client.nominal_carry
    rounded = np.floor(min(exact, laws.LONGEST) + 0.5)
    client.nominal_carry = exact - rounded
    client.nominal += int(rounded)
    schedule_arrival(s, c, client_id)


@plain
def schedule_arrival(s: View, c: Cells, client_id: int) -> None:
    """Convert the nominal time of the next request to simulation time at the current load factor, and schedule it."""
    client = s.clients[client_id]
    if client.has_curve:
        expected = client.base_expected + (client.nominal - client.base_nominal) / (client.load_factor * 1e9)
        time = reached_at(s.curves[client_id], client.curve_period, client.curve_requests, expected)
        if time < 0.0:
            client.timer = -1
            return
        client.next_arrival = max(c.now, laws.whole(time))
    else:
        client.next_arrival = client.base_time + laws.whole((client.nominal - client.base_nominal) / client.load_factor)
    client.timer = schedule(s, c, client.next_arrival, EventKind.NEXT_REQUEST, client_id)


@plain
def set_load(s: View, c: Cells, client_id: int, factor: float) -> None:
    """From now on, let a client send at `factor` times its initial rate."""
    client = s.clients[client_id]
    if client.has_curve:
        expected = expected_until(s.curves[client_id], client.curve_period, client.curve_requests, float(c.now))
        client.base_nominal += laws.whole((expected - client.base_expected) * client.load_factor * 1e9)
        client.base_expected = expected
    else:
        client.base_nominal += laws.whole((c.now - client.base_time) * client.load_factor)
    client.base_time = c.now
    client.load_factor = factor
    schedule_arrival(s, c, client_id)


@plain
def finish_request(s: View, c: Cells, task: Task) -> None:
    """End a root task: a client's request, or a background task."""
    task.done = c.now
    log_call(s, c, task)
    if task.request_type < 0:
        if s.endpoints[task.endpoint].probe >= 0:
            finish_probe(s, task)
        if task.outcome != Outcome.OK and s.endpoints[task.endpoint].delivers_message:
            report_violation(s, c, Invariant.NO_LOST_MESSAGES, task, task.component)
        free_task(s, c, task)
        return
    c.in_system -= 1
    c.in_system_area += c.now
    client = client_of(s, task)
    client.outstanding -= 1
    client.succeeded += task.outcome == Outcome.OK
    client.failed += task.outcome != Outcome.OK
    if client.closed_users:
        schedule(s, c, c.now + think_time(client, task.request // len(s.clients)), EventKind.NEXT_REQUEST, task.client)
    if task.outcome == Outcome.OK:
        check_read_your_writes(s, c, task)
    if task.sent >= c.warm_up_end:
        s.outcomes[task.request_type, task.outcome] += 1
        if task.outcome == Outcome.OK:
            record_latency(s, c, task)
    else:
        s.warm_up_outcomes[task.request_type, task.outcome] += 1
    free_task(s, c, task)


@inline
def record_latency(s: View, c: Cells, task: Task) -> None:
    """Add a successful request to the latency histogram and to the total critical path."""
    request_type, latency = s.request_types[task.request_type], c.now - task.sent
    c.unaccounted += abs(latency - add_to_totals(s, task))
    bucket = bucket_of(latency)
    s.histogram[task.request_type, bucket, 0] += 1
    s.histogram[task.request_type, bucket, 1] += latency
    request_type.latency_min = min(request_type.latency_min, latency)
    request_type.latency_max = max(request_type.latency_max, latency)


@plain
def check_read_your_writes(s: View, c: Cells, task: Task) -> None:
    """Remember a user's last write, and report a later read of that key that returned an older version from the same database."""
    address = address_of(s, task)
    if address == ANONYMOUS:
        return
    last_write = s.last_writes[address]
    key, version, acknowledged = last_write[0], last_write[1], last_write[2]
    if task.version_written >= 0:
        last_write[0], last_write[1], last_write[2] = task.key, task.version_written, c.now
    elif (
        0 <= task.version_read < version
        and task.version_read % VERSION_STRIDE == version % VERSION_STRIDE
        and task.key == key
        and task.sent >= acknowledged
    ):
        report_violation(s, c, Invariant.READ_YOUR_WRITES, task, task.key)
