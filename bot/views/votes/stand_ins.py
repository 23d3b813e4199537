"""The request, form and notice for a member who stands in for the Chair on a vote between meetings."""

from collections.abc import Sequence

from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.text import Words, body_words, strong
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, actions, section
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.layout import Part, by_names, compose, compose_about, get_title
from bot.views.decisions.wording import closing_time, running


def is_standing_back(brief: DecisionBrief) -> bool:
    """Return whether the reader is barred or has a stand-in. Until then, naming one is part of "I'm away"."""
    return bool(brief.reader and brief.reader.recused) or bool(brief.stand_in and brief.stand_in.person)


def offer_naming(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the button that names or replaces a stand-in, if the reader can do that now."""
    if brief.stand_in is None or not brief.stand_in.candidates:
        return []
    label = words.say("button-change-stand-in" if brief.stand_in.person else "button-name-stand-in")
    return [buttons.about(brief, "stand-in.name", label, words)]


@renders("stand-in-request")
def render_request(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Ask the Chair to name a member, or say how that stands. A confidential vote is given by its reference alone."""
    if not running(brief):
        return None
    former = text_of(data, "former")
    lead, *lines = _describe_request(brief, former, words)
    controls = offer_naming(brief, words) if former or is_standing_back(brief) else []
    parts: list[Part] = [*lines, actions("stand-in", *controls) if controls else ""]
    if brief.decision.confidential is not None:
        return compose(lead, brief.decision.ref, *parts)
    return compose_about(brief, words, lead, *parts)


def _describe_request(brief: DecisionBrief, former: str, words: Words) -> list[str]:
    stand_in, reader = brief.stand_in, brief.reader
    if stand_in is None or not stand_in.is_needed or reader is None or not reader.is_chair:
        return [words.say("stand-in-request-over")]
    if stand_in.person:
        return [words.say("stand-in-done", who=by_names(brief, [stand_in.person], words))]
    if not stand_in.candidates:
        return [words.say("stand-in-no-one")]
    if not (former or reader.recused):
        return [words.say("stand-in-request-over")]
    has_deputy = any(seat.awaits_alternate for seat in brief.seats if seat.seat in brief.mine)
    return [
        words.say("stand-in-request", moment=closing_time(brief, words)),
        words.say("stand-in-request.former", who=by_names(brief, [former], words)) if former else "",
        words.say("stand-in-request.deputy" if has_deputy else "stand-in-request.why", **body_words(brief.terms)),
    ]


@renders("vote-stand-in")
def render_named(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """Tell a member that they stand in, or that they no longer do."""
    if not running(brief):
        return None
    stand_in, reader, own_words = brief.stand_in, brief.reader, body_words(brief.terms)
    if stand_in is None or reader is None or stand_in.person != reader.person.id or not stand_in.is_needed:
        return compose_about(brief, words, words.say("vote-stand-in.over", **own_words))
    stage = "done" if stand_in.has_responded else "consensus" if brief.consenting else "vote"
    return compose_about(
        brief,
        words,
        words.say("vote-stand-in", **own_words),
        words.say(f"vote-stand-in.{stage}", moment=closing_time(brief, words)),
        words.say("vote-stand-in.limits"),
        actions("needed", buttons.needed(brief, words)),
    )


def render_form(brief: DecisionBrief, words: Words) -> Block:
    """Render the form. If its button was out of date, say how things stand instead."""
    if not running(brief):
        return pages.page(
            words,
            "refusal",
            [words.say("withdrawn" if brief.decision.current_state == "withdrawn" else "cover-closed")],
        )
    if not brief.possible_stand_ins:
        return pages.page(words, "refusal", _describe_request(brief, "", words))
    subject = get_title(brief, words) if brief.decision.confidential is None else brief.decision.ref
    blocks = [section(strong(subject)), ask_for_member(brief.possible_stand_ins, brief.terms, words)]
    title = words.say("button-name-stand-in")
    return form.modal(
        "stand-in.name", title, blocks, submit=title, close=words.say("close-form"), about=brief.decision.id
    )


def ask_for_member(members: Sequence[tuple[str, str]], terms: Terms, words: Words) -> Block:
    return form.one_of(form.question("member", "stand-in-member", words, own=body_words(terms)), members)
