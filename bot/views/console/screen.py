"""The "Run meeting" screen: the same frame around each step, with the next step as its submit button.

It is also rendered again during a vote, when its reader has done nothing and may be typing.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.console.screen import Console
from bot.services.console.steps import Stage
from bot.services.meetings.running import find_following
from bot.text import Words, own, strong
from bot.views.components import form, pages
from bot.views.components.blocks import (
    OVERFLOW_OPTIONS,
    Block,
    actions,
    bullets,
    button,
    context,
    header,
    more_menu,
    rich,
    row_button,
    section,
)
from bot.views.components.form import Field, is_box, render_boxes
from bot.views.console import motions, steps
from bot.views.console.motions import TURNOUT, VOTE_BUTTONS, WAITING_FOR
from bot.views.console.parts import MAX_NAME, Entered, Middle, Mode, Position, get_item, get_motion, render_details
from bot.views.console.steps import offer_ruling_change, render_interests
from bot.views.decisions.funding import describe_balance
from bot.views.decisions.wording import quote_reason
from bot.views.meetings import pages as meeting_pages
from bot.views.meetings import unenforced_rules
from bot.views.meetings.agenda import details
from bot.views.meetings.apologies import views_on
from bot.views.meetings.closing import PARTS, ask_about_parts
from bot.views.meetings.items import describe_chair, list_arrangements, listed_title, numbered_title
from bot.views.meetings.notice import heading
from bot.views.meetings.proxy_votes import offer_recording
from bot.views.meetings.quorum import describe_item_quorum, doubts, partners_away
from storage.facts import Decision, ItemConflict, ItemKind

MAX_LISTED, MAX_WORDING = 90, 100

CALLBACK = "meeting.run"
NOTES = "notes."
"""The prefix of the notes field's block ID. The item's ID follows."""
NOTICE = "notice"
LONG_MENU = "controls."
"""The prefix of the controls' block ID when there are too many options for an overflow menu."""
_STEP, _WAITING = "step", "waiting"
"""The last block's ID is one of these, then the step's key, the nonce and any position, joined by full stops."""
_RENDERERS = {
    Stage.START: steps.render_start,
    Stage.CHAIR: steps.render_chair,
    Stage.LIST: steps.render_lists,
    Stage.DECLARATIONS: steps.render_declarations,
    Stage.MINUTES: steps.render_minutes,
    Stage.RATIFICATION: steps.render_ratification,
    Stage.RULING: steps.render_ruling,
    Stage.NOTING: steps.render_noting,
    Stage.NOT_QUORATE: steps.render_not_quorate,
    Stage.END: steps.render_end,
    Stage.DISCUSSION: motions.render_discussion,
    Stage.MOTION: motions.render_motion,
    Stage.HANDS: motions.render_hands,
    Stage.VOTE: motions.render_vote,
    Stage.TIE: motions.render_tie,
    Stage.CONFIRMATION: motions.render_result,
    Stage.RESULT: motions.render_result,
}
_SHOWS_ITEM = frozenset({Stage.DISCUSSION, Stage.NOTING, Stage.NOT_QUORATE, Stage.RATIFICATION})
_FINISHES_ITEM = frozenset({Stage.START, Stage.MINUTES, Stage.RATIFICATION, Stage.CONFIRMATION})
_RECORDS_DECISION = frozenset({Stage.DISCUSSION, Stage.MOTION, Stage.RATIFICATION})

_COUNTS = (TURNOUT, WAITING_FOR)


def offer_ratification_change(items: Iterable[ItemBrief], brief: MeetingBrief, words: Words) -> list[Block]:
    """Return a button for the last of these items that has such an answer. Its form can choose another."""
    answered = [entry for entry in items if _is_answered(entry)]
    if not answered:
        return []
    value = f"{brief.meeting.id} result {answered[-1].item.decision}"
    return [row_button("correct.entry", "change-ratification", value, listed_title(answered[-1], brief, words), words)]


def offer_waiting_corrections(console: Console, words: Words) -> Block | None:
    """Return the way to corrections that are still to be confirmed, where their author can withdraw one."""
    if not console.has_waiting_corrections:
        return None
    return button("correct.open", words.say("button-correct-review"), console.meeting.meeting.id)


def _is_answered(entry: ItemBrief) -> bool:
    if entry.item.kind is not ItemKind.RATIFICATION or entry.is_withheld:
        return False
    answer = entry.unconfirmed_entry or entry.answer
    return answer is not None and answer.meeting == entry.item.meeting


