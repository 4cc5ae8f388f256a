"""The causes of a run's problem: the same run without each fault, and with each suspect changed."""
