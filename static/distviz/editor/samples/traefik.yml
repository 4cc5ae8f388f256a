# A sample: Traefik's dynamic configuration for a small web shop.

http:
  routers:
    shop:
      rule: Host(`shop.example`)
      service: shop

  services:
    shop:
      loadBalancer:
        serversTransport: backends
        servers:
          - url: http://10.0.1.11:8000
          - url: http://10.0.1.12:8000
          - url: http://10.0.1.13:8000
          - url: http://10.0.1.14:8000

  serversTransports:
    backends:
      forwardingTimeouts:
        dialTimeout: 10s
        responseHeaderTimeout: 30s
