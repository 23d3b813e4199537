"""`HandlerContext`: what a handler works with. It gives the store, the Slack client and the person's language."""

import asyncio
import math
import secrets
from collections.abc import Callable, Coroutine, Mapping, Sequence
from contextlib import suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any, Protocol

from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_client import AsyncWebClient

from bot.handlers.core.interactions import Interaction, add_suffixes
from bot.handlers.core.open_screens import OpenHomes, VoteRate, VoteScreens
from bot.handlers.core.private_answers import PrivateAnswer
from bot.oauth.accounts import Accounts
from bot.rules.facts.findings import Refusal
from bot.runtime.tenant import TEAM
from bot.services.bodies.languages import Audience, AudienceQuery, read_private_audience
from bot.services.checks.fields import FieldErrors
from bot.text import Words, words
from bot.views.components.blocks import Message, section
from bot.views.components.help import keep_words
from bot.views.components.message_parts import WINDOW
from bot.views.components.page_links import can_serve_pages
from bot.views.console.parts import Position
from bot.views.console.screen import read_position
from storage.store import Command, Store
from storage.transaction import Transaction

Answer = Mapping[str, Any] | str | None
"""The body of the acknowledgement: nothing, the reply to a command, or a form's `response_action`."""

ANSWER_SECONDS = 2.5
"""The deadline for acknowledging, including any Slack calls. After three seconds Slack reports a failure."""
MAX_FORMS = 1_000
"""Open forms whose changes are remembered."""
_recorded: ContextVar[bool] = ContextVar("recorded", default=False)
_stale: ContextVar[bool] = ContextVar("stale", default=False)
_reply: ContextVar[Refusal | Sequence[dict[str, Any]]] = ContextVar("reply", default=())
_deadline: ContextVar[float] = ContextVar("deadline", default=math.inf)
_readers: ContextVar[dict[tuple[str, str], Audience]] = ContextVar("readers")
"""Languages and time zones, by workspace and person. They last one request, because any process may change them."""
FROM_HOME = "home."
"""The prefix of the external ID of a modal that was opened from Home, directly or through another modal."""
FROM_CHANNEL = "in."
"""The external ID prefix of a modal that was opened in a conversation. The conversation's ID follows it."""


RUN_MEETING = "meeting.run"
_OVER_MEETING = "@"
"""In the external ID of a form that was opened on top of "Run meeting", the meeting's ID follows this."""
_AT_POSITION = "#"
"""Before that, the reader's position in a write-up follows this."""


class SlowFormError(TimeoutError):
    """Slack has not yet answered the call that opens a form. `opening` is that call, which may still succeed."""

    def __init__(self, opening: asyncio.Task[Any]) -> None:
        super().__init__()
        self.opening = opening


class Handler(Protocol):
    """Reads an interaction, calls a service and returns the answer."""

    async def __call__(self, context: HandlerContext, interaction: Interaction) -> Answer: ...


@dataclass(slots=True)
class _OpenForm:
    """What this process knows of an open modal's changes, so that a late redraw never undoes a newer one."""

    changed_at: str = ""
    """Slack's timestamp of the latest press that redrew it."""
    hash: str | None = None
    """Its hash after the last `views.update` that succeeded."""
    replaced: dict[object, str] = field(default_factory=dict)
    """The request key of each submission that replaced it, by the hash that it had."""
    is_closed: bool = False


