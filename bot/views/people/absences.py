"""The "I'm away" and "Name your deputy" forms, an officer's forms for the same, and their confirmations."""

from collections.abc import Mapping
from datetime import datetime

from bot.rules.conduct.actors import are_deputies_voteless, can_deputies_vote
from bot.services.alternates.cover import ComingAbsence
from bot.services.alternates.cover_list import ActingBrief, MandateLine, VoteCoverLine
from bot.services.alternates.mandate_periods import MEETING, PERIOD
from bot.services.briefs.absences import Absence, AwayBrief, TypedCover
from bot.services.briefs.decision import DecisionBrief
from bot.services.checks.fields import REASON_LIMIT
from bot.services.meetings.absences import DEPUTY, NO_ONE, PROXY, STAND_IN, VIEWS_ONLY, VOTE, AbsenceRecorded
from bot.services.meetings.apologies import WORDS_LIMIT as MEETING_VIEWS_LIMIT
from bot.services.participants.proxy_instructions import read_choice
from bot.services.votes.statements import WORDS_LIMIT as VOTE_VIEWS_LIMIT
from bot.text import HOME_ZONE, Words, body_words, own, own_lines, person, strong, title_of
from bot.views.components import fields, form, pages
from bot.views.components.blocks import Block, Message, actions, button, context, message, note, quote, rich, section
from bot.views.components.cover import (
    MAX_ROWS,
    back_button,
    describe_cover,
    describe_left_out,
    describe_scope,
    identify_absence,
    list_proxy_warnings,
    render_cover_rows,
    span,
)
from bot.views.components.fields import ask_for_person
from bot.views.components.form import Field, question
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.meetings.items import menu_title
from bot.views.meetings.proxy_votes import BLANK, ask_votes, render_lodged
from bot.views.people.chairs_deputy import render_ask_button
from bot.views.people.mandates import describe_apologies, name_both_ways
from bot.views.votes.stand_ins import ask_for_member
from storage.facts.acting import NO_VOTE

FORM, CHANGE, END = "away.send", "away.change", "away.end"
NAMING, NAMING_CHANGE = "deputy.name", "deputy.committee"
UNTIL_BACK = "last.open"
"""The action ID of the last day. In an earlier version's form, leaving that blank names a standing deputy."""
TAKES_OVER = {"yes": True, "no": False}
MAX_NAME, MAX_TITLE = 70, 60

RECORD, END_COVER = "absence.record", "cover.end"
MAX_COMMITTEE, MAX_OPTION_NAME, MAX_RADIO_BUTTONS = 100, 25, 10


def render_form(away: AwayBrief, words: Words, cover: str = "", entered: Mapping[str, str] | None = None) -> Block:
    """Render the "I'm away" form. `cover` is the type of cover that the person asked for, if any.

    The private metadata records the committee, absence and cover that the fields were rendered for.
    """
    words = words.in_currency(away.terms.currency)
    barred = away.barred or (None if away.seats or entered else away.obstacles.get(cover))
    if barred is not None:
        return pages.refusal(barred, away.terms, words)
    entered, covers = entered or {}, _list_covers(away)
    wants_views = cover == VIEWS_ONLY or "words" in entered
    keeps_cover = cover == VIEWS_ONLY and away.chosen.kind == MEETING and (away.chosen.is_settled or bool(away.cover))
    covers = [NO_ONE] if keeps_cover else covers
    cover = cover or (PROXY if away.has_holder else "")
    chosen = cover if cover in covers else NO_ONE if cover else covers[0]
    blocks = [
        _ask_committee(away, words),
        _ask_absence(away, words),
        *_offer_to_come(away, words),
        *render_cover_rows(
            away.cover, away.terms, away.names, words, END, has_votes=bool(away.proxy and away.proxy.has_votes)
        ),
        *map(section, list_proxy_warnings(away.arrangements, away.names, words) if away.arrangements else ()),
        *_describe_vote_cover(away, words),
        *_ask_dates(away, chosen, words, entered),
        *_ask_cover(away, covers, chosen, words),
        *_explain_missing_cover(away, cover, words),
        *_ask_role(away, chosen, words),
        *(
            _ask_deputy(away, words, entered)
            if chosen == DEPUTY
            else _ask_proxy(away, words, entered)
            if chosen == PROXY
            else ()
        ),
        *([ask_for_member(away.vote_stand_ins, away.terms, words)] if chosen == STAND_IN else []),
        *([] if chosen == PROXY and away.chosen.kind == MEETING else render_lodged(away.lodged, words)),
        *_ask_chair(away, words),
        *(_ask_views(away, chosen, words) if wants_views or not _is_chair_covering(away, chosen) else ()),
    ]
    sends_views = away.can_share_views and (away.chosen.kind == VOTE or away.chosen.is_settled)
    action = chosen if chosen != NO_ONE else "views" if sends_views and not away.stand_ins else "apologies"
    submit = words.say(f"away-submit-{action}", **body_words(away.terms))
    if chosen == NO_ONE and away.chosen.kind == PERIOD:
        submit = words.say("button-record-absence")
    about = f"{away.body.id} {away.chosen.target} {VIEWS_ONLY if keeps_cover else chosen}"
    return form.modal(FORM, words.say("button-away"), blocks, submit=submit, close=words.say("close-form"), about=about)


