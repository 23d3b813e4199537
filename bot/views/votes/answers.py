"""The messages that report what was recorded, decided or refused, and what the reader can do instead."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import datetime
from typing import Protocol

from bot.rules.facts.findings import Finding
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.participants.viewers import Seated
from bot.services.results.status import State
from bot.text import Words, body_words, own, own_lines, spoken, strong
from bot.views.components import pages
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    note,
    quote,
    rich,
    row_button,
)
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.card import render_notice
from bot.views.decisions.consensus import answering, to_open_again
from bot.views.decisions.interests import member_barred
from bot.views.decisions.layout import Quote, by_names, compose_about, get_cost
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.own_vote import (
    can_vote,
    describe_deputising,
    describe_own_reserve,
    find_own_response,
    is_vote_changeable,
    lodged,
    proxy_quorum,
    signing,
)
from bot.views.decisions.result import result
from bot.views.decisions.status import is_veto
from bot.views.decisions.wording import closing_time, instruction, named, running
from bot.views.votes.chairs_action import offer_after_decline
from bot.views.votes.reminders import render_request, spent
from storage.facts import Nomination


class Place(Protocol):
    """The context in which an action was refused: a decision, a meeting or a committee."""

    @property
    def terms(self) -> Terms: ...
    @property
    def held(self) -> Mapping[str, str]:
        """Return the names of the seat holders, by seat."""
        ...

    @property
    def mine(self) -> frozenset[str]:
        """Return the reader's seats."""
        ...

    @property
    def names(self) -> Mapping[str, str]:
        """Return the names of the seat holders, by person ID."""
        ...


def knowing(words: Words, place: Place | None) -> Words:
    """Return `Words` that refer to the seat holders in `place` by name, and to the reader as "you"."""
    return words if place is None else words.naming(place.held, place.mine, place.names)


def decision_of(place: Place | None) -> DecisionBrief | None:
    """Return `place` if it is a decision, or else None."""
    return place if isinstance(place, DecisionBrief) else None


def name_act(act: str, finding: Finding, brief: DecisionBrief | None) -> str:
    """Return the name of a refused action. A voter whose earlier vote still counts was only refused a change."""
    has_voted = brief is not None and brief.reader is not None and brief.reader.my_ballot is not None
    is_change = finding.code == "ballot-stands" or (has_voted and finding.code in {"closed", "decision-closed"})
    return "ballot-change" if act == "ballot" and is_change else act


def page(finding: Finding, place: Place | None, words: Words) -> Block:
    """Render a refusal as a modal, in place of a form.

    It offers only vote buttons, because opening another modal could exceed Slack's limit.
    """
    view = pages.refusal(finding, place.terms if place else None, knowing(words, place))
    brief = decision_of(place)
    offered = _offer_vote(brief, words) if brief and _offer_vote in _find_alternatives(finding, brief) else []
    return {**view, "blocks": [*view["blocks"], *offered]}


