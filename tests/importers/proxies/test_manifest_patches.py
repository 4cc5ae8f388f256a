"""Patches of Kubernetes manifests change only what they must, and are withheld where they could break a cluster."""

import json
import re
from difflib import ndiff

import pytest
import yaml

from simulator.importers import proxies
from simulator.importers.proxies.joined_files import join_files
from simulator.importers.proxies.listing import list_lines, list_notes
from simulator.importers.proxies.patching.patch import make_patch
from simulator.importers.proxies.read_back import find_needed_version
from simulator.importers.proxies.scenario import config_of
from simulator.scenarios.withheld import Withheld
from tests.importers.proxies.manifest_patching import (
    PROBE,
    SERVICE,
    apply_remedies,
    import_manifests,
    patch_manifests,
    write_ingress,
    write_manifests,
)

pytestmark = pytest.mark.slow

ROLLOUT = ("pre_stop", "readiness_probe", "no_unavailable")
ALB = "alb.ingress.kubernetes.io/"
HPA = """\
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: shop}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
  minReplicas: 4
  maxReplicas: 5
  metrics: [{type: Resource, resource: {name: METRIC, target: {type: Utilization, averageUtilization: 70}}}]
"""
CLAIM = "---\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {accessModes: [MODE]}\n"
VOLUME = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]"


def list_changes(before, after):
    return [line[0] + line[2:].strip() for line in ndiff(before.splitlines(), after.splitlines()) if line[0] in "+-"]


def get_pod(text):
    return next(yaml.safe_load_all(text))["spec"]["template"]["spec"]


def write_hook(command):
    return f"lifecycle:\n  preStop:\n    exec:\n      command: {command}"


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_a_bare_deployment_gets_only_new_lines(tmp_path, newline):
    text = write_manifests().replace("\n", newline)
    patched = patch_manifests(tmp_path, text, *ROLLOUT)
    assert list_changes(text, patched) == [
        *("+lifecycle:", "+preStop:", "+sleep:", "+seconds: 15", "+readinessProbe:", "+tcpSocket:", "+port: 8000"),
        *("+terminationGracePeriodSeconds: 45", "+strategy:", "+rollingUpdate:", "+maxUnavailable: 0"),
    ]
    assert patched.count("\n") == patched.count(newline)


def test_flow_style_stays_flow_style(tmp_path):
    liveness = "livenessProbe: {httpGet: {path: /health, port: 8000}, periodSeconds: 5, failureThreshold: 2}"
    text = write_manifests("strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 50%}}", container=liveness)
    added = [line for line in list_changes(text, patch_manifests(tmp_path, text, "no_unavailable", "patient_liveness")) if line[0] == "+"]
    assert added == [
        "+strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}",
        "+livenessProbe: {httpGet: {path: /health, port: 8000}, periodSeconds: 5, failureThreshold: 12, timeoutSeconds: 5}",
    ]


def write_list(objects):
    return {"apiVersion": "v1", "kind": "List", "items": objects}


@pytest.mark.parametrize(
    "write",
    [
        yaml.safe_dump_all,
        lambda objects: yaml.safe_dump(write_list(objects), indent=4).rstrip(),
        lambda objects: json.dumps(write_list(objects), indent=4),
        lambda objects: "".join(f"{json.dumps(each, indent=2)}\n" for each in objects),
    ],
    ids=["lists without indentation", "a List without a last line end", "JSON", "JSON objects"],
)
def test_other_layouts_lose_no_line(tmp_path, write):
    text = write(list(yaml.safe_load_all(write_manifests("strategy: {}"))))
    removed = {line[1:] for line in list_changes(text, patch_manifests(tmp_path, text, *ROLLOUT)) if line[0] == "-"}
    assert removed <= {"strategy: {}", '"strategy": {},', "}", "]"}  # a bracket gets a comma


def test_the_diff_of_a_folder_names_its_files():
    deployment = write_manifests().removesuffix(SERVICE).replace("\n", "\r\n")
    joined = join_files({"app/service.yaml": SERVICE.encode(), "app/deployment.yaml": deployment.encode()}, as_documents=True)
    document, setup = import_manifests(joined.decode())
    diff = make_patch(document, apply_remedies(document, "pre_stop"), setup, "all.yaml").diff
    assert re.findall(rb"(?m)^\+ +seconds: 15(\r?)$", diff) == [b"\r"]


