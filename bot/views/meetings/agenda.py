"""The circulated agenda, how far it has got, and the requests to agree it or a late item."""

from datetime import datetime

from bot.rules.parsing.text import PAPERS_LIMIT
from bot.services.agenda.adding_items import Brought
from bot.services.agenda.items import list_links
from bot.services.agenda.order import is_listed
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.fields import ITEM_TITLE_LIMIT
from bot.text import Words, linked, own, own_lines, person, strong
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    message,
    paragraph,
    primary,
    rich,
    row_button,
    section,
)
from bot.views.components.labels import name_awaited
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions.layout import join_facts
from bot.views.meetings.apologies import describe_forecast, render_forecast
from bot.views.meetings.items import (
    add_letter,
    add_number,
    cite_item,
    describe_current,
    describe_new_title,
    describe_outcome,
    describe_stop,
    find_proposer,
    item_now,
    item_stands,
    item_title,
    list_arrangements,
    list_reason,
    list_shown,
    list_summary,
    needs_agreement,
    recalled,
    render_numbered,
    render_outline,
    with_guests,
)
from bot.views.meetings.notice import (
    MAX_QUOTED,
    heading,
    kind_of,
    list_preparations,
    render_buttons,
    render_message,
    render_opening_words,
)
from bot.views.meetings.papers import count_uploads, describe_added, describe_changes, offer_uploads, papers_lines
from bot.views.meetings.proxy_votes import warn_of_votes
from bot.views.meetings.quorum import who
from storage.facts.acts import REPEATED

WORDS = 900
MAX_LATE_ITEMS = 10
"""The maximum number of late items in one message."""
_DECLARING = ("item.conflict", "meeting.nothing-to-declare")


