"""Default patches of `distviz fix` on real proxies, under faults and ordinary traffic. README.md explains how to add a setup."""
