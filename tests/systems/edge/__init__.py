"""Tests of the system edge."""
