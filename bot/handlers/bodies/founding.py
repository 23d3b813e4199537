"""Set up a body in resumable steps, change its terms, and have a second person activate it."""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from bot.handlers.bodies.founding_steps import (
    after,
    list_view,
    look_ahead,
    look_at,
    put,
    remarks_in_time,
    show,
    turn_page,
    under,
    view_of,
)
from bot.handlers.bodies.written_terms import read
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.out_of_date import answer_out_of_date
from bot.handlers.core.slack_people import fetch_people_if_unknown
from bot.handlers.core.uploaded_files import (
    WAIT_SECONDS,
    NotHandedOverError,
    answer_in_time,
    get_uploaded_file,
    read_file,
)
from bot.imports.files import MAX_BYTES, UnreadableError, text_of
from bot.rules.facts.findings import Refusal
from bot.rules.lint.remarks import Grade
from bot.services.common.fields import FieldErrors
from bot.services.imports.rosters import NOBODY, Part
from bot.services.read_models.drafts import DraftQuery, DraftsQuery, bodies_in_charge_of, draft_brief, my_drafts
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, discard_draft, submit_draft
from bot.services.setup.blanks import FillBlanks, fill_blanks, list_defaults
from bot.services.setup.counting_roles import is_each_chosen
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
    StartDraft,
    as_kept,
    choose_terms,
    keep_answers,
    start_draft,
    unreadable_text,
)
from bot.services.setup.listed import TakeList, TickVoters, take_list, tick_voters
from bot.services.setup.people import NameOfficers, SeatPeople, SetFirstDays, name_officers, seat_people, set_first_days
from bot.terms.reading import MODELS, read_terms_data, terms_of
from bot.terms.strict_yaml import ReadingError, read_yaml
from bot.text import plainly
from bot.upgrades.drafts import convert_returned_draft
from bot.views.bodies import setup
from bot.views.bodies.paging import Page, read_page
from bot.views.bodies.review import confirm_sent, is_looking
from bot.views.bodies.rule_examples import check_answers
from bot.views.bodies.two_roles import COUNTS
from bot.views.bodies.unreadable import explain_unreadable
from bot.views.bodies.voters import ORGANISATIONS, list_shown
from bot.views.components import form, pages
from bot.views.people.members import which_body

SECOND = {OWN: "own", VOTES: "rules"}
"""The second step for a committee that does not use shipped terms."""

EMPTY = {"person": NOBODY, "place": NOBODY}
"""The answer to each kind of question about a list of people when its field is left empty."""


async def start(desk: HandlerContext, tap: Interaction) -> Answer:
    """Handle `/quorate setup`: offer to continue the user's drafts, or start a new one if there are none."""
    drafts = await desk.read(my_drafts, DraftsQuery(act=tap.act))
    if drafts:
        await desk.open_modal(tap, setup.beginning(drafts, await desk.words(tap)))
        return None
    return await begin(desk, tap)


async def begin(desk: HandlerContext, tap: Interaction) -> Answer:
    """Create a set-up draft and show its first step."""
    await _show_first(desk, tap, await desk.run(start_draft, StartDraft(act=tap.act)))
    return None


async def resume(desk: HandlerContext, tap: Interaction) -> Answer:
    """Reopen a set-up draft where it was left, as far as its rules, or at its summary if it was sent back."""
    await show(desk, tap, tap.value, "resume")
    return None


async def change(desk: HandlerContext, tap: Interaction) -> Answer:
    """Start a draft of new terms for a committee, from `/quorate terms` or a button.

    Someone who is in charge of no committee is shown the terms instead. A button that offers updated shipped terms has
    their name in its value, after a colon. One that asks about the rules left to people has `left` there.
    """
    body_id, _, source = tap.value.partition(":")
    bodies = [body_id] if tap.name == "terms.change" else []
    if not bodies:
        matches = await desk.read(bodies_in_charge_of, DraftsQuery(act=tap.act, channel=tap.channel))
        bodies = [body.id for body in matches]
        if not matches:
            return await read(desk, tap)
        words = await desk.words(tap)
        if len(matches) > 1:
            await desk.open_modal(tap, which_body([(match.id, match.name) for match in matches], "terms.change", words))
            return None
    is_left = source == "left"
    started = await desk.run(start_draft, StartDraft(act=tap.act, body=bodies[0], source=KEPT if is_left else source))
    await _show_first(desk, tap, started, {"left": "rule:left", VOTES: "rules", "": "resume"}.get(source, "terms"))
    return None


