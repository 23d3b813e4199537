from tests.stories.meetings.helpers.long_agenda import open_screen
from tests.support.stories.agenda_check import keep_declarations
from tests.support.stories.meetings.running import SECRETARY


def find_row(screen, label):
    rows = (block for block in screen.view["blocks"] if label in block.get("label", {}).get("text", ""))
    return next(rows)["block_id"].partition("~")[0]


async def answer_declarations(screen):
    for row, answer in keep_declarations(screen.view).items():
        await screen.choose(row, answer)


async def paste(workspace, *boxes, confidential=("None",)):
    screen = await open_screen(workspace, SECRETARY, "/quorate agenda")
    screen.accepts_agenda_check = False
    await screen.press("agenda.add-items")
    for number, text in enumerate(boxes, 1):
        await screen.choose(f"titles+{number}" if number > 1 else "titles", text)
    await screen.submit()
    await answer_declarations(screen)
    if confidential:
        await screen.choose("part_two", list(confidential))
    return screen
