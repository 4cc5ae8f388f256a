"""Configurations as they occur in practice, with the options that they must yield."""

POOL = "upstream pool { server 192.0.2.1:80; server 192.0.2.2:80; }\n"
SOCKETS = "location /ws { proxy_pass http://pool; proxy_read_timeout 1h; }\n"
PASS = "{ proxy_pass http://pool; proxy_read_timeout 5s; }"
BACKEND = "backend pool\n  server a 192.0.2.1:80\n"
CLUSTER = "clusters:\n- name: pool\n  lb_policy: ROUND_ROBIN\n  %s\n"
LIMITS = CLUSTER % "circuit_breakers: {thresholds: [{%s}]}"
TCP_PROXY = "filters: [{name: envoy.filters.network.tcp_proxy, typed_config: {cluster: pool}}]\n"
CASES = {
    "default worker_connections": ("events {} http {" + POOL + "}", {"breakers.max_requests": 256}),
    "site file without events": (POOL, {"breakers.max_requests": None}),
    "upstream names ignore case": (POOL.replace("pool", "Pool") + f"location / {PASS}", {"retries.try_timeout_ms": 5000}),
    "root with a modifier": (POOL + SOCKETS + f"location ^~ / {PASS}", {"retries.try_timeout_ms": 5000}),
    "fallback of try_files": (
        POOL + SOCKETS + f"location / {{ try_files $uri @app; }} location @app {PASS}",
        {"retries.try_timeout_ms": 5000},
    ),
    "file included in stream": (
        POOL + "server { listen 3306; proxy_pass pool; }",
        {"retries.retry_on": ["refused"], "retries.try_timeout_ms": 600_000},
    ),
    "backend from a map": (
        "frontend web\n  maxconn 300\n  use_backend %[req.hdr(host),map(hosts.map)]\n" + BACKEND,
        {"queue.max_in_flight": 300},
    ),
    "equal limits queue": (
        LIMITS % "max_connections: 100, max_requests: 100, max_pending_requests: 500",
        {"queue.on": True, "queue.max_in_flight": 100, "queue.limit": 500},
    ),
    "TCP proxy refuses": (TCP_PROXY + LIMITS % "max_connections: 100", {"queue.on": False, "breakers.max_requests": 100}),
    "TCP proxy has no requests": (TCP_PROXY + LIMITS % "max_connections: 5000, max_requests: 9", {"breakers.max_requests": 5000}),
    "threshold of 0 is off": (
        CLUSTER % "outlier_detection: {consecutive_5xx: 0, consecutive_gateway_failure: 3, enforcing_consecutive_gateway_failure: 100}",
        {"outliers.consecutive": 3},
    ),
}