def offer_earlier_decisions(brief: MeetingBrief, words: Words) -> Block | None:
    return button("console.change", words.say("change-decision"), brief.meeting.id) if _list_decided(brief) else None


def render_earlier_decisions(brief: MeetingBrief, words: Words) -> Block:
    words = words.naming(brief.held).in_currency(brief.terms.currency)
    blocks = [section(words.say("slip-which"))]
    for entry, motion in _list_decided(brief)[-MAX_LISTED:]:
        wording = own(motion.text, MAX_WORDING)
        cost = words.money(motion.amount_pence) if motion.amount_pence else ""
        change = row_button("console.change", "change-decision", motion.id, wording, words)
        blocks.append(section(strong(listed_title(entry, brief, words)), wording, cost, accessory=change))
    title = words.say("change-decision")
    return form.modal("console.change", title, blocks, close=words.say("close-page"), submit="", about=brief.meeting.id)


def _list_decided(brief: MeetingBrief) -> list[tuple[ItemBrief, Decision]]:
    readable = (entry for entry in brief.items if not entry.is_withheld)
    return [(entry, motion.decision) for entry in readable for motion in entry.put if motion.outcome]


def render_console(console: Console, words: Words, entered: Entered | None = None, notice: str = "") -> Block:
    """Render the screen. `notice` is the outcome of the last action, or why it was refused."""
    words = words.in_currency(console.meeting.terms.currency)
    brief, stage, entered = console.meeting, console.step.stage, entered or Entered()
    if brief.reader is None or not brief.reader.may_run:
        return meeting_pages.agenda(brief, words, notice)
    if stage is Stage.OVER or brief.begins_at is not None:
        return meeting_pages.not_in_progress(brief, words, notice)
    words = words.naming(brief.held)
    if console.overspending is not None and describe_balance(console.overspending, words) in notice:
        console = replace(console, overspending=None)
    middle = _render_middle(console, entered, words)
    if console.untouched_parts and _can_finish_item(console, middle, entered):
        parts = ask_about_parts("console-parts", console.untouched_parts, brief, words, entered.values.get(PARTS, ""))
        middle = replace(middle, blocks=[*middle.blocks, *parts])
    blocks = [{**section(notice), "block_id": NOTICE}] if notice else []
    blocks += [
        *_render_top(console, words),
        *render_interests(console, words),
        *steps.render_missing_chair(console, words),
        *steps.offer_chair_to_officer(console, words),
        *_render_disputes(console, words),
    ]
    blocks += [_bind_to_step(block, console.step.key, entered.nonce) for block in middle.blocks]
    background = [*render_details(middle.details), *_render_about_item(console, words)]
    notes = _ask_notes(console.item, entered, words) if console.item is not None and not console.is_hidden else []
    has_question = any(block["type"] in ("input", "actions") for block in middle.blocks)
    blocks += [*background, *notes] if has_question else [*notes, *background]
    if stage is not Stage.START:
        blocks.append(_render_controls(console, middle, entered, words))
    blocks += unenforced_rules.render_reminder(brief, words, has_menu=stage is not Stage.START)
    is_alone = entered.position.mode is Mode.ITEM
    submit = "write-up-done" if is_alone and middle.submit == "console-next-item" else middle.submit
    footer = _describe_next(console, words, is_alone=is_alone)
    return frame_screen(console, blocks, entered, words, submit=submit, footer=footer)


def frame_screen(
    console: Console, blocks: list[Block], entered: Entered, words: Words, *, submit: str, footer: str
) -> Block:
    """Put blocks in the screen's modal, above a footer whose ID says what it shows. `submit` is a message key."""
    marker = f"{_STEP if is_readers_step(console) else _WAITING}.{console.step.key}.{entered.nonce}"
    marker += f".{position}" if (position := entered.position.encode()) else ""
    view = form.modal(
        CALLBACK,
        words.say("title-run"),
        [*blocks, {**context(footer), "block_id": marker}],
        close=words.say("console-hide"),
        submit=words.say(submit),
        about=console.meeting.meeting.id,
    )
    return {**view, "notify_on_close": True}


def read_step(view: Mapping[str, Any]) -> tuple[str, str]:
    """Return the key of the step that a view shows, and its nonce. Both are empty for any other view."""
    _, key, nonce, _ = _read_marker(view)
    return key, nonce


def read_position(view: Mapping[str, Any]) -> Position:
    return Position.decode(_read_marker(view)[3])


def is_only_saving(view: Mapping[str, Any]) -> bool:
    """Return whether the view's submit button only saves the notes. It never takes a step, even if it now could."""
    return _read_marker(view)[0] == _WAITING


