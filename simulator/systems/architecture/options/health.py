"""The options of a service for adding instances by hand, for their warm-up, and for their readiness and liveness probes."""

from simulator.engine.words import N_
from simulator.parts.options import Option, quantity
from simulator.systems.architecture.options.policies import startup_option

PROBE = "Kubernetes, Probe"


class ManualScaling(Option, title=N_("Manual scaling")):
    __doc__ = N_("Lets actions add and remove instances while the system runs.")

    max_instances: int = quantity(10, N_("Maximum instances"), ge=1, le=1000)
    startup_s: float = startup_option(5.0)


class InstanceWarmUp(Option, title=N_("Warm-up")):
    __doc__ = N_("A new or restarted instance starts cold: its caches are empty and its code is not yet JIT-compiled.")

    factor: float = quantity(3.0, N_("Cold-start slowdown"), ge=1, le=1000, about=N_("1: no slowdown."))
    time_s: float = quantity(
        10.0, N_("Warm-up time"), "s", ge=0.001, le=86_400, about=N_("The slowdown factor falls to 1 in ten equal steps over this time.")
    )


class ProbeOptions(Option):
    """What both kinds of probe have."""

    period_s: float = quantity(10.0, N_("Period"), "s", ge=1, le=86_400, source=f"{PROBE}, periodSeconds")
    timeout_s: float = quantity(
        1.0,
        N_("Timeout"),
        "s",
        ge=0.001,
        le=3600,
        source=f"{PROBE}, timeoutSeconds",
        about=N_("The probe queues for a thread and a core like a call. It fails if that takes longer than this, or if it is rejected."),
    )
    failure_threshold: int = quantity(
        3,
        N_("Failure threshold"),
        ge=1,
        le=1000,
        source=f"{PROBE}, failureThreshold",
        about=N_("The number of consecutive probes that must fail."),
    )
    initial_delay_s: float = quantity(
        0.0,
        N_("Initial delay"),
        "s",
        ge=0,
        le=86_400,
        source=f"{PROBE}, initialDelaySeconds",
        about=N_("Time from the end of a new or restarted instance's startup until its first probe."),
    )


class ReadinessProbe(ProbeOptions, title=N_("Readiness probe")):
    __doc__ = N_("An instance that fails this probe gets no new calls until it passes again. A new or restarted one must pass it first.")

    success_threshold: int = quantity(
        1,
        N_("Success threshold"),
        ge=1,
        le=1000,
        source=f"{PROBE}, successThreshold",
        about=N_("The number of consecutive probes that must succeed."),
    )


class LivenessProbe(ProbeOptions, title=N_("Liveness probe")):
    __doc__ = N_("An instance that fails this probe is killed and restarted, and its calls fail.")

    restart_s: float = quantity(
        5.0,
        N_("Restart time"),
        "s",
        ge=0,
        le=86_400,
        about=N_("Time until it runs again. Repeated restarts add a backoff of 10 s, which doubles up to 300 s (CrashLoopBackOff)."),
    )
