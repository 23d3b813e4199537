"""Brings files to people: drawn late, uploaded in Slack's three steps, looked for before anything is sent again."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any

import structlog
from slack_sdk.errors import SlackApiError

from bot.delivery.files import command_for, issue, make_file
from bot.delivery.sending import TooLateError
from bot.delivery.slack_answers import code_of, may_pass
from bot.handlers.personal.feed_addresses import digest_of, new_secret
from bot.papers.kept import packed
from bot.rules.facts.findings import Refusal
from bot.services.bodies.known_people import LanguageQuery, language_of
from bot.services.common.files import forms_of, languages_of
from bot.services.read_models.asking import FilesBarred, files_barred, owed_file
from bot.services.read_models.documents import Document, document
from bot.services.read_models.issuing import KeepWith, keep_with
from bot.text import words
from bot.views.papers import files as views
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.delivery.files import MadeFile
    from bot.delivery.sending import Lease, Sender
    from bot.services.read_models.documents import DocumentBrief
    from storage.facts import OutboxMessage
    from storage.store import Store

log = structlog.get_logger(__name__)

SEEN_SECONDS = 10.0
"""After Slack's yes, until the message is looked for: sometimes it says yes and shows nothing."""
BARRED_SECONDS = 3600.0
"""So long no file is tried after Slack has said that it takes none."""
MAX_UNSEEN = 2
"""Times that Slack says yes and shows nothing, after which the file goes another way."""
BARRED = frozenset(
    {
        *("missing_scope", "not_allowed_token_type", "file_uploads_disabled", "file_uploads_except_images_disabled"),
        *("file_upload_size_restricted", "file_type_not_allowed", "storage_limit_reached", "user_is_external_guest"),
    }
)
OF_ONE = frozenset({"file_upload_size_restricted", "file_type_not_allowed"})
"""Of these words of Slack's those that say something of one file: others may go through."""
PATH = "/file/{team}/{person}/{about}/{secret}/{which}"


class SeenLaterError(Exception):
    """Slack has taken the file; whether the message is there is looked at in a while."""


class NotDrawnError(Exception):
    """We stumbled over the document ourselves; its cause says how."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Errand:
    """One message that is to bring files. `before`: what an earlier try has kept of it; `language`: its reader's."""

    parcel: OutboxMessage
    lease: Lease
    act: Act
    channel: str
    language: str
    before: Mapping[str, Any]


