"""A result explains itself: how it ended, why, how each seat voted, who was not counted, and what happens next."""

from __future__ import annotations

import dataclasses
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Result, Waiting
from bot.rules.facts.record import Ballot, Channel, Choice, Proxy, Record
from bot.services.read_models.decision import Via
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.result import choices, result, told_once
from bot.views.messages import RENDER
from bot.views.votes import explanation as pages
from tests.views import briefs as b
from tests.views.reading import buttons, read

SAY = words()


def carried(**facts):
    votes = {seat: choice for seat, choice in b.VOTED.items() if seat != "ahp"}
    record = Record(
        decision_class="financial",
        channel=Channel.REMOTE,
        recused=frozenset({"dental"}),
        ballots=tuple(Ballot(seat=seat, choice=choice) for seat, choice in votes.items()),
        proxies=(Proxy(grantor="ahp", holder="development-manager", instruction=Choice.FOR),),
        **facts,
    )
    return decide(b.terms(), record)


def explained(brief):
    return read(pages.explanation(brief, SAY)["blocks"])


def test_the_channel_reads_first_how_it_ended_and_then_what_comes_next():
    outcome = carried()
    drawn = result(
        b.closed(outcome=outcome, signatories=("U0SIGNATORY",), names={"U0SIGNATORY": "Alun Griffiths"}), SAY
    )
    assert read(drawn.blocks) == [
        "Carried, not yet final: Wound-care clinic, £12,500",
        "Alun Griffiths has to sign it. Until then it takes no effect, and no money may be committed.",
        "The meeting on Thursday 14 January 2027 has to ratify it, or the decision ends.",
        "For 9, against 1, abstained 1.",
        "cluster-2026-3",
    ]
    assert [one["action_id"] for one in buttons(drawn.blocks)] == ["decision.explain"]


def test_a_carried_decision_is_explained_clause_by_clause():
    outcome = carried()
    said = explained(b.closed(outcome=outcome, announced=outcome))
    assert said[: said.index("The clauses, in their own words")] == [
        "Wound-care clinic: £12,500",
        "Carried, but not final: it still needs the authorised signatory’s signature and ratification at the next meeting.",
        "What happens next",
        "- An authorised signatory has to sign it. Until then it takes no effect, and no money may be committed.",
        "- The meeting on Thursday 14 January 2027 has to ratify it, or the decision ends.",
        "Why",
        "- For 9, against 1, abstained 1.",
        "- Decided between meetings, as the rules allow (clause 3.2.6).",
        (
            "- Dental Collaborative Lead could not vote because of an interest, and did not count towards the quorum or the majority "
            "(clause 3.2.7)."
        ),
        "- Allied Health Professional Collaborative Lead voted by proxy, which does not count towards the quorum (clause 3.2.2).",
        "- The quorum needs Cluster Lead or their deputy, who has taken part (clause 3.1.1).",
        "- 10 took part. Half of 12 is 6, so 6 were needed for a quorum (clause 3.1.1).",
        "- 9 of 11 in favour. 75% of 11 is 8.25, so 9 were needed (clause 3.2.4).",
        "- Subject to ratification at the next meeting (clauses 3.2.6, 5.1).",
        "- An authorised signatory must sign (clause 3.2.4).",
        "Who voted how",
        "- Cluster Lead: For",
        "- General Practice Collaborative Lead: For",
        "- Community Pharmacy Collaborative Lead: For",
        "- Optometry Collaborative Lead: For (through a deputy)",
        "- Community Nursing Collaborative Lead: For",
        "- Allied Health Professional Collaborative Lead: For (by proxy)",
        "- Third Sector representative: For",
        "- Mental Health Services representative: For",
        "- Medicines Management representative: For",
        "- Primary, Community & Therapies Services Senior Manager: Against",
        "- Cluster Development Manager: Abstain",
    ]


