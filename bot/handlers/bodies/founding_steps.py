"""How the steps of setting a body up are shown: each as the draft stands now, in the window that is open."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.handlers.core.context import Answer, HandlerContext, find_origin, get_error_code
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.lint.remarks import Remark
from bot.services.bodies.channels import reachable
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_unknown
from bot.services.read_models.drafts import DraftBrief, DraftQuery, draft_brief, remarks_on
from bot.services.setup.listed import ListQuery, listed
from bot.terms.reading import SHIPPED, load_terms
from bot.text import Words
from bot.views.bodies import setup
from bot.views.bodies.listed import listed as as_understood
from bot.views.bodies.paging import FIRST_PAGE, Page, read_page
from bot.views.bodies.review import review
from bot.views.bodies.setup import first_days, questions
from bot.views.components import form, pages
from storage.facts import Draft

View = Mapping[str, Any]


async def show(desk: HandlerContext, tap: Interaction, draft: str, step: str, page: Page = FIRST_PAGE) -> None:
    """Show a step of a draft."""
    await put(desk, tap, await view_of(desk, tap, draft, step, page))


async def put(desk: HandlerContext, tap: Interaction, view: View) -> None:
    """In the window that is open, or in one of its own."""
    if tap.view.get("type") == "modal":
        await desk.update_modal(tap, view)
    else:
        await desk.open_modal(tap, view)


async def view_of(desk: HandlerContext, tap: Interaction, draft: str, step: str, page: Page = FIRST_PAGE) -> View:
    """The form of a step as the draft stands now."""
    origin = find_origin(tap) if step == "terms" else ""
    channel = "" if origin.startswith("D") else origin
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=draft, channel=channel))
    said = await desk.words(tap)
    if brief is None:
        return pages.refusal(refuse_unknown("no-such-draft").finding, None, said)
    if step == "list":
        return await list_view(desk, tap, draft) or await _draw(desk, brief, "people", said, page)
    return await _draw(desk, brief, step, said, page)


async def list_view(
    desk: HandlerContext, tap: Interaction, draft: str, said: Mapping[str, str] | None = None
) -> View | None:
    """What is understood of a pasted list, after what was `said` to its doubts; None where there is no list."""
    roster = await desk.read(listed, ListQuery(act=tap.act, draft=draft, said=said or {}))
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=draft))
    if roster is None or brief is None or brief.terms is None:
        return None
    return as_understood(draft, roster, brief.terms, await desk.words(tap))


async def _draw(desk: HandlerContext, brief: DraftBrief, step: str, said: Words, page: Page) -> View:
    match step:
        case "terms":
            return setup.terms(brief, _shipped(), said)
        case "own":
            return setup.own_terms(brief, said, is_short=page.is_short)
        case "questions":
            return questions(brief, said, page.number)
        case "blanks" if brief.terms is None or brief.terms.blanks:
            is_short = page.is_short and brief.draft.body is None
            return setup.blanks(brief, said, later=page.later, is_short=is_short, number=page.number)
        case "blanks" | "people" if brief.draft.body is None:  # a running committee already has its members
            return setup.people(brief, said, reads_files=desk.reads_files)
        case "officers":
            return setup.officers(brief, said, is_short=page.is_short)
        case "days":
            return first_days(brief, said, is_short=True)
        case _:
            looked, seen = await asyncio.gather(remarks_in_time(desk, brief.draft), look_at(desk, brief.draft.channel))
            return review(brief, looked, said, public=seen.public)


def _shipped() -> list[tuple[str, str]]:
    return [(name, load_terms(name).title) for name in SHIPPED]


async def after(desk: HandlerContext, tap: Interaction, result: object, step: str, page: Page = FIRST_PAGE) -> Answer:
    """Errors at their fields, a refusal with its clause, or the next step."""
    said = await desk.words(tap)
    if isinstance(result, FieldErrors):
        brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
        terms = brief.terms if brief else None
        # An answer on this page can make one on another page wrong. Both must then be on screen to be corrected.
        elsewhere = (
            setup.render_named_blanks(brief, result.errors.keys() - tap.all_entered.keys(), said) if brief else []
        )
        if elsewhere:
            wrong = {name: said.field_error(finding, terms) for name, finding in result.errors.items()}
            return {"response_action": "update", "view": form.amend(tap.view, wrong, elsewhere)}
        return {"response_action": "errors", "errors": setup.errors_at(result.errors, tap.view, said, terms)}
    if isinstance(result, Refusal):
        return {"response_action": "update", "view": pages.refusal(result.finding, None, said)}
    return {"response_action": "update", "view": await view_of(desk, tap, tap.value, step, page)}


async def turn_page(desk: HandlerContext, tap: Interaction, result: object, next_step: str) -> Answer:
    """Move on from a page that was submitted or left by a button. If it could not be saved, stay and say why."""
    callback = str(tap.view["callback_id"])
    step, page = callback.removeprefix("setup."), read_page(tap.view)
    match tap.name:
        case "setup.back":
            page = replace(page, number=page.number - 1)
        case "setup.later":
            page = replace(page, later=True)
        case "setup.defaults":
            page = replace(page, number=page.number + 1, is_short=False)
        case _ if page.number < page.count:
            page = replace(page, number=page.number + 1)
        case _:
            step, page = next_step, FIRST_PAGE
    answer = await after(desk, tap, result, step, page)
    if tap.name == callback or not isinstance(answer, Mapping):
        return answer
    await put(desk, tap, answer.get("view") or form.amend(tap.view, answer["errors"]))
    return None


def under(tap: Interaction, prefix: str) -> dict[str, str]:
    """The fields whose names begin with a word and a dot, by the rest of their names."""
    start = f"{prefix}."
    return {name.removeprefix(start): said for name, said in tap.all_entered.items() if name.startswith(start)}


@dataclass(frozen=True, slots=True)
class Seen:
    """A channel as Slack describes it: why Quorate could not post there (if so), its name, and who can read it."""

    trouble: Finding | None = None
    name: str = ""
    shared: bool = False
    public: bool = False


async def look_at(desk: HandlerContext, channel: str) -> Seen:
    """What Slack says of a channel; nothing where it does not say in time."""
    if not channel:
        return Seen()
    try:
        found = await desk.call_with_deadline(desk.client.conversations_info(channel=channel))
    except SlackApiError as error:
        code = get_error_code(error)
        return Seen(reachable(archived=code == "is_archived", joined=code != "channel_not_found"))
    except (SlackClientError, aiohttp.ClientError, TimeoutError):
        return Seen()
    place = found["channel"]
    trouble = reachable(archived=bool(place.get("is_archived")), joined=bool(place.get("is_member", True)))
    public = place.get("is_private") is False
    return Seen(trouble, str(place.get("name") or ""), bool(place.get("is_ext_shared")), public)


async def remarks_in_time(desk: HandlerContext, draft: Draft) -> tuple[Remark, ...] | None:
    """What a look through the draft's terms finds; None while it takes longer than Slack waits."""
    try:
        return await desk.call_with_deadline(asyncio.to_thread(remarks_on, draft))
    except TimeoutError:
        return None


def look_ahead(desk: HandlerContext, brief: DraftBrief | None) -> None:
    """Look through the terms while the next steps are filled in, so that the last one need not wait for it."""
    if brief is not None:
        desk.run_in_background(asyncio.to_thread(remarks_on, brief.draft))
