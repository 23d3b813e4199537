"""Checks that a deputy's cover does not depend on who enters the facts, or in what order."""
