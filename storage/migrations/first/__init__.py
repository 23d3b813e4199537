"""The tables and triggers of the first revision, frozen so that later changes to the models cannot alter it."""
