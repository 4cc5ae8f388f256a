"""Adds a configuration with two pools and a Kubernetes Deployment to a small copy: their scenarios and runs, and an edit of each."""

import json
from pathlib import Path

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from tests.released.asking import post, upload
from tests.released.edits import OUTPUTS, request_edit

POOLS = """\
http {
  log_format timed '$remote_addr [$time_local] "$request" $status $msec $request_time $upstream_addr $upstream_response_time';
  access_log logs/access.log timed;
  upstream pages {
    server 192.0.2.1:8080;
    server 192.0.2.2:8080;
  }
  upstream api {
    least_conn;
    server 192.0.2.11:9000;
    server 192.0.2.12:9000;
  }
  server {
    location / {
      proxy_pass http://pages;
    }
    location /api/ {
      proxy_pass http://api;
      proxy_read_timeout 5s;
    }
    location /api/reports/ {
      proxy_pass http://api;
      proxy_read_timeout 20s;
    }
  }
}
"""
MANIFESTS = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 3
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
        - name: shop
          image: registry.example/shop:1.0.0
          readinessProbe:
            httpGet: {path: /healthz, port: 8000}
            periodSeconds: 5
          lifecycle:
            preStop:
              sleep:
                seconds: 5
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  selector: {app: shop}
  ports:
    - {port: 80, targetPort: 8000}
"""
REQUESTS = (("GET /", "192.0.2.{}:8080"), ("GET /api/stock", "192.0.2.1{}:9000"), ("POST /api/reports/new", "192.0.2.1{}:9000"))
TRAFFIC = {"rate_per_s": 15, "service_ms": 50, "workers": 2, "propagation_s": 10}
DEPLOY = {"at_ns": 500_000_000, "kind": "deploy", "target": "", "params": {}}

CHOICES = {
    "pools": {"tests": ["none", "errors"], "seeds": 2},
    "rollout": {"tests": ["deploy"], "traffic": TRAFFIC, "seeds": 2},
}
"""For the stress test of each scenario."""

EDITS = {
    "pools": {
        "proxy_config": "inputs/pools-edited/nginx.conf",
        "base": "inputs/pools/nginx.conf",
        "log": "inputs/pools/access.log",
        "conditions": {"tests": ["none"], "objective": "p99 <= 1 s", "traffic": {"workers": 2}, "seeds": 2},
        "folder": "inputs/pools-edited",
    },
    "rollout": {
        "proxy_config": "inputs/rollout-edited/shop.yaml",
        "base": "inputs/rollout/shop.yaml",
        "conditions": CHOICES["rollout"],
        "folder": "inputs/rollout-edited",
    },
}


def _write_log_line(number: int) -> str:
    """Ten requests a second, which take the routes and their two servers in turn."""
    request, address = REQUESTS[number % 3]
    second, duration_s = number // 10, 0.01 + number * 37 % 80 / 1000
    end_s = 1_791_194_400 + number / 10 + duration_s
    return (
        f'198.51.100.{number % 50} [05/Oct/2026:10:{second // 60:02}:{second % 60:02} +0000] "{request} HTTP/1.1" 200 '
        f"{end_s:.3f} {duration_s:.3f} {address.format(1 + number % 2)} {duration_s:.3f}\n"
    )


FILES = {
    "inputs/pools/nginx.conf": POOLS,
    "inputs/pools/access.log": "".join(map(_write_log_line, range(900))),
    "inputs/pools-edited/nginx.conf": POOLS.replace("timeout 5s", "timeout 60ms"),
    "inputs/rollout/shop.yaml": MANIFESTS,
    "inputs/rollout-edited/shop.yaml": MANIFESTS.replace("seconds: 5", "seconds: 15"),
}


def import_scenarios(local: Client) -> dict[str, str]:
    """Their keys."""
    log, config = (SimpleUploadedFile(name, FILES[f"inputs/pools/{name}"].encode()) for name in ("access.log", "nginx.conf"))
    return {
        "pools": post(local, "/api/recordings/", {"file": log, "proxy_config": config, "workers": 2}, form=True)["scenario"],
        "rollout": upload(local, "/api/recordings/proxy-config/", "shop.yaml", MANIFESTS.encode())["key"],
    }


def start_runs(local: Client, scenarios: dict[str, str]) -> dict[str, dict]:
    pools, rollout = (local.get(f"/api/scenarios/{scenarios[name]}/").json()["document"] for name in ("pools", "rollout"))
    documents = {
        "pools": pools | {"duration_s": 2.55, "warm_up_s": 0},
        "deploy": rollout | {"duration_s": 10.2, "warm_up_s": 0, "actions": [DEPLOY]},
    }
    return {name: post(local, "/api/runs/", {"document": document}) for name, document in documents.items()}


def write(folder: Path, local: Client) -> None:
    for name, text in FILES.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    (folder / "edits").mkdir()
    for name, request in EDITS.items():
        (folder / "edits" / f"{name}.request.json").write_text(json.dumps(request), encoding="utf-8")
        for output, file in OUTPUTS.items():
            (folder / file.format(name)).write_bytes(request_edit(local, folder, request, output))
