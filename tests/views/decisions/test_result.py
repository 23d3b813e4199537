"""A result explains itself: how it ended, why, how each seat voted, who was not counted, and what happens next."""

import dataclasses
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Result, Waiting
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.services.briefs.decision import RatifyingBrief, SigningBrief, Via
from bot.services.checks.visibility import redact
from bot.views.decisions.card import card
from bot.views.decisions.result import choices, result, told_once
from bot.views.decisions.tallies import explain_tie
from bot.views.decisions.wording import following
from bot.views.messages import RENDER
from bot.views.votes import explanation as pages
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, read
from tests.views.decisions.helpers.result import SAY, carried


def explained(brief):
    return read(pages.explanation(brief, SAY)["blocks"])


def test_the_test_that_failed_comes_first():
    short = Record(decision_class="financial", channel=Channel.REMOTE, ballots=(Ballot(seat="gp", choice=Choice.FOR),))
    lines = explained(b.closed(outcome=decide(b.terms(), short), seats=b.seats(voted={"gp": Choice.FOR})))
    assert next(line for line in lines if line.endswith(" met")) == "Quorum: not met"
    assert any(line.startswith("Not met:") and "Cluster Lead" in line for line in lines)
    assert lines[lines.index("Did not vote") + 1].startswith("Cluster Lead, ")


@pytest.mark.parametrize(
    ("kind", "each_way", "is_tie"),
    [("financial", 3, False), ("financial", 6, False), ("ordinary", 5, False), ("ordinary", 6, True)],
)
def test_an_equal_vote_is_called_a_tie_only_if_one_more_vote_would_have_carried_it(kind, each_way, is_tie):
    """Of 12 members, spending needs 9 in favour and other business needs 7."""
    sides = [Choice.FOR, Choice.AGAINST] * each_way
    votes = dict(zip((seat.id for seat in b.terms().seats), sides, strict=False))
    ballots = tuple(Ballot(seat=seat, choice=choice) for seat, choice in votes.items())
    outcome = decide(b.terms(), Record(decision_class=kind, channel=Channel.REMOTE, ballots=ballots))
    lines = explained(b.closed(outcome=outcome, seats=b.seats(voted=votes)))
    assert ("Majority: tied" if is_tie else "Majority: not met") in lines
    assert ("A tied proposal falls" in " ".join(lines)) is is_tie
    assert explain_tie(b.terms(), outcome, with_any_equal_vote=True)[-1].code == "tie", "as the first minutes had it"


def test_what_was_not_met_is_the_first_reason_of_a_decision_that_was_lost():
    votes = dict.fromkeys(("lead", "gp", "pharmacy", "nursing", "ahp", "medicines"), Choice.FOR)
    ballots = tuple(Ballot(seat=seat, choice=choice) for seat, choice in votes.items())
    facts = {"recused": frozenset({"dental"}), "ballots": ballots}
    lost = decide(b.terms(), Record(decision_class="financial", channel=Channel.REMOTE, **facts))
    said = explained(b.closed(outcome=lost, seats=b.seats(voted=votes, recused=("dental",))))
    assert said[2:4] == ["Majority: not met", "6 of 11 in favour. 75% of 11 is 8.25, so 9 were needed."]
    assert "Not counted" not in said


def test_the_meeting_that_has_come_is_said_to_have_been_asked_and_no_later_one():
    later = replace(b.MEETING, held_at=b.MEETING.held_at + timedelta(days=28))
    brief = b.closed(
        outcome=carried(signed=True), ratifying=RatifyingBrief(asked_meeting=b.MEETING), next_meeting=later
    )
    text = result(brief, SAY).text
    assert "subject to ratification on Thu 14 Jan 2027" in text
    assert "Feb" not in text


@pytest.mark.parametrize(("pence", "shown"), [(None, False), (0, False), (1, True)])
def test_an_amount_is_shown_where_there_is_one(pence, shown):
    assert ("£0.0" in str(result(b.closed(amount_pence=pence), SAY).blocks)) is shown


def test_who_said_that_no_money_is_committed_is_named_on_the_card_and_in_the_explanation():
    none = {"decision_class": "ordinary", "amount_pence": 0}
    assert "@U0LEAD says it involves no spending" in " ".join(explained(b.closed(**none)))
    none["names"] = {"U0LEAD": "Carys Llewellyn"}
    said = "Proposed by Carys Llewellyn, who says it involves no spending"
    assert said in " ".join(read(card(b.opened(**none), SAY).blocks))
    assert said not in " ".join(read(card(b.opened(**none | {"amount_pence": None}), SAY).blocks))


