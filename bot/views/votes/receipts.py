"""Show a member their own votes, and tell them when a vote or proxy stops counting or counts again.

No notification reveals the choice.
"""

from collections.abc import Sequence

from bot.services.briefs.decision import DecisionBrief
from bot.services.votes.my_votes import MyVote
from bot.text import Words, body_words, own, person, strong
from bot.views.components.blocks import Block, Message, actions, button, header, menu, message, section
from bot.views.components.cover import proxy_choices
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.card import offer_comment, render_notice, render_title, summarise
from bot.views.decisions.consensus import own_lines_for, render_choices, to_answer
from bot.views.decisions.layout import Part, by_names, compose_about, join_facts, sitting
from bot.views.decisions.own_vote import (
    can_change_vote,
    can_vote,
    describe_ballot,
    describe_deputy_vote,
    describe_held_reserve,
    describe_proxies_cast,
    explain_voteless_deputy,
    follow_ballot,
    is_vote_changeable,
    may_fall,
    since_cast,
    warn_of_uncounted,
    what_you_can_do,
)
from bot.views.decisions.wording import closing_time, get_wait_minutes, list_early_close, running, until
from bot.views.votes.objections import recorded_receipt
from storage.facts import Nomination

MAX_VOTES = 20

_WHY_UNCOVERED = {"period-over": "alternate-ended-period-over", "holder-left": "alternate-out-left"}
_RULINGS = frozenset({"recused", "holder-recused", "ruling-changed"})
"""The reasons that concern one decision, and leave the rest of the cover in force."""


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

    A temporary receipt cannot be updated when the proxy is cast, so it only opens the request. So does the receipt of
    a holder in reserve, who is not asked.
    """
    held = (*brief.reader.proxies_to_cast, *brief.reader.proxies_in_reserve) if brief.reader else ()
    if brief.reader is None or not held or not running(brief):
        return []
    (proxy, name), is_asked = held[0], bool(brief.reader.proxies_to_cast)
    member = own(name, 60) or words.say("somebody-new")
    prompt = strong(words.say("receipt-proxy-uncast", member=member))
    if is_asked and proxy in brief.reader.asked_elsewhere:
        own_buttons = _render_buttons(brief, words, can_change=is_vote_changeable(brief), changing=False)
        return [section(prompt, words.say("request-elsewhere")), *own_buttons]
    change = buttons.change(brief, words) if is_vote_changeable(brief) else None
    others = menu(change, *offer_comment(brief, words), buttons.needed(brief, words))
    if is_temporary or not is_asked:
        opening = button(
            "task.open", words.say("button-cast-proxy"), f"{brief.body.id}:vote-proxy:{brief.decision.id}:{proxy}"
        )
        note = strong(words.say("receipt-proxy-held", member=member))
        return [
            section(note if is_asked else describe_held_reserve(brief, proxy, words)),
            actions("receipt", opening, others),
        ]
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
    if vote is None or vote.id != follow_ballot(brief, text_of(data, "vote")):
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


def my_votes(votes: Sequence[MyVote], words: Words) -> Message:
    """List the reader's votes, latest first. The notification reveals none of them."""
    title = words.say("title-page-votes")
    rows = [_render_vote(vote, words) for vote in votes[:MAX_VOTES]] or [section(words.say("votes-empty"))]
    overflow = words.say("votes-more")
    return message([title], [header(title), *rows], rest=overflow, footer=overflow if len(votes) > MAX_VOTES else "")


def _render_vote(vote: MyVote, words: Words) -> Block:
    choice = words.say(f"choice-{vote.choice}" if vote.choice else "proxy-instruction-free")
    if vote.was_agreed:
        choice = words.say("uncounted-choice")
    if vote.carried_by == "":
        choice = words.say("decision-notice-by-proxy", choice=choice)
    elif vote.carried_by:
        choice = words.say("votes-by-proxy", choice=choice, who=person(vote.carried_by))
    elif vote.acting:
        choice = words.say("votes-as-deputy", choice=choice, seat=vote.seat_title)
    choice = words.say("vote-on-web", said=choice) if vote.on_web else choice
    ended = f"votes-ended-{vote.ended}"
    receipt = words.say("proxy-vote-receipt", receipt=vote.ballot)
    return section(
        strong(words.called(own(vote.title, 150))),
        join_facts(choice, words.past(vote.cast_at, vote.zone), receipt, vote.ref),
        words.say(ended if words.has(ended) else "votes-ended-other") if vote.ended else "",
        "" if vote.was_agreed else _describe_recording(vote.received, words),
    )


def _describe_recording(received: str, words: Words) -> str:
    if received == "show-of-hands":
        return words.say("hands-my-vote")
    return words.say("votes-recorded", received=words.say(f"received-{received}")) if received else ""


