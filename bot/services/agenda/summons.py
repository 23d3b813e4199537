"""Work out which items were on a meeting's summons, where the terms let it decide nothing else.

Quorate knows only what was entered before the summons was due. A summons can be sent outside it, so the people who run
the meeting are asked about anything later, and their answer always wins. They are asked in the same way whether a
heading's notice covered a sub-item that was added later.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum

from bot.rules.calendar.notice import check_notice, short_notice
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.agendas import Standing, find_standing
from bot.rules.parsing.text import lines_typed
from bot.rules.schema.calendar import NoticeForm
from bot.services.agenda.items import is_in_notice, is_other_business, matters_of, names_matters, not_in_notice
from bot.services.agenda.order import is_listed
from bot.services.matters.headings import find_scope, label_items, list_headings
from bot.services.matters.notices import is_line_taken
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.meeting_facts import MeetingFacts, list_agenda_posts
from bot.services.participants.meeting_roles import days_off, load_meeting, unfit_at
from bot.services.results.outcomes import list_motions
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.facts import Act, AgendaItem, DecisionState, ItemKind, StandingItem
from storage.queries.inbox import service_result
from storage.transaction import Transaction


class Summoned(StrEnum):
    YES = "summoned"
    NO = "not-summoned"
    UNKNOWN = "in-doubt"
    LATER_PART = "later-part"
    """It can be decided, but a motion that needs notice can't rely on its heading's until someone says so."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerSummons:
    act: Act
    item: str
    was_listed: bool
    is_for_all: bool = False
    """The answer also covers every other item that is in doubt, and that the person can read."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class SummonsAnswered:
    meeting: str


def map_summoned(tx: Transaction, meeting: MeetingFacts) -> dict[str, Summoned]:
    """Say of each item of business on the agenda, by ID, whether it was summoned.

    Without such a rule, it has only the sub-items that depend on their heading's notice.
    """
    if meeting.terms.meetings.summons is None:
        return _map_later_parts(tx, meeting)
    items = {item.id: item for item in tx.items(meeting.meeting.id)}
    posts = map(datetime.fromisoformat, list_agenda_posts(meeting.sitting))
    was_sent = names_matters(meeting) or any(_is_in_time(meeting, posted) for posted in posts)
    summoned: dict[str, Summoned] = {}
    headings = {ident: label.heading for ident, label in label_items(items.values()).items()}
    for ident in sorted(headings, key=lambda ident: len(list_headings(ident, headings))):
        if items[ident].kind is not ItemKind.MATTER:
            continue
        heading = items.get(headings[ident] or "")
        if heading is not None and heading.id in summoned:
            is_in_doubt = summoned[heading.id] is not Summoned.NO
        else:
            is_in_doubt = not was_sent and not (heading and _is_catch_all(heading))
        summoned[ident] = _judge_item(tx, meeting, items[ident]) or (Summoned.UNKNOWN if is_in_doubt else Summoned.NO)
    return summoned


def _map_later_parts(tx: Transaction, meeting: MeetingFacts) -> dict[str, Summoned]:
    is_limited = names_matters(meeting)
    if not is_limited and all(kind.notice is None for kind in meeting.terms.classes.values()):
        return {}
    items = {item.id: item for item in tx.items(meeting.meeting.id) if is_listed(item)}
    headings = {item.id: item.heading for item in items.values()}
    times = _map_notice_times(tx, meeting, items.values())
    answers: dict[bool | None, Summoned] = {True: Summoned.YES}
    if is_limited:
        answers |= {False: Summoned.NO, None: Summoned.UNKNOWN}
    later = {}
    for item in items.values():
        earlier = [times[above] for above in list_headings(item.id, headings) if above in times]
        if item.kind is ItemKind.MATTER and earlier and (item.id not in times or min(earlier) < times[item.id]):
            later[item.id] = answers.get(item.on_summons, Summoned.LATER_PART)
    return later


def _map_notice_times(tx: Transaction, meeting: MeetingFacts, items: Iterable[AgendaItem]) -> dict[str, datetime]:
    """Return when members first heard of each item, by ID. "Any other business" is notice of nothing."""
    notice, agenda = meeting.sitting.matters, tx.items(meeting.meeting.id)
    titles = {*matters_of(notice), *lines_typed(notice)}
    named = {item.id for item in agenda if item.title in titles and not is_line_taken(notice, agenda, item)}
    business = (item for item in items if not _is_catch_all(item))
    if names_matters(meeting):
        business = (item for item in business if item.id in named)
    times = {item.id: meeting.sitting.called_at if item.id in named else item.notified_at for item in business}
    return {ident: time for ident, time in times.items() if time is not None}


def check_motion_notice(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, rule: NoticeForm) -> Finding | None:
    """Return why members had too little notice of an item for a motion that needs it, or None."""
    terms, held_at = meeting.terms, meeting.meeting.held_at
    off = days_off(terms, held_at)
    given = meeting.sitting.called_at if is_in_notice(tx, meeting, item) else item.notified_at
    error = short_notice(terms, rule, given, held_at, off)
    if error is None or item.on_summons is False:
        return error
    headings = (heading for heading in find_scope(tx, item).headings if heading.meeting == item.meeting)
    given = min(_map_notice_times(tx, meeting, filter(is_listed, headings)).values(), default=None)
    if short_notice(terms, rule, given, held_at, off) is not None:
        return error
    if item.on_summons:
        return None
    return error if terms.meetings.summons else replace(error, code="part-notice-unknown", facts={})


def _judge_item(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> Summoned | None:
    """Return what the item itself shows, or None if it was only entered after the summons was due."""
    if item.on_summons is not None:
        return Summoned.YES if item.on_summons else Summoned.NO
    if is_other_business(item) or _is_catch_all(item):
        return Summoned.NO
    if names_matters(meeting):
        return Summoned.YES if is_in_notice(tx, meeting, item) else None
    moments = (item.proposed_at, item.renamed_at, item.notified_at if item.late else None)
    return Summoned.YES if _is_in_time(meeting, max(filter(None, moments))) else None


def _is_catch_all(item: AgendaItem) -> bool:
    return item.standing == StandingItem.OTHER_BUSINESS or find_standing(item.title) is Standing.OTHER_BUSINESS


def _is_in_time(meeting: MeetingFacts, moment: datetime) -> bool:
    terms, held_at = meeting.terms, meeting.meeting.held_at
    off = days_off(terms, held_at)
    finding = check_notice(terms, kind=meeting.meeting.kind, given=moment, held=held_at, holidays=off)
    return bool(finding.met) or finding.code == "notice-too-early"


def check_business_notified(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> Finding | None:
    """Return a finding if an item can only be discussed, because the summons or the notice did not name it."""
    rule = meeting.terms.meetings.summons
    if rule is None:
        return _check_named_in_notice(tx, meeting, item)
    summoned = map_summoned(tx, meeting).get(item.id)
    if summoned is Summoned.YES:
        return None
    if summoned is Summoned.UNKNOWN:
        return Finding(code="summons-unknown", clause=rule.clause, met=False, reading=rule.reading)
    return Finding(code="not-on-the-summons", clause=rule.clause, met=False, reading=rule.reading)


def _check_named_in_notice(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> Finding | None:
    finding = not_in_notice(tx, meeting, item)
    if finding is None:
        return None
    summoned = _map_later_parts(tx, meeting).get(item.id)
    if summoned is Summoned.UNKNOWN:
        return replace(finding, code="part-notice-unknown", facts={})
    return None if summoned is Summoned.YES else finding


def answer_summons(tx: Transaction, command: AnswerSummons) -> SummonsAnswered | Refusal:
    """Record whether an item was on the summons. It can be changed while no motion under it stands."""
    item, person = tx.item(command.item), command.act.person
    meeting = load_meeting(tx, item.meeting) if item else None
    if item is None or meeting is None or is_item_hidden(tx, item.id, person):
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "item", meeting, person)) is not None:
        return refuse_at(tx, "item", finding, meeting)
    summoned = map_summoned(tx, meeting)
    has_motion = any(motion.state is not DecisionState.WITHDRAWN for motion in list_motions(tx, item))
    if item.id not in summoned or (has_motion and not command.was_listed):
        return refuse_unknown("step-changed")
    doubtful = [ident for ident, answer in summoned.items() if command.is_for_all and answer is Summoned.UNKNOWN]
    for ident in dict.fromkeys([item.id, *doubtful]):
        if not is_item_hidden(tx, ident, person):
            tx.update_item(ident, on_summons=command.was_listed)
            tx.log(item.body, "slack:agenda:summons-answered", {"item": ident, "on_summons": command.was_listed})
    return SummonsAnswered(meeting=item.meeting)
