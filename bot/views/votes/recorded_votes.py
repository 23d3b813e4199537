"""Messages about a vote that the secretariat recorded for a member: the notice, the receipt, the objection."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, own, person, stress
from bot.views.components.blocks import Block, Message, actions, asking_first, discreetly, note
from bot.views.components.message_data import text_of
from bot.views.decisions import buttons
from bot.views.decisions.hindrances import objections
from bot.views.decisions.wording import named, running, until
from bot.views.votes.naming import by_name, member

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from storage.facts import RecordedVote

Data = Mapping[str, object]


def _vote(brief: DecisionBrief, data: Data) -> RecordedVote | None:
    return next((vote for vote in brief.recorded if vote.ballot == text_of(data, "ballot")), None)


def vote_recorded(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """To the channel, at once: for whom, how it came and who took it down; never how it was cast."""
    vote = _vote(brief, data)
    if vote is None:
        return None
    facts = {
        "seat": member(brief, vote.seat, words),
        "decision": named(brief, words),
        "received": words.say(f"received-{vote.received}"),
        "who": by_name(brief, vote.recorded_by),
    }
    return note([words.say("vote-recorded", **facts)])


def recorded_receipt(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """To the member: what was taken down in their name, what shows it, and how to object."""
    vote = _vote(brief, data)
    if vote is None:
        return None
    if vote.objected_at is not None:
        return _objected(brief, vote, words)
    choice = text_of(data, "choice")
    key = "recorded-receipt-abstain" if choice == "abstain" else "recorded-receipt"
    said = words.say(
        key,
        choice=stress(words.say(f"choice-{choice}")) if choice else "",
        decision=named(brief, words),
        received=words.say(f"received-{vote.received}"),
        ballot=stress(vote.ballot),
    )
    label = words.say("button-object")
    how = "recorded-how" if running(brief) else "recorded-how-late"
    lines = [
        said,
        words.say("recorded-evidence", who=person(vote.recorded_by), words=own(vote.evidence, 500)),
        words.say(how, object=label, moment=until(brief, words)),
    ]
    rows = [buttons.voting(brief, words)] if running(brief) else []
    shown = note(lines, actions("object", buttons.about(brief, "vote.object", label, words)), *rows)
    return discreetly(shown, words.say("recorded-receipt-notified", decision=named(brief, words)))


def _objected(brief: DecisionBrief, vote: RecordedVote, words: Words) -> Message:
    facts = {"ballot": vote.ballot, "decision": named(brief, words), "moment": until(brief, words)}
    lead = words.say("recorded-objected", **facts)
    if running(brief):
        return note([lead, words.say("recorded-objected-void", **facts)], buttons.voting(brief, words))
    if vote.withdrawn_at is not None:
        return note([words.say("recorded-stands-again", **facts)], buttons.explain(brief, words))
    said = [lead, words.say("recorded-objected-late")]
    if not withdrawable(brief, vote):
        return note(said)
    return note([*said, words.say("recorded-objected-mistake")], actions("object", stand_by(brief, words)))


def withdrawable(brief: DecisionBrief, vote: RecordedVote) -> bool:
    """Whether the objection to a vote that counted at the close can still be withdrawn."""
    again = brief.dispute is not None and brief.dispute.again
    return brief.state == "closed" and vote.disowned and vote.ballot in brief.taken_down and not again


def stand_by(brief: DecisionBrief, words: Words) -> Block:
    """Withdraws an objection made after the close; asked about first, for it is done once."""
    label = words.say("button-withdraw-objection")
    asked = words.say("withdraw-objection-sure", decision=named(brief, words))
    made = buttons.about(brief, "objection.withdraw", label, words)
    return asking_first(made, words.say("withdraw-objection-title"), asked, label, words.say("close-form"))


def vote_objected(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """To the channel, the secretariat and whoever presides: who objects to what, and what becomes of it."""
    vote = _vote(brief, data)
    if vote is None:
        return None
    facts = {"who": by_name(brief, vote.person), "ballot": vote.ballot, "decision": named(brief, words)}
    if data.get("withdrawn") is True:
        return note([words.say("objection-withdrawn", **facts), objections(brief, words)])
    key = "vote-objected" if data.get("voided") is True else "vote-objected-late"
    why = words.say("vote-objected-why", words=own(vote.objection, 500)) if vote.objection else ""
    return note([words.say(key, **facts), why, objections(brief, words)])
