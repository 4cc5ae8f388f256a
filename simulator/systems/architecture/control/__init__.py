"""Control loops that run in Python between the kernel's events: autoscaling.py decides, replicas.py and pods.py carry it out."""
