"""The messages about what was recorded at a meeting: receipts, the summary so far and the request to confirm it."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby

from bot.rules.facts.record import Choice
from bot.rules.forecast.ratification import count_present, count_votes
from bot.rules.parsing.text import repeats_title
from bot.services.briefs.meeting import MeetingBrief, OtherEntry, OwnEntry
from bot.services.checks.visibility import WITHHELD
from bot.services.results.status import DecisionStatus
from bot.text import Words, holder_of, own, person, strong
from bot.views.components.blocks import TEXT_IN_MESSAGE, Block, Message, actions, button, primary, section, weight
from bot.views.components.message_parts import Data, renders, renders_expired, text_of
from bot.views.decisions.confirming import (
    describe_cost_answer,
    describe_outside_notice,
    describe_own_proxy,
    describe_present,
    list_motion_parts,
    render_refusal,
)
from bot.views.decisions.interests import describe_interest_notes
from bot.views.decisions.layout import MAX_NAME, MAX_TITLE, Heading, Part, compose, join_facts
from bot.views.decisions.own_vote import describe_agreeing
from bot.views.decisions.status import name_status
from bot.views.meetings.apologies import describe_answer
from bot.views.meetings.items import cite_item
from bot.views.meetings.notice import render_message
from bot.views.meetings.proxy_votes import render_unused
from bot.views.minutes.minutes import render_summary
from bot.views.papers.minute_parts import sort_as_taken
from bot.views.votes.objections import OF_PROXY
from storage.facts import Decision

MAX_FULL_TITLE, SHORT_TITLE, MAX_WORDING = 1000, 40, 1000
ROOM_FOR_ROWS = TEXT_IN_MESSAGE - 1000
OBJECTIONS = {
    "vote": "recorded-objected",
    "withdrawn": "recorded-stands-again",
    "overruled": "recorded-overruled",
    "upheld": "objection-upheld-own",
    "absent": "counted-said-absent",
    "corrected": "counted-said-corrected",
    "agreeing": "counted-said-agreeing",
    "proxy": "counted-said-proxy",
    "count": "counted-said-count",
    "present": "counted-said-present",
}


@dataclass(frozen=True, slots=True)
class _Row:
    """What a receipt says about one decision. `status` is None while the vote is open, and for a ratification."""

    decision: Decision
    status: DecisionStatus | None
    entries: Sequence[OwnEntry]
    was_agreed: bool = False

    @property
    def has_wording(self) -> bool:
        """Whether the reader was absent and so never heard it, or needs it to judge an answer about its cost."""
        is_unheard = any(entry.how in (*OF_PROXY, "gone") for entry in self.entries)
        return self.decision.title != WITHHELD and (is_unheard or self.has_cost_answer)

    @property
    def has_cost_answer(self) -> bool:
        return self.status is not None and bool(self.decision.cost_confirmed_by)


@renders("write-up-summary")
def render_summary_so_far(brief: MeetingBrief, _data: Data, words: Words) -> Message | None:
    """Announce the results of a meeting that has not been closed. A closed meeting has its own summary."""
    return None if brief.sitting.state == "closed" else render_summary(brief, words, words.say("write-up-so-far"))


@renders_expired("write-up-summary")
def render_summary_replaced(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    return render_message(brief, words, words.say("write-up-so-far-replaced"))


@renders("write-up-receipt")
def render_receipt(brief: MeetingBrief, _data: Data, words: Words) -> Message | None:
    """List how the reader was recorded on each entry. The notification names no motion and no vote."""
    rows, approvals = _list_rows(brief), _render_approvals(brief, words)
    unused = [*_render_removed(brief, words), *render_unused(brief, words)]
    if not (rows or approvals or unused):
        return render_message(brief, words, words.say("correct-receipt-over")) if brief.is_corrected else None
    room = ROOM_FOR_ROWS - sum(map(weight, (*approvals, *unused)))
    blocks = [_render_row(brief, row, words, MAX_WORDING) for row in rows]
    if sum(map(weight, blocks)) > room:  # A row that was cut off could not be objected to.
        room -= sum(weight(_render_row(brief, row, words, 0, is_short=True)) for row in rows)
        share = min(MAX_WORDING, room // max(1, sum(row.has_wording for row in rows)))
        blocks = [_render_row(brief, row, words, share, is_short=True) for row in rows]
    recorders = dict.fromkeys(entry.by for row in rows for entry in row.entries if entry.by)
    who, date = (
        words.listing(_name(brief, by) for by in recorders),
        words.past(brief.meeting.held_at, brief.meeting.zone),
    )
    lead = words.say("counted-by", who=who, date=date) if recorders else words.say("receipt-check", date=date)
    if not (rows or approvals) and (count := sum(vote.is_unused for vote in brief.own_proxy_votes)):
        lead = words.say("proxy-votes-unused-lead", count=count, date=date)
    return compose(lead, own(brief.body.name, MAX_NAME), *approvals, *blocks, *unused)


def _name(brief: MeetingBrief, ident: str) -> str:
    return own(brief.names.get(ident, ""), MAX_NAME) or person(ident)


def _list_rows(brief: MeetingBrief) -> list[_Row]:
    """List the reader's entries in the order of the minutes, whenever each was typed or changed."""
    motions = {put.decision.id: put for item in brief.items for put in item.put}
    listed = {item.about.id: item.about for item in brief.items if item.about is not None}
    rows = []
    for ident, group in groupby(brief.own_entries, key=lambda entry: entry.decision):
        entries = list(group)
        if (put := motions.get(ident)) is not None:
            rows.append(_Row(put.decision, None if put.is_open else put.status, entries, put.reached.was_agreed))
        elif entries[0].ratified is not None:
            rows.append(_Row(listed.get(ident, entries[0].ratified), None, entries))
    items = [item for _, item in sort_as_taken(brief.agenda, brief)]
    places = {item.about.id: place for place, item in enumerate(items) if item.about is not None}
    places |= {put.decision.id: place for place, item in enumerate(items) for put in item.put}
    return sorted(rows, key=lambda row: places.get(row.decision.id, len(items)))


