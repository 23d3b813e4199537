"""The messages about a meeting that is written up afterwards: each person's receipt, and the summary so far."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING

from bot.text import holder_of, own, person, strong
from bot.views.components.blocks import TEXT_IN_MESSAGE, Block, Message, button, section, weight
from bot.views.decisions.layout import MAX_NAME, compose, join_facts
from bot.views.decisions.status import name_status
from bot.views.meetings.meeting import render_message
from bot.views.minutes.drafted import render_summary
from bot.views.votes.presence_denied import OF_PROXY

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.read_models.items import PutBrief
    from bot.services.read_models.meeting import MeetingBrief, OwnEntry
    from bot.text import Words
    from bot.views.components.message_data import Data

MAX_TITLE, SHORT_TITLE, MAX_WORDING = 80, 40, 1000
ROOM_FOR_ROWS = TEXT_IN_MESSAGE - 1000
OBJECTIONS = {
    "vote": "recorded-objected",
    "withdrawn": "recorded-stands-again",
    "overruled": "recorded-overruled",
    "absent": "counted-said-absent",
    "corrected": "counted-said-corrected",
    "agreeing": "counted-said-agreeing",
    "proxy": "counted-said-proxy",
}


def render_summary_so_far(brief: MeetingBrief, _data: Data, words: Words) -> Message | None:
    """Announce the results of a write-up that has not been finished. A closed meeting has its own summary."""
    return None if brief.sitting.state == "closed" else render_summary(brief, words, words.say("write-up-so-far"))


def render_receipt(brief: MeetingBrief, _data: Data, words: Words) -> Message | None:
    """List how the reader was recorded on each motion. The notification names no motion and no vote."""
    motions = {put.decision.id: put for item in brief.items for put in item.put}
    entries = [entry for entry in brief.own_entries if entry.decision in motions]
    if not entries:
        return render_message(brief, words, words.say("correct-receipt-over")) if brief.is_corrected else None
    groups = [(motions[ident], list(group)) for ident, group in groupby(entries, key=lambda entry: entry.decision)]
    rows = [_render_row(brief, put, group, words) for put, group in groups]
    if sum(map(weight, rows)) > ROOM_FOR_ROWS:  # A row that was cut off could not be objected to.
        rows = [_render_row(brief, put, group, words, is_short=True) for put, group in groups]
    who = words.listing(
        own(brief.names.get(by, ""), MAX_NAME) or person(by) for by in dict.fromkeys(e.by for e in entries)
    )
    lead = words.say("counted-by", who=who, date=words.past(brief.meeting.held_at, brief.meeting.zone))
    return compose(lead, own(brief.body.name, MAX_NAME), *rows)


def _render_row(
    brief: MeetingBrief, put: PutBrief, entries: Sequence[OwnEntry], words: Words, *, is_short: bool = False
) -> Block:
    motion, label = put.decision, words.say("title-object")
    title = words.called(own(motion.title, SHORT_TITLE if is_short else MAX_TITLE))
    cost = words.money(motion.amount_pence) if motion.amount_pence else ""
    result = "" if put.is_open else name_status(put.status, words)
    is_withdrawn = put.outcome is None and not put.is_open
    facts = "" if is_short else join_facts(cost, result, motion.ref)
    lines = [_describe(brief, entry, words) for entry in entries if entry.choice or entry.how != "voted"]
    if not is_short and any(entry.how in OF_PROXY for entry in entries):  # They never heard its wording.
        lines.insert(0, own(motion.text, MAX_WORDING))
    lines += [words.say(OBJECTIONS[entry.objection]) for entry in entries if entry.objection]
    can_object = not is_withdrawn and any(entry.how != "voted" or not entry.objection for entry in entries)
    incorrect = button("vote.object", label, motion.id, words.say("colon", label=label, said=motion.ref))
    return section(strong(title), facts, *lines, accessory=incorrect if can_object else None)


def _describe(brief: MeetingBrief, entry: OwnEntry, words: Words) -> str:
    if entry.how != "voted":
        return words.say(f"counted-{entry.how}", answer="none")
    choice = words.say(f"choice-{entry.choice}")
    if not entry.for_seat:
        return words.say("write-up-vote", choice=choice)
    return words.say("write-up-vote-for", choice=choice, member=holder_of(brief.terms, entry.for_seat, words))
