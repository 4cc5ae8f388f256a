"""A Caddyfile, and one Traefik configuration in four styles."""

CADDY = """{
    admin off
    auto_https off
    servers {
        timeouts {
            write 1m
        }
    }
}

(checks) {
    health_uri /secret-path
    health_interval {args[0]}
    health_timeout 2s
    health_fails 3
    health_passes 2
}

http://shop.example:18080 {
    encode gzip
    @api path /api/*
    handle @api {
        reverse_proxy 198.51.100.9:9000
    }
    handle {
        reverse_proxy 198.51.100.1:8000 198.51.100.2:8000 {
            to 198.51.100.3:8000
            lb_policy least_conn
            lb_retries {$RETRIES:2}
            lb_try_duration 5s
            lb_try_interval 100ms
            import checks 10s
            fail_duration 30s
            max_fails 4
            unhealthy_request_count 50
            header_up Authorization "Bearer hunter2"
            transport http {
                dial_timeout 2s
                response_header_timeout 1m30s
            }
        }
    }
}
"""
CADDY_PLAIN = "{\n\tadmin off\n}\nhttp://:18080\nreverse_proxy /app/* 198.51.100.1:8000 198.51.100.2:8000 198.51.100.3:8000 # the shop\n"

TRAEFIK = """http:
  routers:
    shop:
      rule: Host(`shop.example`)
      service: shop
      middlewares:
        - shop-chain
        - shop-limit@file
  middlewares:
    shop-chain:
      chain:
        middlewares: [shop-retry, shop-rate, shop-headers]
    shop-retry:
      retry:
        attempts: 3
        initialInterval: 100ms
    shop-limit:
      inFlightReq:
        amount: 50
    shop-rate:
      rateLimit:
        average: 600
        period: 1m
        burst: 20
        sourceCriterion:
          requestHost: true
    shop-headers:
      headers:
        customRequestHeaders:
          Authorization: Bearer hunter2
  services:
    shop:
      loadBalancer:
        strategy: wrr
        serversTransport: shop-transport
        healthCheck:
          path: /secret-path
          interval: 10s # often
          timeout: 2
        servers:
        - url: http://198.51.100.1:8000
          weight: 3
        - url: "http://198.51.100.2:8000"
        # the newest
        - url: http://198.51.100.3:8000
  serversTransports:
    shop-transport:
      forwardingTimeouts:
        dialTimeout: 2s
        responseHeaderTimeout: 1m30s
"""
TRAEFIK_TOML = """[http.routers.shop]
  rule = "Host(`shop.example`)"
  service = "shop"
  middlewares = [
    "shop-chain",  # ]
    "shop-limit@file",
  ]
[http.middlewares]
  shop-chain.chain.middlewares = ["shop-retry", "shop-rate", "shop-headers"]
  shop-limit = { inFlightReq = { amount = 50 } }
  [http.middlewares.shop-retry.retry]
    attempts = 3
    initialInterval = "100ms"
  [http.middlewares."shop-rate".rateLimit]
    average = 600
    period = "1m"
    burst = 20
    sourceCriterion.requestHost = true
  [http.middlewares.shop-headers.headers.customRequestHeaders]
    Authorization = '''Bearer hunter2'''
[http.services.shop.loadBalancer]
  strategy = "wrr"
  serversTransport = "shop-transport"
  [http.services.shop.loadBalancer.healthCheck]
    path = "/secret-path"
    interval = "10s" # often
    timeout = 2
  [[http.services.shop.loadBalancer.servers]]
    url = "http://198.51.100.1:8000"
    weight = 3
  [[http.services.shop.loadBalancer.servers]]
    url = "http://198.51.100.2:8000"
  [[http.services.shop.loadBalancer.servers]]
    url = "http://198.51.100.3:8000"
[http.serversTransports.shop-transport.forwardingTimeouts]
  dialTimeout = "2s"
  responseHeaderTimeout = "1m30s"
"""
TRAEFIK_FLOW = """entryPoints: {web: {address: ":80"}}
http:
  routers:
    shop: {rule: "Host(`shop.example`)", service: shop}
  services:
    shop:
      loadbalancer: {servers: [{url: "http://198.51.100.1:8000"}, {url: "http://198.51.100.2:8000"}, {url: "http://198.51.100.3:8000"}]}
"""
TRAEFIK_PLAIN_TOML = """[entryPoints.web]
address = ":80"
[http.routers.shop]
rule = "Host(`shop.example`)"
service = "shop"
[[http.services.shop.loadBalancer.servers]]
url = "http://198.51.100.1:8000"
[[http.services.shop.loadBalancer.servers]]
url = "http://198.51.100.2:8000"
[[http.services.shop.loadBalancer.servers]]
url = "http://198.51.100.3:8000"
"""
TRAEFIK_COMPOSED = """http:
  routers:
    shop:
      rule: Host(`shop.example`)
      service: shop
  services:
    shop:
      failover:
        service: split
        fallback: spare
    split:
      weighted:
        healthCheck: {}
        services:
          - name: stable
            weight: 95
          - name: canary
            weight: 5
    stable:
      loadBalancer:
        healthCheck:
          interval: 5s
        servers:
          - url: http://198.51.100.1
          - url: http://198.51.100.2
    canary:
      loadBalancer:
        healthCheck:
          interval: 5s
        servers:
          - url: http://198.51.100.3
    spare:
      loadBalancer:
        servers:
          - url: http://198.51.100.4
"""
FILES = {
    "caddy": CADDY,
    "caddy-plain": CADDY_PLAIN,
    "traefik": TRAEFIK,
    "traefik-toml": TRAEFIK_TOML,
    "traefik-flow": TRAEFIK_FLOW,
    "traefik-plain-toml": TRAEFIK_PLAIN_TOML,
}
