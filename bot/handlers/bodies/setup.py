"""Set up a body in resumable steps, read or change its terms, and have a second person activate it."""

import asyncio
import sys
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.handlers.core.answers import respond_to_form
from bot.handlers.core.context import Answer, HandlerContext, find_origin, get_error_code
from bot.handlers.core.guards import answer_out_of_date
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.people import fetch_people_if_unknown
from bot.handlers.core.uploaded_files import (
    WAIT_SECONDS,
    NotHandedOverError,
    answer_in_time,
    get_uploaded_file,
    read_file,
)
from bot.imports.files import text_of
from bot.imports.tables import MAX_BYTES, UnreadableError
from bot.rules.editing.history import list_form
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.lint.remarks import Grade, Remark
from bot.rules.terms.parts import Terms
from bot.services.bodies.channels import reachable
from bot.services.bodies.members import MembersQuery, members
from bot.services.bodies.terms import EnterGuidance, enter_guidance
from bot.services.briefs.setup import (
    DraftBrief,
    DraftQuery,
    DraftsQuery,
    bodies_in_charge_of,
    draft_brief,
    my_drafts,
    remarks_on,
)
from bot.services.checks.fields import FieldErrors
from bot.services.imports.rosters import NOBODY, TITLE, Part
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, discard_draft, submit_draft
from bot.services.setup.drafts import (
    ASKED,
    DOCUMENT,
    INTERVIEW,
    KEPT,
    OWN,
    VOTES,
    ChooseTerms,
    DraftSaved,
    DropDraft,
    FillBlanks,
    StartDraft,
    as_kept,
    choose_terms,
    fill_blanks,
    has_given_details,
    keep_answers,
    list_defaults,
    list_details,
    start_draft,
    unreadable_text,
)
from bot.services.setup.member_lists import ListQuery, TakeList, TickVoters, listed, take_list, tick_voters
from bot.services.setup.people import (
    NameOfficers,
    PickedQuery,
    SeatPeople,
    SetFirstDays,
    check_picked,
    is_each_chosen,
    name_officers,
    seat_people,
    set_first_days,
)
from bot.services.setup.rule_changes import open_history
from bot.services.shared_writes.refusals import refuse_unknown
from bot.terms.reading import MODELS, SHIPPED, load_terms, read_terms_data, terms_of
from bot.terms.strict_yaml import ReadingError, read_yaml
from bot.text import Words, plainly
from bot.upgrades.drafts import convert_returned_draft
from bot.views.bodies import rule_changes, setup, terms
from bot.views.bodies.activation import check_answers, confirm_sent, is_looking, review
from bot.views.bodies.draft_summary import COUNTS
from bot.views.bodies.member_lists import ORGANISATIONS, explain_unreadable, list_shown, render_voters
from bot.views.bodies.member_lists import listed as as_understood
from bot.views.bodies.setup import FIRST_PAGE, Page, first_days, read_page
from bot.views.bodies.terms import nobody, written_terms
from bot.views.components import form, pages
from bot.views.people.members import which_body
from storage.facts import Draft

View = Mapping[str, Any]

READ = "terms.read"

SECOND = {OWN: "own", VOTES: "rules"}
"""The second step for a committee that does not use shipped terms."""

EMPTY = {"person": NOBODY, "place": NOBODY}
"""The answer to each kind of question about a list of people when its field is left empty."""


async def show(
    context: HandlerContext, interaction: Interaction, draft: str, step: str, page: Page = FIRST_PAGE
) -> None:
    """Show a step of a draft."""
    await put(context, interaction, await view_of(context, interaction, draft, step, page))


async def put(context: HandlerContext, interaction: Interaction, view: View) -> None:
    """Show a view in the modal that is open, or in a new modal if there is none."""
    if interaction.view.get("type") == "modal":
        await context.update_modal(interaction, view)
    else:
        await context.open_modal(interaction, view)


