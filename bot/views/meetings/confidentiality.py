"""Confidential agenda items: redact them from notifications, and render the form that marks them."""

from collections.abc import Mapping
from dataclasses import replace

from bot.services.agenda.confidentiality import Kept
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief, OwnProxyVote
from bot.services.checks.visibility import WITHHELD, redact
from bot.services.decisions.confidentiality import DecisionMarked
from bot.services.matters.notices import mark_closed, split_notice
from bot.services.participants.confidentiality import to_everybody
from bot.services.participants.kept_out import (
    KEPT_FROM,
    KeptOutChoices,
)
from bot.text import Words, own
from bot.views.components import form, pages
from bot.views.components.blocks import Block, button, paragraph, rich
from bot.views.components.form import Check, Field, question
from bot.views.components.kept_out import ask_who_is_kept_out
from bot.views.meetings.items import item_title
from bot.views.meetings.notice import which
from storage.facts import AgendaItem

REASON = 500


def redact_for_notification(brief: MeetingBrief) -> MeetingBrief | None:
    """Return a copy of the meeting with confidential text removed, or None if it has none.

    Unlike the copy for someone who may not read that text, it keeps all that its reader can do.
    """
    ratified = (replace(entry, ratified=entry.ratified and to_everybody(entry.ratified)) for entry in brief.own_entries)
    hanging = tuple(replace(wait, decision=to_everybody(wait.decision)) for wait in brief.around.hanging)
    public = replace(
        _redact_items(brief),
        own_entries=tuple(ratified),
        own_proxy_votes=tuple(map(_redact_proxy_vote, brief.own_proxy_votes)),
    )
    public = replace(public, around=replace(public.around, hanging=hanging))
    return None if public == brief else public


def _redact_items(brief: MeetingBrief) -> MeetingBrief:
    hidden = {entry.item.id for entry in brief.items if is_confidential(entry)}
    if not hidden:
        return brief
    views = tuple(redact(view) if view.item in hidden else view for view in brief.around.views)
    marks = tuple(redact(mark) if mark.item in hidden else mark for mark in brief.around.marks)
    matters, _ = split_notice(brief.sitting.matters, [entry.item for entry in brief.items], hidden)
    return replace(
        brief,
        sitting=replace(brief.sitting, matters=matters),
        items=tuple(redact(entry) if entry.item.id in hidden else entry for entry in brief.items),
        actions=tuple(replace(a, words=WITHHELD) if a.item in hidden else a for a in brief.actions),
        corrections=tuple(replace(correction, words=WITHHELD) for correction in brief.corrections),
        around=replace(brief.around, views=views, marks=marks),
    )


def _redact_proxy_vote(vote: OwnProxyVote) -> OwnProxyVote:
    return replace(vote, entry=redact(vote.entry), former_title="") if is_confidential(vote.entry) else vote


def redact_for_email(brief: MeetingBrief) -> MeetingBrief:
    """Also remove each confidential item's guests, and empty its reason, so that an agenda gives only its number."""
    brief = remove_public_titles(redact_for_notification(brief) or brief)
    items = (
        replace(entry, item=replace(entry.item, confidential=""), invited=()) if is_confidential(entry) else entry
        for entry in brief.items
    )
    return replace(brief, items=tuple(items))


def remove_public_titles(brief: MeetingBrief) -> MeetingBrief:
    """A public title was written for those who can open the agenda, and an email can go further."""
    items = (
        replace(entry, item=replace(entry.item, confidential="")) if entry.item.confidential else entry
        for entry in brief.items
    )
    titles = tuple(mark_closed(entry.item) for entry in brief.items if entry.item.confidential)
    lines = (line for line in brief.sitting.matters.split("\n") if not line.endswith(titles))
    return replace(brief, items=tuple(items), sitting=replace(brief.sitting, matters="\n".join(lines)))


