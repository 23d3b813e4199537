"""Sample choices for "Who must not read this?"."""

from bot.services.participants.kept_out import KeptOutChoices

CHOICES = KeptOutChoices(names={"U0SECRETARY": "Holder of secretariat"})
