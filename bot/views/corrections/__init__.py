"""The screens and messages of "Correct minutes". Start with `screen`."""
