"""Renders the steps of setting up a committee from the current draft, and shows them in the open modal."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.handlers.core.context import Answer, HandlerContext, find_origin, get_error_code
from bot.handlers.core.interactions import Interaction
from bot.rules.editing.history import list_form
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.lint.remarks import Remark
from bot.rules.terms.parts import Terms
from bot.services.bodies.channels import reachable
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_unknown
from bot.services.read_models.drafts import DraftBrief, DraftQuery, draft_brief, remarks_on
from bot.services.setup.blanks import has_given_details, list_details
from bot.services.setup.drafts import KEPT
from bot.services.setup.listed import ListQuery, listed
from bot.services.setup.rule_changes import open_history
from bot.terms.reading import MODELS, SHIPPED, load_terms
from bot.text import Words
from bot.views.bodies import rule_forms, setup, your_rules
from bot.views.bodies.listed import listed as as_understood
from bot.views.bodies.paging import FIRST_PAGE, Page, read_page
from bot.views.bodies.review import review
from bot.views.bodies.setup import first_days
from bot.views.bodies.voters import render_voters
from bot.views.components import form, pages
from storage.facts import Draft

View = Mapping[str, Any]


async def show(desk: HandlerContext, tap: Interaction, draft: str, step: str, page: Page = FIRST_PAGE) -> None:
    """Show a step of a draft."""
    await put(desk, tap, await view_of(desk, tap, draft, step, page))


async def put(desk: HandlerContext, tap: Interaction, view: View) -> None:
    """Show a view in the modal that is open, or in a new modal if there is none."""
    if tap.view.get("type") == "modal":
        await desk.update_modal(tap, view)
    else:
        await desk.open_modal(tap, view)


async def view_of(desk: HandlerContext, tap: Interaction, draft: str, step: str, page: Page = FIRST_PAGE) -> View:
    """Render the form for one set-up step from the current draft."""
    origin = find_origin(tap) if step in {"terms", "resume"} else ""
    channel = "" if origin.startswith("D") else origin
    query = DraftQuery(act=tap.act, draft=draft, channel=channel)
    brief = await desk.read(draft_brief, query)
    words = await desk.words(tap)
    if brief is None:
        return pages.refusal(refuse_unknown("no-such-draft").finding, None, words)
    if step == "resume":
        step = _choose_resumed_step(brief.draft)
    if step.startswith("rule") and brief.terms is not None:
        return await asyncio.to_thread(_render_rules, brief, brief.terms, step.partition(":")[2], words)
    if step in {"list", "voters"}:
        view = await list_view(desk, tap, draft, number=page.number if step == "voters" else 0)
        return view or await _render_step(desk, brief, "people", words, page)
    if step == "roles":
        return setup.render_role_details(brief, words) or await _render_step(desk, brief, "officers", words, page)
    return await _render_step(desk, brief, step, words, page)


def _choose_resumed_step(draft: Draft) -> str:
    """Resume a returned draft at its summary, a change at its rules, and a set-up at its rules or the step before."""
    if draft.was_returned:
        return "review"
    if draft.body is None and draft.terms:
        return "rules" if has_given_details(draft) else "blanks"
    return "rules" if draft.source == KEPT else "terms"


def _render_rules(brief: DraftBrief, terms: Terms, topic: str, words: Words) -> View:
    """Render a topic's form, or the page if there is no topic or it has nothing to ask."""
    questions = list_form(open_history(brief.draft, terms), topic) if topic else ()
    if not questions:
        return your_rules.render_page(brief, terms, words)
    return rule_forms.render_form(brief.draft.id, topic, questions, terms, words)


async def list_view(
    desk: HandlerContext, tap: Interaction, draft: str, said: Mapping[str, str] | None = None, *, number: int = 0
) -> View | None:
    """Ask who has a vote or, once that is answered, confirm the draft's list, given the answers in `said`.

    With a page `number`, ask again about everyone on that page. Return None if there is no list.
    """
    roster = await desk.read(listed, ListQuery(act=tap.act, draft=draft, said=said or {}))
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=draft))
    if roster is None or brief is None or brief.terms is None:
        return None
    if roster.unanswered or (number and roster.listed):
        return render_voters(draft, roster, await desk.words(tap), number)
    return as_understood(draft, roster, brief.terms, await desk.words(tap))


