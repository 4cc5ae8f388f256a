# Moved here from the Docker labels when we left Swarm.
http:
  routers:
    feed-api:
      entryPoints:
        - web
      rule: "Host(`shop`) || Host(`feed.internal`)"
      middlewares:
        - api-headers
        - breaker
      service: feed-api

  middlewares:
    api-headers:
      headers:
        contentTypeNosniff: true
        frameDeny: true
    breaker:
      circuitBreaker:
        # the example from the documentation
        expression: "ResponseCodeRatio(500, 600, 0, 600) > 0.25"
        fallbackDuration: 10s
        recoveryDuration: 10s

  services:
    feed-api:
      loadBalancer:
        strategy: p2c
        healthCheck:
          path: /livez
          # interval and timeout: the defaults
        servers:
          - url: "http://127.0.0.1:9281"
          - url: "http://127.0.0.1:9282"
          - url: "http://127.0.0.1:9283"
          - url: "http://127.0.0.1:9284"
          - url: "http://127.0.0.1:9285"
          - url: "http://127.0.0.1:9286"
