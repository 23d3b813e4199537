"""What a document says of declarations and views: who declared what, who had nothing, who did not answer, who wrote."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Para
from bot.services.common.visibility import WITHHELD
from bot.text import holder_of, person, title_of
from bot.views.meetings.items import declared_on, item_title
from bot.views.papers.runs import runs, typed

if TYPE_CHECKING:
    from bot.papers.paper import Part
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words


def declarations(brief: MeetingBrief, words: Words) -> list[str]:
    """A line for each item on which somebody declared; then who had nothing, and who was there and did not answer."""
    said = [
        words.say("declared-at-item", item=item_title(one, words), declared=declared)
        for one in brief.items
        if (declared := declared_on(one, brief, words))
    ]
    for key, seats in (("nothing-declared", brief.around.nothing), ("unanswered", brief.around.unanswered)):
        if seats:
            who = words.listing([holder_of(brief.terms, seat, words) for seat in seats])
            said.append(f"{words.say(key, seats=who)}.")
    return said


def views_shared(brief: MeetingBrief, words: Words) -> list[Part]:
    """What members who were away wanted to be said, on an item or on all of the agenda, once the meeting is over."""
    if brief.sitting.state != "closed":
        return []
    items = {one.item.id: one for one in brief.items}
    parts: list[Part] = []
    for view in brief.around.views:
        about = items.get(view.item)
        if (view.item and about is None) or (about is not None and about.item.title == WITHHELD):
            continue
        on = words.say("view-on-all") if about is None else item_title(about, words)
        facts = {"who": person(view.person), "seat": title_of(brief.terms, view.seat), "item": on}
        parts.append(Para(runs=runs(words.say("view-minuted", **facts), words)))
        parts.append(Para(runs=typed(view.words, words), look="note"))
    return parts
