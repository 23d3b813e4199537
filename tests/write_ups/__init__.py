"""Checks that a meeting's record does not depend on when or how it was entered. They need no model of the rules."""
