"""The guided nemesis of hunts: swarm.py draws each seed's mix of faults, and moments.py finds when they are likely to matter."""