async def _show_first(
    desk: HandlerContext, tap: Interaction, answer: DraftSaved | Refusal, step: str = "resume"
) -> None:
    if isinstance(answer, Refusal):
        await put(desk, tap, pages.refusal(answer.finding, None, await desk.words(tap)))
        return
    await show(desk, tap, answer.draft, step)


async def choose(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the first set-up step: the terms, name, key and channel, or the date on which a change takes effect."""
    source = tap.entered("source")
    if source in {DOCUMENT, INTERVIEW, ASKED}:  # Only a form that an earlier release opened offers these.
        return await answer_out_of_date(desk, tap)
    channel = await look_at(desk, tap.entered("channel"))
    command = ChooseTerms(
        act=tap.act,
        draft=tap.value,
        source=source,
        terms=read_terms_data(source) if source in MODELS else {},
        key=tap.entered("key"),
        name=tap.entered("name"),
        channel=tap.entered("channel"),
        channel_name=channel.name,
        shared=channel.shared,
        holds_from=tap.entered("holds_from"),
        agreed=tap.entered("agreed"),
        language=tap.entered("language"),
    )
    if channel.trouble is not None:
        # The form stays open, so its next submission has the same request key and must not get this result.
        await desk.run(keep_answers, replace(command, act=replace(tap.act, request="")))
        return await after(desk, tap, FieldErrors(errors={"channel": channel.trouble}), "")
    return await after(desk, tap, await desk.run(choose_terms, command), SECOND.get(source, "blanks"))


async def paste(desk: HandlerContext, tap: Interaction) -> Answer:
    """Join the pasted parts of a committee's own terms, validate them and save them in the draft."""
    text = "\n".join(tap.entered(f"own.{n}").rstrip("\n") for n in range(1, setup.OWN_PARTS + 1)).rstrip()
    try:
        document = read_yaml(text, "terms")
        terms_of(document)
    except ReadingError as error:
        return await after(desk, tap, FieldErrors(errors=unreadable_text(error.problems)), "")
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    command = as_kept(brief.draft if brief else None, tap.act, tap.value, source=OWN, terms=document.data)
    return await after(desk, tap, await desk.run(choose_terms, command), "blanks")


async def fill(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save a page of details. Those that the short form hides take their defaults."""
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    defaults = list_defaults(brief.draft, brief.terms) if brief and brief.terms else {}
    command = FillBlanks(act=tap.act, draft=tap.value, values=defaults | under(tap, "fill"))
    answer, page = await turn_page(desk, tap, await desk.run(fill_blanks, command), "rules"), read_page(tap.view)
    if page.number == page.count:
        look_ahead(desk, await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value)))
    return answer


async def submit_people(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the person chosen for each role, and any list of people. An uploaded file overrides a pasted list."""
    if details := under(tap, "fill"):
        return await _fill_role_details(desk, tap, details)
    if get_uploaded_file(tap) is None:
        return await _seat_people(desk, tap)

    def render(errors: list[str]) -> Mapping[str, Any]:
        return form.amend(tap.view, {"file": " ".join(errors)})

    words = await desk.words(tap)
    work, waiting = _seat_people(desk, tap), pages.page(words, "upload", [words.say("upload-working")])
    return await answer_in_time(desk, tap, work, seconds=WAIT_SECONDS, waiting=waiting, render=render)


async def _fill_role_details(desk: HandlerContext, tap: Interaction, details: Mapping[str, str]) -> Answer:
    """Save what a list would have said about the roles. If that adds any, ask who has them."""
    query = DraftQuery(act=tap.act, draft=tap.value)
    before = await desk.read(draft_brief, query)
    result = await desk.run(fill_blanks, FillBlanks(act=tap.act, draft=tap.value, values=details))
    now = await desk.read(draft_brief, query)
    roles = {brief.terms.seat_ids for brief in (before, now) if brief and brief.terms}
    return await after(desk, tap, result, "people" if len(roles) > 1 else "officers")


async def _seat_people(desk: HandlerContext, tap: Interaction) -> Answer:
    listed = tap.entered("roster")
    if (file := get_uploaded_file(tap)) is not None:
        try:
            listed = await asyncio.to_thread(text_of, await read_file(desk, file, MAX_BYTES))
        except (UnreadableError, NotHandedOverError) as error:
            words = await desk.words(tap)
            reason = (
                explain_unreadable(error, words) if isinstance(error, UnreadableError) else words.say("file-not-read")
            )
            return {"response_action": "errors", "errors": {"file": plainly(reason)}}
    command = SeatPeople(
        act=tap.act,
        draft=tap.value,
        seats=under(tap, "seats"),
        attendees=under(tap, "attendees"),
        roster=listed,
        is_file=file is not None,
        looked_up=True,
    )
    await fetch_people_if_unknown(desk, tap, (*command.seats.values(), *command.attendees.values()))
    return await after(desk, tap, await desk.run(seat_people, command), "list" if command.roster.strip() else "roles")


async def submit_people_list(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the answers to the questions about a list of people. Any new questions appear in the same form."""
    if shown := list_shown(tap.view):
        return await _tick_voters(desk, tap, shown)
    answers = {name: value or EMPTY.get(name.partition(".")[0], "") for name, value in tap.all_entered.items()}
    result = await desk.run(take_list, TakeList(act=tap.act, draft=tap.value, said=answers))
    if isinstance(result, FieldErrors) and (view := await list_view(desk, tap, tap.value, answers)) is not None:
        return {"response_action": "update", "view": view}
    return await after(desk, tap, result, "officers")


async def _tick_voters(desk: HandlerContext, tap: Interaction, shown: list[str]) -> Answer:
    """Save a page of answers about who has a vote, and show the next page or the whole list."""
    fields = {part: under(tap, part.value) for part in (Part.VOTES, Part.MEMBER, Part.ATTENDS)}
    chosen = {part: ",".join(values.values()).split(",") for part, values in fields.items()}
    command = TickVoters(
        act=tap.act,
        draft=tap.value,
        shown=shown,
        voters=chosen[Part.VOTES],
        members=chosen[Part.MEMBER],
        attendees=chosen[Part.ATTENDS],
        organisations=tap.all_entered.get(ORGANISATIONS),
    )
    result, page = await desk.run(tick_voters, command), read_page(tap.view)
    if isinstance(result, FieldErrors):
        names = {part.value: f"{part.value}.{min(values)}" for part, values in fields.items() if values}
        result = FieldErrors(errors={names.get(name, name): finding for name, finding in result.errors.items()})
    if page.is_short or page.number == page.count:
        return await after(desk, tap, result, "list")
    return await after(desk, tap, result, "voters", replace(page, number=page.number + 1))


async def submit_officers(desk: HandlerContext, tap: Interaction) -> Answer:
    chosen = {office: f"{ids},{tap.entered(f'by-email.{office}')}" for office, ids in under(tap, "officers").items()}
    officers = {office: tuple(filter(None, people.split(","))) for office, people in chosen.items()}
    parent = {"parent": tap.entered("parent"), "name": tap.entered("above_name"), "email": tap.entered("above_email")}
    command = NameOfficers(
        act=tap.act, draft=tap.value, officers=officers, outside=under(tap, "outside"), above=parent, looked_up=True
    )
    await fetch_people_if_unknown(desk, tap, (person for people in officers.values() for person in people))
    return await after(desk, tap, await desk.run(name_officers, command), "days")


async def submit_first_days(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the date on which each person took up their role, and show the review step."""
    command = SetFirstDays(act=tap.act, draft=tap.value, days=under(tap, "since"))
    return await after(desk, tap, await desk.run(set_first_days, command), "review")


async def later(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save what was typed, then make the details optional ("Complete later")."""
    return await fill(desk, tap)


async def show_each_date(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show an appointment date for each person, keeping those that were entered."""
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    if brief is not None:
        brief = replace(brief, draft=replace(brief.draft, since={**brief.draft.since, **under(tap, "since")}))
        await put(desk, tap, setup.first_days(brief, await desk.words(tap)))
    return None


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    """Submit the draft for a second person to activate, once the sender has seen the lint results."""
    if is_looking(tap.view):
        return {"response_action": "update", "view": await view_of(desk, tap, tap.value, "review")}
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    differing = check_answers(brief, tap.all_entered, await desk.words(tap)) if brief and tap.all_entered else {}
    if differing:
        return {"response_action": "errors", "errors": differing}
    remarks = await remarks_in_time(desk, brief.draft) if brief else ()
    rivals = brief.rivals if brief else {}
    chosen = tuple(under(tap, COUNTS).values())
    if remarks is None or not is_each_chosen(rivals, chosen):
        return {"response_action": "update", "view": await view_of(desk, tap, tap.value, "review")}
    errors = sum(remark.grade is Grade.ERROR for remark in remarks)
    answer = await desk.run(
        submit_draft, SubmitDraft(act=tap.act, draft=tap.value, lint_errors=errors, counts_first=chosen)
    )
    if isinstance(answer, FieldErrors):
        return {"response_action": "update", "view": await view_of(desk, tap, tap.value, "review")}
    if isinstance(answer, Refusal):
        return await after(desk, tap, answer, "")
    return await desk.confirm(tap, confirm_sent(answer.asked, await desk.words(tap)))


async def back(desk: HandlerContext, tap: Interaction) -> Answer:
    """Return to a step. "Change rules" also shows the details that have defaults."""
    step = tap.name.removeprefix("setup.to.")
    await show(desk, tap, tap.value, step, Page(is_short=step != "blanks"))
    return None


async def go_back(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save this page and show the one before it, or return from the review to the step before it."""
    if tap.view.get("callback_id") != "setup.review":
        return await fill(desk, tap)
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    step = "rules" if brief is not None and brief.draft.body is not None else "days"
    await show(desk, tap, tap.value, step, Page(number=sys.maxsize))
    return None


async def show_more(desk: HandlerContext, tap: Interaction) -> Answer:
    """Reveal a step's rarely used fields. Slack keeps what was entered in the others."""
    await show(desk, tap, tap.value, str(tap.view["callback_id"]).removeprefix("setup."), Page(is_short=False))
    return None


async def drop(desk: HandlerContext, tap: Interaction) -> Answer:
    """Discard a set-up draft."""
    answer = await desk.run(discard_draft, DropDraft(act=tap.act, draft=tap.value))
    words = await desk.words(tap)
    if isinstance(answer, Refusal):
        await put(desk, tap, pages.refusal(answer.finding, None, words))
    else:
        await put(desk, tap, setup.render_discarded(words))
    return None


async def take_back(desk: HandlerContext, tap: Interaction) -> Answer:
    """Take back a submitted draft, so that its author can continue editing it."""
    result = await desk.run(answer_draft, AnswerDraft(act=tap.act, draft=tap.value, activate=False))
    if isinstance(result, Refusal):
        await put(desk, tap, pages.refusal(result.finding, None, await desk.words(tap)))
        return None
    await convert_returned_draft(desk.store, tap.act.team, tap.value)
    await show(desk, tap, tap.value, "terms")
    return None


async def answer(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record the second person's answer to a draft: activate it, or return it to its author."""
    command = AnswerDraft(act=tap.act, draft=tap.value, activate=tap.name == "setup.activate")
    await desk.run(answer_draft, command)
    await convert_returned_draft(desk.store, tap.act.team, tap.value)
    return None


ACTIONS = {
    "setup.new": begin,
    "setup.resume": resume,
    "terms.change": change,
    "setup.to.terms": back,
    "setup.to.blanks": back,
    "setup.to.people": back,
    "setup.to.voters": back,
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
    "setup.terms": choose,
    "setup.own": paste,
    "setup.blanks": fill,
    "setup.people": submit_people,
    "setup.list": submit_people_list,
    "setup.officers": submit_officers,
    "setup.days": submit_first_days,
    "setup.review": send,
}
VERBS = {"setup": start, "terms": change}
