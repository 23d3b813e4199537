"""Minute each declared interest: who declared it, its type and nature, and the ruling."""

from collections.abc import Iterable, Sequence
from itertools import dropwhile

from bot.documents.model import Para
from bot.documents.model.paper import Part
from bot.rules.facts.record import Ruling
from bot.rules.parsing.agendas import speaks_of_interests
from bot.rules.terms.interests import NOT_DESCRIBED
from bot.services.agenda.declarations import asks_at_meetings
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.matters.interests import get_interest_id
from bot.services.results.how_reached import SetAside
from bot.text import Words, body_words, own
from bot.views.components.labels import name_directors
from bot.views.decisions.interests import NATURE, after_close
from bot.views.meetings.items import cite_item, cite_positions
from bot.views.papers.layout import runs
from bot.views.papers.minute_parts import is_own_chair, list_moments, name_member, name_person, sort_as_taken
from storage.facts import Conflict, InError, ItemConflict, ItemKind, ItemState, SittingState

type Entry = Conflict | ItemConflict


def list_declarations(part_one: Sequence[tuple[int, ItemBrief]], brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the text of the declarations item. Of interests in Part II, it has only those declared openly.

    It says that there were no interests, or no others, only if the item was taken and nothing else may say otherwise.
    """
    parts = [part for number, item in part_one for part in describe_interests(number, item, brief, words)]
    scope = "part-one" if len(part_one) < len(brief.agenda) else "all"
    lines = [line for number, item in brief.part_two for line in _describe_open_interests(number, item, brief, words)]
    if parts:
        parts.insert(0, Para(runs=runs(words.say("minute-interests-scope", scope="all" if lines else scope), words)))
    sentences = []
    is_complete = not _may_have_other_interests(brief)
    declarations = (item.item for _, item in part_one if item.item.kind is ItemKind.DECLARATIONS)
    if is_complete and any(item.state is ItemState.DONE for item in declarations):
        sentences.append(words.say("minute-no-other-interests" if parts else "minute-no-interests", scope=scope))
    elif is_complete and not (parts or lines) and brief.sitting.state is SittingState.CLOSED:
        sentences += [words.say("item-became-not-taken")] if _ended_before_declarations(brief) else []
        sentences.append(words.say("minute-no-declarations-recorded", scope=scope))
    lines += [" ".join(sentences)] if sentences else []
    return [*parts, *(Para(runs=runs(line, words)) for line in dict.fromkeys(lines))]


def is_unused_addition(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether these are declarations that Quorate added to an agenda, and that nothing shows were invited.

    Unless the terms require them at every meeting, the minutes leave them out, and give each interest under its item.
    """
    entry = item.item
    if entry.kind is not ItemKind.DECLARATIONS or entry.title or brief.labels[entry.id].is_numbered:
        return False
    under = {*(action.item for action in brief.actions), *(view.item for view in brief.around.views)}
    under |= {other.item.heading or "" for other in brief.items}
    is_used = entry.state is not ItemState.ACCEPTED or bool(entry.note or item.put) or entry.id in under
    return not (is_used or asks_at_meetings(brief.terms))


def _list_open_interests(item: ItemBrief, brief: MeetingBrief) -> list[Entry]:
    """Return the last entry of each interest in a confidential item that was declared in open session."""
    latest = (entries[-1] for entries in _group_entries(item) if not _find_source(entries[0], item, brief))
    declared = (entry for entry in latest if get_interest_id(entry) in brief.minuted.open_interests)
    return [entry for entry in declared if entry.in_error is not InError.AGREED]


def _describe_open_interests(number: int, item: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Give neither the type nor the nature. An item with no number would be cited by its title, so it is not cited."""
    if not (entries := _list_open_interests(item, brief)):
        return []
    who = _list_people(entries, brief, words)
    if not brief.label(number).is_numbered:
        return [words.say("minute-open-interest.unnumbered", who=who)]
    return [words.say("minute-open-interest", who=who, item=cite_positions([number], brief, words))]


def recall_open_interests(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Return Part I's sentences under a confidential item. They say who stayed or left, but nothing of its business."""
    by_ruling: dict[Ruling | None, list[Entry]] = {}
    for entry in _list_open_interests(item, brief):
        by_ruling.setdefault(entry.ruling if _is_as_happened(entry, item, brief) else None, []).append(entry)
    sentences = []
    for ruling, entries in by_ruling.items():
        declared = words.say("minute-open-interest.recalled", who=_list_people(entries, brief, words))
        if ruling is None:
            sentences.append(words.say("full-stop", sentence=declared))
        else:
            sentences.append(words.say("minute-happened.joined", declared=declared, ruling=ruling.value))
    return sentences


def _may_have_other_interests(brief: MeetingBrief) -> bool:
    """Return whether Part I may have an interest that the declarations don't list.

    It may be in the notes on the declarations, in an item that was left off, or from an earlier vote or meeting.
    Notes can hold one unless the meeting answered that there were none, and they don't speak of any.
    """
    items = [item for _, item in brief.part_one]
    declarations = {item.item.id for item in items if item.item.kind is ItemKind.DECLARATIONS}
    notes = "".join(item.item.note for item in items if declarations & {item.item.id, item.item.heading})
    if notes and (not brief.minuted.is_none_declared or speaks_of_interests(notes)):
        return True
    if any(item.interests for item in brief.left_off if item.confidential is None):
        return True
    for item in items:
        seats = {*_list_barred(item), *item.reached.list_seats(SetAside.INTEREST)}
        if seats - {entry.seat for entry in item.interests}:
            return True
    return False


def _list_barred(item: ItemBrief) -> tuple[str, ...]:
    return (*item.recused, *(item.answer.vote.recused if item.answer and item.answer.vote else ()))


def _find_cited_source(entries: Sequence[Entry], item: ItemBrief, brief: MeetingBrief) -> str:
    """Return the ID of the heading or part whose interest and rulings these entries only repeat, or ""."""
    source = _find_source(entries[0], item, brief)
    if source is None or any(_find_source(entry, item, brief) is None for entry in entries):
        return ""
    is_readable = source.confidential is None or (item.confidential is not None and not source.is_withheld)
    return source.item.id if is_readable and source.item.id in brief.labels else ""


def _find_source(entry: Entry, item: ItemBrief, brief: MeetingBrief) -> ItemBrief | None:
    """Return the heading or part from which an entry has its interest and ruling, if there is one."""
    source = entry.part if isinstance(entry, Conflict) and entry.part else item.item.heading
    for other in brief.items:
        rulings = ((get_interest_id(own), own.ruling) for own in other.declared)
        if other.item.id == source and (get_interest_id(entry), entry.ruling) in rulings:
            return other
    return None


def _ended_before_declarations(brief: MeetingBrief) -> bool:
    """Return whether items follow the declarations on the agenda, and none of them was reached."""
    items = (item for _, item in brief.agenda)
    later = list(dropwhile(lambda item: item.item.kind is not ItemKind.DECLARATIONS, items))[1:]
    return bool(later) and all(item.item.state is ItemState.ACCEPTED and not item.put for item in later)


def describe_interests(number: int, item: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return a paragraph for each interest in an item, unless it is set out under a heading or part.

    Members who declared the same interest, and then did the same, share a paragraph.
    """
    alike: dict[object, list[Sequence[Entry]]] = {}
    for entries in _group_entries(item):
        if not _find_cited_source(entries, item, brief):
            first, is_plain = entries[0], _is_plain(entries, item, brief, words)
            alike.setdefault((first.kind, first.nature, first.ruling) if is_plain else first.id, []).append(entries)
    return [Para(runs=runs(_describe(number, shared, item, brief, words), words)) for shared in alike.values()]


def _list_people(entries: Iterable[Entry], brief: MeetingBrief, words: Words) -> str:
    return words.listing(dict.fromkeys(name_person(entry.declared_by, brief, words) for entry in entries))


def _is_plain(entries: Sequence[Entry], item: ItemBrief, brief: MeetingBrief, words: Words) -> bool:
    """Return whether all that is recorded is the member's own declaration, and what they then did."""
    first = entries[0]
    if first.raised_by or first.ruling is None:
        return False
    happened = words.say("minute-happened", who=name_person(first.declared_by, brief, words), ruling=first.ruling.value)
    return [_describe_ruling(entry, item, brief, words) for entry in entries] == [happened]


def has_own_interests(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether an item has an interest or ruling that does not only repeat its heading's."""
    return not all(_find_cited_source(entries, item, brief) for entries in _group_entries(item))


def recall_interests(item: ItemBrief, declared_at: int | None, brief: MeetingBrief, words: Words) -> list[str]:
    """Return the sentences, minuted under an item, that say who had an interest in it or was recused.

    `declared_at` is the number of the agenda item that gives the details, if there is one.
    """
    interests = _group_entries(item)
    declarations = "" if declared_at is None else dict(brief.agenda)[declared_at].item.id
    late = [entries for entries in interests if _is_after_the_vote(entries, item)]
    sentences = [_describe_late(entries[0], item, brief, words) for entries in late]
    alike: dict[tuple[str, str, str, str], list[Entry]] = {}
    for entries in interests:
        last, source = entries[-1], declarations or _find_cited_source(entries, item, brief)
        if source and last.in_error is not InError.AGREED and entries not in late:
            is_shared = _is_as_happened(last, item, brief)
            key = "minute-happened.recalled" if is_shared else "minute-interest-recalled"
            ruling = last.ruling.value if last.ruling else "none"
            alike.setdefault((key, ruling, source, "" if is_shared else last.id), []).append(last)
    sentences += [
        words.say(key, who=_list_people(shared, brief, words), ruling=ruling, item=cite_item(source, brief, words))
        for (key, ruling, source, _), shared in alike.items()
    ]
    sentences += [
        words.say("minute-interest-after-earlier-vote", who=name_person(entries[-1].declared_by, brief, words))
        for entries in interests
        if entries[-1].declared_by in item.voted_undeclared and entries[-1].in_error is not InError.AGREED
    ]
    # A ruling on an earlier occasion of the same matter can bar someone who has no entry here.
    barred = _list_barred(item)
    listed = {entry.seat for entries in interests for entry in entries if entry.ruling and entry.ruling.recuses}
    if names := [name_member(seat, brief, words) for seat in dict.fromkeys(barred) if seat not in listed]:
        sentences.append(words.say("full-stop", sentence=words.say("item-recused", seats=words.listing(names))))
    return list(dict.fromkeys(sentences))


def describe_returns(item: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Say who came back after leaving the room for an item, and who did not, as far as the attendance shows."""
    entries = (entries[-1] for entries in _group_entries(item) if not _is_after_the_vote(entries, item))
    withdrawn = (entry for entry in entries if entry.ruling is Ruling.WITHDRAW and entry.in_error is not InError.AGREED)
    people = dict.fromkeys(entry.declared_by for entry in withdrawn if _is_as_happened(entry, item, brief))
    names = [name_person(who, brief, words) for who in people if _was_back_after(item, who, brief)]
    gone = [name_person(who, brief, words) for who in people if _had_left_for_good(item, who, brief)]
    groups = (("minute-returned", names), ("minute-not-returned", gone))
    return [words.say(key, who=words.listing(group)) for key, group in groups if group]


def _had_left_for_good(item: ItemBrief, who: str, brief: MeetingBrief) -> bool:
    """Return whether someone was marked as having left the meeting before an item was decided."""
    numbers = {number for number, entry in brief.agenda if entry.item.id == item.item.id}
    moments, stays = list_moments(brief), [stay for stay in brief.attendance.stays if stay.person == who]
    ended = max((moment.at for moment in moments if moment.number in numbers), default=None)
    if ended is None or not stays or moments != sorted(moments):
        return False
    return all(stay.until is not None and stay.until < ended for stay in stays)


def _was_back_after(item: ItemBrief, who: str, brief: MeetingBrief) -> bool:
    """Part I says nothing that depends on Part II, where the member may have had another interest."""
    moments, stays = list_moments(brief), [stay for stay in brief.attendance.stays if stay.person == who]
    taken = sort_as_taken(brief.agenda, brief)
    for number, later in list(dropwhile(lambda pair: pair[1].item.id != item.item.id, taken))[1:]:
        is_hidden = later.is_withheld or (later.confidential is not None and item.confidential is None)
        is_barred = any(stay.seat in _list_barred(later) for stay in stays)
        if is_hidden or is_barred or any(entry.declared_by == who for entry in later.interests):
            return False
        times = [moment.at for moment in moments if moment.number == number]
        if times and later.item.kind is not ItemKind.DECLARATIONS and later.item.id != item.item.heading:
            return any(stay.covers(times[0]) for stay in stays)
    return False


def _find_recording(entry: Entry, item: ItemBrief, brief: MeetingBrief) -> str | None:
    """Return the ID of the item under which an entry's ruling was entered as what happened, if it was."""
    return brief.minuted.what_happened.get((item.item.matter, entry.declared_by, entry.ruling or ""))


def _is_as_happened(entry: Entry, item: ItemBrief, brief: MeetingBrief) -> bool:
    if _find_recording(entry, item, brief) == item.item.id:
        return True
    source = _find_source(entry, item, brief)
    return source is not None and source is not item and _is_as_happened(entry, source, brief)


def _is_after_the_vote(entries: Sequence[Entry], item: ItemBrief) -> bool:
    """Return whether an interest was declared after every motion under the item had closed, so changed no count."""
    closed = [put.decision.closed_at for put in item.put if put.outcome is not None and put.decision.closed_at]
    interest = get_interest_id(entries[0])  # A correction can add an entry with an earlier time.
    declared_at = min(entry.declared_at for entry in item.interests if get_interest_id(entry) == interest)
    return bool(closed) and declared_at > max(closed) and entries[-1].in_error is not InError.AGREED


def _describe_late(entry: Entry, item: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    if (item.item.id, entry.declared_by) in brief.minuted.interests_to_confirm:
        return words.say("minute-interest-to-confirm", who=name_person(entry.declared_by, brief, words))
    took_part = any(entry.declared_by in put.took_part for put in item.put if put.outcome is not None)
    key = "minute-interest-after-vote.voted" if took_part else "minute-interest-after-vote"
    return words.say(key, who=name_person(entry.declared_by, brief, words))


def _group_entries(item: ItemBrief) -> list[list[Entry]]:
    """Return, for each interest, one entry per ruling in the order they were given, or else its unruled entry.

    An interest is copied from the item to each motion that is put under it, so it usually has several entries.
    """
    groups: dict[str, list[Entry]] = {}
    for entry in sorted(
        item.interests, key=lambda entry: (entry.ruling is not None, entry.ruled_at or entry.declared_at)
    ):
        group = groups.setdefault(get_interest_id(entry), [])
        if not group or group[-1].ruling is None:
            group[:] = [entry]
        elif (group[-1].ruling, group[-1].in_error) != (entry.ruling, entry.in_error):
            group.append(entry)
    return sorted(groups.values(), key=lambda group: group[0].declared_at)


def describe_nature(nature: str, words: Words) -> str:
    """Return the nature of an interest without its full stop, or "details withheld" if it is empty.

    It is empty in the brief if the readers may not see it.
    """
    if nature == NOT_DESCRIBED:
        return words.say("minute-details-not-recorded")
    return own(nature, NATURE).removesuffix(".") or words.say("minute-details-withheld")


def _quote_nature(nature: str, words: Words) -> str:
    """Someone's own words may be a whole sentence, or in the first person, so a sentence of ours quotes them."""
    described = describe_nature(nature, words)
    return described if nature in ("", NOT_DESCRIBED) else words.say("quoted", text=described)


def _describe(
    number: int, shared: Sequence[Sequence[Entry]], item: ItemBrief, brief: MeetingBrief, words: Words
) -> str:
    """`shared` has the entries of each member who had this interest."""
    entries, first = shared[0], shared[0][0]
    who = _list_people((each[0] for each in shared), brief, words)
    facts = {"who": who, "nature": _quote_nature(first.nature, words)}
    facts["item"] = cite_positions([number], brief, words)
    if first.raised_by:
        by = _name_ruler(first.raised_by, brief, words)
        opening = words.say("minute-asked-to-abstain", by=by, **facts)
    else:
        details = "none" if first.nature == NOT_DESCRIBED else "given"
        key = "minute-interest-earlier" if _was_declared_elsewhere(entries[-1], item, brief) else "minute-interest"
        opening = words.say(key, kind=first.kind, details=details, **facts)
    if first.ruling is not None and _is_plain(entries, item, brief, words):
        return words.say("minute-happened.joined", declared=opening.removesuffix("."), ruling=first.ruling.value)
    return " ".join([opening, *(_describe_ruling(entry, item, brief, words) for entry in entries)])


def _was_declared_elsewhere(entry: Entry, item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether an interest was carried over with its matter, and was not entered again for this meeting."""
    if _is_as_happened(entry, item, brief):
        return False
    return all(other.id != get_interest_id(entry) for listed in brief.items for other in listed.interests)


def _describe_ruling(entry: Entry, item: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    if entry.ruling is None:
        return words.say("minute-no-ruling")
    who, by = name_person(entry.declared_by, brief, words), _name_ruler(entry.ruled_by or "", brief, words)
    if entry.in_error is InError.AGREED:
        return words.say(
            "minute-in-error.own" if entry.ruled_by == entry.declared_by else "minute-in-error", by=by, who=who
        )
    if brief.terms.is_left_to_directors(entry.seat):
        is_reported = entry.ruled_by == entry.declared_by or bool(_find_recording(entry, item, brief))
        by = name_directors("" if is_reported else by, words)
        if is_reported and not entry.ruling.recuses:  # A director can stand back unasked, but not take part unasked.
            return words.say("minute-ruling", by=by, who=who, ruling=entry.ruling.value, **body_words(brief.terms))
    if _is_as_happened(entry, item, brief):
        return words.say("minute-happened", who=who, ruling=entry.ruling.value)
    motions = (put.decision for put in item.put if isinstance(entry, Conflict) and put.decision.id == entry.decision)
    closed = next((motion.closed_at for motion in motions), brief.sitting.closed_at)
    if after_close(entry, closed):
        return words.say("minute-late-ruling", by=by, who=who, counted="no" if entry.ruling.recuses else "yes")
    if _find_recording(entry, item, brief):
        return words.say("minute-happened.earlier", who=who, ruling=entry.ruling.value)
    if entry.ruled_by == entry.declared_by:
        return words.say("minute-own-ruling", who=who, ruling=entry.ruling.value)
    return words.say("minute-ruling", by=by, who=who, ruling=entry.ruling.value, **body_words(brief.terms))


def _name_ruler(who: str, brief: MeetingBrief, words: Words) -> str:
    if not who or is_own_chair(who, brief):
        return words.say("minute-the-chair", **body_words(brief.terms))
    return name_person(who, brief, words)
