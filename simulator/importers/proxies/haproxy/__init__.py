"""HAProxy: syntax, the directives of one backend, their options, and the lines to change."""
