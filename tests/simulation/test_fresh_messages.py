"""The check on sent messages passes correct behaviour, and catches a change that its messages do not follow."""

from datetime import timedelta
from unittest.mock import patch

from bot.services.decisions.editing import EditTitle, edit_title
from storage.facts import Act
from storage.queries import redraws
from tests.simulation.checked_steps import open_checked_workspace
from tests.simulation.repeatable import run_repeatably
from tests.simulation.starting_business import add_spending


async def list_outdated_after_editing_title(steps, title):
    team, decision, opener = steps.database.execute(
        "SELECT team, id, opened_by FROM decisions WHERE id IN (SELECT decision FROM outbox WHERE kind = 'signature-request')"
    ).fetchone()
    command = EditTitle(act=Act(team=team, person=opener), decision=decision, title=title)
    await steps.take("", "The title is edited", steps.context.store.run(edit_title, command))
    await steps.messages.check()
    faults, steps.faults = steps.faults, []
    return {fault.summary for fault in faults}


def test_a_message_that_is_not_redrawn_is_reported(tmp_path):
    async def run():
        async with open_checked_workspace(tmp_path) as steps:
            await add_spending(steps)
            await steps.pass_time(timedelta(days=3))
            assert await list_outdated_after_editing_title(steps, "A mobile clinic") == set()
            with patch.object(redraws, "mark_all"):
                outdated = await list_outdated_after_editing_title(steps, "A travelling clinic")
            assert {"outdated message: signature-request", "outdated message: card"} <= outdated

    run_repeatably(0, run())