@pytest.mark.parametrize(
    "command",
    [
        '["sleep", "5"]',
        "[/bin/sh, -c, 'sleep 5; nginx -s quit']",
        "\n        - sh\n        - -c\n        - sleep 5",
        "\n        - sh\n        - -c\n        - |\n          sleep 5\n          nginx -s quit",
    ],
)
def test_an_existing_sleep_gets_only_another_number(tmp_path, command):
    text = write_manifests(pod="terminationGracePeriodSeconds: 60", container=write_hook(command))
    assert patch_manifests(tmp_path, text, "pre_stop") == re.sub(r"\b5\b", "15", text).replace(": 60", ": 70")


@pytest.mark.parametrize(
    "hook",
    [
        write_hook("[nginx, -s, quit]"),
        write_hook("[sh, -c, 'nginx -s quit; sleep 5']"),
        write_hook("[sh, -c, 'sleep 5 && drain &']"),
        write_hook("[sh, -c, 'sleep $DELAY']"),
        "lifecycle: {preStop: {httpGet: {path: /drain, port: 8000}}}",
    ],
)
@pytest.mark.parametrize("is_sidecar", [False, True])
def test_a_hook_that_does_something_else_is_left_alone(hook, is_sidecar):
    sidecar = "- name: agent\n  image: example/agent:1\n  " + hook.replace("\n", "\n  ")
    document, _setup = import_manifests(write_manifests(sidecars=sidecar) if is_sidecar else write_manifests(container=hook))
    with pytest.raises(Withheld, match="preStop"):
        apply_remedies(document, "pre_stop")


@pytest.mark.parametrize("command", ["['sleep 5']", "[sh, -c, sleep, '5']", "[sleep, '5']"])
def test_the_number_in_a_hook_that_fails_is_not_changed(command):
    sidecar = "- name: agent\n  image: gcr.io/distroless/static\n  " + write_hook(command).replace("\n", "\n  ")
    with pytest.raises(Withheld, match="cannot run"):
        apply_remedies(import_manifests(write_manifests(sidecars=sidecar))[0], "pre_stop")


def test_sidecars_outlast_the_application(tmp_path):
    sidecars = "- {name: sql, image: cloud-sql-proxy}\n- {name: agent, image: agent, lifecycle: {preStop: {sleep: {seconds: 10}}}}"
    native = "initContainers: [{name: mesh, image: proxy, restartPolicy: Always}]"
    pod = get_pod(patch_manifests(tmp_path, write_manifests(pod=native, sidecars=sidecars), "pre_stop"))
    assert [each["lifecycle"]["preStop"]["sleep"]["seconds"] for each in pod["containers"]] == [15, 20, 25]
    assert (pod["terminationGracePeriodSeconds"], "lifecycle" in pod["initContainers"][0]) == (45, False)


@pytest.mark.parametrize(
    ("parts", "reason"),
    [
        ({"spec": "strategy: {type: Recreate}"}, "Recreate"),
        ({"pod": VOLUME, "rest": CLAIM.replace("MODE", "ReadWriteOnce")}, "persistentVolumeClaim"),
        ({"pod": VOLUME}, "persistentVolumeClaim"),
        ({"pod": "hostNetwork: true"}, "hostNetwork"),
        ({"sidecars": "- {name: agent, image: agent, ports: [{containerPort: 90, hostPort: 90}]}"}, "hostPort"),
        ({"pod": "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a}]}}"}, "podAntiAffinity"),
    ],
)
@pytest.mark.parametrize("key", ["no_unavailable", "servers_1"])
def test_no_further_pod_is_added_where_it_may_not_run(parts, reason, key):
    document, _setup = import_manifests(write_manifests(**parts))
    with pytest.raises(Withheld, match=reason):
        apply_remedies(document, key)


def test_no_sleep_is_added_if_the_only_new_pod_has_to_wait_for_it():
    text = write_manifests("strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}", VOLUME, replicas=1)
    with pytest.raises(Withheld, match="outage"):
        apply_remedies(import_manifests(text)[0], "pre_stop")


@pytest.mark.parametrize("key", ["pre_stop", "readiness_probe"])
def test_no_handler_is_added_that_an_overlay_may_add_too(key):
    overlay = "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop}\nspec: {template: {spec: {containers: [{name: web}]}}}\n"
    with pytest.raises(Withheld, match="kustomize"):
        apply_remedies(import_manifests(write_manifests(rest=overlay))[0], key)