def instead(finding: Finding, brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the buttons for what the reader can do instead of the refused action, if anything."""
    return [row for way in _find_alternatives(finding, brief) for row in way(brief, words)]


def _offer_vote(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the vote or consensus buttons, if the reader has yet to vote or can change their vote."""
    reader = brief.reader
    if reader is None or reader.recused or not running(brief) or brief.is_being_recorded:
        return []
    if not reader.owes and (reader.my_ballot is None or not is_vote_changeable(brief)):
        return []
    return [answering(brief, words) if brief.consenting else buttons.voting(brief, words)]


def _offer_details(brief: DecisionBrief, words: Words) -> list[Block]:
    return [actions("needed", buttons.needed(brief, words))] if running(brief) else []


def _offer_explanation(brief: DecisionBrief, words: Words) -> list[Block]:
    """Return the buttons that explain a closed decision and, if the reader may, reopen it."""
    return [] if running(brief) else [buttons.explain(brief, words), *to_open_again(brief, words)]


Way = Callable[[DecisionBrief, "Words"], "list[Block]"]
INSTEAD: Mapping[str, Way] = {
    **dict.fromkeys(("already-voted", "several-seats", "own-vote-recorded"), _offer_vote),
    **dict.fromkeys(("no-alternates", "no-proxies", "proxy-chain", "proxy-to-oneself"), _offer_vote),
    **dict.fromkeys(("no-consensus-sought", "vote-comes-later", "vote-already-open"), _offer_vote),
    **dict.fromkeys(("decision-still-open", "still-open"), _offer_details),
    **dict.fromkeys(
        ("decision-closed", "closed", "decision-withdrawn", "overtaken", "rescinded", "opened-again"),
        _offer_explanation,
    ),
    **dict.fromkeys(("no-signature-wanted", "already-signed"), _offer_explanation),
    **dict.fromkeys(("count-disputed", "votes-disputed", "departure-disputed"), _offer_explanation),
    **dict.fromkeys(("no-ratification-wanted", "no-tie-to-break", "no-tie", "casting-given"), _offer_explanation),
    **dict.fromkeys(("no-confirmation-wanted", "already-confirmed", "casting-ended"), _offer_explanation),
}
"""Maps a refusal's code to the buttons to offer instead. Other codes have no useful alternative."""


def _find_alternatives(finding: Finding, brief: DecisionBrief) -> tuple[Way, ...]:
    """Return the button renderers for a refusal, or none if it concerns another member's seat."""
    way = INSTEAD.get(finding.code)
    return (way,) if way is not None and finding.facts.get("seat", "") in {"", *brief.mine} else ()


@renders("refusal")
def refusal(place: DecisionBrief | Seated | None, data: Data, words: Words) -> Message:
    """Tell a user that their action was refused, citing the clause and offering what they can do instead."""
    stored = data.get("finding")
    finding = _omit_title(spoken(stored if isinstance(stored, Mapping) else {}))
    brief = decision_of(place)
    act = name_act(text_of(data, "act"), finding, brief)
    lines = [knowing(words, place).reason(finding, place.terms if place else None, marked=True, act=act)]
    if brief is None:
        return note(lines)
    key = "refusal-about-open" if running(brief) and brief.decision.closes_at else "refusal-about"
    lines += [
        words.say(key, decision=_name_discreetly(brief, words), moment=closing_time(brief, words)),
        *signing(brief, words),
    ]
    return note(lines, *instead(finding, brief, words))


def _omit_title(finding: Finding) -> Finding:
    """A refusal is never edited to follow an agenda item, which is or may become confidential."""
    return replace(finding, facts={name: fact for name, fact in finding.facts.items() if name != "title"})


def _name_discreetly(brief: DecisionBrief, words: Words) -> str:
    """Name a decision for a notification, in which a confidential title must not appear."""
    return named(brief, words) if brief.decision.confidential is None else brief.decision.ref


@renders("private-answer")
def private_answer(brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Answer a user's question privately with a finding, citing its clause if it has one."""
    stored = data.get("finding")
    finding = spoken(stored if isinstance(stored, Mapping) else data)
    lines = [words.finding(finding, brief.terms if brief else None, marked=True)]
    if brief is not None:
        lines.append(words.say("refusal-about", decision=_name_discreetly(brief, words)))
    return note(lines)


@renders("alternate-answered")
def alternate_answered(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the member whether their deputy accepted. A deputy who has accepted gets the request to vote instead."""
    offer = next((nomination for nomination in brief.nominations if nomination.id == text_of(data, "nomination")), None)
    accepted = _is_accepted(data, offer.state if offer else "")
    if accepted and offer and brief.reader and brief.reader.person.id == offer.person:
        return _ask_deputy_to_vote(brief, offer, words)
    who = by_names(brief, [offer.person if offer else text_of(data, "person")], words)
    if accepted and offer and offer.state == "accepted" and _is_over_limit(brief, offer) and can_vote(brief):
        return render_request(brief, words, words.say("deputy-over-limit", who=who))
    if accepted:
        return render_notice(
            brief, words, [_describe_deputy(brief, offer, who, words)], *_offer_to_end(brief, offer, words)
        )
    is_barred = offer is not None and member_barred(brief, offer.seat)
    advice = words.say("cover-ask-another" if is_barred else "cover-vote-or-ask")
    return render_notice(
        brief, words, [words.say("cover-deputy-declined", who=who), advice if _is_unvoted(brief) else ""]
    )


def _offer_to_end(brief: DecisionBrief, offer: Nomination | None, words: Words) -> list[Block]:
    """Return the button with which a member takes back a vote that their deputy has not yet cast."""
    if offer is None or offer.state != "accepted" or brief.decision.channel == "meeting" or not _is_unvoted(brief):
        return []
    return [
        actions(
            "away", row_button("away.cancel", "button-mandate-end", f"nomination:{offer.id}", brief.decision.ref, words)
        )
    ]


def _is_unvoted(brief: DecisionBrief) -> bool:
    """Return whether the vote is open and the reader's seat has not voted."""
    return running(brief) and not any(seat.has_voted and seat.seat in brief.mine for seat in brief.seats)


def _describe_deputy(brief: DecisionBrief, offer: Nomination | None, who: str, words: Words) -> str:
    """Tell a member what has come of their deputy's acceptance."""
    if offer is not None and offer.state in ("ended", "declined"):
        return words.say("alternate-out-here", who=who)
    if brief.reader is not None and brief.reader.my_ballot is not None:
        return words.say("request-voted")
    if (proxy := lodged(brief)) is not None and proxy.is_binding and running(brief):
        return words.say("deputy-after-instruction", who=who)
    if offer is not None and _has_answered(brief, offer.seat) and not find_own_response(brief):
        return words.say("you-voted-by", who=who)
    if offer is not None and _is_over_limit(brief, offer):
        return words.say("deputy-over-limit", who=who)
    if running(brief) and (reserve := describe_own_reserve(brief, words)):
        return reserve
    return words.say("you-vote-by" if running(brief) else "cover-closed", who=who)


def _is_over_limit(brief: DecisionBrief, offer: Nomination) -> bool:
    return any(seat.over_limit for seat in brief.seats if seat.seat == offer.seat)


def _has_answered(brief: DecisionBrief, seat: str) -> bool:
    return any(holder.seat == seat and holder.answered for holder in brief.seats)


def _ask_deputy_to_vote(brief: DecisionBrief, offer: Nomination, words: Words) -> Message:
    if offer.state in ("ended", "declined"):
        member = by_names(brief, [offer.nominated_by], words)
        return render_notice(brief, words, [words.say("alternate-left-out", seat=member)])
    has_responded = brief.reader is not None and brief.reader.my_ballot is not None
    if not running(brief) or has_responded or _has_answered(brief, offer.seat):
        return spent(brief, {}, words)
    if brief.reader is not None and brief.reader.not_yet is not None:
        return render_notice(brief, words, [words.why(brief.reader.not_yet, brief.terms)])
    return render_request(brief, words, *describe_deputising(brief, offer.seat, words))


@renders("proxy-answered")
def proxy_answered(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the member whether their proxy was accepted. The notification never has their instruction."""
    proxy = next((lodged_proxy for lodged_proxy in brief.proxies if lodged_proxy.id == text_of(data, "proxy")), None)
    who = by_names(brief, [proxy.holder_person if proxy else text_of(data, "holder")], words)
    if not _is_accepted(data, proxy.state if proxy else ""):
        advice = words.say("cover-vote-or-ask") if _is_unvoted(brief) else ""
        return render_notice(brief, words, [words.say("cover-proxy-declined", who=who), advice])
    lines = [describe_own_reserve(brief, words) or words.say("you-lodged", who=who), words.say(proxy_quorum(brief))]
    if proxy is None:
        return render_notice(brief, words, lines)
    if proxy.state == "ended":
        return render_notice(brief, words, [words.say("mandate-proxy-ended-given", who=who)])
    if not brief.consenting and _has_answered(brief, proxy.grantor):
        reason = words.say("proxy-void-voted", **body_words(brief.terms))
        return render_notice(brief, words, [words.say("proxy-void-yours"), reason])
    if not running(brief):
        return spent(brief, {}, words)
    is_known = proxy.instruction is not None or proxy.id in brief.free_proxies
    instructed = words.say("you-instructed", choice=instruction(proxy.instruction, words)) if is_known else ""
    can_cancel = proxy.state == "accepted"
    rows = [buttons.answer(words, "proxy", proxy.id, ("proxy.revoke", "button-proxy-revoke"))] if can_cancel else []
    return render_notice(brief, words, [lines[0], instructed, lines[1]], *rows, summary=lines)


@renders("result-notice")
def result_notice(brief: DecisionBrief, _data: Data, words: Words) -> Message:
    """Send one person the same result as the channel gets."""
    return result(brief, words)


@renders("signature-given")
def signature_given(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the Chair and proposer about a signature, or them and the channel of a refusal or a veto."""
    signature = brief.signature
    if signature is None:
        return result(brief, words)
    is_signed = data.get("signed", signature.signed)
    answer = "signed" if is_signed else "vetoed" if is_veto(brief) else "declined"
    who = by_names(brief, [text_of(data, "person") or signature.person], words)
    at = datetime.fromisoformat(written) if (written := text_of(data, "at")) else signature.at
    lead = words.say("signature-answered", who=who, answer=answer, date=words.past(at, brief.decision.zone))
    steps = NextSteps(brief, brief.outcome, words) if brief.outcome else None
    lines = (
        []
        if steps is None
        else steps.list_lines()
        if is_signed
        else [strong(steps.get_instruction()), steps.describe_revival()]
    )
    if signature.signed and not is_signed:
        signer, day = by_names(brief, [signature.person], words), words.past(signature.at, brief.decision.zone)
        lines.insert(0, words.say("signature-answered", who=signer, answer="signed", date=day))
    if answer == "declined" and brief.status.state is State.DECLINED:
        lines.append(words.say("signatory-can-still-sign"))
    reason = Quote(text_of(data, "reason") if "signed" in data else signature.reason)
    row = [] if is_signed else offer_after_decline(brief, words)
    return compose_about(brief, words, lead, reason, *lines, *row, facts=[get_cost(brief, words)])


@renders("ratified")
def ratified(brief: DecisionBrief, data: Data, words: Words) -> Message:  # noqa: ARG001 - every renderer takes these
    """Render a ratification announcement queued by an earlier release. It now shows the decision's result."""
    return result(brief, words)


@renders("withdrawn")
def withdrawn(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the channel that a proposal was withdrawn, or replaced by an amended one."""
    by = text_of(data, "by") or text_of(data, "person")
    who = by_names(brief, [by], words) if by else ""
    if ref := text_of(data, "amended"):
        lines = [words.say("amended", ref=ref, who=who), words.say("amended-lapses")]
        old, new = brief.amount_pence or 0, data.get("cost")
        if isinstance(new, int) and new != old and brief.decision.confidential is None:
            lines.insert(1, words.say("amended-cost", old=words.money(old), new=words.money(new)))
        return render_notice(brief, words, lines)
    lines = [words.say("withdrawn-by", who=who), words.say("withdrawn-votes")] if who else [words.say("withdrawn")]
    lines += [words.say("restore-withdrawn")] if data.get("restored") else []
    reason = own_lines(text_of(data, "reason"), 1000)
    summary = [*lines, reason if brief.decision.confidential is None else ""]
    return render_notice(brief, words, lines, *([rich(quote(reason))] if reason else []), summary=summary)


def welcome(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the demo's channel what Quorate is."""
    return note([words.say("welcome", body=own(text_of(data, "body"), 100))])


def _is_accepted(data: Data, state: str) -> bool:
    answer = data.get("accepted", data.get("accept"))
    return answer if isinstance(answer, bool) else (text_of(data, "state") or state) == "accepted"
