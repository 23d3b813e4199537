"""The first layout of the minutes, kept for those that were approved before the present one. Do not change it."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.papers import Bullets, Heading, Para, Run, Table
from bot.services.common.visibility import WITHHELD
from bot.text import holder_of, own, person, title_of
from bot.views.decisions.conflicts import interests
from bot.views.decisions.consulted import who_was
from bot.views.decisions.funding import add_status, left_of
from bot.views.decisions.hindrances import denied, ended_as, in_few_words, way_out
from bot.views.decisions.money import all_said
from bot.views.decisions.result import told_once
from bot.views.decisions.tallies import agreed_there, ballots, ratified_how, with_needed
from bot.views.decisions.ties import TIES, explain_tie, word_tie_reason
from bot.views.meetings.items import declared_on, describe_chair, item_title, name_non_members, state_of_item
from bot.views.meetings.motions import supporters
from bot.views.meetings.papers import papers_lines
from bot.views.meetings.who_is_there import doubts, quorum_line
from bot.views.papers.corrected import corrections, put_right
from bot.views.papers.head import also_here, as_of, by_name, held, paper_of
from bot.views.papers.in_short import list_outcomes
from bot.views.papers.present import taken, who_was_there
from bot.views.papers.runs import labelled, runs, typed

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.papers.paper import Paper, Part, Runs
    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.items import ItemBrief, PutBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.record.disputes import Dispute
    from bot.text import Words
    from storage.facts import ActionPoint, Decision

REASON = 500
SPACE = Run(words=" ")
PLACES = {"there": "present", "discussed": "items"}
"""What a letterhead calls the places of these sections."""

TITLE, LOOKED_AT = 150, 500
_NAMING_FACTS = ("group", "group_classes", "blocked_by", "missing", "lacking")


def minutes(brief: MeetingBrief, words: Words) -> Paper:
    """Whole: what was decided first, then who was there, item by item, actions, money, the next meeting, approval."""
    words = by_name(brief, words)
    if brief.sitting.state == "stood-down":
        return paper_of(brief, "minutes", words.say("paper-status-stood-down"), _stood_down(brief, words), words)
    parts = [*_begins(brief, words), *_section("short", _summarise(brief, words), words)]
    parts += _section("there", [*who_was_there(brief, words), *_more_of_those_there(brief, words)], words)
    parts += [*_section("discussed", views_shared(brief, words), words), *_items(brief, words)]
    parts += _section("actions", actions(brief, words), words)
    if brief.sitting.financial_log is not None or brief.money:
        parts += _section("money", money(brief, words), words)
    if said := tuple(runs(one, words) for one in corrections(brief, words)):
        parts += _section("corrections", [Bullets(items=said)], words)
    parts += [*_section("next", [Para(runs=runs(_next(brief, words), words))], words), *_approval(brief, words)]
    return paper_of(brief, "minutes", status(brief, words), parts, words)


def status(brief: MeetingBrief, words: Words) -> str:
    """How final the minutes are."""
    sitting, zone = brief.sitting, brief.meeting.zone
    since = sitting.minutes_approved_at if sitting.minutes == "approved" else sitting.minutes_sent_at
    if since is None:
        return words.say("paper-status-none")
    right = put_right(brief)
    if sitting.minutes == "draft" and right:
        facts = {"number": len(right) + 1, "count": len(right), "day": words.date(right[-1].at, zone)}
        return words.say("paper-status-corrected", **facts)
    return words.say(f"paper-status-{sitting.minutes}", day=words.date(since, zone))


def _begins(brief: MeetingBrief, words: Words) -> list[Part]:
    lead: Runs = also_here(words)
    if brief.sitting.minutes != "approved":
        lead = (*runs(words.say("paper-until-approved"), words), SPACE, *lead)
    parts: list[Part] = [Para(runs=lead, look="lead"), *held(brief, words)]
    chair = next((one for one in brief.presences if one.seat and one.seat == brief.sitting.presiding), None)
    who = person(chair.person) if chair is not None else words.say("nobody")
    parts.append(Para(runs=labelled(words.say("paper-chair"), who, words)))
    quorum = quorum_line(brief, brief.quorum, words, over=True)
    return [*parts, Para(runs=labelled(words.say("paper-quorum"), quorum, words))]


def _summarise(brief: MeetingBrief, words: Words) -> list[Part]:
    lines = list_outcomes(enumerate(taken(brief), 1), len(brief.actions), words)
    return [Bullets(items=lines) if lines else Para(runs=runs(words.say("paper-short-none"), words))]


def _section(name: str, parts: list[Part], words: Words) -> list[Part]:
    section = PLACES.get(name, name)
    return [Heading(level=1, runs=runs(words.say(f"paper-{name}"), words), section=section), *parts]


def _more_of_those_there(brief: MeetingBrief, words: Words) -> list[Part]:
    """Of whom it is not settled whether their members sent them; and that papers went out late."""
    return [Para(runs=runs(said, words)) for said in (*doubts(brief, words), *papers_lines(brief, words))]


def _items(brief: MeetingBrief, words: Words) -> list[Part]:
    items = taken(brief)
    if not items:
        return [Para(runs=runs(words.say("paper-no-items"), words))]
    return [part for number, one in enumerate(items, 1) for part in _item(number, one, brief, words)]


def _item(number: int, one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    title = words.say("item-numbered", number=number, title=item_title(one, words))
    parts: list[Part] = [Heading(level=2, runs=runs(title, words))]
    parts += [Para(runs=runs(said, words)) for said in _about(one, brief, words)]
    if one.item.note:
        parts.append(Para(runs=typed(one.item.note, words)))
    parts += _decisions(one, brief, words)
    if became := _became(one, brief, words):
        parts.append(Para(runs=runs(became, words, bold=True), look="decision"))
    return parts


def _about(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Why it is confidential, its sum where it is only noted, and declarations."""
    said = []
    if one.item.confidential is not None:
        said.append(words.say("confidential-why", reason=own(one.item.confidential, REASON)))
    if one.item.kind == "noting" and one.about is not None and one.about.amount_pence:
        said.append(amount_line(one.about, words))
    if one.item.kind == "declarations":
        said += declarations(brief, words)
    elif not one.put and (declared := declared_on(one, brief, words)):
        said.append(declared)
    if one.recused:
        seats = words.listing([_who(brief, seat, words) for seat in one.recused])
        said.append(f"{words.say('item-recused', seats=seats)}.")
    if chair := describe_chair(one, brief, words):
        said.append(f"{chair}.")
    if one.invited:
        said.append(f"{words.say('item-invited', names=words.listing([person(who) for who in one.invited]))}.")
    return said