async def view_of(
    context: HandlerContext, interaction: Interaction, draft: str, step: str, page: Page = FIRST_PAGE
) -> View:
    """Render the form for one set-up step from the current draft."""
    origin = find_origin(interaction) if step in {"terms", "resume"} else ""
    channel = "" if origin.startswith("D") else origin
    query = DraftQuery(act=interaction.act, draft=draft, channel=channel)
    brief = await context.read(draft_brief, query)
    words = await context.words(interaction)
    if brief is None:
        return pages.refusal(refuse_unknown("no-such-draft").finding, None, words)
    if step == "resume":
        step = _choose_resumed_step(brief.draft)
    if step.startswith("rule") and brief.terms is not None:
        return await asyncio.to_thread(_render_rules, brief, brief.terms, step.partition(":")[2], words)
    if step in {"list", "voters"}:
        view = await list_view(context, interaction, draft, number=page.number if step == "voters" else 0)
        return view or await _render_step(context, brief, "people", words, page)
    if step == "roles":
        return setup.render_role_details(brief, words) or await _render_step(context, brief, "officers", words, page)
    return await _render_step(context, brief, step, words, page)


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
        return rule_changes.render_page(brief, terms, words)
    return rule_changes.render_form(brief.draft.id, topic, questions, terms, words)


async def list_view(
    context: HandlerContext,
    interaction: Interaction,
    draft: str,
    said: Mapping[str, str] | None = None,
    *,
    number: int = 0,
) -> View | None:
    """Ask who has a vote or, once that is answered, confirm the draft's list, given the answers in `said`.

    With a page `number`, ask again about everyone on that page. Return None if there is no list.
    """
    roster = await context.read(listed, ListQuery(act=interaction.act, draft=draft, said=said or {}))
    brief = await context.read(draft_brief, DraftQuery(act=interaction.act, draft=draft))
    if roster is None or brief is None or brief.terms is None:
        return None
    if roster.unanswered or (number and roster.listed):
        return render_voters(draft, roster, await context.words(interaction), number)
    return as_understood(draft, roster, brief.terms, await context.words(interaction))


async def _render_step(context: HandlerContext, brief: DraftBrief, step: str, words: Words, page: Page) -> View:
    match step:
        case "terms":
            return setup.terms(brief, [(name, load_terms(name).title) for name in MODELS], words)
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
            return setup.people(brief, words, reads_files=context.reads_files)
        case "officers":
            return setup.officers(brief, words, is_short=page.is_short)
        case "days":
            return first_days(brief, words, is_short=True)
        case _:
            remarks, channel = await asyncio.gather(
                remarks_in_time(context, brief.draft), look_at(context, brief.draft.channel)
            )
            return review(brief, remarks, words, public=channel.public, can_email=context.can_email)


async def after(
    context: HandlerContext, interaction: Interaction, result: object, step: str, page: Page = FIRST_PAGE
) -> Answer:
    """Respond to a set-up form with field errors, a refusal or, if it was saved, the form for `step`."""
    words = await context.words(interaction)
    if isinstance(result, FieldErrors):
        brief = await context.read(draft_brief, DraftQuery(act=interaction.act, draft=interaction.value))
        terms = brief.terms if brief else None
        # An answer on this page can make one on another page wrong. Both must then be on screen to be corrected.
        extra_fields = (
            setup.render_named_blanks(brief, result.errors.keys() - interaction.all_entered.keys(), words)
            if brief
            else []
        )
        if extra_fields:
            errors = {name: words.field_error(finding, terms) for name, finding in result.errors.items()}
            return {"response_action": "update", "view": form.amend(interaction.view, errors, extra_fields)}
        return {"response_action": "errors", "errors": setup.errors_at(result.errors, interaction.view, words, terms)}
    if isinstance(result, Refusal):
        return {"response_action": "update", "view": pages.refusal(result.finding, None, words)}
    return {"response_action": "update", "view": await view_of(context, interaction, interaction.value, step, page)}


