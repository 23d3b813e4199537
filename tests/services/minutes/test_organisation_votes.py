"""Minutes say when their figures count organisations rather than people."""

from __future__ import annotations

import pytest

from bot.rules.facts.record import Choice
from bot.services.read_models.documents import Document
from bot.services.votes.ballots import CastBallot, cast_ballot
from tests.services.meetings.test_show_of_hands import Motion
from tests.services.minutes.test_one_status import close, read

BY_ORGANISATION = "Votes were counted by organisation."
SPLIT = "members of the same organisation voted differently."


@pytest.mark.parametrize(
    ("committee", "against", "is_explained"),
    [("pcpg", ["cluster-lead"], True), ("pcpg", [], False), ("cluster", ["dental"], False)],
)
def test_only_a_divided_vote_of_organisations_is_explained(committee, against, is_explained):
    motion = Motion(committee)
    motion.record(motion.enter(against=against))
    text = read(motion.life, Document.MINUTES, close(motion.life))
    assert (BY_ORGANISATION in text) is is_explained
    assert SPLIT not in text


def test_the_minutes_say_why_an_organisation_lost_its_vote():
    motion = Motion("pcpg", absent=["county-director"])
    first, second, *_ = max(motion.list_seats(), key=len)
    for person, choice in ((first, Choice.FOR), (second, Choice.AGAINST)):
        motion.life.run(cast_ballot, CastBallot, person, decision=motion.id, choice=choice)
    motion.record(motion.enter())
    text = read(motion.life, Document.MINUTES, close(motion.life))
    assert BY_ORGANISATION in text
    assert SPLIT in text
    assert "unanimously" not in text
