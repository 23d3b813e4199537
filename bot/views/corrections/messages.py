"""The messages about corrections: the request to confirm, its answer, and news of a changed record or result."""

from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.text import Words, own_lines
from bot.text.marks import own, person, strong
from bot.views.components.blocks import Message, actions, button, primary, section
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.corrections.screen import render_waiting
from bot.views.corrections.wording import (
    MAX_NAME,
    MAX_QUOTED,
    announce_change,
    describe_change,
    get_correcting,
    name_person,
)
from bot.views.decisions import buttons
from bot.views.decisions.layout import Heading, compose, compose_about, get_cost
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.status import involves_spending, name_status
from bot.views.decisions.wording import name_replaced
from bot.views.meetings.notice import heading, render_message
from bot.views.minutes.corrections import redrafted

MAX_IN_MESSAGE = 45


@renders("correction-request")
def render_request(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Ask for a person's word. Confidential or long corrections are answered in "Correct minutes" instead."""
    correcting, reader = get_correcting(brief), brief.reader.person if brief.reader else ""
    waiting = correcting.waiting
    if waiting.fingerprint != text_of(data, "shown") or not waiting.corrections:
        if correcting.named and all(row.is_applied for row in correcting.named):
            top = compose(words.say("correct-request-made"), heading(brief, words))
            return Message(top.text, [*top.blocks, section(*_list_changes(brief, words))])
        return render_message(brief, words, words.say("correct-request-over"))
    authors = words.listing(name_person(brief, who) for who in dict.fromkeys(row.author for row in waiting.corrections))
    intro = words.say("correct-request-intro", who=authors, date=words.past(brief.meeting.held_at, brief.meeting.zone))
    lead = Heading(words.say("correct-request-given" if reader in waiting.agreed_by else "correct-request"))
    top = compose(lead, own(brief.body.name, MAX_NAME), intro)
    blocks = render_waiting(brief, words)
    is_partial = any(row.change is None for row in waiting.corrections) or not correcting.hidden.isdisjoint(
        effect.decision for effect in waiting.preview.effects if effect.changes_result
    )
    if is_partial or len(blocks) > MAX_IN_MESSAGE:
        blocks = [
            actions("review", primary(button("correct.open", words.say("button-correct-review"), brief.meeting.id)))
        ]
    return Message(top.text, [*top.blocks, *blocks])


def _list_changes(brief: MeetingBrief, words: Words) -> list[str]:
    return [line for row in get_correcting(brief).named for line in describe_change(brief, row.change, words)]


@renders("correction-settled")
def render_answer(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Tell an author that a correction was confirmed or refused, or that a member does not agree to it."""
    answer = text_of(data, "answer") or "confirmed"
    lead = words.say(f"correct-answer-{answer}-by", who=person(text_of(data, "by")))
    top = compose(lead, heading(brief, words))
    show = button("minutes.show", words.say("title-minutes"), brief.meeting.id)
    return Message(top.text, [*top.blocks, section(*_list_changes(brief, words)), actions("minutes", show)])


@renders("record-corrected")
def render_personal(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Tell someone what a correction says about them. The notification says nothing of an interest."""
    named = get_correcting(brief).named
    top = compose(words.say("correct-about-you", who=name_person(brief, named[-1].author)), heading(brief, words))
    can_ask = not brief.sitting.has_approved_minutes and brief.reader is not None and brief.reader.belongs
    ask = [actions("ask", button("minutes.correct", words.say("title-correct"), brief.meeting.id))] if can_ask else []
    return Message(top.text, [*top.blocks, section(*_list_changes(brief, words)), *ask])


@renders("minutes-redrafted")
def render_redraft(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Announce a new draft of the minutes, with any corrections to the record that led to it."""
    top = redrafted(brief, data, words)
    if top is None or not brief.corrections or not text_of(data, "corrections"):
        return top
    details = [line for row in get_correcting(brief).named for line in announce_change(brief, row.change, words)]
    return Message(top.text, [*top.blocks[:-1], section(*details), top.blocks[-1]])


@renders("meeting-reopened")
def render_reopened(brief: MeetingBrief, data: Data, words: Words) -> Message:
    line = words.say("correct-reopened-by", who=person(text_of(data, "by")))
    return render_message(brief, words, words.say("correct-reopened"), [line])


@renders("result-corrected")
def render_result(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Say that a result is held, stands or was corrected, and how it stands now."""
    stage, outcome = text_of(data, "stage"), brief.outcome
    if stage == "stands" and brief.dispute is not None and not brief.dispute.stands:
        stage = "unchanged"
    is_held = stage in {"held", "relied"} and (
        brief.decision.hold is not None or brief.decision.current_state == "open"
    )
    details = actions("explain", buttons.how_decided(brief, words))
    was_pence = data.get("was_pence") if brief.decision.confidential is None else None
    cost_was = words.say("corrected-cost-was", cost=words.money(was_pence)) if isinstance(was_pence, int) else ""
    if data.get("is_overtaken") or (stage == "held" and not is_held):
        lead = Heading(words.say(f"corrected-{stage}" if stage in {"corrected", "relied"} else "corrected-released"))
        return compose_about(brief, words, lead, cost_was, words.say("corrected-released-why"), details)
    lead = Heading(words.say(f"corrected-{stage}"), "🛑" if is_held and involves_spending(brief) else "")
    if stage == "refused":
        lines = [words.say("corrected-refused-why"), strong(words.say("hold-stop", money="yes"))]
    elif is_held:
        stop = strong(words.say("hold-stop", money="yes")) if involves_spending(brief) else ""
        lines = [words.say(f"corrected-{stage}-why"), stop]
    elif outcome is None:
        lines = [words.say("correct-was-not-put")]
    else:
        now = words.say("full-stop", sentence=name_status(brief.status, words))
        is_announced = brief.ratification is not None and not brief.ratifying.is_unannounced
        ratified = words.say("corrected-ratified") if is_announced and outcome.result == "carried" else ""
        steps = NextSteps(brief, outcome, words).list_lines(for_signatory=True)
        lines = [strong(now), ratified, name_replaced(brief, words), *steps]
    if stage == "relied" and not is_held:
        lines.insert(0, words.say("corrected-relied-followed"))
    is_fallen = text_of(data, "was") == "carried" and (outcome is None or outcome.result != "carried")
    stop = words.say("hold-stop", money="yes")
    if is_fallen and data.get("is_spending") and not any(stop in line for line in lines):
        lines.append(strong(stop))
    if was_pence != brief.amount_pence:
        lines.append(cost_was)
    if data.get("is_reworded") and brief.decision.confidential is None:
        lines.append(words.say("correct-wording-is", text=own_lines(brief.decision.text, MAX_QUOTED)))
    return compose_about(brief, words, lead, *filter(None, lines), details, facts=[get_cost(brief, words)])
