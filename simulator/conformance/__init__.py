"""Conformance checks for systems and strategies. `distviz check-system` and the test suite run the same ones.

checks.py runs the checks on a Subject, which is the system with its scenarios. Each check yields findings that point to a line of source
(report.py, sources.py), and is skipped if one that it depends on has failed. They go from cheap to expensive:

1. Reading the source: real clocks, global random numbers, set order, access to other nodes (source_rules.py), and declarations that do
   not match the node classes (declarations.py).
2. Running each scenario with every handler watched, so that a node changes nothing but its own fields (scenario_runs.py, strict.py).
3. Repeating runs, also in processes with other hash seeds. Fingerprints locate the first handler that differs (determinism.py).
4. Applying every fault to every role (fault_matrix.py).
5. Short hunts: the correct version keeps its invariants, and each planted bug violates one (hunting.py).

documentation.py only warns about missing texts. The code under test may loop or raise, so runner.py bounds every run, with a watchdog, and
explanations.py turns an exception into a finding. Strategies have a shorter list of their own (strategies.py).
"""

from simulator.conformance.checks import check_strategy, check_system
from simulator.conformance.report import CheckResult, Finding, Location, Report

__all__ = ["CheckResult", "Finding", "Location", "Report", "check_strategy", "check_system"]
