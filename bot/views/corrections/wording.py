"""Describe corrections, their effects and members' objections in sentences."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from itertools import chain

from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Choice, Ruling
from bot.rules.parsing.text import get_full_title
from bot.services.briefs.meeting import MeetingBrief
from bot.services.corrections.options import Objection
from bot.services.corrections.screen import Correcting, CorrectionSet
from bot.services.matters.headings import add_related
from bot.services.participants.attendance import ARRIVED, Stay
from bot.text import Words
from bot.text.marks import own, own_lines, person, strong
from bot.text.naming import body_words, holder_of
from bot.views.decisions.interests import describe_interest_notes
from bot.views.meetings.forms import describe_support
from bot.views.meetings.items import add_letter, add_number, cite_items, item_title
from bot.views.papers.minute_parts import list_moments
from storage.facts import ItemKind, PresenceState
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    Change,
    DepartureChange,
    Effect,
    HowDecided,
    InterestChange,
    ItemChange,
    OrderChange,
    ProxyChange,
    RecordedChange,
    ResultChange,
    SeatVote,
    Standing,
    SupportChange,
    VotesChange,
    WordingChange,
)

MAX_TITLE, MAX_NAME, MAX_WORDS, MAX_QUOTED, MAX_LISTED = 80, 100, 300, 1500, 10


def get_correcting(brief: MeetingBrief) -> Correcting:
    if brief.correcting is None:
        raise LookupError(brief.meeting.id)
    return brief.correcting


def name_decision(brief: MeetingBrief, ident: str, words: Words) -> str:
    decisions = get_correcting(brief).decisions
    ref, title = decisions.get(ident, ("", ""))
    if not title:
        return words.say("correct-confidential", ref=ref)
    openings = [get_full_title(other)[:MAX_TITLE] for _, other in decisions.values()]
    name = words.called(own(title, MAX_WORDS))
    is_shared = name != ref and openings.count(get_full_title(title)[:MAX_TITLE]) > 1
    return f"{ref} · {name}" if is_shared else name


def name_answer(brief: MeetingBrief, ident: str, number: int, words: Words) -> str:
    """Name a decision, with the number of one answer if the meeting answered its ratification more than once."""
    title = name_decision(brief, ident, words)
    return words.say("correct-which-answer", title=title, number=number) if number else title


def name_item(brief: MeetingBrief, ident: str, words: Words) -> str:
    """Return an item's number and title."""
    item = next(item for item in brief.items if item.item.id == ident)
    is_hidden = ident in get_correcting(brief).hidden
    title = words.say("correct-confidential", ref="").strip() if is_hidden else item_title(item, words)
    return add_number(add_letter(title, item, brief, words), item, brief, is_alone=True)


def name_person(brief: MeetingBrief, who: str) -> str:
    """A guest may be only a name."""
    return own(brief.names.get(who, ""), MAX_NAME) or (
        person(who) if who.isalnum() and who.isupper() else own(who, MAX_NAME)
    )


def _cite(brief: MeetingBrief, items: Iterable[str], words: Words) -> dict[str, object]:
    chosen = set(items)
    listed = [item for item in brief.labels if item in chosen]
    return {"count": len(listed), "items": cite_items(listed, brief, words)}


def describe_change(brief: MeetingBrief, change: Change | None, words: Words) -> list[str]:
    words = words.naming(brief.held)
    match change:
        case AttendanceChange():
            return [_describe_attendance(brief, change, words)]
        case ChairChange():
            who = _name_chair(brief, change, words)
            return [words.say("correct-chaired", who=who, **_cite(brief, change.items, words))]
        case InterestChange():
            return _describe_interest(brief, change, words)
        case ResultChange() | VotesChange():
            return _describe_result(brief, change, words)
        case WordingChange():
            cost = words.say("correct-cost-is", cost=words.money(change.amount_pence)) if change.amount_pence else ""
            cost = words.say("cost-not-stated") if change.lacks_cost else cost
            text = words.say("correct-wording-is", text=own_lines(change.text, MAX_QUOTED))
            return [strong(own(change.title, MAX_TITLE)), text, *filter(None, [cost])]
        case SupportChange():
            support = describe_support([who and name_person(brief, who) for who in change.people], words)
            return [strong(name_decision(brief, change.decision, words)), support or words.say("correct-no-support")]
        case RecordedChange():
            said = words.say("correct-was-recorded" if change.is_recorded else "correct-was-not-recorded")
            return [strong(name_decision(brief, change.decision, words)), said]
        case ItemChange() | OrderChange():
            return [strong(name_item(brief, change.item, words)), _describe_item(brief, change, words)]
        case ProxyChange() | DepartureChange():
            return _describe_members(brief, change, words)
    return [words.say("correct-hidden")]