def test_of_two_quorums_only_the_one_that_is_needed_to_decide_is_told():
    to_meet = Finding(code="quorum-heads", clause="3.1.1", met=True, facts={"present": 6, "needed": 4})
    to_decide = replace(to_meet, facts={"present": 6, "needed": 6})
    assert told_once([to_meet, to_decide]) == [to_decide]
    short = replace(to_decide, met=False, facts={"present": 5, "needed": 6})
    assert told_once([replace(to_meet, facts={"present": 5, "needed": 4}), short]) == [short]
    instead = [Finding(code="quorum-fallback", clause="3.1.3", met=True), replace(to_meet, clause="3.1.3")]
    assert told_once([short, *instead]) == [short, *instead]


def test_each_vote_is_told_with_the_name_of_whoever_chose():
    shown = [
        replace(seat, cast_by=f"U0{seat.seat.upper()}", via=Via.ALTERNATE if seat.seat == "gp" else seat.via)
        for seat in b.closed().seats
    ]
    names = {"U0LEAD": "Carys Llewellyn", "U0GP": "Dr Ffion Morris", "U0AHP": "Tomos Vaughan"}
    said = choices(b.closed(seats=tuple(shown), names=names), SAY)
    assert "Carys Llewellyn (Cluster Lead): For" in said
    assert "Dr Ffion Morris (General Practice Collaborative Lead, deputy): For" in said
    assert "Tomos Vaughan (Allied Health Professional Collaborative Lead, by proxy): For" in said
    assert "Community Pharmacy Collaborative Lead: For" in said


@pytest.mark.parametrize(
    ("against", "said"),
    [(3, "£12,500 · 4 for, 3 against (7 needed)"), (4, "£12,500 · 4 for, 4 against (7 needed)")],
)
def test_where_more_voted_for_than_against_and_it_was_lost_the_result_says_how_many_were_needed(against, said):
    counts = {"votes_for": 4, "votes_against": against, "abstentions": 0, "needed": 7, "base": 12}
    lost = dataclasses.replace(b.CARRIED, result=Result.LOST, waiting_for=frozenset(), findings=(), **counts)
    assert said in read(result(b.closed(outcome=lost), SAY).blocks)


def test_a_decision_taken_by_one_person_alone_counts_no_votes():
    alone = decide(b.terms(), Record(decision_class="ordinary", channel=Channel.URGENT, decided_by="lead"))
    brief = b.closed(outcome=alone, channel=Channel.URGENT, seats=b.seats())
    said = explained(brief)
    assert read(result(brief, SAY).blocks)[0] == "✅ Chair’s action taken"
    assert (
        said[said.index("Rules applied") + 1]
        == "Cluster Lead can take chair’s action when a decision is urgent (clause 3.2.8)."
    )
    assert "Did not vote" not in said


def test_a_chair_who_was_ruled_out_is_not_said_to_have_stayed_away():
    votes = {seat: choice for seat, choice in b.VOTED.items() if seat != "lead"}
    facts = {"decision_class": "financial", "channel": Channel.REMOTE}
    ballots = tuple(Ballot(seat=seat, choice=choice) for seat, choice in votes.items())

    def why(recused, **changes):
        outcome = decide(b.terms(), Record(ballots=ballots, recused=frozenset(recused), **facts))
        seats = [dataclasses.replace(one, **changes) for one in b.seats(voted=votes, recused=recused)]
        said = explained(b.closed(outcome=outcome, seats=seats))
        return next(line for line in said if "take part" in line or "taken part" in line)

    must = "Not met: The quorum needs Cluster Lead or their deputy, who "
    could = "Not met: Cluster Lead (or a deputy) had to take part, but was barred by an interest"
    assert why(["lead"]) == f"{could} (clause 3.1.1)."
    assert why([]) == why(["lead"], awaits_alternate=True) == f"{must}has not taken part (clause 3.1.1)."


def test_whoever_took_the_seat_since_the_opening_is_told_apart_in_the_result():
    shown = b.seats(voted={"gp": Choice.FOR, "dental": Choice.FOR})
    since = tuple(dataclasses.replace(one, since=one.seat == "dental") for one in shown)
    said = choices(b.closed(seats=since), SAY)
    assert [("after the vote opened" in one) for one in said] == ["Dental" in one for one in said]


NAMES = {"U0SIGNATORY": "Alun Griffiths", "U0LEAD": "Carys Llewellyn", "U0DENTAL": "Huw Bevan"}
FIGURES = "£12,500 · 9 for, 1 against, 1 abstention (9 needed)"
WHY = "Spending needs 75% of the 11 who could vote"
SIGNED = "Signed by Alun Griffiths on 1 Dec"


def ended(how, waits=(), **counts):
    return replace(b.CARRIED, result=how, waiting_for=frozenset(waits), **{"findings": (), "abstentions": 0, **counts})


