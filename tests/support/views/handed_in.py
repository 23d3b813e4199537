"""Sample conflicts, nominations, proxies, statements and other submissions on a cluster decision."""

import dataclasses
from datetime import UTC, datetime
from functools import cache

from bot.rules.facts.record import Capacity, Channel, Choice, MeetingVote
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import ConflictBrief
from bot.services.decisions.spending_flags import MoneyBrief
from bot.services.participants.recusals import ToRule
from bot.services.results.ratification_votes import MeetingAsked
from bot.terms.reading import load_terms
from storage.facts import (
    Conflict,
    Decision,
    LodgedProxy,
    Meeting,
    MoneyWord,
    Nomination,
    Ratification,
    ReceivedBy,
    RecordedVote,
    Said,
    Signature,
    Statement,
    Step,
    StepKind,
)

__all__ = ["CLOSES", "MEETING", "MEETING_VOTE", "OPENED", "Choice", "StepKind", "conflict", "terms"]
OPENED = datetime(2026, 11, 24, 9, 30, tzinfo=UTC)
CLOSES = datetime(2026, 12, 1, 17, 0, tzinfo=UTC)


@cache
def terms(name: str = "cluster") -> Terms:
    return load_terms(name)


def person_of(seat: str) -> str:
    return "U0" + seat.replace("-", "").upper()


MEETING = Meeting(team="T0", id="M0", body="B0", kind="ordinary", held_at=datetime(2027, 1, 14, 14, 0, tzinfo=UTC))


def vary(model, **changes):
    """Return a changed copy of a read model. A name that is not one of its own fields is a column of its row."""
    own = {field.name for field in dataclasses.fields(model)}
    holder = "declaration" if isinstance(model, ConflictBrief) else "decision"
    row = getattr(model, holder)
    columns = {name: changes.pop(name) for name in list(changes) if name not in own}
    if "announced" in columns:
        columns["outcome"] = columns.pop("announced")
    if "opened_as" in columns:
        columns["money_class"] = columns.get("decision_class", row.judged_as)
        columns["decision_class"] = columns.pop("opened_as")
    return dataclasses.replace(model, **{holder: dataclasses.replace(row, **columns), **changes})


def decision(**changes) -> Decision:
    default = {
        **dict.fromkeys(("terms", "text_sha", "electorate_sha"), "0" * 64),
        "team": "T0",
        "id": "D000000001",
        "ref": "cluster-2026-3",
        "body": "B0",
        "title": "Wound-care clinic",
        "text": "",
        "decision_class": "financial",
        "channel": Channel.REMOTE,
        "amount_pence": 1_250_000,
        "opened_by": "U0LEAD",
        "opened_at": OPENED,
        "closes_at": CLOSES,
    }
    return Decision(**default | changes)


def conflict(**changes) -> ConflictBrief:
    declaration = Conflict(
        team="T0",
        id="C000000001",
        decision="D000000001",
        seat="dental",
        declared_by="U0DENTAL",
        kind="financial",
        nature="My practice would rent the room to the clinic.",
        declared_at=OPENED,
    )
    return vary(ConflictBrief(declaration=declaration, asked="U0LEAD", asked_as="chair"), **changes)


def to_rule(**changes) -> ToRule:
    """Return the sample conflict as it awaits the Chair's ruling."""
    stored = conflict(**changes).declaration
    seat = terms().seat(stored.seat).title
    return ToRule(conflict=stored, name="Huw Bevan", seat=seat, channel=Channel.REMOTE, terms=terms(), final=False)


def nomination(**changes) -> Nomination:
    default = Nomination(
        team="T0",
        id="N000000001",
        body="B0",
        decision="D000000001",
        seat="optometry",
        person="U0ALTERNATE1",
        nominated_by="U0OPTOMETRY",
        nominated_at=OPENED,
    )
    return dataclasses.replace(default, **changes)


def proxy(**changes) -> LodgedProxy:
    default = LodgedProxy(
        team="T0",
        id="P000000001",
        decision="D000000001",
        grantor="ahp",
        holder="development-manager",
        holder_person="U0DEVELOPMENTMANAGER",
        instruction=None,
        lodged_by="U0AHP",
        lodged_at=OPENED,
    )
    return dataclasses.replace(default, **changes)


def signature(*, signed=True, reason="") -> Signature:
    return Signature(team="T0", decision="D000000001", person="U0SIGNATORY", signed=signed, reason=reason, at=CLOSES)


MEETING_VOTE = MeetingVote(
    present=tuple(seat.id for seat in terms().seats)[:10], against=("gp",), abstained=(), recused=("dental",)
)


def asked(*, noted=False) -> MeetingAsked:
    """Return the meeting that is asked to ratify. `noted` means that its attendance is already recorded."""
    people = {seat.id: person_of(seat.id) for seat in terms().seats if seat.id != "dental"}
    vote = dataclasses.replace(MEETING_VOTE, against=(), present=MEETING_VOTE.present if noted else ())
    return MeetingAsked(meeting=MEETING, noted=noted, people=people, vote=vote, names={}, terms=terms())


def ratification(*, ratified=True, note="", vote=None) -> Ratification:
    return Ratification(
        team="T0",
        decision="D000000001",
        meeting="M0",
        ratified=ratified,
        recorded_by="U0LEAD",
        note=note,
        at=MEETING.held_at,
        vote=vote,
    )


def statement(**changes) -> Statement:
    default = Statement(
        team="T0",
        id="S000000001",
        decision="D000000001",
        seat="dental",
        person="U0DENTAL",
        capacity=Capacity.SELF,
        kind=Said.CONCERN,
        words="The rent is too high.",
        at=OPENED,
    )
    return dataclasses.replace(default, **changes)


def recorded(**changes) -> RecordedVote:
    default = RecordedVote(
        team="T0",
        decision="D000000001",
        ballot="7Q3F-2K",
        seat="dental",
        person="U0DENTAL",
        recorded_by="U0DEVELOPMENTMANAGER",
        received=ReceivedBy.PHONE,
        evidence="Phoned at 10:15.",
        at=OPENED,
    )
    return dataclasses.replace(default, **changes)


def step(kind=StepKind.CASTING, **changes) -> Step:
    choice = Choice.FOR if kind is StepKind.CASTING else None
    default = Step(team="T0", decision="D000000001", kind=kind, seat="lead", person="U0LEAD", at=CLOSES, choice=choice)
    return dataclasses.replace(default, **changes)


def money_said(**changes) -> MoneyBrief:
    """Return a member's flag that the decision involves spending, with no amount given."""
    facts = {"id": "M000000001", "seat": "dental", "person": "U0DENTAL", "words": "The hub charges rent."}
    word = MoneyWord(**{"team": "T0", "decision": "D000000001", "commits": True, "at": OPENED, **facts, **changes})
    return MoneyBrief(word=word, takes_back=frozenset({word.person}))
