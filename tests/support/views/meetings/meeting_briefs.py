"""Sample data for a meeting in each of its states."""

import dataclasses
from datetime import UTC, date, datetime

from bot.rules.calendar.notice import check_notice
from bot.rules.facts.findings import Outcome, Result
from bot.rules.facts.record import Channel
from bot.services.briefs.items import ItemBrief, PutBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.readers import MeetingReader
from bot.services.meetings.calling import CallingBrief
from bot.services.meetings.quorum import quorum_at
from bot.services.participants.meeting_facts import MeetingFacts
from bot.text import words
from storage.facts import (
    ActionPoint,
    AgendaItem,
    Correction,
    Decision,
    DecisionState,
    ItemKind,
    ItemState,
    Meeting,
    MinutesState,
    Presence,
    PresenceState,
    Sitting,
    SittingState,
)
from tests.support.views import briefs as b
from tests.support.views.meetings.corrections import make_correcting

SAY = words()
HELD = datetime(2026, 12, 3, 14, 0, tzinfo=UTC)
TERMS = b.terms()
MEETING = Meeting(team="T0", id="M0", body="B0", kind="additional", held_at=HELD)
HOLDERS = {seat.id: b.person_of(seat.id) for seat in TERMS.seats} | {"nursing": None}
NAMES = {person: f"Holder of {seat}" for seat, person in HOLDERS.items() if person} | {"U0ALTERNATE1": "Ffion Morris"}
THERE = ("lead", "gp", "pharmacy", "dental", "optometry", "ahp")
SITTING = Sitting(
    team="T0", meeting="M0", body="B0", called_by="U0LEAD", called_at=b.OPENED, state=SittingState.SITTING,
    presiding="lead", item="I2", place="Town hall", matters="Winter pressures\nFlu clinics", began_at=HELD,
)  # fmt: skip


def item(ident, kind=ItemKind.MATTER, own="Winter pressures", **changes):
    default = AgendaItem(
        team="T0", id=ident, body="B0", meeting="M0", place=int(ident[1:]), kind=kind, title=own, words=own, papers=own,
        proposed_by="U0LEAD", proposed_at=b.OPENED, late=False, state=ItemState.ACCEPTED, note=own,
    )  # fmt: skip
    if kind in (ItemKind.DECLARATIONS, ItemKind.MINUTES):  # These have no title unless a pasted line gives them one.
        changes.setdefault("title", "")
    return dataclasses.replace(default, **changes)


def decision(own="Flu clinics", **changes):
    default = Decision(
        team="T0", id="D000000001", ref="cluster-2026-3", body="B0", title=own, text=own, decision_class="ordinary",
        channel=Channel.MEETING, opened_by="U0LEAD", opened_at=HELD, terms="0", text_sha="", electorate_sha="",
    )  # fmt: skip
    return dataclasses.replace(default, **changes)


def put(own="Flu clinics", *, running=True):
    carried = Outcome(result=Result.CARRIED, quorate=True, present=6, quorum=6, votes_for=6)
    if running:
        return PutBrief(decision=decision(own), item="I2", agreed=False, voted=3, quorum=quorum(), outcome=None)
    ended = decision(own, state=DecisionState.CLOSED, closed_at=HELD, outcome=carried, amount_pence=50_000)
    return PutBrief(decision=ended, item="I3", agreed=True, voted=0, quorum=None, outcome=carried)


def quorum(there=THERE):
    people = {seat: b.person_of(seat) for seat in there}
    facts = MeetingFacts(
        meeting=MEETING,
        body=b.body(),
        terms=TERMS,
        sitting=SITTING,
        holders=HOLDERS,
        in_post=HOLDERS,
        there=people,
        stored=True,
    )
    return quorum_at(TERMS, facts)


def presences():
    states = dict.fromkeys(THERE, PresenceState.PRESENT) | {
        "medicines": PresenceState.ACTING,
        "third-sector": PresenceState.APOLOGIES,
    }
    return tuple(
        Presence(
            team="T0", id=seat, meeting="M0", seat=seat, person="U0ALTERNATE1" if seat == "medicines" else "U0DENTAL",
            state=state, recorded_by="U0LEAD", at=HELD,
        )
        for seat, state in states.items()
    )  # fmt: skip


def reader(**changes):
    default = MeetingReader(
        person="U0LEAD",
        may_run=True,
        belongs=True,
        sets_agenda=True,
        stands_down=True,
        seats=("lead",),
        invites=True,
        presides=True,
    )
    return dataclasses.replace(default, **changes)


def brief(own="Winter pressures", **changes):
    items = (
        ItemBrief(item=item("I1", ItemKind.DECLARATIONS, own), put=()),
        ItemBrief(item=item("I2", own=own), put=(put(own),), invited=("U0OPTOMETRY", "U0AHP")),
        ItemBrief(item=item("I3", own=own, state=ItemState.DONE), put=(put(own, running=False),)),
        ItemBrief(item=item("I4", ItemKind.MINUTES, own, decision="M9"), put=(), minutes_of=MEETING),
        ItemBrief(item=item("I5", ItemKind.RATIFICATION, own), put=(), about=decision(own)),
        ItemBrief(item=item("I6", own=own, late=True, state=ItemState.PROPOSED), put=()),
    )
    default = MeetingBrief(
        meeting=MEETING, body=b.body(), terms=TERMS, sitting=SITTING, items=items, presences=presences(), holders=HOLDERS,
        attendees={"finance": "U0AHP"}, quorum=quorum(), notice=notice(), agenda_waits=("development-manager",),
        stand_down_waits=("lead",), actions=(action(own),), corrections=(correction(own),), reader=reader(), now=HELD,
        correcting=make_correcting(own),
    )  # fmt: skip
    return dataclasses.replace(default, **changes)


def notice():
    return check_notice(TERMS, kind="additional", given=b.OPENED, held=HELD)


def action(own="Book the hall", **changes):
    default = ActionPoint(
        team="T0", id="A1", body="B0", meeting="M0", item="I2", words=own, owner="U0DENTAL", due="2026-12-05",
        entered_by="U0LEAD", entered_at=HELD,
    )  # fmt: skip
    return dataclasses.replace(default, **changes)


def correction(own="I was there."):
    return Correction(team="T0", id="C1", meeting="M0", person="U0DENTAL", words=own, at=HELD)


def closed(own="Winter pressures", state=MinutesState.DRAFT):
    approved = HELD if state is MinutesState.APPROVED else None
    sitting = dataclasses.replace(
        SITTING,
        state=SittingState.CLOSED,
        closed_at=HELD,
        financial_log=own,
        minutes=state,
        minutes_approved_at=approved,
        item="",
    )
    return brief(own, sitting=sitting)


def called(own="Winter pressures", **changes):
    sitting = dataclasses.replace(
        SITTING, state=SittingState.CALLED, item="", reason=own, matters=own, place=own, **changes
    )
    return brief(own, sitting=sitting)


def calling(own="Cluster", **changes):
    default = CallingBrief(
        bodies=(b.body(name=own), b.body(id="B1", name=own)), body=b.body(name=own), terms=TERMS, kinds=("ordinary", "additional"),
        refusal=None, kind="additional", notice=notice(), earliest=date(2026, 12, 2),
    )  # fmt: skip
    return dataclasses.replace(default, **changes)


DATA = {"meeting": "M0", "item": "I6", "by": "U0LEAD", "correction": "C1", "action": "A1", "shown": "F1"}
