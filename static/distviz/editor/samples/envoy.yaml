# A sample: Envoy in front of a small web shop.

static_resources:
  listeners:
  - name: www
    address:
      socket_address: {address: 0.0.0.0, port_value: 8080}
    filter_chains:
    - filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
          stat_prefix: www
          route_config:
            virtual_hosts:
            - name: shop
              domains: ["*"]
              routes:
              - match: {prefix: /}
                route:
                  cluster: shop
                  timeout: 15s
          http_filters:
          - name: envoy.filters.http.router
            typed_config:
              "@type": type.googleapis.com/envoy.extensions.filters.http.router.v3.Router

  clusters:
  - name: shop
    type: STATIC
    connect_timeout: 5s
    lb_policy: ROUND_ROBIN
    load_assignment:
      cluster_name: shop
      endpoints:
      - lb_endpoints:
        - endpoint:
            address:
              socket_address: {address: 10.0.1.11, port_value: 8000}
        - endpoint:
            address:
              socket_address: {address: 10.0.1.12, port_value: 8000}
        - endpoint:
            address:
              socket_address: {address: 10.0.1.13, port_value: 8000}
        - endpoint:
            address:
              socket_address: {address: 10.0.1.14, port_value: 8000}
