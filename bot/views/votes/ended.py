"""Notices that a vote, a proxy or a deputy's appointment no longer counts, or that it counts again."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, body_words
from bot.views.components.blocks import Message, actions
from bot.views.components.message_data import renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.consensus import to_answer
from bot.views.decisions.layout import Part, compose_about
from bot.views.decisions.readers import can_vote
from bot.views.decisions.titles import by_names, sitting
from bot.views.decisions.wording import running, until

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from storage.facts import Nomination

Data = Mapping[str, object]
_WHY_UNCOVERED = {"period-over": "alternate-ended-period-over", "holder-left": "alternate-out-left"}
_RULINGS = frozenset({"recused", "holder-recused", "ruling-changed"})
"""The reasons that concern one decision, and leave the rest of the cover in force."""


@renders("ballot-void")
def ballot_void(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell a member that their vote no longer counts, and why, or that their deputy's does not."""
    if (deputy := text_of(data, "deputy")) and brief.reader is not None and brief.reader.person.id != deputy:
        lead = words.say("void-deputy", who=by_names(brief, [deputy], words))
        reason = words.say("void-departed" if text_of(data, "why") == "departed" else "void-over-limit")
        return compose_about(brief, words, lead, reason, *(to_answer(brief, words) if can_vote(brief) else ()))
    return compose_about(
        brief,
        words,
        words.say("void-lead"),
        _explain_reason(f"void-{text_of(data, 'why')}", brief, words),
        words.say("void-kept"),
    )


@renders("vote-restored")
def vote_restored(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell someone that a vote of theirs which was set aside counts again."""
    lead, *others = list_restored(data, words) or [words.say("restored-vote")]
    return compose_about(brief, words, lead, *others, actions("restored", buttons.needed(brief, words)))


def list_restored(data: Data, words: Words) -> list[str]:
    """Return a sentence for each thing that a message says counts again."""
    restored = data.get("restored")
    return [words.say(f"restored-{what}") for what in restored] if isinstance(restored, list | tuple) else []


def list_vote_effects(data: Data, words: Words) -> list[str]:
    """Say what a ruling restored, and what it did to a lodged vote. Neither gives the member's choice."""
    lodged = text_of(data, "lodged")
    return [*list_restored(data, words), *([words.say(f"ruled-lodged-{lodged}")] if lodged else [])]


@renders("alternate-ended")
def alternate_ended(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell a deputy that they no longer act for the member, or the member that no one is covering for them."""
    offer = next((offer for offer in brief.nominations if offer.id == text_of(data, "nomination")), None)
    if offer and brief.reader and brief.reader.person.id != offer.person:
        return _render_uncovered(brief, offer, text_of(data, "why"), words)
    member = by_names(brief, [offer.nominated_by], words) if offer else sitting(brief, text_of(data, "seat"), words)
    if text_of(data, "was") == "offered":
        return compose_about(brief, words, words.say("alternate-unasked", seat=member))
    lead = words.say("alternate-left-out" if text_of(data, "why") in _RULINGS else "alternate-ended", seat=member)
    return compose_about(brief, words, lead, _explain_reason(f"alternate-ended-{text_of(data, 'why')}", brief, words))


def _render_uncovered(brief: DecisionBrief, offer: Nomination, why: str, words: Words) -> Message:
    lead = words.say(
        "alternate-out-here" if why in _RULINGS else "alternate-out", who=by_names(brief, [offer.person], words)
    )
    parts: list[Part] = [words.say(_WHY_UNCOVERED.get(why, "alternate-out-why"))]
    if running(brief) and brief.decision.channel == "meeting":
        parts.append(words.say("alternate-out-meeting", **body_words(brief.terms)))
    elif running(brief):
        parts += [words.say("alternate-out-now", moment=until(brief, words)), *to_answer(brief, words)]
    return compose_about(brief, words, lead, *parts)


@renders("proxy-void")
def proxy_void(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the member who gave a proxy, or the one who held it, that it no longer counts."""
    proxy = next((proxy for proxy in brief.proxies if proxy.id == text_of(data, "proxy")), None)
    seat = proxy.grantor if proxy else (text_of(data, "grantor") or text_of(data, "seat"))
    is_own = proxy is not None and brief.reader is not None and brief.reader.person.id == proxy.lodged_by
    lead = words.say("proxy-void-yours") if is_own else words.say("proxy-void-of", seat=sitting(brief, seat, words))
    if text_of(data, "why") in _RULINGS:
        lead = (
            words.say("proxy-left-out-yours")
            if is_own
            else words.say("proxy-left-out-of", seat=sitting(brief, seat, words))
        )
    if proxy is not None and text_of(data, "was") == "offered":
        people = {"who": by_names(brief, [proxy.holder_person], words), "member": sitting(brief, seat, words)}
        lead = words.say("cover-own-ended" if is_own else "cover-ended", **people)
    parts: list[Part] = [_explain_reason(f"proxy-void-{text_of(data, 'why')}", brief, words)]
    if text_of(data, "why") in {"holder-recused", "holder-left", "period-over"} and is_own and running(brief):
        parts += [words.say("proxy-void-again", moment=until(brief, words)), *to_answer(brief, words)]
    return compose_about(brief, words, lead, *parts)


def _explain_reason(key: str, brief: DecisionBrief, words: Words) -> str:
    """Return the message for a reason, or "" if that reason has none."""
    return words.say(key, **body_words(brief.terms)) if words.has(key) else ""
