"""Tells servers from workers, jobs and infrastructure by their names, images and commands."""

import re

from simulator.importers.compose.composition import Role


def _words(alternatives: str) -> re.Pattern[str]:
    return re.compile(rf"(?<![a-z])(?:{alternatives})(?![a-z])", re.I)


_LOAD_GENERATOR = re.compile(r"load-?_?(?:gen|test)|locust|(?<![a-z])(?:k6|jmeter|gatling|vegeta|wrk)(?![a-z])", re.I)
_INFRASTRUCTURE = _words(
    "consul|eureka|nacos|zookeeper|watchtower|certbot|acme-companion|autoheal|socket-proxy|mailhog|mailpit|maildev|mailcatcher|flower"
    "|kafdrop|akhq|promtail|heapster|kube-state-metrics|metrics-server|cert-manager|istiod|sentinel")
"""Service discovery is queried occasionally, not once per request. The others are tools for development and operations."""

_WORKER_NAME = re.compile(
    r"worker|consumer|processor|subscriber|listener|handler|sidekiq|celery|(?<![a-z])(?:jobs?|queue)(?![a-z])", re.I)
_WORKER_COMMAND = _words(r"(?<!-)worker(?![-=_])|consumer?|sidekiq|resque|rqworker|dramatiq|huey|qcluster|horizon|queue:(?:work|listen)")
_JOB_NAME = _words(
    "migrat(?:e|ions?|or)|seed(?:er|s)?|init(?:db|ializer)?|setup|bootstrap|flyway|liquibase|create-?buckets?|crond?|cronjobs?"
    "|(?:celery)?beat|backups?|tests?|e2e")
_JOB_COMMAND = _words(
    "migrate|db:(?:seed|setup|prepare)|alembic upgrade|db upgrade|flyway|liquibase|collectstatic|loaddata|crond?|supercronic|cron\\.sh"
    "|celery .{0,200} beat|celery beat|schedule:(?:run|work)|pytest")


def role_of(name: str, image: str, command: str) -> Role:
    """The likely role of a container. The caller knows better if the container publishes a port or others have its address."""
    program = image.partition("@")[0].rpartition("/")[2].partition(":")[0]
    last_command = re.split(r"&&|[;\n]", command.strip(" \n;'\""))[-1]  # "migrate && serve" is a server
    if _LOAD_GENERATOR.search(name) or _LOAD_GENERATOR.search(program) or _INFRASTRUCTURE.search(f"{name} {program}"):
        return "infrastructure"
    if _WORKER_COMMAND.search(last_command):
        return "worker"
    if _JOB_NAME.search(name) or _JOB_COMMAND.search(re.sub(r"(?<!\S)-\S*", "", last_command)) or program in ("flyway", "liquibase"):
        return "job"
    return "worker" if _WORKER_NAME.search(name) else "server"
