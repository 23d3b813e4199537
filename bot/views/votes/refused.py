"""Show a refusal with members' names, and with the buttons for what the reader can do instead."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Protocol

from bot.services.read_models.decision import DecisionBrief
from bot.views.components import pages
from bot.views.components.blocks import actions
from bot.views.decisions import buttons
from bot.views.decisions.consensus import answering, to_open_again
from bot.views.decisions.wording import running

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from bot.text import Words
    from bot.views.components.blocks import Block


class Place(Protocol):
    """Where an act was refused: on a decision, at a meeting, in a body."""

    @property
    def terms(self) -> Terms: ...
    @property
    def held(self) -> Mapping[str, str]:
        """The names of those in the seats."""
        ...

    @property
    def mine(self) -> frozenset[str]:
        """The seats of the reader."""
        ...

    @property
    def names(self) -> Mapping[str, str]:
        """The names of those in the seats, by person."""
        ...


def knowing(words: Words, place: Place | None) -> Words:
    """Words that call those in the seats there by name, and the reader "you"."""
    return words if place is None else words.naming(place.held, place.mine, place.names)


def decision_of(place: Place | None) -> DecisionBrief | None:
    """The decision on which the act was refused, if it was on one."""
    return place if isinstance(place, DecisionBrief) else None


def name_act(act: str, finding: Finding, brief: DecisionBrief | None) -> str:
    """Return the name of a refused action. A voter whose earlier vote still counts was only refused a change."""
    has_voted = brief is not None and brief.reader is not None and brief.reader.my_ballot is not None
    is_change = finding.code == "ballot-stands" or (has_voted and finding.code in {"closed", "decision-closed"})
    return "ballot-change" if act == "ballot" and is_change else act


def page(finding: Finding, place: Place | None, words: Words) -> Block:
    """A refusal in the place of a form. A further page may be one more than Slack opens, so only a vote is offered."""
    shown = pages.refusal(finding, place.terms if place else None, knowing(words, place))
    brief = decision_of(place)
    offered = _voting(brief, words) if brief and _voting in _ways(finding, brief) else []
    return {**shown, "blocks": [*shown["blocks"], *offered]}


def instead(finding: Finding, brief: DecisionBrief, words: Words) -> list[Block]:
    """The buttons for what the reader can do instead; none where there is no such act."""
    return [row for way in _ways(finding, brief) for row in way(brief, words)]


def _voting(brief: DecisionBrief, words: Words) -> list[Block]:
    """The vote itself, or the answer that is sought before it, for whoever owes it or can change it."""
    reader = brief.reader
    if reader is None or reader.recused or not running(brief):
        return []
    if not reader.owes and (reader.my_ballot is None or not brief.terms.ballots.may_change):
        return []
    return [answering(brief, words) if brief.consenting else buttons.voting(brief, words)]


def _how_it_stands(brief: DecisionBrief, words: Words) -> list[Block]:
    return [actions("needed", buttons.needed(brief, words))] if running(brief) else []


def _how_it_ended(brief: DecisionBrief, words: Words) -> list[Block]:
    """Why it ended so; and the way to open it again, for whoever may."""
    return [] if running(brief) else [buttons.explain(brief, words), *to_open_again(brief, words)]


Way = Callable[[DecisionBrief, "Words"], "list[Block]"]
INSTEAD: Mapping[str, Way] = {
    **dict.fromkeys(("already-voted", "several-seats", "own-vote-recorded"), _voting),
    **dict.fromkeys(("no-alternates", "no-proxies", "proxy-chain", "proxy-to-oneself"), _voting),
    **dict.fromkeys(("no-consensus-sought", "vote-comes-later", "vote-already-open"), _voting),
    **dict.fromkeys(("decision-still-open", "still-open"), _how_it_stands),
    **dict.fromkeys(("decision-closed", "closed", "decision-withdrawn", "overtaken", "opened-again"), _how_it_ended),
    **dict.fromkeys(("no-signature-wanted", "already-signed", "count-disputed", "votes-disputed"), _how_it_ended),
    **dict.fromkeys(("no-ratification-wanted", "no-tie-to-break", "no-tie", "casting-given"), _how_it_ended),
    **dict.fromkeys(("no-confirmation-wanted", "already-confirmed", "casting-ended"), _how_it_ended),
}
"""By the code of a refusal, what can be done instead; what is not here has no button that would help."""


def _ways(finding: Finding, brief: DecisionBrief) -> tuple[Way, ...]:
    """None where the refusal speaks of somebody else's seat: a vote of the reader's own is no answer to that."""
    way = INSTEAD.get(finding.code)
    return (way,) if way is not None and finding.facts.get("seat", "") in {"", *brief.mine} else ()
