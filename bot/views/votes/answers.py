"""Messages that tell somebody what was recorded, refused, ruled or decided; they ask for nothing but a vote."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, own, own_lines, person, spoken
from bot.views.components.blocks import (
    Message,
    actions,
    bullets,
    discreetly,
    header,
    message,
    note,
    paragraph,
    quote,
    rich,
    spaced,
)
from bot.views.components.message_data import Data, text_of
from bot.views.decisions import buttons
from bot.views.decisions.conflicts import member_barred
from bot.views.decisions.consensus import to_next_agenda, to_open_again
from bot.views.decisions.details import closing_time, proposing, to_read
from bot.views.decisions.periods import is_veto
from bot.views.decisions.readers import proxy_quorum, signing
from bot.views.decisions.result import first_line, result
from bot.views.decisions.tallies import ratified_how, tally
from bot.views.decisions.titles import by_names, in_short, sitting
from bot.views.decisions.vote_blocks import render_notice
from bot.views.decisions.wording import instruction, named, running, until, what_follows
from bot.views.votes.refused import decision_of, instead, knowing, name_act

if TYPE_CHECKING:
    from bot.services.people.seated import Seated
    from bot.services.read_models.decision import DecisionBrief
    from storage.facts import Nomination


def refusal(place: DecisionBrief | Seated | None, data: Data, words: Words) -> Message:
    """To whoever pressed: which clause stands in the way, that nothing was recorded, and what can be done instead."""
    found = data.get("finding")
    finding = spoken(found if isinstance(found, Mapping) else {})
    brief = decision_of(place)
    act = name_act(text_of(data, "act"), finding, brief)
    lines = [knowing(words, place).reason(finding, place.terms if place else None, marked=True, act=act)]
    if brief is None:
        return note(lines)
    key = "refusal-about-open" if running(brief) and brief.closes_at else "refusal-about"
    lines += [words.say(key, decision=named(brief, words), moment=closing_time(brief, words)), *signing(brief, words)]
    return note(lines, *instead(finding, brief, words))


def private_answer(brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To whoever asked: a fact, with its clause where one speaks."""
    found = data.get("finding")
    finding = spoken(found if isinstance(found, Mapping) else data)
    lines = [words.finding(finding, brief.terms if brief else None, marked=True)]
    if brief is not None:
        lines.append(words.say("refusal-about", decision=named(brief, words)))
    return note(lines)


