"""Inviting somebody for an agenda item: the form, and what the person invited is told."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.rules.parsing.links import PAPERS_LIMIT
from bot.text import Words, linked, own, own_lines, person
from bot.views.components import form
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    context,
    markup,
    message,
    note,
    paragraph,
    rich,
    spaced,
)
from bot.views.components.form import Field, question
from bot.views.components.message_data import text_of
from bot.views.meetings.items import item_now, item_title
from bot.views.meetings.meeting import WORDS, coming, named, token, when, where, which

if TYPE_CHECKING:
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief

Data = Mapping[str, object]
AHEAD = ("proposed", "accepted")
MAX_INVITED = 20
WHOLE, NAME = "whole", 90
"""Stands for the whole meeting where an item is chosen."""


def _clause(brief: MeetingBrief) -> str:
    """On which an invitation stands."""
    return (brief.terms.invitation or brief.terms.attendance).clause


def inviting(brief: MeetingBrief, words: Words, done: str = "") -> Block:
    """Whom, and for which of the items that are still to be taken; below, who is. `done`: what was just recorded."""
    ahead = [one for one in brief.items if one.item.state.value in AHEAD]
    choices = [(WHOLE, words.say("invite-whole")), *((one.item.id, item_title(one, words)) for one in ahead)]
    intro = words.say("invite-intro", cited=words.cited(_clause(brief)))
    return form.sheet(
        "meeting.invite",
        "invite",
        [
            *([context(done)] if done else []),
            which(brief, words),
            rich(paragraph(intro)),
            form.chosen(Field(name="item", label=words.say("invite-item")), choices, entered=_first(brief, ahead)),
            form.somebody(Field(name="person", label=words.say("invite-person"), optional=True)),
            form.typed(question("name", "invite-name", words, optional=True), most=NAME),
            *([_access(words)] if ahead else []),
            *_invited_now(brief, words),
        ],
        words,
        about=brief.meeting.id,
    )


def _access(words: Words) -> Block:
    """Whether they come into the channel, which is for the time of one item."""
    choices = [(name, words.say(f"invite-access-{name}"), "") for name in ("no", "yes")]
    return form.picked(question("access", "invite-access", words), choices, entered="no")


def _invited_now(brief: MeetingBrief, words: Words) -> list[Block]:
    """Who is invited for an item still to be taken, each with the button that takes it back."""
    titles = {one.item.id: item_title(one, words) for one in brief.items if one.item.state.value in AHEAD}
    blocks: list[Block] = []
    for at, one in enumerate([one for one in brief.around.invitations if one.item in titles][:MAX_INVITED]):
        said = words.say("invited-line", who=person(one.person), item=titles[one.item])
        taken = button("meeting.take-back", words.say("button-take-back-invitation"), one.id)
        blocks += [rich(paragraph(said)), actions(f"invited.{at}", taken)]
    return blocks


def ended(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To whoever was invited: the invitation was taken back."""
    one = next((one for one in brief.items if one.item.id == text_of(data, "item")), None)
    if one is None:
        return None
    facts = {"body": own(brief.body.name, 100), "item": item_title(one, words), "moment": when(brief, words)}
    return note([words.say("invitation-ended", who=person(text_of(data, "by"), words.say("somebody")), **facts)])


def by_hand(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """To whoever invited a guest: Slack does not let Quorate add or remove them, so somebody must do it by hand."""
    way = "out" if text_of(data, "doing") == "out" else "in"
    facts = {"who": person(text_of(data, "guest")), "why": own(text_of(data, "why"), 60)}
    return note([words.say(f"guest-by-hand-{way}", **named(brief, words), **facts)])


def _first(brief: MeetingBrief, ahead: list[ItemBrief]) -> str:
    """The item that is being taken, if it is one of them."""
    return brief.sitting.item if any(one.item.id == brief.sitting.item for one in ahead) else WHOLE


def invited_to_all(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """To whoever is invited to the whole meeting: when, where, and that they have no vote."""
    who = person(text_of(data, "by"), words.say("somebody"))
    lead = words.say("invited-to-all", who=who, body=own(brief.body.name, 100), moment=when(brief, words))
    if brief.sitting.state in ("closed", "stood-down"):
        return note([lead, words.say(f"meeting-state-{brief.sitting.state}")])
    row = (button("agenda.show", words.say("button-agenda"), brief.meeting.id), *coming(brief, words)[1])
    no_vote = words.say("invited-to-all-no-vote", cited=words.cited(_clause(brief)))
    return note([lead, *where(brief, words), no_vote], actions("meeting", *row))


def invited(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To whoever is invited: when, where, for which item with its papers, and that they have no vote."""
    one = next((one for one in brief.items if one.item.id == text_of(data, "item")), None)
    if one is None:
        return None
    facts = {"body": own(brief.body.name, 100), "item": item_title(one, words)}
    lead = words.say("invited-lead", who=person(text_of(data, "by"), words.say("somebody")), **facts)
    if brief.sitting.state == "stood-down":
        return note([lead, words.say("meeting-state-stood-down")])
    if one.item.state.value not in AHEAD:
        return note([lead, item_now(one.item, brief, words)])
    papers = (
        words.say("item-papers", papers=linked(own_lines(one.item.papers, PAPERS_LIMIT))) if one.item.papers else ""
    )
    about = own(one.item.words, WORDS) if one.item.words else ""
    if brief.reader is not None and brief.reader.person not in one.invited:
        return note([lead, words.say("invitation-over")])
    if brief.sitting.state == "closed":
        return note([lead, words.say("item-became-not-taken")])
    no_vote = words.say("invited-no-vote", cited=words.cited(_clause(brief)))
    lines = [line for line in (lead, *where(brief, words), about, papers, no_vote) if line]
    row = (button("agenda.show", words.say("button-agenda"), brief.meeting.id), *coming(brief, words)[1])
    moment = markup(words.say("notice-when", token=token(brief, words)))
    said = [lead, when(brief, words), *lines[1:]]
    rest = rich(*(paragraph(line) for line in spaced(lines[1:])))
    return message(said, [rich(paragraph(lead)), moment, rest, actions("meeting", *row)])
