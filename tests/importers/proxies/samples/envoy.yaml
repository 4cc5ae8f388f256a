# A shop behind Envoy. Everything that must not be stored contains "hunter2" or "198.51.100".
static_resources:
  listeners:
  - address: {socket_address: {address: 127.0.0.1, port_value: 18080}}
    filter_chains:
    - filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
          stat_prefix: shop
          route_config:
            virtual_hosts:
            - name: hunter2
              domains: [hunter2.example.com]
              retry_policy:
                retry_on: connect-failure,retriable-status-codes
                retriable_status_codes: [503]
                num_retries: 2
                per_try_timeout: 0.5s
              routes:
              - match: {prefix: /}
                request_headers_to_add: [{header: {key: authorization, value: hunter2}}]
                route:
                  cluster: shop
                  timeout: 3s
  clusters:
  - name: shop
    connect_timeout: 0.25s
    lb_policy: LEAST_REQUEST
    least_request_lb_config: {choice_count: 3}
    health_checks:
    - timeout: 1s
      interval: 5s
      unhealthy_threshold: 2
      healthy_threshold: 1
      http_health_check: {path: /hunter2, host: hunter2.example.com}
    outlier_detection: {consecutive_5xx: 3, max_ejection_percent: 50}
    circuit_breakers:
      thresholds:
      - {priority: HIGH, max_requests: 7}
      - {max_requests: 300}
    load_assignment:
      cluster_name: shop
      endpoints:
      - lb_endpoints:
        - endpoint: {address: {socket_address: {address: 198.51.100.1, port_value: 8000}}}
          load_balancing_weight: 3
        - endpoint: {address: {socket_address: {address: 198.51.100.2, port_value: 8000}}}
        - endpoint: {address: {socket_address: {address: 198.51.100.3, port_value: 8000}}}
      - priority: 1
        lb_endpoints:
        - endpoint: {address: {socket_address: {address: 198.51.100.4, port_value: 8000}}}
