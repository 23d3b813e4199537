"""The live checks, which send samples through the app's own delivery code, and then remove only what they posted."""

import asyncio
import json
import math
import os
import secrets
import sys
import tempfile
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import count
from pathlib import Path
from typing import Any

from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from bot.cli.doctor.remarks import (
    CALL_ERRORS,
    Remark,
    describe_error,
    get_granted_scopes,
    has_trouble,
    note,
    trouble,
    well,
)
from bot.cli.doctor.workspace import check_scopes
from bot.delivery import uploading
from bot.delivery.sending import PAGE, Lease, Sender
from bot.delivery.slack_client import (
    CountingClient,
    Meaning,
    code_of,
    is_rate_limited,
    is_retryable,
    meaning_of,
    seconds_to_wait,
)
from bot.handlers.core.uploaded_files import NotHandedOverError, download_file
from bot.runtime.clock import Clock
from bot.runtime.settings import Settings
from bot.views.components import blocks
from bot.views.components.blocks import Message, in_pieces
from storage.facts import OutboxMessage

POST_SECONDS = 1.0
"""Slack allows about one message a second in a channel."""
MAX_WAITS, MAX_WAIT_SECONDS = 3, 65.0
"""How often and how long one call waits out a rate limit. The strictest limit is one call a minute."""

TITLE = "Quorate self-test"
NOTICE = f"{TITLE}. This message will be removed in a few minutes."
FILES = {
    "quorate-self-test.csv": "Name,Amount\r\nSiân Glyndŵr,£12.50\r\n".encode(),
    "quorate-self-test.bin": bytes(range(256)) * 1024,
}
"""A text file and one with every byte value, to show any change in transit."""
_FILLER = "Sample text: £12,500 for Tŷ Glyndŵr and the “café”. "

COLLECTOR = "bot.demo.screens"
COLLECT_POLL_SECONDS, MAX_COLLECT_SECONDS = 0.2, 300.0
VALIDATE_SECONDS = 1.0
"""Slack gives no figure for this method's rate limit, so keep to the rate that it allows for posting."""
_REFUSALS = ("invalid_blocks", "invalid_message", "invalid_view")
_REPORT_IT = "Send this report to Quorate's maintainers."

RESTRICTED_PAGE = 15
"""The messages in a page of history, for a distributed app that is not in the Slack Marketplace."""
POLL_SECONDS, MAX_SHARE_SECONDS = 1.0, 30.0
DOWNLOAD_SECONDS = 2.0
"""A file in a form must be downloaded in this time, because Slack wants the form's answer within three seconds."""
REPORT_IT = "Run the self-test again. If this fails again, send this report to Quorate's maintainers."
NETWORK_ADVICE = "Check that the firewall or proxy allows files.slack.com, and that the workspace allows file uploads."
_NO_PERSON = "Use a private channel with only you and Quorate in it."
_NO_HISTORY = "It needs the history scopes, and SLACK_HISTORY must not be false."

ATTEMPTS, RETRY_SECONDS, TIMEOUT_SECONDS = 3, 1.0, 300.0
_ALREADY_GONE = frozenset({"message_not_found", "file_not_found", "file_deleted"})


class StoppedError(Exception):
    """The administrator interrupted the self-test."""


