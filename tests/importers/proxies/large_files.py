"""Configurations with many pools and routes."""


def make_caddyfile(pools, routes, sites=1):
    lines = []
    for site in range(sites):
        lines.append(f"s{site}.example.com {{")
        for route in range(site, routes, sites):
            lines += [f"\thandle /r{route}/* {{", f"\t\treverse_proxy a{route % pools}:80 b{route % pools}:80", "\t}"]
        lines.append("}")
    return "\n".join(lines)


def make_nginx(pools, routes, sites=1):
    lines = ["events {}", "http {"]
    for pool in range(pools):
        lines += [f"  upstream p{pool} {{", f"    server a{pool}:80;", f"    server b{pool}:80;", "  }"]
    for site in range(sites):
        lines += ["  server {", f"    server_name s{site}.example.com;"]
        lines += [f"    location /r{route}/ {{ proxy_pass http://p{route % pools}; }}" for route in range(site, routes, sites)]
        lines.append("  }")
    return "\n".join([*lines, "}", ""])


def make_envoy(pools, routes, sites=1):
    lines = ["static_resources:", "  listeners:", "  - filter_chains:", "    - filters:", "      - typed_config:"]
    lines += ["          route_config:", "            virtual_hosts:"]
    for site in range(sites):
        lines += [f"            - domains: [s{site}.example.com]", "              routes:"]
        for route in range(site, routes, sites):
            lines += [f"              - match: {{prefix: /r{route}/}}", f"                route: {{cluster: c{route % pools}}}"]
    lines.append("  clusters:")
    for pool in range(pools):
        lines += [f"  - name: c{pool}", "    load_assignment:", "      endpoints:", "      - lb_endpoints:"]
        lines += [f"        - endpoint: {{address: {{socket_address: {{address: {host}{pool}, port_value: 80}}}}}}" for host in "ab"]
    return "\n".join(lines)
