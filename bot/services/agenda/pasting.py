"""Put the lines of a pasted or revised agenda on a meeting's agenda, each once, with its number and in order."""

import re
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.rules.facts.findings import Finding
from bot.rules.parsing.agendas import SUB_ITEM, AgendaLine, Standing, align_indents, is_whole_agenda, separate_cells
from bot.services.agenda.confidentiality import set_confidentiality
from bot.services.agenda.items import (
    enter_item,
    is_automatic,
    is_in_notice,
    is_other_business,
    is_place_for_minutes,
    lies_ahead,
)
from bot.services.agenda.later_business import is_open_by_choice, keep_from
from bot.services.agenda.line_matching import Match, is_about_decision, list_line_headings, normalise_title
from bot.services.agenda.order import arrange_lines, is_listed, store_order
from bot.services.agenda.sub_items import adopt_current_numbering, put_under, store_pasted_headings
from bot.services.agenda.unfinished_business import (
    add_linked_item,
    find_line_links,
    find_namesake,
    get_carried_confidentiality,
    last_tried,
)
from bot.services.checks.fields import ITEM_TITLE_LIMIT, check_words, clean_text
from bot.services.checks.visibility import Shown, can_see
from bot.services.matters.headings import (
    get_sort_key,
    is_relative,
    label_in_order,
    label_items,
    list_headings,
    strip_marks,
)
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, roles_at
from storage.facts import Act, AgendaItem, Decision, ItemKind, ItemState, Meeting, StandingItem
from storage.transaction import Transaction

MAX_ITEMS = 100
_QUOTED = 40

_LOOKED_THROUGH = 5


def is_revision(before: Sequence[AgendaItem], lines: Sequence[AgendaLine], pasted: Collection[str]) -> bool:
    """Return whether the lines repeat some of a numbered agenda, and are not just additions in no particular order."""
    repeated = [item.id in pasted for item in before if item.label and is_listed(item)]
    if not (any(repeated) and is_whole_agenda(lines)):
        return False
    if all(line.label in ("", SUB_ITEM) for line in lines):  # They would take the numbers off the whole agenda.
        return 2 * sum(repeated) > len(repeated)
    main = (line for line, heading in zip(lines, list_line_headings(lines), strict=True) if heading is None)
    keys = [key for line in main if (key := _get_key(line.label))]
    return keys == sorted(keys)


def arrange_revision(
    tx: Transaction, before: Sequence[AgendaItem], lines: Sequence[AgendaLine], pasted: Sequence[str]
) -> None:
    """Order the agenda. `before` is the agenda as it was, and `pasted` has the ID of each line's item."""
    _release_numbers(tx, before, lines, pasted)
    items = tx.items(before[0].meeting)
    listed = {item.id: item for item in items if is_listed(item)}
    headings = {item.id: item.heading for item in items}
    headings |= {
        ident: None if at is None else pasted[at] for ident, at in zip(pasted, list_line_headings(lines), strict=True)
    }
    ordered = [listed[ident] for ident in pasted if ident in listed]
    earlier: set[str] = set()
    for item in listed.values():
        if item.id not in pasted:
            ordered.insert(_find_place(ordered, item, earlier, headings), item)
        earlier.add(item.id)
    store_order(tx, [*ordered, *(item for item in items if item.id not in listed)])


def _release_numbers(
    tx: Transaction, before: Sequence[AgendaItem], lines: Sequence[AgendaLine], pasted: Sequence[str]
) -> None:
    """An item that is left out gives up its number if a line now has it, or its heading's number has changed."""
    old = {ident: label.cited for ident, label in label_items(before).items()}
    labels = zip(pasted, lines, label_in_order(tuple(line.label for line in lines)), strict=True)
    new = {ident: label.cited for ident, line, label in labels if line.label not in ("", SUB_ITEM)}
    renumbered = {ident for ident in pasted if old.get(ident) != new.get(ident)}
    for item in (item for item in before if item.label and item.id in old and item.id not in pasted):
        if not new or item.heading in renumbered or old[item.id] in new.values():
            renumbered.add(item.id)
            tx.update_item(item.id, label=SUB_ITEM if item.heading in old else None)


def _find_place(
    ordered: Sequence[AgendaItem], item: AgendaItem, earlier: Collection[str], headings: Mapping[str, str | None]
) -> int:
    """Return the index for an item that was left out. `earlier` has the IDs of those that came before it."""
    key = _get_key(item.label)
    if key and any(_get_key(other.label) for other in ordered) and not item.heading:
        lower = (other for other in ordered if not headings[other.id] and () < _get_key(other.label) < key)
        unnumbered = (other for other in ordered if other.id in earlier and not other.label)
        return _find_end(ordered, {other.id for other in lower} or {other.id for other in unnumbered}, headings)
    if any(other.id == item.heading for other in ordered):
        siblings = ((at, other) for at, other in enumerate(ordered) if headings[other.id] == item.heading)
        higher = (at for at, other in siblings if key and _get_key(other.label) > key)
        return next(higher, _find_end(ordered, {str(item.heading)}, headings))
    if item.standing == StandingItem.OTHER_BUSINESS or item.confidential is not None:
        return len(ordered)
    if item.kind is ItemKind.MATTER and not item.label:
        closing = (at for at, other in enumerate(ordered) if other.standing == StandingItem.OTHER_BUSINESS)
        return next(closing, len(ordered))
    return _find_end(ordered, earlier, headings)