async def _render_step(desk: HandlerContext, brief: DraftBrief, step: str, words: Words, page: Page) -> View:
    match step:
        case "terms":
            return setup.terms(brief, _list_shipped_terms(), words)
        case "own":
            return setup.own_terms(brief, words, is_short=page.is_short)
        case "blanks" if brief.terms is None or list_details(brief.draft, brief.terms):
            # A model asks wherever its sources differ.
            is_short = (
                page.is_short and brief.draft.body is None and brief.draft.source not in set(MODELS) - set(SHIPPED)
            )
            return setup.blanks(brief, words, later=page.later, is_short=is_short, number=page.number)
        case "blanks" if brief.terms is not None:
            return await asyncio.to_thread(_render_rules, brief, brief.terms, "", words)
        case "blanks" | "people" if brief.draft.body is None:  # a running committee already has its members
            return setup.people(brief, words, reads_files=desk.reads_files)
        case "officers":
            return setup.officers(brief, words, is_short=page.is_short)
        case "days":
            return first_days(brief, words, is_short=True)
        case _:
            remarks, channel = await asyncio.gather(
                remarks_in_time(desk, brief.draft), look_at(desk, brief.draft.channel)
            )
            return review(brief, remarks, words, public=channel.public, can_email=desk.can_email)


def _list_shipped_terms() -> list[tuple[str, str]]:
    return [(name, load_terms(name).title) for name in MODELS]


async def after(desk: HandlerContext, tap: Interaction, result: object, step: str, page: Page = FIRST_PAGE) -> Answer:
    """Respond to a set-up form with field errors, a refusal or, if it was saved, the form for `step`."""
    words = await desk.words(tap)
    if isinstance(result, FieldErrors):
        brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
        terms = brief.terms if brief else None
        # An answer on this page can make one on another page wrong. Both must then be on screen to be corrected.
        extra_fields = (
            setup.render_named_blanks(brief, result.errors.keys() - tap.all_entered.keys(), words) if brief else []
        )
        if extra_fields:
            errors = {name: words.field_error(finding, terms) for name, finding in result.errors.items()}
            return {"response_action": "update", "view": form.amend(tap.view, errors, extra_fields)}
        return {"response_action": "errors", "errors": setup.errors_at(result.errors, tap.view, words, terms)}
    if isinstance(result, Refusal):
        return {"response_action": "update", "view": pages.refusal(result.finding, None, words)}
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
    """Return the values of the form fields named `prefix.NAME`, keyed by NAME."""
    start = f"{prefix}."
    return {name.removeprefix(start): value for name, value in tap.all_entered.items() if name.startswith(start)}


@dataclass(frozen=True, slots=True)
class Seen:
    """A channel as Slack describes it: why Quorate could not post there (if so), its name, and who can read it."""

    trouble: Finding | None = None
    name: str = ""
    shared: bool = False
    public: bool = False
    is_channel: bool = False
    """False for a direct or group message, and whenever Slack did not say."""


async def look_at(desk: HandlerContext, channel: str) -> Seen:
    """Fetch a channel's details from Slack. Return an empty `Seen` if Slack does not answer in time."""
    if not channel:
        return Seen()
    try:
        response = await desk.call_with_deadline(desk.client.conversations_info(channel=channel))
    except SlackApiError as error:
        code = get_error_code(error)  # A scope is missing only for a direct or group message.
        return Seen(
            reachable(archived=code == "is_archived", joined=code not in {"channel_not_found", "missing_scope"})
        )
    except (SlackClientError, aiohttp.ClientError, TimeoutError):
        return Seen()
    info = response["channel"]
    trouble = reachable(archived=bool(info.get("is_archived")), joined=bool(info.get("is_member", True)))
    public = info.get("is_private") is False
    is_channel = not (info.get("is_im") or info.get("is_mpim"))
    return Seen(trouble, str(info.get("name") or ""), bool(info.get("is_ext_shared")), public, is_channel)


async def remarks_in_time(desk: HandlerContext, draft: Draft) -> tuple[Remark, ...] | None:
    """Lint the draft's terms and return the remarks, or None if that takes longer than Slack's deadline."""
    try:
        return await desk.call_with_deadline(asyncio.to_thread(remarks_on, draft))
    except TimeoutError:
        return None


def look_ahead(desk: HandlerContext, brief: DraftBrief | None) -> None:
    """Start linting the draft's terms in the background, so that the review step need not wait for it."""
    if brief is not None:
        desk.run_in_background(asyncio.to_thread(remarks_on, brief.draft))
