"""The records of load generators. The conventions are those of records.py."""

from simulator.engine.clock import NEVER
from simulator.parts.jit.tables import Record, StreamKey


class Client(Record):
    """A load generator. Arrivals are drawn on a nominal clock, which runs `load_factor` times as fast as the simulation's."""

    arrival_distribution: int = 0  # its kind (parts/load/laws.py); the parameters are in `gaps`
    nominal: int = 0  # nominal time of the last arrival drawn
    nominal_carry: float = 0.0  # its rounding error
    load_factor: float = 1.0
    base_time: int = 0  # when `load_factor` last changed
    base_nominal: int = 0  # the nominal time then
    next_arrival: int = 0
    timer: int = 0  # sequence number of its NEXT_REQUEST
    has_curve: bool = False  # the rate follows its row of `curves`
    curve_period: float = 0.0  # the curve repeats after this time
    curve_requests: float = 0.0  # expected requests in one period
    base_expected: float = 0.0  # expected requests up to `base_time`
    closed_users: int = 0  # closed loop: each of these users waits for the response, thinks, and sends again
    think_law: int = 0  # distribution of the think time; the three `think` fields are named by parts/load/workload.py
    think: float = 0.0  # its mean
    think_key: StreamKey = 0

    first_request_type: int = 0  # its rows of `request_types`
    request_type_count: int = 0
    timeout: int = -1  # of a request; -1: none
    propagates_deadline: bool = True
    last_expired: int = -1  # the latest logged request that reached its timeout
    keys: int = 0  # number of data items
    skew: float = 0.0  # Zipf exponent of their popularity
    zipf_low: float = 0.0  # `zipf_areas` of both
    zipf_high: float = 0.0
    users: int = 0  # 0: every request comes from a new user
    first_address: int = 0  # of its first user
    audit_endpoint: int = -1  # checks the atomicity of each request's side effects; -1: none
    resets: bool = False  # it cancels each request at once
    anonymous: bool = False  # it has no credentials
    hostile: bool = False  # its requests do not count in verdicts
    arrival_key: StreamKey = 0
    request_type_key: StreamKey = 0
    item_key: StreamKey = 0
    user_key: StreamKey = 0
    draw_key: StreamKey = 0

    sent: int = 0  # requests; these four include the warm-up
    outstanding: int = 0
    succeeded: int = 0
    failed: int = 0


class RequestType(Record):
    """A kind of request that a client sends."""

    endpoint: int = 0  # of the client itself, whose program makes the call
    client: int = 0
    cumulative_share: float = 0.0  # of this type and the client's earlier ones
    deck: int = 0  # its first entry of `decks`
    deck_size: int = 0
    deck_key: StreamKey = 0
    dealt: int = 0  # samples used so far
    latency_min: int = NEVER
    latency_max: int = 0
