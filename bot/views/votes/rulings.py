"""The buttons for ruling on a declared interest, and the messages that announce a ruling."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.text import Words, body_words, holder_of, own
from bot.views.components.blocks import Block, Message, actions, asking_first, button, menu
from bot.views.components.message_data import Data, renders, text_of
from bot.views.components.repeated_requests import is_asked_elsewhere
from bot.views.decisions import buttons
from bot.views.decisions.hindrances import disputed
from bot.views.decisions.in_error import describe_withdrawal, render_ask_button
from bot.views.decisions.layout import Part, compose_about
from bot.views.decisions.status import get_headline
from bot.views.decisions.titles import by_names, presiding
from bot.views.decisions.wording import running, until, what_follows
from bot.views.votes.ended import list_vote_effects
from bot.views.votes.recorded_interests import render_receipt
from storage.facts import InError

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief

Choices = tuple[tuple[str, str], ...]

REMOTE: Choices = (
    ("conflict.rule.take-part", "button-take-part"),
    ("conflict.rule.speak", "button-speak"),
    ("conflict.rule.withdraw", "button-withdraw-member"),
)
AT_MEETING = REMOTE
SEND_ALTERNATE = "conflict.rule.send-alternate"
AFTER_CLOSE = (("conflict.rule.take-part", "count-in"), ("conflict.rule.speak", "count-out"))


def rulings(channel: Channel, *, instead: bool) -> Choices:
    """List the rulings on an open vote, as (action ID, label key). `instead`: a deputy could vote for the member."""
    choices = AT_MEETING if channel is Channel.MEETING else REMOTE
    return (*choices, (SEND_ALTERNATE, "button-send-alternate")) if instead else choices


def by_name(name: str, seat: str, words: Words) -> str:
    """Return a plain name with its seat, such as "Huw (Dental Lead)", or only the seat if there is no name."""
    return words.say("seat-of", person=own(name, 80), seat=seat) if name else seat


def final_rulings(conflict: str, ref: str, who: str, words: Words) -> list[Block]:
    """Return the buttons that count a member in or out after the close. They are final, so they ask first.

    `who` names the member who declared the interest.
    """
    title, close = words.say("ruling-title"), words.say("close-form")
    controls = []
    for action, name in AFTER_CLOSE:
        label = words.say(f"button-{name}")
        control = button(action, label, conflict, words.say("button-about", label=label, ref=ref))
        controls.append(asking_first(control, title, words.say(f"ruling-sure-{name}", ref=ref, who=who), label, close))
    return controls


@renders("conflict-ruled")
def conflict_ruled(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the member who declared an interest what the ruling means for their vote, or that it was recorded."""
    conflict_id = text_of(data, "conflict")
    if data.get("is_receipt") and (
        entry := next((row for row in brief.conflicts if row.declaration.id == conflict_id), None)
    ):
        return render_receipt(brief, entry, words)
    if text_of(data, "withdrawal"):
        return _render_withdrawal(brief, data, words)
    in_error = [render_ask_button(conflict_id, words)] if data.get("can_withdraw") else []
    ruling = text_of(data, "ruling") or _find_ruling(brief, conflict_id)
    if not ruling:
        return compose_about(brief, words, words.say("ruled-unknown"))
    facts = {"who": _name_ruler(brief, data, words), **body_words(brief.terms)}
    own_seats = (conflict.declaration.seat for conflict in brief.conflicts if conflict.declaration.id == conflict_id)
    is_directors = any(map(brief.terms.is_left_to_directors, own_seats))
    if ruling == "take-part" and _is_barred_by_another(brief, conflict_id):
        cleared = words.say("directors-ruled.another" if is_directors else "ruled-another", **facts)
        return compose_about(brief, words, words.say("ruled-still-barred"), cleared)
    ruled_by = "directors-ruled" if is_directors else "ruled-by"
    was_asked = any(
        conflict.declaration.id == conflict_id and conflict.declaration.raised_by for conflict in brief.conflicts
    )
    parts: list[Part] = [
        words.say("ruled-abstains-no-more" if was_asked and ruling == "take-part" else ruled_by, **facts)
    ]
    if text_of(data, "ballot"):
        parts.append(words.say("ruled-void"))
    parts += list_vote_effects(data, words)
    if ruling == "send-alternate" and _has_restored_seat(data):
        parts.append(actions("in-error", *in_error) if in_error else "")
    elif ruling == "send-alternate":
        send = buttons.about(brief, "alternate.send", words.say("button-alternate", **body_words(brief.terms)), words)
        parts += [words.say("ruled-no-count-yet"), *([actions("send", send, *in_error)] if running(brief) else [])]
    elif ruling != "take-part":
        parts += [words.say("ruled-no-count"), actions("in-error", *in_error) if in_error else ""]
    elif running(brief) and not brief.is_being_recorded:
        parts += _offer_vote(brief, data, words, in_error)
    return compose_about(brief, words, words.say(f"ruled-{ruling}", **facts), *parts)


