"""Classifies a component by the name of its image."""

import re
from typing import Literal

ComponentKind = Literal["service", "store", "cache", "queue", "proxy"]

_PROGRAMS: dict[ComponentKind, str] = {
    "store": """
        arangodb azurite cassandra chroma citus clickhouse cockroach cockroachdb consul cosmosdb couch couchbase couchdb db2 dgraph
        dynamodb elasticsearch etcd firebird foundationdb h2 hbase influxdb localstack mariadb meilisearch milvus minio mongo mongodb
        mssql mysql neo4j opensearch oracle percona pgvector postgis postgres postgresql qdrant questdb ravendb rethinkdb scylla
        scylladb seaweedfs solr sqlite sqlserver surrealdb tarantool tidb tikv timescale timescaledb typesense vitess weaviate
        yugabyte yugabytedb zookeeper""",
    "cache": "dragonfly dragonflydb garnet hazelcast ignite infinispan keydb memcache memcached redis valkey varnish",
    "queue": """
        activemq artemis beanstalkd elasticmq emqx eventhubs hivemq jms kafka mosquitto nats nsq nsqd pubsub pulsar rabbitmq redpanda
        rocketmq servicebus sqs""",
    "proxy": """
        apache apisix caddy envoy haproxy httpd kong krakend linkerd mcrouter mysqlrouter nginx openresty pgbouncer pgpool proxysql traefik
        twemproxy tyk zuul""",
}
_KINDS: dict[str, ComponentKind] = {name: kind for kind, names in _PROGRAMS.items() for name in names.split()}
_TOOLS = re.compile(
    r"\b(?:exporter|g?ui|web|express|commander|admin|console|connect|rest|manager|backup|cli|insight|init|setup|schema|seed|client|meta|operator|proxy|dashboards?|migrations?|migrate)\b"
)
"""Words that mark a tool for a database rather than the database itself, as in redis-commander."""


def _untagged(image: str) -> str:
    """The image name without digest and tag. A colon before the last slash or brace belongs to a port or a variable."""
    name = image.partition("@")[0]
    colon = name.find(":", max(map(name.rfind, "/{}")) + 1)
    return name if colon < 0 else name[:colon]


def program_of(image: str) -> str:
    """The name of an image in lower case, without registry, owner and tag."""
    return _untagged(image.lower()).removesuffix("/server").rsplit("/", 1)[-1].replace("_", "-")


def kind_of(image: str, built: bool = False) -> ComponentKind:
    """The kind of an image such as "bitnami/postgresql:16", "redis" or "${VALKEY_IMAGE}". Unknown images are services.

    If the image is `built` locally, only its first word counts: "postgres-with-words" is a database, but "reader-for-kafka" is not a
    queue.
    """
    name = program_of(image)
    if _TOOLS.search(name):
        return "service"
    words = re.findall(r"[a-z0-9]+", name)
    return next((_KINDS[word] for word in (words[:1] if built else words) if word in _KINDS), "service")


_ENDINGS: dict[str, ComponentKind] = {
    "db": "store",
    "database": "store",
    "cache": "cache",
    "queue": "queue",
    "broker": "queue",
    "proxy": "proxy",
    "lb": "proxy",
    "ingress": "proxy",
}

_REPLICATION_ROLES = ("primary", "master", "leader", "replica", "replicas", "slave", "follower")

_MONITORING = re.compile(
    r"(?<![a-z])(?:jaeger\w*|zipkin|otel|opentelemetry|prometheus|grafana|loki|tempo|kibana|logstash|opensearch-dashboards|fluent\w*|filebeat|cadvisor|alertmanager|adminer"
    r"|pgadmin\d?|phpmyadmin|portainer|dozzle|exporter|zabbix|victoria-?(?:metrics|logs)|vmagent|vmalert|pyroscope|alloy"
    r"|collector|commander|redisinsight|mongo-express|kafka-ui|all-in-one)(?![a-z])"
)

_TOOL_IMAGE = re.compile(
    r"(?:\A|/)(?:uptime-kuma|gatus|statping(?:-ng)?|smokeping|netdata|glances|beszel(?:-agent)?|telegraf|chronograf|kapacitor|metricbeat"
    r"|elastic-agent|apm-server|graylog|uptrace|openobserve|thanos|mimir|pushgateway|dockge|diun|dd-agent|datadog-agent"
    r"|datadog(?:hq)?/(?:agent|cluster-agent|dogstatsd)|newrelic/infrastructure(?:-bundle)?|signoz/[\w-]+|timberio/vector)\Z"
)
"""Whole names of images, because applications have these words in theirs, as in telegraf-bot."""


def is_known_tool_image(image: str) -> bool:
    """Whether the image is certainly that of a tool for monitoring or operations."""
    return _TOOL_IMAGE.search(_untagged(image.lower())) is not None


def is_monitoring(image: str) -> bool:
    """Whether the image is a monitoring or admin tool, which is off the request path."""
    return is_known_tool_image(image) or _MONITORING.search(image.lower().rsplit("/", 1)[-1].replace("_", "-")) is not None


def kind_by_name(name: str) -> ComponentKind:
    """The kind of a component whose image is uninformative: "redis", "orders-db" or "frontend-proxy". A "kafka-consumer" is a service."""
    words = re.findall(r"[a-z]+", name.lower())
    words = words[:-1] if len(words) > 1 and words[-1] in _REPLICATION_ROLES and words[-2] != "queue" else words
    if len(words) == 1 and words[0] in _KINDS:
        return _KINDS[words[0]]
    return _ENDINGS.get(words[-1], "service") if words else "service"
