"""A practice vote: its card, its receipts and its end, each marked as practice in its first words."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING, Any

from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.text import HOME_ZONE, own
from bot.views.components.blocks import (
    Message,
    actions,
    button,
    discreetly,
    header,
    message,
    note,
    paragraph,
    quote,
    rich,
    spaced,
)
from bot.views.components.message_data import text_of
from bot.views.decisions.buttons import CHOICES
from bot.views.decisions.tallies import ballots, with_needed

if TYPE_CHECKING:
    from bot.text import Words

Data = Mapping[str, Any]
NAME = 100


def card(_brief: object, data: Data, words: Words) -> Message:
    """To the channel, with a question that harms nobody; once it is over without its buttons."""
    title, question = words.say("practice-title"), words.say("practice-question")
    ident = text_of(data, "practice") or "-"
    if data.get("over") or not text_of(data, "ends_at"):
        over = words.say("practice-card-over")
        return message([title, over], [header(title), rich(quote(question), paragraph(over))])
    ends = words.moment(datetime.fromisoformat(text_of(data, "ends_at")), text_of(data, "zone") or HOME_ZONE)
    facts = {"who": own(text_of(data, "by"), NAME) or words.say("somebody"), "moment": ends}
    said = [words.say("practice-intro", **facts), words.say("practice-count", count=int(data.get("count") or 0))]
    row = [button(f"practice.{choice}", words.say(f"button-{choice}"), ident) for choice in CHOICES]
    end = button("practice.end", words.say("button-practice-end"), ident)
    shown = rich(quote(question), *(paragraph(line) for line in spaced(said)))
    return message([title, question, *said], [header(title), shown, actions("practice", *row, end)])


def receipt(_brief: object, data: Data, words: Words) -> Message:
    """To whoever tapped: what they chose, and what it would be worth. No notification tells a choice."""
    choice = words.say(f"choice-{text_of(data, 'choice') or 'for'}")
    real = words.say("practice-receipt-counts" if data.get("votes") else "practice-receipt-none")
    return discreetly(
        note([words.say("practice-receipt", choice=choice), real]), words.say("practice-receipt-notified")
    )


def result(_brief: object, data: Data, words: Words) -> Message:
    """To the channel: who took part, and how a real result would read."""
    names = words.listing(own(name, NAME) for name in data.get("names") or ())
    took = words.say("practice-took-part", count=int(data.get("count") or 0), names=names)
    said = [words.say("practice-over"), took]
    if text_of(data, "result"):
        said.append(words.say("practice-real", result=_real(data, words)))
    return note([*said, words.say("practice-next") if data.get("remote") else ""])


def _real(data: Data, words: Words) -> str:
    """The result by the body's terms, with its sums where there are any."""
    votes_for, against, abstained = data["votes"]
    needed, base = data["needed"]
    outcome = Outcome(
        result=Result(text_of(data, "result")),
        waiting_for=frozenset(Waiting(one) for one in data["waits"]),
        votes_for=votes_for,
        votes_against=against,
        abstentions=abstained,
        needed=needed,
        base=base,
    )
    votes = with_needed(ballots(outcome, words), outcome, words) if any(data["votes"]) else ""
    return f"{words.result(outcome)}. {votes}".strip()
