"""The coming year on a committee's page: each meeting, with the business that is due at it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own, strong
from bot.views.components.blocks import Block, button, header, section
from bot.views.decisions.layout import join_facts
from bot.views.duties.naming import CALLED
from bot.views.duties.rows import MAX_COMMITTEE_LENGTH

if TYPE_CHECKING:
    from bot.services.duties.committee_page import CommitteePage
    from bot.services.duties.year_ahead import BusinessDue, MeetingAhead

BRING_FORWARD = "committee.bring-forward"
MAX_ROWS = 60
MAX_WITHOUT_BUSINESS = 12


def render_year(page: CommitteePage, words: Words) -> list[Block]:
    """Render a row for each meeting. The secretary also has a row for any business that she can bring forward."""
    rows = []
    for index, meeting in enumerate(page.year):
        movable = [business for business in meeting.business if page.is_secretary and business.earlier_meeting]
        lines = (_describe(business, meeting, words) for business in meeting.business if business not in movable)
        if meeting.business or meeting.held_at or index < MAX_WITHOUT_BUSINESS:
            rows.append(section(strong(_name_meeting(meeting, page.summary.zone, words)), *lines))
        rows += [
            section(_describe(business, meeting, words), accessory=_offer_earlier(page, business, words))
            for business in movable
        ]
    if len(rows) > MAX_ROWS:
        rows = [*rows[:MAX_ROWS], section(words.say("cut-list"))]
    return [header(words.say("committee-year")), *rows] if rows else []


def _name_meeting(meeting: MeetingAhead, zone: str, words: Words) -> str:
    if meeting.held_at is not None:
        return words.deadline(meeting.held_at, zone)
    return words.say(
        "committee-year-needed" if meeting.is_needed else "committee-year-expected", day=words.past(meeting.on)
    )


def _name_business(business: BusinessDue, words: Words) -> str:
    if business.sub_committee:
        return words.say("committee-year-review", committee=own(business.sub_committee, MAX_COMMITTEE_LENGTH))
    return words.called(own(business.title, CALLED))


def _describe(business: BusinessDue, meeting: MeetingAhead, words: Words) -> str:
    key = "committee-year-late" if business.due_on < meeting.on else "committee-year-due"
    return join_facts(_name_business(business, words), words.say(key, day=words.past(business.due_on)))


def _offer_earlier(page: CommitteePage, business: BusinessDue, words: Words) -> Block:
    label = words.say("button-bring-forward", day=words.past(business.earlier_on or business.due_on))
    spoken = words.say("colon", label=label, said=_name_business(business, words))
    return button(BRING_FORWARD, label, f"{page.summary.body.id}:{business.earlier_meeting}:{business.task}", spoken)
