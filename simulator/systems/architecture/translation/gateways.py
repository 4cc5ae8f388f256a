"""The program of a gateway, and the kernel's arrays for rate limits and connections."""

from typing import NamedTuple

from simulator.engine.clock import S
from simulator.parts.jit.tables import Table, table_of
from simulator.parts.load.options import DeterministicService
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.kernel.enums import Opcode, ThreadUse, ThreatKind
from simulator.systems.architecture.kernel.feature_records import RateLimiter
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.options.diagram import Drawn, GatewayPart
from simulator.systems.architecture.translation import attacks
from simulator.systems.architecture.translation.calls import CallAssembler
from simulator.systems.architecture.translation.forwarding import emit_forward

STALL = "(stalls)"
"""The endpoint of a gateway that is reached by clients that never finish their requests, as in a Slowloris attack."""
KEEPALIVE_TIMEOUT = 75 * S
"""How long an idle connection stays open: NGINX's keepalive_timeout."""


class RateLimit(NamedTuple):
    """One rate limit of a gateway. by_key: for each account instead of each address."""

    gateway: GatewayPart
    rate_per_s: float
    by_key: bool


def rate_limits(config: Config) -> list[RateLimit]:
    """The rate limits of all gateways, in the order of `State.rate_limiters`."""
    return [
        RateLimit(gateway, rate, by_key)
        for gateway in config.parts
        if gateway.kind == "gateway"
        for rate, by_key in ((gateway.rate_per_s, False), (gateway.account_rate_per_s, True))
        if rate
    ]


def emit_endpoint(program: CallAssembler, gateway: GatewayPart, name: str) -> None:
    """Emit an endpoint of a gateway. Refusals that cost no work come first."""
    if name == STALL:
        _emit_stall(program, gateway)
        return
    if gateway.cookies:
        program.endpoint.thread_use = ThreadUse.OPTIONAL
    limiters = [number for number, limit in enumerate(rate_limits(program.config)) if limit.gateway.name == gateway.name]
    before, after = ([], limiters) if program.config.faulty == "refuses_after_work" else (limiters, [])
    if gateway.sheds_from:
        program.emit(Op(code=Opcode.SHED_LOAD, probability=gateway.sheds_from))
    if gateway.streams:
        program.emit(Op(code=Opcode.OPEN_STREAM, count=gateway.streams, flag=gateway.counts_cancelled))
    for limiter in before:
        program.emit(Op(code=Opcode.RATE_LIMIT, operand=limiter))
    if gateway.handshake_ms:
        program.emit(Op(code=Opcode.CONNECT, duration=KEEPALIVE_TIMEOUT))
        program.emit_work(DeterministicService(mean_ms=gateway.handshake_ms))
    if gateway.authentication_ms:
        program.emit_work(DeterministicService(mean_ms=gateway.authentication_ms))
        program.emit(Op(code=Opcode.AUTHENTICATE))
    attacks.emit_defences(program, gateway)
    program.emit_work(gateway.work)
    emit_forward(program, name)
    for limiter in after:
        program.emit(Op(code=Opcode.RATE_LIMIT, operand=limiter))
    program.emit(Op(code=Opcode.RETURN))


def _emit_stall(program: CallAssembler, gateway: GatewayPart) -> None:
    """A stalled request holds a connection until the header timeout, unless a bug lets it in with a forged SYN cookie."""
    if gateway.cookies and program.config.faulty == "takes_any_cookie":
        program.endpoint.thread_use = ThreadUse.OPTIONAL
        program.emit(Op(code=Opcode.RECORD_THREAT, operand=ThreatKind.FORGED_COOKIE, flag=True))
        program.emit_work(gateway.work)
        emit_forward(program, next(iter(program.wiring.endpoints(gateway.name)), ""))
        program.emit(Op(code=Opcode.RETURN))
    else:
        program.emit_timed(Op(code=Opcode.SLEEP, flag=True), DeterministicService(mean_ms=gateway.header_s * 1000))
        program.emit(Op(code=Opcode.FAIL))


def rate_limiter_table(config: Config) -> Table[RateLimiter]:
    """The kernel's record of each rate limit."""
    return table_of(
        RateLimiter,
        [
            RateLimiter(
                rate=round(rate_per_s * 1000),
                burst=gateway.burst * 1000,
                by_key=by_key,
                delay_above=-1 if gateway.delay is None else gateway.delay * 1000,
                shared_bucket=not by_key and (not gateway.by_address or config.faulty == "one_limit_for_all"),
            )
            for gateway, rate_per_s, by_key in rate_limits(config)
        ],
    )


def tracks_connections(component: Drawn) -> bool:
    """Whether a component needs a row of `State.connections`."""
    if component.kind == "gateway":
        return bool(component.streams or component.handshake_ms)
    return component.kind == "balancer" and bool(component.connection_s)