def _describe_members(brief: MeetingBrief, change: ProxyChange | DepartureChange, words: Words) -> list[str]:
    if isinstance(change, ProxyChange):
        return [words.say("correct-proxy", who=name_person(brief, change.person), **_cite(brief, change.items, words))]
    left = [words.say("correct-departed", who=name_person(brief, row.person)) for row in change.departures]
    return left + [words.say("correct-not-departed", who=name_person(brief, who)) for who in change.returned]


def announce_change(brief: MeetingBrief, change: Change | None, words: Words) -> list[str]:
    """Describe a correction to everyone who has the minutes. It may be emailed, so it has no one's vote or interest."""
    if isinstance(change, InterestChange):
        return [strong(name_item(brief, change.item, words)), words.say("redraft-interest-corrected")]
    if isinstance(change, ResultChange | VotesChange):
        decisions = [change.decision] if isinstance(change, ResultChange) else [vote.decision for vote in change.votes]
        names = [strong(name_decision(brief, decision, words)) for decision in dict.fromkeys(decisions)]
        return [*names, words.say("redraft-votes-corrected")]
    return describe_change(brief, change, words)


def map_pending_attendance(brief: MeetingBrief, item: str = "") -> dict[tuple[str, str], bool]:
    """Return whether each (seat, person) was present, according to the corrections that have yet to take effect.

    With an `item`, anyone who is said to have missed it was not.
    """
    correcting = get_correcting(brief)
    sets = correcting.waiting, correcting.drafts
    changes = (
        row.change for pending in sets for row in pending.corrections if isinstance(row.change, AttendanceChange)
    )
    present = {(row.seat, row.person): row.state in ARRIVED and item not in row.missed for row in changes}
    return {line: True for pending in sets for line in pending.preview.put_back} | present


def _name_chair(brief: MeetingBrief, change: ChairChange, words: Words) -> str:
    moments = _list_item_times(brief, change.items)
    stays = [stay for stay in brief.attendance.stays if stay.seat == change.seat]
    return _name_occupant(
        brief, change.seat, [stay for stay in stays if any(map(stay.covers, moments))] or stays, words
    )


def _name_voter(brief: MeetingBrief, vote: SeatVote, words: Words) -> str:
    motions = (put.decision for entry in brief.items for put in entry.put if put.decision.id == vote.decision)
    ratifications = [entry.item.id for entry in brief.items if entry.item.decision == vote.decision]
    moments = [motion.closed_at or motion.opened_at for motion in motions] or _list_item_times(brief, ratifications)
    stays = [stay for stay in brief.attendance.stays if stay.seat == vote.seat and any(map(stay.covers, moments))]
    items = (entry.item.id for entry in brief.items for put in entry.put if put.decision.id == vote.decision)
    return _name_occupant(brief, vote.seat, stays, words, next(chain(items, ratifications), ""))


def _list_item_times(brief: MeetingBrief, items: Sequence[str]) -> list[datetime]:
    numbers = {number for number, entry in brief.agenda if entry.item.id in items}
    return [moment.at for moment in list_moments(brief) if moment.number in numbers]


def _name_occupant(brief: MeetingBrief, seat: str, stays: Sequence[Stay], words: Words, item: str = "") -> str:
    """Name who was in a seat for those stays, after any pending corrections: its member, a deputy, or each in turn."""
    present = {(stay.seat, stay.person): True for stay in stays} | map_pending_attendance(brief, item)
    present |= _map_pending_rulings(brief, seat, {stay.person for stay in stays}, item)
    member, own_words = holder_of(brief.terms, seat, words), body_words(brief.terms)
    names = [
        member
        if who == brief.holders.get(seat)
        else words.say("correct-deputy-for", who=name_person(brief, who), member=member, **own_words)
        for (place, who), is_present in present.items()
        if is_present and place == seat
    ]
    return words.listing(names or [member], of_choices=True)


