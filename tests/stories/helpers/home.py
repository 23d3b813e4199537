from tests.support.views.reading import read


async def press_row(workspace, user, words):
    blocks = (await workspace.slack.home(user))["blocks"]
    assert words in read(blocks), "\n".join(read(blocks))
    row = next(block for block in blocks if words in read([block]))
    await workspace.slack.press_view(user, row["accessory"]["action_id"], block_id=row["block_id"], home=True)
