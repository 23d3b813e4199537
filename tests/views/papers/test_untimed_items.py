"""An item with nothing entered has no time, so the minutes don't guess who was there for it."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.services.briefs.items import ItemBrief
from bot.services.participants.attendance import Attendance, Stay
from bot.text import words
from bot.views.papers.minute_attendance import list_attendance
from storage.facts import ItemState
from tests.support.views.meetings import meeting_briefs as at

ENTERED = at.HELD + timedelta(days=2)


def describe(agenda, *periods):
    """Each letter is an item: `t` has a time, `u` has none, `p` is an untimed part of the first, `n` was not reached.

    Item N was finished at minute N, and the member was there for these periods, in minutes.
    """

    def find_time(minutes):
        return None if minutes is None else ENTERED + timedelta(minutes=minutes)

    items = []
    for number, kind in enumerate(agenda, 1):
        item = at.item(f"I{number}", state=ItemState.ACCEPTED if kind == "n" else ItemState.DONE)
        time, heading = find_time(number if kind == "t" else None), "I1" if kind == "p" else None
        item = replace(item, place=number, settled_at=time, first_settled_at=time, heading=heading)
        items.append(ItemBrief(item=item, put=()))
    brief = at.closed()
    stays = tuple(
        Stay(seat="gp", person=brief.holders["gp"], since=find_time(since), until=find_time(until))
        for since, until in periods
    )
    minuted = replace(brief.minuted, attendance=Attendance(stays=stays, apologies={}))
    return said_in(list_attendance(replace(brief, items=tuple(items), minuted=minuted), words("en"))[0])


@pytest.mark.parametrize(
    ("agenda", "periods", "expected"),
    [
        ("ttt", [(None, 1.5)], "left after item 1"),
        ("tut", [(None, 1.5)], "left between item 1 and item 3"),
        ("ttu", [(None, 2.5)], "left at some point after item 2"),
        ("tnt", [(None, 1.5)], "left after item 1"),
        ("tpt", [(None, 1.5)], "left after item 1"),
        ("utt", [(None, 2.5)], "left after item 2"),
        ("ttt", [(1.5, None)], "from item 2"),
        ("tut", [(1.5, None)], "arrived between item 1 and item 3"),
        ("ttutt", [(None, 1.5), (4.5, None)], "except items 2, 3 and 4"),
        ("ttutt", [(None, 1.5), (2.5, 3.5), (4.5, None)], "except items 2 and 4"),
    ],
)
def test_an_arrival_or_departure_is_placed_only_as_closely_as_the_record_allows(agenda, periods, expected):
    assert f"{expected})" in describe(agenda, *periods)