def _render_removed(brief: MeetingBrief, words: Words) -> list[Block]:
    recorders = dict.fromkeys(entry.by for entry in brief.own_entries if entry.how == "removed")
    return [section(words.say("receipt-removed", who=_name(brief, by))) for by in recorders]


def _render_approvals(brief: MeetingBrief, words: Words) -> list[Block]:
    """An approval is not a decision, so the way to object is to ask for this meeting's minutes to be corrected."""
    approved = {entry.decision for entry in brief.own_entries if entry.how == "minutes"}
    lines = [
        words.say(
            "summary-approved.void" if item.is_approval_void else "receipt-minutes",
            date=words.past(held.held_at, held.zone),
        )
        for item in brief.items
        if (held := item.minutes_of) and held.id in approved
    ]
    is_correctable = brief.sitting.state == "closed" and not brief.sitting.has_approved_minutes
    can_correct = is_correctable and brief.reader is not None and brief.reader.belongs
    correct = button("minutes.correct", words.say("title-correct"), brief.meeting.id) if can_correct else None
    return [section(*lines, accessory=correct)] if lines else []


def _render_row(brief: MeetingBrief, row: _Row, words: Words, wording: int, *, is_short: bool = False) -> Block:
    """`wording` is the room for the decision's text, if the row has it. Its item tells "No objections" from another."""
    decision, entries, label = row.decision, row.entries, words.say("title-object")
    title = words.called(own(decision.title, SHORT_TITLE if is_short else MAX_FULL_TITLE))
    cost = words.money(decision.amount_pence) if decision.amount_pence else ""
    result = name_status(row.status, words) if row.status else ""
    item = words.called(own(decision.stored_title, SHORT_TITLE)) if decision.stored_title != decision.title else ""
    facts = cost if is_short else join_facts(item, cost, result, decision.ref)
    if title == decision.ref and (item := _cite_item(brief, decision, words)):
        title = words.say("cite-after-title", title=title, item=item)
    lines = [_describe_own_entry(brief, row, entry, words) for entry in entries if entry.choice or entry.how != "voted"]
    if lines and (denied := next((entry for entry in entries if entry.is_disavowed), None)):
        lines.append(words.say("receipt-disavowed", reader="member" if denied.deputy else "deputy"))
    if row.has_cost_answer:
        lines.insert(0, describe_cost_answer(decision, _name(brief, decision.cost_confirmed_by or ""), words))
    if row.has_wording and wording >= SHORT_TITLE and not repeats_title(decision.text, title):
        lines.insert(0, own(decision.text, wording - 2))
    lines += [words.say(OBJECTIONS[entry.objection]) for entry in entries if entry.objection]
    own_entries = (entry for entry in entries if entry.how != "deputy")
    is_withdrawn = row.status is not None and row.status.state == "withdrawn"
    can_object = not is_withdrawn and any(_can_answer(brief, entry) for entry in own_entries)
    incorrect = button("vote.object", label, decision.id, words.say("colon", label=label, said=decision.ref))
    return section(strong(title), facts, *lines, accessory=incorrect if can_object else None)


def _cite_item(brief: MeetingBrief, motion: Decision, words: Words) -> str:
    entries = (entry for _, entry in brief.agenda if any(put.decision.id == motion.id for put in entry.put))
    return next((cite_item(entry.item.id, brief, words) for entry in entries), "")


def _can_answer(brief: MeetingBrief, entry: OwnEntry) -> bool:
    """Once the minutes are approved, a member can only withdraw an objection, or say whether their proxy counts."""
    if brief.sitting.has_approved_minutes:
        return entry.how == "proxied" or entry.objection not in ("", "withdrawn", "overruled", "upheld")
    return entry.how != "voted" or entry.objection != "overruled"


