"""The pages on which people read where a decision stands, and what waits for them."""

from bot.demo.simulator.blocks.surfaces import check_message
from bot.views.decisions.log import register
from storage.facts import DecisionState
from tests.support.views import briefs as b
from tests.support.views import every
from tests.support.views.reading import buttons, read
from tests.views.decisions.helpers.forms import SAY


def test_the_register_gives_each_decision_its_state_and_a_button():
    lines = [
        every.line("Wound-care clinic"),
        every.line("Clinic", state=DecisionState.CLOSED, outcome=b.CARRIED, closed_at=b.CLOSES),
    ]
    drawn = register(lines, SAY)
    assert read(drawn.blocks) == [
        "Decision log",
        *("Wound-care clinic", "Voting closes Tue 1 Dec, 5pm.", "£12,500 · cluster-2026-3"),
        *(
            "Clinic",
            "Carried, not yet final. It awaits a signature and ratification at the next meeting. Do not act on this until it is signed. Closed 1 Dec.",
            "£12,500 · cluster-2026-3",
        ),
    ]
    assert [one["action_id"] for one in buttons(drawn.blocks)] == ["decision.needed", "decision.explain", "file.ask"]


def test_rows_that_do_not_fit_are_counted_among_those_in_the_download():
    drawn = register([every.line("&" * 150)] * 25, SAY)
    check_message(drawn.blocks)
    *rows, download = (one["action_id"] for one in buttons(drawn.blocks))
    assert 0 < len(rows) < 20
    assert read(drawn.blocks)[-1] == f"{25 - len(rows)} more in the download."
    assert download == "file.ask"
