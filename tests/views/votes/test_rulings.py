"""Whoever rules on a conflict reads what the ruling does; remotely nobody is asked to leave a room."""

import dataclasses

import pytest

from bot.rules.facts.record import Channel, Ruling
from bot.rules.forecast.progress import Missing, Numbers
from bot.rules.forecast.progress import Ruling as Pending
from bot.text import words
from bot.views.messages import RENDER
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, read

SAY = words()


def asked(**changes):
    """Return the request's last line above its footer, and the labels of its buttons."""
    brief = b.opened(**{"conflicts": (b.conflict(),), **changes})
    drawn = RENDER["conflict-ruling"](brief, {"conflict": "C000000001"}, SAY)
    return read(drawn.blocks)[-2], [one["text"]["text"] for one in buttons(drawn.blocks)]


@pytest.mark.parametrize("channel", [Channel.REMOTE, Channel.MEETING])
def test_the_rulings_have_the_same_labels_everywhere(channel):
    labels = ["Can vote", "Can speak only", "Must withdraw", "Let a deputy vote instead", "Details"]
    assert asked(channel=channel)[1] == labels


def test_the_answer_replaces_the_request_and_uses_the_first_name():
    brief = b.opened(conflicts=(b.conflict(ruling=Ruling.SPEAK, asked=None),), names={"U0DENTAL": "Dr Huw Bevan"})
    shown = RENDER["conflict-ruling"](brief, {"conflict": "C000000001"}, SAY)
    assert read(shown.blocks)[0] == "You ruled that Huw can speak but not vote."
    assert "financial" not in shown.text


@pytest.mark.parametrize(
    ("reachable", "said"),
    [
        (True, "the proposal needs 9 of 11 in favour instead of 9 of 12."),
        (False, "the vote can’t be quorate unless a deputy votes instead."),
    ],
)
def test_whoever_rules_reads_what_it_does_to_the_sum_and_to_the_quorum(reachable, said):
    part = Numbers(present=5, quorum=6, quorate=False, needed=9, base=12)
    out = dataclasses.replace(part, base=11, reachable=reachable)
    told, _ = asked(outlook=b.outlook(rulings=(Pending(seat="dental", if_recused=out, if_taking_part=part),)))
    assert told == f"If @U0DENTAL can’t vote, {said}"


@pytest.mark.parametrize(("whose", "ended"), [((), True), (("lead",), False)])
def test_whoever_ruled_a_needed_member_out_reads_that_nothing_can_be_decided(whose, ended):
    lack = Missing(what="office", names=("chair",), lacking=1, whose=whose, clause="3.1.1")
    ruled = (b.conflict(ruling=Ruling.SPEAK, asked=None),)
    told, _ = asked(outlook=b.outlook(missing=(lack,)), conflicts=ruled)
    assert ("quorate" in told) is ended
