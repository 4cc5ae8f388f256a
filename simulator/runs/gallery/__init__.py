"""The scenario gallery: listing, search, version history and the choice for the home page."""
