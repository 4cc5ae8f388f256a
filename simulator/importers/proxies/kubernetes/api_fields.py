"""The fields of Kubernetes' API in the objects that bear on a rollout, for finding their misspellings."""

KINDS = {
    "": ("Service",),
    "apps": ("Deployment",),
    "autoscaling": ("HorizontalPodAutoscaler",),
    "networking.k8s.io": ("Ingress",),
    "gateway.networking.k8s.io": ("HTTPRoute",),
}
"""By API group. Other groups may have kinds of the same or similar names."""

_OBJECT = "apiVersion kind status metadata:Metadata"
_ACTIONS = "exec:Exec httpGet:HTTPGet tcpSocket:Socket"
_TYPES = {
    "Metadata": "name generateName namespace labels annotations",
    "Deployment": f"{_OBJECT} spec:DeploymentSpec",
    "DeploymentSpec": """replicas selector:Selector template:Template strategy:Strategy minReadySeconds revisionHistoryLimit paused
        progressDeadlineSeconds""",
    "Selector": "matchLabels matchExpressions",
    "Strategy": "type rollingUpdate:RollingUpdate",
    "RollingUpdate": "maxSurge maxUnavailable",
    "Template": "metadata:Metadata spec:PodSpec",
    "PodSpec": """containers:Container initContainers:Container terminationGracePeriodSeconds readinessGates restartPolicy volumes
        affinity nodeSelector tolerations topologySpreadConstraints priorityClassName securityContext serviceAccountName
        automountServiceAccountToken imagePullSecrets dnsPolicy hostNetwork shareProcessNamespace""",
    "Container": """name image imagePullPolicy command args workingDir env envFrom ports:ContainerPort resources:Resources volumeMounts
        startupProbe:Probe readinessProbe:Probe livenessProbe:Probe lifecycle:Lifecycle restartPolicy securityContext""",
    "ContainerPort": "name containerPort hostPort hostIP protocol",
    "Resources": "requests:Quantities limits:Quantities claims",
    "Quantities": "cpu memory",
    "Probe": f"""{_ACTIONS} grpc initialDelaySeconds periodSeconds timeoutSeconds successThreshold failureThreshold
        terminationGracePeriodSeconds""",
    "Lifecycle": "postStart:Hook preStop:Hook stopSignal",
    "Hook": f"{_ACTIONS} sleep:Sleep",
    "Exec": "command",
    "HTTPGet": "path port host scheme httpHeaders",
    "Socket": "port host",
    "Sleep": "seconds",
    "Service": f"{_OBJECT} spec:ServiceSpec",
    "ServiceSpec": """type selector ports:ServicePort clusterIP clusterIPs sessionAffinity sessionAffinityConfig externalTrafficPolicy
        internalTrafficPolicy trafficDistribution publishNotReadyAddresses""",
    "ServicePort": "name port targetPort nodePort protocol appProtocol",
    "Ingress": f"{_OBJECT} spec:IngressSpec",
    "IngressSpec": "ingressClassName defaultBackend:Backend tls rules:IngressRule",
    "IngressRule": "host http:IngressPaths",
    "IngressPaths": "paths:IngressPath",
    "IngressPath": "path pathType backend:Backend",
    "Backend": "service:BackendService resource",
    "BackendService": "name port:BackendPort",
    "BackendPort": "name number",
    "HTTPRoute": f"{_OBJECT} spec:RouteSpec",
    "RouteSpec": "parentRefs hostnames rules:RouteRule",
    "RouteRule": "name matches filters backendRefs:BackendRef timeouts:Timeouts retry:Retry sessionPersistence",
    "BackendRef": "group kind name namespace port weight filters",
    "Timeouts": "request backendRequest",
    "Retry": "attempts backoff codes",
    "HorizontalPodAutoscaler": f"{_OBJECT} spec:AutoscalerSpec",
    "AutoscalerSpec": "scaleTargetRef minReplicas maxReplicas targetCPUUtilizationPercentage metrics:Metric behavior:Behavior",
    "Metric": "type resource:ResourceMetric containerResource:ResourceMetric pods object external",
    "ResourceMetric": "name container target:MetricTarget",
    "MetricTarget": "type value averageValue averageUtilization",
    "Behavior": "scaleUp:ScalingRules scaleDown:ScalingRules",
    "ScalingRules": "stabilizationWindowSeconds selectPolicy tolerance policies:ScalingPolicy",
    "ScalingPolicy": "type value periodSeconds",
}
FIELDS = {name: dict(field.partition(":")[::2] for field in fields.split()) for name, fields in _TYPES.items()}
"""For each type, its fields with their own types; "" for one whose inside is not checked.

A rare field may be missing, unless it is within one letter of another of its type.
"""
