"""Bodies of up to 5,000 members: so many seats that are all alike, or each in a line of its own."""

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Ballot, Choice, Record
from bot.rules.schema.basics import MAX_SEATS
from bot.rules.terms.reading import TermsError, from_canonical, read_terms
from tests.support.rules.proof.small import body


def society(number, **more):
    """A chair, and so many members who are all alike."""
    data = body(1, titles={"cy": {"Member": "Aelod"}})
    data["seats"].append({"id": "member", "title": "Member", "number": number, **more})
    return data


def wrong_with(data):
    with pytest.raises(TermsError) as found:
        read_terms(data)
    return [str(one) for one in found.value.problems]


@pytest.mark.parametrize("number", [1, 2, MAX_SEATS - 1])
def test_there_are_so_many_seats(number):
    terms = read_terms(society(number))
    assert len(terms.seats) == number + 1
    last = terms.seats[-1]
    assert (last.id, last.title, last.kind) == (
        (f"member-{number}", f"Member {number}", "Member") if number > 1 else ("member", "Member", "")
    )
    if number > 1:
        assert (last.title.within("cy"), last.kind.within("cy")) == (f"Aelod {number}", "Aelod")
    assert from_canonical(terms.source_bytes).seat_ids == terms.seat_ids


def test_more_than_five_thousand_members_are_too_many():
    assert wrong_with(society(MAX_SEATS)) == ["seats: has more than 5000 members ('5001')"]
    assert wrong_with(society(MAX_SEATS + 1)) == ["seats.1.number: must be at most 5000 ('5001')"]


def test_such_seats_have_no_names_and_no_office():
    alike = "cannot be combined with each or leads"
    named = society(3, each={"blank": "names", "title": "Member"}) | {
        "blanks": [{"name": "names", "question": "Who?", "kind": "names"}]
    }
    assert any(alike in one for one in wrong_with(named))
    assert any(alike in one for one in wrong_with(society(3, leads="north")))
    office = society(3) | {"offices": [{"office": "chair", "seat": "member"}]}
    assert wrong_with(office) == [
        "offices.0.seat: can become several roles, so other entries cannot refer to it ('member')"
    ]


def test_a_task_for_any_member_does_not_clash_with_roles_called_member():
    task = {"name": "agenda-items", "clause": "3", "owner": "member", "due": {"days_before": 3}}
    assert read_terms(society(18) | {"duties": [task]}).duties[0].owner == "member"


@pytest.mark.parametrize(("votes_for", "result"), [(2499, Result.LOST), (2500, Result.LOST), (2501, Result.CARRIED)])
def test_the_largest_body_decides_by_one_vote(votes_for, result):
    terms = read_terms(society(MAX_SEATS - 1))
    choices = [Choice.FOR] * votes_for + [Choice.AGAINST] * (MAX_SEATS - votes_for)
    ballots = (Ballot(seat=seat.id, choice=choice) for seat, choice in zip(terms.seats, choices, strict=True))
    assert decide(terms, Record(decision_class="ordinary", ballots=tuple(ballots))).result is result
