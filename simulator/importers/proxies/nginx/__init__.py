"""NGINX: syntax, includes, the directives of one upstream, their options, and the lines to change."""