def render_naming_form(away: AwayBrief, words: Words, entered: Mapping[str, str]) -> Block:
    """Render "Name your deputy". `entered["votes"]` lists the open votes to tick, separated by commas."""
    if (barred := away.barred or away.obstacles.get(DEPUTY)) is not None:
        return pages.refusal(barred, away.terms, words)
    own_words = body_words(away.terms)
    field = question("person", "naming-deputy", words, own=own_words)
    blocks = [
        _ask_committee(away, words, NAMING_CHANGE),
        *(context(describe_cover(mandate, away.terms, away.names, words)) for mandate in away.named[:MAX_ROWS]),
        *_ask_role(away, DEPUTY, words),
        *ask_for_person(field, words, entered, preset=entered.get("person", "")),
        *fields.authority(away.terms, words),
        *_ask_about_absences(away, words, entered),
    ]
    votes = [(vote.id, own(vote.title, MAX_TITLE), "") for vote in away.absences if vote.kind == VOTE]
    is_away_now = any(absence.has_begun for absence in away.coming)  # Its cover includes the open votes.
    if votes and can_deputies_vote(away.terms) and not is_away_now:
        label = words.say("naming-votes", count=len(votes))
        also = Field(
            name="votes",
            label=label,
            hint=words.say("naming-votes-hint"),
            optional=True,
            action=f"votes.{away.body.id}",
        )
        blocks.append(form.ticked(also, votes, entered=entered.get("votes", "").split(",")))
    title, submit = words.say("naming-title", **own_words), words.say("away-submit-deputy", **own_words)
    return form.modal(NAMING, title, blocks, submit=submit, close=words.say("close-form"), about=away.body.id)


def _ask_about_absences(away: AwayBrief, words: Words, entered: Mapping[str, str]) -> list[Block]:
    """Say which present absences a new deputy will cover, and ask about those that have another deputy or no one."""
    blocks = []
    if waiting := [_describe_coming(absence, away, words) for absence in away.coming if absence.is_waiting]:
        blocks.append(context(words.say("naming-will-cover", absences="; ".join(dict.fromkeys(waiting)))))
    if asked := [_describe_coming(absence, away, words) for absence in away.coming if absence.needs_asking]:
        hint = "; ".join(dict.fromkeys(asked))
        field = Field(
            name="takes_over", label=words.say("naming-takes-over"), hint=hint, action=f"takes_over.{away.body.id}"
        )
        choices = [(answer, words.say(f"naming-takes-over.{answer}"), "") for answer in TAKES_OVER]
        blocks.append(form.picked(field, choices, entered=entered.get("takes_over", "")))
    return blocks


def _describe_coming(absence: ComingAbsence, away: AwayBrief, words: Words) -> str:
    held_at = away.meeting_times.get(absence.span.meeting or "")
    period = span(words, away.terms.time_zone, held_at, absence.span.begins_at, absence.span.ends_at)
    if absence.is_waiting:
        return period
    if not absence.deputies:
        return words.say("naming-absence-uncovered", period=period)
    names = words.listing(own(away.names.get(deputy, ""), MAX_NAME) for deputy in absence.deputies)
    return words.say("naming-absence-covered", period=period, who=names)


def _offer_to_come(away: AwayBrief, words: Words) -> list[Block]:
    come = button("meeting.come", words.say("button-will-come"), away.chosen.id)
    return [actions("come", come)] if away.can_come else []


def _list_covers(away: AwayBrief) -> list[str]:
    covers = [DEPUTY, PROXY] if away.holders else [DEPUTY]
    covers += [STAND_IN] if away.vote_stand_ins else []
    return [*(cover for cover in covers if cover not in away.obstacles), NO_ONE]


