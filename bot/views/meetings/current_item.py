"""The agenda item that is being taken, with what can be done under it; and those that came late and wait."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.record.dispute_stage import END, NOTICE
from bot.text import Words, holder_of
from bot.views.components.blocks import Block, actions, bullets, button, paragraph, rich
from bot.views.meetings.agenda import details
from bot.views.meetings.apologies import views_on
from bot.views.meetings.before_vote import dispute_line, recused_line
from bot.views.meetings.buttons import minutes_button
from bot.views.meetings.items import declared_on, item_title

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief

MAX_LATE_ITEMS = 5


def current_item(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Block]:
    """The item being taken, with what can be done under it."""
    label = words.say("item-current", item=item_title(one, words))
    row: list[Block] = []
    kind = one.item.kind.value
    if one.in_dispute is not None and one.in_dispute.ended is None:
        due = END if one.in_dispute.noticed else NOTICE
        value = f"{brief.body.id}:{due}:{one.in_dispute.decision.id}"
        row.append(button("duty.done", words.say(f"button-{due}"), value))
    elif kind == "matter" and one.item.state == "accepted" and one.unnamed is None:
        row.append(button("meeting.put", words.say("button-put"), one.item.id))
    if kind == "noting" and one.about is not None:
        row.append(button("decision.explain", words.say("button-explain"), one.about.id))
    if kind == "ratification" and one.about is not None and one.ratification is None:
        if one.dispute is None or one.dispute.stands:
            row.append(button("ratification.ratified", words.say("button-ratified"), one.about.id))
        row.append(button("ratification.refused", words.say("button-not-ratified"), one.about.id))
    if kind == "minutes" and one.minutes_of is not None and one.item.state == "accepted":
        row += _minutes(one, one.minutes_of.id, words)
    there = {presence.seat for presence in brief.presences if presence.state in ("present", "acting")}
    if kind == "declarations" and not there.isdisjoint(brief.around.silent):
        nobody = "nobody-else-declares" if any(other.declared for other in brief.items) else "nobody-declares"
        row.append(button("meeting.nobody-declares", words.say(f"button-{nobody}"), brief.meeting.id))
    rules = brief.reader is not None and brief.reader.presides and not brief.terms.conflicts.members_decide
    if kind in ("matter", "ratification") and one.item.state == "accepted" and rules:
        row.append(button("abstain.ask", words.say("button-ask-to-abstain"), one.item.id))
    row.append(button("meeting.settle", words.say("button-settle"), one.item.id))
    row.append(button("meeting.action", words.say("button-action"), brief.meeting.id))
    about = bullets(details(one, brief, words))
    said = (
        _unnamed(one, brief.terms, words),
        dispute_line(one, brief.terms, words),
        declared_on(one, brief, words),
        recused_line(one, brief, words),
    )
    before = [line for line in said if line]
    blocks = [rich(paragraph(label, bold=True), about), *(rich(paragraph(line)) for line in before)]
    blocks += views_on(one, brief, words)
    return [*blocks, actions("item", *row)]


def _minutes(one: ItemBrief, meeting: str, words: Words) -> list[Block]:
    """To read the last minutes, and to approve them once the members have them."""
    read = button("minutes.show", words.say("button-minutes"), meeting)
    then = "approve" if one.minutes_sent else "send"
    return [read, minutes_button(then, meeting, words, open_ones=one.open_corrections)]


def waiting(brief: MeetingBrief, words: Words) -> list[Block]:
    """Items that came late: whose agreement they wait for, with the buttons of a reader who can give it."""
    late = [one for one in brief.items if one.item.state == "proposed"]
    if not late:
        return []
    seats = [holder_of(brief.terms, seat, words) for seat in brief.agenda_waits]
    facts = {"items": words.listing([item_title(one, words) for one in late[:MAX_LATE_ITEMS]]), "count": len(late)}
    said = words.say("late-waiting", people=words.listing(seats), **facts) if seats else words.say("late-now", **facts)
    blocks = [rich(paragraph(said))]
    reader = brief.reader
    if reader is None or not (reader.sets_agenda or (not seats and reader.may_run)):
        return blocks
    agree = button("agenda.agree", words.say("button-agree-late"), brief.meeting.id)
    leave_out = [button("agenda.leave-out", words.say("button-leave-out"), one.item.id) for one in late[:1]]
    return [*blocks, actions("late", agree, *(leave_out if len(late) == 1 else []))]


def _unnamed(one: ItemBrief, terms: Terms, words: Words) -> str:
    """That the notice did not name the item, so that it is only discussed; empty where it did, or needed not."""
    if one.unnamed is None:
        return ""
    why = words.finding(one.unnamed, terms, marked=True)
    return words.say("pair", first=why, second=words.bare(one.unnamed, terms, "next"))
