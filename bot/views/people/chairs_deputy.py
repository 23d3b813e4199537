"""The form and messages with which the members name a deputy for an absent Chair."""

from bot.services.alternates.chairs_deputy import NAMED, OPEN, ProposingBrief
from bot.text import Words, own
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, context, primary, section
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.people.mandates import Subject, name_both_ways, render_outcome, render_request

MAX_NAME = 100


def render_ask_button(body: str, words: Words) -> Block:
    return button("deputy.propose", words.say("button-propose-deputy"), body)


def render_form(brief: ProposingBrief, words: Words) -> Block:
    blocks = [
        context(words.called(own(brief.body.name, MAX_NAME))),
        section(words.say("deputy-proposal-intro", member=own(brief.chair, MAX_NAME), needed=brief.needed)),
        form.one_of(form.question("person", "deputy-proposal-person", words), brief.people),
    ]
    return form.sheet("deputy.propose", "deputy-proposal", blocks, words, about=brief.body.id)


@renders("deputy-proposed")
def render_members_request(_brief: object, data: Data, words: Words) -> Message:
    """Ask a member to agree to the deputy, or show how the request stands."""
    if text_of(data, "state") != OPEN:
        return _render_result(data, words)
    names, value = _read_names(data), f"{text_of(data, 'body_id')} {text_of(data, 'request')}"
    if data.get("agrees"):
        undo = button("deputy.disagree", words.say("button-deputy-disagree"), value)
        return render_outcome(words.say("deputy-proposed.agreed"), _describe(data, words), (), actions("deputy", undo))
    agree = primary(button("deputy.agree", words.say("button-agree"), value))
    effects = [
        words.say("deputy-proposed.effect", **names),
        words.say("deputy-proposed.needed", needed=data.get("needed", 0)),
    ]
    return render_request(words.say("deputy-proposed"), _describe(data, words), effects, actions("deputy", agree))


@renders("deputy-proposal-sent")
def render_receipt(_brief: object, data: Data, words: Words) -> Message:
    """Show the secretary how many members have agreed."""
    if text_of(data, "state") != OPEN:
        return _render_result(data, words)
    count = words.say("deputy-proposal-sent.count", count=data.get("count", 0), needed=data.get("needed", 0))
    return render_outcome(words.say("deputy-proposal-sent"), _describe(data, words), [count])


@renders("proposed-deputy-answered")
def render_deputys_answer(_brief: object, data: Data, words: Words) -> Message:
    """Tell the secretary whether the person whom the members named has accepted."""
    if text_of(data, "state") == "accepted":
        return render_outcome(words.say("absence-covered", **_read_names(data)), _describe(data, words))
    again = actions("cover", render_ask_button(text_of(data, "body_id"), words))
    return render_outcome(words.say("deputy-proposed.declined", **_read_names(data)), _describe(data, words), (), again)


def _render_result(data: Data, words: Words) -> Message:
    key = "deputy-proposed.named" if text_of(data, "state") == NAMED else "deputy-proposed.closed"
    return render_outcome(words.say(key, **_read_names(data)), _describe(data, words))


def _describe(data: Data, words: Words) -> Subject:
    title = words.say("deputy-proposed.subject", **_read_names(data))
    return Subject(title=title, details=[own(text_of(data, "body"), MAX_NAME)])


def _read_names(data: Data) -> dict[str, str]:
    keys = {"who": ("person", "name"), "member": ("given_by", "member")}
    return {fact: name_both_ways(text_of(data, ident), text_of(data, name))[0] for fact, (ident, name) in keys.items()}
