"""Read-only views of a run or a comparison: embedded in an iframe, or exported as one HTML file."""
