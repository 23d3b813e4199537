"""A council, a school governing body or a company's board on its supplied model, two days after a meeting."""

from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta
from unittest.mock import AsyncMock, patch

from bot.delivery import outbox
from bot.handlers.meetings import minutes
from bot.services.briefs.documents import Document
from bot.services.results.outcomes import ended
from bot.terms.reading import read_terms_data
from tests.support.databases import sqlite_url
from tests.support.services.world import without_yearly_items
from tests.support.simulated import hand_in
from tests.support.stories.workspace import open_workspace
from tests.support.writers.uploaded import make_word
from tests.write_ups.meetings.committees import ANN, CLUSTER, CLUSTER_FILL, CLUSTER_SEATS, fill_seats
from tests.write_ups.meetings.playing import DELAY, ZONE, Committee, Story
from tests.write_ups.meetings.record import Record
from tests.write_ups.meetings.secretary import Secretary

STARTS = datetime(2027, 3, 3, 19, 0, tzinfo=ZONE)
SEATS = {
    "council": ("chair", "vice-chair", *(f"councillor-{number}" for number in range(1, 6))),
    "school": ("chair", "vice-chair", *(f"governor-{number}" for number in range(1, 8))),
    "company": ("chair", *(f"director-{number}" for number in range(1, 5))),
}


def open_write_up(folder, agenda, model="council", delay=DELAY, fill=None, **details):
    """Yield the committee, and the secretary's screen before she has opened it. `details` are fields of `Story`."""
    terms = without_yearly_items(read_terms_data(model))
    defaults = {blank["name"]: blank["answers"][0]["name"] for blank in terms["blanks"]}
    about = {"name": "Sampleton", "terms": terms, "fill": defaults | (fill or {}), "seats": fill_seats(SEATS[model])}
    story = Story(**about, starts=STARTS, agenda=tuple(agenda), enter=AsyncMock(), events=(), **details)
    return _open(folder, story, delay)


def open_cluster_write_up(folder, agenda, delay=DELAY):
    """Like `open_write_up`, for a cluster of 12 members."""
    about = {"name": "Sampleton", "terms": CLUSTER, "fill": CLUSTER_FILL, "seats": fill_seats(CLUSTER_SEATS)}
    about |= {"caller": ANN, "has_signatory": True}
    return _open(folder, Story(**about, starts=STARTS, agenda=tuple(agenda), enter=AsyncMock(), events=()), delay)


@asynccontextmanager
async def _open(folder, story, delay):
    begins = (STARTS - timedelta(weeks=4)).astimezone(UTC)
    with patch.object(outbox.Delivery, "run", AsyncMock()), patch("bot.app.list_jobs", return_value=[]):
        async with open_workspace(sqlite_url(folder), story=False, begins=begins) as workspace:
            committee = Committee(workspace, story)
            await committee.prepare(is_late=True)
            await committee.move_to(STARTS + delay)
            screen = committee.open_screen()
            screen.uses_agenda = True
            yield committee, screen


async def start(screen: Secretary, *apologies: str) -> None:
    await screen.open()
    if apologies:
        await screen.choose("apologies", list(apologies))
    await screen.press("console.everyone")
    await screen.submit()


async def close(screen: Secretary, **answers: str) -> None:
    await screen.submit()
    assert "Meeting closed." in await screen.submit(**answers)


async def send_own_minutes(screen: Secretary) -> None:
    await screen.press("minutes.own")
    screen.taps += 2  # Choosing the file, and sending it.
    with patch.object(minutes, "WAIT_SECONDS", 30):
        file = hand_in(screen.slack, "Minutes.docx", make_word("As the clerk wrote them"))
        assert (await screen.slack.submit(screen.user, {"file": [file]})).errors == {}


async def read_record(committee: Committee) -> Record:
    paper = await committee.download(Document.MINUTES, about=committee.meeting, part_two=True)
    return await committee.read_record(paper)


async def read_states(committee: Committee) -> dict[str, str]:
    """Return the state of each item, by its title or, if it has none, its type."""
    items = await committee.read(lambda tx: tx.items(committee.meeting))
    return {item.title or item.standing or item.kind.value: item.state.value for item in items}


async def read_results(committee: Committee) -> dict[str, tuple[str, int, int]]:
    """Return the result, the votes in favour and the number present for each item's motion, by the item's title."""

    def read(tx):
        outcomes = {tx.item(row.item).title: ended(tx, tx.decision(row.decision)) for row in tx.tabled_at(meeting)}
        return {title: (row.result.value, row.votes_for, row.present) for title, row in outcomes.items() if row}

    meeting = committee.meeting
    return await committee.read(read)
