"""The original layout of the minutes, kept for minutes that were approved in it. Do not change its output."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.documents.model import Bullets, Heading, Para, Run, Table
from bot.documents.model.paper import Paper, Part, Runs
from bot.rules.facts.findings import OPEN_QUESTIONS, Finding
from bot.rules.terms.parts import Terms
from bot.services.briefs.items import ItemBrief, PutBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.visibility import WITHHELD
from bot.services.results.disputes import Dispute
from bot.text import Words, body_words, holder_of, own, person
from bot.text.naming import numbered_title_of
from bot.views.decisions.funding import add_status, describe_left
from bot.views.decisions.interests import interests
from bot.views.decisions.result import told_once
from bot.views.decisions.spending_flags import all_said
from bot.views.decisions.status import denied, describe_successor
from bot.views.decisions.tallies import (
    TIES,
    agreed_there,
    ballots,
    explain_tie,
    ratified_how,
    with_needed,
    word_tie_reason,
)
from bot.views.decisions.wording import who_was
from bot.views.meetings.forms import supporters
from bot.views.meetings.items import declared_on, describe_chair, name_non_members, own_title, state_of_item
from bot.views.meetings.papers import papers_lines
from bot.views.meetings.quorum import doubts, quorum_line
from bot.views.papers.codes import describe_way_out, ended_as, in_few_words
from bot.views.papers.layout import (
    also_here,
    as_of,
    by_name,
    corrections,
    held,
    labelled,
    paper_of,
    put_right,
    runs,
    typed,
)
from bot.views.papers.minute_summaries import list_outcomes
from storage.facts import ActionPoint, Decision, Presence

REASON = 500
SPACE = Run(words=" ")
PLACES = {"there": "present", "discussed": "items"}
"""The names that a letterhead template uses for these sections."""

TITLE, LOOKED_AT = 150, 500
_NAMING_FACTS = ("group", "group_classes", "blocked_by", "missing", "lacking")


def who_was_there(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the table of members' attendance, and a line that lists the other attendees."""
    heads = tuple(words.say(f"column-{name}") for name in ("member", "seat", "attendance"))
    noted = {presence.seat: presence for presence in brief.presences if presence.seat}
    rows = tuple(_make_row(seat.id, noted.get(seat.id), brief, words) for seat in brief.terms.seats)
    table = Table(about=words.say("paper-there-about"), columns=heads, widths=(24, 42, 34), rows=rows)
    others = _list_attendees(brief, words)
    label = words.say("paper-attending")
    return [table, *([Para(runs=labelled(label, f"{words.listing(others)}.", words))] if others else [])]


def _make_row(seat: str, noted: Presence | None, brief: MeetingBrief, words: Words) -> tuple[Runs, ...]:
    holder, title = brief.holders.get(seat), numbered_title_of(brief.terms, seat)
    name = person(holder) if holder else words.say("paper-vacant")
    return (
        runs(name, words),
        runs(words.called(title), words),
        runs(_describe_attendance(seat, noted, brief, words), words),
    )


def _describe_attendance(seat: str, noted: Presence | None, brief: MeetingBrief, words: Words) -> str:
    """Describe a seat's attendance, with the item at which its member arrived late or left early."""
    if brief.holders.get(seat) is None and noted is None:
        return words.say("paper-was-vacant")
    state = noted.state.value if noted is not None else "expected"
    if noted is not None and state == "acting":
        text = words.say("paper-was-acting", who=person(noted.person), **body_words(brief.terms))
    elif state == "apologies":
        text = words.say("column-apologies")
    elif state in ("present", "attending", "left"):
        text = words.say("paper-was-chair" if seat == brief.sitting.presiding else "attendance-present")
        if (since := brief.minuted.came.get(seat)) is not None:
            text = words.say("paper-was-from", number=since)
    else:
        return words.say("attendance-absent")
    return f"{text}. {_describe_departure(noted, brief, words)}" if noted is not None and state == "left" else text


