"""Sample data for each step of "Run meeting"."""

from dataclasses import replace
from datetime import timedelta
from itertools import cycle

from bot.services.console.changing_motions import EnteredMotion
from bot.services.console.screen import Console, read_console
from bot.services.console.starting import Expected
from bot.services.console.steps import MeetingStep, Stage
from bot.services.meetings.motions import PutDecision
from bot.services.meetings.running import Unfinished
from bot.services.meetings.write_up_attendance import Attender, EarlierList, Source
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.votes.show_of_hands import Hand, HandsEntered, ShowOfHands, Voter
from bot.views.console import forms
from bot.views.console.forms import (
    render_change,
    render_change_decision,
    render_declarer,
    render_minutes_date,
    render_missing_item,
    render_ratifying_several,
    render_sub_item,
    render_when,
)
from bot.views.console.parts import Entered, Mode, Position
from bot.views.console.screen import render_console, render_earlier_decisions
from bot.views.console.write_up import render_closing, render_write_up
from storage.facts import InError, ItemConflict, PresenceState
from tests.support.views import briefs as b
from tests.support.views.kept_out import CHOICES
from tests.support.views.meetings.meeting_briefs import HELD, HOLDERS, SAY, brief, called

ITEM_AT = {Stage.DECLARATIONS: "I1", Stage.MINUTES: "I4", Stage.RATIFICATION: "I5", Stage.START: "", Stage.END: ""}
ITEM_AT |= dict.fromkeys((Stage.TIE, Stage.CONFIRMATION, Stage.RESULT), "I3")


def _make_lists(count):
    people = [Attender(seat, person, PresenceState.PRESENT) for seat, person in HOLDERS.items() if person]
    sources = cycle(Source)
    return tuple(
        EarlierList(source=next(sources), item="I2", people=frozenset(people[missing:])) for missing in range(count)
    )


def screen(meeting, stage, *, item=None, actor="", step=None, entered=None, **details):
    """Render a meeting's brief at a step. `step` and `details` are further fields of the step and the read model."""
    item = ITEM_AT.get(stage, "I2") if item is None else item
    entry = next((entry for entry in meeting.items if entry.item.id == item), None)
    if stage not in (Stage.VOTE, Stage.HANDS):
        items = (
            replace(brief_item, put=tuple(put for put in brief_item.put if not put.is_open))
            for brief_item in meeting.items
        )
        meeting = replace(meeting, items=tuple(items))
    decision = entry.put[-1].decision.id if entry and entry.put else ""
    at = MeetingStep(stage=stage, item=item, decision=decision, actor=actor, key="key", **(step or {}))
    console = Console(meeting=meeting, step=at, reader="U0LEAD", item=entry, actor_name="Carys Llewellyn", **details)
    return render_console(console, SAY, entered)


def motion_step(meeting, item, words=SAY, *, has_details=False):
    """Render the step that puts a motion under this item, for someone who runs the meeting."""
    step = MeetingStep(stage=Stage.MOTION, item=item.item.id, key="key")
    item = replace(item, item=replace(item.item, motion_text="That we do."))
    entered = Entered(values={"papers": ""} if has_details else {})
    return render_console(Console(meeting=meeting, step=step, reader="U0LEAD", item=item), words, entered)


async def read_screen(world, meeting, reader):
    """Render the screen from the database."""
    return render_console(await world.ask(read_console, MeetingQuery, reader, meeting=meeting), SAY)


