"""The minutes of a meeting and its actions, and the note of what was decided: one tree for every kind of file."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Bullets, Heading, Para, Run
from bot.text import own, person
from bot.views.meetings.items import declared_on, item_title, state_of_item
from bot.views.meetings.papers import papers_lines
from bot.views.meetings.who_is_there import doubts, quorum_line
from bot.views.papers.corrected import corrections, put_right
from bot.views.papers.decided import amount_line, put_parts, ratified_parts
from bot.views.papers.declared import declarations, views_shared
from bot.views.papers.head import also_here, by_name, held, paper_of
from bot.views.papers.in_short import in_short
from bot.views.papers.present import taken, there_in_short, who_was_there
from bot.views.papers.runs import labelled, runs, typed
from bot.views.papers.tables import actions, money

if TYPE_CHECKING:
    from bot.papers.paper import Paper, Part, Runs
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

REASON = 500
SPACE = Run(words=" ")
PLACES = {"there": "present", "discussed": "items"}
"""What a letterhead calls the places of these sections."""


def minutes(brief: MeetingBrief, words: Words) -> Paper:
    """Whole: what was decided first, then who was there, item by item, actions, money, the next meeting, approval."""
    words = by_name(brief, words)
    if brief.sitting.state == "stood-down":
        return paper_of(brief, "minutes", words.say("paper-status-stood-down"), _stood_down(brief, words), words)
    parts = [*_begins(brief, words), *_section("short", in_short(brief, words), words)]
    parts += _section("there", [*who_was_there(brief, words), *_more_of_those_there(brief, words)], words)
    parts += [*_section("discussed", views_shared(brief, words), words), *_items(brief, words)]
    parts += _section("actions", actions(brief, words), words)
    if brief.sitting.financial_log is not None or brief.money:
        parts += _section("money", money(brief, words), words)
    if said := tuple(runs(one, words) for one in corrections(brief, words)):
        parts += _section("corrections", [Bullets(items=said)], words)
    parts += [*_section("next", [Para(runs=runs(_next(brief, words), words))], words), *_approval(brief, words)]
    return paper_of(brief, "minutes", status(brief, words), parts, words)


def note(brief: MeetingBrief, words: Words) -> Paper:
    """On one page what was decided, who was there and who does what: ready as soon as the meeting closes."""
    words = by_name(brief, words)
    parts: list[Part] = [Para(runs=(*runs(words.say("paper-note-only"), words), SPACE, *also_here(words)), look="lead")]
    parts += [*held(brief, words), *_section("short", in_short(brief, words), words)]
    decided = [part for one in taken(brief) for part in _decisions(one, brief, words) if _is_result(part)]
    parts += _section("discussed", decided, words) if decided else []
    parts += _section("actions", actions(brief, words), words)
    parts += _section("there", there_in_short(brief, words), words)
    return paper_of(brief, "note", words.say("paper-status-note"), parts, words)


def status(brief: MeetingBrief, words: Words) -> str:
    """How final the minutes are."""
    sitting, zone = brief.sitting, brief.meeting.zone
    since = sitting.minutes_approved_at if sitting.minutes == "approved" else sitting.minutes_sent_at
    if since is None:
        return words.say("paper-status-none")
    right = put_right(brief)
    if sitting.minutes == "draft" and right:
        facts = {"number": len(right) + 1, "count": len(right), "day": words.date(right[-1].at, zone)}
        return words.say("paper-status-corrected", **facts)
    return words.say(f"paper-status-{sitting.minutes}", day=words.date(since, zone))


def _begins(brief: MeetingBrief, words: Words) -> list[Part]:
    lead: Runs = also_here(words)
    if brief.sitting.minutes != "approved":
        lead = (*runs(words.say("paper-until-approved"), words), SPACE, *lead)
    parts: list[Part] = [Para(runs=lead, look="lead"), *held(brief, words)]
    chair = next((one for one in brief.presences if one.seat and one.seat == brief.sitting.presiding), None)
    who = person(chair.person) if chair is not None else words.say("nobody")
    parts.append(Para(runs=labelled(words.say("paper-chair"), who, words)))
    quorum = quorum_line(brief, brief.quorum, words, over=True)
    return [*parts, Para(runs=labelled(words.say("paper-quorum"), quorum, words))]


def _section(name: str, parts: list[Part], words: Words) -> list[Part]:
    section = PLACES.get(name, name)
    return [Heading(level=1, runs=runs(words.say(f"paper-{name}"), words), section=section), *parts]


def _more_of_those_there(brief: MeetingBrief, words: Words) -> list[Part]:
    """Of whom it is not settled whether their members sent them; and that papers went out late."""
    return [Para(runs=runs(said, words)) for said in (*doubts(brief, words), *papers_lines(brief, words))]


def _items(brief: MeetingBrief, words: Words) -> list[Part]:
    items = taken(brief)
    if not items:
        return [Para(runs=runs(words.say("paper-no-items"), words))]
    return [part for number, one in enumerate(items, 1) for part in _item(number, one, brief, words)]


def _item(number: int, one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    title = words.say("item-numbered", number=number, title=item_title(one, words))
    parts: list[Part] = [Heading(level=2, runs=runs(title, words))]
    parts += [Para(runs=runs(said, words)) for said in _about(one, brief, words)]
    if one.item.note:
        parts.append(Para(runs=typed(one.item.note, words)))
    parts += _decisions(one, brief, words)
    if became := _became(one, brief, words):
        parts.append(Para(runs=runs(became, words, bold=True), look="decision"))
    return parts


def _about(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Why it is confidential, its sum where it is only noted, and declarations."""
    said = []
    if one.item.confidential is not None:
        said.append(words.say("confidential-why", reason=own(one.item.confidential, REASON)))
    if one.item.kind == "noting" and one.about is not None and one.about.amount_pence:
        said.append(amount_line(one.about, words))
    if one.item.kind == "declarations":
        said += declarations(brief, words)
    elif not one.put and (declared := declared_on(one, brief, words)):
        said.append(declared)
    if one.recused:
        seats = words.listing([_who(brief, seat, words) for seat in one.recused])
        said.append(f"{words.say('item-recused', seats=seats)}.")
    if one.invited:
        said.append(f"{words.say('item-invited', names=words.listing([person(who) for who in one.invited]))}.")
    return said