def _who(brief: MeetingBrief, seat: str, words: Words) -> str:
    holder = brief.holders.get(seat)
    return person(holder) if holder else words.called(seat)


def _decisions(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    parts = [part for put in one.put for part in put_parts(put, brief, words)]
    parts += ratified_parts(one, brief, words)
    if one.answered is not None and one.answered.meeting.id == brief.meeting.id:
        said = words.say("answer-waits-short" if one.answered.waits else "answer-fell-short")
        parts.append(Para(runs=runs(said, words), look="decision"))
    return parts


def _became(one: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    """Where the item went, if it was not dealt with; what was put and not decided was taken all the same."""
    state = one.item.state.value
    closed = brief.sitting.state == "closed"
    if one.minutes_of is not None and closed:
        return words.say("minutes-item-approved" if one.minutes_approved else "minutes-item-not-approved")
    if state == "not-taken":
        return words.say("item-was", state=state_of_item(one.item, brief, words))
    if state in ("deferred", "referred"):
        return words.say(f"item-became-{state}")
    if state != "accepted" or not closed or one.decided:
        return ""
    return words.say("item-became-deferred" if one.put else "item-became-not-taken")


def _next(brief: MeetingBrief, words: Words) -> str:
    ahead = brief.minuted.next
    return words.moment(ahead.held_at, ahead.zone) if ahead is not None else words.say("paper-next-none")


def _approval(brief: MeetingBrief, words: Words) -> list[Part]:
    """Who approved them and when; until then, lines to sign on."""
    approved = brief.sitting.minutes_approved_at
    if approved is not None:
        said = words.say("paper-approved-on", day=words.date(approved, brief.meeting.zone))
        return _section("approval", [Para(runs=runs(said, words))], words)
    lines = (words.say("paper-sign-meeting"), words.say("paper-sign-chair"))
    return _section("approval", [Para(runs=runs(said, words), look="signature") for said in lines], words)


def _stood_down(brief: MeetingBrief, words: Words) -> list[Part]:
    return [
        Para(runs=runs(words.say("paper-stood-down"), words)),
        Para(runs=typed(brief.sitting.reason, words), look="note"),
    ]


def declarations(brief: MeetingBrief, words: Words) -> list[str]:
    """A line for each item on which somebody declared; then who had nothing, and who was there and did not answer."""
    said = [
        words.say("declared-at-item", item=item_title(one, words), declared=declared)
        for one in brief.items
        if (declared := declared_on(one, brief, words))
    ]
    for key, seats in (("nothing-declared", brief.around.nothing), ("unanswered", brief.around.unanswered)):
        if seats:
            who = words.listing([holder_of(brief.terms, seat, words) for seat in seats])
            said.append(f"{words.say(key, seats=who)}.")
    return said


def views_shared(brief: MeetingBrief, words: Words) -> list[Part]:
    """What members who were away wanted to be said, on an item or on all of the agenda, once the meeting is over."""
    if brief.sitting.state != "closed":
        return []
    items = {one.item.id: one for one in brief.items}
    parts: list[Part] = []
    for view in brief.around.views:
        about = items.get(view.item)
        if (view.item and about is None) or (about is not None and about.item.title == WITHHELD):
            continue
        on = words.say("view-on-all") if about is None else item_title(about, words)
        facts = {"who": person(view.person), "seat": title_of(brief.terms, view.seat), "item": on}
        parts.append(Para(runs=runs(words.say("view-minuted", **facts), words)))
        parts.append(Para(runs=typed(view.words, words), look="note"))
    return parts


def put_parts(put: PutBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """A decision that was put to the meeting."""
    later = _came_later(put.disputed_at, brief)
    dispute = None if later else put.dispute
    if put.outcome is None:
        result = words.say("result-withdrawn") if not put.is_open else words.say("paper-vote-open")
    else:
        result = ended_as(put.outcome, dispute, words)
    lines = [way_out(dispute, words), _how(put, dispute, brief.terms, words), *_its_own(put, brief.terms, words)]
    lines = [supporters(put, brief, words), *lines, amount_line(put.decision, words)]
    if put.looked_at:
        lines.append(words.say("minutes-looked-at", said=own(put.looked_at, LOOKED_AT)))
    if on_money := all_said(put.money, brief.terms, put.decision.decision_class, words):
        lines.append(f"{words.say('money-back-label')} {on_money}")
    others = name_non_members(put.conflicts, brief)
    if said := interests(put.conflicts, put.nominations, brief.terms, words, put.decision.closed_at, others=others):
        lines.append(f"{words.say('declared-label')} {words.listing(said)}.")
    parts = _decision(result, put.decision, lines, words)
    if later and put.outcome is not None:
        now = f"{ended_as(put.outcome, put.dispute, words)} {way_out(put.dispute, words)}".strip()
        parts.append(Para(runs=runs(words.say("minutes-since", said=now), words)))
    return parts


def ratified_parts(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Part]:
    """What the meeting said to a decision that was taken before it; nothing while it has said nothing."""
    answer, about, terms = one.answer, one.about, brief.terms
    if answer is None or about is None:
        return []
    lines = [ratified_how(answer, terms, words)]
    if answer.note:
        lines.append(words.say("ratified-note", note=own(answer.note, LOOKED_AT)))
    if answer.vote is not None and answer.vote.recused:
        seats = words.listing(holder_of(terms, seat, words) for seat in answer.vote.recused)
        lines.append(f"{words.say('item-recused', seats=seats)}.")
    since = ""
    fell = one.dispute is not None and one.dispute.fallen == answer.meeting
    if one.dispute is not None and (fell or not one.dispute.stands):
        way = way_out(one.dispute, words)
        disputed = denied(one.dispute, terms, words) if fell else words.say("minutes-disputed", way=way)
        disputed = words.say("overtaken-by", ref=one.dispute.again) if one.dispute.overtaken and not fell else disputed
        later = _came_later(one.disputed_at, brief)
        since = words.say("minutes-since", said=disputed) if later else ""
        lines += [] if later else [disputed]
    lines.append(amount_line(about, words))
    result = words.say("paper-ratified" if answer.ratified else "ended-not-ratified")
    return [*_decision(result, about, lines, words), *([Para(runs=runs(since, words))] if since else [])]


def _decision(result: str, decision: Decision, lines: list[str], words: Words) -> list[Part]:
    """Result and title, how it came about, its reference; then the words that were decided on."""
    title = own(words.called(decision.title), TITLE)
    said = [f"{title}.", *lines, who_was(decision.consulted, words), words.say("paper-reference", ref=decision.ref)]
    lead = Run(words=f"{words.say('paper-result', result=result)} ", bold=True)
    parts: list[Part] = [Para(runs=(lead, *runs(" ".join(filter(None, said)), words)), look="decision")]
    if decision.text.strip():
        parts += [
            Para(runs=runs(words.say("minutes-decided-on"), words)),
            Para(runs=typed(decision.text, words), look="note"),
        ]
    return parts


def _came_later(disputed_at: datetime | None, brief: MeetingBrief) -> bool:
    """Approved minutes stay as they were approved; what came after stands apart."""
    approved = brief.sitting.minutes_approved_at
    return approved is not None and disputed_at is not None and disputed_at > approved


def amount_line(decision: Decision, words: Words) -> str:
    """Its sum; nothing where it has none."""
    pence = decision.amount_pence
    return words.say("minutes-amount", amount=words.money(pence)) if pence else ""


def _how(put: PutBrief, dispute: Dispute | None, terms: Terms, words: Words) -> str:
    outcome = put.outcome
    if outcome is None or outcome.present is None:
        return ""
    if put.agreed:
        return agreed_there(outcome, dispute, terms, words)
    return with_needed(ballots(outcome, words), outcome, words)


def _its_own(put: PutBrief, terms: Terms, words: Words) -> list[str]:
    """Return the decision's own quorum, what settled a tie, and who was missing or defeated the motion."""
    findings = told_once(explain_tie(terms, put.outcome)) if put.outcome is not None else ()
    codes = ("quorum-heads", "casting-vote", *TIES)
    minuted = (finding for finding in findings if finding.code in codes or _names_the_cause(finding))
    lines = ((finding, words.finding(finding, terms)) for finding in minuted)
    return [word_tie_reason(finding, line, words) or line for finding, line in lines]


def _names_the_cause(finding: Finding) -> bool:
    """Return whether a finding names the group, partner or member that was missing or that defeated the motion."""
    return finding.met is False and any(finding.facts.get(name) for name in _NAMING_FACTS)


def actions(brief: MeetingBrief, words: Words) -> list[Part]:
    """Those of this meeting, then those of earlier ones that were still open."""
    found = sorted(brief.actions, key=lambda one: (one.entered_at, one.id))
    rows = tuple(_action(one, brief, words) for one in (*found, *brief.minuted.earlier))
    if not rows:
        return [Para(runs=runs(words.say("paper-actions-none"), words))]
    heads = tuple(words.say(f"column-{name}") for name in ("number", "action", "owner", "due-by", "status"))
    return [Table(about=words.say("paper-actions-about"), columns=heads, widths=(9, 41, 20, 17, 13), rows=rows)]


def _action(one: ActionPoint, brief: MeetingBrief, words: Words) -> tuple[Runs, ...]:
    due = words.short_day(date.fromisoformat(one.due)) if one.due else ""
    said = typed(one.words, words)
    if one.position:
        said = (*said, *runs(f" {words.say('action-kept')}", words))
    if one.earlier:
        said = (*said, *runs(f" ({words.say('status-before')})", words))
    number = brief.minuted.numbers.get(one.id, "")
    return (
        runs(number, words),
        said,
        runs(person(one.owner), words),
        runs(due, words),
        runs(_stands(one, brief, words), words),
    )


def _stands(one: ActionPoint, brief: MeetingBrief, words: Words) -> str:
    """As it was when the paper became what it is: drawn again later, it says the same."""
    at = as_of(brief)
    if one.done_at is not None and one.done_at <= at:
        return words.say("digest-became-done")
    late = bool(one.due) and one.due < at.astimezone(ZoneInfo(brief.terms.time_zone)).date().isoformat()
    return words.say("due-late" if late else "status-open")


def money(brief: MeetingBrief, words: Words) -> list[Part]:
    """The financial log: what was decided, ratified or told; what is left; what was added at the close."""
    rows = tuple(_money(about, how, words) for about, how in _about_money(brief, words))
    parts: list[Part] = []
    if rows:
        heads = tuple(words.say(f"column-{name}") for name in ("reference", "decision", "amount", "result"))
        about = words.say("paper-money-about")
        parts.append(Table(about=about, columns=heads, widths=(20, 38, 14, 28), rows=rows, figures=(2,)))
    else:
        parts.append(Para(runs=runs(words.say("paper-money-none"), words)))
    parts += [Para(runs=runs(said, words)) for said in left_of(brief.budgets, words)]
    if brief.sitting.financial_log:
        parts.append(Para(runs=runs(words.say("paper-money-added"), words)))
        parts.append(Para(runs=typed(brief.sitting.financial_log, words), look="note"))
    return parts


def _about_money(brief: MeetingBrief, words: Words) -> Iterator[tuple[Decision, str]]:
    for put in brief.money:
        dispute = None if _came_later(put.disputed_at, brief) else put.dispute
        result = in_few_words(put.outcome, dispute, words) if put.outcome is not None else ""
        yield put.decision, add_status(result, put.spending, words)
    for one in brief.items:
        about, how = one.about, _taken_before(one, words)
        if about is not None and how and (about.amount_pence or about.said_money):
            yield about, add_status(how, one.spending, words)


def _taken_before(one: ItemBrief, words: Words) -> str:
    """What the log says of a decision from before the meeting; nothing where the meeting has not dealt with it."""
    if one.item.kind == "noting":
        return words.say("how-alone") if one.item.state in ("accepted", "done") else ""
    if one.answer is None:
        return ""
    return words.say("paper-ratified" if one.answer.ratified else "ended-not-ratified")


def _money(about: Decision, how: str, words: Words) -> tuple[Runs, ...]:
    pence = about.amount_pence
    amount = words.money(pence) if pence else words.say("paper-money-unnamed")
    title = own(words.called(about.title), TITLE)
    return (runs(about.ref, words), runs(title, words), runs(amount, words), runs(how, words))