def is_confidential(entry: ItemBrief) -> bool:
    subjects = (entry.item, entry.about, *(motion.decision for motion in entry.put))
    return any(subject is not None and subject.confidential is not None for subject in subjects)


def markable(brief: MeetingBrief) -> list[ItemBrief]:
    """Return the items that the reader may mark confidential.

    An officer of the meeting can mark any ordinary item, and anyone else only those that they proposed.
    """
    reader = brief.reader
    if reader is None:
        return []
    matters = [entry for entry in brief.items if entry.item.kind == "matter" and entry.item.state != "not-taken"]
    return [entry for entry in matters if reader.is_officer or entry.item.proposed_by == reader.person]


def mark(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the button that opens the confidentiality form, if the reader may mark any item."""
    label = words.say("button-confidential")
    return [button("agenda.confidential", label, brief.meeting.id)] if markable(brief) else []


def find_selected(brief: MeetingBrief, chosen: str) -> AgendaItem | None:
    """Return the item that the marking form is about: the chosen one, or else the current or only one."""
    items = [entry.item for entry in markable(brief)]
    only = items[0] if len(items) == 1 else None
    return next((item for item in items if item.id == (chosen or brief.sitting.item)), only)


def marking(
    brief: MeetingBrief, words: Words, selected: AgendaItem | None, kept_out: KeptOutChoices, typed: Mapping[str, str]
) -> Block:
    """Render the form that marks an item confidential. Leaving the reason empty removes the marking.

    `typed` has what was entered before the item was chosen.
    """
    entries = markable(brief)
    if not entries:  # The button was shown before the item was left out, or the reader left the chair.
        return pages.page(words, "confidential", [words.say("confidential-no-item")])
    items = [(entry.item.id, own(_label_item(entry, words), 75)) for entry in entries]
    ident, stored = (selected.id, selected.confidential or "") if selected else ("", "")
    # Slack keeps what a field holds while its IDs stay the same, so each item's fields have their own action IDs.
    reason = question("reason", "confidential-reason", words, optional=True, action=f"reason.{ident}")
    ticked = {KEPT_FROM: ",".join((*kept_out.chosen, typed.get(KEPT_FROM, "")))}
    item = Field(name="item", label=words.say("column-item"), action="agenda.confidential-item")
    fields = [
        form.chosen(item, items, entered=ident, at_once=True),
        form.typed(reason, entered=typed.get("reason") or stored, lines=True, most=REASON),
        *ask_who_is_kept_out(kept_out, words, ticked, action=f"{KEPT_FROM}.{ident}"),
    ]
    intro = rich(paragraph(words.say("confidential-intro")))
    return form.sheet(
        "agenda.confidential", "confidential", [which(brief, words), intro, *fields], words, about=brief.meeting.id
    )


def describe_check(brief: MeetingBrief, item: str, words: Words) -> Check | None:
    """Say who will be able to read an item that stops being confidential. Return None if it is not confidential."""
    entry = next((entry for entry in markable(brief) if entry.item.id == item), None)
    if entry is None or entry.item.confidential is None:
        return None
    return Check("part-one", (item_title(entry, words), *map(words.say, ("check-part-one", "agenda-part-one-warning"))))


def describe_marking(result: object, words: Words) -> tuple[str, dict[str, str]]:
    """Return the key and the variables of the reply to marking or opening an item, or marking a decision."""
    if isinstance(result, DecisionMarked):
        key = "mark-decision-done"
    elif isinstance(result, Kept) and result.confidential:
        key = "confidential-done"
    else:
        return "confidential-ended", {}
    items = (words.say("confidential-later-items", date=words.past(day)) for day in result.later_meetings)
    if later := [*result.later_refs, *items]:
        return f"{key}-with-later", {"later": words.listing(later)}
    return key, {}


def _label_item(entry: ItemBrief, words: Words) -> str:
    title = item_title(entry, words)
    return title if entry.item.confidential is None else words.say("confidential-marked", title=title)
