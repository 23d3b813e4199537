from tests.support.stories.meetings.running import CHANNEL, SECRETARY


def list_rows(workspace):
    return [block for block in workspace.slack.view(SECRETARY)["blocks"] if "options" in block.get("accessory", {})]


def find_row(workspace, title):
    return next(row for row in list_rows(workspace) if title in row["text"]["text"])


def list_choices(workspace, title):
    return {option["text"]["text"]: option["value"] for option in find_row(workspace, title)["accessory"]["options"]}


async def choose(workspace, title, label, values=None):
    value = list_choices(workspace, title)[label]
    await workspace.slack.press_view(SECRETARY, "menu", value, block_id=find_row(workspace, title)["block_id"])
    if values is not None:
        assert (await workspace.slack.submit(SECRETARY, values)).errors == {}


async def open_editor(workspace):
    await workspace.slack.command(SECRETARY, CHANNEL, "/quorate agenda")
