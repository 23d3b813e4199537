"""Whoever rules on a conflict reads what the ruling does; remotely nobody is asked to leave a room."""

from __future__ import annotations

import dataclasses

import pytest

from bot.rules.facts.record import Channel, Ruling
from bot.rules.forecast.missing import Missing
from bot.rules.forecast.standing import Numbers
from bot.rules.forecast.standing import Ruling as Pending
from bot.text import words
from bot.views.components import pages as pages_views
from bot.views.messages import RENDER
from bot.views.votes import rulings
from tests.views import briefs as b
from tests.views.reading import buttons, read

SAY = words()


def asked(**changes):
    """The last sentences of the question to whoever presides, and the labels of its buttons."""
    brief = b.opened(**{"conflicts": (b.conflict(),), **changes})
    drawn = RENDER["conflict-ruling"](brief, {"conflict": "C000000001"}, SAY)
    return read(drawn.blocks)[-1], [one["text"]["text"] for one in buttons(drawn.blocks)]


def test_only_at_a_meeting_is_a_member_ruled_to_leave():
    assert asked()[1] == ["Can vote", "May speak, not vote", "Must take no part", "A deputy may vote instead"]
    assert asked(channel=Channel.MEETING)[1] == [
        "Take part and vote",
        "Speak, but not vote",
        "Leave, and not vote",
        "Leave, and let a deputy vote",
    ]


@pytest.mark.parametrize(
    ("asked_as", "who"),
    [
        ("chair", "@U0SOMEBODY"),
        ("secretariat", "@U0SOMEBODY (the secretariat)"),
        ("alternate", "@U0SOMEBODY (the deputy of the Lead)"),
    ],
)
def test_whoever_declares_reads_by_name_who_rules(asked_as, who):
    view = pages_views.receipt(rulings.declared("U0SOMEBODY", asked_as, b.terms(), SAY), SAY)
    assert read(view["blocks"])[0].startswith(f"Recorded. {who} has been asked to rule, and you will be told")
    assert "Nobody is left who may rule" in rulings.declared(None, "", b.terms(), SAY)


@pytest.mark.parametrize(
    ("reachable", "said"),
    [
        (True, ""),
        (False, " There can then be no quorum, so nothing can be decided, unless a deputy votes in the seat."),
    ],
)
def test_whoever_rules_reads_what_it_does_to_the_sum_and_to_the_quorum(reachable, said):
    part = Numbers(present=5, quorum=6, quorate=False, needed=9, base=12)
    out = dataclasses.replace(part, base=11, reachable=reachable)
    told, _ = asked(outlook=b.outlook(rulings=(Pending(seat="dental", if_recused=out, if_taking_part=part),)))
    assert told.endswith(f"If the member may not vote, 9 of 11 must vote for it, instead of 9 of 12.{said}")


@pytest.mark.parametrize(("whose", "ended"), [((), True), (("lead",), False)])
def test_whoever_ruled_a_needed_member_out_reads_that_nothing_can_be_decided(whose, ended):
    lack = Missing(what="office", names=("chair",), lacking=1, whose=whose, clause="3.1.1")
    ruled = (b.conflict(ruling=Ruling.SPEAK, asked=None),)
    told, _ = asked(outlook=b.outlook(missing=(lack,)), conflicts=ruled)
    assert ("There can be no quorum now, so nothing can be decided, unless a deputy may vote" in told) is ended
