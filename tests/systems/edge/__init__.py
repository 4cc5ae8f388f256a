"""Tests of the edge system."""
