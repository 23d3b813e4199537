"""Random stories about who was in the room, for the check `same_people`."""
