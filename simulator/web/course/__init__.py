"""Pages and REST endpoints of the course."""
