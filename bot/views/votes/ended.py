"""Messages that something counts no more: a vote, a proxy, the right to act; and what its member can do instead."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, body_words, person
from bot.views.components.blocks import Message, note
from bot.views.components.message_data import text_of
from bot.views.decisions.consensus import to_answer
from bot.views.decisions.titles import in_short, sitting
from bot.views.decisions.wording import running, until

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from storage.facts import Nomination

Data = Mapping[str, object]


def ballot_void(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To whoever cast it: the vote counts no more, and why."""
    why = text_of(data, "why")
    key = f"void-{why}" if words.has(f"void-{why}") else "void-otherwise"
    facts = {"decision": in_short(brief, words), "ballot": text_of(data, "ballot"), **body_words(brief.terms)}
    return note([words.say(key, **facts), words.say("void-kept")])


def alternate_ended(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To the alternate: the right to act has ended. To the member whose seat it is: that nobody votes for it now."""
    offer = next((n for n in brief.nominations if n.id == text_of(data, "nomination")), None)
    if offer and brief.reader and brief.reader.person.id != offer.person:
        return _alone_again(brief, offer, words)
    seat = offer.seat if offer else text_of(data, "seat")
    facts = {"seat": sitting(brief, seat, words), "decision": in_short(brief, words), **body_words(brief.terms)}
    why = text_of(data, "why")
    key = f"alternate-ended-{why}"
    if text_of(data, "was") == "offered":
        return note([words.say("alternate-unasked", **facts)])
    return note([words.say(key if why and words.has(key) else "alternate-ended", **facts)])


def _alone_again(brief: DecisionBrief, offer: Nomination, words: Words) -> Message:
    facts = {"who": person(offer.person), "decision": in_short(brief, words)}
    said = words.say("alternate-out", **facts, **body_words(brief.terms))
    if not running(brief):
        return note([said])
    if brief.channel == "meeting":
        return note([said, words.say("alternate-out-meeting")])
    return note([said, words.say("alternate-out-now", moment=until(brief, words))], *to_answer(brief, words))


def proxy_void(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To those concerned: a proxy counts no more, and why."""
    proxy = next((p for p in brief.proxies if p.id == text_of(data, "proxy")), None)
    seat = proxy.grantor if proxy else (text_of(data, "grantor") or text_of(data, "seat"))
    why = text_of(data, "why")
    key = f"proxy-void-{why}" if why and words.has(f"proxy-void-{why}") else "proxy-void"
    gave = proxy is not None and brief.reader is not None and brief.reader.person.id == proxy.lodged_by
    whose = words.say("proxy-yours") if gave else words.say("proxy-of", seat=sitting(brief, seat, words))
    facts = {"proxy": whose, "decision": in_short(brief, words), **body_words(brief.terms)}
    if why in {"holder-recused", "holder-left"} and gave and running(brief):
        again = words.say("proxy-void-again", moment=until(brief, words))
        return note([words.say(key, **facts), again], *to_answer(brief, words))
    return note([words.say(key, **facts)])
