"""Old calls into the views. Sentences that only these use are in each language's `compat.ftl`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.compat.calls import old_form_of, with_old_parameter
from bot.compat.card import by_others, further
from bot.compat.constants import MAX_NATURE_LENGTH, MAX_TITLE_LENGTH
from bot.compat.duties import Waits, to_duty
from bot.compat.home import DUE
from bot.rules.facts.findings import Finding, Outcome
from bot.services.common.to_rule import ToRule
from bot.services.duties.lists import DutyLine
from bot.services.read_models.decision import DecisionBrief
from bot.services.read_models.items import ItemBrief, PutBrief
from bot.services.read_models.meeting import MeetingBrief
from bot.text import HOME_ZONE, Words, own, person, stress
from bot.text.naming import title_of
from bot.views.components import form
from bot.views.components.blocks import Block, actions, bullets, button, by_own_clock, header, paragraph, rich
from bot.views.components.boxes import render_boxes
from bot.views.decisions.buttons import about
from bot.views.decisions.details import deadline as deadline_lines
from bot.views.decisions.money import by_money, keyed
from bot.views.decisions.one_line import put_line
from bot.views.decisions.presence import is_asked, so_far
from bot.views.decisions.wording import quorum_so_far
from bot.views.duties.buttons import duty_buttons
from bot.views.duties.naming import duty_line
from bot.views.meetings.forms import settle as current_settle
from bot.views.meetings.items import item_title
from bot.views.meetings.items import state_of_item as current_state_of_item
from bot.views.meetings.items import with_guests as current_with_guests
from bot.views.meetings.meeting import before as current_before
from bot.views.meetings.meeting import list_preparations
from bot.views.votes.answers import refusal as current_refusal
from storage.facts import AgendaItem

refusal = with_old_parameter(current_refusal, "brief", "place")

_CHANNEL_BUTTONS = {"agenda.add", "meeting.nothing-to-declare", "item.conflict"}
_SETTLED_AT_ONCE = {"consent", "consent-or-block", "move-to-vote", "casting", "confirm"}


def besides(brief: DecisionBrief, words: Words) -> Block:
    """Render one row with everything that a member can do besides voting."""
    conflict, needed = further(brief, words)
    delegation = [button for row in by_others(brief, words) for button in row["elements"]]
    money = about(brief, "money.say", words.say(keyed(brief, "option-spending")), words)
    return actions("besides", conflict, *delegation, None if isinstance(by_money(brief), Finding) else money, needed)


def deadline(brief: DecisionBrief, words: Words) -> Block:
    lines = deadline_lines(brief, words)
    return rich(paragraph("\n".join(lines) if brief.closes_at else lines[0]))


def standing(brief: DecisionBrief, words: Words) -> str:
    return f"{so_far(brief, words)} {quorum_so_far(brief, words)}".strip()


def how_far(brief: DecisionBrief, words: Words) -> tuple[str, str]:
    return words.say("card-answered-label" if brief.room is None else "card-there-label"), standing(brief, words)


def silent(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """List the seats that were asked and did not answer."""
    seats = [seat for seat in brief.seats if is_asked(brief, seat) and not seat.answered and seat.via is None]
    return [] if outcome.present is None else [words.called(seat.title) for seat in seats]


def about_money(put: PutBrief, words: Words) -> str:
    decision, pence = put_line(put, words), put.decision.amount_pence
    if not pence:
        return words.say("money-line-unsaid", decision=decision)
    return words.say("money-line", decision=decision, amount=words.money(pence))


def absent(brief: MeetingBrief, words: Words) -> list[str]:
    """Name the members who neither came nor sent apologies, once the meeting is over."""
    away = [p for p in brief.presences if p.state == "expected" and brief.sitting.state == "closed"]
    names = [words.say("seat-of", person=person(p.person), seat=title_of(brief.terms, p.seat)) for p in away]
    return [words.say("meeting-absent", names=words.listing(names))] if names else []


def format_local_time(brief: MeetingBrief, words: Words) -> str:
    held_at = brief.meeting.held_at
    return by_own_clock(held_at, words.moment(held_at, brief.meeting.zone), words)


def name_with_time(brief: MeetingBrief, words: Words) -> dict[str, str]:
    return {"body": own(brief.body.name, 100), "moment": words.moment(brief.meeting.held_at, brief.meeting.zone)}


def name_with_date(brief: MeetingBrief, words: Words) -> dict[str, str]:
    return {"body": own(brief.body.name, 100), "date": words.date(brief.meeting.held_at, brief.meeting.zone)}


@old_form_of(current_before)
def before(brief: MeetingBrief, words: Words, *, mine: bool = False) -> list[Block]:
    """Render the channel's buttons or, with `mine`, the fewer that a private message has."""
    if not mine:
        return current_before(replace(brief, reader=None), words)
    status, buttons = list_preparations(brief, words)
    private = [choice for choice in buttons if choice["action_id"] not in _CHANNEL_BUTTONS]
    return [*([rich(paragraph(status))] if status else []), *([actions("meeting", *private)] if private else [])]


