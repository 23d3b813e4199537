"""The form that closes a meeting: its times, its unfinished items, the next agenda and the financial log."""

from collections.abc import Collection, Mapping
from typing import Any

from bot.rules.facts.findings import Waiting
from bot.rules.parsing.text import PLACE_LIMIT
from bot.services.briefs.items import PutBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.console.steps import list_unrecorded_elections
from bot.services.ledger.budgets import FundingBrief
from bot.services.meetings.running import LEAVE_PARTS, Unfinished, fingerprint
from bot.services.results.status import SUPERSEDED
from bot.services.shared_writes.sittings import EnteredTimes, find_times
from bot.text import Words, own
from bot.text.catalogue import choose_variant
from bot.views.components import form
from bot.views.components.blocks import Block, bullets, context, paragraph, rich
from bot.views.components.form import Field, question
from bot.views.decisions.funding import describe_status, list_balances
from bot.views.decisions.status import label_status, name_status, put_line
from bot.views.meetings.financial_log import LogEntry, list_log_entries
from bot.views.meetings.items import TITLE, listed_title, name_held_answer, name_ratification, numbered_title
from bot.views.meetings.notice import which
from storage.facts import Decision

PARTS = "parts"

NOTE = 1500
ASKED = frozenset({"matter", "declarations", "noting"})
"""The types of item that discussion alone can complete. Minutes and ratifications need a formal step."""


