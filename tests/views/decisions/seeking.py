"""Sample data for a decision that seeks consensus first, under terms that also allow a block."""

import dataclasses

from bot.demo.simulator.blocks.surfaces import check_message
from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.text import words
from bot.views.messages import RENDER
from storage.facts import Said
from tests.support.views import briefs as b
from tests.support.views.reading import buttons

SAY = words()
TIED = Outcome(
    result=Result.TIED, waiting_for=frozenset({Waiting.CASTING_VOTE}), quorate=True, present=10, quorum=6,
    votes_for=5, votes_against=5, needed=6, base=10,
)  # fmt: skip
IT = "“Wound-care clinic” (cluster-2026-3)"


def own_terms(**changes):
    consensus = b.terms().consensus.model_copy(update={"block": True})
    return dataclasses.replace(b.terms(), **{"consensus": consensus, **changes})


def seeking(**changes):
    statements = (b.statement(), b.statement(id="S2", seat="gp", kind=Said.AGREE, words=""))
    return b.opened(**{"consenting": True, "statements": statements, **changes})


def message(kind, brief, data=None):
    rendered = RENDER[kind](brief, data or {}, SAY)
    check_message(list(rendered.blocks))
    return rendered.text, [button["action_id"] for button in buttons(rendered.blocks)]
