"""The buttons on Home, Admin and Settings that open a page, and the commands that open the same pages."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from bot.handlers.bodies import budgets, earlier, members, records, setup
from bot.handlers.core.commands import build_ephemeral, make_decision_command
from bot.handlers.core.context import Answer, Handler, HandlerContext, find_origin
from bot.handlers.core.guards import answer_out_of_date
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.people import fetch_person_if_unknown
from bot.handlers.decisions import looking_up, opening, ratifying
from bot.handlers.meetings import action_log, papers
from bot.handlers.personal import away, calendars, tasks
from bot.handlers.votes import recording
from bot.services.briefs.attendance import AttendanceQuery, attendance
from bot.services.briefs.setup import DraftsQuery, bodies_in_charge_of
from bot.services.meetings.ratification_outcomes import RatifiableQuery, list_decisions_to_ratify
from bot.services.reminders.preferences import (
    ChooseNotices,
    NoticesQuery,
    choose_notices,
    has_chosen_notices,
    notices_of,
)
from bot.services.shared_writes.refusals import refuse_unknown
from bot.services.votes.my_votes import MeantQuery, meant_here
from bot.views.components import pages
from bot.views.components.page_links import can_serve_pages
from bot.views.duties.home import GO, render_admin, render_settings
from bot.views.people import members as member_views
from bot.views.people import preferences
from bot.views.votes.details import which
from storage.facts import Notices


async def show(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the members' attendance record, from `/quorate attendance` or the button below the members."""
    body = interaction.value if interaction.name == "attendance.show" else ""
    brief = await context.read(attendance, AttendanceQuery(act=interaction.act, channel=interaction.channel, body=body))
    words = await context.words(interaction)
    nothing = [words.say("came-none")]
    page = pages.page(words, "came", nothing) if brief is None else member_views.attendance(brief, words)
    await context.open_modal(interaction, page)
    return None


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the user's notification settings (`/quorate notify`)."""
    current = await context.read(notices_of, NoticesQuery(act=interaction.act))
    is_chosen = await context.read(has_chosen_notices, NoticesQuery(act=interaction.act))
    await context.open_modal(
        interaction, preferences.page(current, await context.words(interaction), is_default=not is_chosen)
    )
    return None


async def choose(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the chosen notification setting, and refresh the page."""
    await fetch_person_if_unknown(context, interaction, interaction.act.person)
    chosen = Notices(interaction.name.removeprefix("notices."))
    await context.run(choose_notices, ChooseNotices(act=interaction.act, notices=chosen))
    await context.update_modal(interaction, preferences.page(chosen, await context.words(interaction), recorded=True))
    return None


async def open_admin(context: HandlerContext, interaction: Interaction) -> Answer:
    bodies = await context.read(bodies_in_charge_of, DraftsQuery(act=interaction.act))
    await context.open_modal(interaction, render_admin(await context.words(interaction), is_officer=bool(bodies)))
    return None


async def _open_settings(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(
        interaction, render_settings(await context.words(interaction), has_page=can_serve_pages(context.site))
    )
    return None


_HANDLER_BY_ACTION: Mapping[str, Handler] = {
    "home.duties": tasks.show,
    "home.calendar": calendars.show,
    "home.acting": away.show,
    "home.votes": recording.votes,
    "home.members": members.show_members,
    "home.decisions": looking_up.open_log,
    "home.help": looking_up.help_,
}
_PAGES: Mapping[str, Handler] = {
    "report": members.ask_report,
    "parent": members.ask_parent,
    "budgets": budgets.show,
    "earlier": earlier.ask,
    "erase": records.open_erasure_form,
    "setup": setup.start,
    "terms": setup.change,
    "letterhead": records.open_letterhead_form,
    "risks": members.show_risks,
    "groups": members.show_groups,
    "members": members.show_members,
    "appoint": members.ask,
    "outside": members.ask_outside,
    "publish": records.open_publishing,
    "clauses": setup.read,
    "file": papers.typed,
    "attendance": show,
    "notify": ask,
    "papers": papers.show_next,
    "actions": action_log.show_log,
    "settings": _open_settings,
}
"""Maps the value of a `GO` button, which is the name of a page's command, to its handler."""


async def page(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open a command's page. If the command answers with a message, show that in a modal."""
    if interaction.name == GO:
        name, handler = interaction.value, _PAGES.get(interaction.value, answer_out_of_date)
        command = replace(interaction, name=name, channel=find_origin(interaction), text="", value="")
    else:
        name, handler = interaction.name.removeprefix("home."), _HANDLER_BY_ACTION[interaction.name]
        command = replace(interaction, channel=interaction.channel if name == "help" else "", text="", value="")
    answer: Any = await handler(context, command)
    if answer is not None:
        blocks = answer["blocks"] if isinstance(answer, dict) else pages.sentence(answer)
        await context.open_modal(interaction, pages.render_reply_page(name, blocks, await context.words(interaction)))
    return None


def _make_details_command(otherwise: Handler) -> Handler:
    """Return a command that opens a vote's Details, or runs `otherwise` if no vote is named or open."""
    open_details = make_decision_command(looking_up.needed)

    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        if interaction.text:
            return await open_details(context, interaction)
        votes = await context.read(meant_here, MeantQuery(act=interaction.act, typed="", channel=interaction.channel))
        return await (open_details if votes else otherwise)(context, interaction)

    return handle


async def _ratify(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open Record outcome for the decision that is named, or else for the meeting that has some to ratify."""
    if interaction.text:
        return await make_decision_command(ratifying.open_outcome_form, ended=True)(context, interaction)
    pending = await context.read(
        list_decisions_to_ratify, RatifiableQuery(act=interaction.act, channel=interaction.channel)
    )
    if len(pending) == 1:
        return await ratifying.open_outcome_form(context, replace(interaction, value=pending[0].id))
    words = await context.words(interaction)
    if not pending:
        return words.say("outcome-nothing")
    refs = tuple(decision.ref for decision in pending)
    chooser = which(refuse_unknown("which-decision", refs=refs).finding, interaction.name, pending, words)
    return build_ephemeral(chooser.text, chooser.blocks)


ACTIONS = {
    "attendance.show": show,
    "notices.all": choose,
    "notices.owed": choose,
    "notices.digest": choose,
    "home.duties": page,
    "home.calendar": page,
    "home.acting": page,
    "home.votes": page,
    "home.members": page,
    "home.decisions": page,
    "home.help": page,
    "home.go": page,
    "home.admin": open_admin,
}
VERBS = {
    "attendance": show,
    "notify": ask,
    "away": away.ACTIONS["away.open"],
    "new": opening.open_chooser,
    "extraordinary": opening.open_meeting_form,
    "admin": open_admin,
    "todo": tasks.show,
    "status": _make_details_command(tasks.show),
    "quorum": _make_details_command(setup.read),
    "ratify": _ratify,
}
