"""Recordings as a run replays them: the stored columns, resampling and calibration. `simulator.importers.logs` makes them from files.

A log has response times, which include queueing, but a replay needs service times. A fit derives them from the parsed requests
(requests.py) and what is known of the setup (current.py), in one of two ways:

- If the log names each request's server, or rotation.py can recover it, by_server.py reconstructs each server's queue (visits.py). On the
  way it infers the workers, the servers' speeds and the strategy (workers.py, server_traits.py), and samples the times that a coarse clock
  did not record (subsecond.py).
- Otherwise demand.py takes the distribution's shape from requests that arrived at low concurrency, and fits its scale by replay.

Where neither finds a queue, the logged durations are the service times, and overlap.py guesses a capacity at which they stay so.

Both use small replays of their own (queues.py, pool.py), so an import needs no compiled kernel. The result is a Recording (recording.py),
stored with the fitted setup and its uncertainty (fitted.py). calibration.py rates it by comparing a replay with the log.

resampling.py derives other traffic from a recording, such as its peak hour or another day. prediction.py gets an interval by running the
scenario again on variations within the fit's uncertainty (variation.py), unless the unchanged replay (logged_setup.py) misses the log
(baseline.py).
"""