def test_a_claim_for_many_nodes_allows_a_surge(tmp_path):
    text = write_manifests(pod=VOLUME, rest=CLAIM.replace("MODE", "ReadWriteMany"))
    assert "maxUnavailable: 0" in patch_manifests(tmp_path, text, "no_unavailable")


@pytest.mark.parametrize("port", ["targetPort: $PORT", "targetPort: 8000, protocol: UDP"])
def test_no_probe_is_added_without_a_known_tcp_port(port):
    document, _setup = import_manifests(write_manifests().replace("targetPort: http", port))
    with pytest.raises(Withheld, match="port"):
        apply_remedies(document, "readiness_probe")


@pytest.mark.parametrize(
    "probes",
    [
        "livenessProbe: &probe\n  httpGet: {path: /health, port: 8000}\nreadinessProbe: *probe",
        "readinessProbe: &probe\n  httpGet: {path: /health, port: 8000}\nlivenessProbe: *probe",
        "readinessProbe: &probe\n  httpGet: {path: /health, port: 8000}\nlivenessProbe:\n  <<: *probe",
    ],
)
def test_a_probe_that_shares_an_anchor_changes_alone(tmp_path, probes):
    (container,) = get_pod(patch_manifests(tmp_path, write_manifests(container=probes), "patient_liveness"))["containers"]
    assert container["readinessProbe"] == {"httpGet": {"path": "/health", "port": 8000}}
    assert container["livenessProbe"] == container["readinessProbe"] | {"timeoutSeconds": 5, "failureThreshold": 6}


def test_a_liveness_probe_keeps_the_grace_period_that_the_pod_had(tmp_path):
    text = write_manifests(container="livenessProbe: {tcpSocket: {port: 8000}}")
    pod = get_pod(patch_manifests(tmp_path, text, "liveness_grace", "pre_stop"))
    assert (pod["terminationGracePeriodSeconds"], pod["containers"][0]["livenessProbe"]["terminationGracePeriodSeconds"]) == (45, 30)


def test_a_longer_deregistration_delay_leaves_the_other_attributes(tmp_path):
    attributes = "alb.ingress.kubernetes.io/target-group-attributes: a=b,deregistration_delay.timeout_seconds="
    text = write_manifests(rest=write_ingress("alb", "alb.ingress.kubernetes.io/target-type: ip", f"{attributes}5"))
    assert patch_manifests(tmp_path, text, drain_limit_ms=30_000) == text.replace(f"{attributes}5", f"{attributes}30")


@pytest.mark.parametrize(("name", "other"), [("shop", 2), ("cart", 0)])
def test_a_deployment_that_shares_an_anchor_stays_as_it_is(tmp_path, name, other):
    shop, cart = (list(yaml.safe_load_all(write_manifests().replace("shop", each))) for each in ("shop", "cart"))
    cart[0]["spec"]["template"]["spec"] = shop[0]["spec"]["template"]["spec"]
    text = yaml.safe_dump(write_list([*shop, *cart]))
    assert "*id001" in text
    patched = patch_manifests(tmp_path, text, "pre_stop", upstream=name)
    assert yaml.safe_load(patched)["items"][other] == yaml.safe_load(text)["items"][other]


@pytest.mark.parametrize("metric", ["cpu", "memory"])
def test_more_replicas_go_to_the_autoscaler(tmp_path, metric):
    text = write_manifests(container="resources: {requests: {cpu: 500m}}", rest=HPA.replace("METRIC", metric))
    assert patch_manifests(tmp_path, text, "servers_2") == re.sub(r"(m..Replicas): \d", r"\1: 6", text)


def test_more_replicas_keep_a_percentage(tmp_path):
    text = write_manifests("strategy: {rollingUpdate: {maxSurge: 50%, maxUnavailable: 30%}}")
    assert patch_manifests(tmp_path, text, "servers_4") == text.replace("replicas: 4", "replicas: 8")


def test_the_progress_deadline_stays_above_the_minimum_ready_time(tmp_path):
    text = write_manifests("progressDeadlineSeconds: 20", container=PROBE, rest=write_ingress("alb", f"{ALB}target-type: ip"))
    spec = next(yaml.safe_load_all(patch_manifests(tmp_path, text, "min_ready")))["spec"]
    assert (spec["minReadySeconds"], spec["progressDeadlineSeconds"]) == (30, 50)


