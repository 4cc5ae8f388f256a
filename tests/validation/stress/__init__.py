"""Whole tables of the stress test, measured against real NGINX and HAProxy."""
