"""Delivers files: renders them at send time, uploads them in Slack's three steps, and deduplicates retries.

A transfer times out on silence, not on its length. A slow upload keeps renewing its lease on the outbox row, and does
not count against the limit on messages being sent at once.
"""

import asyncio
from collections.abc import AsyncIterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any

import aiohttp
import structlog
from slack_sdk.errors import SlackApiError

from bot.delivery.files import can_make, command_for, issue, make_file
from bot.delivery.sending import TooLateError, is_from_message
from bot.delivery.slack_client import code_of, is_retryable
from bot.documents.model.kept import packed
from bot.handlers.personal.calendars import digest_of, new_secret
from bot.rules.facts.findings import Refusal
from bot.services.bodies.profiles import LanguageQuery, language_of
from bot.services.briefs.documents import Document
from bot.services.documents.confidential_files import ShareConfidentialFile, queue_expiry, read_file_to_send
from bot.services.documents.downloads import FilesBarred, KeepWith, files_barred, keep_with, owed_file
from bot.services.shared_writes.files import ORIGINAL, PROGRESS, list_variants
from bot.text import words
from bot.views.papers import downloads as views
from bot.views.papers.downloads import drawn
from storage.facts import Act
from storage.message_keys import get_subject
lazy from bot.delivery.slack_client import in_plain_words

if TYPE_CHECKING:
    from slack_sdk.web.async_client import AsyncWebClient

    from bot.delivery.files import MadeFile
    from bot.delivery.sending import Lease, Sender
    from bot.services.briefs.documents import DocumentBrief
    from bot.services.documents.confidential_files import FileToSend
    from storage.facts import OutboxMessage
    from storage.store import Store

log = structlog.get_logger(__name__)

SEEN_SECONDS = 10.0
"""The delay before checking that an accepted upload is visible. Slack sometimes reports success and shows nothing."""
BARRED_SECONDS = 3600.0
"""How long to stop uploading after Slack says that it accepts no files."""
MAX_UNSEEN = 2
"""After this many accepted uploads that never appeared, the file is delivered by the fallback."""
MAX_UPLOAD_ATTEMPTS = 5
"""From this attempt on, a failure of the upload host leads to the fallback. A firewall may block that host alone."""
SILENCE_SECONDS = 30.0
"""How long an upload may make no progress. One that keeps moving has no time limit."""
_CHUNK_BYTES = 65_536
MAX_PACKS_AT_ONCE, MAX_OTHER_FILES_AT_ONCE = 2, 6
"""Each file is held in memory while it is sent. Packs can take minutes, so other files do not queue behind them."""
BARRED = frozenset(
    {
        *("missing_scope", "not_allowed_token_type", "file_uploads_disabled", "file_uploads_except_images_disabled"),
        *("storage_limit_reached", "user_is_external_guest", "file_upload_quota_exceeded"),
    }
)
"""The refusals that stop every upload. After any other, the next file is still tried."""
FILE_PATH = "/file/{team}/{person}/{about}/{secret}/{which}"


class SeenLaterError(Exception):
    """Slack accepted the upload. The next attempt checks that its message has appeared."""


class _UploadHostError(Exception):
    """Slack's API answers, but the host that takes the bytes keeps failing."""


class NotDrawnError(Exception):
    """A bug stopped the document from being rendered. `__cause__` is the original error."""


@dataclass(frozen=True, slots=True, kw_only=True)
class UploadAttempt:
    """One attempt to deliver files.

    `before` is the progress saved by earlier attempts; `language` is the recipient's.
    """

    message: OutboxMessage
    lease: Lease
    act: Act
    channel: str
    language: str
    before: Mapping[str, Any]