@renders("agenda")
def agenda(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Render the agreed agenda with its papers. A member who has not yet replied is asked about interests."""
    headline = words.say("agenda-complete" if brief.sitting.agenda_agreed_at else "title-agenda")
    headline = words.say("agenda-updated") if _data.get("update") else headline
    if _data.get("with_papers"):
        headline = words.say("agenda-with-papers")
    name = [kind_of(brief, words)] if brief.sitting.name else []
    lead = render_message(brief, words, headline, [*name, *papers_lines(brief, words)])
    lines = [(item, agenda_line(item, brief, words)) for item in list_shown(brief)]
    status, buttons = list_preparations(brief, words, is_repeated=REPEATED in _data)
    is_asked = brief.reader is not None and brief.around.mine and REPEATED not in _data
    if is_asked and brief.sitting.state in ("called", "sitting"):
        status = f"{status} {words.say('agenda-ask-interests')}".strip()
        buttons.sort(key=lambda choice: choice["action_id"] not in _DECLARING)
    buttons[2:2] = offer_uploads(brief, words)
    marks = recalled(brief, words)
    buttons += [choice for row in marks[1:] for choice in row["elements"]]
    blocks = [*lead.blocks, *render_forecast(brief, words)]
    blocks += [*render_opening_words(brief), *render_numbered(lines, brief), *marks[:1]]
    blocks += [rich(paragraph(status))] if status else []
    blocks += [render_buttons("meeting", buttons)] if buttons else []
    subject = words.say("colon", label=headline, said=heading(brief, words))
    is_numbered = _data.get("numbered") or brief.has_typed_numbers  # An email has only this text.
    items = [add_number(line, item, brief) if is_numbered else line for item, line in lines]
    opening = own_lines(brief.sitting.opening_words or "", MAX_QUOTED)
    text = [subject, *name, *describe_forecast(brief, words), opening, *papers_lines(brief, words), *items]
    return message(text, blocks, rest=words.say("cut-agenda"))


def agenda_line(one: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Return an item's entry in the agenda message: title, presenter, summary, guests, lateness and papers."""
    if one.confidential == "":
        return words.say("agenda-confidential-number", item=cite_item(one.item.id, brief, words))
    line = item_stands(one, brief, words, ITEM_TITLE_LIMIT, with_progress=brief.sitting.state != "sitting")
    line = add_letter(line, one, brief, words)
    line = join_facts(line, *list_arrangements(one, brief, words), *count_uploads(one, words))
    if one.item.words:
        line = words.say("dash", first=line, second=_summarise(one, words).removesuffix("."))
    line = with_guests(line, one, brief, words)
    if one.item.late:
        line = words.say(
            "item-and",
            first=line,
            second=words.say("item-late", who=who(brief, find_proposer(one) or one.item.proposed_by)),
        )
    links = [_describe_papers(one, words)] if one.item.papers else []
    return "\n".join([line, *links, *describe_changes(one, brief, words)])


def describe_item(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Return the lines below an item's title on the Agenda page."""
    words = words.in_currency(brief.terms.currency)
    facts = [*list_reason(entry), *list_arrangements(entry, brief, words)]
    facts += [words.money(entry.about.amount_pence)] if entry.about and entry.about.amount_pence else []
    facts += [words.say(f"item-asks-{entry.asks}")] if entry.asks else []
    if brief.sitting.state == "sitting" and brief.sitting.item == entry.item.id:
        facts.append(describe_current(brief, words))
    elif entry.item.state not in ("accepted", "proposed"):
        facts.append(describe_outcome(entry, brief, words))
    else:
        facts.append(describe_stop(entry, words))
    return [join_facts(*facts), *details(entry, brief, words)]


def _summarise(entry: ItemBrief, words: Words) -> str:
    return own(" ".join(f"{label} {text}".strip() for label, text in list_summary(entry, words)), WORDS)


def _describe_papers(entry: ItemBrief, words: Words) -> str:
    return words.say("item-papers", papers=linked(own_lines(entry.item.papers, PAPERS_LIMIT)))


def _describe_dated_papers(entry: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """List an item's links, each with its date."""
    lines = [
        join_facts(
            linked(own(line, PAPERS_LIMIT)),
            describe_added(added_at, brief, words) if added_at else "",
        )
        for line, added_at in list_links(entry.item)
    ]
    return words.say("item-papers", papers="\n".join(lines))


def details(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Return the lines below an item's title: its summary, papers, guests and who added it late."""
    lines = [_summarise(one, words)] if one.item.words else []
    if one.item.papers:
        lines.append(_describe_dated_papers(one, brief, words))
    lines += [*count_uploads(one, words), *describe_changes(one, brief, words)]
    if one.invited:
        lines.append(words.say("item-invited", names=words.listing([who(brief, guest) for guest in one.invited])))
    return (
        [*lines, words.say("item-late", who=who(brief, find_proposer(one) or one.item.proposed_by))]
        if one.item.late
        else lines
    )


@renders("agenda-asked")
def agenda_asked(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Ask one of the people who set the agenda to agree it, or to agree a late item."""
    if over := {"stood-down": "headline-cancelled", "closed": "headline-closed"}.get(brief.sitting.state):
        return render_message(brief, words, words.say(over))
    if brief.reader is not None and brief.reader.may_agree is False:
        return render_message(brief, words, words.say("handover-moved"))
    late = next((item for item in brief.items if item.item.id == text_of(data, "item")), None)
    if late is None and (first := text_of(data, "after")):
        return _ask_about_late_items(brief, first, words)
    title, facts = (item_title(late, words), [_name_proposer(late, words)]) if late else ("", [])
    if late is not None and late.item.state != "proposed":
        facts.append(_describe_late_item(late, brief, words))
        return render_message(brief, words, words.say("headline-late-settled"), facts, title=title)
    if not _is_reader_awaited(brief):
        return render_message(brief, words, words.say("agenda-not-awaited"), facts, title=title)
    if late is None:
        return _ask_about_agenda(brief, words)
    facts += _list_new_titles(brief, words)
    buttons = [*_render_agenda_buttons(brief, words), _render_leave_out(late, brief, words)]
    return render_message(brief, words, words.say("headline-late-items", count=1), facts, buttons, title=title)


def _ask_about_agenda(brief: MeetingBrief, words: Words) -> Message:
    headline, new_titles = words.say("headline-agree-agenda"), _list_new_titles(brief, words)
    lines, outline = render_outline(brief, words)
    text = [words.say("colon", label=headline, said=heading(brief, words)), *new_titles, *lines]
    lead = render_message(brief, words, headline, new_titles)
    buttons = render_buttons("meeting", _render_agenda_buttons(brief, words))
    return message(text, [*lead.blocks, *outline, buttons], rest=words.say("cut-agenda"))


def _describe_late_item(late: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    return words.say("item-on-agenda") if is_listed(late.item) else item_now(late.item, brief, words)


def _is_reader_awaited(brief: MeetingBrief) -> bool:
    if brief.agenda_waits:
        return brief.reader is None or brief.reader.sets_agenda
    return needs_agreement(brief)


def _list_new_titles(brief: MeetingBrief, words: Words) -> list[str]:
    renamed = [item for item in brief.items if item.item.proposed_title and item.item.state == "accepted"]
    return [line for item in renamed for line in (strong(item_title(item, words)), describe_new_title(item, words))]


def _name_proposer(late: ItemBrief, words: Words) -> str:
    return words.say("item-suggested-by", who=person(find_proposer(late) or late.item.proposed_by))


def _render_agenda_buttons(brief: MeetingBrief, words: Words) -> list[Block]:
    agree = button("agenda.agree", words.say("button-agree-agenda"), brief.meeting.id)
    return [primary(agree), button("agenda.show", words.say("button-agenda"), brief.meeting.id)]


def _render_leave_out(late: ItemBrief, brief: MeetingBrief, words: Words) -> Block:
    leave_out = row_button("agenda.leave-out", "button-leave-out", late.item.id, item_title(late, words), words)
    return warn_of_votes(leave_out, late, brief, words)


def _ask_about_late_items(brief: MeetingBrief, first: str, words: Words) -> Message:
    """Ask in one message about `first` and all later late items. Each can be left out, or all agreed at once."""
    in_order = sorted(brief.items, key=lambda item: (item.item.proposed_at, item.item.place))
    start = next((index for index, item in enumerate(in_order) if item.item.id == first), 0)
    late = [item for item in in_order[start:] if item.item.late]
    waiting = [item for item in late if item.item.state == "proposed"]
    if not waiting:
        outcomes = [
            words.say("colon", label=item_title(item, words), said=_describe_late_item(item, brief, words))
            for item in late[:MAX_LATE_ITEMS]
        ]
        return render_message(brief, words, words.say("headline-late-settled"), outcomes)
    if not _is_reader_awaited(brief):
        titles = [item_title(item, words) for item in waiting[:MAX_LATE_ITEMS]]
        return render_message(brief, words, words.say("agenda-not-awaited"), titles)
    headline, shown = words.say("headline-late-items", count=len(waiting)), waiting[:MAX_LATE_ITEMS]
    blocks = render_message(brief, words, headline, _list_new_titles(brief, words)).blocks
    blocks += [
        section(
            strong(item_title(item, words)),
            _name_proposer(item, words),
            accessory=_render_leave_out(item, brief, words),
        )
        for item in shown
    ]
    blocks += [rich(paragraph(words.say("cut-agenda")))] if len(waiting) > MAX_LATE_ITEMS else []
    text = [
        words.say("colon", label=headline, said=heading(brief, words)),
        *(item_title(item, words) for item in shown),
    ]
    return message(text, [*blocks, actions("agenda", *_render_agenda_buttons(brief, words))])


@renders("item-left-out")
def item_left_out(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell the person who suggested an item that it was left out."""
    item = next((item for item in brief.items if item.item.id == text_of(data, "item")), None)
    if item is None:
        return None
    lines = [words.say("item-suggest-later")]
    return render_message(brief, words, words.say("headline-left-out"), lines, title=item_title(item, words))


def can_edit(brief: MeetingBrief) -> bool:
    return brief.reader is not None and brief.reader.edits_agenda


def can_run(brief: MeetingBrief) -> bool:
    """Return whether the meeting is in progress or can be started now."""
    return brief.sitting.state in ("called", "sitting") and brief.begins_at is None


def may_agree(brief: MeetingBrief) -> bool:
    reader = brief.reader
    return reader is not None and (reader.may_run if reader.may_agree is None else reader.may_agree)


def has_business(brief: MeetingBrief) -> bool:
    """Return whether the agenda has any items besides the declarations and standing items."""
    return any(
        entry.item.kind not in ("declarations", "standing") and entry.item.state != "not-taken" for entry in brief.items
    )


def describe_status(brief: MeetingBrief, words: Words, *, is_waiting: bool) -> str:
    """Tell an editor whether the agenda has been sent, and anyone else whether it is agreed."""
    if not can_edit(brief):
        return _describe_agreement(brief, words)
    if brief.is_agenda_past:
        return words.say("agenda-status-past")
    if is_waiting:
        return words.say("agenda-awaiting")
    if brief.sitting.agenda_agreed_at is None:
        return words.say("agenda-status-unsent")
    is_changed = needs_agreement(brief) or brief.sitting.agenda_edited_at is not None
    return words.say("agenda-status-changed" if is_changed else "agenda-status-sent")


def _describe_agreement(brief: MeetingBrief, words: Words) -> str:
    """Say whether the agenda is agreed or, once it has business on it, whose agreement it needs."""
    if brief.agenda_waits and has_business(brief):
        waits = [name_awaited(brief, seat, words) for seat in brief.agenda_waits]
        key = "agenda-waits" if brief.sitting.agenda_agreed_at is None else "agenda-change-waits"
        return words.say(key, seats=words.listing(waits))
    unset = brief.agenda_waits or brief.sitting.agenda_agreed_at is None
    return words.say("agenda-not-set" if unset else "agenda-complete")


def describe_next(brief: MeetingBrief, words: Words, *, is_waiting: bool) -> str:
    """Tell an editor who must agree the agenda before it goes out, and when the papers are due."""
    if not can_edit(brief):
        return ""
    if brief.is_agenda_past:
        return words.say("agenda-without-notice") if brief.sitting.lacks_notice else ""
    sentences = []
    reader = brief.reader.person if brief.reader else ""
    mine = brief.mine.union(seat for seat, deputy in brief.officers_deputies.items() if deputy == reader)
    if others := [name_awaited(brief, seat, words) for seat in brief.agenda_waits if seat not in mine]:
        key = "agenda-waiting-for" if is_waiting else "agenda-goes-to"
        sentences.append(words.say(key, people=words.listing(others)))
    papers = brief.around.papers
    if papers.due is not None and papers.sent_at is None:
        sentences.append(words.say("agenda-papers-due", day=words.due(papers.due)))
    return " ".join(sentences)


def brought(answer: Brought, calls: str, words: Words) -> tuple[str, list[Block]]:
    """Return the text and buttons that say which meeting's agenda a decision was added to.

    If no meeting is planned, offer to call one. `calls` is the body in which the reader may do that, or "".
    """
    if not answer.held_at:
        row = [actions("call", button("meeting.call", words.say("title-call"), calls))] if calls else []
        return words.say("to-meeting-none" if calls else "to-meeting-none-yet"), row
    key = "to-meeting-waits" if answer.waits else "to-meeting-done-before" if answer.before else "to-meeting-done"
    return words.say(key, date=words.due(datetime.fromisoformat(answer.held_at), answer.zone)), []
