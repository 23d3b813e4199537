"""Deletes a file that Quorate sent in Slack, and replaces the message that came with it."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from slack_sdk.errors import SlackApiError

from bot.delivery.slack_answers import code_of, is_retryable
from bot.services.reminders.calendar_invitations import EMAILED
from bot.text import tongues
from bot.views.papers.files import render_recalled

if TYPE_CHECKING:
    from bot.delivery.sending import Sender
    from storage.facts import OutboxMessage

ALREADY_GONE = frozenset({"file_not_found", "file_deleted"})


async def recall_files(sender: Sender, parcel: OutboxMessage, language: str) -> None:
    """Carry out a recall, which is safe to repeat. Raises SlackApiError if a file is still there."""
    for file in cast("list[str]", parcel.data["files"]):
        try:
            await sender.client.files_delete(file=file)
        except SlackApiError as error:
            if code_of(error) not in ALREADY_GONE:
                raise
    channel, ts = str(parcel.data["channel"]), str(parcel.data["ts"])
    if not ts or channel.startswith(EMAILED):
        return
    try:
        await sender.update(channel, ts, render_recalled(tongues(language)))
    except SlackApiError as error:
        if is_retryable(error):  # Otherwise the conversation has gone, with its reader.
            raise
