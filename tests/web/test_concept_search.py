"""The search finds the right scenarios first for the terms of a textbook's index, in both languages. Deno runs the browser's module."""

import json
import re
import subprocess
from pathlib import Path

import polib
import pytest
from deno import find_deno_bin

from simulator.engine.system import registered
from simulator.scenarios.concepts import concepts
from tests import builtin
from tests.builtin_rows import load_builtin
from tests.tools.messages import ROOT
from tests.web.conftest import who_of

SEARCH = Path(__file__).parents[2] / "static/distviz/home/search.js"
FIRST = {
    "log-first-records": ["Kafka", "apache kafka", "kafk", "middleware", "中间件", "what is Kafka?"],
    "architecture-functions-or-servers": ["serverless", "Lambda", "无服务器", "FaaS"],
    "resize-modulo": ["sharding", "consistent hashing", "数据分片", "一致性哈希", "consistent hash", "一致性哈希算法"],
    "store-eventual": ["eventual consistency", "最终一致性", "read-your-writes", "monotonic reads", "eventual"],
    "store-sequential": ["sequential consistency", "顺序一致性"],
    "store-cut-consistent": ["CAP", "强一致性", "linearizability", "linearisability", "CAP定理"],
    "store-causal": ["vector clocks", "Lamport timestamps", "happens-before", "向量时钟"],
    "a-cache-in-front": ["reverse proxy", "反向代理", "reverse proxies"],
    "architecture-out-or-up": ["horizontal", "水平扩展", "scale-out"],
    "raft-first-election": ["fault tolerance", "容错", "Raft", "leader election", "Raft consensus algorithm", "heartbeats"],
    "architecture-three-layers": ["RPC", "remote procedure calls"],
    "architecture-false-payments": ["security", "replay attack"],
    "architecture-half-open": ["DDoS", "denial-of-service", "SYN flood"],
    "architecture-shop-checkout": ["microservices", "微服务", "saga pattern"],
    "commit-one-transaction": ["2PC", "\uff12\uff30\uff23", "two-phase commit", "two phase commit protocol", "两阶段提交协议"],
    "architecture-cold-starts": ["cold start", "冷启动"],
    "autoscaler": ["autoscaling", "auto-scaling", "k8s"],
    "architecture-stolen-passwords": ["rate limit", "限流", "429"],
    "paxos-one-proposer": ["Paxos", "consensus", "共识"],
    "hdfs-pipeline": ["HDFS"],
    "record-append": ["GFS"],
    "mapreduce-word-count": ["Hadoop", "MapReduce"],
    "one-slow-server": ["load balancing", "负载均衡", "JSQ"],
    "edge-where-tasks-run": ["edge"],
    "federated-first-rounds": ["federated learning"],
    "raft-lease-and-clock": ["raft lease"],
    "log-group-joins": ["kafka rebalance"],
    "store-write-skew": ["serializability"],
    "garbage-collection": ["hedged requests", "hedging", "对冲请求"],
    "architecture-hidden-outage": ["dead letter queue", "dead-letter queues", "DLQ", "死信队列"],
    "store-pacelc": ["chain replication", "PACELC"],
    "store-cut-available": ["CRDTs", "gossip", "gossip protocol", "Merkle trees"],
    "layer-4-and-layer-7": ["session affinity", "sticky sessions", "Maglev", "connection pool"],
    "architecture-zone": ["AZ", "容灾", "disaster recovery"],
    "architecture-social-post": ["降级"],
    "bounded-queues": ["503"],
    "log-silent-follower": ["URP", "under-replicated partitions", "UnderReplicatedPartitions"],
    "crash-at-the-peak": ["error budget", "宕机"],
    "mapreduce-crashing-record": ["poison pill"],
    "log-group-slow-handler": ["重复消费"],
    "log-group-one-dies": ["consumer lag", "消息积压", "Kafka consumer lag"],
    "store-failover": ["主从延迟", "replication lag"],
    "log-isolated-leader": ["消息丢失", "data loss", "kafka data loss"],
    "hdfs-fencing": ["distributed lock", "分布式锁"],
    "raft-one-way": ["prevote", "pre-vote", "Raft PreVote"],
    "architecture-circuit-breaker": ["circuit breaker", "熔断"],
}
NOT_MODELLED = ["blockchain", "区块链", "erasure coding", "joint consensus", "Chord", "DHT", "NTP", "PBFT", "TrueTime", "Bloom filter"]


