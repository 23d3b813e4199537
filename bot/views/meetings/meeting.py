"""A meeting as it is shown: its notice, and the panel while it is held."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.rules.parsing.links import PLACE_LIMIT
from bot.text import Words, body_words, kind_of_meeting, linked, own, own_lines
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    actions,
    bullets,
    button,
    by_own_clock,
    fitted,
    header,
    markup,
    message,
    note,
    paragraph,
    quote,
    rich,
    spaced,
    top_text,
)
from bot.views.components.clock_fields import length
from bot.views.decisions.one_line import put_line
from bot.views.meetings.items import item_line, item_title
from bot.views.meetings.who_is_there import presence, quorum_line, who

if TYPE_CHECKING:
    from bot.services.read_models.items import PutBrief
    from bot.services.read_models.meeting import MeetingBrief

Data = Mapping[str, object]
WORDS, NAME = 900, 100


def when(brief: MeetingBrief, words: Words) -> str:
    """The meeting's moment: Thursday 3 December 2026 at 14:00 GMT."""
    return words.moment(brief.meeting.held_at, brief.meeting.zone)


def token(brief: MeetingBrief, words: Words) -> str:
    """The meeting's moment by the reader's own clock, as Slack shows it."""
    return by_own_clock(brief.meeting.held_at, when(brief, words), words)


def heading(brief: MeetingBrief, words: Words) -> str:
    """Which meeting it is: whose, and of which day."""
    day = words.date(brief.meeting.held_at, brief.meeting.zone)
    return words.say("meeting-heading", body=own(brief.body.name, NAME), date=day)


def which(brief: MeetingBrief, words: Words) -> Block:
    """What stands first on every form about a meeting."""
    return rich(paragraph(heading(brief, words), bold=True))


def named(brief: MeetingBrief, words: Words) -> dict[str, str]:
    """The facts by which a sentence says which meeting it is about."""
    return {"body": own(brief.body.name, NAME), "moment": when(brief, words)}


def dated(brief: MeetingBrief, words: Words) -> dict[str, str]:
    """The same with the day alone, once the hour does not matter any more."""
    return {"body": own(brief.body.name, NAME), "date": words.date(brief.meeting.held_at, brief.meeting.zone)}


def where(brief: MeetingBrief, words: Words) -> list[str]:
    """Where it is held and for how long it is called; of what nobody said, nothing."""
    sitting = brief.sitting
    lasts = [words.say("notice-lasts", length=length(sitting.lasts, words))] if sitting.lasts else []
    return [
        *([words.say("notice-place", place=linked(own(sitting.place, PLACE_LIMIT)))] if sitting.place else []),
        *lasts,
    ]


def sent_until(brief: MeetingBrief, words: Words) -> list[str]:
    """By when members say who comes in their place, or that it is too late; nothing where the terms set no deadline."""
    if brief.named_until is None or brief.sitting.state != "called":
        return []
    key = "sent-until" if brief.now <= brief.named_until else "sent-too-late"
    until = words.moment(brief.named_until, brief.meeting.zone)
    return [words.say(key, moment=until, **body_words(brief.terms))]


def state_of(brief: MeetingBrief, words: Words) -> str:
    """Whether it is ahead, being held or over; or that nobody here knows."""
    return words.say("meeting-state-missed" if brief.missed else f"meeting-state-{brief.sitting.state}")


def kind_of(brief: MeetingBrief, words: Words) -> str:
    """Which kind of meeting."""
    return kind_of_meeting(brief.terms, brief.meeting.kind, words)


