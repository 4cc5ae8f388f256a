"""Request outcomes, as kernels count them and report them to strategies."""

IN_SYSTEM, OK, TIMED_OUT, CRASHED, REFUSED, REJECTED, NO_SERVER, OVERFLOW, LIMITED, SHED, CANCELLED, DROPPED, LOST = range(13)
OUTCOMES = ("in_system", "ok", "timeout", "crashed", "refused", "rejected", "no_server", "overflow", "limited", "shed",
            "cancelled", "dropped", "lost")
