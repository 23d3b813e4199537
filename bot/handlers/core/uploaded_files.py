"""Find and download a file that was uploaded with a form, and answer the form even if the file takes a while."""

import asyncio
from collections.abc import Callable, Coroutine, Mapping
from typing import Any
from urllib.parse import urlsplit

import aiohttp
from slack_sdk.errors import SlackClientError
from slack_sdk.web.async_client import AsyncWebClient

from bot.documents.writers.uploads import ENDINGS, MAX_BYTES, MAX_MEGABYTES, UnfitPaperError, check_paper
from bot.handlers.core.answers import send_back
from bot.handlers.core.context import Answer, HandlerContext, restore_slack_ids
from bot.handlers.core.incidents import report_incident
from bot.handlers.core.interactions import Interaction
from bot.oauth.accounts import AbsentError
from bot.runtime.tenant import TEAM
from bot.services.agenda.papers import CheckedFile
from bot.services.checks.fields import TITLE_LIMIT, clean_text
from bot.text import Words
from bot.views.components.form import amend
from bot.views.components.pages import add_typed_text, render_missed_page, render_unfinished

SLACK = ".slack.com"
DOWNLOAD_SECONDS = 30
"""How long a download may be silent. One that keeps arriving has no time limit."""
WAIT_SECONDS = 2.0
"""How long an acknowledgement waits for a file to be read, before it shows the waiting screen."""
_ACKNOWLEDGED_SECONDS = 1.0
"""How long a late result waits, so that Slack does not replace it with the acknowledgement's view."""


class NotHandedOverError(Exception):
    """The file could not be downloaded from Slack, or the download timed out."""


def can_upload_files(context: HandlerContext, interaction: Interaction) -> bool:
    """Return whether a form can have a file field. It needs Slack, and the scope to read files."""
    return context.reads_files and not interaction.act.browser


def get_uploaded_file(interaction: Interaction) -> Mapping[str, Any] | None:
    """Return Slack's file object for the first file in a form's field, or None if the field is empty."""
    return next(iter(list_uploaded_files(interaction, "file")), None)


def list_uploaded_files(interaction: Interaction, name: str = "file") -> list[Mapping[str, Any]]:
    fields = interaction.view.get("state", {}).get("values", {}).get(name, {})
    return [file for element in fields.values() for file in element.get("files") or ()]


async def read_paper(context: HandlerContext, file: Mapping[str, Any], words: Words) -> CheckedFile | str:
    """Download and check a paper, whose title is its file's name. If it is unfit, return what the user should do."""
    name, _, ending = str(file.get("name", "")).strip().rpartition(".")
    ending = ending.lower()
    try:
        data = await read_file(context, file, MAX_BYTES) if ending in ENDINGS else b""
        pages = await asyncio.to_thread(check_paper, ending, data)
    except NotHandedOverError:
        return words.say("file-not-read")
    except UnfitPaperError as error:
        return words.say(f"upload-unfit-{error.why}", most=MAX_MEGABYTES)
    title = clean_text(name)[:TITLE_LIMIT] or words.say("document-paper")
    return CheckedFile(title=title, ending=ending, data=data, pages=pages)


async def read_file(context: HandlerContext, file: Mapping[str, Any], most: int) -> bytes:
    """Download a file, or raise `NotHandedOverError`. It can be slow, so call this under `answer_in_time`.

    Reading stops once there are more than `most` bytes, so a result longer than `most` means the file is too large.
    """
    try:
        token = (
            context.client.token if context.accounts is None else (await context.accounts.of(TEAM.get())).tokens.access
        )
        data = await download_file(context.client, token, file, most)
    except AbsentError, aiohttp.ClientError, TimeoutError:
        raise NotHandedOverError from None
    context.restart_deadline()  # The download may have used up the time for this task's other calls to Slack.
    return data