def _is_chair_covering(away: AwayBrief, cover: str) -> bool:
    """Return whether the Chair is arranging cover, and so has no need to send views to the Chair."""
    return bool(away.stand_ins) or (away.terms.chair in away.seats and cover != NO_ONE)


def _ask_committee(away: AwayBrief, words: Words, action: str = CHANGE) -> Block:
    if len(away.committees) <= 1:
        return context(words.called(own(away.body.name, MAX_NAME)))
    choices = [(body_id, words.called(own(name, MAX_NAME))) for body_id, name in away.committees]
    field = question("committee", "away-committee", words, action=action)
    return form.chosen(field, choices, entered=away.body.id, at_once=True)


def _ask_absence(away: AwayBrief, words: Words) -> Block:
    choices = [(absence.target, *_describe_absence(absence, away.terms.time_zone, words)) for absence in away.absences]
    field = question("miss", "away-miss", words, action=CHANGE)
    return {**form.picked(field, choices, entered=away.chosen.target), "dispatch_action": True}


def _describe_absence(absence: Absence, zone: str, words: Words) -> tuple[str, str]:
    if absence.kind == VOTE:
        closes = words.say("away-vote.closes", moment=words.deadline(absence.at, zone)) if absence.at else ""
        label = words.say("away-vote", title=own(absence.title, MAX_TITLE))
        return label, words.say("away-vote.cast") if absence.is_settled else closes
    if absence.at is None:
        return words.say("away-period"), words.say("away-period.gloss")
    label = words.say("away-meeting", day=words.due(absence.at, zone))
    return label, words.say("away-meeting.sent" if absence.is_settled else "away-meeting.gloss")


def _describe_vote_cover(away: AwayBrief, words: Words) -> list[Block]:
    lines = [describe_cover(cover, away.terms, away.names, words) for cover in away.vote_cover]
    return [section(*lines)] if lines else []


def _ask_dates(away: AwayBrief, cover: str, words: Words, entered: Mapping[str, str]) -> list[Block]:
    if away.chosen.kind != PERIOD:
        return []
    hint = words.say("away-to.standing" if cover != PROXY else "away-to.hint", **body_words(away.terms))
    last = Field(name="last", label=words.say("away-to"), hint=hint, optional=cover != PROXY, action=UNTIL_BACK)
    first = question("first", "away-from", words, optional=True)
    return [form.day(field, entered=entered.get(field.name, "")) for field in (first, last)]


def _ask_cover(away: AwayBrief, covers: list[str], chosen: str, words: Words) -> list[Block]:
    if covers == [NO_ONE]:
        return []
    glosses = {cover: words.say(f"away-cover-{cover}.gloss") for cover in (DEPUTY, PROXY, STAND_IN)}
    if are_deputies_voteless(away.terms):
        glosses[DEPUTY] = words.say("away-cover-deputy.no-vote")
    own_words = body_words(away.terms)
    if DEPUTY in covers and away.named_deputy is None and away.chosen.kind != VOTE:
        glosses[NO_ONE] = words.say("away-cover-none.until-named", **own_words)
    choices = [(cover, words.say(f"away-cover-{cover}", **own_words), glosses.get(cover, "")) for cover in covers]
    field = question("cover", "away-cover", words, action=CHANGE)
    return [{**form.picked(field, choices, entered=chosen), "dispatch_action": True}]


def _explain_missing_cover(away: AwayBrief, wanted: str, words: Words) -> list[Block]:
    """Explain why the person cannot have the cover that they asked for, or a deputy whom the rules normally allow."""
    if away.chosen.kind == VOTE and away.chosen.is_settled:
        return []
    finding = away.obstacles.get(wanted)
    if finding is None and wanted == PROXY and not away.holders:
        return [context(words.say("away-no-holder"))]
    if finding is None and away.seats and away.chosen.kind == MEETING and away.terms.alternates is not None:
        finding = away.obstacles.get(DEPUTY)
    if finding is not None and finding.code == "proxy-must-be-instructed":
        return [context(words.say("away-no-open-proxy", cited=words.cited(finding.clause)))]
    return [context(words.why(finding, away.terms))] if finding else []


def _ask_role(away: AwayBrief, cover: str, words: Words) -> list[Block]:
    if len(away.seats) <= 1 or cover == NO_ONE:
        return []
    roles = [(seat, words.called(title_of(away.terms, seat))) for seat in away.seats]
    return [form.chosen(question("seat", "away-role", words), roles, entered=away.seats[0])]