def _describe_departure(noted: Presence, brief: MeetingBrief, words: Words) -> str:
    after, time = brief.minuted.left.get(noted.seat, 0), words.time(noted.at, brief.meeting.zone)
    key = "paper-was-left" if after else "paper-was-left-first"
    return words.say(key, time=time, **({"number": after} if after else {}))


def _list_attendees(brief: MeetingBrief, words: Words) -> list[str]:
    """List the attendees who are not members, each with their role or the item that they came for."""
    seats = brief.terms.seat_by_id
    attendees = [
        presence
        for presence in brief.presences
        if presence.seat not in seats and presence.state in ("attending", "present", "left")
    ]
    numbers = {item.item.id: number for number, item in enumerate(taken(brief), 1)}
    names = []
    for presence in attendees:
        if presence.seat:
            names.append(
                words.say("seat-of", person=person(presence.person), seat=numbered_title_of(brief.terms, presence.seat))
            )
            continue
        items = [numbers[item.item.id] for item in taken(brief) if presence.person in item.invited]
        who = person(presence.person)
        names.append(words.say("paper-attending-item", who=who, number=items[0]) if len(items) == 1 else who)
    return names


def taken(brief: MeetingBrief) -> list[ItemBrief]:
    """Return the items on the agenda, excluding those that are only proposed. These get item numbers."""
    return [entry for entry in brief.items if entry.item.state != "proposed"]


def minutes(brief: MeetingBrief, words: Words) -> Paper:
    """Build the minutes in the original layout: summary, attendance, items, actions, money and approval."""
    words = words.in_currency(brief.terms.currency)
    words = by_name(brief, words)
    if brief.sitting.state == "stood-down":
        return paper_of(
            brief, "minutes", words.say("paper-status-stood-down"), _build_cancellation(brief, words), words
        )
    parts = [*_build_opening(brief, words), *_build_section("short", _summarise(brief, words), words)]
    parts += _build_section("there", [*who_was_there(brief, words), *_list_attendance_notes(brief, words)], words)
    parts += [*_build_section("discussed", views_shared(brief, words), words), *_build_items(brief, words)]
    parts += _build_section("actions", actions(brief, words), words)
    if brief.sitting.financial_log is not None or brief.money:
        parts += _build_section("money", money(brief, words), words)
    if bullets := tuple(runs(line, words) for line in corrections(brief, words)):
        parts += _build_section("corrections", [Bullets(items=bullets)], words)
    parts += [
        *_build_section("next", [Para(runs=runs(_describe_next(brief, words), words))], words),
        *_build_approval(brief, words),
    ]
    return paper_of(brief, "minutes", status(brief, words), parts, words)


def status(brief: MeetingBrief, words: Words) -> str:
    """Return the status line of the minutes: not yet sent, draft, corrected draft or approved."""
    sitting, zone = brief.sitting, brief.meeting.zone
    since = sitting.minutes_approved_at if sitting.minutes == "approved" else sitting.minutes_sent_at
    if since is None:
        return words.say("paper-status-none")
    accepted = put_right(brief)
    if sitting.minutes == "draft" and accepted:
        facts = {"number": len(accepted) + 1, "count": len(accepted), "day": words.date(accepted[-1].at, zone)}
        return words.say("paper-status-corrected", **facts)
    return words.say(f"paper-status-{sitting.minutes}", day=words.date(since, zone))


def _build_opening(brief: MeetingBrief, words: Words) -> list[Part]:
    lead: Runs = also_here(words)
    if brief.sitting.minutes != "approved":
        lead = (*runs(words.say("paper-until-approved", model="other"), words), SPACE, *lead)
    parts: list[Part] = [Para(runs=lead, look="lead"), *held(brief, words)]
    chair = next(
        (presence for presence in brief.presences if presence.seat and presence.seat == brief.sitting.presiding), None
    )
    who = person(chair.person) if chair is not None else words.say("nobody")
    parts.append(Para(runs=labelled(words.say("paper-chair"), who, words)))
    quorum = quorum_line(brief, brief.quorum, words, over=True)
    return [*parts, Para(runs=labelled(words.say("paper-quorum"), quorum, words))]