@dataclass(slots=True)
class HandlerContext:
    """One instance serves all requests. State for a single request is kept in context variables."""

    store: Store
    client: AsyncWebClient
    answered: Callable[[object], None] = lambda _answer: None
    """Receives each service's result, so that the metrics can count refusals."""
    site: str = ""
    """The public URL of Quorate's web server, for calendar links. Empty if it has none."""
    mails: bool = False
    """Whether Quorate can send email."""
    files: bool = True
    """Whether the single workspace granted `files:read`."""
    accounts: Accounts | None = None
    """The installations, if the app serves many workspaces."""
    open_homes: OpenHomes = field(default_factory=OpenHomes)
    vote_screens: VoteScreens = field(default_factory=VoteScreens)
    restored_teams: dict[str, bool] = field(default_factory=dict)
    """Whether each workspace has been restored from a backup. That cannot change while Quorate runs."""
    _forms: dict[str, _OpenForm] = field(default_factory=dict)
    _background_tasks: set[asyncio.Task[Any]] = field(default_factory=set)
    vote_rate: VoteRate = field(default_factory=VoteRate)

    @property
    def reads_files(self) -> bool:
        """Whether the app may download files that people upload in this workspace."""
        return self.files if self.accounts is None else self.accounts.may(TEAM.get(), "files:read")

    @property
    def can_email(self) -> bool:
        """Whether people can take part by email, which needs both a mail server and their web page."""
        return self.mails and can_serve_pages(self.site)

    def begin(self) -> None:
        """Reset the state for a new request, and start its deadline."""
        _recorded.set(False)
        _stale.set(False)
        _reply.set(())
        _readers.set({})
        self.restart_deadline()

    def restart_deadline(self) -> None:
        """Give the current task a new deadline. The task that started it keeps its own."""
        _deadline.set(asyncio.get_running_loop().time() + ANSWER_SECONDS)

    async def call_with_deadline[R](self, call: Coroutine[Any, Any, R], most: float | None = None) -> R:
        """Await a Slack call until the request's deadline. After that, raise TimeoutError and let the call continue.

        All calls in one request share the deadline. `most` limits this call, in seconds, to leave time for later ones.
        """
        task = self.run_in_background(call)
        if not await _finishes_in_time(task, most):
            raise TimeoutError
        return task.result()

    def run_in_background[R](self, call: Coroutine[Any, Any, R]) -> asyncio.Task[R]:
        """Start a task that does not delay the acknowledgement."""
        task = asyncio.create_task(call)
        self._background_tasks.add(task)
        task.add_done_callback(self._forget_task)
        return task

    def _forget_task(self, task: asyncio.Task[Any]) -> None:
        self._background_tasks.discard(task)
        if not task.cancelled():
            task.exception()  # Mark it as retrieved, or asyncio would log it.

    async def wait_for_background_tasks(self) -> None:
        while self._background_tasks:  # A task can start another.
            await asyncio.wait(set(self._background_tasks))

    def recorded(self) -> bool:
        """Return True if this request's change was committed, even if something failed afterwards."""
        return _recorded.get()

    def get_reply(self) -> Refusal | Sequence[dict[str, Any]]:
        """Return this request's refusal, or the blocks of a private reply that its window must show."""
        return _reply.get()

    def home_is_stale(self, interaction: Interaction) -> bool:
        """Return True if the request came from Home and changed something, so that Home needs refreshing."""
        return _stale.get() and is_from_home(interaction)

    def modal_is_stale(self, interaction: Interaction) -> bool:
        """Return True if a button in a modal ran a service, and its handler has not updated that modal."""
        return _stale.get() and not self.has_updated_modal(interaction)

    def has_updated_modal(self, interaction: Interaction) -> bool:
        form = self._forms.get(str(interaction.view.get("id")))
        return form is not None and form.changed_at == interaction.act.action_ts

    def note_answer(self, interaction: Interaction, answer: Mapping[str, Any]) -> None:
        """Remember a submission whose answer replaces its modal."""
        if answer.get("response_action") == "update":
            self._get_form(interaction).replaced[interaction.view.get("hash")] = interaction.act.request
            self.vote_screens.note(
                self.store, self.client, interaction.act, {**answer["view"], "id": interaction.view.get("id")}
            )

    def note_shown(self, interaction: Interaction, view: Mapping[str, Any], response: Any) -> None:
        """Remember a view that was sent to Slack, with Slack's response."""
        if shown := response.get("view") if response else None:
            known = {**view, "id": shown.get("id"), "hash": shown.get("hash")}
            self.vote_screens.note(self.store, self.client, interaction.act, known)

    def note_closed(self, interaction: Interaction) -> None:
        self._get_form(interaction).is_closed = True
        self.vote_screens.forget(str(interaction.view.get("id")))

    def is_modal_closed(self, interaction: Interaction) -> bool:
        """Return True if Slack has already told this process that the request's modal was closed."""
        return self._get_form(interaction).is_closed

    def _get_form(self, interaction: Interaction) -> _OpenForm:
        if len(self._forms) >= MAX_FORMS:
            self._forms.clear()
        return self._forms.setdefault(str(interaction.view.get("id")), _OpenForm())

    async def run[C: Command, R](self, service: Callable[[Transaction, C], R], command: C) -> R:
        """Run a service in a transaction. It has committed when this returns."""
        answer = await self.store.run(service, command)
        self.answered(answer)
        if command.act.request:  # Storing someone's profile has no request key, and is not their action.
            _recorded.set(not isinstance(answer, Refusal | FieldErrors))
            _stale.set(not isinstance(answer, FieldErrors))
            _reply.set(answer if isinstance(answer, Refusal) else ())
        return answer

    async def read[C: Command, R](self, query: Callable[[Transaction, C], R], command: C) -> R:
        """Run a read-only query."""
        return await self.store.read(query, command)

    async def words(self, interaction: Interaction) -> Words:
        """Return the message catalogue for the person's language and time zone."""
        readers, key = _readers.get({}), (interaction.act.team, interaction.act.person)
        if key not in readers:
            readers[key] = await self.read(read_private_audience, AudienceQuery(act=interaction.act))
        reader = readers[key]
        return words(reader.language).at(self.store.estimate_now()).for_zones(reader.zones)

    def forget_language(self, interaction: Interaction) -> None:
        """Make the rest of this request use the language that the person has just chosen."""
        self.forget_profile(interaction.act.team, interaction.act.person)

    def forget_profile(self, team: str, person: str) -> None:
        """Make this request read a person's language and time zone again."""
        _readers.get({}).pop((team, person), None)

    async def open_modal(self, interaction: Interaction, view: Mapping[str, Any]) -> None:
        """Open a modal. Its trigger expires in three seconds, so this cannot go through the outbox.

        On top of "Run meeting" one form replaces another, so that closing it always leads back there.
        The third modal is also replaced, because Slack refuses a fourth.
        """
        if not can_push(interaction):
            await self.update_modal(interaction, view)
            return
        shown = mark_origin(interaction, await self._keep_typed(interaction, view))
        opening = self.run_in_background(
            self.client.views_push(trigger_id=interaction.trigger, view=shown)
            if interaction.view.get("type") == "modal"
            else self.client.views_open(trigger_id=interaction.trigger, view=shown)
        )
        if not await _finishes_in_time(opening):
            raise SlowFormError(opening)
        self.note_shown(interaction, shown, opening.result())

    async def _keep_typed(self, interaction: Interaction, view: Mapping[str, Any]) -> Mapping[str, Any]:
        return keep_words(view, interaction.typed, await self.words(interaction)) if interaction.typed else view

    async def send_ephemeral(
        self,
        interaction: Interaction,
        said: str,
        blocks: Sequence[dict[str, Any]] | None = None,
        *,
        replace: bool = False,
        or_direct: bool = False,
    ) -> None:
        """Show a message to this person alone, where they acted or wrote. `PrivateAnswer.send` explains the options."""
        if interaction.view.get("callback_id") == WINDOW and not or_direct:  # It hides the conversation.
            _reply.set(blocks or [section(said)])
            _stale.set(True)
            return
        answer = PrivateAnswer(self.store, self.client, interaction, said, blocks)
        with suppress(TimeoutError):  # It is still sent, after the acknowledgement.
            await self.call_with_deadline(answer.send(interaction.channel, replace=replace, or_direct=or_direct))

    async def confirm(self, interaction: Interaction, outcome: Message) -> Answer:
        """Close a submitted form. Show its outcome privately where it was opened, or else by direct message."""
        self.send_in_order(interaction, [outcome])
        return {"response_action": "clear"}

    def send_in_order(self, interaction: Interaction, messages: Sequence[Message], *, is_direct: bool = False) -> None:
        """Send private messages one after another, without delaying the acknowledgement.

        They are ephemeral where possible. With `is_direct` they are direct messages, which survive a reload.
        """

        async def send() -> None:
            for message in messages:
                answer = PrivateAnswer(self.store, self.client, interaction, message.text, message.blocks)
                await answer.send("" if is_direct else find_origin(interaction), or_direct=True)

        self.run_in_background(send())

    async def update_modal(self, interaction: Interaction, view: Mapping[str, Any]) -> bool:
        """Replace the open modal, unless a later press or submission in it has already done so.

        Return False if the view was not shown: it was superseded, the modal was closed, or Slack was too slow.
        """
        form = self._get_form(interaction)
        form.changed_at = max(interaction.act.action_ts, form.changed_at)
        earlier = set(form.replaced) - {interaction.view.get("hash")}
        view, tried = await self._keep_typed(interaction, view), [interaction.view.get("hash")]
        while (is_shown := await self._try_update(interaction, view, tried[-1])) is None:
            submissions = {request for old, request in form.replaced.items() if old not in earlier}
            if (
                interaction.act.action_ts < form.changed_at
                or submissions - {interaction.act.request}
                or tried[-1] is None
            ):
                return False
            # With a hash, a retry that is itself late can't undo a submission. Only another process's change has none.
            tried.append(None if form.hash in tried else form.hash)
        return is_shown

    async def update_unchanged_modal(self, interaction: Interaction, view: Mapping[str, Any]) -> None:
        """Replace the open modal only if nothing has changed it since this request. It supersedes no other redraw."""
        await self._try_update(interaction, view, interaction.view.get("hash"))

    async def _try_update(
        self, interaction: Interaction, view: Mapping[str, Any], view_hash: str | None
    ) -> bool | None:
        """Return whether the view was shown, or None if the modal no longer has this hash."""
        shown = {**add_suffixes(view, interaction.view, interaction.marks), **_get_origin_marker(interaction)}
        try:
            call = self.client.views_update(view_id=str(interaction.view["id"]), hash=view_hash, view=shown)
            response = await self.call_with_deadline(call)
        except SlackApiError as error:
            if get_error_code(error) not in ("not_found", "hash_conflict"):
                raise
            return None if get_error_code(error) == "hash_conflict" else False
        except TimeoutError:
            return False  # The call continues, so the view may still appear.
        self._get_form(interaction).hash = response["view"].get("hash") if response and response.get("view") else None
        self.note_shown(interaction, shown, response)
        return True