def _map_pending_rulings(brief: MeetingBrief, seat: str, seated: set[str], item: str) -> dict[tuple[str, str], bool]:
    """Return whether each person has a seat on an item, if a pending ruling passes it to or from a deputy."""
    correcting, member = get_correcting(brief), brief.holders.get(seat)
    sets = correcting.waiting, correcting.drafts
    changes = (row.change for pending in sets for row in pending.corrections)
    rulings = {row.item: row.ruling for row in changes if isinstance(row, InterestChange) and row.person == member}
    gaining = {who for pending in sets for place, who in pending.preview.put_back if place == seat}
    if not (item and rulings and gaining):
        return {}
    items, occupants = [entry.item for entry in brief.items], seated
    for ruled, ruling in rulings.items():
        if item in add_related(items, [ruled]):
            occupants = {who for who in gaining if (who != member) is (ruling is Ruling.SEND_ALTERNATE)} or seated
    return {(seat, who): who in occupants for who in sorted(seated | gaining)} if occupants else {}


def _describe_item(brief: MeetingBrief, change: ItemChange | OrderChange, words: Words) -> str:
    if isinstance(change, ItemChange):
        outcome = words.say(f"correct-item-was-{change.state}")
        is_named = any(entry.item.id == change.item and entry.item.authority_seat for entry in brief.items)
        return f"{outcome} {words.say('correct-item-no-authority')}" if is_named else outcome
    return words.say("correct-taken", **_cite(brief, [change.after], words))


def _describe_attendance(brief: MeetingBrief, change: AttendanceChange, words: Words) -> str:
    who = name_person(brief, change.person)
    # A deputy who has a seat of their own may still have been there in that role.
    has_own_seat = change.person in brief.holders.values()
    is_second_role = has_own_seat and brief.holders.get(change.seat) not in (None, change.person)
    if change.state is PresenceState.ACTING or (is_second_role and change.state not in ARRIVED):
        member = holder_of(brief.terms, change.seat, words)
        who = words.say("correct-deputy-for", who=who, member=member, **body_words(brief.terms))
    if change.state not in ARRIVED:
        return words.say(f"correct-was-{change.state}", who=who)
    missed = _cite(brief, change.missed, words)
    if change.state is PresenceState.ACTING:
        cover = words.say("correct-deputised", who=who, member=holder_of(brief.terms, change.seat, words), **missed)
        return f"{cover} {words.say('correct-cover-ended')}" if change.has_left else cover
    return words.say("correct-was-present-then-left" if change.has_left else "correct-was-present", who=who, **missed)


def _describe_interest(brief: MeetingBrief, change: InterestChange, words: Words) -> list[str]:
    who = name_person(brief, change.person)
    said = words.say(f"correct-declared-{change.ruling or 'none'}", who=who, **body_words(brief.terms))
    return [strong(name_item(brief, change.item, words)), said]


def _is_to_ratify(brief: MeetingBrief, decision: str) -> bool:
    return any(entry.item.kind is ItemKind.RATIFICATION and entry.item.decision == decision for entry in brief.items)


def _describe_result(brief: MeetingBrief, change: ResultChange | VotesChange, words: Words) -> list[str]:
    if isinstance(change, ResultChange) and (change.how is not HowDecided.COUNTED or change.numbers):
        counts = dict(zip(("for", "against", "abstain"), change.numbers or (0, 0, 0), strict=True))
        key = f"correct-answer-{change.how}" if _is_to_ratify(brief, change.decision) else f"correct-was-{change.how}"
        said = words.say("figures-votes", **counts) if change.numbers else words.say(key)
        return [strong(name_decision(brief, change.decision, words)), said]
    decisions, lines = list(dict.fromkeys((vote.decision, vote.answer) for vote in change.votes)), []
    for decision, answer in decisions[:MAX_LISTED]:
        votes = [vote for vote in change.votes if (vote.decision, vote.answer) == (decision, answer)]
        lines += [strong(name_answer(brief, decision, answer, words)), *_list_sides(brief, votes, words)]
    if isinstance(change, ResultChange) and change.casting is not None:
        lines.append(words.say("correct-casting-entered", choice=change.casting.value))
    more = len(decisions) - MAX_LISTED
    return [*lines, words.say("correct-more-votes", count=more)] if more > 0 else lines


