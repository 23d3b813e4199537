"""Read what the form needs with which an officer lodges a member's proxy votes."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.services.alternates.mandate_spans import meetings_ahead
from bot.services.alternates.overview import ActingQuery, read_cover_list
from bot.services.meetings.proxy_votes import list_open_items
from bot.services.meetings.recorded_proxy_votes import check_may_record, find_last_day
from bot.services.people.at_meeting import load_meeting
from bot.services.people.current_meeting import find_current_meeting
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.people.proxy_instructions import find_instructions
from bot.services.read_models.meeting import meeting_brief

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

    from bot.rules.facts.findings import Finding
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import Act, Mandate
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyVotesQuery:
    act: Act
    meeting: str
    member: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteeQuery:
    """The committee is the one with the short name `key`, or else the channel's."""

    act: Act
    channel: str = ""
    key: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyVotesForm:
    """The form's options. If `barred` is set there is no form. It never has a choice that the member made."""

    meeting: MeetingBrief
    last_day: date
    barred: Finding | None = None
    voters: tuple[str, ...] = ()
    absent: tuple[str, ...] = ()
    """The voting members who are not recorded as present."""
    member: str = ""
    items: tuple[ItemBrief, ...] = ()
    proxy: Mandate | None = None
    recorded: Mapping[str, str] = field(default_factory=dict)
    """What officers have lodged for `member`, by item."""
    answered: frozenset[str] = frozenset()
    """The items on which `member` has given a vote themselves."""
    has_own_votes: bool = False


def list_votable(tx: Transaction, facts: MeetingFacts, meeting: MeetingBrief, member: str) -> tuple[ItemBrief, ...]:
    """Return the items on which the actor can lodge this member's proxy vote, in the order of the agenda."""
    open_items = {item.id for item in list_open_items(tx, facts, member)} if facts.terms.proxies else set()
    return tuple(entry for entry in meeting.items if entry.item.id in open_items and not entry.is_withheld)


def read_proxy_votes_form(tx: Transaction, query: ProxyVotesQuery) -> ProxyVotesForm | None:
    person = query.act.person
    facts = load_meeting(tx, query.meeting, lock=False)
    meeting = meeting_brief(tx, MeetingQuery(act=query.act, meeting=query.meeting, reader=person))
    if facts is None or meeting is None:
        return None
    voters = {seat: holder for seat, holder in facts.holders.items() if holder and seat in facts.terms.voters}
    absent = [holder for holder in voters.values() if holder not in (person, *facts.there.values())]
    member = query.member if query.member in absent else ""
    form = ProxyVotesForm(
        meeting=meeting,
        last_day=find_last_day(tx, facts),
        barred=check_may_record(tx, facts, person),
        voters=tuple(dict.fromkeys(voters.values())),
        absent=tuple(dict.fromkeys(absent)),
        member=member,
        items=list_votable(tx, facts, meeting, member),
    )
    instructions = find_instructions(tx, facts.meeting, member) if member and form.barred is None else None
    if instructions is None:
        return form
    recorded = {item: row.answer for item, row in instructions.recorded.items()}
    proxy = replace(instructions.mandate, instruction=None)
    has_own_votes = instructions.keep(lambda row: row.recorded_by is None).has_votes
    answered = frozenset(instructions.own)
    return replace(form, proxy=proxy, recorded=recorded, answered=answered, has_own_votes=has_own_votes)


def find_meeting_to_lodge_for(tx: Transaction, query: CommitteeQuery) -> str:
    """Return the meeting in progress, or else the next, if the actor is an officer who has no proxy of their own."""
    cover = read_cover_list(tx, ActingQuery(act=query.act, channel=query.channel, key=query.key))
    if cover is None or cover.seats or not cover.can_record or cover.terms.proxies is None:
        return ""
    ahead = (line.id for line in meetings_ahead(tx, cover.body, cover.terms, tx.now()))
    meetings = (
        load_meeting(tx, ident, lock=False) for ident in (find_current_meeting(tx, cover.body.id), *ahead) if ident
    )
    return next((m.meeting.id for m in meetings if m and check_may_record(tx, m, query.act.person) is None), "")
