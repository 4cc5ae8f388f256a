"""Measures real NGINX, HAProxy, etcd and Mosquitto, and compares the simulator with them: `make validate`."""
