"""A body that is being set up, up to where it can be sent to whoever activates it."""

from __future__ import annotations

from bot.services.setup.blanks import FillBlanks, fill_blanks
from bot.services.setup.drafts import ChooseTerms, DraftSaved, StartDraft, choose_terms, start_draft
from bot.services.setup.people import NameOfficers, SeatPeople, name_officers, seat_people
from tests.services.world import FILL, PEOPLE, SECRETARY, terms_data

VALUES = {name: str(value) for name, value in FILL.items()}
NEW = {"source": "cluster", "terms": terms_data(), "key": "north", "name": "North Cluster", "channel": "C0NORTH"}
SEATS = {"lead": PEOPLE["lead"], "gp": PEOPLE["gp"], "dental": ""}


async def started(world, by=SECRETARY, **changes):
    """A draft with its terms chosen."""
    draft = (await world.do(start_draft, StartDraft, by)).draft
    answer = await world.do(choose_terms, ChooseTerms, by, draft=draft, **{**NEW, **changes})
    assert isinstance(answer, DraftSaved), answer
    return draft


async def ready(world, by=SECRETARY):
    """A draft in which nothing is wanting."""
    draft = await started(world, by)
    await world.do(fill_blanks, FillBlanks, by, draft=draft, values=VALUES)
    await world.do(seat_people, SeatPeople, by, draft=draft, seats=SEATS, attendees={})
    named = await world.do(
        name_officers, NameOfficers, by, draft=draft, officers={"secretariat": (SECRETARY,)},
        outside={"signatory": "Ann Lee <ann@example.org>"},
    )  # fmt: skip
    assert isinstance(named, DraftSaved), named
    return draft
