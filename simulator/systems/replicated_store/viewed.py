"""The options of designs with views and a master."""

from pydantic import field_validator

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity


class Viewed(Option, title=N_("Views")):
    __doc__ = N_("How quickly the master detects a failed replica, and how long a replica may keep serving requests without hearing "
                 "from the master.")

    heartbeat_ms: float = quantity(100.0, N_("Heartbeat interval"), "ms", ge=1, le=3_600_000)
    failure_timeout_ms: float = quantity(1000.0, N_("Failure timeout"), "ms", ge=1, le=3_600_000, about=N_(
        "The master removes a replica from the view after this long without a heartbeat."))
    lease_ms: float = quantity(700.0, N_("Lease"), "ms", ge=1, le=3_600_000, about=N_(
        "How long a replica may keep serving requests after sending a heartbeat that the master acknowledged. The lease is shorter than "
        "the failure timeout, so it expires before the replica is replaced."))
    resend_ms: float = quantity(200.0, N_("Update resend interval"), "ms", ge=1, le=3_600_000)

    @field_validator("lease_ms")
    @classmethod
    def _lease_is_shorter(cls, lease: float, info) -> float:
        if lease >= info.data.get("failure_timeout_ms", float("inf")):
            raise ValueError(N_("The lease must be shorter than the failure timeout."))
        return lease
