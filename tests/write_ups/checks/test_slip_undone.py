"""A slip that is undone before anyone is sent it changes no result, minute or message."""

import pytest

from bot.services.console.commands import SetProgress, put_for_show_of_hands, set_progress
from bot.services.console.steps import Stage
from bot.services.meetings.motions import PutDecision
from tests.model.reference import SECRETARY
from tests.write_ups.checks.slip_undone import compare
from tests.write_ups.entering import begin_meeting, name_deputy
from tests.write_ups.player import Player
from tests.write_ups.stories import make_story

MORE = [
    (0, "cost"),
    (3, "count"),
    (3, "member for deputy"),
    (4, "interest in another item"),
    (30, "ratification"),
    (7, "interest of another member"),
    (8, "wrongly absent"),
    (9, "ruling"),
    (10, "wrong row"),
    (12, "wrongly present"),
    (2, "wording"),
    (80, "second person"),
    (131, "same matter"),
]


@pytest.mark.e2e
@pytest.mark.parametrize(
    ("seed", "kind"),
    [
        (2, "count"),
        (5, "wrongly left"),
        (131, "second person"),
        (0, "same matter"),
        *(pytest.param(*case, marks=pytest.mark.long) for case in MORE),
    ],
)
def test_a_slip_that_is_undone_changes_nothing(seed, kind):
    assert compare(make_story(seed), kind) == {}


def test_a_deputy_is_sent_a_motion_only_once_it_is_a_vote_in_slack():
    player = Player(make_story(0))
    player.enter_agenda()
    entry, item = player.entry, next(iter(player.items.values()))
    begin_meeting(entry, None)

    def list_asked():
        return [to for kind, to, data in entry.database.list_messages() if kind == "reminder" and data.get("here")]

    motion = {"title": "", "text": "Ramps approved.", "decision_class": "ordinary", "amount": "", "consensus": "vote"}
    assert player.submit(put_for_show_of_hands, PutDecision, item=item, declared="Asked aloud.", **motion)
    assert list_asked() == []
    entry.require(set_progress, SetProgress, SECRETARY, item=item, stage=Stage.VOTE)
    assert list_asked() == [name_deputy("senior-manager")]