def render_times(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the two fields. Until the meeting is closed, they have the times that closing it now would give."""
    times = find_times(brief.meeting, brief.sitting, brief.sitting.closed_at or brief.now)
    return [
        form.clock_time(question(name, f"closing-{name}", words, optional=True), entered=time, at_once=False)
        for name, time in (("started", times.started), ("ended", times.ended))
    ]


def read_times(values: Mapping[str, str]) -> EnteredTimes:
    return EnteredTimes(started=values.get("started"), ended=values.get("ended"))


def read_changed_times(values: Mapping[str, str], view: Mapping[str, Any]) -> EnteredTimes:
    """Return only the times that the reader changed, so that a form left open can't undo someone else's change."""
    inputs = (block for block in view["blocks"] if block["type"] == "input")
    shown = {block["block_id"]: block["element"].get("initial_time", "") for block in inputs}
    return read_times({name: value for name, value in values.items() if value != shown.get(name)})


def render_venue(brief: MeetingBrief, words: Words) -> Block:
    field = question("place", "notes-venue", words, optional=True)
    return form.typed(field, entered=brief.sitting.place, most=PLACE_LIMIT)


def read_changed_venue(values: Mapping[str, str], view: Mapping[str, Any]) -> str | None:
    """Return the venue if the reader changed it, and otherwise None."""
    shown = (block["element"].get("initial_value", "") for block in view["blocks"] if block["block_id"] == "place")
    return None if values.get("place", "") == next(shown, "") else values.get("place")


def ask_about_parts(
    key: str, parts: Collection[str], brief: MeetingBrief, words: Words, answer: str = ""
) -> list[Block]:
    """`key` is the question's message. The answer names the list, so it never covers a part that is added meanwhile."""
    if not parts:
        return []
    finish = fingerprint(parts)
    choices = [(finish, words.say(f"{key}.finish"), ""), (LEAVE_PARTS, words.say(f"{key}.leave"), "")]
    field = form.Field(name=PARTS, label=words.say(key))
    titles = [numbered_title(entry, brief, words, is_alone=True) for entry in brief.items if entry.item.id in parts]
    return [form.picked(field, choices, entered=answer if answer == LEAVE_PARTS else finish), rich(bullets(titles))]


def ask_about_untouched(unfinished: Unfinished, brief: MeetingBrief, words: Words, preset: str = "") -> list[Block]:
    """The answer names the list that it is about, so that it never covers an item that is added meanwhile."""
    items, passed = unfinished.untouched, unfinished.passed
    if not items:
        return []
    keys = {f"done:{fingerprint(items)}": "write-up-untouched-done", "later": "write-up-untouched-later"}
    choices = [(value, words.say(key), words.say(f"{key}.gloss")) for value, key in keys.items()]
    if 0 < len(passed) < len(items):
        first = next(entry for entry in brief.items if entry.item.id == items[len(passed)])
        key = "write-up-untouched-some"
        gloss = words.say(f"{key}.gloss", item=listed_title(first, brief, words))
        choices.insert(1, (f"done:{fingerprint(passed)}", words.say(key), gloss))
    field = form.Field(name="untouched", label=words.say("write-up-untouched", count=len(items)))
    return [form.picked(field, choices, entered=preset)]


def list_items(key: str, items: Collection[str], brief: MeetingBrief, words: Words) -> list[Block]:
    titles = [numbered_title(entry, brief, words, is_alone=True) for entry in brief.items if entry.item.id in items]
    return [rich(paragraph(words.say(key), bold=True), bullets(titles))] if titles else []


def closing(
    brief: MeetingBrief,
    words: Words,
    unput_motions: Collection[str] = (),
    moving: Collection[str] | None = None,
    parts: Collection[str] = (),
    *,
    others: Unfinished | None = None,
) -> Block:
    """Render the form that closes a meeting.

    It asks whether the current item is finished, asks for the times and any financial log that the terms require, and
    lists the unfinished items. `unput_motions` has the items under which a motion was typed and not put.
    `moving` has those that go on the next agenda, by default all that are still open. `parts` has those that are
    finished with their headings, unless the reader says not. `others` are treated as in a write-up.
    """
    words = words.in_currency(brief.terms.currency)
    unfinished = [
        entry for entry in brief.items if entry.item.state == "accepted" and not (entry.decided or entry.item.standing)
    ]
    if moving is None:
        moving = {entry.item.id for entry in unfinished}
    others = others or Unfinished()
    entered = set(moving).intersection(others.entered)
    moving = set(moving).difference(parts, others.untouched, entered)
    asked = moving | {entry.item.heading for entry in brief.items if entry.item.id in parts}
    unfinished = [entry for entry in unfinished if entry.item.id in asked or entry.item.kind != "matter"]
    unfinished = [entry for entry in unfinished if entry.item.id not in others.kept_out]
    current = next(
        (entry for entry in unfinished if entry.item.id == brief.sitting.item and entry.item.kind.value in ASKED), None
    )
    blocks = [which(brief, words), *render_ties(brief, words), *render_unput_motions(brief, unput_motions, words)]
    blocks += render_unrecorded_elections(brief, words)
    if current is not None:
        moving.discard(current.item.id)
        field = Field(name="taken", label=words.say("closing-taken", item=listed_title(current, brief, words)))
        choices = [(name, words.say(f"closing-taken-{name}"), "") for name in ("done", "later")]
        outcomes = [motion.outcome for motion in current.put if motion.outcome is not None]
        is_waiting = bool(outcomes) and outcomes[-1].result == "undetermined"  # It was put, and waits for an answer.
        blocks.append(form.picked(field, choices, entered="done" if is_waiting else "later"))
    blocks += ask_about_parts("closing-parts", parts, brief, words)
    blocks += ask_about_untouched(others, brief, words, preset="later")
    blocks += list_items("write-up-untouched-list", others.untouched, brief, words)
    blocks += render_times(brief, words)
    if brief.terms.meetings.closing.financial_log:
        blocks += render_log(brief, words)
    blocks += list_items("closing-entered", entered, brief, words)
    blocks += list_items("closing-no-outcome", others.kept_out, brief, words)
    blocks += render_moving(brief, moving.difference(others.kept_out), words)
    return form.sheet("meeting.close", "closing", blocks, words, about=brief.meeting.id)


def render_moving(brief: MeetingBrief, items: Collection[str], words: Words) -> list[Block]:
    titles = [listed_title(entry, brief, words) for entry in brief.items if entry.item.id in items]
    return [rich(paragraph(words.say("closing-left"), bold=True), bullets(titles))] if titles else []


def render_unput_motions(brief: MeetingBrief, items: Collection[str], words: Words) -> list[Block]:
    """Warn that a motion that was typed under these items will not be in the minutes."""
    titles = [listed_title(entry, brief, words) for entry in brief.items if entry.item.id in items]
    return [rich(paragraph(words.say("closing-unput"), bold=True), bullets(titles))] if titles else []


def render_unrecorded_elections(brief: MeetingBrief, words: Words) -> list[Block]:
    """Mention the motions that seem to have elected an officer who has not been appointed."""
    motions = [put_line(put, words) for _, _, put in list_unrecorded_elections(brief)]
    return [rich(paragraph(words.say("closing-elections"), bold=True), bullets(motions))] if motions else []


def render_ties(brief: MeetingBrief, words: Words) -> list[Block]:
    """Warn of the ties whose casting vote lapses when the meeting closes, and of votes that may yet be tied."""
    motions = [put for item in brief.items for put in item.put]
    blocks = []
    if ties := [put_line(put, words) for put in motions if _lapses_at_close(put)]:
        blocks.append(rich(paragraph(words.say("closing-ties"), bold=True), bullets(ties)))
    waiting = [put_line(put, words) for put in motions if _may_become_tie(put)]
    if waiting and brief.terms.tie.casting_vote:
        blocks.append(rich(paragraph(words.say("closing-possible-ties"), bold=True), bullets(waiting)))
    return blocks


def _may_become_tie(put: PutBrief) -> bool:
    """Return whether a vote's result awaits an answer. Its figures are not read, because they are not yet shown."""
    if put.outcome is None or put.agreed or put.reached.was_agreed or put.status.state in SUPERSEDED:
        return False
    was_offered = put.decision.casting_until is not None
    return not was_offered and not put.outcome.waiting_for.isdisjoint({Waiting.MEMBER, Waiting.RULING})


def _lapses_at_close(put: PutBrief) -> bool:
    return put.needs_casting_vote and put.decision.casting_until is not None and put.status.state not in SUPERSEDED


def render_log(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the financial log, with fields to confirm that it is complete and to add to it."""
    label = words.say("document-log")
    addition = question("log", "closing-more", words, optional=True)
    confirmed = Field(name="confirmed", label=words.say("closing-confirm"))
    return [
        rich(paragraph(label, bold=True), bullets(money_lines(brief, words))),
        *([context(words.say("closing-hidden"))] if any(entry.is_withheld for entry in brief.items) else []),
        form.picked(confirmed, [("yes", words.say("closing-yes"), "")]),
        form.typed(addition, lines=True, most=NOTE),
    ]


def money_lines(brief: MeetingBrief, words: Words) -> list[str]:
    """Return the lines of the financial log, or one that says there is nothing to record, and then the budgets."""
    lines = []
    for entry in list_log_entries(brief):
        line = _describe_spending(_describe_entry(entry, words), entry.decision, entry.funding, words)
        lines.append(f"{line} {describe_status(entry.spending, words)}".strip())
    return [*(lines or [words.say("money-none")]), *list_balances(brief.reader_budgets or brief.budgets, words)]


def _describe_entry(entry: LogEntry, words: Words) -> str:
    """Say what the meeting did with a decision or, if it did nothing, how the decision stands."""
    if entry.motion is not None:
        return put_line(entry.motion, words)
    item, decision = entry.item, entry.decision
    named = words.say("named", ref=decision.ref, title=own(decision.title, TITLE))
    if item is not None and item.item.kind == "noting":
        key = choose_variant("money-urgent", is_delegated=item.is_delegated)
        return words.say("money-withdrawn-action" if decision.withdrawn_at else key, decision=named)
    if item is None:
        label = label_status(entry.status, words)
    elif item.answer is not None:
        label = name_ratification(item, item.answer, words)
    else:
        label = name_held_answer(item, words) or name_status(entry.status, words)
    return words.say("full-stop", sentence=words.say("colon", label=label, said=named))


def _describe_spending(summary: str, decision: Decision, funding: FundingBrief | None, words: Words) -> str:
    """Return a line of the financial log. A decision flagged as spending may have no amount."""
    pence = decision.amount_pence
    if not pence:
        return words.say("money-line-unsaid", decision=summary)
    line = words.say("money-line", decision=summary, amount=words.money(pence))
    if funding is not None and funding.name:
        line = words.say("pair", first=line, second=words.say("money-line-budget", budget=own(funding.name, TITLE)))
    if not decision.plan_line:
        return line
    falls = words.say("card-falls-under", plan=own(decision.plan_line, TITLE))
    return words.say("pair", first=line, second=falls)
