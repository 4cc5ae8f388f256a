"""Fuzz target: compose files."""

import gzip
import json
import random

import yaml

from tests.fuzz._mutations import mutate_tree
from tests.importers.importing import outcome

TRACED = ("importers/compose", "importers/diagram", "importers/uploads.py", "importers/decoding.py", "importers/compression.py")
SEEDS = [
    b"services: {web: {image: shop, depends_on: [db, cache]}, db: {image: postgres}, cache: {image: redis}}",
    b"services:\n  lb: {image: nginx, links: ['api:a']}\n  api: {build: ., command: [run, --host, mq]}\n  mq: {image: kafka}\n"
    b"  worker: {image: w, environment: [BROKER=mq:9092, 'URL=${API_ADDR}']}\n",
    b"x: &x {image: 'a:${TAG:-1}', deploy: {replicas: 2, resources: {limits: {cpus: '0.5', memory: 1g}}}}\n"
    b"services:\n  a: {<<: *x, networks: {n: {aliases: [z]}}}\n  b: {extends: {service: a}, cpu_quota: 5000}\n",
    b"include: [{path: o.yml}]\nservices: {a: {image: a, environment: {X: 1}}}\n---\nservices: {a: {scale: 3, profiles: !reset []}}\n",
    b"web: {build: ., links: [db]}\ndb: {image: mysql, mem_limit: 512m}\n",
    gzip.compress(b"services: {a: {image: a}}", mtime=0),
]
_KEYS = [
    "services",
    "include",
    "image",
    "build",
    "deploy",
    "replicas",
    "mode",
    "scale",
    "cpus",
    "cpu_count",
    "cpu_quota",
    "cpu_period",
    "mem_limit",
    "profiles",
    "depends_on",
    "links",
    "networks",
    "aliases",
    "hostname",
    "container_name",
    "environment",
    "labels",
    "command",
    "entrypoint",
    "extends",
    "service",
    "file",
    "a",
    "db",
    "mq",
    "worker",
    "clients",
    "DB_HOST",
    "服务",
    "",
    "k6",
]
_VALUES = [
    None,
    True,
    0,
    -1,
    1001,
    10**30,
    1e-300,
    float("inf"),
    float("nan"),
    "9" * 5000,
    "²",
    "٣",
    "\0",
    "\ud800",
    "",
    "${A:-${B}}",
    "http://db:1",
    "redis",
    "nginx",
    "rabbitmq",
    "mysql",
    "global",
    [],
    {},
    [[1]],
    {"image": "a"},
    {"image": "haproxy"},
    *_KEYS,
    *([name] for name in ("a", "b", "db", "mq", "api", "web", "lb", "cache", "worker")),
]
TOKENS = [
    *(f"{key}: ".encode() for key in _KEYS),
    *(
        f"!!{tag} ".encode()
        for tag in ("int", "float", "bool", "null", "str", "timestamp", "binary", "set", "omap", "pairs", "map", "seq", "merge", "value")
    ),
    b"&x ",
    b"&y ",
    b"*x",
    b"*y",
    b"*x,",
    b"<<: ",
    b"? ",
    b"- ",
    b"\n",
    b"  ",
    b"\t",
    b"---\n",
    b"[",
    b"]",
    b"{",
    b"}",
    b",",
    b":",
    b"'",
    b"|\n",
    b"!reset ",
    b"!override ",
    b"%YAML 1.1\n",
    b"%TAG ! ",
    b"${A:-",
    b"$",
    b"0x",
    b"0b",
    b"1:",
    b".inf",
    b"2024-01-01",
    b"=",
    b'"\\ud800"',
    b'"\\UFFFFFFFF"',
    b'"\\0"',
    b"\xff\xfe",
    b"```\n",
    b"/",
    b"@",
]


def read(data: bytes) -> None:
    outcome(data, "compose.yaml")


def mutate(data: bytes, rng: random.Random) -> bytes:
    """Change one value. The result is JSON, which is also valid YAML. Files with aliases are left to byte-level mutation."""
    if b"*" in data or len(data) > 8000:
        return data
    try:
        tree = json.loads(data) if data.startswith(b'{"') else yaml.load(data, yaml.BaseLoader)
        mutate_tree(tree, rng, _KEYS, _VALUES)
        return json.dumps(tree).encode()
    except (ValueError, OverflowError, RecursionError, yaml.YAMLError):
        return data
