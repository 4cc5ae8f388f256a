"""The kinds of Kubernetes object that run containers. Detecting a manifest needs them, but not the importer."""

WORKLOADS = (
    "Deployment",
    "StatefulSet",
    "DaemonSet",
    "ReplicaSet",
    "ReplicationController",
    "DeploymentConfig",
    "Rollout",
    "Pod",
    "Job",
    "CronJob",
)
