"""Tell members how someone else recorded their attendance at a meeting, and let them dispute it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING

from bot.text import own, own_lines, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, context, section
from bot.views.components.form import question
from bot.views.components.message_data import text_of
from bot.views.decisions import buttons
from bot.views.decisions.consensus import to_open_again
from bot.views.decisions.hindrances import objections
from bot.views.decisions.layout import Quote, compose_about, get_title
from bot.views.votes import statement_forms
from bot.views.votes.naming import by_name, speaker

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from storage.facts.around_meetings import Denial

Data = Mapping[str, object]

MAX_REASON_LENGTH, TEXT = 500, 1900
SAID = {"gone": ("agreeing", "nothing"), "unnamed": ("absent", "nothing")}
OF_PROXY = ("by-proxy", "set-aside")
"""The objections available for each way of being counted. Any way not listed allows all three."""
VOTED = frozenset({"against", "abstained", "no-vote", "refused-agreed", "refused-against", "refused-abstained"})
"""The answers on a ratification that a member may want to change to a vote which this form does not offer."""
VOTE = "vote:"
"""The prefix of an answer that objects to the recorded vote whose reference follows."""


def counted(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell a member how someone else recorded their part in a meeting, with a way to correct it."""
    if brief.state == "withdrawn":
        return compose_about(brief, words, words.say("counted-struck-out"))
    if data.get("is_over"):
        return compose_about(brief, words, words.say("counted-no-longer"))
    meeting, reader = text_of(data, "meeting"), brief.reader.person.id if brief.reader else ""
    how, answer = text_of(data, "how") or _infer_how_counted(brief, meeting), text_of(data, "answer") or "none"
    held_at = datetime.fromisoformat(written) if (written := text_of(data, "held_at")) else brief.opened_at
    lead = words.say("counted-by", who=by_name(brief, text_of(data, "by")), date=words.past(held_at, brief.zone))
    denial = next(
        (denial for denial in _get_denials(brief) if (denial.meeting, denial.person) == (meeting, reader)), None
    )
    is_decisive = how == "proxied" and brief.outcome is not None and "member" in brief.outcome.waiting_for
    label = words.say("button-confirm-again" if denial else "button-were-you-there" if is_decisive else "title-object")
    advice = {"proxied": "counted-how-proxied" if is_decisive else "counted-how-settled", "gone": "counted-how-gone"}
    return compose_about(
        brief,
        words,
        lead,
        Quote("" if answer == "agreed" else own_lines(brief.text, TEXT, words.say("cut-here-closed"))),
        words.money(brief.amount_pence) if how in OF_PROXY and brief.amount_pence else "",
        words.say(f"counted-{how}", answer=answer),
        words.say(f"counted-said-{denial.kind}") if denial else words.say(advice[how]) if how in advice else "",
        actions("object", buttons.about(brief, "vote.object", label, words)),
    )


def _infer_how_counted(brief: DecisionBrief, meeting: str) -> str:
    """Infer how a member was counted, for messages queued by a release that did not store it."""
    return "agreed" if brief.room is not None and brief.room.meeting == meeting else "ratified"


def _get_denials(brief: DecisionBrief) -> tuple[Denial, ...]:
    return brief.dispute.denials if brief.dispute is not None else ()


def count_denied(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the channel, the secretary and the recorder that a member disputes the record, and what follows."""
    who, seat = text_of(data, "person"), text_of(data, "seat")
    denial = next((denial for denial in _get_denials(brief) if (denial.person, denial.seat) == (who, seat)), None)
    lead = words.say(
        f"count-denied-{denial.kind if denial else 'nothing'}", who=speaker(brief, by_name(brief, who), seat, words)
    )
    reason = Quote(own(denial.words, MAX_REASON_LENGTH) if denial else "")
    return compose_about(brief, words, lead, reason, objections(brief, words), *to_open_again(brief, words))


def objection(brief: DecisionBrief, words: Words) -> Block:
    """Render the form that disputes how the reader was counted at a meeting, or a vote recorded for them.

    Someone who was counted on the ratification, and also had their original vote recorded, chooses between the two.
    """
    reader = brief.reader
    if reader is None or reader.counted is None:
        return statement_forms.objection(brief, words)
    latest = {vote.seat: vote for vote in brief.recorded if vote.can_be_disputed_by(reader.person.id)}
    votes = [vote for vote in latest.values() if vote.objected_at is None]
    if votes and brief.room is not None and brief.room.meeting == reader.counted.meeting:
        return statement_forms.objection(brief, words)
    how, answer = reader.counted.how.value, reader.counted.answer
    answer = answer if answer in VOTED else "none"
    keys = {name: f"not-so-{name}-{how}" for name in SAID.get(how, ("absent", "agreeing", "nothing"))}
    was_absent = any((denial.person, denial.said) == (reader.person.id, "absent") for denial in _get_denials(brief))
    if how in OF_PROXY:  # "The record is correct" only withdraws an objection. Confirming has its own request.
        has_objected = any(denial.person == reader.person.id for denial in _get_denials(brief))
        keys = {"agreeing": "proxy-objection-set-aside" if how == "set-aside" else "proxy-objection-counted"}
        keys |= {"nothing": "not-so-nothing"} if has_objected else {}
    notes = dict.fromkeys(keys, words.say("not-so-withdraws") if was_absent else "")
    notes["absent"] = words.say("not-so-whole-meeting")
    choices = [
        (name, words.say(key if words.has(key) else f"not-so-{name}"), notes[name]) for name, key in keys.items()
    ]
    choices += [
        (f"{VOTE}{vote.ballot}", words.say("not-so-proxy" if vote.proxy else "not-so-vote"), "") for vote in votes
    ]
    why = question("words", "object-words", words, optional=True)
    intro = section(strong(get_title(brief, words)), words.say(f"counted-{how}", answer=answer))
    return form.sheet(
        "vote.object",
        "not-so",
        [
            intro,
            form.picked(question("said", "not-so-said", words), choices),
            *([context(words.say("not-so-other-vote"))] if answer in VOTED else []),
            form.typed(why, lines=True, most=MAX_REASON_LENGTH),
        ],
        words,
        about=brief.id,
    )
