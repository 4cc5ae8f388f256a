"""Words the result of a comparison: its table, its findings, what was not simulated, and the headline."""