def _summarise(brief: MeetingBrief, words: Words) -> list[Part]:
    lines = list_outcomes(enumerate(taken(brief), 1), len(brief.actions), words)
    return [Bullets(items=lines) if lines else Para(runs=runs(words.say("paper-short-none"), words))]


def _build_section(name: str, parts: list[Part], words: Words) -> list[Part]:
    section = PLACES.get(name, name)
    return [Heading(level=1, runs=runs(words.say(f"paper-{name}"), words), section=section), *parts]


def _list_attendance_notes(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return paragraphs on attendees whose authority to deputise is unconfirmed, and on late papers."""
    return [Para(runs=runs(line, words)) for line in (*doubts(brief, words, by_role=True), *papers_lines(brief, words))]


def _build_items(brief: MeetingBrief, words: Words) -> list[Part]:
    items = taken(brief)
    if not items:
        return [Para(runs=runs(words.say("paper-no-items"), words))]
    return [part for number, entry in enumerate(items, 1) for part in _build_item(number, entry, brief, words)]


def _build_item(number: int, entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    title = words.say("item-numbered", number=number, title=own_title(entry, words))
    parts: list[Part] = [Heading(level=2, runs=runs(title, words))]
    parts += [Para(runs=runs(line, words)) for line in _introduce_item(entry, brief, words)]
    if entry.item.note:
        parts.append(Para(runs=typed(entry.item.note, words)))
    parts += _build_decisions(entry, brief, words)
    if fate := _describe_fate(entry, brief, words):
        parts.append(Para(runs=runs(fate, words, bold=True), look="decision"))
    return parts


def _introduce_item(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Return an item's introductory lines: confidentiality, amount, interests, recusals, chair and guests."""
    lines = []
    if entry.item.confidential is not None:
        lines.append(words.say("confidential-why", reason=own(entry.item.confidential, REASON)))
    if entry.item.kind == "noting" and entry.about is not None and entry.about.amount_pence:
        lines.append(amount_line(entry.about, words))
    if entry.item.kind == "declarations":
        lines += declarations(brief, words)
    elif not entry.put and (declared := declared_on(entry, brief, words)):
        lines.append(declared)
    if entry.recused:
        seats = words.listing([_name_holder(brief, seat, words) for seat in entry.recused])
        lines.append(f"{words.say('item-recused', seats=seats)}.")
    if chair := describe_chair(entry, brief, words):
        lines.append(f"{chair}.")
    if entry.invited:
        lines.append(f"{words.say('item-invited', names=words.listing([person(who) for who in entry.invited]))}.")
    return lines


def _name_holder(brief: MeetingBrief, seat: str, words: Words) -> str:
    holder = brief.holders.get(seat)
    return person(holder) if holder else words.called(seat)


def _build_decisions(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    parts = [part for put in entry.put for part in put_parts(put, brief, words)]
    parts += ratified_parts(entry, brief, words)
    if entry.answered is not None and entry.answered.meeting.id == brief.meeting.id:
        text = words.say("answer-waits-short" if entry.answered.waits else "answer-fell-short")
        parts.append(Para(runs=runs(text, words), look="decision"))
    return parts


def _describe_fate(entry: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Say whether an item was deferred, referred or not reached, or whether its minutes were approved.

    An item whose motion was put but not decided counts as deferred.
    """
    state = entry.item.state.value
    closed = brief.sitting.state == "closed"
    if entry.minutes_of is not None and closed:
        return words.say("minutes-item-approved" if entry.minutes_approved else "minutes-item-not-approved")
    if state == "not-taken":
        return words.say("item-was", state=state_of_item(entry.item, brief, words))
    if state in ("deferred", "referred"):
        return words.say(f"item-became-{state}")
    if state != "accepted" or not closed or entry.decided:
        return ""
    return words.say("item-became-deferred" if entry.put else "item-became-not-taken")


def _describe_next(brief: MeetingBrief, words: Words) -> str:
    ahead = brief.minuted.next
    return words.moment(ahead.held_at, ahead.zone) if ahead is not None else words.say("paper-next-none")


def _build_approval(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the approval section: the date of approval, or signature lines until then."""
    approved = brief.sitting.minutes_approved_at
    if approved is not None:
        text = words.say("paper-approved-on", day=words.date(approved, brief.meeting.zone))
        return _build_section("approval", [Para(runs=runs(text, words))], words)
    lines = (words.say("paper-sign-meeting"), words.say("paper-sign-chair"))
    return _build_section("approval", [Para(runs=runs(line, words), look="signature") for line in lines], words)


def _build_cancellation(brief: MeetingBrief, words: Words) -> list[Part]:
    return [
        Para(runs=runs(words.say("paper-stood-down"), words)),
        Para(runs=typed(brief.sitting.reason, words), look="note"),
    ]


def declarations(brief: MeetingBrief, words: Words) -> list[str]:
    """List the interests declared on each item, then who had none to declare and who did not answer."""
    lines = [
        words.say("declared-at-item", item=own_title(entry, words), declared=declared)
        for entry in brief.items
        if (declared := declared_on(entry, brief, words))
    ]
    for key, seats in (("nothing-declared", brief.around.nothing), ("unanswered", brief.around.unanswered)):
        if seats:
            who = words.listing([holder_of(brief.terms, seat, words) for seat in seats])
            lines.append(f"{words.say(key, seats=who)}.")
    return lines


def views_shared(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return paragraphs with the views that absent members sent in, once the meeting has closed."""
    if brief.sitting.state != "closed":
        return []
    items = {entry.item.id: entry for entry in brief.items}
    parts: list[Part] = []
    for view in brief.around.views:
        about = items.get(view.item)
        if (view.item and about is None) or (about is not None and about.item.title == WITHHELD):
            continue
        on = words.say("view-on-all") if about is None else own_title(about, words)
        facts = {"who": person(view.person), "seat": numbered_title_of(brief.terms, view.seat), "item": on}
        parts.append(Para(runs=runs(words.say("view-minuted", **facts), words)))
        parts.append(Para(runs=typed(view.words, words), look="note"))
    return parts


def _keep_announced_figures(put: PutBrief) -> PutBrief:
    """These minutes were approved with any deputy who was not decisive still counted, whatever the member said."""
    announced = put.decision.outcome
    if put.outcome is None or announced is None or put.decision.hold or announced.waiting_for & OPEN_QUESTIONS:
        return put
    has_deputy = any(finding.code == "alternates-unconfirmed" for finding in announced.findings)
    return replace(put, outcome=announced) if has_deputy else put


def put_parts(put: PutBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the paragraphs that minute a motion: its result, votes, cost and declared interests."""
    put = _keep_announced_figures(put)
    later = _is_after_approval(put.disputed_at, brief)
    dispute = None if later else put.dispute
    if put.outcome is None:
        result = words.say("result-withdrawn") if not put.is_open else words.say("paper-vote-open")
    else:
        result = ended_as(put.outcome, dispute, words)
    lines = [
        describe_way_out(dispute, words),
        _describe_votes(put, dispute, brief.terms, words),
        *_list_findings(put, brief.terms, words),
    ]
    lines = [supporters(put, brief, words), *lines, amount_line(put.decision, words)]
    if put.looked_at:
        lines.append(words.say("minutes-looked-at", said=own(put.looked_at, LOOKED_AT)))
    if on_money := all_said(put.money, brief.terms, put.decision.decision_class, words):
        lines.append(f"{words.say('money-back-label')} {on_money}")
    others = name_non_members(put.conflicts, brief)
    if declared := interests(put.conflicts, put.nominations, brief.terms, words, put.decision.closed_at, others=others):
        lines.append(f"{words.say('declared-label')} {words.listing(declared)}.")
    parts = _build_decision(result, put.decision, lines, words)
    if later and put.outcome is not None:
        now = f"{ended_as(put.outcome, put.dispute, words)} {describe_way_out(put.dispute, words)}".strip()
        parts.append(Para(runs=runs(words.say("minutes-since", said=now), words)))
    return parts


def ratified_parts(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the paragraphs that minute the ratification of an earlier decision, if it has been answered."""
    answer, about, terms = one.answer, one.about, brief.terms
    if answer is None or about is None:
        return []
    lines = [ratified_how(answer, terms, words, is_first_layout=True)]
    if answer.note:
        lines.append(words.say("ratified-note", note=own(answer.note, LOOKED_AT)))
    if answer.vote is not None and answer.vote.recused:
        seats = words.listing(holder_of(terms, seat, words) for seat in answer.vote.recused)
        lines.append(f"{words.say('item-recused', seats=seats)}.")
    since = ""
    fell = one.dispute is not None and one.dispute.fallen == answer.meeting
    if one.dispute is not None and (fell or not one.dispute.stands):
        way = describe_way_out(one.dispute, words)
        disputed = denied(one.dispute, terms, words) if fell else words.say("minutes-disputed", way=way)
        disputed = describe_successor(one.dispute, words) if one.dispute.overtaken and not fell else disputed
        later = _is_after_approval(one.disputed_at, brief)
        since = words.say("minutes-since", said=disputed) if later else ""
        lines += [] if later else [disputed]
    lines.append(amount_line(about, words))
    result = words.say("paper-ratified" if answer.ratified else "ended-not-ratified")
    return [*_build_decision(result, about, lines, words), *([Para(runs=runs(since, words))] if since else [])]


def _build_decision(result: str, decision: Decision, lines: list[str], words: Words) -> list[Part]:
    """Return a paragraph with a decision's result, title, details and reference, followed by its text."""
    title = own(words.called(decision.stored_title), TITLE)
    sentences = [
        f"{title}.",
        *lines,
        who_was(decision.consulted, words),
        words.say("paper-reference", ref=decision.ref),
    ]
    lead = Run(words=f"{words.say('paper-result', result=result)} ", bold=True)
    parts: list[Part] = [Para(runs=(lead, *runs(" ".join(filter(None, sentences)), words)), look="decision")]
    if decision.text.strip():
        parts += [
            Para(runs=runs(words.say("minutes-decided-on"), words)),
            Para(runs=typed(decision.text, words), look="note"),
        ]
    return parts


def _is_after_approval(disputed_at: datetime | None, brief: MeetingBrief) -> bool:
    """Return whether a dispute arose after the minutes were approved, and so must be shown separately."""
    approved = brief.sitting.minutes_approved_at
    return approved is not None and disputed_at is not None and disputed_at > approved


def amount_line(decision: Decision, words: Words) -> str:
    """Return a sentence that gives a decision's cost, or "" if it has none."""
    pence = decision.amount_pence
    return words.say("minutes-amount", amount=words.money(pence)) if pence else ""


def _describe_votes(put: PutBrief, dispute: Dispute | None, terms: Terms, words: Words) -> str:
    outcome = put.outcome
    if outcome is None or outcome.present is None:
        return ""
    if put.agreed:
        return agreed_there(outcome, dispute, terms, words)
    return with_needed(ballots(outcome, words), outcome, words)


def _list_findings(put: PutBrief, terms: Terms, words: Words) -> list[str]:
    """Return the decision's own quorum, what settled a tie, and who was missing or defeated the motion."""
    findings = told_once(explain_tie(terms, put.outcome, with_any_equal_vote=True)) if put.outcome is not None else ()
    codes = ("quorum-heads", "casting-vote", *TIES)
    minuted = (finding for finding in findings if finding.code in codes or _names_the_cause(finding))
    lines = ((finding, words.finding(finding, terms)) for finding in minuted)
    return [word_tie_reason(finding, line, words) or line for finding, line in lines]


def _names_the_cause(finding: Finding) -> bool:
    """Return whether a finding names the group, partner or member that was missing or that defeated the motion."""
    return finding.met is False and any(finding.facts.get(name) for name in _NAMING_FACTS)


def actions(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the table of this meeting's actions, followed by those still open from earlier meetings."""
    current = sorted(brief.actions, key=lambda action: (action.entered_at, action.id))
    rows = tuple(_make_action_row(action, brief, words) for action in (*current, *brief.minuted.earlier))
    if not rows:
        return [Para(runs=runs(words.say("paper-actions-none"), words))]
    heads = tuple(words.say(f"column-{name}") for name in ("number", "action", "owner", "due-by", "status"))
    return [Table(about=words.say("paper-actions-about"), columns=heads, widths=(9, 41, 20, 17, 13), rows=rows)]


def _make_action_row(action: ActionPoint, brief: MeetingBrief, words: Words) -> tuple[Runs, ...]:
    due = words.short_day(date.fromisoformat(action.due)) if action.due else ""
    task = typed(action.words, words)
    if action.position:
        task = (*task, *runs(f" {words.say('action-kept')}", words))
    if action.earlier:
        task = (*task, *runs(f" ({words.say('status-before')})", words))
    number = brief.minuted.numbers.get(action.id, "")
    return (
        runs(number, words),
        task,
        runs(person(action.owner) if action.owner else "", words),
        runs(due, words),
        runs(_describe_action_status(action, brief, words), words),
    )


def _describe_action_status(action: ActionPoint, brief: MeetingBrief, words: Words) -> str:
    """Return an action's status as of the document's date, so that rendering it later gives the same text."""
    at = as_of(brief)
    if action.done_at is not None and action.done_at <= at:
        return words.say("digest-became-done")
    late = bool(action.due) and action.due < at.astimezone(ZoneInfo(brief.terms.time_zone)).date().isoformat()
    return words.say("due-late" if late else "status-open")


def money(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return the financial section: spending decisions, remaining budgets and any note added at the close."""
    rows = tuple(_make_money_row(about, how, words) for about, how in _list_spending(brief, words))
    parts: list[Part] = []
    if rows:
        heads = tuple(words.say(f"column-{name}") for name in ("reference", "decision", "amount", "result"))
        about = words.say("paper-money-about")
        parts.append(Table(about=about, columns=heads, widths=(20, 38, 14, 28), rows=rows, figures=(2,)))
    else:
        parts.append(Para(runs=runs(words.say("paper-money-none"), words)))
    parts += [Para(runs=runs(describe_left(budget, words), words)) for budget in brief.budgets]
    if brief.sitting.financial_log:
        parts.append(Para(runs=runs(words.say("paper-money-added"), words)))
        parts.append(Para(runs=typed(brief.sitting.financial_log, words), look="note"))
    return parts


def _list_spending(brief: MeetingBrief, words: Words) -> Iterator[tuple[Decision, str]]:
    for put in brief.money:
        dispute = None if _is_after_approval(put.disputed_at, brief) else put.dispute
        result = in_few_words(put.outcome, dispute, words) if put.outcome is not None else ""
        yield put.decision, add_status(result, put.spending, words)
    for entry in brief.items:
        about, how = entry.about, _describe_prior_result(entry, words)
        if about is not None and how and about.names_spending:
            yield about, add_status(how, entry.spending, words)


def _describe_prior_result(entry: ItemBrief, words: Words) -> str:
    """Return the financial log's result for a decision taken before the meeting, or "" if not dealt with."""
    if entry.item.kind == "noting":
        return words.say("how-alone") if entry.item.state in ("accepted", "done") else ""
    if entry.answer is None:
        return ""
    return words.say("paper-ratified" if entry.answer.ratified else "ended-not-ratified")


def _make_money_row(about: Decision, how: str, words: Words) -> tuple[Runs, ...]:
    pence = about.amount_pence
    amount = words.money(pence) if pence else words.say("paper-money-unnamed")
    title = own(words.called(about.stored_title), TITLE)
    return (runs(about.ref, words), runs(title, words), runs(amount, words), runs(how, words))
