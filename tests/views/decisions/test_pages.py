"""The pages on which people read where a decision stands, and what waits for them."""

from __future__ import annotations

from bot.views.decisions.register import register
from storage.facts import DecisionState
from tests.views import briefs as b
from tests.views import every
from tests.views.decisions.test_forms import SAY
from tests.views.reading import buttons, read


def test_the_register_gives_each_decision_its_state_and_a_button():
    lines = [
        every.line("Wound-care clinic"),
        every.line("Clinic", state=DecisionState.CLOSED, outcome=b.CARRIED, closed_at=b.CLOSES),
    ]
    drawn = register(lines, SAY)
    assert read(drawn.blocks) == [
        "Decision log",
        "- cluster-2026-3, “Wound-care clinic”: Financial, £12,500. Open for votes until Tuesday 1 December 2026 at 17:00 GMT.",
        (
            "- cluster-2026-3, “Clinic”: Financial, £12,500. Carried, but not final: it still needs the authorised signatory’s "
            "signature and ratification at the next meeting. Closed on Tuesday 1 December 2026."
        ),
    ]
    assert [one["action_id"] for one in buttons(drawn.blocks)] == ["decision.needed", "decision.explain", "file.ask"]