async def _finishes_in_time(task: asyncio.Task[Any], most: float | None = None) -> bool:
    left = _deadline.get() - asyncio.get_running_loop().time()
    done, _ = await asyncio.wait({task}, timeout=max(0.0, min(left, ANSWER_SECONDS if most is None else most)))
    return bool(done)


def mark_origin(interaction: Interaction, view: Mapping[str, Any]) -> dict[str, Any]:
    """Give a new modal an external ID that says where it was opened."""
    channel = find_origin(interaction)
    origin = FROM_HOME if is_from_home(interaction) else f"{FROM_CHANNEL}{channel}." if channel else ""
    below = (
        f"{_OVER_MEETING}{interaction.view['private_metadata']}"
        if interaction.view.get("callback_id") == RUN_MEETING
        else ""
    )
    below = f"{_AT_POSITION}{position}{below}" if (position := read_position(interaction.view).encode()) else below
    return {**view, "external_id": f"{origin}{secrets.token_hex(8)}{below}"} if origin or below else dict(view)


def get_meeting_below(interaction: Interaction) -> str:
    """Return the meeting whose "Run meeting" screen is beneath this modal, or "" if there is none."""
    return str(interaction.view.get("external_id") or "").partition(_OVER_MEETING)[2]


def get_position_below(interaction: Interaction) -> Position:
    """Return what the "Run meeting" screen beneath this modal shows."""
    origin = str(interaction.view.get("external_id") or "").partition(_OVER_MEETING)[0]
    return Position.decode(origin.partition(_AT_POSITION)[2])