def _ask_deputy(away: AwayBrief, words: Words, entered: Mapping[str, str]) -> list[Block]:
    """Render the deputy fields. Slack keeps a selection by action ID, so each committee has its own ID."""
    field = question("person", "away-deputy", words, action=f"person.{away.body.id}", own=body_words(away.terms))
    called = next((cover for cover in away.cover if cover.called_for), None)
    named = called or away.named_deputy
    preset = entered.get("person") or (named.person if named else away.last_deputy)
    authority = named.authority if named and named.person == preset else None
    answer = next((answer for answer, value in fields.AUTHORITY.items() if value is authority), "")
    blocks = [*ask_for_person(field, words, entered, preset=preset), *fields.authority(away.terms, words, answer)]
    if away.deputy_count and away.chosen.kind == PERIOD:
        places = [(str(place), words.say("away-order.at", place=place)) for place in range(1, away.deputy_count + 1)]
        order = question("place", "away-order", words, own=body_words(away.terms))
        blocks.append(form.chosen(order, [("0", words.say("away-order.last")), *places], entered="0"))
    return blocks


def _ask_proxy(away: AwayBrief, words: Words, entered: Mapping[str, str]) -> list[Block]:
    rule = away.terms.proxies
    hint = "" if rule is None or rule.counts_as_present else words.say("away-proxy.no-quorum")
    holders = [(holder.person, fields.carrier(holder.name, holder.seat, words)) for holder in away.holders]
    wanted = entered.get("holder") or (away.proxy.mandate.person if away.proxy else "")
    is_unheld = away.proxy is not None and not away.has_holder
    field = Field(name="holder", label=words.say("away-proxy"), hint=hint, optional=is_unheld)
    blocks = [form.one_of(field, holders, entered=wanted)]
    if wanted and wanted not in dict(holders):
        reason = away.unavailable.get(wanted, "no-vote")
        why = words.say(f"away-holder-{reason}") if isinstance(reason, str) else words.why(reason, away.terms)
        lead = words.say("away-holder-unavailable", who=person(wanted))
        blocks.append(context(f"{lead} {why}"))
    if away.chosen.kind == VOTE or (rule is not None and rule.must_be_instructed):
        preset = entered.get("instruction") or (away.proxy and away.proxy.mandate.instruction) or ""
        blocks.append(fields.instruction(rule, words, preset))
    return [*blocks, *_ask_item_votes(away, words, entered)] if away.chosen.kind == MEETING else blocks


def _ask_item_votes(away: AwayBrief, words: Words, entered: Mapping[str, str]) -> list[Block]:
    """Ask for a vote on each item. A typed choice is preset only if there is one item that it can mean."""
    if not away.votable:
        return [context(words.say("proxy-votes-too-late" if away.votable is None else "proxy-votes-no-agenda"))]
    has_default = away.terms.proxies is not None and away.terms.proxies.must_be_instructed
    typed = "" if has_default else entered.get("instruction", "")
    given = away.proxy.answers if away.proxy else {}
    answers = {entry.item.id: given.get(entry.item.id, "") for entry in away.votable}
    intro = words.say("proxy-votes-intro")
    if read_choice(typed) and len(answers) == 1:
        answers = dict.fromkeys(answers, typed)
    elif read_choice(typed):
        answers = {item: answer for item, answer in answers.items() if answer}
        intro = words.say("proxy-votes-typed", choice=words.say(f"choice-{typed}"))
    blank = words.say("proxy-votes-as-above" if has_default else "proxy-votes-free")
    others = {NO_VOTE: words.say("proxy-votes-none"), BLANK: blank}
    inherited = {*given, *(entry.item.id for entry in away.votable)}
    fields = ask_votes(
        away.votable, answers, others, away.chosen.id, words, numbers=away.item_numbers, inherited=inherited
    )
    return [context(intro), *fields]


def _ask_chair(away: AwayBrief, words: Words) -> list[Block]:
    field = question("chair", "away-chair", words, optional=True, own=body_words(away.terms))
    return [form.one_of(field, away.stand_ins)] if away.stand_ins else []


