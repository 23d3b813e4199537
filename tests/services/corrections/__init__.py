"""Tests for corrections to a closed meeting's record."""
