"""Messages about a ratification: before, at the start of and after the meeting, and the notice to stop."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.text import Words, own, strong
from bot.text.urgent import choose_urgent_key
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    bullets,
    button,
    header,
    message,
    primary,
    rich,
    section,
    top_text,
)
from bot.views.components.message_data import Data, renders, renders_expired, text_of
from bot.views.decisions import buttons
from bot.views.decisions.details import kept
from bot.views.decisions.hindrances import has_waiting_refusal, objections
from bot.views.decisions.layout import (
    MAX_NAME,
    Heading,
    compose_about,
    get_committee_word,
    get_cost,
    get_title,
    join_facts,
)
from bot.views.decisions.next_steps import on_whom
from bot.views.decisions.result import result
from bot.views.decisions.titles import by_names, in_short
from bot.views.decisions.translation import read_in
from storage.facts.record_corrections import Hold

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.read_models.decision import DecisionBrief


@renders("ratification-notice")
def render_current_notice(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Render the notice of a ratification, or None if the meeting has changed or has nothing left to answer."""
    waiting = [decision for decision in _list_decisions(brief, words) if not _describe_answer(decision, "", words)]
    if data.get("change") or not waiting:
        return None
    if data.get("starting"):
        return ratification_prompt(brief, data, words)
    if not brief.also_to_ratify:
        return render_notice(brief, data, words)
    lead = words.say("ratification-ahead", date=words.due(_read_meeting_time(brief, data), brief.decision.zone))
    agenda = button("agenda.show", words.say("button-view-agenda"), text_of(data, "meeting"))
    return _render_list(Heading(lead), waiting, "", words, agenda)