def _list_sides(brief: MeetingBrief, votes: Sequence[SeatVote], words: Words) -> Iterable[str]:
    for choice in (*Choice, None):
        if names := [_name_voter(brief, vote, words) for vote in votes if vote.choice is choice]:
            yield words.say("colon", label=words.say(f"correct-side-{choice or 'none'}"), said=words.listing(names))


def _describe_put_back(brief: MeetingBrief, seat: str, person: str, words: Words) -> str:
    who = name_person(brief, person)
    if person == brief.holders.get(seat):
        return words.say("correct-member-put-back", who=who)
    rulings = ((conflict.seat, conflict.ruling) for entry in brief.items for conflict in entry.declared)
    key = "correct-deputy-put-back.ruled" if (seat, Ruling.SEND_ALTERNATE) in rulings else "correct-deputy-put-back"
    return words.say(key, who=who, member=holder_of(brief.terms, seat, words.naming(brief.held)))


def describe_effects(brief: MeetingBrief, corrections: CorrectionSet, words: Words) -> list[list[str]]:
    """Return the lines for each result that would change, and then those for everything else."""
    preview = corrections.preview
    changed = [effect for effect in preview.effects if effect.changes_result or effect.earlier_text is not None]
    recounted = sum(effect.before != effect.after for effect in preview.effects if effect not in changed)
    earlier = {item.minutes_of.id: item.minutes_of for item in brief.items if item.minutes_of}
    approvals = [
        words.say(
            "correct-approval-stands" if effect.is_quorate else "correct-approval-void",
            day=words.date(earlier[effect.minutes].held_at, earlier[effect.minutes].zone),
        )
        for effect in preview.approvals
        if effect.minutes in earlier
    ]
    rest = [
        *(_describe_put_back(brief, seat, person, words) for seat, person in preview.put_back),
        *approvals,
        "" if changed or approvals else words.say("correct-no-result-changes"),
        words.say("correct-others-recounted" if changed else "correct-recounted", count=recounted) if recounted else "",
        words.say("correct-later", count=len(preview.later), refs=words.listing(preview.later))
        if preview.later
        else "",
    ]
    changes = (row.change for row in corrections.corrections)
    texts = {change.decision: change.text for change in changes if isinstance(change, WordingChange)}
    notes = brief.interest_notes if corrections is get_correcting(brief).waiting else {}
    paragraphs = [
        _describe_effect(brief, effect, texts.get(effect.decision), words)
        + describe_interest_notes(notes, effect.decision, words)
        for effect in changed
    ]
    return [*paragraphs, [line for line in rest if line]] if any(rest) else paragraphs


def _describe_effect(brief: MeetingBrief, effect: Effect, new_text: str | None, words: Words) -> list[str]:
    title = strong(name_decision(brief, effect.decision, words))
    if effect.is_secret:
        return [title, words.say("correct-secret")]
    is_to_ratify = _is_to_ratify(brief, effect.decision)
    is_unconfirmed = effect.decision in get_correcting(brief).unconfirmed
    was = _describe_standing(effect.before, words, is_to_ratify=is_to_ratify, is_unconfirmed=is_unconfirmed)
    now = _describe_standing(effect.after, words, is_to_ratify=is_to_ratify, is_unconfirmed=is_unconfirmed)
    earlier = []
    if effect.earlier_text and effect.earlier_text != new_text:
        earlier.append(words.say("correct-wording-was", text=own(effect.earlier_text, MAX_WORDS)))
    if was == now:
        return [title, words.say("correct-same-result", result=now), *earlier]
    problem = effect.after.outcome.count_problem if effect.after.outcome else None
    why = [words.finding(problem, brief.terms)] if problem else []
    why += [words.say("correct-count-too")] if problem and problem.code != "tie-revealed" else []
    return [title, words.say("correct-before", result=was), words.say("correct-after", result=now), *why, *earlier]


