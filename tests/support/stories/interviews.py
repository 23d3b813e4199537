"""Drafts as the interview of versions 0.2.0 and 0.3.0 left them."""

from bot.services.setup.drafts import ChooseTerms, StartDraft, choose_terms, start_draft
from bot.upgrades.runner import upgrade_data
from tests.support.services.bodies.interviewed import store_interview
from tests.support.stories.body_set_up import GENERAL
from tests.support.stories.forms import read_store, submit
from tests.support.stories.hall import make_runner
from tests.support.stories.your_rules import get_form
from tests.support.upgrades import mark_pending
from tests.support.waiting import LoopLimit

USER = "U0SECRETARY"


async def add_old_draft(workspace, interview=None, *, is_finished=True, source="interview", terms=None):
    """Add a draft of a new committee, upgrade it, and return its ID."""
    world, do = workspace.slack.stage.world, make_runner(workspace)
    world.join(world.channels[GENERAL], world.app.bot_user)
    draft = (await do(start_draft, StartDraft, USER)).draft
    about = {"key": "hall", "name": "Hall Committee", "channel": GENERAL}
    await do(choose_terms, ChooseTerms, USER, draft=draft, source=source, terms=terms or {}, **about)
    if interview is not None:
        await store_interview(do, USER, draft, interview, is_finished=is_finished)
    await upgrade_draft(workspace, draft)
    return draft


async def add_old_change(workspace, channel, interview=None, *, user=USER, is_finished=True):
    """Add a draft that changes a running committee's rules from today, and return its ID."""
    do, today = make_runner(workspace), (await workspace.demo.bot.store.now()).date().isoformat()
    body = await read_store(workspace, lambda tx: tx.body_in_channel(channel).id)
    draft = (await do(start_draft, StartDraft, user, body=body, source="interview")).draft
    about = {"holds_from": today, "agreed": "Minute 4"}
    await do(choose_terms, ChooseTerms, user, draft=draft, source="interview", terms={}, **about)
    if interview is not None:
        await store_interview(do, user, draft, interview, is_finished=is_finished)
    return draft


async def upgrade_draft(workspace, draft):
    """Upgrade Quorate with this draft in its database."""
    store = workspace.demo.bot.store
    await mark_pending(store, workspace.slack.world.team_id, "drafts", draft)
    await upgrade_data(store, is_server=True)


async def resume(workspace):
    await workspace.slack.command(USER, GENERAL, "/quorate setup")
    await workspace.slack.press_view(USER, "setup.resume")


async def name_people(workspace, seats):
    """Go from the people step to the review."""
    assert (await workspace.slack.submit(USER, seats)).errors == {}
    limit = LoopLimit()
    while get_form(workspace) != "setup.review":
        limit.count_turn()
        assert (await submit(workspace, USER)).errors == {}