def _ask_views(away: AwayBrief, cover: str, words: Words) -> list[Block]:
    if not away.can_share_views:
        return []
    is_vote = away.chosen.kind == VOTE
    field = Field(
        name="words",
        label=words.say("away-views.own" if away.terms.chair in away.seats else "away-views", **body_words(away.terms)),
        hint=words.say("away-views.vote" if is_vote else "away-views.meeting"),
        optional=not is_vote or cover != NO_ONE,
    )
    blocks = [form.typed(field, lines=True, most=VOTE_VIEWS_LIMIT if is_vote else MEETING_VIEWS_LIMIT)]
    if items := [(entry.item.id, menu_title(entry, away.item_numbers, words)) for entry in away.items]:
        blocks.append(form.chosen(question("item", "away-item", words, optional=True), items))
    return blocks


def describe_uncovered_period(outcome: AbsenceRecorded, words: Words) -> list[str]:
    """Confirm the dates of an absence without cover."""
    if not outcome.is_period or outcome.asked:
        return []
    period = span(words, outcome.zone, None, outcome.begins_at, outcome.ends_at)
    return [words.say("absence-done"), period, words.say("absence-uncovered")]


def render_confirmation(outcome: AbsenceRecorded, words: Words) -> Message:
    """Say what was recorded, if no direct message does. It never repeats a proxy's instruction.

    This message cannot be updated, so Cancel request is on the member's direct message instead.
    """
    lines = []
    if outcome.proxy_votes == 0 and not outcome.asked:
        lines.append(words.say("proxy-votes-all-free"))
    if outcome.asked:
        name, first = name_both_ways(outcome.asked, outcome.asked_name)
        key = "away-covered" if outcome.is_covered else "away-requested"
        lines.append(words.say(key, who=name))
        lines += [] if outcome.is_covered else [words.say("away-not-covered", first=first)]
        lines += [words.say("away-standing")] if outcome.is_standing else []
        lines += [words.say("away-signatory", first=first)] if outcome.is_signatory else []
    if outcome.apologies:
        days = words.listing(words.due(held_at, outcome.zone) for held_at in outcome.apologies)
        lines.append(words.say("away-apologies-sent", days=days))
    lines += [words.say("absent-cover-remains")] if outcome.keeps_cover else []
    if outcome.chair:
        lines.append(words.say("away-chair-named", who=name_both_ways(outcome.chair, outcome.chair_name)[0]))
    lines += [words.say("stand-in-done", who=person(outcome.stand_in))] if outcome.stand_in else []
    lines += [words.say("away-views-sent")] if outcome.shared_views else []
    lines = [*describe_uncovered_period(outcome, words), *lines] or [words.say("away-nothing-to-miss")]
    lines += [words.say("away-givers-warned")] if outcome.has_warned_givers else []
    lines[0] = strong(lines[0])
    return message(lines, [section(*lines)])


def render_absence_form(brief: ActingBrief, words: Words, typed: TypedCover | None = None) -> Block:
    typed = typed or TypedCover()
    blocks = [
        form.one_of(question("member", "absence-member", words), brief.members, entered=typed.person),
        form.day(question("first", "away-from", words, optional=True), entered=typed.first),
        form.day(question("last", "absence-to", words, optional=True), entered=typed.last),
    ]
    return _render_form(RECORD, words.say("button-record-absence"), blocks, brief, words)


def render_ending_form(brief: ActingBrief, words: Words) -> Block:
    field, choices = question("cover", "ending-cover", words), [_describe(line, brief, words) for line in brief.endable]
    if len(choices) <= MAX_RADIO_BUTTONS:
        block = form.picked(field, choices)
    else:
        block = form.chosen(field, [(value, f"{who} · {scope.rpartition(', ')[2]}") for value, who, scope in choices])
    return _render_form(END_COVER, words.say("button-mandate-end"), [block], brief, words)


def _render_form(callback_id: str, title: str, fields: list[Block], brief: ActingBrief, words: Words) -> Block:
    reason = form.typed(question("reason", "officer-reason", words), lines=True, most=REASON_LIMIT)
    blocks = [context(words.called(own(brief.body.name, MAX_COMMITTEE))), *fields, reason]
    return form.modal(callback_id, title, blocks, submit=title, close=words.say("close-form"), about=brief.body.id)


def _describe(line: MandateLine | VoteCoverLine, brief: ActingBrief, words: Words) -> tuple[str, str, str]:
    if isinstance(line, VoteCoverLine):
        value, people, scope = line.id, (line.person, line.member), words.say("away-vote", title=line.ref)
    else:
        value, people = line.mandate.id, (line.mandate.person, line.mandate.given_by)
        name = own(brief.names.get(line.mandate.given_by, ""), MAX_OPTION_NAME)
        scope = describe_scope(line.mandate, line.held_at, brief.terms.time_zone, words, name)
    who, member = (own(brief.names.get(ident, ident), MAX_OPTION_NAME) for ident in people)
    return value, words.say("ending-cover.option", who=who, member=member), scope


