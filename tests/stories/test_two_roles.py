"""Set-up asks which vote someone casts, if their two roles would give them two organisations' votes."""

import asyncio

from bot.rules.terms.offices import list_own_seats
from bot.services.setup.terms_updates import list_unadopted_changes
from storage.facts import Act, Draft
from tests.support.services.planning import FILL
from tests.support.services.world import Query
from tests.support.stories.body_set_up import GENERAL, shown, start_setup, workspace
from tests.support.waiting import LONG_TIMEOUT_SECONDS

__all__ = ["workspace"]

USER, CHAIR, BOTH = "U0SECRETARY", "U0LEAD", "U0NURSING"
FIRST, CHOSEN = "cvc-chief-officer", "head-of-partnerships"


def complete_draft(tx, _):
    (draft,) = (draft for draft in tx.drafts() if draft.name == "Blaenau")
    seats = {FILL["chair"]: CHAIR, FIRST: BOTH, CHOSEN: BOTH}
    tx.update(Draft, draft.id, fill=FILL, seats=seats, officers={"secretariat": [USER]})


def read_choice(tx, _):
    body = tx.body_in_channel(GENERAL)
    return list_own_seats(tx.terms(body.terms), tx.holders(body.id), BOTH), list_unadopted_changes(tx, body)


async def test_set_up_asks_which_organisations_vote_someone_casts(workspace):
    slack, store = workspace.slack, workspace.demo.bot.store
    query = Query(act=Act(team=slack.stage.world.team_id, person=USER))
    await start_setup(workspace, "pcpg")
    await slack.close(USER)
    await store.run(complete_draft, query)
    await slack.command(USER, GENERAL, "/quorate setup")
    await slack.press_view(USER, "setup.resume")
    async with asyncio.timeout(LONG_TIMEOUT_SECONDS):
        while shown(workspace, USER)[0] != "setup.review":
            assert (await slack.submit(USER, {})).result == "update"
        assert "Which organisation’s vote does Margaret Osei cast?" in shown(workspace, USER)[1]
        assert "initial_option" not in shown(workspace, USER)[1]
        while (await slack.submit(USER, {f"counts.{FIRST}": CHOSEN})).result == "update":
            continue  # The rules are still being checked.
    request = await workspace.told(CHAIR, "Approve the rules for Blaenau")
    assert "votes once, as Head of Partnerships" in request["text"]
    await workspace.answer(CHAIR, "Approve the rules for Blaenau", "setup.activate")
    await workspace.told(USER, "approved the rules for Blaenau")
    assert await store.read(read_choice, query) == ((CHOSEN, FIRST), [])
    await workspace.told(BOTH, "Your role: Head of Partnerships")
