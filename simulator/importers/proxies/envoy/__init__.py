"""Envoy: the YAML document, the fields of one cluster, their options, and the lines to change."""
