"""Creation and presentation of hunts. runs/studies computes them."""
