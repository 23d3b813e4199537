"""Accept the check that ends a pasted agenda, in stories that are about something else."""

from __future__ import annotations

from bot.services.meetings.agenda_check import KEEP
from bot.views.meetings.agenda_check import START


def is_agenda_check(view) -> bool:
    return bool(view and view["blocks"]) and view["blocks"][0].get("block_id", "").startswith(START)


def read_outline(block) -> list[str]:
    """Return the outline's lines, with a dash before each part."""
    lines = []
    for element in block["elements"]:
        is_list = element["type"] == "rich_text_list"
        runs = (line["elements"] for line in (element["elements"] if is_list else [element]))
        lines += ["- " * is_list + "".join(piece["text"] for piece in run) for run in runs]
    return lines


def keep_declarations(view) -> dict[str, str]:
    """Answer that the declarations are not in the list, if the check asks."""
    asked = (block for block in view["blocks"] if "will have it twice" in block.get("hint", {}).get("text", ""))
    return {block["block_id"]: KEEP for block in asked if "initial_option" not in block["element"]}


async def submit_and_accept(slack, user: str, values):
    """Submit a form, and then each page of any check with its presets. Return the last outcome."""
    outcome = await slack.submit(user, values)
    accepted = None
    while not outcome.errors and is_agenda_check(view := slack.view(user)):
        assert view["blocks"] != accepted, "the same page was shown again"
        accepted = view["blocks"]
        outcome = await slack.submit(user, keep_declarations(view))
    return outcome