def views(own):
    meeting = brief(own)
    members = {seat: person for seat, person in HOLDERS.items() if person}
    expected = tuple(Expected(key=seat, person=person, name=own, seat=seat) for seat, person in members.items())
    starting = replace(called(own), now=HELD)
    yield "start", screen(starting, Stage.START, expected=expected)
    yield (
        "start with a deputy",
        screen(starting, Stage.START, expected=expected, entered=Entered(values={"deputy": ""})),
    )
    for stage in (Stage.DECLARATIONS, Stage.MINUTES, Stage.RATIFICATION, Stage.DISCUSSION, Stage.NOTING, Stage.MOTION):
        yield stage.value, screen(meeting, stage)
    yield "motion, more options", screen(meeting, Stage.MOTION, entered=Entered(values={"papers": ""}))
    for stage in (Stage.NOT_QUORATE, Stage.TIE, Stage.END):
        yield stage.value, screen(meeting, stage)
    yield "who chaired", screen(meeting, Stage.CHAIR, step={"chairs": ("lead", "gp"), "is_earlier_item": True})
    for label, count in (("who was there", 2), ("who was there, many lists", len(HOLDERS))):
        yield label, screen(meeting, Stage.LIST, step={"lists": _make_lists(count)})
    yield "chair", screen(meeting, Stage.CHAIR, step={"chairs": ("gp",)})
    conflict = ItemConflict(
        team="T0", id="X1", body="B0", meeting="M0", item="I2", seat="dental", declared_by="U0DENTAL", kind="personal",
        nature=own, declared_at=HELD,
    )  # fmt: skip
    yield "ruling", screen(meeting, Stage.RULING, step={"conflict": conflict})
    yield "in error", screen(meeting, Stage.RULING, step={"conflict": replace(conflict, in_error=InError.ASKED)})
    hands = tuple(Hand(voters=(Voter(seat=seat, person=person),)) for seat, person in members.items())
    names = dict.fromkeys(members.values(), own)
    listed = ShowOfHands(decision="D1", terms=meeting.terms, hands=hands, fingerprint="list", names=names, members={})
    most = Entered(hands=HandsEntered(fingerprint="list", most="for"))
    yield "show of hands", screen(meeting, Stage.HANDS, hands=listed, entered=most)
    ratification = b.asked(noted=True)
    for name, entered in (
        ("not ratified", Entered(values={"ratification": "refused"})),
        ("vote on a ratification", Entered(values={"ratification": "vote"}, hands=HandsEntered(most="against"))),
    ):
        yield name, screen(meeting, Stage.RATIFICATION, ratification=ratification, entered=entered)
    yield "vote", screen(meeting, Stage.VOTE, hands=listed, outstanding=("lead", "gp"))
    for stage in (Stage.CONFIRMATION, Stage.RESULT):
        yield stage.value, screen(meeting, stage, decision=b.closed())
    for stage in (Stage.RULING, Stage.TIE, Stage.VOTE, Stage.CONFIRMATION):
        yield f"waiting for {stage.value}", screen(meeting, stage, actor="U0GP", decision=b.closed())
    yield "withdrawn", screen(meeting, Stage.DISCUSSION, is_hidden=True)
    yield "another item", forms.render_agenda(replace(meeting, items=meeting.items[2:]), SAY)
    yield "when they stood back", render_when(meeting.meeting.id, "item", "U1", SAY)
    yield "whose interest", render_declarer(meeting, SAY)
    declared = replace(
        meeting,
        items=tuple(replace(row, declared=(replace(conflict, item=row.item.id),)) for row in meeting.items[-1:]),
    )
    yield "an interest to change", render_change(declared, SAY, conflict.id)
    yield from write_up_views(meeting)
    yield from change_views(meeting)


def change_views(meeting):
    item, motion = next((entry.item, put.decision) for entry in meeting.items for put in entry.put)
    form = PutDecision(act=None, item=item.id, title="", text=motion.text, decision_class=motion.decision_class)
    slip = EnteredMotion(
        meeting=item.meeting, decision=motion, form=form, way="hands", is_slip=True, can_enter_again=True
    )
    yield "changing a slip", render_change_decision([slip], meeting, SAY)
    yield "which decision to change", render_change_decision([slip, slip], meeting, SAY)
    yield "earlier decisions", render_earlier_decisions(meeting, SAY)
    yield (
        "changing what was sent",
        render_change_decision([replace(slip, is_slip=False, can_enter_again=False)], meeting, SAY),
    )


def write_up_views(meeting):
    items = tuple(replace(entry, put=tuple(put for put in entry.put if not put.is_open)) for entry in meeting.items)
    meeting = replace(meeting, items=items, now=HELD + timedelta(days=2))
    console = Console(meeting=meeting, step=MeetingStep(stage=Stage.END, key="key"), reader="U0LEAD")
    yield "a write-up", render_write_up(console, SAY, Entered(position=Position(Mode.AGENDA)))
    yield "an item of a write-up", screen(meeting, Stage.NOTING, entered=Entered(position=Position(Mode.ITEM, "I2")))
    yield "closing a write-up", render_closing(console, Unfinished(untouched=("I2",), formal=("I4",)), SAY)
    about = replace(items[-1], about=next(put.decision for entry in items for put in entry.put))
    several = replace(console, meeting=replace(meeting, items=(about,)), ratifiable=(about.item.id,))
    yield "several ratifications", render_ratifying_several(several, SAY)
    yield "a missing item", render_missing_item(meeting, SAY, CHOICES)
    yield "a sub-item", render_sub_item(meeting, SAY)
    yield "the date of earlier minutes", render_minutes_date(meeting, SAY)
