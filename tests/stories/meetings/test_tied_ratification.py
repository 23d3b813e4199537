"""Each form that records a ratification asks about the casting vote when eight members are tied."""

from datetime import datetime, timedelta

import pytest

from bot.views.components.blocks import button
from tests.stories.deciding.talks import GENERAL, SEATS, opens, talks, workspace
from tests.support.services.deciding import casting_terms
from tests.support.storage.looking import list_open_decisions
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.running import LEAD, SECRETARY, console
from tests.support.stories.workspace import shown

__all__ = ["workspace"]

PRESENT = list(SEATS)[:8]
AGAINST = PRESENT[4:]


@pytest.fixture
async def decision(workspace):
    """A decision that was carried between meetings. The meeting that is to ratify it is due to start."""
    held_at = datetime.fromisoformat((await workspace.move(seconds=1))["now"]) + timedelta(days=5)
    await talks(
        workspace,
        scheduled=(("ordinary", held_at.isoformat()),),
        consensus=casting_terms()[0]["consensus"],
        confirmation=None,
    )
    await opens(workspace, GENERAL)
    store = workspace.demo.bot.store
    (opened,) = (row for row in await list_open_decisions(store) if row.ref.startswith("talks"))
    for seat in PRESENT:
        await workspace.answer(SEATS[seat], opened.title, "vote.for")
    await workspace.move(to=opened.closes_at.isoformat(), settle=True)
    await workspace.move(to=held_at.isoformat(), settle=True)
    return opened.id


async def enter_tie(workspace, user):
    screen = console(workspace, user, GENERAL)
    await screen.start(*PRESENT)
    await screen.open_business()
    await screen.go_to("For ratification")
    await screen.choose("ratification", "Take a vote")
    await screen.choose("most", "For")
    await screen.choose("against", AGAINST)
    await screen.submit()
    assert "initial_option" not in screen.field("casting")["element"]
    return screen


async def test_the_chair_gives_a_casting_vote_and_the_minutes_say_so(workspace, decision):
    screen = await enter_tie(workspace, LEAD)
    assert "How do you use your casting vote?" in screen.text
    assert "Recorded as ratified" in await screen.submit(casting="For")
    assert "RESOLVED, on the Lead’s casting vote (4 for, 4 against)" in await screen.close_meeting(confirmed="yes")


async def test_the_secretary_changes_a_casting_vote_to_not_used(workspace, decision):
    screen = await enter_tie(workspace, SECRETARY)
    assert "will be asked to confirm" in await screen.submit(casting="For")
    await screen.press("correct.entry")
    assert screen.field("casting")["element"]["initial_option"]["value"] == "for"
    assert "Entry changed." in await screen.submit(casting="No casting vote")
    minutes = await screen.close_meeting(confirmed="yes")
    assert "NOT RATIFIED (4 for, 4 against)" in minutes
    assert "the casting vote was not used" in minutes


@pytest.mark.parametrize("form", ["current", "earlier"])
async def test_the_chair_confirms_a_casting_vote_from_a_meeting_that_was_not_run(workspace, decision, form):
    await workspace.advance(timedelta(days=1))
    screen, suffix = console(workspace, SECRETARY, GENERAL), f".{decision}" if form == "current" else ""
    await workspace.slack.command(SECRETARY, GENERAL, "/quorate ratify")
    if form == "current":
        await screen.submit(present=PRESENT, **{f"outcome{suffix}": "votes"})
    else:
        screen.show_earlier_page(button("ratification.ratified", "Ratified", decision))
        await screen.press("ratification.ratified")
        await screen.choose("present", PRESENT)
    assert "How did Carys Llewellyn use the casting vote?" in await screen.submit(**{f"against{suffix}": AGAINST})
    await screen.submit(**{f"casting{suffix}": "For"})
    assert await read_store(workspace, lambda tx: tx.ratification(decision)) is None
    assert "casting vote: For" in shown(await workspace.told(LEAD, "final until you confirm"))
    await workspace.answer(LEAD, "final until you confirm", "entry.confirm")
    assert (await read_store(workspace, lambda tx: tx.ratification(decision))).ratified
