"""Declaring interests, changing them, and reading what everybody has declared."""

from __future__ import annotations

from dataclasses import replace

from bot.handlers.core.answers import open_decision_modal, render_refusal_page, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.votes import conflicts
from bot.handlers.votes.open_votes import (
    declare_on_chosen_votes,
    list_chosen_votes,
    read_open_votes,
    respond_with_receipt,
)
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.references import telling
from bot.rules.terms.interests import NOTHING
from bot.services.common.fields import FieldErrors
from bot.services.interests.declarations import (
    ChangeInterest,
    DeclareInterest,
    EndInterest,
    InterestDeclared,
    change_interest,
    declare_interest,
    end_interest,
)
from bot.services.interests.form import read_interest
from bot.services.interests.register import (
    InterestQuery,
    InterestsQuery,
    bodies_to_declare_in,
    interest_of,
    interests_of,
)
from bot.services.read_models.register import BriefQuery, brief
from bot.views.components import pages
from bot.views.people import interests as views
from bot.views.votes import decision_forms

REGISTER = "page.interests"
_ITEM = (("item",), ("agenda", "item"), ("eitem",))
_INTEREST = (("interest",), ("interests",), ("new", "interest"), ("buddiant",), ("buddiannau",))
"""What is typed after "declare" besides a decision's reference."""


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate declare`, or the button; `declare REF` is about one decision, `declare item` about an agenda."""
    words = telling(tap.text)
    if words in _ITEM:
        return await conflicts.ask_for_item(desk, tap)
    if words and words not in _INTEREST:
        await open_decision_modal(desk, replace(tap, value=tap.text), decision_forms.conflict)
        return None
    places = await desk.read(bodies_to_declare_in, InterestsQuery(act=tap.act, channel=tap.channel))
    said = await desk.words(tap)
    chosen = next((place.body.id for place in places if place.body.id == tap.value), "")
    votes = await read_open_votes(desk, tap)
    await desk.open_modal(
        tap, views.declaring(places, said, chosen=chosen, votes=votes) if places else views.nobody(said)
    )
    return None


async def declare(desk: HandlerContext, tap: Interaction) -> Answer:
    """Declare an interest on the chosen votes, then add it to the register unless one of them is confidential."""
    command = DeclareInterest(act=tap.act, body=tap.entered("body") or tap.value, **_entered(tap))
    words = await desk.words(tap)
    if command.kind == NOTHING and list_chosen_votes(tap):
        return {"response_action": "errors", "errors": {"kind": words.say("open-votes-need-interest")}}
    if isinstance(errors := read_interest(command), FieldErrors):
        return await respond_to_form(desk, tap, errors, "")
    on_votes = await declare_on_chosen_votes(desk, tap)
    if on_votes.confidential:
        return await respond_with_receipt(desk, tap, [*on_votes.lines, words.say("open-vote-confidential")])
    result = await desk.run(declare_interest, command)
    done = "interest-nothing-done" if command.kind == NOTHING else "interest-declared-done"
    return await _respond(desk, tap, result, on_votes.lines, (done, "interest-late-done"))


async def nothing(desk: HandlerContext, tap: Interaction) -> Answer:
    """One tap records it, and the page or the home tab on which it was tapped shows it."""
    result = await desk.run(declare_interest, DeclareInterest(act=tap.act, body=tap.value, kind=NOTHING))
    if tap.view.get("type") != "modal":
        return None
    if isinstance(result, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
    else:
        await _redraw(desk, tap)
    return None


async def ask_change(desk: HandlerContext, tap: Interaction) -> Answer:
    await _about(desk, tap)
    return None


async def change(desk: HandlerContext, tap: Interaction) -> Answer:
    command = ChangeInterest(act=tap.act, interest=tap.value, **_entered(tap))
    if isinstance(errors := read_interest(command, nothing=False), FieldErrors):
        return await respond_to_form(desk, tap, errors, "")
    on_votes = await declare_on_chosen_votes(desk, tap)
    result = await desk.run(change_interest, command)
    return await _respond(desk, tap, result, on_votes.lines, ("interest-changed-done", "interest-change-late-done"))


async def end(desk: HandlerContext, tap: Interaction) -> Answer:
    command = EndInterest(act=tap.act, interest=tap.value, ends_on=tap.entered("ends_on"))
    return await respond_to_form(desk, tap, await desk.run(end_interest, command), "interest-ended-done")


async def use(desk: HandlerContext, tap: Interaction) -> Answer:
    """From a reminder: the form for a conflict on that decision, with what was declared before filled in."""
    decision, _, ident = tap.value.partition(":")
    found = await desk.read(interest_of, InterestQuery(act=tap.act, interest=ident))
    about = await desk.read(
        brief, BriefQuery(act=tap.act, decision=decision, channel=tap.channel, reader=tap.act.person)
    )
    said = await desk.words(tap)
    if about is None:
        await desk.open_modal(tap, pages.not_found(said))
        return None
    entered = {"kind": found.kind, "nature": found.nature, "organisation": found.organisation} if found else {}
    await desk.open_modal(tap, decision_forms.conflict(about, said, entered=entered))
    return None


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate interests`, or a button: the register of the body that is meant."""
    if tap.view.get("callback_id") == REGISTER:
        await _redraw(desk, tap)
        return None
    query = InterestsQuery(act=tap.act, body=tap.value, channel=tap.channel)
    found = await desk.read(interests_of, query)
    said = await desk.words(tap)
    await desk.open_modal(tap, views.nobody(said) if found is None else views.register(found, said))
    return None


async def _redraw(desk: HandlerContext, tap: Interaction) -> None:
    found = await desk.read(interests_of, InterestsQuery(act=tap.act, body=tap.value))
    if found is not None:
        await desk.update_modal(tap, views.register(found, await desk.words(tap)))


async def _about(desk: HandlerContext, tap: Interaction) -> None:
    """The form about one declaration of one's own."""
    found = await desk.read(interest_of, InterestQuery(act=tap.act, interest=tap.value))
    register = await desk.read(interests_of, InterestsQuery(act=tap.act, body=found.body)) if found else None
    said = await desk.words(tap)
    if found is None or register is None:
        await desk.open_modal(tap, views.nobody(said))
    elif tap.name == "interest.end":
        await desk.open_modal(tap, views.ending(found, register.today.isoformat(), said))
    else:
        await desk.open_modal(tap, views.changing(found, said, await read_open_votes(desk, tap)))


