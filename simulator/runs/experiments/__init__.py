"""Creation, presentation and exports of grids and sizings. runs/studies computes them."""
