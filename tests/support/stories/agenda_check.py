"""Accept the check that ends a pasted agenda, in stories that are about something else."""

from itertools import takewhile

from bot.services.meetings.agenda_check import PUBLIC_TITLE
from bot.services.meetings.agenda_questions import KEEP
from bot.views.meetings.agenda_check import START
from storage.facts.proposals import PART_TWO, PUBLIC


def is_agenda_check(view) -> bool:
    return bool(view) and any(block.get("block_id", "").startswith(START) for block in view["blocks"])


def read_outline(view) -> list[str]:
    """Return the outline's headings and lines, with a dash before a part for each level of its depth."""
    start = next(at for at, block in enumerate(view["blocks"], 1) if block.get("block_id", "").startswith(START))
    lines = []
    for block in takewhile(lambda block: block["type"] in ("header", "rich_text"), view["blocks"][start:]):
        lines += [block["text"]["text"]] if block["type"] == "header" else []
        for element in block.get("elements", ()):
            is_list = element["type"] == "rich_text_list"
            runs = (line["elements"] for line in (element["elements"] if is_list else [element]))
            dashes = "- " * (element.get("indent", -1) + 1)
            lines += [dashes + "".join(piece["text"] for piece in run) for run in runs]
    return lines


def keep_public(view) -> dict[str, list[str]]:
    """Answer that no line is confidential, unless that question has an answer."""
    asked = (block for block in view["blocks"] if block.get("block_id", "").partition("~")[0] == PART_TWO)
    return {block["block_id"]: [PUBLIC] for block in asked if "initial_options" not in block["element"]}


def name_closed_items(view, title="Personal") -> dict[str, str]:
    """Give each confidential item that the check asks about this public title."""
    return {block["block_id"]: title for block in view["blocks"] if block.get("block_id", "").startswith(PUBLIC_TITLE)}


def keep_declarations(view) -> dict[str, str]:
    """Answer that the declarations are not in the list, if the check asks."""
    asked = (block for block in view["blocks"] if "will have it twice" in block.get("hint", {}).get("text", ""))
    return {block["block_id"]: KEEP for block in asked if "initial_option" not in block["element"]}


async def submit_and_accept(slack, user: str, values):
    """Submit a form, then each page of any check with its presets and nothing confidential. Return the outcome."""
    outcome = await slack.submit(user, values)
    accepted = None
    while not outcome.errors and is_agenda_check(view := slack.view(user)):
        assert view["blocks"] != accepted, "the same page was shown again"
        accepted = view["blocks"]
        outcome = await slack.submit(user, keep_declarations(view) | keep_public(view))
    return outcome
