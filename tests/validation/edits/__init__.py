"""Measures edits of proxy configurations on real NGINX and HAProxy, and scores `distviz stress --base` against them."""
