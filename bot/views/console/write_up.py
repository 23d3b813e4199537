"""The agenda on which a write-up opens, with a row for each item, and the form that closes it."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from bot.rules.facts.findings import Result, Waiting
from bot.services.agenda.adding_items import map_main_items
from bot.services.agenda.summons import Summoned
from bot.services.briefs.items import ItemBrief, PutBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.console.commands import can_date_minutes, can_undo_deferral
from bot.services.console.screen import Console
from bot.services.console.steps import Stage
from bot.services.meetings.running import Unfinished, WriteUpAnswers, can_reopen
from bot.text import Words, own, strong
from bot.views.components import form
from bot.views.components.blocks import (
    OVERFLOW_OPTIONS,
    Block,
    actions,
    button,
    context,
    divider,
    more_menu,
    row_button,
    section,
)
from bot.views.components.form import Field
from bot.views.console import steps
from bot.views.console.parts import MAX_NAME, Entered, Mode, Position, list_choices
from bot.views.console.screen import (
    LONG_MENU,
    NOTICE,
    frame_screen,
    number_item,
    offer_ratification_change,
    offer_waiting_corrections,
)
from bot.views.console.steps import get_message_prefix
from bot.views.decisions.confirming import render_refusal
from bot.views.decisions.interests import describe_matches
from bot.views.decisions.status import name_status
from bot.views.meetings import unenforced_rules
from bot.views.meetings.closing import (
    ask_about_parts,
    ask_about_untouched,
    list_items,
    render_log,
    render_ties,
    render_times,
    render_unput_motions,
    render_unrecorded_elections,
)
from bot.views.meetings.items import cite_item, declared_on, describe_outcome
from bot.views.meetings.notice import heading, which
from bot.views.meetings.pages import waiting
from bot.views.meetings.proxy_votes import offer_recording
from bot.views.meetings.quorum import describe_quorum
from bot.views.papers.minute_interests import is_unused_addition
from bot.views.papers.minute_parts import sort_as_taken
from storage.facts import ItemKind, ItemState, StandingItem

PAGE_SIZE = 28
"""A row takes three of a modal's 100 blocks, and the rest of the screen up to 12."""
MAX_ENTRIES, MAX_WORDING = 5, 100
"""The most decisions, and the most actions, that a row lists, and the length of each."""
ROW = "row."
"""The prefix of a row's block ID. The item's ID follows."""
_HEADING = "write-up"

_AGENDA = "agenda"


def is_agenda(view: Mapping[str, Any]) -> bool:
    return any(str(block.get("block_id")) == _HEADING for block in view.get("blocks") or ())


def resolve_position(console: Console, wanted: Position) -> Position:
    """Return where the reader is now. A finished item leads back to the agenda, but an open vote must be finished."""
    step, brief = console.step, console.meeting
    if wanted.mode is Mode.STEPS or step.stage is Stage.START:
        return wanted
    if step.stage is Stage.OVER or not brief.is_recorded_afterwards or brief.reader is None or not brief.reader.may_run:
        return Position()
    if brief.open_votes:
        return Position(Mode.ITEM, step.item)
    return wanted if wanted.item == step.item else replace(wanted, mode=Mode.AGENDA)


def render_write_up(console: Console, words: Words, entered: Entered, notice: str = "") -> Block:
    words = words.in_currency(console.meeting.terms.currency)
    brief = console.meeting
    words, items = words.naming(brief.held), [entry for _, entry in brief.agenda]
    index = next((at for at, entry in enumerate(items) if entry.item.id == entered.position.item), 0)
    start = index - index % PAGE_SIZE
    facts = f"{heading(brief, words)} · {strong(describe_quorum(brief.quorum, words))}"
    blocks = [{**section(notice), "block_id": NOTICE}] if notice else []
    blocks += [
        {**context(facts, marked=True), "block_id": _HEADING},
        *steps.render_missing_chair(console, words, is_agenda=True),
        _render_controls(console, entered, words),
        *_render_pages(items, start, "pages", words),
    ]
    for entry in items[start : start + PAGE_SIZE]:
        blocks += _render_row(entry, console, entered, words)
    blocks += [
        divider(),
        *_render_pages(items, start, "pages-below", words),
        *waiting(brief, words),
        *unenforced_rules.render_reminder(brief, words, has_menu=True),
    ]
    return frame_screen(console, blocks, entered, words, submit="title-closing", footer=words.say("write-up-footer"))


