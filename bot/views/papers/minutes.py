"""Build a meeting's minutes and its note of decisions, as documents that can be written in any format.

What awaits a second person is said once, under the status, and is never part of the stored text.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from itertools import dropwhile, takewhile

from bot.documents.model import Bullets, Heading, Para
from bot.documents.model.kept import said_in
from bot.documents.model.paper import Paper, Part, find_section
from bot.rules.facts.record import Channel
from bot.rules.parsing.agendas import names_next_meeting
from bot.rules.parsing.text import PLACE_LIMIT
from bot.services.agenda.items import is_other_business
from bot.services.agenda.schedule import ORDINARY
from bot.services.briefs.editions import as_recorded, list_awaited, list_awaited_under
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.visibility import Readers
from bot.services.matters.headings import list_headings
from bot.text import Words, body_words, linked, own
from bot.text.catalogue import choose_urgent_key
from bot.views.decisions.confirming import quote_rule
from bot.views.meetings.items import (
    TITLE,
    add_letter,
    add_number,
    cite_items,
    get_public_title,
    is_named_by_heading,
    item_title,
    numbered_title,
)
from bot.views.meetings.quorum import doubts
from bot.views.papers.layout import (
    build_lead,
    by_name,
    corrections,
    labelled,
    list_corrected_drafts,
    list_opening_words,
    list_redrafts,
    list_time_and_venue,
    make_sentence,
    paper_of,
    runs,
    typed,
)
from bot.views.papers.minute_attendance import describe_apologies, list_attendance
from bot.views.papers.minute_interests import (
    describe_interests,
    describe_returns,
    has_own_interests,
    is_unused_addition,
    list_declarations,
    recall_interests,
    recall_open_interests,
)
from bot.views.papers.minute_parts import (
    describe_item_chair,
    describe_outside_approval,
    describe_write_up,
    lay_out_notes,
    name_member,
    name_person,
    sort_as_taken,
)
from bot.views.papers.minute_results import group_results, introduce_earlier_decision, list_results
from bot.views.papers.minute_summaries import (
    build_action_table,
    build_spending_table,
    in_short,
    list_action_lines,
)
from storage.facts import ItemKind, ItemState, MinutesState, SittingState, StandingItem

Numbered = list[tuple[int, ItemBrief]]

REASON = 500
SECTION_LABEL = re.compile(r"(Part|Section|Rhan|Adran) ([A-Z]|[IVX]+|\d+)\b")
PLACES = {"there": "present", "discussed": "items"}
"""The names that a letterhead template uses for these sections."""

_CLOSING_SECTIONS = frozenset({"money", "corrections", "next", "approval"})
_RECORD_SECTIONS = frozenset({"present", "items", "actions"})


def add_awaited(paper: Paper, brief: MeetingBrief, awaited: Collection[str], words: Words) -> Paper:
    """List what is still unconfirmed, of the things in `awaited`. Part II's items are listed under its own heading."""
    if not awaited:
        return paper
    words, parts = by_name(brief, words), list(paper.parts)
    start = next((at + 1 for at, part in enumerate(parts) if isinstance(part, Heading) and part.marking), None)
    if start is not None:
        readable = (item for _, item in brief.part_two if not item.is_withheld)
        parts[start:start] = _make_note(_describe_items(readable, brief, awaited, words), words)
    sentences = _describe_items((item for _, item in brief.part_one), brief, awaited, words)
    return replace(
        paper, parts=(*_make_note([*sentences, *_describe_awaited_people(brief, awaited, words)], words), *parts)
    )


def list_refusals(brief: MeetingBrief, awaited: Collection[str], words: Words) -> list[str]:
    """Say which of these entries, other than motions, turned out to be wrong after the text was fixed."""
    items = [item.item.id for _, item in brief.agenda if item.item.id in awaited and _was_refused(item)]
    lines = [words.say("minute-awaited-refused", items=cite_items(items, brief, words))] if items else []
    asked = {(row.seat, row.person) for row in brief.around.sendings if row.id in awaited}
    denials = tuple(row for row in brief.around.disavowed if (row.seat, row.person) in asked)
    lines += doubts(replace(brief, around=replace(brief.around, sendings=denials)), words)
    refused = (entry for entry in brief.appointments if entry.id in awaited and entry.is_correct is False)
    return lines + [
        words.say("minute-appointment-refused", who=name_person(row.about, brief, words)) for row in refused
    ]


