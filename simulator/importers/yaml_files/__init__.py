"""Reads YAML within limits and explains its errors, for Compose files, manifests and the configurations of Envoy and Traefik."""
