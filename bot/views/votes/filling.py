"""Pre-fills the form for a new decision from an earlier one, to reopen it or to correct a mistake."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.facts.record import Channel
from bot.rules.parsing.motion_titles import get_stored_title
from bot.services.common.fields import copy_details, pick_details
from bot.services.decisions.decision_types import find_listed_type, is_type_settled
from bot.views.components import pages
from bot.views.components.blocks import Block, actions
from bot.views.decisions import buttons, translation
from bot.views.decisions.funding import NO_BUDGET
from bot.views.decisions.opening_form import preset_urgent_close
from bot.views.decisions.rescinding import preset_reason

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.decisions.proposal import OpeningBrief
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words


def to_open_again(about: DecisionBrief) -> dict[str, str]:
    """Return the form values for reopening a decision. A confidential one stays so unless the field is cleared."""
    decision = about.decision
    kind = "" if is_type_settled(about.terms, Channel.REMOTE) else find_listed_type(about.terms, decision.judged_as)
    entered = {"title": get_stored_title(decision.title), "text": decision.text, "class": kind}
    entered |= pick_details(copy_details(decision)) | preset_reason(about) | translation.entered(about)
    del entered["consulted"]  # That was about the earlier attempt.
    if about.amount_pence:
        entered["amount"] = f"{about.amount_pence // 100}.{about.amount_pence % 100:02}"
    if about.funding is not None and about.funding.budget:
        entered["budget"] = about.funding.budget
    return entered


def to_correct(about: DecisionBrief, opening: OpeningBrief) -> dict[str, str]:
    """Return the form values as they were submitted. The deadline is kept only if the terms still allow it."""
    funding = about.funding
    entered = to_open_again(about) | {
        "reason": about.decision.reason,
        "consulted": about.decision.consulted or "",
        "budget": (funding.budget if funding else "") or (NO_BUDGET if about.amount_pence else ""),
        "project": funding.project if funding else "",
    }
    return entered | keep_deadline(about, opening)


def keep_deadline(about: DecisionBrief, opening: OpeningBrief) -> dict[str, str]:
    """Return the deadline if the terms still allow it. If not, an urgent vote asks again when it closes."""
    closes, earliest = about.decision.closes_at, opening.earliest_of.get(about.decision.judged_as, opening.earliest)
    if closes is not None and closes >= earliest:
        local = closes.astimezone(ZoneInfo(opening.zone))
        return {"date": local.date().isoformat(), "time": f"{local:%H:%M}"}
    is_urgent = about.periods.is_urgent or about.was_urgent
    return preset_urgent_close(replace(opening, earliest=earliest, earliest_of={})) if is_urgent else {}


def too_late(finding: Finding, about: DecisionBrief | None, words: Words) -> Block:
    """Explain why a decision cannot be corrected, and offer to withdraw it if votes are the only obstacle."""
    page = pages.refusal(finding, about.terms if about else None, words)
    if about is not None and finding.code == "answers-are-in":
        row = buttons.about(about, "decision.withdraw", words.say("title-withdraw"), words)
        page["blocks"].append(actions("acts", row))
    return page