def _was_refused(item: ItemBrief) -> bool:
    return not (item.is_withheld or item.unconfirmed_entry or item.answer or item.minutes_approved)


def _make_note(sentences: list[str], words: Words) -> list[Part]:
    return [Para(runs=runs(" ".join(sentences), words), look="note")] if sentences else []


def _describe_items(
    items: Iterable[ItemBrief], brief: MeetingBrief, awaited: Collection[str], words: Words
) -> list[str]:
    listed = [item for item in items if any(name in awaited for name in list_awaited_under(item))]
    if not listed:
        return []
    rules = dict.fromkeys(rule for item in listed for rule in _quote_unchecked_rules(item, brief, words))
    return [
        words.say("minute-awaited", items=cite_items((item.item.id for item in listed), brief, words)),
        *_describe_effect(listed, brief, words),
        *(words.say("minute-rule-unconfirmed", rule=rule) for rule in rules),
        *_describe_deputies([item for item in listed if _rests_on_deputy(item)], brief, awaited, words),
    ]


def _describe_effect(listed: list[ItemBrief], brief: MeetingBrief, words: Words) -> Iterator[str]:
    """A ratification that waits leaves its decision as it was, and the rules may already allow its spending."""
    unratified = [item.item.id for item in listed if _only_ratification_waits(item)]
    barred = [item.item.id for item in listed if item.item.id not in unratified]
    if not unratified:
        yield words.say("minute-awaited.barred")
        return
    if barred:
        yield words.say("minute-awaited.barred-items", items=cite_items(barred, brief, words))
    yield words.say("minute-awaited.unratified", items=cite_items(unratified, brief, words))


def _only_ratification_waits(item: ItemBrief) -> bool:
    entry = item.unconfirmed_entry
    if entry is None or entry.is_approval or item.conditions.has_waiting_refusal:
        return False
    return item.recorded_outcome is None and list_awaited_under(item) == [item.item.id]


def _rests_on_deputy(item: ItemBrief) -> bool:
    outcomes = (item.outcome, *(put.outcome for put in item.put))
    is_held = item.unconfirmed_entry is not None and bool(item.unconfirmed_entry.awaited_deputies)
    return is_held or any(outcome is not None and outcome.awaits_deputy for outcome in outcomes)


def _describe_deputies(
    items: list[ItemBrief], brief: MeetingBrief, awaited: Collection[str], words: Words
) -> list[str]:
    """Name the unconfirmed deputies with the items that depend on them. Otherwise they are only in the attendance."""
    if not items or not (names := _name_deputies(brief, awaited, words)):
        return []
    cited = cite_items((item.item.id for item in items), brief, words)
    return [words.say("minute-awaited-deputy", items=cited, names=words.listing(names), count=len(names))]


def _name_deputies(brief: MeetingBrief, awaited: Collection[str], words: Words) -> list[str]:
    return [
        words.say(
            "minute-person",
            name=name_person(row.person, brief, words),
            details=words.say(
                "minute-as-deputy", member=name_member(row.seat, brief, words), **body_words(brief.terms)
            ),
        )
        for row in brief.around.unconfirmed
        if row.id in awaited and not row.stand_in
    ]


def _quote_unchecked_rules(item: ItemBrief, brief: MeetingBrief, words: Words) -> Iterator[str]:
    for put in item.put:
        unchecked = put.outcome.unchecked_rules if put.outcome else ()
        yield from (quote_rule(rule, words) for rule in (put.terms or brief.terms).unchecked if rule.id in unchecked)


def _describe_awaited_people(brief: MeetingBrief, awaited: Collection[str], words: Words) -> list[str]:
    requests = tuple(row for row in brief.around.unconfirmed if row.id in awaited and row.stand_in)
    names = _name_deputies(brief, awaited, words) if brief.minuted.needs_unconfirmed_deputy else []
    appointments = (entry for entry in brief.appointments if entry.id in awaited and entry.is_correct is None)
    return [
        *([words.say("minute-awaited-deputy.quorum", names=words.listing(names), count=len(names))] if names else []),
        *doubts(replace(brief, around=replace(brief.around, sendings=requests)), words),
        *(
            words.say("minute-appointment-unconfirmed", who=name_person(row.about, brief, words))
            for row in appointments
        ),
    ]


# Build a meeting's minutes and its note of decisions as format-independent documents.
# Part I is built only from the items that are not confidential, so it is the same for everyone on the committee. Part
# II follows if the brief has confidential items that its reader may read.


