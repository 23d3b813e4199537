"""Tell members how someone else recorded their attendance at a meeting, and announce that they dispute it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING

from bot.text import own, own_lines
from bot.views.components.blocks import Block, Message, actions
from bot.views.components.message_data import renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.consensus import to_open_again
from bot.views.decisions.hindrances import describe_others, objections
from bot.views.decisions.layout import Quote, compose_about
from bot.views.votes.naming import by_name, speaker
from bot.views.votes.settling_objections import add_correcting, describe_ending

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from storage.facts.around_meetings import Denial

Data = Mapping[str, object]

MAX_REASON_LENGTH, TEXT = 500, 1900
OF_PROXY = ("by-proxy", "set-aside")


@renders("counted")
def counted(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell a member how someone else recorded their part in a meeting, with a way to correct it."""
    if brief.decision.current_state == "withdrawn":
        return compose_about(brief, words, words.say("counted-struck-out"))
    if data.get("is_over"):
        return compose_about(brief, words, words.say("counted-no-longer"))
    meeting, reader = text_of(data, "meeting"), brief.reader.person.id if brief.reader else ""
    how, answer = text_of(data, "how") or _infer_how_counted(brief, meeting), text_of(data, "answer") or "none"
    if how == "silent" and brief.reader and (now := brief.reader.counted) and now.how == how:
        answer = now.answer or "none"  # A casting vote comes after this notice is queued.
    held_at = datetime.fromisoformat(written) if (written := text_of(data, "held_at")) else brief.decision.opened_at
    lead = words.say(
        "counted-by", who=by_name(brief, text_of(data, "by")), date=words.past(held_at, brief.decision.zone)
    )
    denial = next(
        (denial for denial in _get_denials(brief) if (denial.meeting, denial.person) == (meeting, reader)), None
    )
    if denial is None and _is_outdated(brief, meeting, (how, answer)):
        return _render_corrected(brief, meeting, words)
    is_decisive = how == "proxied" and brief.outcome is not None and "member" in brief.outcome.waiting_for
    label = words.say("button-confirm-again" if denial else "button-were-you-there" if is_decisive else "title-object")
    advice = {"proxied": "counted-how-proxied" if is_decisive else "counted-how-settled", "gone": "counted-how-gone"}
    return compose_about(
        brief,
        words,
        lead,
        Quote("" if answer == "agreed" else own_lines(brief.decision.text, TEXT, words.say("cut-here-closed"))),
        words.money(brief.amount_pence) if how in OF_PROXY and brief.amount_pence else "",
        words.say(f"counted-{how}", answer=answer),
        words.say(f"counted-said-{denial.kind}") if denial else words.say(advice[how]) if how in advice else "",
        words.say("recorded-overruled") if denial is None and reader in brief.recording.endings.overruled else "",
        *_offer_objecting(brief, label, words, has_objected=denial is not None),
    )


def _offer_objecting(brief: DecisionBrief, label: str, words: Words, *, has_objected: bool = False) -> list[Block]:
    now = brief.reader.counted if brief.reader else None
    is_final = now.is_final if now else brief.recording.endings.are_hands_final
    return (
        [] if is_final and not has_objected else [actions("object", buttons.about(brief, "vote.object", label, words))]
    )


def _is_outdated(brief: DecisionBrief, meeting: str, told: tuple[str, str]) -> bool:
    """Return whether a correction has met the reader's objection, or changed what this notice told them."""
    if brief.reader is None:
        return False
    now = brief.reader.counted
    is_changed = now is None or (now.meeting == meeting and (now.how, now.answer or "none") != told)
    return brief.reader.person.id in brief.recording.endings.upheld or (
        brief.recording.endings.is_corrected and is_changed
    )


def _render_corrected(brief: DecisionBrief, meeting: str, words: Words) -> Message:
    """Say that the record was corrected, and what it now says of the reader. The notification leaves out their vote."""
    reader = brief.reader
    now = reader.counted if reader and reader.counted and reader.counted.meeting == meeting else None
    recorded = words.say(f"counted-{now.how}", answer=now.answer or "none") if now else ""
    if now is None and reader is not None and reader.my_ballot is not None:
        key = "counted-agreed" if brief.reached.was_agreed else "object-recorded"
        recorded = words.say(key, choice=words.say(f"choice-{reader.my_ballot[0]}"))
    is_upheld = reader is not None and reader.person.id in brief.recording.endings.upheld
    lead = words.say("objection-upheld-own" if is_upheld else "counted-corrected")
    offer = _offer_objecting(brief, words.say("title-object"), words) if recorded else []
    return Message(compose_about(brief, words, lead).text, compose_about(brief, words, lead, recorded, *offer).blocks)


def _infer_how_counted(brief: DecisionBrief, meeting: str) -> str:
    """Infer how a member was counted, for messages queued by a release that did not store it."""
    return "agreed" if brief.room is not None and brief.room.meeting == meeting else "ratified"


def _get_denials(brief: DecisionBrief) -> tuple[Denial, ...]:
    return brief.dispute.denials if brief.dispute is not None else ()


@renders("count-denied")
def count_denied(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the channel, the secretary and the recorder that a member disputes the record, and what follows."""
    who, seat = text_of(data, "person"), text_of(data, "seat")
    denial = next((denial for denial in _get_denials(brief) if (denial.person, denial.seat) == (who, seat)), None)
    lead = words.say(
        f"count-denied-{denial.kind if denial else 'nothing'}", who=speaker(brief, by_name(brief, who), seat, words)
    )
    if denial is None and (ending := describe_ending(brief, who, words)):
        return compose_about(brief, words, ending, objections(brief, words))
    reason = Quote(own(denial.words, MAX_REASON_LENGTH) if denial else "")
    effect, others = objections(brief, words, but=seat), describe_others(data, words)

    def render(*more: Block) -> Message:
        return compose_about(brief, words, lead, reason, effect, others, *more, *to_open_again(brief, words))

    return add_correcting(render, brief, who, denial.claim, words) if denial else render()
