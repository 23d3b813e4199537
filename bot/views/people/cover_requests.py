"""The private requests to be someone's deputy or proxy, for one vote, a meeting or a period."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING

from bot.text import HOME_ZONE, Words, own, plainly, strong
from bot.views.components.blocks import Block, Message, actions, button, header, message, primary, section
from bot.views.components.message_data import renders, text_of
from bot.views.decisions.conflicts import member_barred
from bot.views.decisions.wording import running
from bot.views.people.names import name_both_ways

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.read_models.decision import DecisionBrief
    from bot.views.components.message_data import Data

MAX_TITLE, MAX_BODY = 150, 100


@dataclass(frozen=True, slots=True, kw_only=True)
class Subject:
    """What a request is about: a bold title above its details. `public_title` is what notifications may show."""

    title: str
    details: Sequence[str]
    public_title: str = ""

    @property
    def block(self) -> Block:
        return section(strong(self.title), " · ".join(self.details))

    @property
    def lines(self) -> list[str]:
        return [self.public_title or self.title, *self.details]


def describe_vote(brief: DecisionBrief, words: Words) -> Subject:
    """Describe a vote by its title, its committee and, while it is open, its deadline."""
    details = [words.called(own(brief.body.name, MAX_BODY))]
    if running(brief) and brief.decision.closes_at is not None:
        details.append(words.say("cover-closes", moment=words.deadline(brief.decision.closes_at, brief.decision.zone)))
    public_title = "" if brief.decision.confidential is None else brief.decision.ref
    return Subject(title=words.called(own(brief.decision.title, MAX_TITLE)), details=details, public_title=public_title)


def render_heading(line: str) -> Block:
    """Render a header, or a bold line if it mentions someone, because a header cannot show a mention."""
    return header(line) if plainly(line) == line else section(strong(line))


def render_request(question: str, subject: Subject, effects: Sequence[str], answers: Block) -> Message:
    blocks = [render_heading(question), subject.block, section(*effects), answers]
    return message([question, *subject.lines, *effects], blocks)


def render_outcome(outcome: str, subject: Subject, notes: Sequence[str] = (), *rows: Block) -> Message:
    """Render what replaces a request once it has been answered or has ended."""
    blocks = [section(strong(outcome)), subject.block, *([section(*notes)] if notes else []), *rows]
    return message([outcome, *subject.lines, *notes], blocks)


def describe_apologies(data: Data, words: Words) -> list[str]:
    """Give the days of the meetings for which an absence sent apologies, if there are any."""
    zone = text_of(data, "zone") or HOME_ZONE
    days = [words.past(datetime.fromisoformat(at), zone) for at in text_of(data, "apologies").split()]
    return [words.say("away-apologies-sent", days=words.listing(days))] if days else []


def render_answers(prefix: str, request_id: str, words: Words) -> Block:
    accept = button(f"{prefix}.accept", words.say("button-cover-accept"), request_id)
    return actions(
        prefix, primary(accept), button(f"{prefix}.decline", words.say("button-mandate-decline"), request_id)
    )


def describe_state(kind: str, state: str, member: str, words: Words) -> str:
    """Tell the person who was asked how the request stands. `kind` is "alternate" or "proxy"."""
    return words.say(f"cover-accepted-{kind}" if state == "accepted" else f"cover-{state}", member=member)


def get_request_state(brief: DecisionBrief, seat: str, state: str) -> str:
    """Return the state of a request for one vote. An unanswered one lapses at the close, or once the seat has voted."""
    if state != "offered":
        return state
    if not running(brief):
        return "closed"
    has_voted = not brief.consenting and any(holder.seat == seat and holder.answered for holder in brief.seats)
    return "ended" if has_voted else state


@renders("alternate-offer")
def alternate_offer(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Ask someone to deputise on one vote."""
    offer = next((n for n in brief.nominations if n.id == text_of(data, "nomination")), None)
    if offer is None:
        return None
    member, first = name_both_ways(offer.nominated_by, brief.names.get(offer.nominated_by, ""))
    subject = describe_vote(brief, words)
    if (state := get_request_state(brief, offer.seat, offer.state)) != "offered":
        outcome = describe_state("alternate", state, member, words)
        if (
            data.get("presumed")
            and state == "accepted"
            and get_request_state(brief, offer.seat, "offered") == "offered"
        ):
            decline = button("alternate.decline", words.say("button-mandate-decline"), offer.id)
            return render_outcome(outcome, subject, [words.say("cover-presumed")], actions("alternate", decline))
        return render_outcome(outcome, subject)
    effects = [words.say("cover-effect-attend" if offer.authority is False else "cover-effect-deputy", first=first)]
    if member_barred(brief, offer.seat):
        effects.append(words.say("cover-member-barred", first=first))
    if brief.reader and brief.reader.is_signatory and brief.needs_signature:
        effects.append(words.say("cover-signatory"))
    question = words.say("cover-ask-alternate", member=member)
    return render_request(question, subject, effects, render_answers("alternate", offer.id, words))


@renders("proxy-offer")
def proxy_offer(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Ask a member to hold a free proxy on one vote, or tell them that they hold an instructed one."""
    proxy = next((p for p in brief.proxies if p.id == text_of(data, "proxy")), None)
    if proxy is None:
        return None
    member, first = name_both_ways(proxy.lodged_by, brief.names.get(proxy.lodged_by, ""))
    subject = describe_vote(brief, words)
    if (state := get_request_state(brief, proxy.grantor, proxy.state)) != "offered":
        is_instructed = state == "accepted" and proxy.id not in brief.free_proxies
        notes = [words.say("cover-effect-set", first=first)] if is_instructed else []
        return render_outcome(describe_state("proxy", state, member, words), subject, notes)
    question, effect = words.say("cover-ask-proxy", member=member), words.say("cover-effect-free", first=first)
    return render_request(question, subject, [effect], render_answers("proxy", proxy.id, words))