def render_absence_confirmation(outcome: AbsenceRecorded, words: Words) -> Message:
    lines = [words.say("absence-done"), _describe_deputy(person(outcome.asked) if outcome.asked else "", words)]
    if outcome.asked and not outcome.is_covered:
        lines[1] = words.say("away-requested", who=person(outcome.asked))
    lines += describe_left_out(outcome.left_out, outcome.zone, words)
    if outcome.apologies:
        days = words.listing(words.due(held_at, outcome.zone) for held_at in outcome.apologies)
        lines.append(words.say("away-apologies-sent", days=days))
    lines += [words.say("away-givers-warned")] if outcome.has_warned_givers else []
    if outcome.needs_deputy:
        lines.append(words.say("deputy-can-be-proposed"))
        return message(lines, [section(*lines), actions("cover", render_ask_button(outcome.needs_deputy, words))])
    return note(lines)


def _describe_deputy(who: str, words: Words) -> str:
    return words.say("absence-covered", who=who) if who else words.say("absence-uncovered")


def _describe_cover(data: Data, words: Words) -> str:
    who = _read_names(data)["who"]
    if data.get("person") and data.get("is_covered") is False:
        return words.say("away-requested", who=who)
    return _describe_deputy(who if data.get("mandate") or data.get("is_covered") else "", words)


@renders("absence-recorded")
def absence_recorded(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Confirm a member's own absence, or tell them or a second officer that an officer has recorded it."""
    begins, ends = (
        datetime.fromisoformat(at) if (at := text_of(data, key)) else None for key in ("begins_at", "ends_at")
    )
    mandate, zone = text_of(data, "mandate"), text_of(data, "zone") or HOME_ZONE
    notes = [
        span(words, zone, None, begins, ends),
        *([] if data.get("has_other_deputy") else [_describe_cover(data, words)]),
        *describe_left_out(map(datetime.fromisoformat, text_of(data, "left_out").split()), zone, words),
        *describe_apologies(data, words),
    ]
    if data.get("has_ended"):
        key = "absence-left" if data.get("has_left") else "absence-cover-ended" if mandate else "absence-ended"
        ended = words.say("absence-passed" if data.get("has_passed") else key)
        return _render_report("absence-recorded", data, words, [notes[0], ended], None)
    body, report, meetings = (text_of(data, key) for key in ("body_id", "report", "meetings"))
    absence = mandate or (identify_absence(body, report, meetings) if body and report else "")
    return _render_report("absence-recorded", data, words, notes, back_button(absence, words) if absence else None)


@renders("absence-ended")
def absence_ended(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the officer who recorded an absence, or someone whose proxy the member holds, that it is over."""
    lead = words.say("absence-over", member=_read_names(data)["member"])
    committee = own(text_of(data, "body"), MAX_COMMITTEE)
    return message([lead, committee], [section(strong(lead), committee)])


@renders("cover-ended-by-officer")
def cover_ended(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell a member, or a second officer, that an officer has ended the member's cover."""
    again = button("away.open", words.say("button-arrange-cover"), text_of(data, "body_id") or "any")
    return _render_report("officer-ended", data, words, [words.say("mandate-votes-count")], again)


def _render_report(key: str, data: Data, words: Words, notes: list[str], for_member: Block | None) -> Message:
    """Render what an officer did. The reason may be personal, so it is left out of notifications and emails."""
    is_member = text_of(data, "to") == text_of(data, "given_by")
    lead = words.say(f"{key}.own" if is_member else key, **_read_names(data))
    if data.get("is_self_reported"):
        lead = words.say("absence-done")
    notes, reason = (
        [own(text_of(data, "body"), MAX_COMMITTEE), *notes],
        own_lines(text_of(data, "reason"), REASON_LIMIT),
    )
    blocks = [section(strong(lead), *notes), *([rich(quote(reason))] if reason else [])]
    return message([lead, *notes], [*blocks, *([actions("cover", for_member)] if is_member and for_member else [])])


def _read_names(data: Data) -> dict[str, str]:
    keys = {"who": ("person", "name"), "member": ("given_by", "member"), "by": ("by", "officer")}
    return {fact: name_both_ways(text_of(data, ident), text_of(data, name))[0] for fact, (ident, name) in keys.items()}