def minutes(brief: MeetingBrief, words: Words) -> Paper:
    """Return the minutes: attendance, each item, actions, the financial log, approval, and then Part II.

    Results are as they were recorded. `current_minutes` adds the list of those that await a second person.
    """
    brief, words = as_recorded(brief), words.in_currency(brief.terms.currency).for_minutes()
    words = by_name(brief, words)
    if brief.sitting.state is SittingState.STOOD_DOWN:
        notice: list[Part] = [make_sentence("paper-stood-down" if brief.sitting.reason else "minute-cancelled", words)]
        if brief.sitting.reason:
            notice.append(Para(runs=typed(brief.sitting.reason, words), look="note"))
        return _make_paper(brief, "minutes", words.say("paper-status-stood-down"), notice, words)
    is_approved = brief.sitting.minutes is MinutesState.APPROVED
    lead = "" if is_approved else words.say("paper-until-approved", model=brief.terms.id)
    lead = describe_outside_approval(brief, words) or lead
    parts: list[Part] = [*build_lead(brief.body, words, lead), *list_time_and_venue(brief, words)]
    parts += list_opening_words(brief, words)
    parts += _make_paragraphs([*describe_write_up(brief, words), *_describe_short_notice(brief, words)], words)
    parts += _build_section("there", list_attendance(brief, words), words)
    parts += _build_section("discussed", _list_business(brief, words), words)
    parts += _build_section("actions", build_action_table(brief, words), words)
    parts += _build_section("money", _list_spending(brief, words), words)
    parts += _build_section("corrections", [] if brief.part_two else _list_corrections(brief, words), words)
    parts += [] if _find_next_meeting_item(brief) else _describe_next_meeting(brief, words)
    parts = [*_keep_last_with_next(parts), *_build_section("approval", _list_approval(brief, words), words)]
    paper = replace(_make_paper(brief, "minutes", status(brief, words), parts, words), contents="")
    if brief.has_part_two_minutes:
        return _append_part_two(paper, _build_part_two(brief, words), words)
    return add_part_two(paper, [], brief, words)


def build_for_editing(brief: MeetingBrief, words: Words) -> Paper:
    """Return minutes for the secretary to edit. Her file may be approved as it is, so nothing in it can go out of date.

    It has no status, invitation to correct or list of corrections. `brief` must have no confidential words.
    """
    paper = minutes(replace(brief, corrections=(), to_confirm=frozenset(list_awaited(brief))), words)
    parts = (part for part in paper.parts if not (isinstance(part, Para) and part.look == "lead"))
    return replace(paper, status="", parts=tuple(parts))


def _make_paper(brief: MeetingBrief, kind: str, status: str, parts: list[Part], words: Words) -> Paper:
    """The heading gives a meeting's type only if it is not the usual one."""
    paper = paper_of(brief, kind, status, parts, words)
    if kind == "minutes":  # Their only small print is the verification code, which a file adds.
        paper = replace(paper, parts=tuple(parts))
    if brief.sitting.name or brief.meeting.kind != ORDINARY:
        return paper
    return replace(
        paper, subtitle=words.say("minute-meeting", day=words.date(brief.meeting.held_at, brief.meeting.zone))
    )


def note(brief: MeetingBrief, words: Words) -> Paper:
    """Return the note of decisions, which has the results, actions and attendance but no discussion."""
    return add_awaited(_build_note(as_recorded(brief), words), brief, list_awaited(brief), words)


def _build_note(brief: MeetingBrief, words: Words) -> Paper:
    words = by_name(brief, words.for_minutes())
    parts = build_lead(brief.body, words, words.say("paper-note-only"))
    parts += [*list_time_and_venue(brief, words), *_build_section("short", in_short(brief, words), words)]
    parts += _build_section("discussed", _list_decisions(brief.part_one, brief, words), words)
    parts += _build_section("actions", _list_actions(brief, words), words)
    parts += _build_section("there", list_attendance(brief, words), words)
    private = _list_decisions(brief.part_two, brief, words)
    private += _build_subsection("paper-actions", build_action_table(brief, words, part_two=True), words)
    paper = _make_paper(brief, "note", words.say("paper-status-note"), parts, words)
    return add_part_two(paper, private or [make_sentence("minute-summary-none.all", words)], brief, words)