@dataclass(slots=True)
class Uploads:
    """Delivers the outbox messages that are files.

    `site` is the base URL for private download links, if there is one.
    """

    store: Store
    sender: Sender
    site: str = ""
    _render_lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    _pack_turns: asyncio.Semaphore = field(default_factory=lambda: asyncio.Semaphore(MAX_PACKS_AT_ONCE))
    _other_turns: asyncio.Semaphore = field(default_factory=lambda: asyncio.Semaphore(MAX_OTHER_FILES_AT_ONCE))
    _barred_until: dict[str, float] = field(default_factory=dict)
    """By workspace, because each has its own scopes and settings."""

    async def deliver(self, message: OutboxMessage, lease: Lease) -> tuple[str, str]:
        """Deliver the files and return their message's `(channel, ts)`. The ts is "" if history cannot be read.

        Raises SeenLaterError, NotDrawnError, TooLateError, SlackApiError or a network error.
        """
        act, location = Act(team=message.team, person=message.to, via="delivery"), ("", "")
        is_pack = owed_file(message.body, message.data, act).document is Document.PACK

        async def deliver_in_turn() -> None:
            nonlocal location
            async with self._pack_turns if is_pack else self._other_turns:
                location = await self._deliver(message, lease, act)

        await lease.hold_during(deliver_in_turn())
        return location

    async def _deliver(self, message: OutboxMessage, lease: Lease, act: Act) -> tuple[str, str]:
        progress = message.data.get(PROGRESS)
        attempt = UploadAttempt(
            message=message, lease=lease, act=act, channel=await self.sender.conversation(message.to),
            language=await self.store.read(language_of, LanguageQuery(act=act)),
            before=progress if isinstance(progress, dict) else {},
        )  # fmt: skip
        if attempt.before and (ts := await self._find_earlier_upload(attempt)) is not None:
            return attempt.channel, ts
        owed = await self.store.read(read_file_to_send, owed_file(message.body, message.data, act))
        if isinstance(owed, Refusal):
            return await self._send_message(attempt, {"reason": words(attempt.language).finding(owed.finding, None)})
        files = await self._make_files(attempt, owed.brief)
        is_barred = asyncio.get_running_loop().time() < self._barred_until.get(message.team, 0.0)
        if attempt.before.get("unseen", 0) < MAX_UNSEEN and not is_barred:
            try:
                return await self._upload_and_share(attempt, owed, files)
            except SlackApiError as error:
                if is_retryable(error):
                    raise
                if code_of(error) in BARRED:
                    await self._pause_uploads(attempt, code_of(error))
            except _UploadHostError as error:
                log.warning("Slack's upload host cannot be reached", trouble=type(error.__cause__).__name__)
        return await self._send_fallback(attempt, owed.brief, files)

    async def _make_files(self, attempt: UploadAttempt, brief: DocumentBrief) -> tuple[MadeFile, ...]:
        """Render one file at a time across all messages, so that incoming votes are not slowed down."""
        variants = list_variants(attempt.message.data, attempt.language)
        try:
            async with self._render_lock:
                return tuple(
                    [
                        await make_file(self.store, attempt.act, brief, language, form, site=self.site)
                        for language, form in variants
                        if can_make(brief, form)
                    ]
                )
        except Exception as error:
            if in_plain_words(error) is not None:
                raise
            raise NotDrawnError from error

    async def _find_earlier_upload(self, attempt: UploadAttempt) -> str | None:
        """Return the ts of the message that an earlier attempt posted: None if there is none, "" if unknown."""
        file_ids = {file["id"] for file in attempt.before["files"]}

        def is_ours(message: Mapping[str, Any]) -> bool:
            has_our_files = any(file.get("id") in file_ids for file in message.get("files") or ())
            return has_our_files or is_from_message(attempt.message, message)  # the latter is the fallback

        if self.sender.history:
            if ts := await self._find_share(attempt):
                return ts
            try:
                return (
                    await self.sender.search_history(attempt.message, attempt.channel, attempt.lease, is_ours) or None
                )
            except SlackApiError as error:
                if is_retryable(error):
                    raise
                log.warning("history cannot be read", parcel=attempt.message.id, error=code_of(error))
        try:  # complete the same upload again, as Slack does not share a file twice
            await self._complete(attempt.channel, attempt.before)
        except SlackApiError as error:
            if code_of(error) != "file_not_found":
                raise
        return ""

    async def _find_share(self, attempt: UploadAttempt) -> str:
        """Return the ts of the message that shares the file, or "" if Slack does not say.

        This is tried before searching history, which can be heavily rate limited.
        """
        client = self.sender.client
        try:
            response = await client.files_info(file=attempt.before["files"][0]["id"])
        except SlackApiError:  # for example, the optional `files:read` scope is missing
            return ""
        shares = (response.get("file") or {}).get("shares") or {}
        return next((str(share["ts"]) for kind in shares.values() for share in kind.get(attempt.channel, ())), "")

    async def _upload_and_share(
        self, attempt: UploadAttempt, owed: FileToSend, rendered: tuple[MadeFile, ...]
    ) -> tuple[str, str]:
        """Upload and share the files. Before sharing, log their issue and save their IDs on the outbox message."""
        brief = owed.brief
        files = [
            {"id": await self._upload(attempt, file), "title": views.title_of(brief, file.document)}
            for file in rendered
        ]
        for entry, file in zip(files, rendered, strict=True):
            if file.form == ORIGINAL:  # Slack shows the file's name instead, and the outbox keeps no title.
                del entry["title"]
        await attempt.lease.ensure_held()
        for file in rendered:
            act = replace(attempt.act, request=f"{attempt.message.id}:{file.sha256}")
            await issue(self.store, act, brief, file, attempt.message.to)
        unseen = attempt.before.get("unseen", 0)
        changed = views.changed_since(brief, attempt.message.data, words(attempt.language))
        if any(file.has_missing_letters for file in rendered):
            changed = f"{changed}\n{words(attempt.language).say('pdf-missing-letters')}".strip()
        if left_out := rendered[0].pdfs_left_out:
            changed = f"{changed}\n{words(attempt.language).say('pack-pdfs-left-out', count=left_out)}".strip()
        if brief.is_confidential:
            changed = f"{changed}\n{words(attempt.language).say('file-expires')}".strip()
        progress = {
            "files": files,
            "said": views.comment(brief, rendered[0].document, changed, has_original=rendered[0].form == ORIGINAL),
            "unseen": unseen,
            # These three are for a recall.
            "at": (await self.store.now()).isoformat(),
            "hashes": [*attempt.before.get("hashes", ()), *(file.sha256 for file in rendered)],
            "earlier": [*attempt.before.get("earlier", ()), *(file["id"] for file in attempt.before.get("files", ()))],
        }
        if brief.is_confidential:
            await self._queue_expiry(attempt, progress, owed.subjects)
        else:
            await self._save_progress(attempt, {PROGRESS: progress})
        await self._complete(attempt.channel, progress)
        if not self.sender.history:
            return attempt.channel, ""
        await self._save_progress(attempt, {PROGRESS: {**progress, "unseen": unseen + 1}})
        raise SeenLaterError

    async def _upload(self, attempt: UploadAttempt, file: MadeFile) -> str:
        """Upload one file without sharing it, and return its ID."""
        client = self.sender.client
        ticket = await client.files_getUploadURLExternal(filename=file.name, length=len(file.data))
        try:
            await send_file_data(client, str(ticket["upload_url"]), file.data)
        except (aiohttp.ClientError, TimeoutError) as error:
            if attempt.message.attempts < MAX_UPLOAD_ATTEMPTS:
                raise
            raise _UploadHostError from error
        return str(ticket["file_id"])

    async def _complete(self, channel: str, progress: Mapping[str, Any]) -> None:
        client = self.sender.client
        await client.files_completeUploadExternal(
            files=progress["files"], channel_id=channel, initial_comment=progress["said"]
        )

    async def _save_progress(self, attempt: UploadAttempt, changes: Mapping[str, Any]) -> None:
        data = {**attempt.message.data, **changes}
        if not await self.store.run(keep_with, KeepWith(act=attempt.act, message=attempt.message, data=data)):
            raise TooLateError

    async def _queue_expiry(self, attempt: UploadAttempt, progress: object, subjects: tuple[str, ...]) -> None:
        data = {**attempt.message.data, PROGRESS: progress}
        command = ShareConfidentialFile(act=attempt.act, message=attempt.message, data=data, subjects=subjects)
        if not await self.store.run(queue_expiry, command):
            raise TooLateError

    async def _pause_uploads(self, attempt: UploadAttempt, why: str) -> None:
        """Pause uploads and tell the secretariat once."""
        self._barred_until[attempt.message.team] = asyncio.get_running_loop().time() + BARRED_SECONDS
        log.warning("Slack takes no files", error=why)
        await self.store.run(files_barred, FilesBarred(act=attempt.act, body=attempt.message.body, why=why))

    async def _send_fallback(
        self, attempt: UploadAttempt, brief: DocumentBrief, files: tuple[MadeFile, ...]
    ) -> tuple[str, str]:
        """Send private download links if there is a site.

        Otherwise send the text, and the commands that write the files.
        """
        what = views.name_document(brief, files[0].document, has_original=files[0].form == ORIGINAL)
        data: dict[str, Any] = {"what": what, "body_name": brief.body.name}
        data["changed"] = views.changed_since(brief, attempt.message.data, words(attempt.language))
        if self.site:
            secret = new_secret()
            opens = {"digest": digest_of(secret), "since": (await self.store.now()).isoformat()}
            await self._save_progress(attempt, {"opens": opens})
            data["links"] = [[file.name, self.site + address(attempt.message, secret, file)] for file in files]
        elif any(file.form == ORIGINAL for file in files):
            data = {"reason": words(attempt.language).say("upload-not-sendable")}
        else:
            # Text can't hold uploaded papers, so it must not say that they follow.
            text = drawn(brief, words(files[0].language)) if brief.uploads else files[0].document
            can_post = brief.document is not Document.EVIDENCE and not brief.is_confidential
            data["tree"] = packed(text) if can_post else ""
            data["command"] = "\n".join(command_for(brief, file.language, file.form) for file in files)
        return await self._send_message(attempt, data)

    async def _send_message(self, attempt: UploadAttempt, data: Mapping[str, Any]) -> tuple[str, str]:
        message = views.elsewhere(None, data, words(attempt.language))
        # After an earlier upload, this attempt has already searched history, and may not get a second turn.
        queued = replace(attempt.message, tried_at=None) if attempt.before else attempt.message
        return await self.sender.send(queued, message, {}, attempt.lease)


