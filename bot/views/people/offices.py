"""The question and messages about a change of office, and the form that puts right a member with two places."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from bot.rules.terms.offices import has_distinct_roles, map_attached_offices
from bot.services.bodies.double_roles import VACANT, DoubleRole, MembersChecked
from bot.services.bodies.seating import LEAVES, STAYS
from bot.services.people.places import list_ordinary_seats
from bot.text import Words, own, person
from bot.views.bodies.setup import office_title
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, actions, button, message, note, section
from bot.views.components.form import Field, question
from bot.views.components.message_data import renders, text_of
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from bot.services.bodies.members import MembersBrief
    from bot.services.read_models.decision import DecisionBrief

Data = Mapping[str, object]


def ask_about_outgoing(brief: MembersBrief, words: Words) -> list[Block]:
    """Ask what happens to an officer who is replaced. A swap is offered only where no role represents anyone."""
    field = question("outgoing", "appoint-outgoing", words, optional=True)
    leaves = (LEAVES, words.say("appoint-outgoing-leaves"))
    if list_ordinary_seats(brief.terms) or map_attached_offices(brief.terms):
        choices = [(STAYS, words.say("appoint-outgoing-stays"), ""), (*leaves, "")]
        return [form.picked(question("outgoing", "appoint-outgoing", words), choices, entered=STAYS)]
    seats = [place for place in brief.places if place.kind is PlaceKind.SEAT]
    if not any(place.people and brief.terms.seat(place.place).office for place in seats):
        return []
    vacant = [place for place in seats if not place.people and not place.coming]
    roles = [
        (f"seat:{place.place}", words.say("appoint-outgoing-role", title=own(place.title, 100))) for place in vacant
    ]
    stays = words.say("appoint-outgoing-stays" if has_distinct_roles(brief.terms) else "appoint-outgoing-swaps")
    return [form.chosen(field, [leaves, (STAYS, stays), *roles])]


def _get_office(data: Data, words: Words) -> str:
    return own(text_of(data, "title"), 100) or office_title(text_of(data, "place"), words)


@renders("office-over")
def render_office_over(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell someone that they have given up an office, and are still a member."""
    facts = {name: own(text_of(data, name), 100) for name in ("body_name", "stays_as")}
    facts["title"] = _get_office(data, words)
    return note([words.say("office-over", **facts), words.say("office-over.next", **facts)])


@renders("not-appointed")
def render_not_appointed(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    facts = {"who": person(text_of(data, "person")), "place": _get_office(data, words)}
    facts["body"] = own(text_of(data, "body_name"), 100)
    key = {"in-office": "election-fell", "undone": "election-undone"}.get(text_of(data, "why"), "not-appointed")
    return note([words.say(key, **facts), words.say(f"{key}.{text_of(data, 'why')}", **facts)])


@renders("check-members")
def render_check_request(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    lines = [words.say("check-members", body=own(text_of(data, "body_name"), 100)), words.say("check-members.why")]
    check = button("members.check", words.say("title-check-members"), text_of(data, "body_id"))
    return message(lines, [section(*lines), actions("check", check)])


def render_check_form(body: str, cases: Sequence[DoubleRole], words: Words) -> Block:
    if not cases:
        return pages.page(words, "check-members", [words.say("check-members-none")])
    blocks = []
    for case in cases:
        facts = {"who": person(case.person), "office": own(case.office, 100), "place": own(case.title, 100)}
        choices = [(VACANT, words.say("check-members-vacant"), "")]
        if case.former:
            choices.insert(0, (case.former, words.say("check-members-former", name=own(case.former_name, 40)), ""))
        field = Field(name=case.seat, label=words.say("check-members-place"))
        blocks += [section(words.say("check-members-double", **facts)), form.picked(field, choices)]
    return form.sheet("members.check", "check-members", blocks, words, about=body)


def describe_checked(result: MembersChecked, words: Words) -> list[str]:
    restored = (words.say("check-members-restored", who=person(member)) for member in result.restored)
    return [words.say("check-members-done"), *restored]
