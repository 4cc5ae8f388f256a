"""Conformance checks for systems and strategies. `distviz check-system` and the test suite run the same ones."""

from simulator.scenarios.conformance.checks import check_strategy, check_system
from simulator.scenarios.conformance.report import CheckResult, Finding, Location, Report

__all__ = ["CheckResult", "Finding", "Location", "Report", "check_strategy", "check_system"]