def _describe_own_entry(brief: MeetingBrief, row: _Row, entry: OwnEntry, words: Words) -> str:
    if entry.how not in ("voted", "deputy"):
        return words.say(f"counted-{entry.how}", answer=entry.answer or "none")
    choice = words.say(f"choice-{entry.choice}")
    if entry.deputy:
        key = "uncounted-by-deputy" if row.was_agreed or entry.answer == "agreed" else "receipt-deputy"
        return words.say(key, who=_name(brief, entry.deputy), choice=choice)
    if row.was_agreed:
        return describe_agreeing(entry.for_seat and holder_of(brief.terms, entry.for_seat, words), words)
    if not entry.for_seat:
        return words.say("write-up-vote", choice=choice)
    return words.say("write-up-vote-for", choice=choice, member=holder_of(brief.terms, entry.for_seat, words))


@renders("write-up-request")
def render_request(brief: MeetingBrief, _data: Data, words: Words) -> Message | None:
    """Show everything that waits for the reader. The button confirms exactly what is shown."""
    others, motions, zone = brief.entries_to_confirm, brief.motions_to_confirm, brief.meeting.zone
    if not others:
        return None
    shown = [*(other.entry.id for other in others), *(motion.decision.id for motion in motions)]
    lead, body = Heading(words.say("entry-asked", count=len(shown))), own(brief.body.name, MAX_NAME)
    author, day = person(others[0].entry.recorded_by), words.past(brief.meeting.held_at, zone)
    intro = words.say("write-up-intro", who=author, date=day, count=len(shown))
    notice_at = brief.sitting.called_at if brief.sitting.outside_notice else None
    parts: list[Part] = [intro, describe_outside_notice(notice_at, zone, words)]
    for other in others:
        warning = "write-up-refuse-appointment" if other.entry.kind == "appointment" else "write-up-refuse-sure"
        title, facts = _describe_other_entry(other, brief, words)
        is_added = brief.first_reopened_at is not None and other.entry.at >= brief.first_reopened_at
        lines = [facts, words.say("entry-being-corrected") if other.is_being_corrected else ""]
        lines += [words.say("entry-reopened") if is_added else "", describe_present(other.present, words)]
        lines += describe_interest_notes(brief.interest_notes, other.entry.id, words)
        parts.append(section(strong(title), *lines, accessory=render_refusal(other.entry.id, "refuse", words, warning)))
        parts += [*describe_own_proxy(other.own_proxy, words), *_offer_draft(other, words)]
    value = " ".join([*shown, *(other.draft.amendment for other in others if other.draft and other.draft.amendment)])
    confirm = primary(button("entry.confirm", words.say("button-entry-confirm", count=len(shown)), value))
    parts += list_motion_parts(motions, words, brief.interest_notes)
    full = compose(lead, body, *parts, actions("entry", confirm))
    return Message(compose(lead, body, intro).text, full.blocks)


def _offer_draft(other: OtherEntry, words: Words) -> list[Part]:
    """Say which draft a confirmation makes final, and whether it is the one that the meeting approved."""
    if other.draft is None:
        return []
    amended = strong(words.say("minutes-amended-since")) if other.draft.amendment else ""
    read = button("minutes.show", words.say("console-read-minutes"), other.entry.about)
    return [section(amended, words.say("minutes-confirming-draft", number=other.draft.number), accessory=read)]


def _describe_other_entry(other: OtherEntry, brief: MeetingBrief, words: Words) -> tuple[str, str]:
    """Return an entry's title, and what is recorded about it."""
    entry, decision = other.entry, other.decision
    recorded = words.say(f"write-up-{entry.kind}")
    if other.minutes_of is not None:
        day = words.past(other.minutes_of.held_at, other.minutes_of.zone)
        return words.say("write-up-minutes-title", date=day), recorded
    if decision is None or entry.vote is None:
        return person(entry.about), recorded
    casting = entry.vote.casting
    votes = count_votes(brief.terms, entry.vote)
    figures = words.say("figures-votes", **{choice.value: votes[choice] for choice in Choice})
    return words.called(own(decision.title, MAX_TITLE)), join_facts(
        words.money(decision.amount_pence) if decision.amount_pence else "",
        recorded,
        figures if entry.vote.voted else words.say("write-up-present", count=count_present(brief.terms, entry.vote)),
        words.say("write-up-casting", who=person(casting.person), choice=casting.choice.value)
        if casting and casting.choice
        else "",
        decision.ref,
    )


@renders_expired("write-up-request")
def render_answered(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    return render_message(brief, words, words.say("write-up-answered"))


@renders("write-up-refused")
def render_refused(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Tell the person who recorded something that it was not confirmed, and what follows."""
    what = text_of(data, "what")
    member = person(text_of(data, "member")) if what == "appointment" else ""
    lines = [
        words.say("entry-refused", who=person(text_of(data, "by"))),
        words.say("write-up-refused-effect", what=what, member=member),
    ]
    if answer := describe_answer(brief, text_of(data, "sending"), words):
        lines = [answer, words.say("deputy-void", what=what)]
    elif nominee := brief.holders.get(text_of(data, "nominee")):
        lines = [
            words.say("nomination-denied", member=person(text_of(data, "by")), person=person(nominee)),
            words.say("nomination-void", what=what),
        ]
    return render_message(brief, words, words.say("write-up-refused"), lines)
