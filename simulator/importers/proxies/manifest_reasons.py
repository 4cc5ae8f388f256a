"""The explanations that only the report on Kubernetes manifests has. See reasons.py."""

from simulator.engine.words import N_
from simulator.importers.report.deployment_reasons import HOOK_REASONS
from simulator.importers.report.reason import Reason

UNSELECTED = N_("No Service in the manifests selects its pods. If it gets requests, add its Service, and its Ingress or HTTPRoute.")
MANIFEST_REASONS = {
    "front_end": Reason("used", N_("The front end is {name}.")),
    "long_time": Reason(
        "approximated", N_("This field is in seconds, not milliseconds. Check the value: only {value} s of it are simulated."), True
    ),
    "unvalidated": Reason(
        "approximated",
        N_("The model of {name} follows its documentation and source code. It was not validated against real rollouts."),
        True,
    ),
    "unknown_front_end": Reason(
        "approximated",
        N_(
            "The controller is not known, so round robin without retries is assumed. Add its IngressClass, or its Gateway and GatewayClass."
        ),
        True,
    ),
    "other_front_end": Reason(
        "approximated", N_("Also reaches these pods, through {name}, whose endpoint updates are not simulated. Test it separately."), True
    ),
    "through_kube_proxy": Reason(
        "approximated",
        N_("The front end does not know the pods: kube-proxy chooses one for each connection. This was not validated."),
        True,
    ),
    "kept_connections": Reason(
        "approximated",
        N_(
            "Clients are assumed to keep a connection until it has been idle for 90 s. "
            "They must retry a request that crosses a pod's close of one, which is not simulated."
        ),
        True,
    ),
    "assumed_connections": Reason(
        "approximated", N_("A log does not show connections, so {count} equally active clients were assumed. Set sources.population.")
    ),
    "direct_callers": Reason(
        "ignored",
        N_("Other pods call this Service through kube-proxy, which never retries. Test it without its Ingress or route too."),
        True,
    ),
    "cloud_balancer": Reason(
        "ignored", N_("The cloud's load balancer is not simulated. If it targets the pods, it may need much longer to follow them."), True
    ),
    "headless": Reason(
        "approximated", N_("Simulated like kube-proxy, but its clients use DNS. Their caches add to the propagation delay."), True
    ),
    "shared_service": Reason(
        "approximated", N_("The Service selects {count} workloads. This one is tested as if it got all of the requests."), True
    ),
    "mesh": Reason(
        "ignored", N_("A service mesh is not simulated. Its proxy has its own retries, and may stop before the application."), True
    ),
    "sidecar_on_path": Reason(
        "approximated",
        N_("Requests pass through this container, so the shorter preStop sleep of the two applies. Its probes are ignored."),
        True,
    ),
    "sidecar_stops_first": Reason(
        "ignored",
        N_("This container does not sleep as long as the application in preStop. Requests that need it may fail, which is not simulated."),
        True,
    ),
    "other_container": Reason("ignored", N_("Only the application's container is simulated.")),
    "other_definition": Reason(
        "ignored", N_("Another definition of this Deployment, which is not merged. Test the rendered manifests of one environment."), True
    ),
    "partial_hook": Reason(
        "approximated", N_("Only the sleep of this hook is simulated, as if the application kept serving during it."), True
    ),
    "unknown_hook": Reason(
        "ignored", N_("It is not known how long the application keeps serving during this hook, so 0 s is assumed."), True
    ),
    **HOOK_REASONS,
    "probe_port": Reason(
        "approximated",
        N_("The probe checks another port than the one that gets the requests. Both are assumed to open and close together."),
        True,
    ),
    "exec_probe": Reason("approximated", N_("The command is assumed to succeed only while the application listens."), True),
    "calibrated_hpa": Reason(
        "approximated",
        N_("The CPU target is taken to be reached when half of the workers are busy. The starting replicas are the minimum."),
    ),
    "idle_hpa": Reason("ignored", N_("The replicas stay fixed: only scaling by CPU is simulated, and that needs a CPU request."), True),
    "other_metric": Reason("ignored", N_("Only the first CPU metric is simulated.")),
    "below_minimum": Reason(
        "ignored",
        N_("The HPA's minimum, {count}, is simulated. Remove replicas, or applying the manifest may scale down to it first."),
        True,
    ),
    "alb_registration": Reason(
        "approximated",
        N_("A new pod is assumed to get requests after one health check interval, {seconds} s. AWS publishes no figure."),
        True,
    ),
    "no_readiness_gate": Reason(
        "approximated", N_("No readiness gate is assumed. If the Namespace has the label that injects one, add it to the manifests."), True
    ),
}