@renders("ballot-void")
def ballot_void(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell a member that their vote no longer counts, and why, or that their deputy's does not."""
    if (deputy := text_of(data, "deputy")) and brief.reader is not None and brief.reader.person.id != deputy:
        lead = words.say("void-deputy", who=by_names(brief, [deputy], words))
        reason = words.say("void-departed" if text_of(data, "why") == "departed" else "void-over-limit")
        return compose_about(brief, words, lead, reason, *(to_answer(brief, words) if can_vote(brief) else ()))
    return compose_about(
        brief,
        words,
        words.say("void-lead"),
        _explain_reason(f"void-{text_of(data, 'why')}", brief, words),
        words.say("void-kept"),
    )


@renders("vote-restored")
def vote_restored(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell someone that a vote of theirs which was set aside counts again."""
    lead, *others = list_restored(data, words) or [words.say("restored-vote")]
    return compose_about(brief, words, lead, *others, actions("restored", buttons.needed(brief, words)))


def list_restored(data: Data, words: Words) -> list[str]:
    """Return a sentence for each thing that a message says counts again."""
    restored = data.get("restored")
    return [words.say(f"restored-{what}") for what in restored] if isinstance(restored, list | tuple) else []


def list_vote_effects(data: Data, words: Words) -> list[str]:
    """Say what a ruling restored, and what it did to a lodged vote. Neither gives the member's choice."""
    lodged = text_of(data, "lodged")
    return [*list_restored(data, words), *([words.say(f"ruled-lodged-{lodged}")] if lodged else [])]


@renders("alternate-ended")
def alternate_ended(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell a deputy that they no longer act for the member, or the member that no one is covering for them."""
    offer = next((offer for offer in brief.nominations if offer.id == text_of(data, "nomination")), None)
    if offer and brief.reader and brief.reader.person.id != offer.person:
        return _render_uncovered(brief, offer, text_of(data, "why"), words)
    member = by_names(brief, [offer.nominated_by], words) if offer else sitting(brief, text_of(data, "seat"), words)
    if text_of(data, "was") == "offered":
        return compose_about(brief, words, words.say("alternate-unasked", seat=member))
    lead = words.say("alternate-left-out" if text_of(data, "why") in _RULINGS else "alternate-ended", seat=member)
    return compose_about(brief, words, lead, _explain_reason(f"alternate-ended-{text_of(data, 'why')}", brief, words))


def _render_uncovered(brief: DecisionBrief, offer: Nomination, why: str, words: Words) -> Message:
    lead = words.say(
        "alternate-out-here" if why in _RULINGS else "alternate-out", who=by_names(brief, [offer.person], words)
    )
    parts: list[Part] = [words.say(_WHY_UNCOVERED.get(why, "alternate-out-why"))]
    if running(brief) and brief.decision.channel == "meeting":
        parts.append(words.say("alternate-out-meeting", **body_words(brief.terms)))
    elif running(brief):
        parts += [words.say("alternate-out-now", moment=until(brief, words)), *to_answer(brief, words)]
    return compose_about(brief, words, lead, *parts)


@renders("proxy-void")
def proxy_void(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the member who gave a proxy, or the one who held it, that it no longer counts."""
    proxy = next((proxy for proxy in brief.proxies if proxy.id == text_of(data, "proxy")), None)
    seat = proxy.grantor if proxy else (text_of(data, "grantor") or text_of(data, "seat"))
    is_own = proxy is not None and brief.reader is not None and brief.reader.person.id == proxy.lodged_by
    lead = words.say("proxy-void-yours") if is_own else words.say("proxy-void-of", seat=sitting(brief, seat, words))
    if text_of(data, "why") in _RULINGS:
        lead = (
            words.say("proxy-left-out-yours")
            if is_own
            else words.say("proxy-left-out-of", seat=sitting(brief, seat, words))
        )
    if proxy is not None and text_of(data, "was") == "offered":
        people = {"who": by_names(brief, [proxy.holder_person], words), "member": sitting(brief, seat, words)}
        lead = words.say("cover-own-ended" if is_own else "cover-ended", **people)
    parts: list[Part] = [_explain_reason(f"proxy-void-{text_of(data, 'why')}", brief, words)]
    if text_of(data, "why") in {"holder-recused", "holder-left", "period-over"} and is_own and running(brief):
        parts += [words.say("proxy-void-again", moment=until(brief, words)), *to_answer(brief, words)]
    return compose_about(brief, words, lead, *parts)


def _explain_reason(key: str, brief: DecisionBrief, words: Words) -> str:
    """Return the message for a reason, or "" if that reason has none."""
    return words.say(key, **body_words(brief.terms)) if words.has(key) else ""