def stop_at_saving(view: Block, words: Words) -> Block:
    """Return a view whose submit button only saves the notes, and shows the current step."""
    *blocks, footer = view["blocks"]
    footer = {**footer, "block_id": f"{_WAITING}.{footer['block_id'].partition('.')[2]}"}
    return {**view, "blocks": [*blocks, footer], "submit": {**view["submit"], "text": words.say("button-look-again")}}


def has_long_menu(view: Mapping[str, Any]) -> bool:
    """Return whether the view's menu is a select, which shows the last choice until the screen is redrawn."""
    return any(str(block.get("block_id")).startswith(LONG_MENU) for block in view.get("blocks") or ())


def _read_marker(view: Mapping[str, Any]) -> tuple[str, str, str, str]:
    blocks = view.get("blocks") if view.get("callback_id") == CALLBACK else None
    match str(blocks[-1].get("block_id", "")).split(".") if blocks else []:
        case [kind, key, nonce, *position] if kind in (_STEP, _WAITING):
            return kind, key, nonce, "".join(position)
    return "", "", "", ""


def is_readers_step(console: Console) -> bool:
    """Return False if the reader can only save notes: the step is someone else's, or they are ruled out of the item."""
    step, item, reader = console.step, console.item, console.meeting.reader
    if console.is_waiting or console.is_hidden or (step.stage is Stage.HANDS and console.hands is None):
        return False
    if step.stage not in _RECORDS_DECISION or item is None or reader is None or reader.presides or not item.chair:
        return True
    return set(reader.seats).isdisjoint(item.recused)


def _render_middle(console: Console, entered: Entered, words: Words) -> Middle:
    stage, is_voting = console.step.stage, bool(console.meeting.open_votes)
    if console.is_hidden:
        return Middle(blocks=[section(strong(words.say("console-withdrawn")))], submit="button-look-again")
    if is_readers_step(console) or stage in (Stage.HANDS, Stage.VOTE, Stage.CONFIRMATION):
        middle = _RENDERERS[stage](console, entered, words)
    else:
        wait = motions.describe_wait(console, words) if console.is_waiting else words.say("console-handed-over")
        middle = Middle(blocks=[section(strong(wait))], submit="console-save-notes")
    if stage in (Stage.CHAIR, Stage.RULING) and not is_voting:
        middle = _offer_way_on(console, middle, words)
    if console.can_separate:
        separate = button("console.discuss", words.say("console-not-same-matter"), console.step.key)
        return replace(middle, buttons=[separate], menu=[*middle.buttons, *middle.menu])
    return middle


def _can_finish_item(console: Console, middle: Middle, entered: Entered) -> bool:
    """Return whether the submit button can finish the item, and does not only defer it or lead to another step."""
    stage, item = console.step.stage, console.item
    if not is_readers_step(console) or stage is Stage.NOT_QUORATE or entered.values.get("next") == motions.DEFER:
        return False
    if stage is Stage.DECLARATIONS:
        return item is not None and item.item.kind is ItemKind.DECLARATIONS
    if stage is Stage.RESULT:
        outcome = get_motion(console).outcome
        return outcome is not None and outcome.result is not Result.INQUORATE
    return stage in _FINISHES_ITEM or middle.submit == "console-next-item"


def _offer_way_on(console: Console, middle: Middle, words: Words) -> Middle:
    """A write-up need not wait for a ruling on an item, because what the member did is already known.

    Nor need a meeting whose directors decide, because anyone who runs it can record their decision.
    """
    conflict, finish = console.step.conflict, motions.finish_button(get_item(console), words)
    is_unruled = isinstance(conflict, ItemConflict) and conflict.ruling is None and conflict.in_error is None
    is_known = console.meeting.is_recorded_afterwards or (
        conflict and console.meeting.terms.is_left_to_directors(conflict.seat)
    )
    if conflict is not None and is_unruled and is_known and console.is_waiting:
        record = button("console.interest", words.say("write-up-happened"), f"{console.step.item} {conflict.id}")
        return replace(middle, buttons=[record], menu=[finish])
    return replace(middle, buttons=[finish])


