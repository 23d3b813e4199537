"""The committee's own minutes name who voted each way in a divided show of hands."""

from dataclasses import replace

import pytest

from bot.services.briefs.documents import Document
from bot.services.checks.visibility import Readers
from tests.services.meetings.helpers.show_of_hands import Motion
from tests.services.minutes.helpers.one_status import close, load, read


def read_sides(motion, meeting):
    """Return the people whom the minutes name as for, against and abstaining."""
    line = next(line for line in read(motion.life, Document.MINUTES, meeting).splitlines() if line.startswith("For: "))
    in_favour, _, others = line.partition(" Against: ")
    names = load(motion.life, Document.MINUTES, meeting).about.names
    sides = (in_favour, *others.split(" Abstained: "))
    return [{person for person, name in names.items() if name in side} for side in sides]


def test_each_counted_vote_is_named_on_its_side_and_a_proxy_under_its_giver():
    motion = Motion(absent=["gp", "ahp"], proxy=("gp", "dental", None))
    motion.rule_out("nursing")
    motion.record(replace(motion.enter(against=["pharmacy"], abstain=["optometry"]), proxies={"gp": "against"}))
    in_favour, against, abstained = read_sides(motion, close(motion.life))
    assert (against, abstained) == ({"gp", "pharmacy"}, {"optometry"})
    assert len(in_favour) == 7
    assert in_favour >= {"lead", "dental"}
    assert in_favour.isdisjoint({"ahp", "nursing", *against, *abstained})


@pytest.mark.parametrize(("kind", "readers"), [(Document.MINUTES, Readers.OUTSIDE), (Document.NOTE, Readers.MEMBERS)])
def test_outsiders_and_the_note_of_decisions_get_only_the_totals(kind, readers):
    motion = Motion()
    motion.record(motion.enter(against=["pharmacy"]))
    text = read(motion.life, kind, close(motion.life), readers=readers)
    assert "(11 for, 1 against)" in text
    assert "Against:" not in text


def test_a_unanimous_vote_needs_no_names():
    motion = Motion()
    motion.record(motion.enter())
    assert "For:" not in read(motion.life, Document.MINUTES, close(motion.life))