@pytest.mark.parametrize(
    ("ingress", "strategy", "added"),
    [
        (write_ingress("nginx"), "peak_ewma", "nginx.ingress.kubernetes.io/load-balance: ewma"),
        (
            write_ingress("alb", f"{ALB}target-type: ip", f"{ALB}target-group-attributes: stickiness.type=lb_cookie"),
            "least_connections",
            "stickiness.type=lb_cookie,load_balancing.algorithm.type=least_outstanding_requests",
        ),
    ],
)
def test_a_strategy_is_one_annotation(tmp_path, ingress, strategy, added):
    assert added in patch_manifests(tmp_path, write_manifests(rest=ingress), strategy={"name": strategy})


def test_a_strategy_is_withheld_if_its_ingress_has_other_services():
    other = "          - {path: /cart, pathType: Prefix, backend: {service: {name: cart, port: {number: 80}}}}\n"
    document, _setup = import_manifests(write_manifests(rest=write_ingress("nginx") + other))
    with pytest.raises(Withheld, match="other Services"):
        apply_remedies(document, strategy={"name": "peak_ewma"})


def test_a_strategy_of_traefik_needs_a_recent_release(tmp_path):
    route = "{apiVersion: traefik.io/v1alpha1, kind: IngressRoute, metadata: {name: shop}}"
    spec = {"spec": {"routes": [{"match": "PathPrefix(`/`)", "services": [{"name": "shop", "port": 80}]}]}}
    text, change = write_manifests(rest="---\n" + yaml.safe_dump(yaml.safe_load(route) | spec)), {"strategy": {"name": "power_of_two"}}
    assert list_changes(text, patch_manifests(tmp_path, text, **change)) == ["+strategy: p2c"]
    document, _setup = import_manifests(text)
    assert find_needed_version(document, config_of(apply_remedies(document, **change))) == "3.4"


def test_a_strategy_of_envoy_gateway_goes_into_the_policy_of_the_route(tmp_path):
    rest = (
        "---\napiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: shop}\n"
        "spec: {parentRefs: [{name: eg}], rules: [{backendRefs: [{name: shop, port: 80}]}]}\n"
        "---\napiVersion: gateway.envoyproxy.io/v1alpha1\nkind: BackendTrafficPolicy\nmetadata: {name: shop}\n"
        "spec:\n  targetRefs: [{kind: TARGET}]\n"
    )
    text, change = write_manifests(rest=rest), {"strategy": {"name": "smooth_weighted_round_robin"}}
    assert "type: RoundRobin" in patch_manifests(tmp_path, text.replace("TARGET", "HTTPRoute, name: shop"), **change)
    with pytest.raises(Withheld):
        apply_remedies(import_manifests(text.replace("TARGET", "Gateway, name: eg"))[0], **change)


@pytest.mark.parametrize(("source", "name"), [("---\n# Source: shop/templates/web.yaml\n", "out.yaml"), ("", "stdin")])
def test_rendered_manifests_get_their_fields_named(source, name):
    document, setup = import_manifests(source + write_manifests())
    config = apply_remedies(document, "pre_stop")
    assert make_patch(document, config, setup, name).diff.decode().split("\n")[1:-1] == [
        "Deployment shop (shop/templates/web.yaml)" if source else "Deployment shop",
        "  spec.template.spec.terminationGracePeriodSeconds: 45",
        "  spec.template.spec.containers[name=web].lifecycle.preStop.sleep.seconds: 15",
    ]
    assert [line.kind for line in list_lines(document, config)] == ["context", "add", "add"]
    assert ["1.30" in note for note in list_notes(document, config)] == [True, *[False] * bool(source)]


def test_a_patch_quotes_no_variable(tmp_path):
    text = write_manifests(container="env:\n  - name: PASSWORD\n    value: hunter2")
    document, setup = import_manifests(text)
    config = apply_remedies(document, *ROLLOUT)
    assert b"hunter2" not in make_patch(document, config, setup, "shop.yaml").diff
    assert "hunter2" not in proxies.lines_to_change(document, config, setup).text()
    assert "hunter2" in patch_manifests(tmp_path, text, *ROLLOUT)
