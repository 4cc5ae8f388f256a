---
http:
  routers:
    api:
      entryPoints:
        - web
      rule: "Host(`support.example`) && PathPrefix(`/api`)"
      middlewares:
        - retry-once
      service: desk
    cable:
      entryPoints:
        - web
      rule: "Host(`support.example`) && Path(`/cable`)"
      service: desk
    frontend:
      entryPoints:
        - web
      rule: "Host(`support.example`)"
      priority: 1
      service: spa

  middlewares:
    # Hides the 502s while Puma restarts during a deploy
    retry-once:
      retry:
        attempts: 2
        initialInterval: 100ms

  serversTransports:
    puma:
      maxIdleConnsPerHost: 32
      forwardingTimeouts:
        dialTimeout: 5s
        responseHeaderTimeout: 60s
        idleConnTimeout: 15s

  services:
    desk:
      loadBalancer:
        serversTransport: puma
        servers:
          - url: "http://127.0.0.1:21001"  # app-01
            weight: 3
          - url: "http://127.0.0.1:21002"  # app-02
            weight: 3
          - url: "http://127.0.0.1:21003"  # app-03
            weight: 3
          # These two also run Sidekiq
          - url: "http://127.0.0.1:21004"  # util-01
            weight: 2
          - url: "http://127.0.0.1:21005"  # util-02
            weight: 2
    spa:
      loadBalancer:
        servers:
          - url: "http://127.0.0.1:21010"
