"""Builds segments for the viewer. segment_writer.py stacks the kernel's samples and call log, and the other modules derive tables."""