def _render_top(console: Console, words: Words) -> Iterator[Block]:
    brief, item, stage = console.meeting, console.item, console.step.stage
    if stage is Stage.START:
        yield context(heading(brief, words))
        return
    motion = next(iter(brief.open_votes), None)
    quorum = (motion and motion.quorum) or (item and item.quorum) or brief.quorum
    facts = [heading(brief, words) if brief.is_recorded_afterwards else own(brief.body.name, MAX_NAME)]
    facts += (
        [] if stage in (Stage.NOT_QUORATE, Stage.LIST) else [strong(describe_item_quorum(quorum, brief.quorum, words))]
    )
    facts += [words.say("console-part-two")] if console.is_confidential else []
    yield context(" · ".join(facts), marked=True)
    if item is not None:
        yield header(number_item(item, brief, words))


def _render_disputes(console: Console, words: Words) -> list[Block]:
    """Point to each earlier item whose result is disputed, while the meeting can still put its motion again."""
    brief = console.meeting
    titles = [
        listed_title(entry, brief, words)
        for entry in brief.items
        if entry.is_disputed and entry.item.id != console.step.item
    ]
    if not titles or brief.open_votes:
        return []
    return [
        section(strong(words.say("console-disputed", items=words.listing(titles))), words.say("console-disputed-how"))
    ]


