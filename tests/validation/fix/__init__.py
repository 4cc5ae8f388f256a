"""Fixes that the search proposes, applied to real NGINX, HAProxy, Caddy and Traefik."""
