from tests.services.conflicts.helpers.late_rulings import OTHERS

SIX = ("dental", *OTHERS[:5])
"""With Dental a quorum; without, none."""