class SelfTestClient(CountingClient):
    """A Slack client that records what it posts, waits out rate limits, and can be interrupted.

    An interruption takes effect between calls, because a cancelled call could post something unrecorded.
    """

    def __init__(self, **options: Any) -> None:
        super().__init__(failed=lambda _method, _code: None, **options)
        self.run_id = f"doctor-{secrets.token_hex(8)}"
        """The prefix of the outbox ID in each test message's metadata."""
        self.stop = asyncio.Event()
        self.is_cleaning_up = False
        self.waits_out_rate_limits = True
        self.errors: list[str] = []
        """Every failed call, including those that the delivery code recovers from."""
        self.messages: set[tuple[str, str]] = set()
        self.files: set[str] = set()
        self.has_unanswered_post = False
        """Whether a message may exist that is not in `messages`."""
        self.awaited_share = ""
        """The conversation in which Slack promised a message with our files, until that message has been seen."""

    async def api_call(self, api_method: str, *args: Any, **kwargs: Any) -> AsyncSlackResponse:
        await self.pause(POST_SECONDS if api_method == "chat.postMessage" else 0)
        try:
            response = await self._call_within_rate_limit(api_method, *args, **kwargs)
        except CALL_ERRORS as error:
            self.errors.append(f"{api_method}: {describe_error(error)}")
            if api_method in ("chat.postMessage", "files.completeUploadExternal") and _may_have_worked(error):
                self.has_unanswered_post = True
            raise
        if api_method == "chat.postMessage":
            self.messages.add((response["channel"], response["ts"]))
        elif api_method == "files.getUploadURLExternal":
            self.files.add(response["file_id"])
        return response

    async def validate_screen(self, argument: str, payload: dict[str, Any]) -> None:
        """Call `blocks.validate`, which needs no scope. The SDK's own method would put the whole screen in the URL."""
        await self.api_call("blocks.validate", data={argument: json.dumps(payload)})

    async def pause(self, seconds: float) -> None:
        """Sleep. Raises StoppedError as soon as the self-test is interrupted, except while cleaning up."""
        if self.is_cleaning_up:
            await asyncio.sleep(seconds)
            return
        if seconds:
            with suppress(TimeoutError):
                await asyncio.wait_for(self.stop.wait(), seconds)
        if self.stop.is_set():
            raise StoppedError

    async def _call_within_rate_limit(self, method: str, *args: Any, **kwargs: Any) -> AsyncSlackResponse:
        for _ in range(MAX_WAITS if self.waits_out_rate_limits else 0):
            try:
                return await super().api_call(method, *args, **kwargs)
            except SlackApiError as error:
                if not is_rate_limited(error) or seconds_to_wait(error) > MAX_WAIT_SECONDS:
                    raise
                await self.pause(seconds_to_wait(error))
        return await super().api_call(method, *args, **kwargs)


def _may_have_worked(error: Exception) -> bool:
    return not isinstance(error, SlackApiError) or meaning_of(error) in (Meaning.OPEN, Meaning.UNKNOWN)


def build_short_message() -> Message:
    return blocks.note([NOTICE])


def build_plain_message() -> Message:
    """Return a message with no rich text block."""
    return Message(NOTICE, [{"type": "section", "text": {"type": "plain_text", "text": NOTICE}}])


def build_longest_card(version: int) -> Message:
    """Return a message with as many blocks, and as much text, as Quorate ever puts in one."""
    length = blocks.TEXT_IN_MESSAGE // blocks.BLOCKS_IN_MESSAGE - blocks.A_BLOCK
    rows = [blocks.rich(blocks.paragraph(_fill(version, length))) for _ in range(blocks.BLOCKS_IN_MESSAGE)]
    return blocks.message([_fill_top_text(version)], rows)


