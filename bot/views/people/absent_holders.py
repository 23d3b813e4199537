"""Warnings to a member that the holder of their free proxy is away between meetings."""

from __future__ import annotations

from datetime import datetime

from bot.services.read_models.decision import DecisionBrief
from bot.text import HOME_ZONE, Words, own
from bot.views.components.blocks import Message, actions, button
from bot.views.components.cover import span
from bot.views.components.message_data import Data, renders, text_of
from bot.views.decisions.consensus import to_answer
from bot.views.decisions.titles import by_names
from bot.views.decisions.vote_blocks import render_notice, render_proposal
from bot.views.decisions.wording import running, until
from bot.views.people.cover_requests import MAX_BODY, Subject, render_outcome
from bot.views.people.names import name_both_ways


@renders("proxy-at-risk")
def render_vote_warning(brief: DecisionBrief, data: Data, words: Words) -> Message:
    proxy = next((proxy for proxy in brief.proxies if proxy.id == text_of(data, "proxy")), None)
    if proxy is None or proxy.state != "accepted":
        return render_notice(brief, words, [words.say("proxy-holder-ended")])
    who = by_names(brief, [proxy.holder_person], words)
    if not running(brief):
        return render_notice(brief, words, [words.say("cover-closed")])
    if any(seat.seat == proxy.grantor and seat.has_voted for seat in brief.seats):
        return render_notice(brief, words, [words.say("you-voted-by", who=who)])
    lines = [words.say("proxy-at-risk", who=who), words.say("proxy-void-again", moment=until(brief, words))]
    return render_notice(brief, words, lines, *render_proposal(brief, words), *to_answer(brief, words))


@renders("proxy-period-at-risk")
def render_period_warning(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Render the dates for which the holder is away, which may be only part of the proxy's period."""
    begins, ends = (
        datetime.fromisoformat(at) if (at := text_of(data, key)) else None for key in ("begins_at", "ends_at")
    )
    dates = span(words, text_of(data, "zone") or HOME_ZONE, None, begins, ends)
    subject = Subject(title=dates, details=[words.called(own(text_of(data, "body"), MAX_BODY))])
    lead = words.say("proxy-at-risk", who=name_both_ways(text_of(data, "person"), text_of(data, "name"))[0])
    again = button("acting.proxy", words.say("button-arrange-cover"), text_of(data, "body_id") or "any")
    return render_outcome(lead, subject, [words.say("cover-vote-or-ask")], actions("cover", again))