def _find_end(ordered: Sequence[AgendaItem], idents: Collection[str], headings: Mapping[str, str | None]) -> int:
    """Return the index after these items and all their sub-items."""
    family = set(idents)
    end = 0
    for at, item in enumerate(ordered, 1):
        if item.id in family or headings[item.id] in family:
            family.add(item.id)
            end = at
    return end


def _get_key(label: str | None) -> tuple[int, ...]:
    return get_sort_key(strip_marks(label or ""))


def can_share_line(match: Match) -> bool:
    return match.item is not None and is_about_decision(match.item)


def mark_shared(matches: Sequence[Match], decisions_line: int | None) -> list[Match]:
    """Make a part of each item that can share its line and does, or whose line is the one for all such decisions."""
    uses = Counter(match.line for match in matches if match.line is not None)
    standing = {match.line for match in matches if match.standing}
    shared = ({line for line, count in uses.items() if count > 1} - standing | {decisions_line}) - {None}
    return [replace(match, is_part=match.line in shared and can_share_line(match)) for match in matches]


def suggest_shared(matches: Sequence[Match]) -> None:
    """When an agenda is pasted again, give the items that shared a line the one that their heading now has."""
    lines = {match.item.id: match.line for match in matches if match.item and not match.standing}
    for match in filter(can_share_line, matches):
        if match.line is None and match.item and match.item.label == SUB_ITEM:
            match.line = lines.get(match.item.heading or "")


def clean_agenda(text: str) -> str:
    """Normalise a pasted agenda for storage like other text, but keep its indents."""
    rows = align_indents(separate_cells(text)).split("\n")
    cleaned = (row.removesuffix(row.lstrip()).expandtabs(4) + clean_text(row, lines=True) for row in rows)
    return re.sub(r"\n{3,}", "\n\n", "\n".join(row.rstrip() for row in cleaned)).strip("\n")


def check_lines(lines: Sequence[AgendaLine], items: Sequence[AgendaItem] = (), placed: int = 0) -> Finding | None:
    """Return why these lines can't all join an agenda that has `items`, or None. Quorate's own items don't count.

    `placed` is how many of the lines are existing or standing items.
    """
    typed = sum(not is_automatic(item) and item.state is not ItemState.NOT_TAKEN for item in items)
    total = max(len(lines), typed + len(lines) - placed) if lines else 0
    if total > MAX_ITEMS:
        facts = {"most": MAX_ITEMS, "over": total - MAX_ITEMS}
        return Finding(code="matters-too-many", met=False, facts=facts, reading="entry")
    for line in lines:
        if (error := check_words(line.title, name="matter", limit=ITEM_TITLE_LIMIT)) is not None:
            return replace(error, facts={**error.facts, "title": str(line)[:_QUOTED]})
    return None


