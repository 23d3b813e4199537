"""Sample data for messages about petitions."""

_PETITION = {
    "petition": "P1",
    "wants": "meeting",
    "by": "U0GP",
    "people": ["U0GP", "U0AHP"],
    "more": 2,
    "enough": False,
    "over": False,
    "zone": "Europe/London",
    "clause": "11",
    "count": 2,
    "needed": 3,
}


def asked_together(own: str) -> dict[str, dict[str, object]]:
    """Return sample data for each kind of petition message, as the services write it."""
    data = {**_PETITION, "title": own, "body": own}
    return {"petition": data, "petition-due": {**data, "enough": True, "until": "2026-12-10"}}


def to_second(own: str) -> dict[str, object]:
    """Return the message data for a proposal that is waiting for a seconder."""
    about = {"title": own, "body": own, "text": own, "people": ["U0GP"], "more": 0}
    return {**_PETITION, **about, "wants": "vote", "count": 1, "needed": 2}
