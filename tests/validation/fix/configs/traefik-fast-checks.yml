# Rendered by Terraform (modules/recommender). One process for each model replica.
"http":
  "routers":
    "recommender":
      "entryPoints":
      - "web"
      "priority": 10
      "rule": "PathPrefix(`/`)"
      "service": "recommender"
  "serversTransports":
    "recommender":
      "forwardingTimeouts":
        "dialTimeout": "1s"
        "idleConnTimeout": "60s"
        "responseHeaderTimeout": "3s"
  "services":
    "recommender":
      "loadBalancer":
        "healthCheck":
          "interval": "2s"
          "path": "/readyz"
          "timeout": "1s"
        "passHostHeader": false
        "servers":
        - "url": "http://127.0.0.1:9321"
        - "url": "http://127.0.0.1:9322"
        - "url": "http://127.0.0.1:9323"
        - "url": "http://127.0.0.1:9324"
        - "url": "http://127.0.0.1:9325"
        - "url": "http://127.0.0.1:9326"
        - "url": "http://127.0.0.1:9327"
        - "url": "http://127.0.0.1:9328"
        - "url": "http://127.0.0.1:9329"
        - "url": "http://127.0.0.1:9330"
        "serversTransport": "recommender"
