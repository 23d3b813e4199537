"""Helpers that take a new body's draft to the point where it can be sent for activation."""

from bot.services.setup.drafts import (
    ChooseTerms,
    DraftSaved,
    FillBlanks,
    StartDraft,
    choose_terms,
    fill_blanks,
    start_draft,
)
from bot.services.setup.people import NameOfficers, SeatPeople, name_officers, seat_people
from tests.support.services.world import FILL, PEOPLE, SECRETARY, terms_data

VALUES = {name: str(value) for name, value in FILL.items()}
NEW = {"source": "cluster", "terms": terms_data(), "key": "north", "name": "North Cluster", "channel": "C0NORTH"}
SEATS = {"lead": PEOPLE["lead"], "gp": PEOPLE["gp"], "dental": ""}


async def started(world, by=SECRETARY, **changes):
    """Start a draft, choose its terms and return its ID."""
    draft = (await world.do(start_draft, StartDraft, by)).draft
    answer = await world.do(choose_terms, ChooseTerms, by, draft=draft, **{**NEW, **changes})
    assert isinstance(answer, DraftSaved), answer
    return draft


async def ready(world, by=SECRETARY):
    """Create a complete draft and return its ID."""
    draft = await started(world, by)
    await world.do(fill_blanks, FillBlanks, by, draft=draft, values=VALUES)
    await world.do(seat_people, SeatPeople, by, draft=draft, seats=SEATS, attendees={})
    named = await world.do(
        name_officers, NameOfficers, by, draft=draft, officers={"secretariat": (SECRETARY,)},
        outside={"signatory": "Ann Lee <ann@example.org>"},
    )  # fmt: skip
    assert isinstance(named, DraftSaved), named
    return draft
