"""A ratification is counted from the same facts as a motion, and so gets the same count."""

from dataclasses import fields, replace

import pytest

from bot.rules.engine.decide import judge_votes
from bot.rules.facts.record import (
    FIRST_EDITION,
    Alternate,
    Ballot,
    CastingVote,
    Channel,
    Choice,
    MeetingVote,
    Proxy,
    Record,
)
from bot.rules.forecast import ratification
from tests.rules.small_body import SEATS, changed

EXCUSED = {
    "channel": "It is always a meeting, which is the default.",
    "attempt": "A ratification is not put again, so a quorum or a stage for a later attempt does not apply.",
    **dict.fromkeys(("decided_by", "vote_called", "opened_at", "closes_at"), "These are for votes between meetings."),
    **dict.fromkeys(("signed", "unopposed", "ratified"), "These follow the count."),
    **dict.fromkeys(("rescinds", "lacks_cost"), "These change only the steps that follow the count."),
    **dict.fromkeys(("seconds", "unsure", "weighed", "entry"), "Doubts about the answer are settled on the answer."),
    "vouched": "Everyone present is recorded as voting or not, so no proxy competes with their presence.",
    **dict.fromkeys(("positions", "lacks_authority", "unreasoned"), "These are statements on an open decision."),
    "casting_ended": "A casting vote is entered with the hands, so none is awaited.",
    "stand_in_unconfirmed": "A nomination counts for a ratification only once the Chair has confirmed it.",
    "quorum_stand_in": "It is for a vote between meetings.",
    "chair_away": "It is for a chair's action.",
    "is_out_of_order": "Such a decision is not carried, so it is never ratified.",
    "unnamed": "A ratification is always recorded by name.",
    **dict.fromkeys(("rules_met", "rules_not_met"), "They were answered for the decision itself."),
}
"""The fields of `Record` that the count of a ratification leaves at their defaults, and why."""


def make_terms():
    """Four seats. All are needed to begin and two to continue, and absence costs a member their place in the count."""
    begin, go_on = (f"{{clause: '3', words: x, rule: {{count: present, at_least: {number}}}}}" for number in (4, 2))
    missed = "meetings: {missed: [{clause: '6', words: x, meetings: 3, then: not-counted}]}\ntie:"
    return changed("tie:", missed, quorum=f"{{to_meet: {begin}, to_go_on: {go_on}}}")


def test_every_field_of_a_record_is_taken_or_excused(monkeypatch):
    chair, second, third, fourth = SEATS
    vote = MeetingVote(
        present=(chair, second),
        acting=(second,),
        alternates=(Alternate(seat=second),),
        vacant=(third, fourth),
        doubled=(third,),
        officer_seats=((third, second),),
        unruled_seconds=((second, chair),),
        lapsed=((fourth, "6"),),
        recused=(third,),
        unruled=(chair,),
        proxies=(Proxy(grantor=third, holder=chair, instruction=Choice.FOR),),
        presiding=chair,
        stands_in=True,
        casting=CastingVote(seat=chair, person="U1", choice=Choice.FOR),
        had_quorum=True,
    )
    records = []
    monkeypatch.setattr(ratification, "judge_votes", lambda _terms, record: records.append(record))
    for answer in (vote, replace(vote, needs_majority=True)):
        ratification.judge_ratification_vote(
            make_terms(), "ordinary", answer, opened_as="x", edition=FIRST_EDITION, cost_pence=1
        )
    blank, names = Record(decision_class=""), {field.name for field in fields(Record)}
    taken = {name for name in names for record in records if getattr(record, name) != getattr(blank, name)}
    assert names - taken == EXCUSED.keys()


@pytest.mark.parametrize("lapsed", [{}, {SEATS[3]: "6"}])
@pytest.mark.parametrize("against", [0, 1])
@pytest.mark.parametrize(
    ("present", "had_quorum", "is_quorate"), [(1, True, False), (2, True, True), (3, True, True), (3, False, False)]
)
def test_equal_attendance_and_votes_give_the_same_count(present, had_quorum, is_quorate, against, lapsed):
    terms, seats = make_terms(), SEATS[:present]
    motion = Record(
        decision_class="ordinary",
        channel=Channel.MEETING,
        present=frozenset(seats),
        vacant=frozenset(lapsed),
        lapsed=lapsed,
        had_quorum=had_quorum,
        ballots=tuple(
            Ballot(seat=seat, choice=Choice.AGAINST if seat in seats[:against] else Choice.FOR) for seat in seats
        ),
    )
    vote = MeetingVote(
        present=seats,
        against=seats[:against],
        vacant=tuple(lapsed),
        lapsed=tuple(lapsed.items()),
        had_quorum=had_quorum,
        needs_majority=True,
    )
    outcome = ratification.judge_ratification_vote(terms, "ordinary", vote)
    assert outcome == judge_votes(terms, motion)
    assert outcome.quorate is is_quorate