def _describe_standing(standing: Standing, words: Words, *, is_to_ratify: bool, is_unconfirmed: bool) -> str:
    outcome = standing.outcome
    if outcome is None:
        return words.say("correct-standing-none")
    counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
    figures = "" if standing.is_agreed or not any(counts.values()) else words.say("figures-votes", **counts)
    result = words.result(outcome)
    if standing.is_disputed:
        result = words.say("correct-standing-disputed")
    elif is_to_ratify and outcome.result is Result.CARRIED and Waiting.RATIFICATION not in outcome.waiting_for:
        ratified = words.say("write-up-ratified")
        result = f"{ratified} · {result}" if outcome.waiting_for else ratified
    cost = words.money(standing.pence) if standing.pence else words.say("cost-not-stated") if outcome.lacks_cost else ""
    facts = [result, figures, cost]
    if is_unconfirmed and not standing.is_disputed:
        facts = [words.say("outcome-is-confirmation"), figures, cost, words.say("entry-result", result=result)]
    return " · ".join(filter(None, facts))


def _needs_several_people(corrections: CorrectionSet) -> bool:
    """Return whether the outstanding confirmations can be given, but not all by one person."""
    groups = [*corrections.rulers.values()]
    if corrections.preview.needs_second_person:
        groups.append(corrections.confirmers)
    awaited = [group for group in map(set, groups) if group.isdisjoint(corrections.agreed_by)]
    return bool(awaited) and all(awaited) and not set.intersection(*awaited)


def describe_awaited(brief: MeetingBrief, corrections: CorrectionSet, words: Words, *, author: str = "") -> list[str]:
    """Say whose word a set needs, apart from that of anyone who has given it."""
    preview, done = (
        corrections.preview,
        {author, *corrections.agreed_by, *(row.author for row in corrections.corrections)},
    )
    lines = []
    if preview.needs_second_person and set(corrections.agreed_by).isdisjoint(corrections.confirmers):
        names = [name_person(brief, who) for who in corrections.confirmers]
        key = "correct-needs-meeting" if not names else "correct-needs-any" if len(names) > 1 else "correct-needs"
        lines.append(words.say(key, who=names[0] if names else ""))
    for rulers in dict.fromkeys(corrections.rulers.values()):
        if set(corrections.agreed_by).isdisjoint(rulers) and not (lines and rulers == corrections.confirmers):
            who = words.listing([name_person(brief, ruler) for ruler in rulers], of_choices=True)
            lines.append(words.say("correct-needs-ruler", who=who) if rulers else words.say("correct-needs-meeting"))
    if _needs_several_people(corrections):
        lines.append(words.say("correct-needs-each", count=len(lines)))
    waiting = [who for who in preview.set_aside if who not in done]
    for who in waiting:
        key = "correct-needs-giver" if who in preview.givers else "correct-needs-member"
        lines.append(words.say(key, who=name_person(brief, who)))
    proxied = (effect.decision for effect in preview.effects if not set(effect.givers).isdisjoint(waiting))
    if titles := [name_decision(brief, ident, words) for ident in proxied]:
        lines.append(words.say("correct-needs-giver.results", titles=words.listing(titles)))
    if waiting and len(corrections.corrections) > 1:
        lines.append(words.say("correct-wait-together"))
    return lines


def describe_objection(brief: MeetingBrief, objection: Objection, words: Words) -> list[str]:
    said = words.say(f"correct-objects-{objection.claim or 'unsaid'}", who=name_person(brief, objection.person))
    title = [strong(name_decision(brief, objection.decision, words))] if objection.decision else []
    quoted = [words.say("correct-objects-words", words=own(objection.words, MAX_WORDS))] if objection.words else []
    for vote in objection.votes:
        claimed = words.say(f"object-claim-{vote.choice or 'none'}")
        quoted.append(words.say("correct-objects-on", title=name_decision(brief, vote.decision, words), said=claimed))
    return [*title, said, *quoted]
