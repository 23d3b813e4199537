"""Sample data for a cluster decision in each of its states."""

import dataclasses

from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Choice, Ruling
from bot.rules.forecast.progress import Outlook
from bot.services.briefs.decision import (
    CastingBrief,
    ConfirmingBrief,
    DecisionBrief,
    RatifyingBrief,
    RecordingBrief,
    SeatBrief,
    SigningBrief,
    UncheckedBrief,
    Via,
)
from bot.services.briefs.readers import ReaderBrief
from storage.facts import Body, DecisionState, OfferState, Person, Said, StepKind
from tests.support.views.handed_in import (
    CLOSES,
    MEETING,
    MEETING_VOTE,
    OPENED,
    asked,
    conflict,
    decision,
    money_said,
    nomination,
    person_of,
    proxy,
    ratification,
    recorded,
    signature,
    statement,
    step,
    terms,
    to_rule,
    vary,
)

__all__ = [
    "ANSWERED",
    "CARRIED",
    "CLOSES",
    "MEETING",
    "MEETING_VOTE",
    "OPENED",
    "TEXT",
    "VOTED",
    "Choice",
    "OfferState",
    "Ruling",
    "Said",
    "StepKind",
    "asked",
    "body",
    "closed",
    "conflict",
    "decision",
    "money_said",
    "nomination",
    "opened",
    "outlook",
    "person",
    "person_of",
    "proxy",
    "ratification",
    "reader",
    "recorded",
    "seats",
    "signature",
    "statement",
    "step",
    "terms",
    "to_rule",
]
ANSWERED = ("gp", "pharmacy", "nursing", "medicines", "senior-manager")
TEXT = "Spend up to £12,500 to run a nurse-led wound-care clinic two mornings a week, January to June."


def person(seat: str) -> Person:
    return Person(team="T0", id=person_of(seat), name="Somebody")


def body(**changes) -> Body:
    default = Body(team="T0", id="B0", key="cluster", name="Rhydfelin Cluster", channel="C0CLUSTER", terms="0" * 64)
    return dataclasses.replace(default, **changes)


def seats(*, answered=(), recused=(), vacant=(), voted=None, via=None, not_counted=None):
    voted, via, not_counted = voted or {}, via or {}, not_counted or {}
    return tuple(
        SeatBrief(
            seat=seat.id,
            title=seat.title,
            person=None if seat.id in vacant else person_of(seat.id),
            alternate=None,
            answered=seat.id in answered or seat.id in voted,
            recused=seat.id in recused,
            voted=voted.get(seat.id),
            via=via.get(seat.id, Via.SELF) if seat.id in voted else None,
            not_counted=not_counted.get(seat.id, ""),
        )
        for seat in terms().seats
    )


def outlook(**changes) -> Outlook:
    default = {
        "present": 5,
        "quorum": 6,
        "quorate": False,
        "missing_heads": 1,
        "missing_offices": ("chair",),
        "answered": ANSWERED,
        "owed": ("lead",),
        "needed": 9,
        "base": 12,
        "findings": (),
    }
    return Outlook(**{**default, **changes})


def reader(seat="dental", **changes) -> ReaderBrief:
    default = ReaderBrief(
        person=person(seat),
        seats=(seat,) if seat in terms().seat_by_id else (),
        acting_for=(),
        is_chair=seat == "lead",
        is_signatory=False,
        is_secretariat=False,
        my_ballot=None,
        owes=True,
        recused=False,
        proxies_held=(),
    )
    return dataclasses.replace(default, **changes)


def opened(**changes) -> DecisionBrief:
    default = DecisionBrief(
        decision=decision(text=TEXT),
        casting=CastingBrief(),
        signing=SigningBrief(),
        ratifying=RatifyingBrief(),
        recording=RecordingBrief(),
        confirming=ConfirmingBrief(),
        unchecked=UncheckedBrief(),
        body=body(),
        class_title=terms().classes["financial"].title,
        amount_pence=1_250_000,
        terms=terms(),
        outlook=outlook(),
        outcome=None,
        seats=seats(answered=ANSWERED),
        conflicts=(),
        nominations=(),
        proxies=(),
        signature=None,
        ratification=None,
        next_meeting=None,
        reader=None,
        attendees={"finance": "U0FINANCE"},
    )
    return vary(default, **changes)


VOTED = {
    **dict.fromkeys(
        ("lead", "gp", "pharmacy", "optometry", "nursing", "ahp", "third-sector", "mental-health"), Choice.FOR
    ),
    "medicines": Choice.FOR,
    "senior-manager": Choice.AGAINST,
    "development-manager": Choice.ABSTAIN,
}
CARRIED = Outcome(
    result=Result.CARRIED,
    waiting_for=frozenset({Waiting.SIGNATURE, Waiting.RATIFICATION}),
    quorate=True,
    present=11,
    quorum=6,
    votes_for=9,
    votes_against=1,
    abstentions=1,
    needed=9,
    base=11,
    refused={"dental": "recused"},
    findings=(Finding(code="quorum-heads", clause="3.1.1", met=True, facts={"present": 11, "needed": 6}),),
)


def closed(**changes) -> DecisionBrief:
    default = opened(
        state=DecisionState.CLOSED,
        closed_at=CLOSES,
        outlook=None,
        outcome=CARRIED,
        announced=CARRIED,
        seats=seats(voted=VOTED, recused=("dental",), via={"optometry": Via.ALTERNATE, "ahp": Via.PROXY}),
        next_meeting=MEETING,
    )
    return vary(default, **changes)