@renders_expired("ratification-notice")
def render_expired_notice(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Replace a notice that no longer applies. It gives no date for the meeting, which may move again."""
    change = words.say("ratification-changed", change=text_of(data, "change"))
    if brief.also_to_ratify:
        lead = change if data.get("change") else words.say("outcome-nothing")
        return _render_list(lead, _list_decisions(brief, words), "", words)
    lead = _describe_answer(brief, "", words) or change
    return compose_about(brief, words, lead, buttons.explain(brief, words), facts=[get_cost(brief, words)])


def render_notice(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the Chair, a few days ahead, that a decision is on the agenda for ratification."""
    held_at, meeting = _read_meeting_time(brief, data), text_of(data, "meeting")
    is_alone = brief.decision.channel == Channel.URGENT
    history = words.say(
        choose_urgent_key("ratification-chairs-action", brief.terms) if is_alone else "ratification-carried",
        date=words.past(brief.dated_at or brief.decision.closed_at or brief.decision.opened_at, brief.decision.zone),
    )
    if brief.signature is not None and brief.signature.signed:
        history = words.say(
            "ratification-signed", carried=history, date=words.past(brief.signature.at, brief.decision.zone)
        )
    agenda = button("agenda.show", words.say("button-view-agenda"), meeting or "-")
    return compose_about(
        brief,
        words,
        Heading(words.say("ratification-ahead", date=words.due(held_at, brief.decision.zone))),
        words.say("ratification-item", number=data["item"]) if data.get("item") else "",
        objections(brief, words),
        *buttons.offer_papers(brief, words),
        actions("ratification", agenda, buttons.how_decided(brief, words)),
        facts=[get_cost(brief, words), history],
    )


@renders("ratification-prompt")
def ratification_prompt(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Offer to run the meeting at its start time. If that leaves decisions unratified, ask what happened."""
    meeting = text_of(data, "meeting")
    decisions = _list_decisions(brief, words)
    waiting = [decision for decision in decisions if not _describe_answer(decision, meeting, words)]
    if not waiting and brief.also_to_ratify:
        return _render_list(words.say("outcome-nothing"), decisions, meeting, words)
    if not waiting:
        answer = _describe_answer(brief, meeting, words)
        return compose_about(brief, words, answer, objections(brief, words), facts=[get_cost(brief, words)])
    lead, row = _choose_request(decisions, waiting, data, words)
    if brief.also_to_ratify:
        return _render_list(Heading(lead), waiting, meeting, words, *row)
    if data.get("starting"):
        return _render_prompt(brief, words, lead, words.say("ratification-due"), *row)
    intro = _describe_shortfall(brief, meeting, words) or words.say("ratification-waiting")
    return _render_prompt(brief, words, lead, intro, *row)


def _choose_request(
    decisions: Sequence[DecisionBrief], waiting: Sequence[DecisionBrief], data: Data, words: Words
) -> tuple[str, list[Block]]:
    """Return a prompt's heading and buttons."""
    first = waiting[0]
    meeting = text_of(data, "meeting")
    if data.get("starting"):
        run = primary(button("meeting.run", words.say("button-run"), meeting))
        return words.say("ratification-starting", body=own(first.body.name, MAX_NAME)), [run]
    label = words.say("title-record-outcome")
    if len(waiting) > 1:
        record = primary(button("ratification.record", label, meeting))
    else:
        record = primary(buttons.about(first, "ratification.record", label, words))
    day = words.past(_read_meeting_time(first, data), first.decision.zone)
    if data.get("held") or not meeting or any(_was_answered(decision, meeting) for decision in decisions):
        return words.say("ratification-asked-outcome", date=day), [record]
    cancel = button("meeting.stand-down", words.say("button-not-go-ahead"), meeting)
    return words.say("duty-held", date=day), [record, cancel]


def _was_answered(brief: DecisionBrief, meeting: str) -> bool:
    answers = (brief.ratification, brief.confirming.waiting_answer)
    is_provisional = brief.ratifying.answered is not None and brief.ratifying.answered.meeting.id == meeting
    return is_provisional or any(answer is not None and answer.meeting == meeting for answer in answers)


def _list_decisions(brief: DecisionBrief, words: Words) -> list[DecisionBrief]:
    decisions = [brief, *(read_in(other, words) for other in brief.also_to_ratify)]
    current = (decision for decision in decisions if decision.withdrawal is None)
    return sorted(current, key=lambda listed: (listed.decision.opened_at, listed.decision.ref))


def _render_list(
    lead: str | Heading, decisions: Sequence[DecisionBrief], meeting: str, words: Words, *row: Block
) -> Message:
    """List a meeting's decisions. The notification has only the reference of a confidential one."""
    text = [lead.text if isinstance(lead, Heading) else lead]
    blocks = [header(lead.text) if isinstance(lead, Heading) else section(strong(lead))]
    lines = []
    for brief in decisions:
        named = words.naming(brief.held)
        facts = (strong(get_title(brief, words)), get_cost(brief, words))
        answer = _describe_answer(brief, meeting, named) or _describe_shortfall(brief, meeting, named)
        lines.append("\n".join(filter(None, (join_facts(*facts), answer, objections(brief, named)))))
        text.append(
            ", ".join(filter(None, (*facts, answer))) if brief.decision.confidential is None else brief.decision.ref
        )
    blocks += [rich(bullets(lines))] if lines else []
    blocks += [actions("ratification", *row)] if row else []
    return message(text, blocks, rest=words.say("cut-agenda"))


def _describe_shortfall(brief: DecisionBrief, meeting: str, words: Words) -> str:
    """Say why the answer that this meeting gave does not count, or return "" if it gave none."""
    if brief.ratifying.answered is None or brief.ratifying.answered.meeting.id != meeting:
        return ""
    return words.say(
        "ratification-short", why=words.finding(brief.ratifying.answered.finding, brief.terms, marked=True)
    )


def _render_prompt(brief: DecisionBrief, words: Words, lead: str, intro: str, *row: Block) -> Message:
    """Render a prompt, in which `intro` comes above the title."""
    doubts = objections(brief, words)
    shown = compose_about(brief, words, Heading(lead), doubts, actions("ratification", *row))
    heading, _, *rest = shown.blocks
    text = f"{shown.text}\n{top_text([intro])}" if brief.ratifying.answered else shown.text
    return Message(text, [heading, section(intro, strong(get_title(brief, words))), *rest])


def _describe_answer(brief: DecisionBrief, meeting: str, words: Words) -> str:
    """Say why this meeting is no longer asked, or return "" if it still is."""
    if brief.ratifying.is_unannounced:
        return words.say("full-stop", sentence=words.say("step-announce-ratification"))
    if (answer := brief.ratification) is not None:
        day = words.past(brief.ratifying.at or answer.at, brief.decision.zone)
        event = words.say("event-ratified" if answer.ratified else "event-not-ratified", date=day)
        return words.say("full-stop", sentence=event)
    if brief.confirming.waiting_answer is not None and brief.confirming.waiting_answer.meeting == meeting:
        return words.say("write-up-unconfirmed-done")
    if (answered := brief.ratifying.answered) is not None and answered.waits and answered.meeting.id == meeting:
        return words.say("ratification-waits", seats=on_whom(brief, answered, words))
    if brief.dispute is not None and brief.dispute.overtaken:
        return words.say("ratification-not-needed")
    if brief.decision.hold is Hold.CORRECTION:
        return words.say("corrected-held-why")
    has_fallen = brief.dispute is not None and brief.dispute.fallen == meeting
    is_asked = brief.ratifying.asked_meeting is not None and brief.ratifying.asked_meeting.id == meeting
    return words.say("ratification-moved") if meeting and (has_fallen or not is_asked) else ""


@renders("not-ratified")
def render_stop_notice(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the channel or one person that a decision was not ratified. If that is no longer so, give the result."""
    lead, row = Heading(words.say("not-ratified-stop"), "🛑"), actions("explain", buttons.how_decided(brief, words))
    if brief.ratification is None or brief.ratification.ratified:
        if not has_waiting_refusal(brief):
            return result(brief, words)
        lead = Heading(words.say("not-ratified-unconfirmed"), "🛑")
        return compose_about(brief, words, lead, words.say("not-ratified-unconfirmed-what"), row)
    if brief.withheld:
        return compose_about(brief, words, lead, kept(brief, words), row)
    day, chair = words.past(_read_meeting_time(brief, data), brief.decision.zone), text_of(data, "chair")
    is_chair = brief.reader is not None and brief.reader.person.id == chair
    tell = words.say("not-ratified-tell", who=by_names(brief, [chair], words)) if chair and not is_chair else ""
    facts = [get_cost(brief, words), words.say("not-ratified-by", body=get_committee_word(brief, words), date=day)]
    what = words.say("not-ratified-what")
    if brief.decision.rescinds and brief.in_place_of is not None:
        what, tell = words.say("rescission-not-ratified", ref=brief.in_place_of.ref), ""
    shown = compose_about(brief, words, lead, strong(what), tell, row, facts=facts)
    subject = in_short(brief, words) if brief.decision.confidential is None else brief.decision.ref
    summary = words.say("not-ratified-summary", decision=subject, date=day)
    return Message(top_text([summary, what, tell]), shown.blocks)


def _read_meeting_time(brief: DecisionBrief, data: Data) -> datetime:
    """Return when the meeting is held. Messages from earlier releases call it `meeting_at`, or lack it."""
    if written := text_of(data, "held_at") or text_of(data, "meeting_at"):
        return datetime.fromisoformat(written)
    meeting = brief.ratifying.asked_meeting or brief.next_meeting
    return meeting.held_at if meeting else brief.decision.closed_at or brief.decision.opened_at
