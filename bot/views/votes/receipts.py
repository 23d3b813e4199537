"""Receipts, which show a member their own vote. No notification reveals the choice."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own, strong
from bot.views.components.blocks import Block, Message, actions, button, menu, message, section
from bot.views.components.cover import proxy_choices
from bot.views.components.message_data import Data, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.comments import offer_comment
from bot.views.decisions.consensus import own_lines_for, render_choices
from bot.views.decisions.details import closing_time, get_wait_minutes, list_early_close
from bot.views.decisions.layout import join_facts
from bot.views.decisions.readers import (
    can_change_vote,
    can_vote,
    describe_ballot,
    describe_deputy_vote,
    describe_proxies_cast,
    explain_voteless_deputy,
    is_vote_changeable,
    may_fall,
    since_cast,
    warn_of_uncounted,
    what_you_can_do,
)
from bot.views.decisions.titles import by_names
from bot.views.decisions.vote_blocks import render_notice, render_title, summarise
from bot.views.decisions.wording import running
from bot.views.votes.recorded_votes import recorded_receipt

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief


@renders("receipt")
def receipt(
    brief: DecisionBrief, data: Data, words: Words, *, changing: bool = False, is_temporary: bool = False
) -> Message:
    """Render the receipt for one ballot. With `changing`, the three vote buttons replace Change vote."""
    seat, ballot = text_of(data, "seat"), text_of(data, "ballot")
    acting_for = seat if text_of(data, "capacity") == "alternate" else ""
    voted = describe_ballot(brief, text_of(data, "choice"), acting_for, words)
    ended = words.say("receipt-overtaken") if data.get("stands") is False else since_cast(brief, ballot, words)
    if ended := ended or explain_voteless_deputy(brief, words):
        return render_notice(brief, words, [ended, voted], summary=[ended])
    lines = [*_list_next_steps(brief, words), *own_lines_for(brief, seat, words), may_fall(brief, seat, words)]
    if warning := warn_of_uncounted(brief, words):
        lines.insert(0, warning)
    if running(brief) and brief.terms.ballots.shown == "as-cast":
        lines.append(words.say("receipt-shown-as-cast"))
    recorded = ""
    if brief.reader is not None and (cast_at := brief.reader.voted_at) is not None:
        day, time = words.past(cast_at, brief.decision.zone), words.clock(cast_at, brief.decision.zone)
        recorded = words.say("receipt-recorded", day=day, time=time)
    proxy = [] if changing else _render_next_proxy(brief, words, is_temporary=is_temporary)
    blocks = [
        *render_title(brief, words),
        section(strong(voted), *map(strong, describe_proxies_cast(brief, words)), *lines),
        *(proxy or _render_buttons(brief, words, can_change=is_vote_changeable(brief), changing=changing)),
    ]
    text = summarise(brief, words, words.say("receipt-notified"), *lines)
    return message([text], blocks, footer=join_facts(recorded, brief.decision.ref))


def render_own_vote(
    brief: DecisionBrief, words: Words, *, changing: bool = False, is_temporary: bool = False
) -> Message:
    """Render the receipt for the vote that counts now, or else the reader's position."""
    words = words.naming(brief.held).in_currency(brief.terms.currency)
    reader = brief.reader
    if reader is not None and reader.my_ballot is not None:
        choice, ballot = reader.my_ballot
        seat = reader.voted_for or next((seat for seat in reader.seats if seat in brief.terms.voters), "")
        capacity = "alternate" if reader.voted_for else "self"
        data = {"ballot": ballot, "choice": choice.value, "seat": seat, "capacity": capacity}
        recorded = recorded_receipt(brief, data, words, changing=changing)
        return recorded or receipt(brief, data, words, changing=changing, is_temporary=is_temporary)
    if can_vote(brief):
        rows = [*render_choices(brief, words), actions("receipt", buttons.needed(brief, words))]
    else:
        rows = _render_buttons(brief, words, can_change=can_change_vote(brief), changing=changing)
    lines = what_you_can_do(brief, words) or [words.say("you-need-not")]
    return render_notice(brief, words, lines, *rows, summary=[words.say("receipt-checked")])


