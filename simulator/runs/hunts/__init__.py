"""Creation, execution and presentation of hunts."""