def list_record(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return Part I's interests, decisions, actions and attendance, to go with minutes that are written elsewhere."""
    brief, words = as_recorded(brief), by_name(brief, words.for_minutes())
    business: list[Part] = []
    listed = [item for _, item in brief.agenda if _is_on_record(item) or item.confidential is not None]
    above = _collect_headings(listed, brief)
    for number, item in sort_as_taken(brief.agenda, brief):
        if item.confidential is not None:
            business += _stand_in_for(item, brief, words)
        elif item.item.id in above and not _is_on_record(item):
            business.append(_make_heading(numbered_title(item, brief, words), words))
        elif _is_on_record(item) and not (_is_only_text(item, brief) or is_unused_addition(item, brief)):
            business += _open_item(number, item, brief, words, is_extract=True)
            # The notes on an approval say how the minutes were amended, so they are part of its result.
            business += lay_out_notes(item.item.note, words) if item.minutes_of is not None else []
            business += list_results(item, brief, words)
    return [
        *list_time_and_venue(brief, words),
        *_build_section("discussed", business, words),
        *_build_section("actions", _list_actions(brief, words), words),
        *_build_section("there", list_attendance(brief, words), words),
    ]


def _collect_headings(items: list[ItemBrief], brief: MeetingBrief) -> set[str]:
    """Return the IDs of these items' headings. Without its heading, a part would seem to belong to the item above."""
    headings = {item.item.id: item.item.heading for _, item in brief.agenda}
    return {heading for item in items for heading in list_headings(item.item.id, headings)}


def _is_on_record(item: ItemBrief) -> bool:
    is_approval = item.minutes_of is not None and item.minutes_approved
    is_passed_on = item.item.state in (ItemState.DEFERRED, ItemState.REFERRED)
    has_result = bool(item.put or item.about) or is_approval or is_passed_on
    return has_result or bool(item.interests or item.recused) or item.item.kind is ItemKind.DECLARATIONS


def status(brief: MeetingBrief, words: Words) -> str:
    """Return the status line of the minutes: not yet sent, draft, corrected draft or approved."""
    sitting, zone = brief.sitting, brief.meeting.zone
    since = sitting.approval_dated_at if sitting.minutes == "approved" else sitting.minutes_sent_at
    if since is None:
        return words.say("paper-status-none")
    if sitting.minutes == "approved":
        return words.say("paper-status-approved", day=words.date(since, zone))
    redrafts, corrected = list_redrafts(brief), len(list_corrected_drafts(brief))
    number, day = len(redrafts) + 1, words.date(max((since, *redrafts)), zone)
    if sitting.minutes == "none":
        return words.say("paper-status-reopened-none", day=day)
    if brief.has_outdated_draft:
        return words.say("minute-status-outdated", day=day)
    if brief.minuted.replaces_draft:
        return words.say("paper-status-reopened-draft", number=number, day=day)
    if corrected and brief.readers is Readers.MEMBERS:
        key = "minute-status-corrected" if brief.part_two else "paper-status-corrected"
        return words.say(key, number=number, count=corrected, day=day)
    return (
        words.say("minute-status-updated", number=number, day=day)
        if redrafts
        else words.say("paper-status-draft", day=day)
    )


def add_part_two(paper: Paper, parts: list[Part], brief: MeetingBrief, words: Words) -> Paper:
    """Append `parts` as Part II and mark the pages confidential, if the reader may see Part II.

    For a meeting with confidential items, the status line also says which parts the document has.
    """
    if not brief.has_part_two:
        return (
            replace(paper, status=words.say("minute-status-part-one", status=paper.status)) if brief.part_two else paper
        )
    return _append_part_two(paper, parts, words)


def _append_part_two(paper: Paper, parts: list[Part], words: Words) -> Paper:
    heading = Heading(level=1, runs=runs(words.say("minute-part-two"), words), marking=words.say("minute-marking"))
    return replace(
        paper,
        status=words.say("minute-status-both-parts", status=paper.status),
        marking=words.say("minute-marking-front"),
        parts=(*paper.parts, heading, *parts),
    )


def _describe_short_notice(brief: MeetingBrief, words: Words) -> list[str]:
    if (short := brief.short_notice) is None:
        return []
    if not short.finding.met:
        return [words.finding(short.finding, brief.terms)]
    names = words.listing(name_person(person, brief, words) for person in short.consenting)
    return [words.say("minute-short-notice", who=names, cited=words.cited(short.finding.clause))]


def _make_paragraphs(sentences: list[str], words: Words) -> list[Part]:
    return [Para(runs=runs(sentence, words)) for sentence in sentences]


def _build_section(name: str, parts: list[Part], words: Words) -> list[Part]:
    heading = Heading(level=1, runs=runs(words.say(f"paper-{name}"), words), section=PLACES.get(name, name))
    return [heading, *parts] if parts else []


def _build_subsection(key: str, parts: list[Part], words: Words) -> list[Part]:
    return [Heading(level=2, runs=runs(words.say(key), words)), *parts] if parts else []


def _make_heading(title: str, words: Words) -> Heading:
    return Heading(level=2, runs=runs(title, words))


def _nest(parts: list[Part], item: ItemBrief, beside: Numbered, brief: MeetingBrief) -> list[Part]:
    """Give a part a lesser heading than the item that it is under, if that item is among those `beside` it."""
    heading = brief.labels[item.item.id].heading
    if all(other.item.id != heading for _, other in beside) or _is_section_title(item, brief):
        return parts
    return [replace(part, level=3) if isinstance(part, Heading) else part for part in parts]


def _attach_lines(items: Numbered, brief: MeetingBrief) -> list[tuple[int, ItemBrief, list[ItemBrief]]]:
    """Give each item the lines of plain text that come straight after it on the agenda."""
    groups: list[tuple[int, ItemBrief, list[ItemBrief]]] = []
    for number, item in items:
        above = groups[-1][1] if groups else None
        is_own = above is not None and above.item.id == item.item.heading and not above.is_withheld
        is_same_part = above is not None and (above.confidential is None) == (item.confidential is None)
        is_text = _is_only_text(item, brief) and not (item.is_withheld or _is_section_title(item, brief))
        if is_own and is_same_part and is_text:
            groups[-1][2].append(item)
        else:
            groups.append((number, item, []))
    return groups


def _list_business(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return Part I's items in the order taken, with a line in place of each confidential one.

    A sub-item has no line if it would repeat its heading's.
    """
    parts, items = _list_views("", brief, words), sort_as_taken(brief.agenda, brief)
    if [number for number, _ in items] != [number for number, _ in brief.agenda]:
        parts.insert(0, make_sentence("minute-order-changed", words))
    closed = (item for _, item in items if item.confidential is not None)
    references = {item.item.id: (item.confidential, _refer_to_part_two(item, words)) for item in closed}
    items = [(number, item) for number, item in items if not is_unused_addition(item, brief)]
    last_reason = None
    for number, item, lines in _attach_lines(_put_other_business_first(items), brief):
        is_repeated, last_reason = item.confidential == last_reason, item.confidential
        if item.confidential is None:
            parts += _nest(_minute_item(number, item, lines, brief, words), item, brief.agenda, brief)
        elif brief.labels[item.item.id].letter or references[item.item.id] != references.get(item.item.heading or ""):
            parts += _nest(_stand_in_for(item, brief, words, is_repeated=is_repeated), item, brief.agenda, brief)
    for item in brief.left_off:
        facts = {"title": item_title(item, words), "who": name_person(item.item.left_off_by or "", brief, words)}
        parts += _make_paragraphs([words.say("minute-left-off", **facts)], words)
    return parts or [make_sentence("paper-no-items", words)]


def _stand_in_for(item: ItemBrief, brief: MeetingBrief, words: Words, *, is_repeated: bool = False) -> list[Part]:
    """Return Part I's heading and line for a confidential item. `is_repeated` means that its reason was just given."""
    if is_named_by_heading(item, brief):
        return []
    public = own(get_public_title(item), REASON)
    if letter := brief.labels[item.item.id].letter:
        title = words.say("item-lettered" if public else "item-lettered.alone", letter=letter, text=public)
    else:
        title = add_number(public or words.say("minute-confidential-item"), item, brief)
    lines = [_refer_to_part_two(item, words, is_repeated=is_repeated), *recall_open_interests(item, brief, words)]
    return [_make_heading(title, words), *_make_paragraphs(lines, words)]


def _refer_to_part_two(item: ItemBrief, words: Words, *, is_repeated: bool = False) -> str:
    was_reached = item.item.state not in (ItemState.ACCEPTED, ItemState.DEFERRED) or bool(item.put)
    key = "minute-taken-in-part-two" if was_reached else "minute-listed-for-part-two"
    if get_public_title(item):
        return words.say(f"{key}.titled")
    if is_repeated:
        return words.say(f"{key}.again")
    return words.say(key, reason=own(item.confidential or "", REASON).removesuffix("."))


def _put_other_business_first(items: list[tuple[int, ItemBrief]]) -> list[tuple[int, ItemBrief]]:
    """Move "Any other business" above any item that was raised under it and has a later number."""
    at = next((at for at, (_, item) in enumerate(items) if item.item.standing == StandingItem.OTHER_BUSINESS), 0)
    first = at
    while first and is_other_business(items[first - 1][1].item) and items[first - 1][0] > items[at][0]:
        first -= 1
    return [*items[:first], *items[at : at + 1], *items[first:at], *items[at + 1 :]]


def _open_item(
    number: int, item: ItemBrief, brief: MeetingBrief, words: Words, *, is_extract: bool = False
) -> list[Part]:
    """Return an item's heading, its interests and who took part in it."""
    parts: list[Part] = [_make_heading(_name_item(item, brief, words), words)]
    # Interests in Part I are set out under the declarations, if the agenda has that item. Part II has its own.
    minuted = ((number, entry) for number, entry in brief.part_one if not is_unused_addition(entry, brief))
    declarations = (number for number, entry in minuted if entry.item.kind is ItemKind.DECLARATIONS)
    declared_at = next(declarations, None) if item.confidential is None else None
    if number == declared_at:
        parts += list_declarations(brief.part_one, brief, words)
    else:
        parts += describe_interests(number, item, brief, words) if declared_at is None else []
        sentences = [
            *recall_interests(item, declared_at, brief, words),
            *describe_item_chair(item, brief, words, _is_on_record if is_extract else None),
            *_describe_presenter_and_guests(item, brief, words),
        ]
        parts += _make_paragraphs([" ".join(sentences)] if sentences else [], words)
    return parts


def _name_item(item: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """The agenda says what the meeting is to do with an earlier decision. The minutes say only what it is.

    One that was withdrawn keeps the agenda's heading, which says so.
    """
    decision = item.about
    if decision is None or decision.withdrawn_at or item.item.kind not in (ItemKind.RATIFICATION, ItemKind.NOTING):
        return numbered_title(item, brief, words)
    title = own(decision.title, TITLE)
    if decision.channel is Channel.URGENT:
        title = words.say(choose_urgent_key("minute-item-chairs-action", brief.terms), title=title)
    return add_number(add_letter(title, item, brief, words), item, brief)


def _is_only_text(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether an item is a part with no number, such as a section title, under which nothing was entered."""
    if not brief.follows_heading(item) or item.item.note or has_own_interests(item, brief):
        return False
    entered_under = {action.item for action in brief.actions} | {view.item for view in brief.around.views}
    return item.item.id not in entered_under


def _is_section_title(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether a line in capitals, or one such as "Part B", leads straight to an item."""
    if not _is_only_text(item, brief):
        return False
    entries = [entry.item for _, entry in brief.agenda]
    following = entries[[entry.id for entry in entries].index(item.item.id) + 1 :]
    if not following or following[0].heading:
        return False
    return item.item.title.isupper() or SECTION_LABEL.match(item.item.title) is not None


def _minute_item(number: int, item: ItemBrief, lines: list[ItemBrief], brief: MeetingBrief, words: Words) -> list[Part]:
    """`lines` are the agenda's own words under the item, which come before anything that the meeting did."""
    text = _make_paragraphs([numbered_title(line, brief, words) for line in lines], words)
    if _is_section_title(item, brief):  # This decides only its style.
        return [_make_heading(numbered_title(item, brief, words), words), *text]
    if _is_only_text(item, brief):
        return [*_make_paragraphs([numbered_title(item, brief, words)], words), *text]
    parts = _open_item(number, item, brief, words)
    parts += introduce_earlier_decision(item, brief, words)
    results = [*group_results(item, brief, words), _make_paragraphs(_answer_next_meeting(item, brief, words), words)]
    results[0] = [*_list_views(item.item.id, brief, words), *results[0]]
    parts += lay_out_notes(item.item.note, words, results, list_action_lines(item.item.id, brief, words))
    parts += _make_paragraphs(describe_returns(item, brief, words), words)
    if item.item.standing == StandingItem.OTHER_BUSINESS:
        parts += _make_paragraphs(_refer_to_other_business(brief, words), words)
    is_placed = item.item.standing == StandingItem.MATTERS_ARISING and bool(item.item.title)
    has_business = item.item.standing != StandingItem.WELCOME and brief.label(number).is_heading
    is_empty = len(parts) == 1 and not has_business
    if is_empty and item.item.standing and not is_placed and brief.sitting.state is SittingState.CLOSED:
        key = "item-became-not-taken" if item.item.state == "accepted" else "minute-no-other-business"
        sentence = describe_apologies(brief, words) if item.item.standing == "welcome" else words.say(key)
        parts += _make_paragraphs([sentence], words)
    return [parts[0], *text, *parts[1:]]


def _refer_to_other_business(brief: MeetingBrief, words: Words) -> list[str]:
    """Point to the items that were raised as other business, since each is minuted under its own heading."""
    raised = [entry.item.id for _, entry in brief.agenda if is_other_business(entry.item)]
    if not raised:
        return []
    return [words.say("minute-other-business", items=cite_items(raised, brief, words), count=len(raised))]


def _describe_presenter_and_guests(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Name the presenter and guests who came. Only the agenda links them to this item."""
    sentences = []
    came = {stay.person for stay in brief.attendance.stays}
    if item.item.presenter in came and (item.item.state is ItemState.DONE or item.put):
        sentences.append(words.say("minute-presenter", who=name_person(item.item.presenter, brief, words)))
    if guests := [name_person(who, brief, words) for who in item.invited if who in came]:
        sentences.append(words.say("minute-invited-for-item", names=words.listing(guests)))
    return sentences


def _list_views(item_id: str, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return what absent members wrote about an item, or about the whole agenda if `item_id` is empty."""
    if brief.sitting.state is not SittingState.CLOSED:
        return []
    parts: list[Part] = []
    for view in brief.around.views:
        if view.item == item_id and view.words:
            who = name_person(view.person, brief, words)
            parts += _make_paragraphs([words.say("minute-views" if item_id else "minute-views-on-all", who=who)], words)
            parts.append(Para(runs=typed(view.words, words), look="note"))
    return parts


def _list_decisions(items: list[tuple[int, ItemBrief]], brief: MeetingBrief, words: Words) -> list[Part]:
    parts: list[Part] = []
    above = _collect_headings([item for _, item in items if item.put or item.about is not None], brief)
    for _, item in sort_as_taken(items, brief):
        if item.is_withheld:
            parts += _describe_withheld(item, brief, words)
        elif item.item.id in above and not item.put and item.about is None:
            parts.append(_make_heading(numbered_title(item, brief, words), words))
        elif item.put or item.about is not None:
            parts.append(_make_heading(numbered_title(item, brief, words), words))
            parts += list_results(item, brief, words)
    return parts


def _describe_withheld(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    heading = next((entry for entry in brief.items if entry.item.id == item.item.heading), None)
    if heading is not None and heading.is_withheld and is_named_by_heading(item, brief):
        return []
    return [_make_heading(numbered_title(item, brief, words), words), make_sentence("minute-item-withheld", words)]


def _list_actions(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return Part I's actions. Never say that none at all is open, because an earlier confidential one may be."""
    return build_action_table(brief, words) or [
        make_sentence("minute-no-actions" if brief.part_two else "minute-no-actions.all", words)
    ]


def _list_spending(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return Part I's financial log. Text added at the close may mention Part II, and goes there if there is one."""
    if not brief.has_financial_log:
        return []
    table = build_spending_table(brief, words)
    if not table and brief.sitting.financial_log is None:
        return []
    table = table or [make_sentence("minute-no-spending" if brief.part_two else "minute-no-spending.all", words)]
    return table if brief.part_two else [*table, *_quote_added_text(brief, words)]


def _quote_added_text(brief: MeetingBrief, words: Words) -> list[Part]:
    text = brief.sitting.financial_log
    return [make_sentence("paper-money-added", words), Para(runs=typed(text, words), look="note")] if text else []


def _list_corrections(brief: MeetingBrief, words: Words) -> list[Part]:
    is_final = brief.sitting.minutes is MinutesState.APPROVED
    lines = tuple(runs(line, words) for line in corrections(brief, words, is_final=is_final))
    return [Bullets(items=lines)] if lines else []


def _find_next_meeting_item(brief: MeetingBrief) -> str:
    """Return the ID of Part I's item for the date of the next meeting, or "". Only its title shows what it is."""
    matters = (entry for _, entry in reversed(brief.part_one) if entry.item.kind is ItemKind.MATTER)
    named = (entry for entry in matters if names_next_meeting(entry.item.title))
    return next((entry.item.id for entry in named if not _is_only_text(entry, brief)), "")


def _cite_next_meeting(brief: MeetingBrief, words: Words) -> str:
    """Return the time and venue of the next meeting, or "" if none has been called."""
    if (following := brief.minuted.next) is None:
        return ""
    moment, venue = words.date_and_clock(following.held_at, following.zone), brief.minuted.next_venue
    return words.say("minute-next-venue", moment=moment, venue=linked(own(venue, PLACE_LIMIT))) if venue else moment


def _describe_next_meeting(brief: MeetingBrief, words: Words) -> list[Part]:
    cited = _cite_next_meeting(brief, words)
    return [Para(runs=labelled(words.say("minute-next"), cited, words), look="next")] if cited else []


def _answer_next_meeting(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Give the next meeting under the agenda's own item for it."""
    if item.item.id != _find_next_meeting_item(brief) or not (cited := _cite_next_meeting(brief, words)):
        return []
    return [words.say("minute-next-under-item", details=cited.removesuffix("."))]


def _list_approval(brief: MeetingBrief, words: Words) -> list[Part]:
    """Say when the minutes were approved, if they have been, and give the lines to sign on."""
    approved, zone = brief.sitting.approval_dated_at, brief.meeting.zone
    sentences = [words.say("paper-approved-on", day=words.date(approved, zone))] if approved else []
    labels = (words.say("minute-signed", **body_words(brief.terms)), words.say("paper-when"))
    return [*_make_paragraphs(sentences, words), *(Para(runs=runs(label, words), look="signature") for label in labels)]


def _keep_last_with_next(parts: list[Part]) -> list[Part]:
    """Tie the last paragraph to the lines to sign on, so that they never have a page to themselves."""
    last = parts[-1]
    return [*parts[:-1], replace(last, keep_with_next=True) if isinstance(last, Para) else last]


def _build_part_two(brief: MeetingBrief, words: Words) -> list[Part]:
    parts: list[Part] = []
    for number, item, lines in _attach_lines(sort_as_taken(brief.part_two, brief), brief):
        own_parts = (
            _describe_withheld(item, brief, words)
            if item.is_withheld
            else _minute_item(number, item, lines, brief, words)
        )
        parts += _nest(own_parts, item, brief.part_two, brief)
    parts += _build_subsection("minute-part-two-actions", build_action_table(brief, words, part_two=True), words)
    spending = build_spending_table(brief, words, part_two=True) if brief.has_financial_log else []
    spending += _quote_added_text(brief, words) if brief.part_two else []
    parts += _build_subsection("minute-part-two-money", spending, words)
    parts += _build_subsection("paper-corrections", _list_corrections(brief, words) if brief.part_two else [], words)
    return [*_keep_last_with_next(parts), *_build_subsection("paper-approval", _list_approval(brief, words), words)]


def build_note(brief: MeetingBrief, sha256: str, words: Words) -> Paper:
    """Return the record of the meeting, followed by the end of Quorate's minutes: their approval and any Part II.

    The members' edition gives the file's hash, so signing the note identifies the file.
    """
    words = words.in_currency(brief.terms.currency).for_minutes()
    whole = minutes(brief, words)
    opening = takewhile(lambda part: isinstance(part, Para) and part.look == "lead", whole.parts)
    closing: list[Part] = []
    for part in dropwhile(lambda part: find_section(part) not in _CLOSING_SECTIONS, whole.parts):
        if find_section(part) == "approval" and _find_next_meeting_item(brief):  # The note leaves out that item.
            closing += _describe_next_meeting(brief, words)
        closing.append(part)
        if find_section(part) == "approval" and brief.readers is Readers.MEMBERS:
            closing.append(Para(runs=runs(words.say("minutes-note-hash", hash=sha256), words), keep_with_next=True))
    parts = (
        *opening,
        Para(runs=runs(words.say("minutes-note-explained"), words)),
        *list_record(brief, words),
        *closing,
    )
    named = paper_of(brief, "minutes-note", "", [], words)
    return replace(whole, title=named.title, foot=named.foot, parts=parts)


def quote_record(note: Paper) -> list[str]:
    """Return what a note says about attendance, decisions and actions, for comparing it with another."""
    section, lines = "", []
    for part in note.parts:
        if (started := find_section(part)) is not None:
            section = started
        if section in _RECORD_SECTIONS:
            lines.append(said_in(part))
    return lines
