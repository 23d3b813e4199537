"""The card, receipts and result of a practice vote. Each starts by saying that it is practice."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.text import HOME_ZONE, Words, own, strong
from bot.views.components.blocks import (
    Message,
    actions,
    button,
    header,
    message,
    quote,
    rich,
    section,
)
from bot.views.components.message_parts import renders, text_of
from bot.views.decisions.buttons import CHOICES
from bot.views.decisions.layout import join_facts, some

Data = Mapping[str, Any]
NAME = 100


@renders("practice-card")
def card(_brief: object, data: Data, words: Words) -> Message:
    """Render the practice card, which loses its buttons when the practice ends."""
    title, proposal = words.say("practice-title"), words.say("practice-question")
    unrecorded = words.say("practice-unrecorded")
    if data.get("over") or not text_of(data, "ends_at"):
        over = words.say("practice-over")
        return message([f"{over}. {unrecorded}."], [header(over), rich(quote(proposal))], footer=unrecorded)
    ends_at = words.deadline(datetime.fromisoformat(text_of(data, "ends_at")), text_of(data, "zone") or HOME_ZONE)
    deadline = words.say("practice-deadline", moment=ends_at)
    turnout = words.say("practice-count", count=int(data.get("count") or 0))
    practice, starter = text_of(data, "practice") or "-", own(text_of(data, "by"), NAME)
    choices = [button(f"practice.{choice}", words.say(f"choice-{choice}"), practice) for choice in CHOICES]
    row = actions("practice", *choices, button("practice.end", words.say("button-practice-end"), practice))
    return message(
        [f"{title}: {deadline}. {proposal} {turnout}. {unrecorded}."],
        [header(title), section(strong(deadline)), rich(quote(proposal)), section(strong(turnout)), row],
        footer=join_facts(words.say("practice-intro", who=starter) if starter else "", unrecorded),
    )


@renders("practice-receipt")
def receipt(_brief: object, data: Data, words: Words) -> Message:
    """Show the voter their choice. As in a real vote, the notification does not reveal it."""
    voted = words.say("you-voted", choice=text_of(data, "choice") or "for")
    in_a_real_vote = words.say("practice-receipt-counts" if data.get("votes") else "practice-receipt-none")
    blocks = [section(strong(words.say("practice-title"))), section(strong(voted), in_a_real_vote)]
    return message([words.say("practice-receipt-notified")], blocks, footer=words.say("practice-unrecorded"))


@renders("practice-result")
def result(_brief: object, data: Data, words: Words) -> Message:
    """Tell the channel who took part, and what the result of a real vote would have been."""
    names = some([own(name, NAME) for name in data.get("names") or ()], words)
    over, unrecorded = words.say("practice-over"), words.say("practice-unrecorded")
    took_part = words.say("practice-took-part", count=int(data.get("count") or 0), names=names)
    outcome, *figures = _describe_result(data, words) if text_of(data, "result") else [""]
    real_vote = words.say("practice-next") if data.get("remote") else ""
    blocks = [header(over), section(strong(outcome), *figures, took_part), *([section(real_vote)] if real_vote else [])]
    sentences = [f"{line}." for line in (over, outcome, *figures, unrecorded) if line]
    return message([" ".join([*sentences, took_part])], blocks, footer=unrecorded)


def _describe_result(data: Data, words: Words) -> list[str]:
    """Give the result under the committee's rules and, if anyone voted, the figures."""
    outcome = Outcome(result=Result(text_of(data, "result")), waiting_for=frozenset(map(Waiting, data["waits"])))
    heading = words.say("practice-real", result=words.heading(outcome))
    if not any(data["votes"]):
        return [heading]
    votes = words.say("figures-votes", **dict(zip(CHOICES, data["votes"], strict=True)))
    needed, _ = data["needed"]
    is_informative = (needed or 0) > 1  # "1 needed" says nothing that the figures do not.
    return [heading, words.say("figures-needed", figures=votes, needed=needed) if is_informative else votes]