def alternate_answered(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To whoever nominated: the alternate has accepted or declined."""
    offer = next((n for n in brief.nominations if n.id == text_of(data, "nomination")), None)
    accepted = _accepted(data, offer.state if offer else "")
    if accepted and offer and brief.reader and brief.reader.person.id == offer.person:
        return _now_acting(brief, offer, words)
    who = person(offer.person if offer else text_of(data, "person"))
    facts = {"who": who, "decision": in_short(brief, words)}
    if accepted:
        return note([words.say("alternate-accepted", **facts)])
    barred = offer is not None and member_barred(brief, offer.seat)
    return note([words.say("alternate-declined-conflict" if barred else "alternate-declined", **facts)])


def _now_acting(brief: DecisionBrief, offer: Nomination, words: Words) -> Message:
    seat = sitting(brief, offer.seat, words)
    said = words.say("alternate-you", seat=seat, decision=in_short(brief, words), moment=until(brief, words))
    if not running(brief):
        return note([said])
    if brief.needs_no_vote:
        said = f"{said} {words.say('must-plan')}"
    declare = words.say("button-conflict")
    barred = words.say("alternate-you-conflict", declare=declare) if member_barred(brief, offer.seat) else ""
    own = actions("declare", buttons.about(brief, "conflict.declare", declare, words))
    return proposing(brief, said, [to_read(brief, words), barred], buttons.voting(brief, words), own)


def proxy_answered(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To the member who gave the proxy; accepted, it can be taken back from here."""
    proxy = next((p for p in brief.proxies if p.id == text_of(data, "proxy")), None)
    accepted = _accepted(data, proxy.state if proxy else "")
    who = person(proxy.holder_person if proxy else text_of(data, "holder"))
    facts = {"who": who, "decision": in_short(brief, words), "moment": until(brief, words)}
    if not accepted:
        return note([words.say("proxy-declined", **facts)])
    free = proxy is not None and proxy.id in brief.free_proxies
    said = [lead := words.say("proxy-accepted-free" if free else "proxy-accepted", **facts)]
    if not free:
        said.append(words.say(proxy_quorum(brief)))
    if proxy is not None and proxy.instruction is not None:
        said.append(words.say("proxy-instructed", choice=instruction(proxy.instruction, words), proxy=proxy.id))
    if proxy is None or not running(brief) or proxy.state != "accepted":
        return discreetly(note(said), lead)
    row = buttons.answer(words, "proxy", proxy.id, ("proxy.revoke", "button-proxy-revoke"))
    return discreetly(note(said, row), lead)


def result_notice(brief: DecisionBrief, _data: Data, words: Words) -> Message:
    """To one person: how it ended and what comes next; the rest is behind the button, and in the channel."""
    outcome = brief.outcome
    if outcome is None:
        return result(brief, words)
    told = (first_line(brief, outcome, words), what_follows(brief, words), tally(brief, outcome, words))
    lines = [line for line in told if line]
    first, *rest = spaced(lines)
    shown = rich(paragraph(first, bold=True), *map(paragraph, rest))
    rows = (buttons.explain(brief, words), *to_next_agenda(brief, words), *to_open_again(brief, words))
    return message(lines, [shown, *rows])


def signature_given(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To the channel and the chair: signed, or declined with the reason, as it was when the parcel was posted."""
    if data.get("unopposed"):
        return note([words.say("veto-lapsed", decision=in_short(brief, words)), what_follows(brief, words)])
    signature = brief.signature
    told = data.get("signed")
    signed = told if isinstance(told, bool) else signature is not None and signature.signed
    who = by_names(brief, [text_of(data, "person") or (signature.person if signature else "")], words)
    if signed:
        lines = [words.say("signature-given", who=who, decision=in_short(brief, words))]
        return note([*lines, what_follows(brief, words)])
    line = words.say("veto-given" if is_veto(brief) else "signature-declined", who=who, decision=in_short(brief, words))
    after = words.say("next-vetoed" if is_veto(brief) else "signature-declined-next")
    if not is_veto(brief) and (signature is None or not signature.signed):
        after = words.say("pair", first=after, second=words.say("signature-declined-still", who=who))
    reason = own_lines(text_of(data, "reason"), 1000)
    if not reason:
        return note([line, after])
    label = words.say("signature-declined-why")
    shown = rich(paragraph(f"{line} {label}\n"), quote(reason), paragraph(after))
    return message([line, f"{label} {reason}", after], [shown])


def ratified(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To the channel: what the meeting said of it."""
    done = brief.ratification
    if done is None:
        return note([words.say("ratification-none", decision=named(brief, words))])
    answer = "ratified-yes" if done.ratified else "ratified-no"
    lines = [words.say(answer, decision=in_short(brief, words))]
    if done.vote is not None:
        lines.append(ratified_how(done, brief.terms, words))
    said = own(text_of(data, "note") or done.note, 1000)
    if said:
        lines.append(words.say("ratified-note", note=said))
    lines.append(
        words.say("ratified-by", who=by_names(brief, [done.recorded_by], words), date=words.date(done.at, brief.zone))
    )
    return note([*lines, what_follows(brief, words)])


def withdrawn(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell the channel that a proposal was withdrawn, or replaced by an amended one."""
    by = text_of(data, "by") or text_of(data, "person")
    who = by_names(brief, [by], words) if by else ""
    if ref := text_of(data, "amended"):
        return render_notice(brief, words, [words.say("amended", ref=ref, who=who), words.say("amended-lapses")])
    lines = [words.say("withdrawn-by", who=who), words.say("withdrawn-votes")] if who else [words.say("withdrawn")]
    reason = own_lines(text_of(data, "reason"), 1000)
    summary = [*lines, reason if brief.confidential is None else ""]
    return render_notice(brief, words, lines, *([rich(quote(reason))] if reason else []), summary=summary)


WELCOME = ("vote", "others", "clock")


def welcome(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """To the channel of a rehearsal: what to do first, in a few short lines."""
    lead = words.say("welcome", body=own(text_of(data, "body"), 100))
    steps = [words.say(f"welcome-{step}") for step in WELCOME]
    return message([lead, *steps], [header(lead), rich(bullets(steps, numbered=True))])


def _accepted(data: Data, state: str) -> bool:
    told = data.get("accepted", data.get("accept"))
    return told if isinstance(told, bool) else (text_of(data, "state") or state) == "accepted"
