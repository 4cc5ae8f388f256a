"""The distviz application: engine, systems, checkers, runs and the web interface."""

from simulator import moved

moved.install()
