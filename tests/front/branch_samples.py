"""A small synthetic run, and the effect of a branch as the server reports it."""

from tests.front.synthetic import S

PLAIN = {"servers": 4, "rate": 60, "service_s": 0.06, "seconds": 4}
SLOWER = {"key": "latency_ms.p99", "title": "p99", "unit": "ms", "better": -1, "before": 322.0, "after": 667.0}
FAILED = {"key": "failed", "title": "Failed", "unit": "", "better": -1, "before": 0, "after": 13}
SAME = {"key": "ok", "title": "Succeeded", "unit": "", "better": 1, "before": 90, "after": 90}
CHANGE = {"from_ns": S, "disturbed": True, "recovered_ns": 700_000_000, "measures": [SLOWER, FAILED, SAME]}
CHANGE |= {"growing": {"before": False, "after": False}, "peaks": {"before": 28, "after": 31}}
