"""Open a committee's page, and from it the usual screens, limited to that committee."""

from collections.abc import Awaitable, Callable
from dataclasses import replace

from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.decisions.looking_up import render_log
from bot.handlers.meetings.action_log import render_action_log
from bot.handlers.meetings.calling import render_meetings
from bot.handlers.personal.interests import render_register
from bot.rules.facts.findings import Refusal
from bot.services.bodies.members import MembersQuery, members
from bot.services.bodies.risks import MattersQuery, matters
from bot.services.bodies.sub_groups import SubGroupsQuery, sub_groups
from bot.services.briefs.attendance import AttendanceQuery, attendance
from bot.services.briefs.search import Search
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.documents.downloads import OfferQuery, offered
from bot.services.duties.committee_page import CommitteeQuery, find_own_committee, load_committee_page
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.interests.register import InterestsQuery, interests_of
from bot.services.meetings.agenda_editing import BringForward, bring_forward
from bot.views.bodies import risks_and_sub_groups as matter_views
from bot.views.bodies.budgets import MAX_USED, budgets
from bot.views.bodies.terms import written_terms
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.duties import committee_page
from bot.views.duties.lists import duties
from bot.views.minutes.actions import Position
from bot.views.papers.downloads import asking
from bot.views.people.members import attendance as attendance_page
from bot.views.people.members import members as members_message
from storage.facts import Body

Render = Callable[[HandlerContext, Interaction, Body], Awaitable[Block]]


async def open_committee(context: HandlerContext, interaction: Interaction) -> Answer:
    words = await context.words(interaction)
    if interaction.value == committee_page.ALL:
        home = await context.read(home_of, HomeQuery(act=interaction.act))
        view = committee_page.render_list(home.committees, words)
    else:
        page = await context.read(load_committee_page, CommitteeQuery(act=interaction.act, body=interaction.value))
        view = committee_page.render_not_yours(words) if page is None else committee_page.render_page(page, words)
    await context.open_modal(interaction, view)
    return None


async def bring_business_forward(context: HandlerContext, interaction: Interaction) -> Answer:
    body, _, rest = interaction.value.partition(":")
    meeting, _, task = rest.partition(":")
    result = await context.run(bring_forward, BringForward(act=interaction.act_on_page, meeting=meeting, task=task))
    words = await context.words(interaction)
    if isinstance(result, Refusal):
        outcome = words.reason(result.finding, None)
    else:
        outcome = words.say("committee-year-moved-late" if result.needs_agreement else "committee-year-moved")
    page = await context.read(load_committee_page, CommitteeQuery(act=interaction.act, body=body))
    view = committee_page.render_not_yours(words) if page is None else committee_page.render_page(page, words, outcome)
    await (context.update_modal if interaction.view.get("type") == "modal" else context.open_modal)(interaction, view)
    return None


async def render_screen(context: HandlerContext, interaction: Interaction, render: Render) -> Block:
    """Render one of the screens of the committee in `interaction.value`, if the reader is still on that committee."""
    body = await context.read(find_own_committee, CommitteeQuery(act=interaction.act, body=interaction.value))
    words = await context.words(interaction)
    if body is None:
        return committee_page.render_not_yours(words)
    return committee_page.add_way_back(await render(context, interaction, body), words)


def _make_handler(render: Render) -> Handler:
    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        await context.open_modal(interaction, await render_screen(context, interaction, render))
        return None

    return handle


async def _render_decisions(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    return await render_log(context, interaction, Search(body=body.id))


async def _render_meetings(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    message = await render_meetings(context, interaction, body.id)
    return pages.render_reply_page("meetings", message.blocks, await context.words(interaction))


async def _render_members(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    briefs, words = (
        await context.read(members, MembersQuery(act=interaction.act, body=body.id)),
        await context.words(interaction),
    )
    return pages.render_reply_page("members", members_message(briefs, words).blocks, words)


async def render_tasks(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    brief, words = (
        await context.read(duties_of, DutiesQuery(act=interaction.act, body=body.id)),
        await context.words(interaction),
    )
    view = pages.render_reply_page(
        "duties", [committee_page.name_committee(body.name), *duties(brief, words).blocks], words
    )
    return {**view, "private_metadata": body.id}


async def _render_rules(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    briefs, words = (
        await context.read(members, MembersQuery(act=interaction.act, body=body.id)),
        await context.words(interaction),
    )
    return written_terms(briefs[0], words) if briefs else committee_page.render_not_yours(words)


async def _render_budgets(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    query = BudgetsQuery(act=interaction.act, body=body.id, only_recent=True, max_statuses=MAX_USED)
    briefs = await context.read(budgets_shown, query)
    words = await context.words(interaction)
    return pages.render_reply_page("budgets", budgets(briefs, words).blocks, words)


async def _render_documents(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    query, words = OfferQuery(act=interaction.act, about=f"={body.id}"), await context.words(interaction)
    offers = await context.read(offered, query)
    return asking(offers, words, about=query.about) if offers else pages.page(words, "file", [words.say("file-none")])


async def _render_actions(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    return await render_action_log(context, interaction, Position(body=body.id))


async def _render_interests(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    register = await context.read(interests_of, InterestsQuery(act=interaction.act, body=body.id))
    if register is None:
        return committee_page.render_not_yours(await context.words(interaction))
    return await render_register(context, interaction, replace(register, others=()))


async def _render_attendance(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    brief, words = (
        await context.read(attendance, AttendanceQuery(act=interaction.act, body=body.id)),
        await context.words(interaction),
    )
    return attendance_page(brief, words) if brief else pages.page(words, "came", [words.say("came-none")])


async def _render_risks(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    brief, words = (
        await context.read(matters, MattersQuery(act=interaction.act, body=body.id)),
        await context.words(interaction),
    )
    return matter_views.matters(brief, words) if brief else pages.not_found(words)


async def _render_groups(context: HandlerContext, interaction: Interaction, body: Body) -> Block:
    brief, words = (
        await context.read(sub_groups, SubGroupsQuery(act=interaction.act, body=body.id)),
        await context.words(interaction),
    )
    return matter_views.groups(brief, words) if brief else pages.not_found(words)


ACTIONS = {
    "committee.open": open_committee,
    "committee.bring-forward": bring_business_forward,
    "committee.decisions": _make_handler(_render_decisions),
    "committee.meetings": _make_handler(_render_meetings),
    "committee.members": _make_handler(_render_members),
    "committee.duties": _make_handler(render_tasks),
    "committee.rules": _make_handler(_render_rules),
    "committee.budgets": _make_handler(_render_budgets),
    "committee.documents": _make_handler(_render_documents),
    "committee.actions": _make_handler(_render_actions),
    "committee.interests": _make_handler(_render_interests),
    "committee.attendance": _make_handler(_render_attendance),
    "committee.risks": _make_handler(_render_risks),
    "committee.groups": _make_handler(_render_groups),
}