def test_a_rule_that_is_not_met_says_so_first():
    short = Record(decision_class="financial", channel=Channel.REMOTE, ballots=(Ballot(seat="gp", choice=Choice.FOR),))
    outcome = decide(b.terms(), short)
    brief = b.closed(outcome=outcome, seats=b.seats(voted={"gp": Choice.FOR}))
    said = explained(brief)
    assert read(result(brief, SAY).blocks)[0] == "No decision, as there was no quorum: Wound-care clinic, £12,500"
    assert "- Not met: The quorum needs Cluster Lead or their deputy, who has not taken part (clause 3.1.1)." in said
    assert "- Nothing is to be carried out. It can go to the next meeting, or be opened again." in said
    assert said[said.index("Did not answer") + 1] == "- Cluster Lead"


def test_what_was_not_met_is_the_first_reason_of_a_decision_that_was_lost():
    votes = dict.fromkeys(("lead", "gp", "pharmacy", "nursing", "ahp", "medicines"), Choice.FOR)
    ballots = tuple(Ballot(seat=seat, choice=choice) for seat, choice in votes.items())
    facts = {"recused": frozenset({"dental"}), "ballots": ballots}
    lost = decide(b.terms(), Record(decision_class="financial", channel=Channel.REMOTE, **facts))
    said = explained(b.closed(outcome=lost, seats=b.seats(voted=votes, recused=("dental",))))
    why = said.index("Why")
    assert said[why + 1].startswith("- For 6")
    assert said[why + 2].startswith("- Not met: 6 of 11 in favour. 75% of 11 is 8.25, so 9 were needed")
    assert "Not counted" not in said


def test_the_meeting_that_has_come_is_said_to_have_been_asked_and_no_later_one():
    later = replace(b.MEETING, held_at=b.MEETING.held_at + timedelta(days=28))
    brief = b.closed(outcome=carried(signed=True), asked_meeting=b.MEETING, next_meeting=later)
    text = result(brief, SAY).text
    assert "The meeting on Thursday 14 January 2027 has been asked to ratify it." in text
    assert "February" not in text


@pytest.mark.parametrize(("pence", "shown"), [(None, False), (0, False), (1, True)])
def test_an_amount_is_shown_where_there_is_one(pence, shown):
    assert ("£0.0" in str(result(b.closed(amount_pence=pence), SAY).blocks)) is shown


def test_who_said_that_no_money_is_committed_is_named_on_the_card_and_in_the_explanation():
    none = {"decision_class": "ordinary", "amount_pence": 0}
    assert "It commits no money, says @U0LEAD" in " ".join(explained(b.closed(**none)))
    none["names"] = {"U0LEAD": "Carys Llewellyn"}
    said = "Proposed by Carys Llewellyn, who says it involves no spending"
    assert said in " ".join(read(card(b.opened(**none), SAY).blocks))
    assert said not in " ".join(read(card(b.opened(**none | {"amount_pence": None}), SAY).blocks))


@pytest.mark.parametrize("ended", list(Result))
def test_every_result_says_what_happens_next(ended):
    outcome = dataclasses.replace(b.CARRIED, result=ended, waiting_for=frozenset(), findings=())
    brief = b.closed(outcome=outcome)
    said = explained(brief)
    told = said[said.index("What happens next") + 1]
    assert told.startswith("- ")
    assert told.removeprefix("- ") in read(result(brief, SAY).blocks)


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
    [(3, "For 4, against 3, abstained 0. 7 of 12 were needed."), (4, "For 4, against 4, abstained 0.")],
)
def test_where_more_voted_for_than_against_and_it_was_lost_the_result_says_how_many_were_needed(against, said):
    counts = {"votes_for": 4, "votes_against": against, "abstentions": 0, "needed": 7, "base": 12}
    lost = dataclasses.replace(b.CARRIED, result=Result.LOST, waiting_for=frozenset(), findings=(), **counts)
    assert said in read(result(b.closed(outcome=lost), SAY).blocks)


