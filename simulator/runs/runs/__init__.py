"""Creation, execution, presentation, explanation and export of runs."""
