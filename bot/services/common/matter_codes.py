"""The refusals around what a matter needs besides votes, each with its meaning and its facts."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping

AROUND_MATTERS: Mapping[str, str] = {
    # --- money ---------------------------------------------------------------------------------------
    "budget-unnamed": "There are several budgets, or none of that name: the form must name one.",
    "not-your-word": "Only whoever said that it commits money takes that back, or whoever presides.",
    "no-money-said": "Nobody says that it commits money.",
    "money-taken-back": "Somebody there took back that it commits money; nobody else was asked. Facts: by, planned.",
    "money-just-taken-back": "Whoever acts took that back a moment ago, and others can still say it. Facts: minutes.",
    "money-said-before": "Whoever acts has said so before, and it was taken back. Somebody else can.",
    "money-by-members": "Only those who vote on it say that it commits money.",
    "money-stands": "Whoever presides cannot rule that it commits none: see `may_rule`.",
    "money-unsaid": "Whether it commits money must be said. Facts: named (a sum, or '' where one person decides).",
    "budget-ends-first": "A budget ends before it begins.",
    # --- an organisation must still agree ---------------------------------------------------------------
    "no-approval-wanted": "The terms do not say that an organisation has to agree to what its member agreed to.",
    "approval-too-late": "The minutes are approved, or it was taken outside a meeting and has closed. Facts: ref.",
    # --- a decision that a member proposes -------------------------------------------------------------
    "nobody-to-open": "Whoever may open a decision outside a meeting has left, so nobody could take it up.",
    "proposal-answered": "It was taken up or declined already.",
    # --- what members ask for together --------------------------------------------------------------------
    "no-meeting-on-request": "The terms do not let members have a meeting called.",
    "petition-over": "What was asked for was done, or is not wanted any more.",
    "joined-already": "Whoever acts has asked for it already.",
    # --- times before and after a vote ---------------------------------------------------------------------
    "still-discussed": "The time for discussion has not ended. Facts: ref, earliest.",
    "veto-too-late": "The time in which it could be vetoed has passed. Facts: ref.",
    # --- kept among the members ----------------------------------------------------------------------
    "not-your-item": "Only whoever brought the item, or runs the meeting, keeps it confidential.",
}