def test_a_tie_asks_for_the_casting_vote():
    tied = dataclasses.replace(
        b.CARRIED, result=Result.TIED, waiting_for=frozenset({Waiting.CASTING_VOTE}), findings=()
    )
    said = read(result(b.closed(outcome=tied, presiding="U0LEAD", names={"U0LEAD": "Carys Llewellyn"}), SAY).blocks)
    assert "Carys Llewellyn is asked for the casting vote." in said
    assert "The Lead is asked for the casting vote." in read(result(b.closed(outcome=tied), SAY).blocks)


def test_a_declined_signature_is_said_to_be_still_needed():
    brief = b.closed(outcome=carried(signed=False), signature=b.signature(signed=False, reason="No budget code."))
    said = read(result(brief, SAY).blocks)
    assert said[1] == (
        "@U0SIGNATORY has declined to sign. Until it is signed it takes no effect, and no money may be committed."
    )


def test_a_decision_that_waits_for_ratification_alone_takes_effect_provisionally():
    outcome = carried(signed=True)
    said = read(result(b.closed(outcome=outcome), SAY).blocks)
    assert said[1] == (
        "The meeting on Thursday 14 January 2027 has to ratify it, or the decision ends. "
        "Until then it takes effect provisionally."
    )


def test_a_decision_taken_by_one_person_alone_counts_no_votes():
    alone = decide(b.terms(), Record(decision_class="ordinary", channel=Channel.URGENT, decided_by="lead"))
    brief = b.closed(outcome=alone, channel=Channel.URGENT, seats=b.seats())
    said = explained(brief)
    assert read(result(brief, SAY).blocks)[0] == "Decided urgently: Wound-care clinic, £12,500"
    assert (
        said[said.index("Why") + 1]
        == "- Cluster Lead can take chair’s action when a decision is urgent (clause 3.2.8)."
    )
    assert "Did not answer" not in said


def test_a_notice_to_one_person_is_short_and_leads_to_the_rest():
    outcome = carried()
    drawn = RENDER["result-notice"](b.closed(outcome=outcome), {}, SAY)
    said = read(drawn.blocks)
    assert said[0] == "Carried, not yet final: Wound-care clinic, £12,500"
    assert said[1].startswith("An authorised signatory has to sign it.")
    assert said[2] == "For 9, against 1, abstained 1."
    assert [one["action_id"] for one in buttons(drawn.blocks)] == ["decision.explain"]


def test_a_chair_who_was_ruled_out_is_not_said_to_have_stayed_away():
    votes = {seat: choice for seat, choice in b.VOTED.items() if seat != "lead"}
    facts = {"decision_class": "financial", "channel": Channel.REMOTE}
    ballots = tuple(Ballot(seat=seat, choice=choice) for seat, choice in votes.items())

    def why(recused, **changes):
        outcome = decide(b.terms(), Record(ballots=ballots, recused=frozenset(recused), **facts))
        seats = [dataclasses.replace(one, **changes) for one in b.seats(voted=votes, recused=recused)]
        said = explained(b.closed(outcome=outcome, seats=seats))
        return next(line for line in said if "take part" in line or "taken part" in line)

    must = "- Not met: The quorum needs Cluster Lead or their deputy, who "
    could = "- Not met: Cluster Lead had to take part (or send a deputy), and could not because of a conflict"
    assert why(["lead"]) == f"{could} (clause 3.1.1)."
    assert why([]) == why(["lead"], awaits_alternate=True) == f"{must}has not taken part (clause 3.1.1)."


def test_whoever_took_the_seat_since_the_opening_is_told_apart_in_the_result():
    shown = b.seats(voted={"gp": Choice.FOR, "dental": Choice.FOR})
    since = tuple(dataclasses.replace(one, since=one.seat == "dental") for one in shown)
    said = choices(b.closed(seats=since), SAY)
    assert [("after the vote was opened" in one) for one in said] == ["Dental" in one for one in said]
