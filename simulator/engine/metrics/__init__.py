"""What a report needs from a run, collected without building a trace: its timeline, the metrics of an interval, and the percentiles."""