def _render_controls(console: Console, entered: Entered, words: Words) -> Block:
    brief, meeting = console.meeting, console.meeting.meeting.id
    return actions(
        f"{LONG_MENU}{entered.request}",
        button("meeting.attendance", words.say("title-attendance"), meeting),
        button("console.notes", words.say("button-notes-minutes"), meeting),
        *steps.offer_ratifying_several(console, words),
        more_menu(
            words.say("details-more"),
            button("console.add-item", words.say("submit-item"), meeting),
            button("console.steps", words.say("write-up-steps"), meeting),
            offer_waiting_corrections(console, words),
            button("action.log", words.say("paper-actions"), meeting) if console.has_actions else None,
            button("meeting.preside", words.say("title-preside"), meeting) if console.can_hand_over else None,
            unenforced_rules.render_button(brief, words),
            *offer_recording(brief, words),
        ),
    )


def _render_pages(items: Sequence[ItemBrief], start: int, block_id: str, words: Words) -> list[Block]:
    turns = (("console.earlier", "write-up-earlier", -PAGE_SIZE), ("console.later", "write-up-later", PAGE_SIZE))
    buttons = [
        button(action, words.say(key), items[start + step].item.id)
        for action, key, step in turns
        if 0 <= start + step < len(items)
    ]
    return [actions(block_id, *buttons)] if buttons else []


def _render_row(entry: ItemBrief, console: Console, entered: Entered, words: Words) -> Iterator[Block]:
    """Render an item below a line, with a button for its likeliest entry and a menu for the others."""
    row, title = f"{ROW}{entry.item.id}", number_item(entry, console.meeting, words)
    yield divider()
    if entry.is_withheld:
        yield {**section(strong(title), words.say("console-withdrawn")), "block_id": row}
        return
    yield {**section(strong(title), *_describe_entries(entry, console, words)), "block_id": row}
    first, *others = _list_controls(entry, console, title, words)
    # A long menu is a select, and Slack keeps a select's choice while its block ID stays the same.
    suffix = f".{entered.request}" if len(others) > OVERFLOW_OPTIONS else ""
    yield actions(f"{row}.add{suffix}", first, more_menu(words.say("details-more"), *others))


def _list_controls(entry: ItemBrief, console: Console, title: str, words: Words) -> list[Block]:
    """Return a button for everything that can be done to an item, the likeliest first."""
    item, brief = entry.item, console.meeting
    choices = _list_choices(entry, brief)
    if any(motion.outcome for motion in entry.put):
        choices.insert(1, ("console.change", "change-decision"))
    is_datable = can_date_minutes(item, entry.minutes_of, has_business=bool(entry.put or entry.declared))
    if is_datable and item.kind is ItemKind.MINUTES:
        choices.append(("console.minutes", "write-up-approval.change"))
    elif is_datable and not brief.sitting.lacks_notice:
        choices.insert(0, ("console.minutes", "write-up-approval"))
    if can_undo_deferral(item, has_result=any(motion.outcome for motion in entry.put)):
        choices.insert(0, ("console.undefer", "write-up-undefer"))
    controls = [*_offer_withdrawal(entry, brief, words), *offer_ratification_change([entry], brief, words)]
    controls += [row_button(action, key, item.id, title, words) for action, key in choices]
    arising = button("action.arising", words.say("title-earlier-actions"), item.meeting)
    if console.has_arising and item.standing == StandingItem.MATTERS_ARISING:
        controls.insert(0, arising)
    elif console.has_arising and item.kind is ItemKind.MINUTES:
        controls.append(arising)
    return controls


