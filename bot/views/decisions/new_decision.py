"""The "New decision" chooser: one line for each way of deciding that the committee's rules allow."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.periods import discussion, open_for
from bot.rules.facts.record import Channel
from bot.services.decisions.decision_types import list_types
from bot.text import body_words, kind_of_meeting, strong
from bot.text.readings import is_barred_by_default
from bot.text.urgent import choose_urgent_key
from bot.views.components import form
from bot.views.components.blocks import button, context, divider, row_button, section
from bot.views.components.callers import name_callers
from bot.views.components.committee_field import render_committee

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.decision_routes import DecisionRoutes
    from bot.services.decisions.proposal import OpeningBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

CHOOSER = "decision.new"
URGENT_VOTE = "decision.urgent-vote"
URGENT_SUFFIX = " urgent"
"""Follows the committee's ID in the metadata of a form that was opened for urgent business."""


def render_chooser(routes: DecisionRoutes, words: Words, *, is_urgent: bool = False) -> Block:
    """With `is_urgent`, the urgent routes come first, and a member can propose an urgent vote."""
    body = routes.vote.body
    committees = [(committee.id, committee.name) for committee in routes.committees]
    vote = _render_vote(routes, words)
    is_officer = routes.vote.may_open.met or not routes.is_member
    urgent = _render_urgent_vote(routes, words) if is_urgent or is_officer else []
    urgent += _render_urgent_route(routes, words)
    blocks = [
        render_committee(committees, body.id, "new.body", words, in_form=False),
        *_render_missing_deputy(routes, words),
        *(urgent + vote if is_urgent else vote + urgent),
        *_render_extra_meeting(routes, words),
        *_render_next_meeting(routes, words),
    ]
    about = body.id + (URGENT_SUFFIX if is_urgent else "")
    return form.modal(CHOOSER, words.say("button-new-decision"), blocks, close=words.say("close-form"), about=about)


def _render_route(heading: str, lines: list[str], action: Block | None) -> Block:
    return section(strong(heading), " ".join(line for line in lines if line), accessory=action)


def _render_missing_deputy(routes: DecisionRoutes, words: Words) -> list[Block]:
    if not routes.can_propose_deputy:
        return []
    heading = words.say("new-chair-away", **body_words(routes.vote.terms))
    ask = button("deputy.propose", words.say("button-propose-deputy"), routes.vote.body.id)
    return [_render_route(heading, [words.say("deputy-can-be-proposed")], ask)]


def _render_vote(routes: DecisionRoutes, words: Words) -> list[Block]:
    vote, terms = routes.vote, routes.vote.terms
    rule = terms.channels[Channel.REMOTE]
    if not rule.allowed:
        only = "new-meetings-only.default" if is_barred_by_default(terms, rule) else "new-meetings-only"
        return [context(words.say("new-no-votes" if terms.channels[Channel.URGENT].allowed else only))]
    heading = words.say("new-vote")
    lines = [words.say("new-vote.how"), words.say("new-vote.ratified") if rule.needs_ratification else ""]
    if vote.proposes:
        lines.append(words.say("new-vote.proposed", **body_words(terms)))
        return [
            _render_route(heading, lines, row_button("decision.open", "submit-propose", vote.body.id, heading, words))
        ]
    if not vote.may_open.met:
        return [context(words.why(vote.may_open, terms))]
    return [_render_route(heading, lines, row_button("decision.open", "submit-opening", vote.body.id, heading, words))]


def _render_urgent_vote(routes: DecisionRoutes, words: Words) -> list[Block]:
    vote, channels = routes.vote, routes.vote.terms.channels
    has_own_route = routes.can_act_urgently and not channels[Channel.URGENT].alone
    if has_own_route or not (vote.may_open.met or vote.proposes):
        return []
    heading, label = words.say("new-urgent"), "submit-propose" if vote.proposes else "submit-opening"
    lines = [_describe_shortest_vote(vote, words)]
    lines.append(words.say("new-urgent.ratified") if channels[Channel.REMOTE].needs_ratification else "")
    return [_render_route(heading, lines, row_button(URGENT_VOTE, label, vote.body.id, heading, words))]


