"""The three declaration forms of earlier releases, as presets of the one "Declare an interest" form."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.rules.terms.parts import Terms
from bot.services.conflicts.declaration_options import DeclarationOptions
from bot.services.conflicts.items_ahead import ItemToDeclareOn
from bot.services.interests.open_votes import OpenVote
from bot.services.interests.register import DeclareIn
from bot.services.read_models.decision import DecisionBrief
from bot.text import Words, person
from bot.views.components.blocks import Block
from bot.views.people.declaration_form import MEETING, REGISTER, prefill, render_form
from bot.views.votes.decision_forms import no_seat


def conflict(brief: DecisionBrief, words: Words, *, entered: Mapping[str, str] | None = None) -> Block:
    body, values = brief.body, entered or {}
    vote = OpenVote(
        id=brief.id,
        ref=brief.ref,
        title=brief.title,
        committee=body.name,
        own_ruling=brief.terms.conflicts.members_decide,
        declared=False,
        confidential=brief.confidential is not None,
    )
    options = DeclarationOptions(committees=((body.id, body.name),), body=body.id, terms=brief.terms, votes=(vote,))
    filled = prefill(values.get("kind", ""), values.get("nature", ""), values.get("organisation", ""), words)
    return no_seat(brief, words) or render_form(options, words, filled)


def declaring_in_register(places: Sequence[DeclareIn], words: Words, *, chosen: str = "") -> Block:
    place = next((place for place in places if place.body.id == chosen), places[0])
    committees = tuple((place.body.id, place.body.name) for place in places)
    options = DeclarationOptions(committees=committees, body=place.body.id, within_days=place.within)
    return render_form(options, words, {"about": REGISTER})


def declaring_on_item(items: Sequence[ItemToDeclareOn], words: Words) -> Block:
    body, name = (items[0].body_id, items[0].body) if items else ("", "")
    options = DeclarationOptions(committees=((body, name),), body=body, items=tuple(items))
    return render_form(options, words, {"about": MEETING})


def declared(asked: str | None, as_what: str, terms: Terms | None, words: Words) -> str:  # noqa: ARG001
    outcome = words.say("interest-done.vote", who=person(asked)) if asked else words.say("interest-done.no-one")
    return f"{words.say('interest-done')} {outcome}"
