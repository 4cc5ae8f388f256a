"""What accompanies a result: warnings, predictions from a fitted log, and the lines to change in a proxy configuration."""
