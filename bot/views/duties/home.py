"""The Home tab: the reader's tasks, their roles in each body, recent decisions and links to other pages."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.text import Words, body_words, own, person, stress
from bot.views.bodies.setup import office_title
from bot.views.components import languages
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    Block,
    actions,
    bounded,
    bullets,
    button,
    divider,
    header,
    paragraph,
    rich,
)
from bot.views.decisions.register import entry, explain
from bot.views.decisions.wording import FIRST_WORDS, instruction
from bot.views.duties.buttons import duty_buttons
from bot.views.duties.naming import CALLED, duty_line

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from bot.services.duties.duty import Duty
    from bot.services.duties.home import HomeBrief, HomePlace, Instructed
    from bot.services.duties.lists import DutyLine
    from bot.services.read_models.decision import RegisterLine

MAX_REQUESTS, DUE, NATURE = 12, 6, 500
RECENT = 3
ENDED = frozenset(
    {"sign", "settle-signature", "casting", "confirm", "ratify", "ratify-later", "rule-after-close", "were-you-there"}
)
"""What is asked for once a decision is closed."""
VOTING = frozenset({"vote", "consent", "consent-or-block", "vote-proxy"})

MAX_BODIES = 6
"""Bodies that the page tells of."""
PAGES = ("duties", "meetings", "calendar", "acting", "votes", "interests", "members", "decisions", "help")
"""What can be read from the page, in the order of the buttons."""


def home(brief: HomeBrief, words: Words) -> Block:
    """The home tab of one reader."""
    blocks = _waits(brief, words)
    asked = {line.owed.decision for line in brief.duties}
    voting_in = {place.body.id for place in brief.places if place.seats or place.acting_for}
    blocks += _section("home-open", tuple(line for line in brief.open if line.id not in asked), words, voting_in)
    blocks += places(brief.places, words)
    blocks += _section("home-recent", brief.recent[:RECENT], words)
    blocks.append(divider())
    if brief.bodies:
        blocks += doors(brief, words)
    elif not brief.places:  # A deputy for a single vote has a place, but none of the committee's pages.
        blocks.append(rich(paragraph(words.say("home-no-body"))))
    blocks += urgent(brief.places, words)
    blocks.append(languages.choosing(words))
    return {"type": "home", "blocks": bounded(blocks, BLOCKS_IN_MODAL, words.say("cut-list"))}


def _waits(brief: HomeBrief, words: Words) -> list[Block]:
    """What somebody waits for already; then, under a heading of its own, what is due soon or late."""
    asked = [line for line in brief.duties if line.owed.since is not None]
    due = [line for line in brief.duties if line.owed.since is None]
    several = len(brief.bodies) > 1
    blocks: list[Block] = []
    if asked or not due:
        blocks.append(header(words.say("home-waits")))
        blocks += _listed("wait", asked[:MAX_REQUESTS], words, several=several) or [
            rich(paragraph(words.say("home-waits-none")))
        ]
    if due:
        blocks += [header(words.say("home-duties")), *_listed("due", due[:DUE], words, several=several)]
    if more := len(asked[MAX_REQUESTS:]) + len(due[DUE:]):
        blocks.append(rich(paragraph(words.say("digest-more", count=more))))
    return blocks


def _listed(name: str, lines: Sequence[DutyLine], words: Words, *, several: bool) -> list[Block]:
    blocks: list[Block] = []
    for at, line in enumerate(lines):
        made = duty_buttons(line.owed, words)
        if line.owed.act in VOTING:
            made.append(_render_declare_button(line.owed.decision, line.owed.ref, words))
        if line.owed.decision:
            made.append(_needed(line.owed, words))
        blocks += [rich(bullets([_said(line, words, several=several)])), actions(f"{name}.{at}", *made)]
    return blocks


def _said(line: DutyLine, words: Words, *, several: bool) -> str:
    """What is owed; in which body, for a reader of `several`; of a decision what it costs and says."""
    one = line.owed
    named = _vote(one, words) if one.act == "vote" else duty_line(one, words, late=line.late, earlier=line.earlier)
    if several:
        named = words.say("duty-in-body", duty=named, body=own(line.body.name, CALLED))
    said = [words.say("full-stop", sentence=named)]
    if words.has(hint := f"duty-hint-{one.act}"):
        said.append(words.say(hint))
    if one.to_rule is not None:
        said.append(words.say("quoted", text=own(one.to_rule.conflict.nature, NATURE)))
    elif one.text:
        said += [words.say("full-stop", sentence=words.money(one.amount_pence))] if one.amount_pence else []
        said.append(words.say("quoted", text=own(one.text, FIRST_WORDS)))
    return " ".join(said)


def _vote(one: Duty, words: Words) -> str:
    """The matter, and by when."""
    title = own(one.title, CALLED)
    if not one.has_day:
        return words.say("home-vote-now", title=title)
    return words.say("home-vote", title=title, moment=words.moment(one.due, one.zone))


def _needed(one: Duty, words: Words) -> Block:
    label = words.say("button-explain" if one.act in ENDED else "button-needed")
    return button("decision.needed", label, one.decision, words.say("button-about", label=label, ref=one.ref))


def _render_declare_button(decision: str, ref: str, words: Words) -> Block:
    label = words.say("button-declare")
    return button("conflict.declare", label, decision, words.say("button-about", label=label, ref=ref))


def _section(key: str, lines: tuple[RegisterLine, ...], words: Words, voting_in: Collection[str] = ()) -> list[Block]:
    """List decisions under a heading. Those of the bodies in `voting_in` also offer to declare an interest."""
    if not lines:
        return []
    blocks: list[Block] = [header(words.say(key))]
    for at, line in enumerate(lines[:MAX_REQUESTS]):
        row = explain(line, words, f"{key}.{at}")
        if line.body.id in voting_in:
            row["elements"].append(_render_declare_button(line.id, line.ref, words))
        blocks += [rich(bullets([entry(line, words)])), row]
    return blocks


def places(found: Sequence[HomePlace], words: Words) -> list[Block]:
    """A line for each body; nothing for somebody who belongs to none."""
    if not found:
        return []
    lines = bullets([" ".join(_describe_place(place, words)) for place in found[:MAX_BODIES]])
    return [header(words.say("home-you")), rich(lines)]


def doors(brief: HomeBrief, words: Words) -> list[Block]:
    """The buttons to what is done and read most; what somebody may do in no body has none."""
    body = brief.bodies[0].id
    seated = [place for place in brief.places if place.seats]
    done = [button("interest.declare", words.say("button-declare"), body)]
    if brief.opens_in:
        done.insert(0, button("decision.open", words.say("button-open"), brief.opens_in))
    if (place := next((one for one in seated if one.terms.alternates is not None), None)) is not None:
        label = words.say("button-home-alternate", **body_words(place.terms))
        done.append(button("acting.name", label, place.body.id))
    if (place := next((one for one in seated if one.terms.proxies is not None), None)) is not None:
        done.append(button("acting.proxy", words.say("button-home-proxy"), place.body.id))
    read = [button(f"home.{page}", words.say(f"button-home-{page}"), body) for page in PAGES]
    return [actions("do", *done), actions("read", *read)]


def urgent(places: Sequence[HomePlace], words: Words) -> list[Block]:
    """For whoever the terms of a body let decide urgent matters alone: the button to it."""
    for place in places:
        said = place.terms.channels.get(Channel.URGENT)
        if said is not None and said.allowed and said.alone and place.terms.chair in place.seats:
            return [actions("urgent", button("decision.urgent", words.say("button-open-urgent"), place.body.id))]
    return []


def _describe_place(place: HomePlace, words: Words) -> list[str]:
    own_words = body_words(place.terms)
    facts = {
        "home-alternates": [person(who) for who in place.alternates],
        "home-acting-for": _seats(place, place.acting_for),
        "home-proxies-given": [person(who) for who in place.proxies_given],
        "home-proxies-held": _seats(place, place.proxies_held),
    }
    said = [words.say("home-place", body=stress(own(place.body.name, 100)), parts=words.listing(_parts(place, words)))]
    said += [words.say(key, who=words.listing(who), **own_words) for key, who in facts.items() if who]
    said += [_instructed(one, words) for one in place.instructed]
    if place.seats:
        declared = -1 if place.declared is None else place.declared
        said.append(words.say("home-not-declared" if declared < 0 else "home-declared", count=max(declared, 0)))
    if place.next_meeting is not None:
        said.append(words.say("home-next-meeting", moment=words.moment(place.next_meeting, place.terms.time_zone)))
    return said


def _instructed(one: Instructed, words: Words) -> str:
    """How one's own proxy votes, so that a slip of the finger is seen."""
    key = "home-instructed" if one.accepted else "home-instructed-asked"
    return words.say(key, ref=one.ref, choice=instruction(one.choice, words), proxy=one.proxy)


def _parts(place: HomePlace, words: Words) -> list[str]:
    """What somebody is in the body; an alternate is nothing else."""
    attends = [attendee.title for attendee in place.terms.attendees if attendee.id == place.attends_as]
    found = [*_seats(place, place.seats), *(own(title, 80) for title in attends)]
    found += [office_title(office, words) for office in place.offices]
    return found or [words.say("home-alternate", **body_words(place.terms))]


def _seats(place: HomePlace, seats: Sequence[str]) -> list[str]:
    return [own(place.terms.seat(seat).title, 80) for seat in seats]