def build_longest_list(version: int) -> Message:
    """Return a numbered list that fills a message, split into blocks as Quorate splits its own lists."""
    length = 100
    room = blocks.TEXT_IN_MESSAGE - (blocks.TEXT_IN_MESSAGE // blocks.PIECE + 1) * blocks.A_BLOCK
    items = blocks.bullets([_fill(version, length)] * (room // length), numbered=True)
    return blocks.message([_fill_top_text(version)], in_pieces(blocks.rich(items)))


def _fill_top_text(version: int) -> str:
    return _fill(version, blocks.TOP_TEXT).encode()[: blocks.TOP_TEXT].decode(errors="ignore")


def _fill(version: int, length: int) -> str:
    return f"{TITLE}, version {version}. {_FILLER * (length // len(_FILLER) + 1)}"[: length - 1] + "."


# Sends Quorate's forms and screens to Slack's validator, which shows them to no one.
# They come from a private demo in another process, so they hold sample data and nothing from the installation. See
# https://docs.slack.dev/reference/methods/blocks.validate.


class CollectionError(Exception):
    """The private demo produced no screens. The message says why."""


@dataclass(frozen=True, slots=True)
class Screen:
    """`argument` is the validator's name for this type of payload: "view" or "message"."""

    name: str
    argument: str
    payload: dict[str, Any]


async def check_screens(client: SelfTestClient) -> Remark:
    """Name every screen that Slack refuses. Any other error ends the check, and says nothing about the screens."""
    try:
        screens = await collect_screens(client)
    except CollectionError as error:
        advice = "It needs a temporary folder and two ports on 127.0.0.1. Run `quorate demo` to look for the cause."
        return note(f"Not run, because the demo that provides the samples {error}.", advice)
    refusals, unchecked = [], ""
    for done, screen in enumerate(screens):
        await client.pause(VALIDATE_SECONDS)
        try:
            await client.validate_screen(screen.argument, screen.payload)
        except CALL_ERRORS as error:
            if not isinstance(error, SlackApiError) or code_of(error) not in _REFUSALS:
                unchecked = (
                    f"Slack's validator is unavailable ({describe_error(error)}), "
                    f"so {len(screens) - done} of {len(screens)} were not checked."
                )
                break
            refusals.append(f"{screen.name}: {_describe_refusal(error)}")
    if refusals:
        summary = f"Slack refused {len(refusals)} of {len(screens)}. {unchecked}".strip()
        return trouble(summary, "\n      ".join([*dict.fromkeys(refusals), _REPORT_IT]))
    if unchecked:
        return note(
            unchecked, "Quorate does not need the validator to run. Try again later, and do the checks by hand."
        )
    return well(f"Slack's validator accepted all {len(screens)}.")


async def collect_screens(client: SelfTestClient) -> list[Screen]:
    """Run the private demo. Raises CollectionError, or StoppedError if the self-test is interrupted."""
    with tempfile.TemporaryDirectory(prefix="quorate-") as folder:
        file, hidden = Path(folder) / "screens.json", asyncio.subprocess.DEVNULL
        command = (sys.executable, "-P", "-m", COLLECTOR, str(file))
        process = await asyncio.create_subprocess_exec(
            *command, env=_build_environment(), stdin=hidden, stdout=hidden, stderr=hidden, start_new_session=True
        )
        try:
            async with asyncio.timeout(MAX_COLLECT_SECONDS):
                while process.returncode is None:
                    await client.pause(COLLECT_POLL_SECONDS)
        except TimeoutError:
            raise CollectionError(f"did not finish in {MAX_COLLECT_SECONDS:.0f} seconds") from None
        finally:
            if process.returncode is None:
                process.kill()
            await process.wait()
        if process.returncode:
            raise CollectionError(f"stopped with status {process.returncode}")
        return [Screen(**screen) for screen in json.loads(file.read_bytes())]


def _build_environment() -> dict[str, str]:
    """Leave out every setting, so that the demo cannot reach the real database, workspace or mail server."""
    environment = {
        name: value
        for name, value in os.environ.items()
        if name.lower().removesuffix("_file") not in Settings.model_fields
    }
    return environment | {"PYTHONPATH": os.pathsep.join(entry or str(Path.cwd()) for entry in sys.path)}


def _describe_refusal(error: SlackApiError) -> str:
    problems = error.response.get("errors") or ()
    reasons = [f"{problem.get('message')} (at {problem.get('pointer') or '/'})" for problem in problems]
    return "; ".join(reasons) or code_of(error)


@dataclass(slots=True, kw_only=True)
class SelfTest:
    """One run of the checks. `person` may be sent direct messages; it is "" if no one may."""

    client: SelfTestClient
    identity: AsyncSlackResponse
    channel: str
    person: str
    history: bool
    _sender: Sender = field(init=False)
    _lease: Lease = field(default_factory=lambda: Lease(math.inf, 0, lambda: asyncio.sleep(0, result=True)))
    """It never expires, because no other process can claim a test message."""
    _numbers: count[int] = field(default_factory=count)
    _share: tuple[str, Mapping[str, Any]] | None = None
    """The conversation and the message that hold the test files, once they have arrived."""

    def __post_init__(self) -> None:
        self._sender = Sender(self.client, history=self.history)

    def list_checks(self) -> list[tuple[str, Callable[[], Awaitable[Remark]]]]:
        """Return each check's title and function, in the order in which they must run."""
        return [
            ("Scopes", self._check_scopes),
            ("Finding a message in a channel", partial(self._check_deduplication, self.channel)),
            ("Finding a direct message", partial(self._check_deduplication, self.person)),
            ("Opening a direct conversation", self._check_direct_conversation),
            ("Longest card", partial(self._check_size, build_longest_card)),
            ("Longest list", partial(self._check_size, build_longest_list)),
            ("Replacing rich text", self._check_replacing_rich_text),
            ("Sending files", self._check_upload),
            ("Repeating an upload", self._check_repeated_upload),
            ("Downloading files", self._check_download),
            ("Reading history", self._check_history_limit),
            ("Forms and screens", partial(check_screens, self.client)),
        ]

    async def _check_scopes(self) -> Remark:
        remarks = check_scopes(self.identity, history=self.history)
        if not remarks:
            return trouble("Slack did not list the token's scopes.", "A proxy may be removing headers. " + REPORT_IT)
        return remarks[0] if has_trouble(remarks) else remarks[-1]

    async def _check_deduplication(self, recipient: str) -> Remark:
        """Send a message, then retry it as the outbox does after a lost answer. The retry must find the first."""
        if not recipient or not self.history:
            return _skip(_NO_HISTORY if recipient else _NO_PERSON)
        outgoing, sent_at = self._make_outbox_message(recipient), Clock().now()
        first = await self._send(outgoing, build_short_message())
        if await self._send(replace(outgoing, tried_at=sent_at), build_short_message()) != first:
            return trouble("The message was not found by its metadata, so a retry posted it twice.", REPORT_IT)
        return well("A retry found the message by its metadata, and did not post it twice.")

    async def _check_direct_conversation(self) -> Remark:
        if not self.person:
            return _skip(_NO_PERSON)
        posted_in, _ = await self._send(self._make_outbox_message(self.person), build_short_message())
        if posted_in != await self._sender.conversation(self.person):
            return trouble("Posting to a person and conversations.open led to different conversations.", REPORT_IT)
        return well("Posting to a person and conversations.open lead to the same conversation.")

    async def _check_size(self, build: Callable[[int], Message]) -> Remark:
        """Check that Slack lets the longest message be posted and updated.

        The sender recovers by shortening or reposting, so any refused call counts as a failure here.
        """
        outgoing, errors = self._make_outbox_message(self.channel), len(self.client.errors)
        channel, ts = await self._send(outgoing, build(1))
        await self._send(replace(outgoing, sent_channel=channel, sent_ts=ts), build(2))
        if len(self.client.errors) > errors:
            return trouble("Slack refused it, so Quorate had to shorten it or post it again.", REPORT_IT)
        return well("Slack accepted it whole, and let Quorate update it.")

    async def _check_replacing_rich_text(self) -> Remark:
        """Slack's reference lists `block_mismatch` for this edit, without saying whether an app's messages get it."""
        outgoing = self._make_outbox_message(self.channel)
        channel, ts = await self._send(outgoing, build_short_message())
        sent = replace(outgoing, sent_channel=channel, sent_ts=ts)
        if await self._send(sent, build_plain_message()) != (channel, ts):
            advice = "Some answered requests will keep their buttons. Send this report to Quorate's maintainers."
            return note("Slack refused the edit, so Quorate posted a new message instead.", advice)
        return well("Slack let Quorate replace rich text with other blocks.")

    async def _check_upload(self) -> Remark:
        if not self.history or self._lacks_scope("files:write"):
            return _skip("It needs the files:write scope." if self.history else _NO_HISTORY)
        conversation = await self._sender.conversation(self.person or self.channel)
        await self._list_shares(conversation)  # If history cannot be read, the files' message could not be removed.
        files = [await self._upload(name, data) for name, data in FILES.items()]
        await self.client.files_completeUploadExternal(files=files, channel_id=conversation, initial_comment=NOTICE)
        self.client.awaited_share, started = conversation, _monotonic()
        while True:
            await self.client.pause(POLL_SECONDS)
            shares = await self._list_shares(conversation)
            seconds = _monotonic() - started
            if shares or seconds > MAX_SHARE_SECONDS:
                break
        if not shares:
            return trouble(f"Slack accepted the files, but did not show them in {seconds:.0f} seconds.", REPORT_IT)
        self.client.awaited_share = ""
        if len(shares) != 1 or len(shares[0]["files"]) != len(files):
            return trouble("The two files did not arrive together in one message.", REPORT_IT)
        self._share = conversation, shares[0]
        result = f"Two files arrived in one {'direct ' if self.person else ''}message within {seconds:.1f} seconds."
        if seconds > uploading.SEEN_SECONDS:
            advice = f"Quorate expects {uploading.SEEN_SECONDS:.0f} seconds at most, so a file could be sent twice."
            return note(result, f"{advice} A limit on reading history can also cause this result.")
        return well(result)

    async def _check_repeated_upload(self) -> Remark:
        if self._share is None:
            return _skip("It needs the files to have arrived.")
        conversation, message = self._share
        files, answer = [{"id": file["id"]} for file in message["files"]], "ok"
        try:
            await self.client.files_completeUploadExternal(files=files, channel_id=conversation, initial_comment=NOTICE)
        except SlackApiError as error:
            if code_of(error) != "file_not_found":
                return trouble(f"Slack answered {describe_error(error)}. Quorate expects file_not_found.", REPORT_IT)
            answer = "file_not_found"
        else:
            await self.client.pause(uploading.SEEN_SECONDS)
        if len(await self._list_shares(conversation)) > 1:
            return trouble(f"Slack answered {answer}, and posted the files twice.", REPORT_IT)
        return well(f"Slack answered {answer}, and did not post the files twice.")

    async def _check_download(self) -> Remark:
        if self._share is None or self._lacks_scope("files:read"):
            return _skip("It needs the files:read scope, and the files to have arrived.")
        slowest = 0.0
        for file in self._share[1]["files"]:
            sent, started = FILES.get(file.get("name"), b""), _monotonic()
            try:
                received = await download_file(self.client, self.client.token, file, len(sent))
            except NotHandedOverError:
                return trouble("A web page came back instead of the file.", NETWORK_ADVICE)
            if received != sent:
                return trouble("A downloaded file differs from the one that was sent.", NETWORK_ADVICE)
            slowest = max(slowest, _monotonic() - started)
        if slowest > DOWNLOAD_SECONDS:
            advice = "These files are small, so papers will be slow to arrive. Check the network."
            return trouble(f"A download took {slowest:.1f} seconds.", advice)
        return well(f"Both files came back byte for byte, each within {max(slowest, 0.1):.1f} seconds.")

    async def _check_history_limit(self) -> Remark:
        """Fill the channel to one message more than a restricted page, then read it twice in a row."""
        if not self.history:
            return _skip(_NO_HISTORY)
        for _ in range(RESTRICTED_PAGE + 1 - len(await read_history(self.client, self.channel))):
            await self._send(self._make_outbox_message(self.channel), build_short_message())
        self.client.waits_out_rate_limits = False
        try:
            size = min([len(await read_history(self.client, self.channel)) for _ in range(2)])
        except SlackApiError as error:
            if not is_rate_limited(error):
                raise
            size = 0
        finally:
            self.client.waits_out_rate_limits = True
        if size <= RESTRICTED_PAGE:
            advice = (
                "Retries after a lost answer will be slower. Slack limits distributed apps outside its Marketplace. "
                "An app that is created in your own workspace has no such limit."
            )
            return trouble(f"Slack limits this app to {RESTRICTED_PAGE} messages a page, or one page a minute.", advice)
        return well(f"Slack gave more than {RESTRICTED_PAGE} messages twice in a row, with no rate limit.")

    def _lacks_scope(self, scope: str) -> bool:
        granted = get_granted_scopes(self.identity)
        return bool(granted) and scope not in granted

    def _make_outbox_message(self, recipient: str) -> OutboxMessage:
        """Return an outbox message that is never stored."""
        key = f"{self.client.run_id}-{next(self._numbers)}"
        return OutboxMessage(team=str(self.identity["team_id"]), id=key, key=key, kind="doctor", body="", to=recipient)

    async def _send(self, outgoing: OutboxMessage, message: Message) -> tuple[str, str]:
        return await self._sender.send(outgoing, message, {}, self._lease)

    async def _upload(self, name: str, data: bytes) -> dict[str, Any]:
        ticket = await self.client.files_getUploadURLExternal(filename=name, length=len(data))
        await uploading.send_file_data(self.client, ticket["upload_url"], data)
        return {"id": ticket["file_id"]}

    async def _list_shares(self, conversation: str) -> list[Mapping[str, Any]]:
        shares = [
            message for message in await read_history(self.client, conversation) if has_test_file(self.client, message)
        ]
        self.client.messages |= {(conversation, message["ts"]) for message in shares}
        return shares


async def read_history(client: SelfTestClient, conversation: str) -> list[Mapping[str, Any]]:
    """Return the newest page of a conversation."""
    page = await client.conversations_history(channel=conversation, include_all_metadata=True, limit=PAGE)
    return list(page.get("messages") or ())


def has_test_file(client: SelfTestClient, message: Mapping[str, Any]) -> bool:
    return any(file.get("id") in client.files for file in message.get("files") or ())


def _skip(reason: str) -> Remark:
    return note("Not run.", reason)


def _monotonic() -> float:
    return asyncio.get_running_loop().time()


async def clean_up(test: SelfTest) -> Remark:
    """Delete what is known first, then search the history for anything whose arrival was not reported."""
    client = test.client
    client.is_cleaning_up = True
    conversations, errors, searched = {channel for channel, _ in client.messages}, len(client.errors), False
    with suppress(TimeoutError):
        async with asyncio.timeout(TIMEOUT_SECONDS):
            await _delete_messages(client)
            searched = test.history and await _find_unreported(test, conversations)
            await _delete_messages(client)
            for file in sorted(client.files):
                if await _attempt(partial(client.files_delete, file=file)):
                    client.files.discard(file)
    advice = f"Search Slack for “{TITLE}”. A workspace administrator can delete what is left in the channel."
    if client.messages or client.files:
        reason = "".join(f" ({error})" for error in client.errors[errors:][-1:])
        return trouble(f"Not removed{reason}. Messages: {len(client.messages)}. Files: {len(client.files)}.", advice)
    if client.awaited_share or (client.has_unanswered_post and not searched):
        return trouble("A message may be left, because Slack did not say where it is.", advice)
    return well("Everything that the self-test posted was removed.")


async def _delete_messages(client: SelfTestClient) -> None:
    for channel, ts in sorted(client.messages):
        if await _attempt(partial(client.chat_delete, channel=channel, ts=ts)):
            client.messages.discard((channel, ts))


async def _find_unreported(test: SelfTest, conversations: set[str]) -> bool:
    """Add the test's remaining messages to the client's record. Returns whether every conversation was searched."""
    client, conversations = test.client, {test.channel, *conversations}

    async def open_direct_conversation() -> None:
        conversations.add((await client.conversations_open(users=test.person))["channel"]["id"])

    opened = not test.person or await _attempt(open_direct_conversation)
    loop = asyncio.get_running_loop()
    deadline = loop.time() + uploading.SEEN_SECONDS
    while True:
        results = [await _attempt(partial(_search, client, conversation)) for conversation in sorted(conversations)]
        # Slack posts the message of an upload some time after it answers, or after the answer was lost.
        may_still_arrive = client.awaited_share or (client.has_unanswered_post and client.files)
        if not may_still_arrive or loop.time() > deadline:
            return opened and all(results)
        await client.pause(POLL_SECONDS)


async def _search(client: SelfTestClient, conversation: str) -> None:
    for message in await read_history(client, conversation):
        if has_test_file(client, message):
            client.awaited_share = ""
        if has_test_file(client, message) or _has_test_metadata(client, message):
            client.messages.add((conversation, message["ts"]))


def _has_test_metadata(client: SelfTestClient, message: Mapping[str, Any]) -> bool:
    payload = (message.get("metadata") or {}).get("event_payload") or {}
    return str(payload.get("parcel")).startswith(client.run_id)


async def _attempt(call: Callable[[], Awaitable[object]]) -> bool:
    """Make a call, retrying temporary failures. Returns whether it worked, or its object was already gone."""
    for attempt in range(ATTEMPTS):
        await asyncio.sleep(attempt * RETRY_SECONDS)
        try:
            await call()
        except SlackApiError as error:
            if not is_retryable(error):
                return code_of(error) in _ALREADY_GONE
        except CALL_ERRORS:
            continue
        else:
            return True
    return False