def _render_withdrawal(brief: DecisionBrief, data: Data, words: Words) -> Message:
    answer = text_of(data, "withdrawal")
    lead, detail = describe_withdrawal(answer, by_names(brief, [text_of(data, "by")], words), words)
    parts: list[Part] = [detail, *list_vote_effects(data, words)]
    if answer == InError.AGREED and _is_barred_by_another(brief, text_of(data, "conflict")):
        parts.append(words.say("ruled-still-barred"))
    elif answer == InError.AGREED and running(brief) and not brief.is_being_recorded:
        parts += _offer_vote(brief, data, words, [])
    return compose_about(brief, words, lead, *parts)


def _has_restored_seat(data: Data) -> bool:
    """Return whether the member's seat has its vote back. A proxy that they hold is another seat's."""
    restored = data.get("restored")
    return isinstance(restored, list | tuple) and any(what != "held" for what in restored)


def _offer_vote(brief: DecisionBrief, data: Data, words: Words, in_error: list[Block]) -> list[Part]:
    """Offer the vote, unless the seat's vote stands or a live request asks for it."""
    others, reader = actions("in-error", buttons.needed(brief, words), menu(*in_error)), brief.reader
    if _has_restored_seat(data) or (reader is not None and reader.my_ballot is not None):
        return [others]
    if reader is not None and reader.deputy_vote is not None and not reader.deputy_vote.can_replace:
        return [words.say("you-voted-by", who=by_names(brief, [reader.deputy_vote.person], words)), others]
    deadline = words.say("ruled-take-part-by", moment=until(brief, words))
    if is_asked_elsewhere(brief):
        return [deadline, words.say("request-elsewhere"), others]
    return [deadline, buttons.voting(brief, words, *filter(None, [menu(*in_error)]))]


def _is_barred_by_another(brief: DecisionBrief, conflict_id: str) -> bool:
    """Return whether the person with this interest has been recused because of another interest."""
    people = {
        conflict.declaration.declared_by for conflict in brief.conflicts if conflict.declaration.id == conflict_id
    }
    others = (
        conflict
        for conflict in brief.conflicts
        if conflict.declaration.id != conflict_id and conflict.declaration.declared_by in people
    )
    return any(conflict.declaration.ruling is not None and conflict.declaration.ruling.recuses for conflict in others)


@renders("ruling-given")
def ruling_given(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the channel about a ruling after the close, and the result that it leads to."""
    facts = {
        "who": by_names(brief, [text_of(data, "by")], words),
        "seat": holder_of(brief.terms, text_of(data, "of_seat"), words),
    }
    key = "directors-ruled." if brief.terms.is_left_to_directors(text_of(data, "of_seat")) else "ruling-given-"
    lead = words.say(f"{key}{_get_direction(data)}", **facts)
    return compose_about(brief, words, lead, _describe_result(brief, words), what_follows(brief, words))


@renders("ruled-after-close")
def ruled_after_close(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the member who declared an interest whether they count, and the result."""
    key = "directors-ruled" if brief.terms.is_left_to_directors(text_of(data, "of_seat")) else "ruled-by"
    ruled_by = words.say(key, who=by_names(brief, [text_of(data, "by")], words))
    parts = (ruled_by, _describe_result(brief, words), disputed(brief, words), buttons.explain(brief, words))
    return compose_about(brief, words, words.say(f"ruled-after-close-{_get_direction(data)}"), *parts)


def _get_direction(data: Data) -> str:
    return "in" if text_of(data, "ruling") == "take-part" else "out"


def _describe_result(brief: DecisionBrief, words: Words) -> str:
    if brief.outcome is None:
        return ""
    return words.say("ruling-given-result", result=get_headline(brief, brief.outcome, words).text)


def _name_ruler(brief: DecisionBrief, data: Data, words: Words) -> str:
    conflict = next((c for c in brief.conflicts if c.declaration.id == text_of(data, "conflict")), None)
    return (
        by_names(brief, [conflict.declaration.ruled_by], words)
        if conflict and conflict.declaration.ruled_by
        else presiding(brief, words)
    )


def _find_ruling(brief: DecisionBrief, conflict: str) -> str:
    declared = next((c for c in brief.conflicts if c.declaration.id == conflict), None)
    return declared.declaration.ruling.value if declared and declared.declaration.ruling else ""