def _offer_withdrawal(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[Block]:
    """Let the reader withdraw an approval of minutes that they recorded, until it is confirmed."""
    approval = entry.unconfirmed_entry if entry.item.kind is ItemKind.MINUTES else None
    if approval is None or brief.reader is None or approval.recorded_by != brief.reader.person:
        return []
    return [render_refusal(approval.id, "withdraw", words, "minutes-withdraw-sure")]


def _list_choices(entry: ItemBrief, brief: MeetingBrief) -> list[tuple[str, str]]:
    """Return the action ID and message key of each entry that this type of item takes, the likeliest first."""
    item = entry.item
    is_open = item.state is ItemState.ACCEPTED or can_reopen(item, (motion.outcome for motion in entry.put))
    action = ("console.action", "title-action")
    interest = ("console.interest", "write-up-interest")
    opening = ("console.open", "write-up-open")
    sub_item = [("console.sub-item", "write-up-sub-item")] if item.id in map_main_items(brief.labels) else []
    if item.kind is ItemKind.DECLARATIONS:
        if not is_open:
            return [interest, *sub_item]
        if any(other.declared for other in brief.items):
            return [interest, ("console.no-interests", "write-up-no-interests"), opening, *sub_item]
        return [("console.no-interests", "write-up-no-interests.none"), interest, opening, *sub_item]
    if not is_open:
        return [action, *sub_item] if item.kind is ItemKind.MATTER else [action]
    if item.kind is ItemKind.MATTER:
        is_settled = entry.decided or item.state in (ItemState.REFERRED, ItemState.DEFERRED)
        defer = [] if is_settled else [("console.put-off", "write-up-defer")]
        if entry.summoned is Summoned.NO:
            was_listed = ("summons.yes", f"{get_message_prefix(brief)}-answer.was")
            return [opening, action, *defer, was_listed, interest, *sub_item]
        return [("console.decide", "write-up-decision"), action, *defer, interest, *sub_item, opening]
    if item.kind is ItemKind.STANDING and item.standing != StandingItem.CONFIRMATION:
        return [opening, action, *sub_item]
    outcome = ("console.open", "console-record-outcome")
    return [outcome, action, interest] if item.kind is ItemKind.RATIFICATION else [outcome, action]


def _describe_entries(entry: ItemBrief, console: Console, words: Words) -> list[str]:
    brief, item = console.meeting, entry.item
    decisions = [_describe_motion(motion, words) for motion in entry.put]
    tasks = [
        words.say("colon", label=words.say("write-up-action"), said=own(action.words, MAX_WORDING))
        for action in brief.actions
        if action.item == item.id
    ]
    return [
        words.say("console-part-two") if entry.confidential is not None else "",
        words.say(f"{get_message_prefix(brief)}-row") if entry.summoned is Summoned.NO else "",
        declared_on(entry, brief, words),
        describe_matches(console.register_matches.get(item.id, ()), words),
        *_shorten(decisions, words),
        words.say("write-up-unput") if item.id in console.unput_motions else "",
        *_shorten(tasks, words),
        words.say("colon", label=words.say("write-up-notes"), said=own(item.note, MAX_WORDING)) if item.note else "",
        _describe_state(entry, brief, words),
    ]


def _shorten(lines: list[str], words: Words) -> list[str]:
    """Keep the latest entries, which are the ones to check."""
    hidden = len(lines) - MAX_ENTRIES
    return [words.say("write-up-earlier-entries", count=hidden), *lines[hidden:]] if hidden > 0 else lines


def _describe_motion(motion: PutBrief, words: Words) -> str:
    decision = motion.decision
    line = words.say("colon", label=name_status(motion.status, words), said=own(decision.text, MAX_WORDING))
    cost = words.money(decision.amount_pence) if decision.amount_pence else ""
    return " · ".join(filter(None, (line, cost, _describe_count(motion, words))))


def _describe_count(motion: PutBrief, words: Words) -> str:
    outcome = motion.outcome
    if outcome is None or motion.agreed or motion.reached.was_agreed or outcome.result is Result.INQUORATE:
        return ""
    if outcome.result is Result.UNDETERMINED and Waiting.CONFIRMATION not in outcome.waiting_for:
        return ""
    counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
    return words.say("figures-votes", **counts) if any(counts.values()) else ""


def _describe_state(entry: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    item = entry.item
    if entry.dealt_with_under in brief.labels:
        return words.say("item-dealt-with-under", item=cite_item(entry.dealt_with_under, brief, words))
    if item.state is ItemState.ACCEPTED:
        return words.say("write-up-state-done") if item.first_settled_at and not entry.put else ""
    if item.authority_person:
        who = own(brief.names.get(item.authority_person, ""), MAX_NAME) or words.say("somebody")
        return words.say("write-up-lacks-authority", who=who)
    if item.state is ItemState.DEFERRED and item.deferred_until:
        return words.say("write-up-deferred-until", day=words.plain_day(date.fromisoformat(item.deferred_until)))
    if item.state is ItemState.DONE and entry.answer is None:
        if entry.is_approval_void:
            return words.say("write-up-approval-void")
        if item.kind is ItemKind.MINUTES and (entry.minutes_approved or entry.unconfirmed_entry):
            return words.say("write-up-approval-waits" if entry.unconfirmed_entry else "minutes-approval-final")
        return "" if entry.put else words.say("write-up-state-done")
    state = describe_outcome(entry, brief, words)
    return state[:1].upper() + state[1:]


def render_closing(console: Console, unfinished: Unfinished, words: Words, notice: str = "") -> Block:
    words = words.in_currency(console.meeting.terms.currency)
    brief = console.meeting
    blocks = [section(notice)] if notice else []
    blocks += [
        which(brief, words),
        *render_ties(brief, words),
        *render_unput_motions(brief, console.unput_motions, words),
        *render_unrecorded_elections(brief, words),
        *ask_about_untouched(unfinished, brief, words),
        *ask_about_parts("closing-parts", console.untouched_parts, brief, words),
        *_describe_formal(unfinished, brief, words),
        *_ask_about_order(console, words),
        *render_times(brief, words),
        *(render_log(brief, words) if brief.terms.meetings.closing.financial_log else ()),
        *list_items("write-up-untouched-list", unfinished.untouched, brief, words),
    ]
    return form.sheet("console.close", "closing", blocks, words, about=brief.meeting.id)


def _describe_formal(unfinished: Unfinished, brief: MeetingBrief, words: Words) -> list[Block]:
    """Say how the formal items that have nothing entered will be minuted."""
    formal = set(unfinished.formal)
    declarations = formal & {entry.item.id for entry in brief.items if entry.item.kind is ItemKind.DECLARATIONS}
    blocks = list_items("write-up-formal", formal.difference(declarations, unfinished.kept_out), brief, words)
    blocks += list_items("closing-no-outcome", unfinished.kept_out, brief, words)
    has_note = any(entry.item.note for entry in brief.items if declarations & {entry.item.id, entry.item.heading})
    is_minuted = any(entry.item.id in declarations and not is_unused_addition(entry, brief) for entry in brief.items)
    if is_minuted and not has_note and not any(entry.interests for entry in brief.items):
        blocks.append(section(words.say("write-up-no-declarations")))
    return blocks


def _ask_about_order(console: Console, words: Words) -> list[Block]:
    """Items can be entered in any order, so that order says nothing about the meeting's until someone says so."""
    brief = console.meeting
    if brief.sitting.taken_order or (sort_as_taken(brief.agenda, brief) == brief.agenda and not console.has_gone_back):
        return []
    field = Field(name="order", label=words.say("write-up-order"))
    return [form.picked(field, list_choices("write-up-order", (_AGENDA, "entered"), words), entered=_AGENDA)]


def read_answers(values: Mapping[str, str]) -> WriteUpAnswers:
    return WriteUpAnswers(
        dealt_with=values.get("untouched", "").partition(":")[2], in_agenda_order=values.get("order") == _AGENDA
    )