def notice(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """To the channel, whole; in person: what it is, when, where, on what, and whether one comes."""
    title = words.say("notice-title", kind=kind_of(brief, words), body=own(brief.body.name, NAME))
    lead = words.say("colon", label=title, said=when(brief, words))
    if brief.sitting.state == "stood-down":
        return note([lead, words.say("meeting-state-stood-down")])
    mine = brief.reader is not None
    held = where(brief, words)
    matters = own_lines(brief.sitting.matters, 1500) if brief.sitting.matters else ""
    given = words.finding(brief.notice, brief.terms) if brief.notice is not None and not mine else ""
    by = words.say("notice-by", who=who(brief, brief.sitting.called_by)) if brief.sitting.called_by and not mine else ""
    moved = next(reversed(brief.around.moved), None)
    was = words.say("meeting-moved-from", was=words.moment(moved.was, brief.meeting.zone)) if moved else ""
    about = [line for line in (was, *held, by, *sent_until(brief, words)) if line]
    blocks = [header(title), markup(words.say("notice-when", token=token(brief, words)))]
    if about:
        blocks.append(rich(*(paragraph(line) for line in spaced(about))))
    if matters:
        blocks.append(rich(paragraph(words.say("notice-matters"), bold=True), quote(matters)))
    if given:
        blocks.append(rich(paragraph(given)))
    blocks += before(brief, words)
    return message([lead, *about, words.say("notice-matters") if matters else "", matters, given], blocks)


def before(brief: MeetingBrief, words: Words) -> list[Block]:
    """What one can do before a meeting: say whether one comes, and in the channel more; once it is over, that it is."""
    state = brief.sitting.state.value
    if state in ("closed", "stood-down"):
        minutes = button("minutes.show", words.say("button-minutes"), brief.meeting.id)
        said = rich(paragraph(words.say(f"meeting-state-{state}")))
        return [said, actions("meeting", minutes)] if state == "closed" else [said]
    told, row = coming(brief, words)
    row.append(button("agenda.show", words.say("button-agenda"), brief.meeting.id))
    if brief.reader is None or _asks_for_items(brief):
        row.append(button("agenda.add", words.say("button-add-item"), brief.meeting.id))
    if brief.reader is None:
        row += declaring(brief, words)
    return [*([rich(paragraph(told))] if told else []), actions("meeting", *row)]


def _asks_for_items(brief: MeetingBrief) -> bool:
    """Whether the terms have each member asked for items, and the agenda is still open."""
    return brief.sitting.agenda_agreed_at is None and any(duty.name == "items-asked" for duty in brief.terms.duties)


def coming(brief: MeetingBrief, words: Words) -> tuple[str, list[Block]]:
    """What the reader has said of whether they come, and the buttons that say it or take it back."""
    sorry = button("meeting.apologies", words.say("button-apologies"), brief.meeting.id)
    if brief.sitting.state != "called":
        return "", [button("meeting.here", words.say("button-here"), brief.meeting.id), sorry]
    mine = brief.reader.person if brief.reader is not None else ""
    match next((one.state.value for one in brief.presences if mine and one.person == mine), ""):
        case "apologies":
            said = words.say("you-said-apologies")
            return said, [button("meeting.come", words.say("button-come"), brief.meeting.id)]
        case "expected":
            return words.say("you-said-expected"), [sorry]
        case _:
            return "", [button("meeting.come", words.say("button-will-come"), brief.meeting.id), sorry]


def declaring(brief: MeetingBrief, words: Words) -> list[Block]:
    """To declare something on an item; or by one tap, while somebody has not answered, that there is nothing."""
    conflict = button("item.conflict", words.say("button-item-conflict"), brief.meeting.id)
    return [nothing_to_declare(brief, words), conflict] if brief.around.silent else [conflict]


def nothing_to_declare(brief: MeetingBrief, words: Words) -> Block:
    """One tap for a member who has nothing to declare for this meeting."""
    return button("meeting.nothing-to-declare", words.say("button-nothing-to-declare"), brief.meeting.id)


def panel(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """The one live message in the channel while a meeting is held: first what is being taken, and what one can do."""
    now = [] if brief.sitting.state == "sitting" else [words.say(f"meeting-state-{brief.sitting.state}")]
    if brief.current is not None:
        now.append(words.say("item-current", item=item_title(brief.current, words)))
    over = brief.sitting.state == "closed"
    now += [vote_line(brief, put, words) for put in brief.open_votes]
    now.append(quorum_line(brief, brief.quorum, words, over=over))
    there = presence(brief, words, seats=False)
    agenda = [item_line(one, brief, words) for one in brief.items if one.item.state != "proposed"]
    row = _during(brief, words) if brief.sitting.state == "sitting" else None
    blocks = [
        header(heading(brief, words)),
        rich(*(paragraph(line) for line in spaced(now))),
        row or actions("meeting", button("minutes.show", words.say("button-minutes"), brief.meeting.id)),
        rich(*(paragraph(line) for line in spaced(there))),
    ]
    if agenda:
        blocks.append(rich(paragraph(words.say("agenda-label"), bold=True), bullets(agenda, numbered=True)))
    shown = fitted(blocks, BLOCKS_IN_MESSAGE, TEXT_IN_MESSAGE, words.say("cut-agenda"))
    return Message(top_text([heading(brief, words), *now, *there, *agenda]), shown)


def vote_line(brief: MeetingBrief, put: PutBrief, words: Words) -> str:
    """An open vote; with the quorum on this very decision, where that is another than that of the meeting."""
    said = put_line(put, words)
    if put.quorum is None:
        return said
    if put.quorum[:3] != brief.quorum[:3]:
        of_item = words.say("vote-quorum", said=quorum_line(brief, put.quorum, words))
        said = words.say("pair", first=said, second=of_item)
    short = put.too_few
    return f"{said} {words.say('vote-too-few', votes=short.votes, needed=short.needed)}" if short else said


def _during(brief: MeetingBrief, words: Words) -> Block:
    return actions(
        "meeting",
        button("meeting.here", words.say("button-here"), brief.meeting.id),
        button("meeting.leave", words.say("button-leave"), brief.meeting.id),
        button("meeting.run", words.say("button-agenda"), brief.meeting.id),
        *declaring(brief, words),
        button("agenda.add", words.say("button-add-item"), brief.meeting.id),
        button("meeting.apologies", words.say("button-apologies"), brief.meeting.id),
    )