def _who(brief: MeetingBrief, seat: str, words: Words) -> str:
    holder = brief.holders.get(seat)
    return person(holder) if holder else words.called(seat)


def _decisions(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    parts = [part for put in one.put for part in put_parts(put, brief, words)]
    parts += ratified_parts(one, brief, words)
    if one.answered is not None and one.answered.meeting.id == brief.meeting.id:
        said = words.say("answer-waits-short" if one.answered.waits else "answer-fell-short")
        parts.append(Para(runs=runs(said, words), look="decision"))
    return parts


def _is_result(part: Part) -> bool:
    return isinstance(part, Para) and part.look == "decision"


def _became(one: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Where the item went, if it was not dealt with; what was put and not decided was taken all the same."""
    state = one.item.state.value
    closed = brief.sitting.state == "closed"
    if one.minutes_of is not None and closed:
        return words.say("minutes-item-approved" if one.minutes_approved else "minutes-item-not-approved")
    if state == "not-taken":
        return words.say("item-was", state=state_of_item(one.item, brief, words))
    if state in ("deferred", "referred"):
        return words.say(f"item-became-{state}")
    if state != "accepted" or not closed or one.decided:
        return ""
    return words.say("item-became-deferred" if one.put else "item-became-not-taken")


def _next(brief: MeetingBrief, words: Words) -> str:
    ahead = brief.minuted.next
    return words.moment(ahead.held_at, ahead.zone) if ahead is not None else words.say("paper-next-none")


def _approval(brief: MeetingBrief, words: Words) -> list[Part]:
    """Who approved them and when; until then, lines to sign on."""
    approved = brief.sitting.minutes_approved_at
    if approved is not None:
        said = words.say("paper-approved-on", day=words.date(approved, brief.meeting.zone))
        return _section("approval", [Para(runs=runs(said, words))], words)
    lines = (words.say("paper-sign-meeting"), words.say("paper-sign-chair"))
    return _section("approval", [Para(runs=runs(said, words), look="signature") for said in lines], words)


def _stood_down(brief: MeetingBrief, words: Words) -> list[Part]:
    return [
        Para(runs=runs(words.say("paper-stood-down"), words)),
        Para(runs=typed(brief.sitting.reason, words), look="note"),
    ]
