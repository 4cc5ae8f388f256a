"""Hooks that fail, and manifests that a cluster would reject or send no request to."""

from io import BytesIO

import pytest

from simulator.importers.deployments import read_deployment
from simulator.importers.kubernetes.hooks import HOOK_FAULTS
from simulator.importers.proxies.source import find_place
from simulator.scenarios.mistake import Mistake
from simulator.systems.load_balancer.deployment.timing import find_ready_s
from tests.importers.proxies.manifests import ALB, deployment, http_route, ingress, list_reasons, load, read, read_text, service, write

pytestmark = pytest.mark.slow

IMAGE = "registry.example.com/app:1"
SLEEP = {"preStop": {"sleep": {"seconds": 31}}}
PROBE = {"httpGet": {"port": "web"}}


@pytest.mark.parametrize(
    ("command", "image", "seconds", "fault"),
    [
        (["sleep 20"], IMAGE, 0, "hook_not_split"),
        ("sleep 20", IMAGE, 0, "hook_not_split"),
        (["/bin/sh -c", "sleep 20"], IMAGE, 0, "hook_not_split"),
        (["sh", "-c", "sleep", "20"], IMAGE, 0, "hook_not_script"),
        (["sh", "-e", "sleep 20"], IMAGE, 0, "hook_not_script"),
        (["sh", "-c sleep 20"], IMAGE, 0, "hook_not_script"),
        (["sleep", "$WAIT"], IMAGE, 0, "hook_bad_duration"),
        (["sleep", "20", "&&", "true"], IMAGE, 0, "hook_bad_duration"),
        (["sh", "-c", "sleep 20"], "gcr.io/distroless/java:21", 0, "hook_without_shell"),
        (["sleep", "20"], "cgr.dev/chainguard/static", 0, "hook_without_shell"),
        (["sh", "-c", "'sleep 20'"], IMAGE, 0, None),
        (["sh", "-c", "sleep $(WAIT)"], IMAGE, 0, None),
        (["echo", "hello;", "sleep", "20"], IMAGE, 0, None),
        (["sh", "/drain.sh"], IMAGE, 0, None),
        (["sh", "-c", "sleep 5", "20"], IMAGE, 5, None),
        (["/usr/bin/env", "bash", "-euo", "pipefail", "-c", "sleep $WAIT"], IMAGE, 9, None),
        (["sleep", "20"], "gcr.io/distroless/java:debug-nonroot", 20, None),
        (["sleep", "20"], "example.com/scratchpad:1", 20, None),
    ],
)
def test_a_command_is_read_as_its_arguments(command, image, seconds, fault):
    container = {"image": image, "env": [{"name": "WAIT", "value": "9"}], "lifecycle": {"preStop": {"exec": {"command": command}}}}
    document = load(deployment(container=container), service())
    assert document.options.deployment.rollout.pre_stop_s == seconds
    assert list_reasons(document) & set(HOOK_FAULTS) == {fault} - {None}


@pytest.mark.parametrize(
    ("objects", "line"),
    [
        ([deployment(), service(target="web")], "targetPort: web"),
        ([deployment(container={"readinessProbe": {"tcpSocket": {"port": "http"}}}), service(target=8081)], "targetPort: 8081"),
        ([deployment(), service(publishNotReadyAddresses=True)], "publishNotReadyAddresses: true"),
        ([deployment(), service(externalTrafficPolicy="Local"), ingress("alb")], "externalTrafficPolicy: Local"),
        ([deployment(container={"lifecycle": {"prestop": {"sleep": {"seconds": 5}}}}), service()], "prestop:"),
        ([deployment(), service(ports=[{"port": 81, "targetPort": 80}]), ingress("traefik")], "- path: /"),
        ([deployment(), service(ports=[{"port": 81}]), http_route()], "- backendRefs:"),
        ([deployment(container={"livenessProbe": PROBE}), service()], "port: web"),
        ([deployment(container={"lifecycle": SLEEP}), service()], "seconds: 31"),
        ([deployment(others=[{"name": "agent", "lifecycle": SLEEP}]), service()], "seconds: 31"),
        ([deployment(container={"lifecycle": {"preStop": {"sleep": {"seconds": 5}, **PROBE}}}), service()], "preStop:"),
        ([deployment(strategy={"rollingUpdate": {"maxSurge": "0%", "maxUnavailable": 0}}), service()], "maxUnavailable: 0"),
        ([deployment(selector={"matchLabels": {"app": "shops"}}), service()], "app: shops"),
        ([deployment(pod={"lifecycle": SLEEP}), service()], "lifecycle:"),
        ([deployment(pod={"readinessProbe": PROBE}), service()], "readinessProbe:"),
        ([deployment(container=SLEEP), service()], "preStop:"),
        ([deployment(container={"terminationGracePeriodSeconds": 60}), service()], "terminationGracePeriodSeconds: 60"),
    ],
)
def test_an_error_has_its_line(objects, line):
    text = write(*objects)
    number = [own.strip() for own in text.split("\n")].index(line) + 1
    with pytest.raises(Mistake, match=f"Line {number}:"):
        read_text(text)