async def turn_page(context: HandlerContext, interaction: Interaction, result: object, next_step: str) -> Answer:
    """Move on from a page that was submitted or left by a button. If it could not be saved, stay and say why."""
    callback = str(interaction.view["callback_id"])
    step, page = callback.removeprefix("setup."), read_page(interaction.view)
    match interaction.name:
        case "setup.back":
            page = replace(page, number=page.number - 1)
        case "setup.later":
            page = replace(page, later=True)
        case _ if page.number < page.count:
            page = replace(page, number=page.number + 1)
        case _:
            step, page = next_step, FIRST_PAGE
    answer = await after(context, interaction, result, step, page)
    if interaction.name == callback or not isinstance(answer, Mapping):
        return answer
    await put(context, interaction, answer.get("view") or form.amend(interaction.view, answer["errors"]))
    return None


def under(interaction: Interaction, prefix: str) -> dict[str, str]:
    """Return the values of the form fields named `prefix.NAME`, keyed by NAME."""
    start = f"{prefix}."
    return {
        name.removeprefix(start): value for name, value in interaction.all_entered.items() if name.startswith(start)
    }


@dataclass(frozen=True, slots=True)
class Seen:
    """A channel as Slack describes it: why Quorate could not post there (if so), its name, and who can read it."""

    trouble: Finding | None = None
    name: str = ""
    shared: bool = False
    public: bool = False
    is_channel: bool = False
    """False for a direct or group message, and whenever Slack did not say."""


async def look_at(context: HandlerContext, channel: str) -> Seen:
    """Fetch a channel's details from Slack. Return an empty `Seen` if Slack does not answer in time."""
    if not channel:
        return Seen()
    try:
        response = await context.call_with_deadline(context.client.conversations_info(channel=channel))
    except SlackApiError as error:
        code = get_error_code(error)  # A scope is missing only for a direct or group message.
        return Seen(
            reachable(archived=code == "is_archived", joined=code not in {"channel_not_found", "missing_scope"})
        )
    except SlackClientError, aiohttp.ClientError, TimeoutError:
        return Seen()
    info = response["channel"]
    trouble = reachable(archived=bool(info.get("is_archived")), joined=bool(info.get("is_member", True)))
    public = info.get("is_private") is False
    is_channel = not (info.get("is_im") or info.get("is_mpim"))
    return Seen(trouble, str(info.get("name") or ""), bool(info.get("is_ext_shared")), public, is_channel)


async def remarks_in_time(context: HandlerContext, draft: Draft) -> tuple[Remark, ...] | None:
    """Lint the draft's terms and return the remarks, or None if that takes longer than Slack's deadline."""
    try:
        return await context.call_with_deadline(asyncio.to_thread(remarks_on, draft))
    except TimeoutError:
        return None


def look_ahead(context: HandlerContext, brief: DraftBrief | None) -> None:
    """Start linting the draft's terms in the background, so that the review step need not wait for it."""
    if brief is not None:
        context.run_in_background(asyncio.to_thread(remarks_on, brief.draft))