async def answer_in_time(
    context: HandlerContext,
    interaction: Interaction,
    work: Coroutine[Any, Any, Answer],
    *,
    seconds: float,
    waiting: Mapping[str, Any],
    render: Callable[[list[str]], Mapping[str, Any]],
    keeps_form: bool = False,
) -> Answer:
    """Return the result of `work` if it is ready within `seconds`. Otherwise show `waiting`, and the result later.

    A late result that has no view of its own is shown by `render`, which gets the lines of its errors, if any.
    With `keeps_form`, errors are shown on the form instead. If the window has gone, the result is a direct message.
    """
    is_saved = False

    async def run() -> Answer:
        nonlocal is_saved
        answer = await work
        is_saved = context.recorded()  # Only the task that did the work can tell.
        return answer

    task = context.run_in_background(run())

    async def wait() -> Answer:
        return await task

    async def show_later() -> None:
        await asyncio.sleep(_ACKNOWLEDGED_SECONDS)
        try:
            answer = await task
        except Exception as error:  # noqa: BLE001  the request is over, so nothing else would report it
            answer = await report_incident(context, interaction, error)
        result = answer if isinstance(answer, Mapping) else {}
        errors = result.get("errors", {})
        view = amend(interaction.view, errors) if keeps_form and errors else result.get("view")
        view = view or render("\n".join(errors.values()).splitlines())
        if result.get("response_action") == "push":  # It replaces the form, so there is nothing to go back to.
            view = {
                **view,
                "close": {"type": "plain_text", "text": (await context.words(interaction)).say("close-form")},
            }
        shown = restore_slack_ids(interaction, {"response_action": "update", "view": view})["view"]
        try:
            await context.client.views_update(view_id=str(interaction.view["id"]), view=shown)
        except SlackClientError, aiohttp.ClientError, TimeoutError:
            if result.get("response_action") != "clear":  # A form that closes itself has sent its own confirmation.
                await _send_outcome(context, interaction, view, errors, is_saved=is_saved)

    try:
        return await context.call_with_deadline(wait(), seconds)
    except TimeoutError:
        context.run_in_background(show_later())
        return {"response_action": "update", "view": waiting}


async def _send_outcome(
    context: HandlerContext,
    interaction: Interaction,
    view: Mapping[str, Any],
    errors: Mapping[str, str],
    *,
    is_saved: bool,
) -> None:
    """Tell the person what the view that they missed means, and send back anything that they must type again."""
    words = await context.words(interaction)
    if errors or view.get("submit"):
        messages = add_typed_text(render_unfinished(interaction.view, errors.values(), words), interaction.view, words)
    else:
        outcome = render_missed_page(interaction.view, view, words)
        messages = [outcome] if is_saved else add_typed_text(outcome, interaction.view, words)
    await send_back(context, interaction, messages)


async def download_file(client: AsyncWebClient, token: str | None, file: Mapping[str, Any], most: int) -> bytes:
    """Download only from Slack or the configured API host, because the request carries the bot token."""
    url = urlsplit(str(file.get("url_private_download", "")))
    api_url = urlsplit(client.base_url)
    is_slack_host = url.scheme == "https" and (url.hostname or "").endswith(SLACK)
    if client.session is None or not (is_slack_host or (url.scheme, url.netloc) == (api_url.scheme, api_url.netloc)):
        raise aiohttp.InvalidURL(url.netloc)
    headers = {"Authorization": f"Bearer {token}"}
    timeout = aiohttp.ClientTimeout(connect=DOWNLOAD_SECONDS, sock_read=DOWNLOAD_SECONDS)
    async with client.session.get(url.geturl(), headers=headers, timeout=timeout) as response:
        response.raise_for_status()
        if response.content_type == "text/html":  # Slack answers a token that it rejects with 200 and a sign-in page.
            raise NotHandedOverError
        data = bytearray()
        async for chunk in response.content.iter_chunked(65_536):
            data += chunk
            if len(data) > most:
                break
        return bytes(data)
