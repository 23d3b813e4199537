"""The screens and messages of "Correct minutes". Start with `overview`."""
