"""The request to confirm a write-up that has ratifications, approvals of minutes or appointments."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Choice
from bot.rules.forecast.ratified import count_present, count_votes
from bot.text import own, person, strong
from bot.views.components.blocks import Message, actions, button, primary, section
from bot.views.components.message_data import renders, renders_expired, text_of
from bot.views.decisions.entries import (
    describe_outside_notice,
    describe_own_proxy,
    describe_present,
    list_motion_parts,
    render_refusal,
)
from bot.views.decisions.interest_notes import describe_interest_notes
from bot.views.decisions.layout import MAX_NAME, MAX_TITLE, Heading, compose, join_facts
from bot.views.meetings.alternate_confirmations import describe_answer
from bot.views.meetings.meeting import render_message

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief, OtherEntry
    from bot.text import Words
    from bot.views.decisions.layout import Part
    from bot.views.meetings.meeting import Data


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
        title, facts = _describe(other, brief, words)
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


def _describe(other: OtherEntry, brief: MeetingBrief, words: Words) -> tuple[str, str]:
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
