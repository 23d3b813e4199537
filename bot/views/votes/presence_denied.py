"""Tell members how someone else recorded their attendance at a meeting, and announce that they dispute it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING

from bot.text import own, own_lines
from bot.views.components.blocks import Message, actions
from bot.views.components.message_data import text_of
from bot.views.decisions import buttons
from bot.views.decisions.consensus import to_open_again
from bot.views.decisions.hindrances import describe_others, objections
from bot.views.decisions.layout import Quote, compose_about
from bot.views.votes.naming import by_name, speaker

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from storage.facts.around_meetings import Denial

Data = Mapping[str, object]

MAX_REASON_LENGTH, TEXT = 500, 1900
OF_PROXY = ("by-proxy", "set-aside")


def counted(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell a member how someone else recorded their part in a meeting, with a way to correct it."""
    if brief.state == "withdrawn":
        return compose_about(brief, words, words.say("counted-struck-out"))
    if data.get("is_over"):
        return compose_about(brief, words, words.say("counted-no-longer"))
    meeting, reader = text_of(data, "meeting"), brief.reader.person.id if brief.reader else ""
    how, answer = text_of(data, "how") or _infer_how_counted(brief, meeting), text_of(data, "answer") or "none"
    held_at = datetime.fromisoformat(written) if (written := text_of(data, "held_at")) else brief.opened_at
    lead = words.say("counted-by", who=by_name(brief, text_of(data, "by")), date=words.past(held_at, brief.zone))
    denial = next(
        (denial for denial in _get_denials(brief) if (denial.meeting, denial.person) == (meeting, reader)), None
    )
    is_decisive = how == "proxied" and brief.outcome is not None and "member" in brief.outcome.waiting_for
    label = words.say("button-confirm-again" if denial else "button-were-you-there" if is_decisive else "title-object")
    advice = {"proxied": "counted-how-proxied" if is_decisive else "counted-how-settled", "gone": "counted-how-gone"}
    return compose_about(
        brief,
        words,
        lead,
        Quote("" if answer == "agreed" else own_lines(brief.text, TEXT, words.say("cut-here-closed"))),
        words.money(brief.amount_pence) if how in OF_PROXY and brief.amount_pence else "",
        words.say(f"counted-{how}", answer=answer),
        words.say(f"counted-said-{denial.kind}") if denial else words.say(advice[how]) if how in advice else "",
        actions("object", buttons.about(brief, "vote.object", label, words)),
    )


def _infer_how_counted(brief: DecisionBrief, meeting: str) -> str:
    """Infer how a member was counted, for messages queued by a release that did not store it."""
    return "agreed" if brief.room is not None and brief.room.meeting == meeting else "ratified"


def _get_denials(brief: DecisionBrief) -> tuple[Denial, ...]:
    return brief.dispute.denials if brief.dispute is not None else ()


def count_denied(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the channel, the secretary and the recorder that a member disputes the record, and what follows."""
    who, seat = text_of(data, "person"), text_of(data, "seat")
    denial = next((denial for denial in _get_denials(brief) if (denial.person, denial.seat) == (who, seat)), None)
    lead = words.say(
        f"count-denied-{denial.kind if denial else 'nothing'}", who=speaker(brief, by_name(brief, who), seat, words)
    )
    reason = Quote(own(denial.words, MAX_REASON_LENGTH) if denial else "")
    effect, others = objections(brief, words, but=seat), describe_others(data, words)
    return compose_about(brief, words, lead, reason, effect, others, *to_open_again(brief, words))
