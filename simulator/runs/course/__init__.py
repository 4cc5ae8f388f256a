"""The course as learners and teachers use it: outlines, progress and classes."""
