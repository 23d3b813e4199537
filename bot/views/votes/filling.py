"""What stands in the form of a new decision that an earlier one fills in; and that it comes too late to correct one."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.views.components import pages
from bot.views.components.blocks import Block, actions
from bot.views.decisions import buttons, translation

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.decisions.proposal import OpeningBrief
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words


def to_open_again(about: DecisionBrief) -> dict[str, str]:
    """The words and the amount of one that has ended."""
    entered = {"title": about.title, "text": about.text, "class": about.decision_class, "plan_line": about.plan_line}
    entered["papers"] = about.papers or ""
    entered |= translation.entered(about)
    if about.amount_pence:
        entered["amount"] = f"{about.amount_pence // 100}.{about.amount_pence % 100:02}"
    return entered


def to_correct(about: DecisionBrief, opening: OpeningBrief) -> dict[str, str]:
    """All that was sent to open it; the deadline only where the terms still give a vote as little time."""
    funding = about.funding
    entered = to_open_again(about) | {
        "reason": about.reason,
        "consulted": about.consulted or "",
        "confidential": about.confidential or "",
        "budget": funding.budget if funding else "",
        "project": funding.project if funding else "",
    }
    closes = about.closes_at
    if closes is not None and closes >= opening.earliest_of.get(about.decision_class, opening.earliest):
        local = closes.astimezone(ZoneInfo(opening.zone))
        entered |= {"date": local.date().isoformat(), "time": f"{local:%H:%M}"}
    return entered


def too_late(finding: Finding, about: DecisionBrief | None, words: Words) -> Block:
    """Why it is not corrected; where only answers stand in the way, with the button that withdraws it."""
    page = pages.refusal(finding, about.terms if about else None, words)
    if about is not None and finding.code == "answers-are-in":
        row = buttons.about(about, "decision.withdraw", words.say("button-withdraw-decision"), words)
        page["blocks"].append(actions("acts", row))
    return page