async def read(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show a committee's terms of reference, from `/quorate clauses` or a button. If several match, ask which."""
    body = interaction.value if interaction.name == READ else ""
    briefs = await context.read(members, MembersQuery(act=interaction.act, channel=interaction.channel, body=body))
    words = await context.words(interaction)
    if len(briefs) == 1:
        await context.open_modal(interaction, written_terms(briefs[0], words))
    else:
        choices = [(brief.body.id, brief.body.name) for brief in briefs]
        await context.open_modal(interaction, which_body(choices, READ, words) if briefs else nobody(words))
    return None


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for entering guidance, as a link or as text."""
    briefs = await context.read(members, MembersQuery(act=interaction.act, body=interaction.value))
    words = await context.words(interaction)
    await context.open_modal(interaction, terms.entering(briefs[0], words) if briefs else pages.not_found(words))
    return None


async def enter(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the submitted guidance."""
    title = interaction.entered("title") or interaction.entered("which")
    command = EnterGuidance(
        act=interaction.act, body=interaction.value, title=title, words=interaction.entered("words")
    )
    result = await context.run(enter_guidance, command)
    return await respond_to_form(context, interaction, result, "guidance-done")


async def start(context: HandlerContext, interaction: Interaction) -> Answer:
    """Handle `/quorate setup`: offer to continue the user's drafts, or start a new one if there are none."""
    drafts = await context.read(my_drafts, DraftsQuery(act=interaction.act))
    if drafts:
        await context.open_modal(interaction, setup.beginning(drafts, await context.words(interaction)))
        return None
    return await begin(context, interaction)


async def begin(context: HandlerContext, interaction: Interaction) -> Answer:
    """Create a set-up draft and show its first step."""
    await _show_first(context, interaction, await context.run(start_draft, StartDraft(act=interaction.act)))
    return None


async def resume(context: HandlerContext, interaction: Interaction) -> Answer:
    """Reopen a set-up draft where it was left, as far as its rules, or at its summary if it was sent back."""
    await show(context, interaction, interaction.value, "resume")
    return None


async def change(context: HandlerContext, interaction: Interaction) -> Answer:
    """Start a draft of new terms for a committee, from `/quorate terms` or a button.

    Someone who is in charge of no committee is shown the terms instead. A button that offers updated shipped terms has
    their name in its value, after a colon. One that asks about the rules left to people has `left` there.
    """
    body_id, _, source = interaction.value.partition(":")
    bodies = [body_id] if interaction.name == "terms.change" else []
    if not bodies:
        matches = await context.read(bodies_in_charge_of, DraftsQuery(act=interaction.act, channel=interaction.channel))
        bodies = [body.id for body in matches]
        if not matches:
            return await read(context, interaction)
        words = await context.words(interaction)
        if len(matches) > 1:
            await context.open_modal(
                interaction, which_body([(match.id, match.name) for match in matches], "terms.change", words)
            )
            return None
    is_left = source == "left"
    started = await context.run(
        start_draft, StartDraft(act=interaction.act, body=bodies[0], source=KEPT if is_left else source)
    )
    await _show_first(
        context, interaction, started, {"left": "rule:left", VOTES: "rules", "": "resume"}.get(source, "terms")
    )
    return None


async def _show_first(
    context: HandlerContext, interaction: Interaction, answer: DraftSaved | Refusal, step: str = "resume"
) -> None:
    if isinstance(answer, Refusal):
        await put(context, interaction, pages.refusal(answer.finding, None, await context.words(interaction)))
        return
    await show(context, interaction, answer.draft, step)


async def choose(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the first set-up step: the terms, name, key and channel, or the date on which a change takes effect."""
    source = interaction.entered("source")
    if source in {DOCUMENT, INTERVIEW, ASKED}:  # Only a form that an earlier release opened offers these.
        return await answer_out_of_date(context, interaction)
    channel = await look_at(context, interaction.entered("channel"))
    command = ChooseTerms(
        act=interaction.act,
        draft=interaction.value,
        source=source,
        terms=read_terms_data(source) if source in MODELS else {},
        key=interaction.entered("key"),
        name=interaction.entered("name"),
        channel=interaction.entered("channel"),
        channel_name=channel.name,
        shared=channel.shared,
        holds_from=interaction.entered("holds_from"),
        agreed=interaction.entered("agreed"),
        language=interaction.entered("language"),
    )
    if channel.trouble is not None:
        # The form stays open, so its next submission has the same request key and must not get this result.
        await context.run(keep_answers, replace(command, act=replace(interaction.act, request="")))
        return await after(context, interaction, FieldErrors(errors={"channel": channel.trouble}), "")
    return await after(context, interaction, await context.run(choose_terms, command), SECOND.get(source, "blanks"))


async def paste(context: HandlerContext, interaction: Interaction) -> Answer:
    """Join the pasted parts of a committee's own terms, validate them and save them in the draft."""
    text = "\n".join(interaction.entered(f"own.{n}").rstrip("\n") for n in range(1, setup.OWN_PARTS + 1)).rstrip()
    try:
        document = read_yaml(text, "terms")
        terms_of(document)
    except ReadingError as error:
        return await after(context, interaction, FieldErrors(errors=unreadable_text(error.problems)), "")
    brief = await context.read(draft_brief, DraftQuery(act=interaction.act, draft=interaction.value))
    command = as_kept(
        brief.draft if brief else None, interaction.act, interaction.value, source=OWN, terms=document.data
    )
    return await after(context, interaction, await context.run(choose_terms, command), "blanks")


async def fill(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save a page of details. Those that the short form hides take their defaults."""
    brief = await context.read(draft_brief, DraftQuery(act=interaction.act, draft=interaction.value))
    defaults = list_defaults(brief.draft, brief.terms) if brief and brief.terms else {}
    command = FillBlanks(act=interaction.act, draft=interaction.value, values=defaults | under(interaction, "fill"))
    answer, page = (
        await turn_page(context, interaction, await context.run(fill_blanks, command), "rules"),
        read_page(interaction.view),
    )
    if page.number == page.count:
        look_ahead(context, await context.read(draft_brief, DraftQuery(act=interaction.act, draft=interaction.value)))
    return answer


async def submit_people(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the person chosen for each role, and any list of people. An uploaded file overrides a pasted list."""
    if details := under(interaction, "fill"):
        return await _fill_role_details(context, interaction, details)
    if get_uploaded_file(interaction) is None:
        return await _seat_people(context, interaction)

    def render(errors: list[str]) -> Mapping[str, Any]:
        return form.amend(interaction.view, {"file": " ".join(errors)})

    words = await context.words(interaction)
    work, waiting = _seat_people(context, interaction), pages.page(words, "upload", [words.say("upload-working")])
    return await answer_in_time(context, interaction, work, seconds=WAIT_SECONDS, waiting=waiting, render=render)


async def _fill_role_details(context: HandlerContext, interaction: Interaction, details: Mapping[str, str]) -> Answer:
    """Save what a list would have said about the roles. If that adds any, ask who has them."""
    query = DraftQuery(act=interaction.act, draft=interaction.value)
    before = await context.read(draft_brief, query)
    result = await context.run(fill_blanks, FillBlanks(act=interaction.act, draft=interaction.value, values=details))
    now = await context.read(draft_brief, query)
    roles = {brief.terms.seat_ids for brief in (before, now) if brief and brief.terms}
    return await after(context, interaction, result, "people" if len(roles) > 1 else "officers")


async def _seat_people(context: HandlerContext, interaction: Interaction) -> Answer:
    listed = interaction.entered("roster")
    if (file := get_uploaded_file(interaction)) is not None:
        try:
            listed = await asyncio.to_thread(text_of, await read_file(context, file, MAX_BYTES))
        except (UnreadableError, NotHandedOverError) as error:
            words = await context.words(interaction)
            reason = (
                explain_unreadable(error, words) if isinstance(error, UnreadableError) else words.say("file-not-read")
            )
            return {"response_action": "errors", "errors": {"file": plainly(reason)}}
    command = SeatPeople(
        act=interaction.act,
        draft=interaction.value,
        seats=under(interaction, "seats"),
        attendees=under(interaction, "attendees"),
        roster=listed,
        is_file=file is not None,
        looked_up=True,
    )
    await fetch_people_if_unknown(context, interaction, (*command.seats.values(), *command.attendees.values()))
    return await after(
        context, interaction, await context.run(seat_people, command), "list" if command.roster.strip() else "roles"
    )


async def submit_people_list(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the answers to the questions about a list of people. Any new questions appear in the same form."""
    if shown := list_shown(interaction.view):
        return await _tick_voters(context, interaction, shown)
    picked = _map_picked(interaction)
    await fetch_people_if_unknown(context, interaction, picked.values())
    if errors := await context.read(check_picked, PickedQuery(act=interaction.act, picked=picked)):
        return await after(context, interaction, FieldErrors(errors=errors), "list")
    answers = {name: value or EMPTY.get(name.partition(".")[0], "") for name, value in interaction.all_entered.items()}
    result = await context.run(take_list, TakeList(act=interaction.act, draft=interaction.value, said=answers))
    if (
        isinstance(result, FieldErrors)
        and (view := await list_view(context, interaction, interaction.value, answers)) is not None
    ):
        return {"response_action": "update", "view": view}
    return await after(context, interaction, result, "officers")


async def ask_for_title(context: HandlerContext, interaction: Interaction) -> Answer:
    """Add a field for one person's office or title to the preview of a list, and keep the answers so far."""
    answers = {name: value for name, value in interaction.all_entered.items() if value}
    answers[f"{TITLE}.{interaction.value}"] = ""
    if (view := await list_view(context, interaction, interaction.view["private_metadata"], answers)) is not None:
        await context.update_modal(interaction, view)
    return None


def _map_picked(interaction: Interaction) -> dict[str, str]:
    """Return the person in each field that is one of Slack's pickers."""
    blocks = (block for block in interaction.view["blocks"] if block.get("element", {}).get("type") == "users_select")
    return {block["block_id"]: person for block in blocks if (person := interaction.entered(block["block_id"]))}


async def _tick_voters(context: HandlerContext, interaction: Interaction, shown: list[str]) -> Answer:
    """Save a page of answers about who has a vote, and show the next page or the whole list."""
    fields = {part: under(interaction, part.value) for part in (Part.VOTES, Part.MEMBER, Part.ATTENDS)}
    chosen = {part: ",".join(values.values()).split(",") for part, values in fields.items()}
    command = TickVoters(
        act=interaction.act,
        draft=interaction.value,
        shown=shown,
        voters=chosen[Part.VOTES],
        members=chosen[Part.MEMBER],
        attendees=chosen[Part.ATTENDS],
        organisations=interaction.all_entered.get(ORGANISATIONS),
    )
    result, page = await context.run(tick_voters, command), read_page(interaction.view)
    if isinstance(result, FieldErrors):
        names = {part.value: f"{part.value}.{min(values)}" for part, values in fields.items() if values}
        result = FieldErrors(errors={names.get(name, name): finding for name, finding in result.errors.items()})
    if page.is_short or page.number == page.count:
        return await after(context, interaction, result, "list")
    return await after(context, interaction, result, "voters", replace(page, number=page.number + 1))


async def submit_officers(context: HandlerContext, interaction: Interaction) -> Answer:
    chosen = {
        office: f"{ids},{interaction.entered(f'by-email.{office}')}"
        for office, ids in under(interaction, "officers").items()
    }
    officers = {office: tuple(filter(None, people.split(","))) for office, people in chosen.items()}
    parent = {
        "parent": interaction.entered("parent"),
        "name": interaction.entered("above_name"),
        "email": interaction.entered("above_email"),
    }
    command = NameOfficers(
        act=interaction.act,
        draft=interaction.value,
        officers=officers,
        outside=under(interaction, "outside"),
        above=parent,
        looked_up=True,
    )
    await fetch_people_if_unknown(context, interaction, (person for people in officers.values() for person in people))
    return await after(context, interaction, await context.run(name_officers, command), "days")


async def submit_first_days(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the date on which each person took up their role, and show the review step."""
    command = SetFirstDays(act=interaction.act, draft=interaction.value, days=under(interaction, "since"))
    return await after(context, interaction, await context.run(set_first_days, command), "review")


async def later(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save what was typed, then make the details optional ("Complete later")."""
    return await fill(context, interaction)


async def show_each_date(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show an appointment date for each person, keeping those that were entered."""
    brief = await context.read(draft_brief, DraftQuery(act=interaction.act, draft=interaction.value))
    if brief is not None:
        brief = replace(brief, draft=replace(brief.draft, since={**brief.draft.since, **under(interaction, "since")}))
        await put(context, interaction, setup.first_days(brief, await context.words(interaction)))
    return None


async def send(context: HandlerContext, interaction: Interaction) -> Answer:
    """Submit the draft for a second person to activate, once the sender has seen the lint results."""
    if is_looking(interaction.view):
        return {"response_action": "update", "view": await view_of(context, interaction, interaction.value, "review")}
    brief = await context.read(draft_brief, DraftQuery(act=interaction.act, draft=interaction.value))
    differing = (
        check_answers(brief, interaction.all_entered, await context.words(interaction))
        if brief and interaction.all_entered
        else {}
    )
    if differing:
        return {"response_action": "errors", "errors": differing}
    remarks = await remarks_in_time(context, brief.draft) if brief else ()
    rivals = brief.rivals if brief else {}
    chosen = tuple(under(interaction, COUNTS).values())
    if remarks is None or not is_each_chosen(rivals, chosen):
        return {"response_action": "update", "view": await view_of(context, interaction, interaction.value, "review")}
    errors = sum(remark.grade is Grade.ERROR for remark in remarks)
    answer = await context.run(
        submit_draft, SubmitDraft(act=interaction.act, draft=interaction.value, lint_errors=errors, counts_first=chosen)
    )
    if isinstance(answer, FieldErrors):
        return {"response_action": "update", "view": await view_of(context, interaction, interaction.value, "review")}
    if isinstance(answer, Refusal):
        return await after(context, interaction, answer, "")
    return await context.confirm(interaction, confirm_sent(answer.asked, await context.words(interaction)))


async def back(context: HandlerContext, interaction: Interaction) -> Answer:
    """Return to a step. "Change rules" also shows the details that have defaults."""
    step = interaction.name.removeprefix("setup.to.")
    await show(context, interaction, interaction.value, step, Page(is_short=step != "blanks"))
    return None


async def go_back(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save this page and show the one before it, or return from the review to the step before it."""
    if interaction.view.get("callback_id") != "setup.review":
        return await fill(context, interaction)
    brief = await context.read(draft_brief, DraftQuery(act=interaction.act, draft=interaction.value))
    step = "rules" if brief is not None and brief.draft.body is not None else "days"
    await show(context, interaction, interaction.value, step, Page(number=sys.maxsize))
    return None


async def show_more(context: HandlerContext, interaction: Interaction) -> Answer:
    """Reveal a step's rarely used fields. Slack keeps what was entered in the others."""
    await show(
        context,
        interaction,
        interaction.value,
        str(interaction.view["callback_id"]).removeprefix("setup."),
        Page(is_short=False),
    )
    return None


async def drop(context: HandlerContext, interaction: Interaction) -> Answer:
    """Discard a set-up draft."""
    answer = await context.run(discard_draft, DropDraft(act=interaction.act, draft=interaction.value))
    words = await context.words(interaction)
    if isinstance(answer, Refusal):
        await put(context, interaction, pages.refusal(answer.finding, None, words))
    else:
        await put(context, interaction, setup.render_discarded(words))
    return None


async def take_back(context: HandlerContext, interaction: Interaction) -> Answer:
    """Take back a submitted draft, so that its author can continue editing it."""
    result = await context.run(answer_draft, AnswerDraft(act=interaction.act, draft=interaction.value, activate=False))
    if isinstance(result, Refusal):
        await put(context, interaction, pages.refusal(result.finding, None, await context.words(interaction)))
        return None
    await convert_returned_draft(context.store, interaction.act.team, interaction.value)
    await show(context, interaction, interaction.value, "terms")
    return None


async def answer(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the second person's answer to a draft: activate it, or return it to its author."""
    command = AnswerDraft(act=interaction.act, draft=interaction.value, activate=interaction.name == "setup.activate")
    await context.run(answer_draft, command)
    await convert_returned_draft(context.store, interaction.act.team, interaction.value)
    return None


ACTIONS = {
    "terms.read": read,
    "guidance.enter": ask,
    "setup.new": begin,
    "setup.resume": resume,
    "terms.change": change,
    "setup.to.terms": back,
    "setup.to.blanks": back,
    "setup.to.people": back,
    "setup.to.voters": back,
    "setup.retitle": ask_for_title,
    "setup.to.officers": back,
    "setup.to.days": back,
    "setup.to.rules": back,
    "setup.back": go_back,
    "setup.more": show_more,
    "setup.later": later,
    "setup.each-date": show_each_date,
    "setup.drop": drop,
    "setup.take-back": take_back,
}
VIEWS = {
    "guidance.enter": enter,
    "setup.terms": choose,
    "setup.own": paste,
    "setup.blanks": fill,
    "setup.people": submit_people,
    "setup.list": submit_people_list,
    "setup.officers": submit_officers,
    "setup.days": submit_first_days,
    "setup.review": send,
}
VERBS = {"clauses": read, "setup": start, "terms": change}
