"""Custom systems and strategies, loaded from a folder (`distviz run --systems DIR`) and reloaded when its files change."""
