"""The announcement of a chair's action: who took it, its cost, why it could not wait, and what follows."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.record.decision_status import NOT_FINAL, State
from bot.text import own, own_lines, strong
from bot.text.urgent import choose_urgent_key
from bot.views.components.blocks import Message, header, message, paragraph, quote, rich, section, spaced
from bot.views.components.message_data import renders, text_of
from bot.views.components.repeated_requests import remove_repeated_vote
from bot.views.decisions import buttons
from bot.views.decisions.card import card, history
from bot.views.decisions.details import to_read
from bot.views.decisions.layout import get_cost, join_facts
from bot.views.decisions.same_matter import describe_denied_links
from bot.views.decisions.status import name_status
from bot.views.decisions.vote_blocks import name_cost_confirmer
from bot.views.decisions.wording import reason_kept, running, what_follows
from bot.views.votes.naming import by_name
from bot.views.votes.requests import render_request

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

REASON, TEXT = 500, 2900
TITLE = 150
_NOT_IN_EFFECT = {
    **dict.fromkeys((State.RULING, State.SIGNATURE), "urgent-proposed"),
    **dict.fromkeys((State.INVALID, State.INQUORATE, State.NOT_CARRIED), "urgent-fallen"),
}


@renders("card")
def announced(brief: DecisionBrief, _data: Mapping[str, object], words: Words) -> Message:
    """Render a decision's main channel message: the announcement of a chair's action, or else the vote card."""
    return urgent(brief, {}, words) if _is_chairs_action(brief) else card(brief, words)


@renders("matter-told")
def render_private_copy(brief: DecisionBrief, _data: Mapping[str, object], words: Words) -> Message | None:
    """Give a member the whole of a confidential decision. It has no turnout, since it is not updated on each vote."""
    if brief.withheld:
        return None
    if not running(brief):
        return announced(brief, {}, words)
    request = render_request(
        brief, words, heading=words.say("card-confidential-title") if brief.decision.confidential else ""
    )
    return remove_repeated_vote(request, brief, _data)


def _is_chairs_action(brief: DecisionBrief) -> bool:
    return brief.terms.channels[brief.decision.channel].alone and brief.decision.current_state == "closed"


@renders("urgent-decided")
def urgent(brief: DecisionBrief, data: Mapping[str, object], words: Words) -> Message:
    """Announce a chair's action to the channel and to each member. Every copy is updated when it is signed."""
    heading, title = _name_action(brief, words), own(brief.decision.title, TITLE)
    facts = join_facts(get_cost(brief, words), words.say("urgent-by", who=by_name(brief, brief.decision.opened_by)))
    facts = join_facts(facts, name_cost_confirmer(brief, words))
    text = own_lines(brief.decision.text, TEXT, words.say("cut-here-closed"))
    reason = own(brief.decision.reason, REASON)
    notes = [
        to_read(brief, words),
        _describe_confidentiality(brief, words),
        words.say("action-corrects", ref=brief.corrects) if brief.corrects else "",
        _describe_earlier_vote(data, words),
        *describe_denied_links(brief, words),
    ]
    notes = [line for line in (*notes, *_describe_progress(brief, words)) if line]
    blocks = [header(heading), section(strong(title), facts)]
    blocks += [rich(quote(text))] if text else []
    blocks += [rich(paragraph(words.say("urgent-why")), quote(reason))] if reason else []
    blocks += [rich(*map(paragraph, spaced(notes)))] if notes else []
    why = f"{words.say('urgent-why')} {reason}" if reason else ""
    lines = [
        words.say("colon", label=heading.lstrip("⏳❌ "), said=title),
        facts,
        text,
        why,
        *notes,
        brief.decision.ref,
    ]
    if brief.decision.confidential is not None:
        lines = [
            words.say("colon", label=heading.lstrip("⏳❌ "), said=brief.decision.ref),
            _describe_confidentiality(brief, words),
        ]
    return message(
        lines, [*blocks, *buttons.offer_papers(brief, words), buttons.explain(brief, words)], footer=brief.decision.ref
    )


def _name_action(brief: DecisionBrief, words: Words) -> str:
    """Return the headline, unless it would hide that this is a chair's action which has not taken effect."""
    status = brief.status
    if key := _NOT_IN_EFFECT.get(status.state):
        return words.say(choose_urgent_key(key, brief.terms))
    headline = name_status(status, words)
    return f"⏳ {headline}" if status.state in NOT_FINAL else headline


def _describe_confidentiality(brief: DecisionBrief, words: Words) -> str:
    if brief.decision.confidential is None:
        return ""
    return words.say(
        "card-withheld" if brief.withheld else "card-confidential", reason=reason_kept(brief.decision.confidential)
    )


def _describe_progress(brief: DecisionBrief, words: Words) -> list[str]:
    """Say what the action still needs or, if it needs nothing more, who signed it."""
    return [*([] if brief.status.steps else history(brief, words)), what_follows(brief, words)]


def _describe_earlier_vote(data: Mapping[str, object], words: Words) -> str:
    """Say that members are voting on the same matter, or how their vote ended. Return "" if there was none."""
    ref, ended = text_of(data, "before"), text_of(data, "ended")
    if not ref:
        return ""
    if ended == "open":
        return words.say("urgent-while", ref=ref)
    return words.say("urgent-before", ref=ref, result=words.say(f"result-{ended}"))
