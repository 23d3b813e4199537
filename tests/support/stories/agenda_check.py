"""Accept the check that ends a pasted agenda, in stories that are about something else."""

from __future__ import annotations

from bot.views.meetings.agenda_check import START


def is_agenda_check(view) -> bool:
    return bool(view and view["blocks"]) and view["blocks"][0].get("block_id", "").startswith(START)


async def submit_and_accept(slack, user: str, values):
    """Submit a form, and then each page of any check with its presets. Return the last outcome."""
    outcome = await slack.submit(user, values)
    accepted = None
    while not outcome.errors and is_agenda_check(view := slack.view(user)):
        assert view["blocks"] != accepted, "the same page was shown again"
        accepted = view["blocks"]
        outcome = await slack.submit(user, {})
    return outcome
