"""Changes to a story that must alter nothing. Each module has `compare(story)`, and is a check of the same name."""
