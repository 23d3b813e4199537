"""The form for a decision's title, which is now part of Edit proposal."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.vote_changes import ChangeOptions
from bot.views.votes.change_form import render_change_form

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.blocks import Block


def edit_title(brief: DecisionBrief, words: Words) -> Block:
    return render_change_form(brief, ChangeOptions(title_bar=None), words)