def enter_lines(
    tx: Transaction,
    meeting: MeetingFacts,
    lines: Sequence[AgendaLine],
    *,
    late: bool,
    matches: Sequence[Match],
    reasons: Mapping[int, str],
    kept_from: Mapping[int, Collection[str]],
    decisions_line: int | None,
) -> list[AgendaItem]:
    """Return the items that were added. A line in `matches` places its item instead.

    The lines have their parts marked. `reasons` has what everyone sees of each confidential line, by its index, and
    `kept_from` who must not read it. Ratifications and chair's actions go under `decisions_line`.
    """
    if not lines:
        return []
    adopt_current_numbering(tx, meeting.meeting.id)
    items = tx.items(meeting.meeting.id)
    headings = list_line_headings(lines)
    placed = {match.line: match for match in matches if match.line is not None and not match.is_part}
    existing = {match.line: match.item.id for match in placed.values() if match.item}
    # Found first, so that no line is taken to continue another of the same agenda.
    links = {
        at: find_line_links(tx, meeting, lines[at].title, existing.get(heading, ""))
        for at, heading in enumerate(headings)
        if at not in placed
    }
    is_revised = is_revision(items, lines, existing.values())
    sets_numbers = is_revised or any(line.has_number for line in lines)
    added: list[AgendaItem] = []
    in_order: list[AgendaItem] = []
    for at, line in enumerate(lines):
        if at in placed:
            in_order.append(_place_item(tx, meeting, line, placed[at], sets_numbers=sets_numbers))
        else:
            fields = {"title": line.title, "label": line.label or None, "late": late, "is_placed": False}
            added.append(add_linked_item(tx, meeting, tx.now(), links[at], confidential=reasons.get(at), **fields))
            in_order.append(added[-1])
    pasted = [item.id for item in in_order]
    if is_revised:
        arrange_revision(tx, items, lines, pasted)
    else:
        has_labels = any(line.label for line in lines)
        moving = (item for item in in_order if has_labels or not item.label)
        arrange_lines(tx, meeting.meeting.id, [item.id for item in moving if is_listed(item)])
    under = {ident: None if at is None else pasted[at] for ident, at in zip(pasted, headings, strict=True)}
    store_pasted_headings(tx, meeting.meeting.id, under, {pasted[at] for at in _list_kept_parts(lines, placed)})
    for match in matches:
        if match.is_part and match.item and match.line is not None:
            put_under(tx, match.item, in_order[match.line])
    # After the headings are stored, so that an item does not take along a part that the paste has moved elsewhere.
    _close_items(tx, meeting, {pasted[at]: reasons[at] for at in sorted(placed.keys() & reasons.keys())})
    for at, people in kept_from.items():
        keep_from(tx, tx.item(pasted[at]) or in_order[at], people)
    if decisions_line is not None:
        choose_item_for_decisions(tx, meeting.meeting.id, pasted[decisions_line])
    return added


def _close_items(tx: Transaction, meeting: MeetingFacts, public_titles: Mapping[str, str]) -> None:
    for ident, title in public_titles.items():
        if (item := tx.item(ident)) and can_move_to_part_two(item):
            set_confidentiality(tx, meeting, item, title)


def _list_kept_parts(lines: Sequence[AgendaLine], placed: Mapping[int, Match]) -> list[int]:
    """Return the lines of the stored parts that would leave their headings although no number or choice says so."""
    is_numbered = any(line.has_number for line in lines)
    kept = []
    for at, above in enumerate(list_line_headings(lines)):
        item = placed[at].item if at in placed else None
        if item is None or not item.heading or lines[at].has_number or lines[at].is_chosen:
            continue
        if not lines[at].label:
            kept.append(at)
        elif is_numbered and above is not None and not (lines[above].label or lines[above].is_chosen):
            heading = placed[above].item if above in placed else None
            kept += [at] if heading and heading.id != item.heading else []
    return kept


def can_move_to_part_two(item: AgendaItem) -> bool:
    """The declarations never move, because they hold the interests in all the public business."""
    return item.confidential is None and item.kind is not ItemKind.DECLARATIONS


def choose_item_for_decisions(tx: Transaction, meeting: str, chosen: str) -> None:
    """Record the ID of the item under which ratifications and chair's actions go from now on, or "" for none."""
    for item in tx.items(meeting):
        if bool(item.takes_decisions) != (item.id == chosen):
            tx.update_item(item.id, takes_decisions=item.id == chosen or None)


def _place_item(
    tx: Transaction, meeting: MeetingFacts, line: AgendaLine, match: Match, *, sets_numbers: bool
) -> AgendaItem:
    """Give an item its line's number, and any wording that does not amount to renaming business."""
    item = match.item or _enter_standing(tx, meeting, match.standing)
    title = item.title if match.is_hidden else _choose_title(tx, meeting, item, line)
    # The line is remembered, so that it is withheld from the notice with the item, and suggested if pasted again.
    former = [known for known in dict.fromkeys((*item.titles, line.title)) if known and known != title]
    label = line.label if sets_numbers else item.label or line.label
    tx.update_item(item.id, title=title, label=label or None, former_titles="\n".join(former) or None)
    if item.line_titles is not None:
        tx.update_item(item.id, line_titles="\n".join(dict.fromkeys((*item.titles_in_notice, line.title))))
    if sets_numbers:
        tx.update_item(item.id, has_current_numbering=True)
    number = "" if line.label == SUB_ITEM else line.label
    tx.log(item.body, "slack:agenda:item-edited", {"item": item.id, "label": number, "title": tx.text(line.title)})
    if match.standing is Standing.MATTERS_ARISING and is_place_for_minutes(replace(item, title=title)):
        tx.update_item(item.id, renamed_at=tx.now())  # So that minutes which come later don't take its place.
    return item


def _enter_standing(tx: Transaction, meeting: MeetingFacts, name: Standing | None) -> AgendaItem:
    standing = StandingItem.MATTERS_ARISING if name is Standing.MINUTES else StandingItem(str(name))
    return enter_item(tx, meeting, tx.now(), title="", kind=ItemKind.STANDING, standing=standing.value, automatic=True)