STATES = {
    "unsigned": (
        {"outcome": carried(), "signing": SigningBrief(signatories=("U0SIGNATORY",))},
        ["⏳ Carried, not yet final", FIGURES, "Do not spend until this is signed."],
        ["1. Alun Griffiths to sign by Tue 8 Dec", "2. Cluster to ratify on Thu 14 Jan"],
    ),
    "signed": (
        {"outcome": carried(signed=True), "signature": b.signature()},
        ["⏳ Carried, not yet final", FIGURES, "Spending can start, subject to ratification on Thu 14 Jan."],
        [SIGNED],
    ),
    "final": (
        {"outcome": carried(signed=True, ratified=True), "signature": b.signature(), "ratification": b.ratification()},
        ["✅ Carried and final", FIGURES, SIGNED],
        ["Ratified on 14 Jan"],
    ),
    "declined": (
        {"outcome": carried(signed=False), "signature": b.signature(signed=False)},
        ["🛑 Signature declined", FIGURES, "Do not spend."],
        ["Alun Griffiths declined to sign on 1 Dec, but can still sign.", "Cluster to ratify on Thu 14 Jan"],
    ),
    "not carried": (
        {"outcome": ended(Result.LOST, votes_for=8, votes_against=3)},
        ["❌ Not carried", "£12,500 · 8 for, 3 against (9 needed)"],
        [f"{WHY}."],
    ),
    "inquorate": (
        {"outcome": ended(Result.INQUORATE, present=5)},
        ["⚠️ No decision: not quorate", "£12,500 · 5 members voted (6 needed)"],
        ["The proposal can go to the meeting on Thu 14 Jan or to a new vote."],
    ),
    "tie falls": (
        {"outcome": ended(Result.LOST, votes_for=6, votes_against=6, needed=7)},
        ["❌ Tied, so not carried", "£12,500 · 6 for, 6 against"],
        ["There is no casting vote."],
    ),
    "tied": (
        {"outcome": ended(Result.TIED, [Waiting.CASTING_VOTE], votes_for=3, votes_against=3, needed=None)},
        ["⏳ Tied", "£12,500 · 3 for, 3 against"],
        ["The Lead has the casting vote."],
    ),
    "ruling": (
        {"outcome": ended(Result.UNDETERMINED, [Waiting.RULING]), "conflicts": (b.conflict(),)},
        ["⏳ Result awaiting a ruling", "£12,500"],
        ["Carys Llewellyn to rule on Huw Bevan’s interest"],
    ),
}


@pytest.mark.parametrize("state", STATES)
def test_each_state_of_the_result(state):
    facts, (headline, *opening), rest = STATES[state]
    brief = b.closed(names=NAMES, check="famous-lucky-bonnet-tunnel", **facts)
    shown = result(brief, SAY.at(b.CLOSES))
    footer = f"{WHY} · cluster-2026-3" if FIGURES in opening else "cluster-2026-3"
    assert read(shown.blocks) == [headline, "Wound-care clinic", *opening, *rest, footer]
    extra = ["agenda.bring"] if state in {"not carried", "inquorate", "tie falls"} else []
    assert [button["action_id"] for button in buttons(shown.blocks)] == ["decision.explain", *extra]
    assert explained(brief)[-1] == "cluster-2026-3 · Verification code: famous-lucky-bonnet-tunnel"
    assert read(RENDER["result-notice"](brief, {}, SAY.at(b.CLOSES)).blocks) == read(shown.blocks)


@pytest.mark.parametrize("how", list(Result))
def test_only_a_carried_decision_is_shown_as_carried_and_a_document_always_says_what_follows(how):
    brief = b.closed(outcome=ended(how))
    assert ("Carried" in result(brief, SAY).text) is (how is Result.CARRIED)
    assert following(brief, brief.outcome, SAY)


def test_a_confidential_result_has_no_title_in_its_notification_and_no_figures_in_the_channel():
    brief = b.closed(confidential="Commercially sensitive")
    assert result(brief, SAY).text == "Carried, not yet final: cluster-2026-3"
    shown = " ".join(read(result(replace(redact(brief), withheld=True), SAY).blocks))
    assert "Commercially sensitive" in shown
    assert not any(secret in shown for secret in ("Wound", "£", "9 for", "spend"))


def test_how_it_was_decided_puts_the_majority_first_and_quotes_its_clause():
    lines = explained(b.closed(outcome=carried()))
    first = lines.index("Majority: met")
    assert lines[first + 1] == "9 of 11 in favour. 75% of 11 is 8.25, so 9 were needed."
    assert lines[first + 2].startswith("> no less than 75% of members will secure a decision")
    assert lines[first + 3 : first + 5] == [
        "Quorum: met",
        "10 took part, including the Lead. 6 were needed (clause 3.1.1).",
    ]
    assert "Allied Health Professional Collaborative Lead (by proxy)" in lines[lines.index("For (9)") + 1]
    assert lines[lines.index("Abstain (1)") + 1] == "Cluster Development Manager"