def searched(client, language: str, queries: list[str]) -> dict[str, list[str]]:
    """The keys that each query finds, best first."""
    index = client.get("/search-index/", headers={"accept-language": language}).json()
    documents = builtin.builtin()
    order = {key: place for place, key in enumerate(documents)}
    scenarios = sorted(index["scenarios"].values(), key=lambda entry: order.get(entry["key"], len(order)))
    for entry in scenarios:
        document = documents[entry["key"]].document() if entry["key"] in documents else {}
        entry.update({name: document.get(name, {}).get(language, "") for name in ("title", "summary")}, heading="")
    script = f"""import {{ searcher }} from "{SEARCH.as_uri()}";
        const search = searcher({json.dumps(index["concepts"])}, {json.dumps(scenarios)});
        console.log(JSON.stringify({json.dumps(queries)}.map((query) => search(query).scenarios.map(({{ key }}) => key))));"""
    done = subprocess.run(
        [find_deno_bin(), "run", "--no-config", "--allow-read", "-"], input=script, capture_output=True, text=True, check=True
    )
    return dict(zip(queries, json.loads(done.stdout), strict=True))


@pytest.mark.django_db
@pytest.mark.proof
@pytest.mark.parametrize("language", ["en", "zh-hans"])
def test_a_term_finds_its_scenario_first(visitor, language):
    load_builtin()
    expected = {term: concept.start for concept in concepts().values() for term in (*concept.terms.en, *concept.terms.zh_hans)}
    expected |= {query: key for key, queries in FIRST.items() for query in queries}
    unknown = [*NOT_MODELLED, "constructor __proto__", "?!"]
    found = searched(visitor, language, [*expected, *unknown])
    assert {query: found[query][:3] for query, key in expected.items() if found[query][:1] != [key]} == {}
    assert {query: found[query] for query in unknown if found[query]} == {}
    assert all(key.startswith("store-") for key in found["CAP"]), "CAP is not the beginning of capacity"
    kafka = [key for key, document in builtin.builtin().items() if document.system == "replicated_log"]
    assert set(found["Kafka"][: len(kafka)]) == set(kafka)


@pytest.mark.proof
@pytest.mark.django_db
def test_a_saved_scenario_is_found_by_its_tags_and_only_by_its_owner(visitor, client_of, person, scenario_of):
    mine = scenario_of(who_of(visitor), concepts=["sharding", "week <3>"])
    assert searched(visitor, "en", ["分片", "week 3"]) == {"分片": [mine.key], "week 3": [mine.key]}
    assert searched(client_of(person("ada")), "en", ["sharding"]) == {"sharding": []}
    page = visitor.get(f"/scenarios/{mine.key}/").content.decode()
    assert 'href="/learn/sharding/"' in page and '?q=week%20%3C3%3E#find">week &lt;3&gt;</a>' in page


def test_every_scenario_has_a_summary_and_known_concepts():
    for key, document in builtin.builtin().items():
        summary = document.document()["summary"]
        assert 40 <= len(summary["en"]) <= 110 and len(summary["zh-hans"]) >= 12, key
        assert document.concepts and set(document.concepts) <= set(concepts()), key
    for key, concept in concepts().items():
        assert key in builtin.builtin()[concept.start].concepts and set(concept.systems) <= set(registered()), key


def test_a_term_names_one_concept():
    owners: dict[str, str] = {}
    for key, concept in concepts().items():
        for term in (*concept.terms.en, *concept.terms.zh_hans):
            assert owners.setdefault(re.sub(r"\W", "", term.lower()), key) == key, term


@pytest.mark.proof
def test_a_definition_quotes_options_by_their_labels():
    labels = {entry.msgid: entry.msgstr for file in ROOT.glob("simulator/web/locale/zh_Hans/*/*.po") for entry in polib.pofile(str(file))}
    for key, concept in concepts().items():
        for label in re.findall("“(.*?)”", concept.definition.en):
            assert f"“{labels.get(label)}”" in concept.definition.zh_hans, (key, label)
