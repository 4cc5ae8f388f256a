"""Everything that a stage needs, from plain data: page data, segments, verdicts, explanations and the HTML file."""