async def _respond(
    desk: HandlerContext, tap: Interaction, result: object, on_votes: list[str], keys: tuple[str, str]
) -> Answer:
    """Say what happened on the chosen votes and in the register. `keys` name the sentences for done and for late."""
    words = await desk.words(tap)
    if isinstance(result, Refusal) and on_votes:
        return await respond_with_receipt(desk, tap, [*on_votes, words.finding(result.finding, None)])
    if not isinstance(result, InterestDeclared):
        return await respond_to_form(desk, tap, result, "")
    done, late = keys
    text = words.say("interest-declared-suggested", count=result.suggested) if result.suggested else words.say(done)
    if result.late is not None:
        text = f"{text} {words.say(late, days=result.late, cited=words.cited(result.clause))}"
    return await respond_with_receipt(desk, tap, [*on_votes, text])


def _entered(tap: Interaction) -> dict[str, str]:
    names = ("kind", "nature", "organisation", "starts_on", "ends_on", "changed_on")
    return {name: tap.entered(name) for name in names}


ACTIONS = {
    "interest.declare": ask,
    "interest.nothing": nothing,
    "interest.change": ask_change,
    "interest.end": ask_change,
    "interest.use": use,
    "interests.show": show,
}
VIEWS = {"interest.declare": declare, "interest.change": change, "interest.end": end}
VERBS = {"declare": ask, "interests": show}
