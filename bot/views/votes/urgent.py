"""What one person decided alone, without a vote: who, for how much, why it could not wait, and what follows."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.text import own, own_lines
from bot.views.components.blocks import Message, message, paragraph, quote, rich, spaced
from bot.views.components.message_data import text_of
from bot.views.decisions import buttons
from bot.views.decisions.card import card, history
from bot.views.decisions.details import to_read
from bot.views.decisions.same_matter import describe_denied_links
from bot.views.decisions.wording import named, reason_kept, what_follows
from bot.views.votes.naming import by_name

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

REASON, TEXT = 500, 2900


def announced(brief: DecisionBrief, words: Words) -> Message:
    """What the channel has of a decision: its card, or that one person has decided it alone."""
    return urgent(brief, {}, words) if _alone(brief) else card(brief, words)


def _alone(brief: DecisionBrief) -> bool:
    return brief.terms.channels[brief.channel].alone and brief.state == "closed"


def urgent(brief: DecisionBrief, data: Mapping[str, object], words: Words) -> Message:
    """To the channel, and to every member at once; in the channel it is drawn anew when it is signed."""
    lead = words.say(
        "full-stop", sentence=words.say(_lead(brief), who=by_name(brief, brief.opened_by), decision=_what(brief, words))
    )
    why = _why(brief, words)
    text = own_lines(brief.text, TEXT, words.say("cut-here-closed"))
    denied = describe_denied_links(brief, words)
    after = [
        line
        for line in (to_read(brief, words), _kept(brief, words), _before(data, words), *denied, *_now(brief, words))
        if line
    ]
    shown = rich(
        paragraph(f"{lead}\n", bold=True),
        paragraph(f"{why}\n") if why else None,
        quote(text) if text else None,
        *(paragraph(line) for line in spaced(after)),
    )
    return message([lead, why, text, *after], [shown, buttons.explain(brief, words)])


def _why(brief: DecisionBrief, words: Words) -> str:
    return words.say("urgent-why", reason=own(brief.reason, REASON)) if brief.reason else ""


def _lead(brief: DecisionBrief) -> str:
    """Decided; or only wanted, while it waits for a ruling or a signature without which it is not decided at all."""
    outcome = brief.outcome
    if outcome is None or outcome.result is Result.CARRIED:
        return "urgent-decided"
    return "urgent-proposed" if outcome.waiting_for else "urgent-fallen"


def _what(brief: DecisionBrief, words: Words) -> str:
    """Its title and reference, and the sum."""
    called = named(brief, words)
    return words.say("dash", first=called, second=words.money(brief.amount_pence)) if brief.amount_pence else called


def _kept(brief: DecisionBrief, words: Words) -> str:
    if brief.confidential is None:
        return ""
    return words.say("card-withheld" if brief.withheld else "card-confidential", reason=reason_kept(brief.confidential))


def _now(brief: DecisionBrief, words: Words) -> list[str]:
    """What it still waits for; once that is nothing, who signed it; and the clause that lets one person decide."""
    waits = brief.outcome is not None and bool(brief.outcome.waiting_for)
    cited = words.cited(brief.terms.channels[brief.channel].clause)
    done = [] if waits else history(brief, words)
    return [*done, what_follows(brief, words), words.say("urgent-no-vote", cited=cited)]


def _before(data: Mapping[str, object], words: Words) -> str:
    """That the members are voting on the same matter, or how they ended it; nothing where they never had it."""
    ref, ended = text_of(data, "before"), text_of(data, "ended")
    if not ref:
        return ""
    if ended == "open":
        return words.say("urgent-while", ref=ref)
    return words.say("urgent-before", ref=ref, result=words.say(f"result-{ended}"))
