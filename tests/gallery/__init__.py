"""Every screen in one place: `make gallery` shows them side by side, and the style tests check them."""
