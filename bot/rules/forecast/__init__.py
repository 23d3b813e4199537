"""Forecasts for an open decision: what it still needs, and whether the remaining votes can change the result.

The checks for closing early and for ratification are also here. Start with `progress`.
"""
