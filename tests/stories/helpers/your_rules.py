from tests.support.stories.body_set_up import GENERAL, send_for_activation
from tests.support.stories.forms import list_fields, submit
from tests.support.stories.your_rules import (
    CHAIR,
    USER,
    get_form,
    read_terms,
)
from tests.support.waiting import LoopLimit


async def start(workspace, source, details=None):
    """Start a new committee, and return how many questions it was asked before its rules."""
    world, asked = workspace.slack.stage.world, 0
    world.join(world.channels[GENERAL], world.app.bot_user)
    await workspace.slack.command(USER, GENERAL, "/quorate setup")
    assert not (await submit(workspace, USER, source=source, name="Blaenau", key="blaenau")).errors
    limit = LoopLimit()
    while get_form(workspace) == "setup.blanks":
        limit.count_turn()
        fields = list_fields(workspace, USER)
        asked += len(fields)
        given = {name: value for name, value in (details or {}).items() if name in fields}
        assert not (await submit(workspace, USER, **given)).errors
    return asked


async def finish(workspace, seats):
    await submit(workspace, USER)
    assert not (await workspace.slack.submit(USER, seats)).errors
    limit = LoopLimit()
    while get_form(workspace) != "setup.review":
        limit.count_turn()
        assert not (await submit(workspace, USER)).errors
    await send_for_activation(workspace, USER)
    await workspace.answer(CHAIR, "Approve the rules", "setup.activate")
    await workspace.told(USER, "approved the rules")
    return await read_terms(workspace, GENERAL)
