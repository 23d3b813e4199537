"""Open a committee's page, and from it the usual screens, limited to that committee."""

from __future__ import annotations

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


async def open_committee(desk: HandlerContext, tap: Interaction) -> Answer:
    words = await desk.words(tap)
    if tap.value == committee_page.ALL:
        home = await desk.read(home_of, HomeQuery(act=tap.act))
        view = committee_page.render_list(home.committees, words)
    else:
        page = await desk.read(load_committee_page, CommitteeQuery(act=tap.act, body=tap.value))
        view = committee_page.render_not_yours(words) if page is None else committee_page.render_page(page, words)
    await desk.open_modal(tap, view)
    return None


async def bring_business_forward(desk: HandlerContext, tap: Interaction) -> Answer:
    body, _, rest = tap.value.partition(":")
    meeting, _, task = rest.partition(":")
    result = await desk.run(bring_forward, BringForward(act=tap.act_on_page, meeting=meeting, task=task))
    words = await desk.words(tap)
    if isinstance(result, Refusal):
        outcome = words.reason(result.finding, None)
    else:
        outcome = words.say("committee-year-moved-late" if result.needs_agreement else "committee-year-moved")
    page = await desk.read(load_committee_page, CommitteeQuery(act=tap.act, body=body))
    view = committee_page.render_not_yours(words) if page is None else committee_page.render_page(page, words, outcome)
    await (desk.update_modal if tap.view.get("type") == "modal" else desk.open_modal)(tap, view)
    return None


async def render_screen(desk: HandlerContext, tap: Interaction, render: Render) -> Block:
    """Render one of the screens of the committee in `tap.value`, if the reader is still on that committee."""
    body = await desk.read(find_own_committee, CommitteeQuery(act=tap.act, body=tap.value))
    words = await desk.words(tap)
    if body is None:
        return committee_page.render_not_yours(words)
    return committee_page.add_way_back(await render(desk, tap, body), words)


def _make_handler(render: Render) -> Handler:
    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        await desk.open_modal(tap, await render_screen(desk, tap, render))
        return None

    return handle


async def _render_decisions(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    return await render_log(desk, tap, Search(body=body.id))


async def _render_meetings(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    message = await render_meetings(desk, tap, body.id)
    return pages.render_reply_page("meetings", message.blocks, await desk.words(tap))


async def _render_members(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    briefs, words = await desk.read(members, MembersQuery(act=tap.act, body=body.id)), await desk.words(tap)
    return pages.render_reply_page("members", members_message(briefs, words).blocks, words)


async def render_tasks(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    brief, words = await desk.read(duties_of, DutiesQuery(act=tap.act, body=body.id)), await desk.words(tap)
    view = pages.render_reply_page(
        "duties", [committee_page.name_committee(body.name), *duties(brief, words).blocks], words
    )
    return {**view, "private_metadata": body.id}


async def _render_rules(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    briefs, words = await desk.read(members, MembersQuery(act=tap.act, body=body.id)), await desk.words(tap)
    return written_terms(briefs[0], words) if briefs else committee_page.render_not_yours(words)


async def _render_budgets(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    query = BudgetsQuery(act=tap.act, body=body.id, only_recent=True, max_statuses=MAX_USED)
    briefs = await desk.read(budgets_shown, query)
    words = await desk.words(tap)
    return pages.render_reply_page("budgets", budgets(briefs, words).blocks, words)


async def _render_documents(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    query, words = OfferQuery(act=tap.act, about=f"={body.id}"), await desk.words(tap)
    offers = await desk.read(offered, query)
    return asking(offers, words, about=query.about) if offers else pages.page(words, "file", [words.say("file-none")])


async def _render_actions(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    return await render_action_log(desk, tap, Position(body=body.id))


async def _render_interests(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    register = await desk.read(interests_of, InterestsQuery(act=tap.act, body=body.id))
    if register is None:
        return committee_page.render_not_yours(await desk.words(tap))
    return await render_register(desk, tap, replace(register, others=()))


async def _render_attendance(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    brief, words = await desk.read(attendance, AttendanceQuery(act=tap.act, body=body.id)), await desk.words(tap)
    return attendance_page(brief, words) if brief else pages.page(words, "came", [words.say("came-none")])


async def _render_risks(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    brief, words = await desk.read(matters, MattersQuery(act=tap.act, body=body.id)), await desk.words(tap)
    return matter_views.matters(brief, words) if brief else pages.not_found(words)


async def _render_groups(desk: HandlerContext, tap: Interaction, body: Body) -> Block:
    brief, words = await desk.read(sub_groups, SubGroupsQuery(act=tap.act, body=body.id)), await desk.words(tap)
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