def _render_next_proxy(brief: DecisionBrief, words: Words, *, is_temporary: bool) -> list[Block]:
    """Offer the reader's first uncast proxy, with the receipt's own buttons in a menu, or point to its request.

    A temporary receipt cannot be updated when the proxy is cast, so it only opens the request.
    """
    if brief.reader is None or not brief.reader.proxies_to_cast or not running(brief):
        return []
    proxy, name = brief.reader.proxies_to_cast[0]
    member = own(name, 60) or words.say("somebody-new")
    prompt = strong(words.say("receipt-proxy-uncast", member=member))
    if proxy in brief.reader.asked_elsewhere:
        own_buttons = _render_buttons(brief, words, can_change=is_vote_changeable(brief), changing=False)
        return [section(prompt, words.say("request-elsewhere")), *own_buttons]
    change = buttons.change(brief, words) if is_vote_changeable(brief) else None
    others = menu(change, *offer_comment(brief, words), buttons.needed(brief, words))
    if is_temporary:
        opening = button(
            "task.open", words.say("button-cast-proxy"), f"{brief.body.id}:vote-proxy:{brief.decision.id}:{proxy}"
        )
        return [section(strong(words.say("receipt-proxy-held", member=member))), actions("receipt", opening, others)]
    return [
        section(prompt),
        actions(f"proxyvote.{proxy}", *proxy_choices(proxy, brief.decision.ref, words, name), others),
    ]


@renders("deputy-voted")
def deputy_voted(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell a member that their deputy has voted, and whether they can replace that vote."""
    key = "deputy-responded" if brief.consenting else "you-voted-by"
    lead = words.say(key, who=by_names(brief, [text_of(data, "person")], words))
    vote = brief.reader.deputy_vote if brief.reader else None
    if vote is None or vote.id != text_of(data, "vote"):
        is_member = brief.reader is not None and bool(brief.reader.seats)
        return render_notice(brief, words, [lead, words.say("receipt-ended") if is_member else ""])
    can_replace = can_change_vote(brief)
    notes = [words.say("deputy-vote-replace", moment=closing_time(brief, words))] if can_replace else []
    notes += list_early_close(brief, words) if can_replace else []
    rows = _render_buttons(brief, words, can_change=can_replace, changing=False)
    return render_notice(
        brief, words, [describe_deputy_vote(brief, vote, words), *notes], *rows, summary=[lead, *notes]
    )


def _list_next_steps(brief: DecisionBrief, words: Words) -> list[str]:
    if not running(brief):
        return [words.say("withdrawn" if brief.decision.current_state == "withdrawn" else "cover-closed")]
    if brief.needs_no_vote:
        return [words.say("receipt-no-vote")]
    if not is_vote_changeable(brief):
        return [words.say("receipt-stands")]
    if brief.decision.closes_at is None:
        return [words.say("receipt-change-open")]
    return [_describe_time_to_change(brief, words)]


def _describe_time_to_change(brief: DecisionBrief, words: Words) -> str:
    moment = closing_time(brief, words)
    if brief.periods.closes_early:
        return words.say("receipt-change-until-all", moment=moment, minutes=get_wait_minutes(brief))
    return words.say("receipt-change", moment=moment)


def _render_buttons(brief: DecisionBrief, words: Words, *, can_change: bool, changing: bool) -> list[Block]:
    if not running(brief):
        return [buttons.explain(brief, words)]
    if brief.needs_no_vote:
        return [buttons.voting(brief, words, buttons.needed(brief, words))]
    if can_change and changing:
        return render_choices(brief, words)
    change = buttons.change(brief, words) if can_change else None
    return [actions("receipt", change, *offer_comment(brief, words), buttons.needed(brief, words))]
