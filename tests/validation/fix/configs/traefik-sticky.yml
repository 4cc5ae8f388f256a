---
# Managed by the platform team. Ask before you change the timeouts.
http:
    middlewares:
        retry-hard:
            retry:
                attempts: 5
                initialInterval: 50ms
        cap:
            inFlightReq:
                amount: 60  # four times the workers

    serversTransports:
        impatient:
            forwardingTimeouts:
                dialTimeout: 2s
                responseHeaderTimeout: 10s

    routers:
        checkout:
            entryPoints: [web]
            rule: Host(`shop`) && PathPrefix(`/`)
            middlewares:
                - cap
                - retry-hard
            service: checkout

    services:
        checkout:
            loadBalancer:
                serversTransport: impatient
                sticky:
                    cookie:
                        name: checkout_node  # baskets are cached per node
                        httpOnly: true
                healthCheck: {path: /ready, interval: 5s, timeout: 2s}
                servers:
                    - url: http://127.0.0.1:9321
                    - url: http://127.0.0.1:9322
                    - url: http://127.0.0.1:9323
                    - url: http://127.0.0.1:9324
                    - url: http://127.0.0.1:9325
