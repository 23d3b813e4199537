"""Carries a guest into a channel of Slack, or out of it: looks first who is there, and never removes one who was."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING

from slack_sdk.errors import SlackApiError

from bot.delivery.slack_answers import code_of, may_pass
from bot.services.agenda.guests import GUEST_IN, GUEST_OUT, NotePass, PassQuery, note_pass, pass_now
from storage.facts import Act
from storage.facts.around_meetings import PassState

if TYPE_CHECKING:
    from slack_sdk.web.async_client import AsyncWebClient

    from storage.facts import OutboxMessage
    from storage.facts.around_meetings import Pass
    from storage.store import Store

DOORS = frozenset({GUEST_IN, GUEST_OUT})
PAGE = 1000
Note = Callable[[PassState], Awaitable[None]]


async def carry_guest(store: Store, client: AsyncWebClient, parcel: OutboxMessage) -> None:
    """Do once what the parcel asks. SlackApiError: Slack's answer leaves open what it did, or asks for patience."""
    act = Act(team=parcel.team, person="", request="", via="delivery")
    one = await store.read(pass_now, PassQuery(act=act, ident=str(parcel.data["pass"])))
    if one is None or one.turn != parcel.data["turn"]:
        return

    async def note(state: PassState, why: str = "") -> None:
        await store.run(note_pass, NotePass(act=act, ident=one.id, state=state, why=why))

    try:
        state = await (_enter(client, one, note) if parcel.kind == GUEST_IN else _leave(client, one))
    except SlackApiError as error:
        if may_pass(error):
            raise
        await note(PassState.BARRED if parcel.kind == GUEST_IN else PassState.STUCK, code_of(error))
        return
    if state is not one.state:
        await note(state)


async def _enter(client: AsyncWebClient, one: Pass, note: Note) -> PassState:
    """Let them in; before the first try it is kept that they were not there, so that a lost answer misleads nobody."""
    if one.state in {PassState.INSIDE, PassState.THERE_BEFORE}:
        return one.state
    if one.state is not PassState.ENTERING:
        if await _is_there(client, one):
            return PassState.THERE_BEFORE
        await note(PassState.ENTERING)
    try:
        await client.conversations_invite(channel=one.channel, users=one.person)
    except SlackApiError as error:
        if code_of(error) != "already_in_channel":
            raise
    return PassState.INSIDE


async def _leave(client: AsyncWebClient, one: Pass) -> PassState:
    """Let them out; whoever has left by themselves is out."""
    if one.state not in {PassState.ENTERING, PassState.INSIDE}:
        return one.state
    try:
        await client.conversations_kick(channel=one.channel, user=one.person)
    except SlackApiError as error:
        if code_of(error) != "not_in_channel":
            raise
    return PassState.OUTSIDE


async def _is_there(client: AsyncWebClient, one: Pass) -> bool:
    cursor = ""
    while True:
        page = await client.conversations_members(channel=one.channel, limit=PAGE, cursor=cursor)
        if one.person in (page.get("members") or ()):
            return True
        cursor = str((page.get("response_metadata") or {}).get("next_cursor") or "")
        if not cursor:
            return False