def _name_period(count: int, unit: str, words: Words) -> str:
    return words.say("length-hours" if unit == "hours" else f"new-period-{unit}", count=count)


def _describe_shortest_vote(vote: OpeningBrief, words: Words) -> str:
    """Give the minimum voting period if one figure holds for every type that goes to a vote, and otherwise a date."""
    terms, kinds = vote.terms, (*list_types(vote.terms, Channel.REMOTE), *vote.terms.bands)
    periods = {
        (period.at_least_hours, "hours") if period.at_least_hours else (period.at_least_days, period.days)
        for period in (open_for(terms, kind, Channel.REMOTE) for kind in kinds if not kind.ratification_only)
    }
    if len(periods) == 1 and not any(discussion(terms, kind, Channel.REMOTE) for kind in kinds):
        ((count, unit),) = periods
        if count:
            return words.say("new-urgent.period", period=_name_period(count, unit, words))
    return words.say("new-urgent.from", moment=words.deadline(vote.earliest, vote.zone))


def _render_urgent_route(routes: DecisionRoutes, words: Words) -> list[Block]:
    if not routes.can_act_urgently:
        return []
    terms = routes.vote.terms
    rule = terms.channels[Channel.URGENT]
    needs_signature = any(kind.needs_signature for kind in (*list_types(terms, Channel.URGENT), *terms.bands))
    heading = words.say(choose_urgent_key("title-urgent", terms) if rule.alone else "new-urgent")
    lines = [
        words.say("urgent-intro" if rule.alone else "new-vote.how"),
        words.say("new-action-signed") if needs_signature else "",
        words.say("new-vote.ratified") if rule.needs_ratification else "",
    ]
    label = "submit-urgent" if rule.alone else "submit-opening"
    return [_render_route(heading, lines, row_button("decision.urgent", label, routes.vote.body.id, heading, words))]


def _render_extra_meeting(routes: DecisionRoutes, words: Words) -> list[Block]:
    terms, kind, body = routes.vote.terms, routes.meeting_kind, routes.vote.body.id
    if not kind:
        return []
    heading = kind_of_meeting(terms, kind, words)
    lines, action = [describe_notice(terms, kind, words)], None
    if routes.calling is not None:
        label = "button-draft-meeting" if routes.calling.asks else "button-set-date"
        action = row_button("meeting.call-extra", label, body, heading, words)
        lines += (
            [words.say("new-meeting.callers", who=name_callers(routes.callers, words))] if routes.calling.asks else []
        )
    else:
        if routes.callers:
            lines.append(words.say("new-meeting.callers", who=name_callers(routes.callers, words)))
        elif terms.meetings.kinds[kind].called_by:
            lines.append(words.say("new-meeting.vacant"))
        if routes.is_member and (routes.can_petition or routes.callers):
            action_id = "petition.ask" if routes.can_petition else "meeting.request"
            label = "submit-petition-ask" if routes.can_petition else "button-ask-callers"
            action = row_button(action_id, label, body, heading, words)
    if routes.earliest and (routes.callers or action):
        lines.append(words.say("new-meeting.earliest", day=words.due(routes.earliest)))
    return [_render_route(heading, lines, action)]


def describe_notice(terms: Terms, kind: str, words: Words) -> str:
    rule = terms.meetings.kinds[kind]
    periods = {
        "clear-working" if terms.meetings.clear_days == "working" else "clear": rule.clear_days,
        "working" if rule.working else "calendar": rule.days,
        "hours": rule.hours,
        **(
            {"clear" if terms.meetings.counts_saturdays else "clear-working": rule.working_days}
            if rule.working_days
            else {}
        ),
    }
    for unit, count in periods.items():
        if count:
            period = _name_period(count, unit, words)
            return words.say("new-meeting", period=period, count=count)
    return words.say("new-meeting.no-notice")


def _render_next_meeting(routes: DecisionRoutes, words: Words) -> list[Block]:
    meeting = routes.next_meeting
    if meeting is None:
        return []
    add = button("agenda.add", words.say("new-wait.button"), meeting.id, words.say("new-wait.accessible"))
    return [divider(), section(words.say("new-wait", day=words.due(meeting.held_at, meeting.zone)), accessory=add)]