def can_push(interaction: Interaction) -> bool:
    """Return whether another modal may open on top of this one. If not, it must replace it."""
    return not (get_meeting_below(interaction) or _is_stack_full(interaction))


def _is_stack_full(interaction: Interaction) -> bool:
    """Return whether this is the third modal: the one beneath it is not the first. The web page has no limit."""
    root, below = interaction.view.get("root_view_id"), interaction.view.get("previous_view_id")
    return bool(root and below and below != root)


def _get_origin_marker(interaction: Interaction) -> dict[str, str]:
    """Return the external ID to carry over to the next view, which says where the first one was opened."""
    external_id = str(interaction.view.get("external_id") or "")
    is_marked = external_id.startswith((FROM_HOME, FROM_CHANNEL)) or get_meeting_below(interaction)
    return {"external_id": external_id} if is_marked else {}


def is_from_home(interaction: Interaction) -> bool:
    return interaction.view.get("type") == "home" or str(interaction.view.get("external_id") or "").startswith(
        FROM_HOME
    )


def find_origin(interaction: Interaction) -> str:
    """Return the conversation in which the person acted or opened this modal, or "" if it was Home."""
    external_id = str(interaction.view.get("external_id") or "")
    return interaction.channel or (external_id.split(".")[1] if external_id.startswith(FROM_CHANNEL) else "")


def restore_slack_ids(interaction: Interaction, answer: Mapping[str, Any]) -> dict[str, Any]:
    """Give the fields in a form's answer the block IDs that they have in Slack (see `strip_suffixes`).

    A replacement view also keeps the marker that shows where it was opened.
    """
    match answer.get("response_action"):
        case "push" if _is_stack_full(interaction):
            return restore_slack_ids(interaction, {**answer, "response_action": "update"})
        case "update":
            return {
                **answer,
                "view": {
                    **add_suffixes(answer["view"], interaction.view, interaction.marks),
                    **_get_origin_marker(interaction),
                },
            }
        case "errors":
            return {
                **answer,
                "errors": {interaction.marks.get(name, name): text for name, text in answer["errors"].items()},
            }
        case _:
            return dict(answer)


def get_error_code(error: SlackApiError) -> str:
    """Return Slack's error code. It is empty if the response was not from the API, such as a proxy's error page."""
    data = getattr(error.response, "data", error.response)
    return str(data.get("error", "")) if isinstance(data, Mapping) else ""