@dataclass(slots=True)
class Uploads:
    """`site`: where private addresses lead, if anywhere."""

    store: Store
    sender: Sender
    site: str = ""
    _pen: asyncio.Lock = field(default_factory=asyncio.Lock)
    _barred_until: float = 0.0

    async def carry(self, parcel: OutboxMessage, lease: Lease) -> tuple[str, str]:
        """Where the message with the files stands; "" for its time stamp where nobody may look.

        Raises SeenLaterError, NotDrawnError, TooLateError, and what Slack or the way to it raised.
        """
        act, kept = Act(team=parcel.team, person=parcel.to, via="delivery"), parcel.data.get("under_way")
        errand = Errand(
            parcel=parcel, lease=lease, act=act, channel=await self.sender.conversation(parcel.to),
            language=await self.store.read(language_of, LanguageQuery(act=act)),
            before=kept if isinstance(kept, dict) else {},
        )  # fmt: skip
        if errand.before and (ts := await self._stands(errand)) is not None:
            return errand.channel, ts
        brief = await self.store.read(document, owed_file(parcel.body, parcel.data, act))
        if isinstance(brief, Refusal):
            return await self._say(errand, {"reason": words(errand.language).finding(brief.finding, None)})
        made = await self._made(errand, brief)
        if errand.before.get("unseen", 0) < MAX_UNSEEN and asyncio.get_running_loop().time() >= self._barred_until:
            try:
                return await self._uploaded(errand, brief, made)
            except SlackApiError as error:
                if code_of(error) not in BARRED:
                    raise
                await self._barred(errand, code_of(error))
        return await self._elsewhere(errand, brief, made)

    async def _made(self, errand: Errand, brief: DocumentBrief) -> tuple[MadeFile, ...]:
        """One file after the other: whoever votes meanwhile is answered first."""
        languages, forms = languages_of(errand.parcel.data, errand.language), forms_of(errand.parcel.data)
        try:
            async with self._pen:
                return tuple(
                    [await make_file(self.store, errand.act, brief, one, form) for one in languages for form in forms]
                )
        except Exception as error:
            from bot.delivery.trouble import in_plain_words  # noqa: PLC0415  what goes well never loads it

            if in_plain_words(error) is not None:
                raise
            raise NotDrawnError from error

    async def _stands(self, errand: Errand) -> str | None:
        """The time stamp of the message that an earlier try brought; None: it brought none."""
        idents = {one["id"] for one in errand.before["files"]}

        def ours(message: Mapping[str, Any]) -> bool:
            return any(one.get("id") in idents for one in message.get("files") or ())

        if self.sender.history:
            try:
                return await self.sender.among(errand.parcel, errand.channel, errand.lease, ours) or None
            except SlackApiError as error:
                if may_pass(error):
                    raise
                log.warning("history cannot be read", parcel=errand.parcel.id, error=code_of(error))
        try:  # the same files once more, and no others: shared already, they are not shared twice
            await self._complete(errand.channel, errand.before)
        except SlackApiError as error:
            if code_of(error) != "file_not_found":
                raise
        return ""

    async def _uploaded(self, errand: Errand, brief: DocumentBrief, made: tuple[MadeFile, ...]) -> tuple[str, str]:
        """The three steps. Before the last one the files are kept with the message, and the body's log has them."""
        files = [{"id": await self._bytes(one), "title": views.title_of(one.document)} for one in made]
        await errand.lease.hold()
        for one in made:
            act = replace(errand.act, request=f"{errand.parcel.id}:{one.sha256}")
            await issue(self.store, act, brief, one, errand.parcel.to)
        unseen = errand.before.get("unseen", 0)
        changed = views.changed_since(brief, errand.parcel.data, words(errand.language))
        kept = {"files": files, "said": views.comment([one.document for one in made], changed), "unseen": unseen}
        await self._keep(errand, under_way=kept)
        await self._complete(errand.channel, kept)
        if not self.sender.history:
            return errand.channel, ""
        await self._keep(errand, under_way={**kept, "unseen": unseen + 1})
        raise SeenLaterError

    async def _bytes(self, file: MadeFile) -> str:
        """Upload one file; it is in no message yet. Its id."""
        client = self.sender.client
        told = await client.files_getUploadURLExternal(filename=file.name, length=len(file.data))
        if client.session is None:
            raise TypeError("the client needs a session of its own")
        async with client.session.post(str(told["upload_url"]), data=file.data) as answer:
            answer.raise_for_status()
        return str(told["file_id"])

    async def _complete(self, channel: str, kept: Mapping[str, Any]) -> None:
        client = self.sender.client
        await client.files_completeUploadExternal(files=kept["files"], channel_id=channel, initial_comment=kept["said"])

    async def _keep(self, errand: Errand, **more: Mapping[str, Any]) -> None:
        data = {**errand.parcel.data, **more}
        if not await self.store.run(keep_with, KeepWith(act=errand.act, parcel=errand.parcel, data=data)):
            raise TooLateError

    async def _barred(self, errand: Errand, why: str) -> None:
        """Try no file for a while, unless it is about this one alone; the secretariat learns of it once."""
        if why in OF_ONE:
            return
        self._barred_until = asyncio.get_running_loop().time() + BARRED_SECONDS
        log.warning("Slack takes no files", error=why)
        await self.store.run(files_barred, FilesBarred(act=errand.act, body=errand.parcel.body, why=why))

    async def _elsewhere(self, errand: Errand, brief: DocumentBrief, made: tuple[MadeFile, ...]) -> tuple[str, str]:
        """A private address for each file, where there is a site; else the text, and the command that writes them."""
        data: dict[str, Any] = {"what": made[0].document.title, "body_name": brief.body.name}
        data["changed"] = views.changed_since(brief, errand.parcel.data, words(errand.language))
        if self.site:
            secret = new_secret()
            opens = {"digest": digest_of(secret), "since": (await self.store.now()).isoformat()}
            await self._keep(errand, opens=opens)
            data["links"] = [[one.name, self.site + address(errand.parcel, secret, one)] for one in made]
        else:
            data["tree"] = packed(made[0].document) if brief.document is not Document.EVIDENCE else ""
            data["command"] = "\n".join(command_for(brief, one.language, one.form) for one in made)
        return await self._say(errand, data)

    async def _say(self, errand: Errand, data: Mapping[str, Any]) -> tuple[str, str]:
        said = views.elsewhere(None, data, words(errand.language))
        return await self.sender.send(errand.parcel, said, {}, errand.lease)


def address(parcel: OutboxMessage, secret: str, file: MadeFile) -> str:
    """Where a file is fetched from the program's own site."""
    about = parcel.key.split(":")[1]
    return PATH.format(
        team=parcel.team, person=parcel.to, about=about, secret=secret, which=f"{file.language}-{file.form}"
    )