def number_item(item: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Return an item's title, preceded by its agenda number if it has one."""
    return numbered_title(item, brief, words, is_alone=True)


def _render_about_item(console: Console, words: Words) -> list[Block]:
    """Render what the Chair should have to hand: papers, absent members' views and unconfirmed deputies."""
    brief, item, stage = console.meeting, console.item, console.step.stage
    lines = (
        [words.say("run-early", time=words.clock(brief.meeting.held_at, brief.meeting.zone))]
        if console.is_early
        else []
    )
    if item is None or console.is_hidden:
        return render_details(lines)
    if stage is not Stage.RULING:
        lines.append(describe_chair(item, brief, words))
    lines.append(_preview_urgency(item, words))
    lines += [] if item.item.standing else doubts(brief, words)
    blocks = [section(*lines)] if any(lines) else []
    if stage not in _SHOWS_ITEM:
        return blocks
    is_quoted = stage is Stage.DISCUSSION and not item.put and not item.item.motion_text
    about = details(replace(item, item=replace(item.item, words="")) if is_quoted else item, brief, words)
    blocks += render_details([" · ".join(list_arrangements(item, brief, words))])
    blocks += [rich(bullets(about))] if about else []
    return [*blocks, *views_on(item, brief, words), *partners_away(brief, item.item.id, words)]


def _preview_urgency(item: ItemBrief, words: Words) -> str:
    """Show the reason that the minutes give for a chair's action, so that the notes need not repeat it."""
    decision = item.about if item.terms is None else None
    if decision is None or decision.channel is not Channel.URGENT or not decision.reason:
        return ""
    return words.say("minute-urgency-shown", reason=quote_reason(decision.reason))


def _bind_to_step(block: Block, key: str, nonce: str) -> Block:
    """Tie a field to its step, so that Slack never carries an answer over to another item or motion.

    Slack keeps a field's value while its block ID and action ID stay the same. Typed text survives any redraw of the
    step. A choice survives only the redraws that have read it, which keep the nonce.
    """
    if block["type"] != "input" or is_box(block["element"]):
        return block
    element = block["element"]
    suffix = key if element["type"] == "plain_text_input" else f"{key}.{nonce}"
    return {**block, "element": {**element, "action_id": f"{element['action_id']}~{suffix}"}}


def _ask_notes(item: ItemBrief, entered: Entered, words: Words) -> list[Block]:
    field = Field(
        name=f"{NOTES}{item.item.id}", label=words.say("settle-note"), hint=words.say("notes-order"), optional=True
    )
    return render_boxes(field, str(item.item.note), words, entered.boxes.get(field.name))


def _render_controls(console: Console, middle: Middle, entered: Entered, words: Words) -> Block:
    brief, item = console.meeting, console.item
    meeting, is_free = brief.meeting.id, not brief.open_votes
    can_defer = is_free and item is not None and item.item.state == "accepted" and not item.decided
    can_defer = can_defer and item is not None and not item.item.standing
    is_alone = entered.position.mode is Mode.ITEM
    back = button("console.rows", words.say("write-up-back"), console.step.item or meeting)
    earlier = offer_earlier_decisions(brief, words) if is_free and not is_alone else None
    options = [
        button("console.declare", words.say("button-declare-interest"), meeting) if item is not None else None,
        _offer_change(console, words) or earlier,
        *middle.menu,
        *offer_ruling_change(console, words),
        offer_waiting_corrections(console, words),
        *offer_ratification_change(brief.items if is_free and not is_alone else (), brief, words),
        steps.offer_correction(item, words, steps.get_message_prefix(brief))
        if is_free and not console.is_hidden
        else None,
        None if is_alone else button("console.agenda", words.say("take-item" if is_free else "title-agenda"), meeting),
        back if brief.is_recorded_afterwards and is_free and not is_alone else None,
        button("console.defer", words.say("console-defer"), console.step.item)
        if can_defer and not console.is_hidden
        else None,
        button("meeting.preside", words.say("title-preside"), meeting) if console.can_hand_over else None,
        button("action.log", words.say("paper-actions"), meeting) if console.has_actions else None,
        unenforced_rules.render_button(brief, words),
        *offer_recording(brief, words),
        button("meeting.close", words.say("title-closing"), meeting) if is_free and item and not is_alone else None,
    ]
    attendance = button("meeting.attendance", words.say("title-attendance"), meeting)
    is_crowded = any(block.get("block_id") in ("late", steps.QUESTION) for block in middle.blocks)  # Own buttons.
    is_crowded |= is_alone and is_free
    listed = [option for option in (attendance if is_crowded else None, *options) if option is not None]
    is_long = len(listed) > OVERFLOW_OPTIONS
    return actions(
        # Slack keeps a select's choice while its block ID stays the same, and the same choice can't be made twice.
        f"{LONG_MENU}{entered.request}" if is_long else "controls",
        *middle.buttons,
        None if console.is_hidden else button("meeting.action", words.say("title-action"), meeting),
        None if is_crowded else attendance,
        back if is_alone and is_free else None,
        more_menu(words.say("details-more"), *listed),
    )


def _offer_change(console: Console, words: Words) -> Block | None:
    """Offer the way back from the reader's own show of hands, or to a decision under this item."""
    step = console.step
    if console.item is None or console.is_hidden:
        return None
    if step.stage is Stage.HANDS and get_motion(console).decision.opened_by == console.reader:
        return button("console.leave-hands", words.say("slip-back"), step.decision)
    has_result = any(motion.outcome for motion in console.item.put)
    return button("console.change", words.say("change-decision"), step.item) if has_result else None


def _describe_next(console: Console, words: Words, *, is_alone: bool) -> str:
    brief, item = console.meeting, console.item
    others = [
        entry.item
        for entry in brief.items
        if entry.item.id not in console.untouched_parts and not entry.dealt_with_under
    ]
    next_id = find_following(others, item.item) if item and not is_alone else ""
    following = next((entry for entry in brief.items if entry.item.id == next_id), None)
    key = "console-parts.following" if console.untouched_parts else "console-following"
    facts = [words.say(key, item=listed_title(following, brief, words))] if following else []
    if item is not None and (late := sum(entry.item.state == "proposed" for entry in brief.items)):
        facts.append(words.say("console-late-items", count=late))
    return " · ".join([*facts, words.say("run-as-of", time=words.clock(brief.now, brief.meeting.zone))])


def shows_vote(view: Mapping[str, Any]) -> bool:
    return bool(read_step(view)[0]) and any(block.get("block_id") in _COUNTS for block in view["blocks"])


def render_again(before: Mapping[str, Any], console: Console | None, words: Words) -> Block:
    """Render the vote as it stands. The notes' blocks stay exactly as they are, so Slack keeps what is typed."""
    key, nonce = read_step(before)
    if console is None:
        return pages.not_found(words)
    if console.step.key != key:
        return _render_moved_on(before, words)
    view = render_console(console, words, Entered(nonce=nonce, request=nonce, position=read_position(before)))
    at = next((at for at, block in enumerate(view["blocks"]) if _is_notes(block)), None)
    if at is None:
        return view
    notice = [block for block in before["blocks"] if block.get("block_id") == NOTICE]
    rest = [block for block in view["blocks"][at:] if not _is_notes(block)]
    return {**view, "blocks": [*notice, *view["blocks"][:at], *filter(_is_notes, before["blocks"]), *rest]}


def _render_moved_on(before: Mapping[str, Any], words: Words) -> Block:
    """Never show the next step unasked, because a tap that was meant for Close vote would take it."""
    blocks = [
        section(strong(words.say("console-moved-on"))) if block.get("block_id") in _COUNTS else block
        for block in before["blocks"]
        if block.get("block_id") not in (NOTICE, VOTE_BUTTONS)
    ]
    view = {name: value for name, value in before.items() if name not in ("id", "hash", "state")}
    return stop_at_saving({**view, "blocks": blocks}, words)


def _is_notes(block: Mapping[str, Any]) -> bool:
    return str(block.get("block_id")).startswith(NOTES)
