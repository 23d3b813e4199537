"""Render the messages that ask a member to confirm a deputy who attended without having been named."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import asks_for_authority
from bot.services.people.unconfirmed_alternates import without_withdrawn
from bot.text import Words, body_words, own, strong
from bot.views.components.blocks import Message, actions
from bot.views.components.message_data import renders, text_of
from bot.views.decisions.one_line import TITLE, put_line
from bot.views.meetings.apologies import render_about_meeting
from bot.views.meetings.buttons import sending
from bot.views.meetings.items import item_title
from bot.views.meetings.who_is_there import who

if TYPE_CHECKING:
    from bot.services.read_models.around_meeting import Hanging
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts.around_meetings import Sending

Data = Mapping[str, object]


@renders("alternate-noted")
def noted(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Ask a member whether they sent the person who was recorded as their deputy, or show their answer."""
    request = _find_sending(brief, text_of(data, "sending"))
    if request is None:
        return None
    facts = {"who": who(brief, request.person), **body_words(brief.terms)}
    standing = without_withdrawn(brief.around.sendings)
    if request not in standing:
        return render_about_meeting(brief, words, words.say("nomination-withdrawn", **facts), [])
    alike = (entry for entry in standing if (entry.seat, entry.person) == (request.seat, request.person))
    answer = next((entry for entry in reversed([*alike]) if entry.sent is not None), None)
    if answer is not None:
        lead = words.say(f"alternate-noted-{_name_answer(answer)}", **facts)
        return render_about_meeting(
            brief, words, lead, [*_describe_effect(answer, words), *_list_settled(brief, data, words)]
        )
    needs_authority = asks_for_authority(brief.terms) and not request.stand_in
    notes = [words.say("alternate-noted-why", by=who(brief, request.said_by), **facts)]
    notes += [words.say("alternate-noted-authority", **facts)] if needs_authority else []
    notes += [line for result in brief.around.hanging for line in _describe_waiting_result(result, words)]
    notes += _list_held_items(brief, request, words)
    row = actions(
        "sending", *sending(request.id, words, authority=needs_authority, is_nomination=bool(request.stand_in))
    )
    question = words.say("nomination-question" if request.stand_in else "alternate-noted-question", **facts)
    return render_about_meeting(brief, words, question, notes, row)


def _list_held_items(brief: MeetingBrief, request: Sending, words: Words) -> list[str]:
    """Name each ratification and approval of minutes that waits for this answer, with its recorded outcome."""
    return [
        words.say("colon", label=item_title(item, words), said=words.say(f"write-up-{entry.kind}"))
        for item in brief.items
        if (entry := item.unconfirmed_entry) is not None
        if (entry.nominee == request.stand_in if request.stand_in else request.seat in entry.awaited_deputies)
    ]


def _describe_waiting_result(result: Hanging, words: Words) -> list[str]:
    """Describe how each possible answer would change a result that depends on the deputy."""
    outcomes = {"yes": words.heading(result.if_sent), "no": words.heading(result.if_not)}
    lines = [strong(words.called(own(result.decision.title, TITLE))), words.say("alternate-hangs", **outcomes)]
    if result.if_attends is not None:
        lines.append(words.say("alternate-hangs-attends", attends=words.heading(result.if_attends)))
    return lines


@renders("alternate-confirmed")
def confirmed(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell the channel what the member answered, and the results that were waiting for it."""
    answer = _find_sending(brief, text_of(data, "sending"))
    if answer is None:
        return None
    lead = describe_answer(brief, answer.id, words)
    return render_about_meeting(
        brief, words, lead, [*_describe_effect(answer, words), *_list_settled(brief, data, words)]
    )


def describe_answer(brief: MeetingBrief, sending_id: str, words: Words) -> str:
    """Say what a member answered about their deputy, or return "" if there is no such answer."""
    answer = _find_sending(brief, sending_id)
    if answer is None:
        return ""
    facts = {"by": who(brief, answer.member), "who": who(brief, answer.person)}
    return words.say(f"alternate-answer-{_name_answer(answer)}", **facts)


def _name_answer(answer: Sending) -> str:
    return "attends" if answer.attends else "yes" if answer.sent else "no"


def _describe_effect(answer: Sending, words: Words) -> list[str]:
    name = _name_answer(answer)
    if answer.stand_in and not answer.sent:
        return [words.say("nomination-denied.effect")]
    return [] if name == "yes" else [words.say(f"alternate-answer-{name}.effect")]


def _list_settled(brief: MeetingBrief, data: Data, words: Words) -> list[str]:
    """Return a line for each result that the member's answer settled."""
    refs = data.get("settled")
    settled = refs if isinstance(refs, list | tuple) else ()
    return [put_line(put, words) for entry in brief.items for put in entry.put if put.decision.ref in settled]


def _find_sending(brief: MeetingBrief, ident: str) -> Sending | None:
    return next((entry for entry in brief.around.sendings if entry.id == ident), None)
