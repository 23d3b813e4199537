"""Read and fill in the open form by field name, ignoring any suffix that re-rendering adds to a block ID."""

from bot.views.bodies.setup import read_page as find_page
from storage.facts import Act
from tests.support.services.world import Query
from tests.support.stories.agenda_check import submit_and_accept
from tests.support.views.reading import read
from tests.support.waiting import LoopLimit


def list_fields(workspace, user):
    """Return the blocks of the open form's fields, by name."""
    blocks = workspace.slack.view(user)["blocks"]
    return {block["block_id"].partition("~")[0]: block for block in blocks if block["type"] == "input"}


def read_page(workspace, user):
    return "\n".join(read(workspace.slack.view(user)["blocks"]))


def find_option(workspace, user, field, text):
    options = list_fields(workspace, user)[field]["element"]["options"]
    return next(option["value"] for option in options if text in option["text"]["text"])


def read_preset(workspace, user, field):
    return list_fields(workspace, user)[field]["element"]["initial_option"]["text"]["text"]


async def choose(workspace, user, field, text):
    """Choose the option with this text in a field that re-renders the form."""
    element = list_fields(workspace, user)[field]["element"]
    value = find_option(workspace, user, field, text)
    await workspace.slack.press_view(user, element["action_id"], [value] if element["type"] == "checkboxes" else value)


async def submit(workspace, user, **values):
    fields = list_fields(workspace, user)
    entered = {fields[name]["block_id"]: value for name, value in values.items()}
    return await submit_and_accept(workspace.slack, user, entered)


async def wait_for_confirmation(workspace, user, text):
    """Wait for a message with this text that the user can see, in any conversation. It gains a `channel`."""

    def find():
        channels = workspace.slack.stage.world.channels.values()
        for channel in [channel.id for channel in channels if user in channel.members]:
            for message in reversed(workspace.slack.messages(channel, user)):
                if text in message["text"]:
                    return {**message, "channel": channel}
        return None

    return await workspace.until(find, f"{text!r} to {user}")


async def read_store(workspace, query):
    """Run `query(tx)` on the bot's database."""
    act = Act(team=workspace.slack.stage.world.team_id, person="")
    return await workspace.demo.bot.store.read(lambda tx, _: query(tx), Query(act=act))


async def submit_pages(workspace, user, values):
    """Submit each remaining page of a set-up step with its share of `values`. Stop at a page that has errors."""
    left = dict(values)
    limit = LoopLimit()
    while True:
        limit.count_turn()
        page = find_page(workspace.slack.view(user))
        on_page = {name: left.pop(name) for name in list_fields(workspace, user) if name in left}
        outcome = await submit(workspace, user, **on_page)
        if outcome.errors:
            return outcome
        if page.number == page.count:
            assert not left, "no page has these fields"
            return outcome
