"""The request to agree an agenda and the reminder both list its items."""

from dataclasses import replace

import pytest

from bot.demo.simulator.blocks.surfaces import check_message
from bot.services.briefs.items import ItemBrief
from bot.services.checks.visibility import redact
from bot.views.messages import AT_MEETINGS
from bot.views.notifications import guard_notification
from storage.facts import ItemState, SittingState
from tests.support.views.meetings.around_briefs import with_around
from tests.support.views.meetings.meeting_briefs import SAY, called, item, reader
from tests.support.views.reading import read

pytestmark = pytest.mark.parametrize("kind", ["agenda-asked", "meeting-tomorrow"])


def make_entry(title, state=ItemState.ACCEPTED, **fields):
    return ItemBrief(item=item("I1", id=title[:10], own=title, state=state, **fields), put=())


def render(kind, entries, **sitting):
    brief = with_around(called(), absent={})
    brief = replace(
        brief,
        items=tuple(entries),
        agenda_waits=(),
        reader=reader(person="U0GP", seats=("gp",)),
        sitting=replace(brief.sitting, agenda_agreed_at=None, **sitting),
    )
    return guard_notification(kind, AT_MEETINGS[kind](brief, {}, SAY))


def test_every_item_is_listed_and_a_late_one_is_set_apart(kind):
    entries = [make_entry(f"Bid {number}") for number in range(1, 13)]
    message = render(
        kind, [*entries, make_entry("Parking", ItemState.PROPOSED), make_entry("Boat", ItemState.NOT_TAKEN)]
    )
    assert message.text.splitlines()[-3:] == ["12. Bid 12", "Awaiting agreement", "Parking"]
    assert [title in str(message.blocks) for title in ("Bid 12", "Parking", "Boat")] == [True, True, False]


def test_typed_numbers_are_kept(kind):
    message = render(kind, [make_entry("Payments", label="3.1")])
    assert "3.1 Payments" in message.text
    assert "3.1 Payments" in " ".join(read(message.blocks))


def test_progress_changes_nothing(kind):
    first = render(kind, [make_entry("Bid"), make_entry("Fees")], state=SittingState.SITTING, item="Bid")
    for state in set(ItemState) - {ItemState.PROPOSED, ItemState.NOT_TAKEN}:
        assert (
            render(kind, [make_entry("Bid", state), make_entry("Fees")], state=SittingState.SITTING, item="Fees")
            == first
        )


@pytest.mark.parametrize("state", [ItemState.ACCEPTED, ItemState.PROPOSED])
def test_a_confidential_title_is_only_for_its_readers_and_never_in_a_notification(kind, state):
    secret = make_entry("A nurse’s grievance", state, confidential="Staffing")
    message = render(kind, [secret])
    assert "grievance" not in message.text
    assert [block["type"] for block in message.blocks if "grievance" in str(block)] == ["rich_text"]
    assert "grievance" not in str(render(kind, [redact(secret)]).blocks)


def test_a_long_agenda_leaves_room_for_the_question(kind):
    message = render(kind, [make_entry(f"{number} {'word ' * 28}") for number in range(100)])
    check_message(message.blocks)
    text = " ".join(read(message.blocks))
    assert "10 word" in text
    assert "The rest doesn’t fit here." in text
    assert ("Do you have an interest" in text) is (kind == "meeting-tomorrow")