async def send_file_data(client: AsyncWebClient, upload_url: str, data: bytes) -> None:
    """Send a file's bytes to Slack's upload host. Raise TimeoutError if it takes nothing for `SILENCE_SECONDS`."""
    if client.session is None:
        raise TypeError("the client needs a session of its own")
    loop = asyncio.get_running_loop()

    # aiohttp has no timeout for writing. It asks for the next chunk once the connection has taken the last.
    async def read_chunks() -> AsyncIterator[bytes]:
        for start in range(0, len(data), _CHUNK_BYTES):
            yield data[start : start + _CHUNK_BYTES]
            with suppress(RuntimeError):  # The timeout has just expired, or the host has already answered.
                silence.reschedule(loop.time() + SILENCE_SECONDS)
            await asyncio.sleep(0)  # A fast connection never makes the writer wait.

    headers = {"Content-Length": str(len(data))}
    timeout = aiohttp.ClientTimeout(sock_connect=client.session.timeout.sock_connect)
    async with (
        asyncio.timeout(SILENCE_SECONDS) as silence,
        client.session.post(upload_url, data=read_chunks(), headers=headers, timeout=timeout) as response,
    ):
        response.raise_for_status()


def address(message: OutboxMessage, secret: str, file: MadeFile) -> str:
    """Return the path of a file's private download link."""
    about = get_subject(message.key)
    return FILE_PATH.format(
        team=message.team, person=message.to, about=about, secret=secret, which=f"{file.language}-{file.form}"
    )