def _choose_title(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, line: AgendaLine) -> str:
    if item.kind is not ItemKind.MATTER:
        return item.title if is_about_decision(item) else line.title
    # A notice is compared with titles exactly, so an item that it names keeps even its case.
    is_restyled = item.title != line.title and normalise_title(item.title) == normalise_title(line.title)
    return line.title if is_restyled and not is_in_notice(tx, meeting, item) else item.title


@dataclass(frozen=True, slots=True, kw_only=True)
class LastAgendaQuery:
    """`meeting` is the one being prepared. If it has yet to be called, give `body`."""

    act: Act
    meeting: str = ""
    body: str = ""


def find_last_agenda(tx: Transaction, query: LastAgendaQuery) -> tuple[AgendaLine, ...]:
    """Return Part I of the latest earlier agenda, if the reader may see it. A line for the minutes has no title.

    Business that Quorate added, or that was added at the meeting or in its write-up, is left out.
    """
    meeting = tx.meeting(query.meeting) if query.meeting else None
    body, before = (meeting.body, meeting.held_at) if meeting else (query.body, tx.now())
    earlier = [other for other in tx.meetings(body) if other.held_at < before]
    for other in reversed(earlier[-_LOOKED_THROUGH:]):
        lines = _list_lines(tx, other.id)
        facts = load_meeting(tx, other.id, lock=False) if lines else None
        if facts is not None and can_see(Shown.AGENDA, roles_at(tx, facts, query.act.person)):
            return lines
    return ()


def find_last_title_for_decisions(tx: Transaction, meeting: Meeting) -> str:
    """Return the title of the open item that took ratifications and chair's actions at a recent meeting, or ""."""
    earlier = [other for other in tx.meetings(meeting.body) if other.held_at < meeting.held_at]
    items = (item for other in reversed(earlier[-_LOOKED_THROUGH:]) for item in tx.items(other.id))
    return next((item.title for item in items if item.takes_decisions and item.confidential is None), "")


def _list_lines(tx: Transaction, meeting: str) -> tuple[AgendaLine, ...]:
    sitting = tx.sitting(meeting)
    began_at = sitting.began_at if sitting else None
    items = tx.items(meeting)
    labels, numbers = label_items(items), [item.label for item in items]
    headings = {ident: label.heading for ident, label in labels.items()}
    copied = [item for item in items if _is_reusable(item) and (began_at is None or item.proposed_at <= began_at)]
    places = {item.id: item.place for item in copied}

    def rank(item: AgendaItem) -> list[int]:
        """Each part follows its heading, because only that shows whose a bullet or a letter is."""
        return [places[ident] for ident in (*reversed(list_headings(item.id, headings)), item.id) if ident in places]

    lines = []
    is_numbered = False
    for item in sorted(copied, key=rank):
        heading = item.heading or headings[item.id]
        is_stray = heading is not None and heading not in places and is_relative(item.label, numbers)
        label = "" if is_stray else item.label or ""
        if is_numbered and not label and item.kind is ItemKind.MATTER:
            label = labels[item.id].alone  # It has one only if that agenda showed one.
        is_numbered = is_numbered or bool(label and not is_relative(label, numbers))
        line = AgendaLine(label, "" if item.kind is ItemKind.MINUTES else item.title)
        if label == SUB_ITEM:
            # A bullet would take the lettered parts beside it as its own.
            siblings = (other for other in copied if other.heading == heading and other.place > item.place)
            is_note = any(other.label != SUB_ITEM and is_relative(other.label, numbers) for other in siblings)
            depth = len(rank(item)) - 1
            line = replace(line, indent=depth) if is_note else replace(line, bullet=SUB_ITEM, indent=max(depth - 1, 0))
        lines.append(line)
    return tuple(lines)


def _is_reusable(item: AgendaItem) -> bool:
    if not is_listed(item) or item.confidential is not None or is_other_business(item):
        return False
    if item.kind is ItemKind.MATTER:
        return item.label not in (None, SUB_ITEM) or not is_automatic(item)
    if item.kind is ItemKind.MINUTES:
        return bool(item.label or item.title)
    return bool(item.title) and not item.decision


def resume_matter(tx: Transaction, item: AgendaItem, earlier: AgendaItem | Decision) -> None:
    """Give an item the confidentiality of the business that it is about to join, and any unfinished motion."""
    meeting = load_meeting(tx, item.meeting)
    if meeting is None or earlier.matter == item.matter or not lies_ahead(item):
        return
    unfinished = find_namesake(tx, meeting, lambda other: other.matter == earlier.matter)
    if unfinished is None:
        reason = None if is_open_by_choice(tx, item) else earlier.confidential
    else:
        reason = get_carried_confidentiality(unfinished, item.meeting)
        if not item.decision:
            tx.update_item(item.id, decision=last_tried(tx, unfinished))
    if item.confidential is None and reason:
        set_confidentiality(tx, meeting, item, reason)
