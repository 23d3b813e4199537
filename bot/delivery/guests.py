"""Invites a guest to a Slack channel, or removes them. Someone who was already a member is never removed."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING

from slack_sdk.errors import SlackApiError

from bot.delivery.slack_answers import code_of, is_retryable
from bot.services.agenda.guests import GUEST_IN, GUEST_OUT, NotePass, PassQuery, note_pass, pass_now
from storage.facts import Act
from storage.facts.around_meetings import PassState

if TYPE_CHECKING:
    from slack_sdk.web.async_client import AsyncWebClient

    from storage.facts import OutboxMessage
    from storage.facts.around_meetings import Pass
    from storage.store import Store

GUEST_KINDS = frozenset({GUEST_IN, GUEST_OUT})
"""The kinds of outbox message that change a channel's membership instead of posting."""
PAGE = 1000
Note = Callable[[PassState], Awaitable[None]]


async def invite_or_remove_guest(store: Store, client: AsyncWebClient, parcel: OutboxMessage) -> None:
    """Invite or remove the guest, idempotently. Raises SlackApiError if the call should be retried."""
    act = Act(team=parcel.team, person="", request="", via="delivery")
    guest_pass = await store.read(pass_now, PassQuery(act=act, ident=str(parcel.data["pass"])))
    if guest_pass is None or guest_pass.turn != parcel.data["turn"]:
        return

    async def note(state: PassState, why: str = "") -> None:
        await store.run(note_pass, NotePass(act=act, ident=guest_pass.id, state=state, why=why))

    try:
        state = await (_invite(client, guest_pass, note) if parcel.kind == GUEST_IN else _remove(client, guest_pass))
    except SlackApiError as error:
        if is_retryable(error):
            raise
        await note(PassState.BARRED if parcel.kind == GUEST_IN else PassState.STUCK, code_of(error))
        return
    if state is not guest_pass.state:
        await note(state)


async def _invite(client: AsyncWebClient, guest_pass: Pass, note: Note) -> PassState:
    """Invite the guest, first recording that they were not a member.

    Otherwise a retry after a lost response would find them in the channel and assume they had always been there.
    """
    if guest_pass.state in {PassState.INSIDE, PassState.THERE_BEFORE}:
        return guest_pass.state
    if guest_pass.state is not PassState.ENTERING:
        if await _is_member(client, guest_pass):
            return PassState.THERE_BEFORE
        await note(PassState.ENTERING)
    try:
        await client.conversations_invite(channel=guest_pass.channel, users=guest_pass.person)
    except SlackApiError as error:
        if code_of(error) != "already_in_channel":
            raise
    return PassState.INSIDE


async def _remove(client: AsyncWebClient, guest_pass: Pass) -> PassState:
    """Remove the guest. It is not an error if they have already left."""
    if guest_pass.state not in {PassState.ENTERING, PassState.INSIDE}:
        return guest_pass.state
    try:
        await client.conversations_kick(channel=guest_pass.channel, user=guest_pass.person)
    except SlackApiError as error:
        if code_of(error) != "not_in_channel":
            raise
    return PassState.OUTSIDE


async def _is_member(client: AsyncWebClient, guest_pass: Pass) -> bool:
    cursor = ""
    while True:
        page = await client.conversations_members(channel=guest_pass.channel, limit=PAGE, cursor=cursor)
        if guest_pass.person in (page.get("members") or ()):
            return True
        cursor = str((page.get("response_metadata") or {}).get("next_cursor") or "")
        if not cursor:
            return False