@pytest.mark.parametrize(
    "objects",
    [
        [deployment(container={"lifecycle": SLEEP}, pod={"terminationGracePeriodSeconds": 31}), service()],
        [deployment(), service(target=9000)],
        [deployment(), service(externalTrafficPolicy="Local"), ingress("alb", {f"{ALB}target-type": "ip"})],
        [deployment(), service(ports=[{"port": 81, "targetPort": 80}]), ingress("nginx")],
        [deployment(), service(ports=[{"port": 9090, "targetPort": "metrics"}, {"port": 80, "targetPort": "http"}]), ingress()],
        [deployment(pod={"initContainers": [{"restartPolicy": "Always", "ports": [{"name": "web"}]}]}), service(target="web")],
    ],
)
def test_what_a_cluster_serves_is_accepted(objects):
    assert read(*objects).upstream == "shop"


def test_an_error_leaves_the_other_deployments_readable():
    setup = read(deployment(), service(), deployment("cart"), service("cart", target="web"))
    assert (setup.upstream, list(setup.survey.unread)) == ("shop", ["cart"])


@pytest.mark.parametrize(("port", "is_reported"), [(9999, True), (8000, False), ("http", False)])
def test_a_probe_on_another_port_is_reported(port, is_reported):
    document = load(deployment(container={"readinessProbe": {"httpGet": {"port": port}}}), service())
    assert ("probe_port" in list_reasons(document)) == is_reported


def probe(**fields):
    return deployment(container={"readinessProbe": {"tcpSocket": {"port": 8080}, **fields}})


AUTOSCALER = {"kind": "HorizontalPodAutoscaler", "metadata": {"name": "other"}, "spec": {"maxReplicas": "many"}}


@pytest.mark.parametrize(
    ("objects", "key"),
    [
        ([deployment(replicas=-1)], "replicas"),
        ([deployment(replicas=2.5)], "replicas"),
        ([deployment(replicas="three")], "replicas"),
        ([deployment(minReadySeconds="10s")], "minReadySeconds"),
        ([deployment(strategy={"rollingUpdate": {"maxSurge": "-25%"}})], "maxSurge"),
        ([probe(periodSeconds="5m")], "periodSeconds"),
        ([probe(failureThreshold=-3)], "failureThreshold"),
        ([deployment(container={"lifecycle": {"preStop": {"sleep": {"seconds": -5}}}})], "seconds"),
        ([deployment(container={"resources": {"limits": {"cpu": "2 cores"}}})], "cpu"),
        ([deployment(), AUTOSCALER], "maxReplicas"),
    ],
)
def test_a_number_that_kubernetes_rejects_is_refused(objects, key):
    text = write(*objects, service())
    with pytest.raises(Mistake, match=key) as raised:
        read_text(text)
    assert f"{key}:" in text.split("\n")[find_place(raised.value.sentence)[1] - 1]
    with pytest.raises(Mistake, match=key):
        read_deployment(BytesIO(text.encode()), "kubernetes", "app.yaml")


@pytest.mark.parametrize("key", ["initialDelaySeconds", "periodSeconds", "timeoutSeconds"])
def test_a_time_in_milliseconds_is_warned_of_and_adds_no_hours(key):
    document = load(probe(**{key: 30_000}), service())
    assert "long_time" in list_reasons(document)
    assert find_ready_s(document.options.deployment) < 1000
    assert "long_time" not in list_reasons(load(probe(**{key: 600}), service()))
