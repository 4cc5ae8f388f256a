"""Systems and strategies in a folder of one's own (`distviz run --systems DIR`), which may change while distviz runs."""