@old_form_of(current_state_of_item)
def state_of_item(item: AgendaItem, words: Words) -> str:
    if item.left_off_by:
        return words.say("item-left-off-by", who=person(item.left_off_by))
    return words.say(f"item-state-{item.state.value}")


@old_form_of(current_with_guests)
def with_guests(said: str, one: ItemBrief, words: Words) -> str:
    if not one.invited:
        return said
    guests = words.listing([person(guest) for guest in one.invited])
    return words.say("item-and", first=said, second=words.say("item-invited", names=guests))


@old_form_of(current_settle)
def settle(one: ItemBrief, words: Words) -> Block:
    """Render the form for an item's outcome, without the details of its meeting."""
    states = ("done", "deferred", "referred")
    choices = [(state, words.say(f"settle-{state}"), words.say(f"settle-{state}.gloss")) for state in states]
    note = form.question("note", "settle-note", words, optional=True)
    blocks = [
        rich(paragraph(item_title(one, words))),
        form.picked(form.Field(name="outcome", label=words.say("settle-outcome")), choices, entered="done"),
        *render_boxes(note, one.item.note, words),
    ]
    return form.sheet("meeting.settle", "settle", blocks, words, about=one.item.id)


def due_here(lines: Sequence[DutyLine], words: Words) -> list[Block]:
    blocks = [header(words.say("home-to-do", count=len(lines)))] if lines else []
    for index, line in enumerate(lines[:DUE]):
        duty = duty_line(line.owed, words, late=line.late)
        text = f"{duty} · {own(line.body.name, MAX_TITLE_LENGTH)}"
        blocks += [rich(bullets([text])), actions(f"due.{index}", *duty_buttons(line.owed, words))]
    return blocks


def render_wait_buttons(wait: Waits, words: Words) -> list[Block]:
    if wait.act == "meeting-agenda":  # The task now opens the editor, which is only for those who set the agenda.
        return [button("agenda.show", words.say("button-agenda"), wait.id)]
    return duty_buttons(to_duty(wait), words)


def settled_here(wait: Waits, words: Words) -> list[Block]:
    """Render the buttons that complete a task in one click, or none if it is completed elsewhere."""
    return render_wait_buttons(wait, words) if wait.to_rule or wait.act in _SETTLED_AT_ONCE else []


def to_rule_on(wait: Waits, asked: ToRule, words: Words) -> str:
    who = words.say("seat-of", person=person(asked.conflict.declared_by), seat=own(asked.seat, MAX_TITLE_LENGTH))
    key = "wait-rule-after-close" if asked.final else "wait-rule-on-conflict"
    sentences = [words.say(key, ref=stress(wait.ref), title=own(wait.title, MAX_TITLE_LENGTH), who=who)]
    if wait.closes_at is not None:
        sentences.append(words.say("interest-until", date=words.moment(wait.closes_at, HOME_ZONE)))
    return " ".join([*sentences, words.say("quoted", text=own(asked.conflict.nature, MAX_NATURE_LENGTH))])
