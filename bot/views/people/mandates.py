"""The private requests to be someone's deputy or proxy, and the messages and warnings that follow."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.services.briefs.decision import DecisionBrief
from bot.services.participants.contacts import TITLES
from bot.services.participants.cover import NOT_NEEDED, RENEWED, WITHDRAWN
from bot.text import HOME_ZONE, Words, body_words, own, own_lines, person, plainly, strong
from bot.views.components.blocks import Block, Message, actions, button, header, message, primary, quote, rich, section
from bot.views.components.cover import (
    back_button,
    describe_left_out,
    describe_when_away,
    end_button,
    end_label,
    proxy_choices,
    remove_button,
    span,
    withdraw_button,
)
from bot.views.components.message_parts import Data, renders, renders_expired, text_of
from bot.views.decisions.buttons import offer_papers
from bot.views.decisions.card import render_notice, render_proposal
from bot.views.decisions.consensus import to_answer
from bot.views.decisions.interests import member_barred
from bot.views.decisions.layout import by_names
from bot.views.decisions.own_vote import describe_held_reserve, explain_no_proxy_vote
from bot.views.decisions.wording import kept, running, until
from storage.facts import LodgedProxy

MAX_NAME = 60

MAX_TITLE, MAX_BODY = 150, 100

MAX_PROPOSAL, MAX_ITEM_TITLE = 600, 150


def name_both_ways(person_id: str, name: str) -> tuple[str, str]:
    """Return someone's full name and first name. Both are a mention if the name is unknown."""
    full = own(name, MAX_NAME)
    if not full:
        return person(person_id), person(person_id)
    parts = [part for part in full.split() if part.rstrip(".").casefold() not in TITLES]
    return full, parts[0] if len(parts) > 1 else full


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


@renders("mandate-offer")
def offer(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Ask someone to be a deputy or proxy, or show how the request stands."""
    kind, state, facts = _get_kind(data), text_of(data, "state"), _read_facts(data)
    subject = _describe_mandate(data, words)
    if data.get("has_ended"):
        return _render_expired(data, "held", words)
    if data.get("only_when_away") and state in ("offered", "accepted"):
        return _render_naming(data, words)
    if text_of(data, "ended_as") == RENEWED:
        return render_outcome(words.say("mandate-renewed"), subject)
    if kind == "proxy":
        effect = "cover-effect-free" if data.get("free") else "cover-effect-set"
    else:
        effect = "cover-effect-attend" if data.get("authority") is False else "cover-effect-deputy"
    if state == "offered":
        effects = [
            *_describe_naming(data, words),
            words.say(effect, **facts),
            *_describe_powers(data, words),
        ]
        answers = render_answers("mandate", text_of(data, "mandate"), words)
        return render_request(words.say(f"cover-ask-{kind}", **facts), subject, effects, answers)
    outcome = describe_state(kind, state or "ended", facts["member"], words)
    if state != "accepted":
        return render_outcome(outcome, subject)
    if data.get("presumed"):
        decline = button("mandate.decline", words.say("button-mandate-decline"), text_of(data, "mandate"))
        key = "cover-presumed-proxy" if kind == "proxy" else "cover-presumed"
        notes = [
            *_describe_limits(data, words),
            words.say(key, **facts),
            *_describe_authority(data, words),
            *_describe_powers(data, words),
        ]
        agenda = button("agenda.show", words.say("button-agenda"), text_of(data, "meeting_id"))
        return render_outcome(
            outcome, subject, notes, actions("mandate", agenda if data.get("item") else None, decline)
        )
    notes = [*_describe_limits(data, words), *_describe_authority(data, words), *_describe_powers(data, words)]
    return render_outcome(outcome, subject, notes, _render_end_row(data, "held", words))


def _describe_naming(data: Data, words: Words) -> list[str]:
    return [words.say("cover-by-members")] if data.get("by_members") else []


def _describe_powers(data: Data, words: Words) -> list[str]:
    return [words.say("cover-powers", **_read_facts(data))] if data.get("has_powers") else []


def _describe_limits(data: Data, words: Words) -> list[str]:
    """Say that cover is for one item, or which meetings its period leaves out."""
    if data.get("item"):
        title = own(text_of(data, "item_title"), MAX_ITEM_TITLE)
        return [words.say("cover-for-item", title=title) if title else words.say("cover-for-item.confidential")]
    meetings = map(datetime.fromisoformat, text_of(data, "left_out").split())
    return describe_left_out(meetings, text_of(data, "zone") or HOME_ZONE, words)


@renders("cover-changed")
def render_changed_cover(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell a deputy that they are not needed at one meeting in their period, or are needed there after all."""
    lead = words.say("cover-needed" if data.get("is_needed") else "cover-not-needed", **_read_facts(data))
    notes = [] if data.get("is_needed") else [words.say("cover-rest-stays")]
    return render_outcome(lead, _describe_mandate(data, words), notes)


@renders("cover-held")
def render_held_cover(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Ask a member to start the cover that their deputy could not start by entering the absence or ruling."""
    facts, subject = _read_facts(data), _describe_mandate(data, words, is_own=True)
    if data.get("is_answered"):
        return render_outcome(words.say("cover-held.answered", **facts), subject)
    value = " ".join(text_of(data, name) for name in ("body_id", "subject", "person"))
    notes = [*_describe_limits(data, words), words.say("cover-held.why", **facts)]
    start = button("cover.start", words.say("button-start-cover"), value)
    return render_outcome(words.say("cover-held", **facts), subject, notes, actions("mandate", start))


def _render_expired(data: Data, side: str, words: Words) -> Message:
    key = "cover-part-over" if data.get("has_other_cover") else f"mandate-{_get_kind(data)}-ended-{side}"
    outcome = words.say(key, **_read_facts(data))
    return render_outcome(
        outcome, _describe_mandate(data, words, is_own=side == "given"), [words.say("mandate-votes-count")]
    )


def _render_naming(data: Data, words: Words) -> Message:
    facts, subject = _read_facts(data), _describe_mandate(data, words)
    notes = [words.say("named-effect", **facts), *_describe_authority(data, words)]
    if text_of(data, "state") == "accepted":
        return render_outcome(words.say("named-held", **facts), subject, notes, _render_end_row(data, "held", words))
    notes += [words.say("named-will-cover", **facts)] if data.get("will_cover") else []
    answers = render_answers("mandate", text_of(data, "mandate"), words)
    return render_request(words.say("named-ask", **facts), subject, notes, answers)


@renders("standing-question")
def standing_question(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Ask a member whether their standing deputy should act only when they are away, or show their answer."""
    facts, mandate, committee = _read_facts(data), text_of(data, "mandate"), own(text_of(data, "body"), 100)
    if text_of(data, "state") == "ended":
        return _render_lines(words.say("mandate-alternate-ended-given", **facts), committee)
    if text_of(data, "answer") == "changed":
        return _render_lines(words.say("named-given", **facts), committee, words.say("named-given.note"))
    change = button("standing.change", words.say("button-standing-change"), mandate)
    if text_of(data, "answer"):
        return _render_lines(words.say("standing-now", **facts), committee, rows=[actions("standing", change)])
    row = actions("standing", change, button("standing.keep", words.say("button-standing-keep"), mandate))
    return _render_lines(words.say("standing-ask", **facts), committee, words.say("standing-now", **facts), rows=[row])


@renders("cover-requested")
def render_own_request(brief: DecisionBrief | None, data: Data, words: Words) -> Message | None:
    """Show a member the request for cover that they sent. They can cancel it here until it is answered."""
    if text_of(data, "mandate"):
        subject, request = _describe_mandate(data, words, is_own=True), f"mandate:{text_of(data, 'mandate')}"
        state, (name, first) = text_of(data, "state"), name_both_ways(text_of(data, "person"), text_of(data, "name"))
    elif brief is not None and (sent := _find_request(brief, data)) is not None:
        (request, asked, state), subject = sent, describe_vote(brief, words)
        name, first = name_both_ways(asked, brief.names.get(asked, ""))
    else:
        return None
    lead = words.say("away-requested", who=name)
    if state != "offered":
        key = f"away-request-{state if state in ('accepted', 'declined') else 'ended'}"
        return render_outcome(lead, subject, [words.say(key, first=first), *describe_apologies(data, words)])
    notes = [words.say("away-not-covered", first=first)]
    notes = [words.say("named-given.note")] if data.get("only_when_away") else notes
    notes += [words.say("away-signatory", first=first)] if data.get("signs") else []
    notes += describe_apologies(data, words)
    cancel = button("away.cancel", words.say("button-cancel-request"), request)
    return render_outcome(lead, subject, notes, actions("away", cancel))


def _find_request(brief: DecisionBrief, data: Data) -> tuple[str, str, str] | None:
    """Return a request for cover on one vote: the value of its Cancel button, the person asked, and its state."""
    if (proxy := _find_proxy(brief, data)) is not None:
        return f"proxy:{proxy.id}", proxy.holder_person, get_request_state(brief, proxy.grantor, proxy.state)
    offer = next((offer for offer in brief.nominations if offer.id == text_of(data, "nomination")), None)
    if offer is None:
        return None
    return (f"nomination:{offer.id}", offer.person, get_request_state(brief, offer.seat, offer.state))


@renders("mandate-answered")
def answered(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the member whether their deputy or proxy has accepted."""
    kind, state, facts = _get_kind(data), text_of(data, "state"), _read_facts(data)
    subject = _describe_mandate(data, words, is_own=True)
    if state == "ended":
        key = "mandate-renewed" if text_of(data, "ended_as") == RENEWED else f"mandate-{kind}-ended-given"
        return render_outcome(words.say(key, **facts), subject)
    if state == "accepted" and data.get("has_ended"):
        return _render_expired(data, "given", words)
    if state != "declined":
        key = "named-given" if data.get("only_when_away") else f"mandate-{kind}-accepted"
        notes = [*_describe_limits(data, words), *(_describe_authority(data, words) or [words.say(f"{key}.note")])]
        notes = [*_describe_naming(data, words), *notes]
        notes += [words.say("mandate-deputy-limit", count=data["limit"])] if data.get("limit") else []
        notes += [words.say(f"{key}.deputy", **facts)] if data.get("follows_deputy") else []
        notes += [words.say(f"{key}.overlap")] if data.get("has_overlap") else []
        notes += describe_apologies(data, words)
        rows = [_render_end_row(data, "given", words)] if state == "accepted" else []
        return render_outcome(words.say(key, **facts), subject, notes, *rows)
    notes = _describe_votes(data, words)
    return render_outcome(words.say("mandate-declined", **facts), subject, notes, *_render_ask_another(data, words))


def _describe_votes(data: Data, words: Words) -> list[str]:
    """Tell a member what has happened to their lodged votes, now that a proxy has ended."""
    if text_of(data, "why") == WITHDRAWN:
        return [words.say("proxy-votes-withdrawn")]
    return [words.say("proxy-votes-stay")] if data.get("has_votes") and text_of(data, "why") != "member-left" else []


def _render_ask_another(data: Data, words: Words) -> list[Block]:
    meeting = text_of(data, "meeting_id")
    target = f"meeting:{meeting}" if meeting else text_of(data, "body_id")
    action = "acting.name" if _get_kind(data) == "alternate" else "acting.proxy"
    again = button("deputy.name" if data.get("only_when_away") else action, words.say("button-ask-another"), target)
    return [actions("mandate", again)] if target and not data.get("has_ended") else []


@renders("mandate-ended")
def ended(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell both people, and anyone else who ended it, that the arrangement is over."""
    recipient = text_of(data, "to")
    sides = {text_of(data, "given_by"): "-given", text_of(data, "person"): "-held"}
    side = sides.get(recipient, "") if recipient else ""
    subject = _describe_mandate(data, words, is_own=side == "-given")
    if text_of(data, "was") == "offered":
        key = "cover-own-ended" if side == "-given" else "cover-ended"
        notes = _describe_votes(data, words) if side == "-given" else []
        return render_outcome(words.say(key, **_read_facts(data)), subject, notes)
    if text_of(data, "why") == RENEWED:  # Only releases before 0.9.0 queued this, or a message with `leaves_gap`.
        return render_outcome(words.say("mandate-renewed"), subject, [words.say("mandate-ended-gap")])
    if side == "-held" and text_of(data, "why") == NOT_NEEDED and text_of(data, "held_at") and not data.get("item"):
        notes = [words.say("cover-rest-stays")] if data.get("has_other_cover") else []
        return render_outcome(words.say("cover-not-needed", **_read_facts(data)), subject, notes)
    outcome = words.say(f"mandate-{_get_kind(data)}-ended{side}", **_read_facts(data))
    notes = [words.say("mandate-votes-count")] if data.get("keeps_votes") or _get_kind(data) == "alternate" else []
    if (cause := text_of(data, "why")) in ("member-left", "holder-left"):
        stands = "mandate-proxy-stands" if _get_kind(data) == "proxy" else "mandate-deputy-stands"
        notes = [words.say(f"mandate-ended-{cause}", **_read_facts(data)), words.say(stands)]
    if side == "-given" and data.get("is_still_away"):
        notes.append(words.say("mandate-still-away"))
    if text_of(data, "why") == "replaced":
        notes.append(words.say("mandate-ended-gap" if data.get("leaves_gap") else "mandate-ended-replaced"))
    notes += _describe_votes(data, words) if side == "-given" else []
    has_backed_out = side == "-given" and text_of(data, "by") == text_of(data, "person")
    rows = _render_ask_another(data, words) if has_backed_out else []
    return render_outcome(outcome, subject, notes, *rows)


@renders("return-asked")
def return_asked(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Ask the person in the chair whether a member who is back can take over from their deputy."""
    facts, answer, mandate = _read_facts(data), text_of(data, "answer"), text_of(data, "mandate")
    if answer:
        return _render_lines(words.say(f"return-asked-{answer}", **facts))
    row = actions(
        "return",
        button("return.agree", words.say("button-return-agree"), mandate),
        button("return.refuse", words.say("button-return-refuse"), mandate),
    )
    return _render_lines(words.say("return-request", **facts), words.say("return-asked-between"), rows=[row])


@renders("return-noted")
def return_noted(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Confirm to a member that their request to take over from their deputy awaits an answer."""
    facts = _read_facts(data)
    return _render_lines(words.say("away-requested", who=facts["by"]), words.say("return-pending", **facts))


@renders("return-answered")
def return_answered(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Say whether a member who is back may take over from their deputy."""
    key, facts = f"return-answered-{'no' if text_of(data, 'answer') == 'no' else 'yes'}", _read_facts(data)
    return _render_lines(words.say(key, **facts), words.say(f"{key}.note", **facts))


@renders("proxy-ballot")
def render_proxy_request(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Render a request to cast a proxy, unless voting ended without it. That is not worth a new message."""
    if not running(brief) and data.get("proxy") not in brief.chosen:
        return None
    return proxy_ballot(brief, data, words)


@renders_expired("proxy-ballot", "proxy-reminder")
def proxy_ballot(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Ask the holder of a free proxy to cast it, then confirm it. The notification and first block omit the choice."""
    proxy = _find_proxy(brief, data)
    if proxy is None:
        return None
    member, first = name_both_ways(proxy.lodged_by, brief.names.get(proxy.lodged_by, ""))
    subject, chosen = describe_vote(brief, words), brief.chosen.get(proxy.id)
    lead = words.say("proxy-vote-for", member=member)
    status = [strong(_describe_choice(chosen[0], member, words))] if chosen else []
    footer = words.say("proxy-vote-receipt", receipt=chosen[1]) if chosen else ""
    if why := explain_no_proxy_vote(brief, proxy):
        reason = words.say(why, **body_words(brief.terms))
        blocks = [section(strong(lead)), subject.block, section(*status, reason)]
        return message([lead, *subject.lines, reason], blocks, footer=footer)
    public, reserve = subject, describe_held_reserve(brief, proxy.id, words)
    if brief.amount_pence:
        subject = replace(subject, details=[*subject.details, words.money(brief.amount_pence)])
    blocks = [
        render_heading(lead),
        subject.block,
        *([section(kept(brief, words))] if brief.decision.confidential is not None else []),
        *([rich(quote(own_lines(brief.decision.text, MAX_PROPOSAL)))] if brief.decision.text else []),
        *offer_papers(brief, words),
        section(*status, reserve or words.say("proxy-vote-note", first=first)),
        actions("proxyvote", *proxy_choices(proxy.id, brief.decision.ref, words, brief.names.get(proxy.lodged_by, ""))),
        actions("besides", button("decision.needed", words.say("button-details"), brief.decision.id)),
    ]
    recorded = [words.say("proxy-receipt-notified")] if chosen else []
    return message(
        [*recorded, lead, *(subject if brief.decision.confidential is None else public).lines], blocks, footer=footer
    )


@renders("proxy-reminder")
def proxy_reminder(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Repeat the request to cast a free proxy, unless that is settled."""
    proxy = _find_proxy(brief, data)
    if proxy is None or proxy.state != "accepted" or not running(brief) or proxy.id in brief.chosen:
        return None
    return proxy_ballot(brief, data, words)


@renders("proxy-receipt")
def proxy_receipt(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Confirm how a free proxy was cast, to a holder who has no request in Slack that does so."""
    seat = text_of(data, "seat")
    grantor = next((proxy.lodged_by for proxy in reversed(brief.proxies) if proxy.grantor == seat), "")
    member = name_both_ways(grantor, brief.names.get(grantor, ""))[0] or words.say("somebody-new")
    lines, replaced = [strong(_describe_choice(text_of(data, "choice"), member, words))], text_of(data, "replaced")
    if data.get("stands") is False:
        lines.append(words.say("proxy-vote-overtaken"))
    elif replaced:
        lines.append(words.say("proxy-vote-replaced", choice=words.say(f"choice-{replaced}")))
    subject, footer = describe_vote(brief, words), words.say("proxy-vote-receipt", receipt=text_of(data, "vote"))
    notification = [words.say("proxy-receipt-notified"), subject.lines[0]]
    return message(notification, [section(strong(subject.lines[0])), section(*lines)], footer=footer)


def _find_proxy(brief: DecisionBrief, data: Data) -> LodgedProxy | None:
    return next((proxy for proxy in brief.proxies if proxy.id == text_of(data, "proxy")), None)


def _describe_choice(choice: str, member: str, words: Words) -> str:
    return words.say("proxy-vote-cast", choice=words.say(f"choice-{choice}"), member=member)


def _render_lines(lead: str, *notes: str, rows: list[Block] | None = None) -> Message:
    return message([lead, *notes], [section(strong(lead), *notes), *(rows or ())])


def _get_kind(data: Data) -> str:
    return text_of(data, "kind") or "alternate"


def _describe_mandate(data: Data, words: Words, *, is_own: bool = False) -> Subject:
    moments = (text_of(data, name) for name in ("held_at", "begins_at", "ends_at"))
    held, begins, ends = (datetime.fromisoformat(moment) if moment else None for moment in moments)
    title = span(words, text_of(data, "zone") or HOME_ZONE, held, begins, ends)
    if data.get("only_when_away"):
        title = describe_when_away(_read_facts(data)["first"], words, is_own=is_own)
    return Subject(title=title, details=[own(text_of(data, "body"), 100)])


def _read_facts(data: Data) -> dict[str, str]:
    """Return the names in a message's data. Messages that earlier versions queued have only the people's IDs."""
    own_words = data.get("words")
    member, first = name_both_ways(text_of(data, "given_by"), text_of(data, "member"))
    back = text_of(data, "back")
    return {
        "alternate": "alternate",
        **(own_words if isinstance(own_words, Mapping) else {}),
        "who": name_both_ways(text_of(data, "person"), text_of(data, "name"))[0],
        "member": member,
        "first": first,
        "by": person(text_of(data, "by")),
        "back": member if back == text_of(data, "given_by") else person(back),
    }


def _describe_authority(data: Data, words: Words) -> list[str]:
    return [words.say("mandate-no-vote", **_read_facts(data))] if data.get("authority") is False else []


def _render_end_row(data: Data, side: str, words: Words) -> Block:
    if data.get("only_when_away"):
        return actions("mandate", remove_button(text_of(data, "mandate"), words))
    if side == "given" and data.get("has_votes") and text_of(data, "meeting_id"):
        return actions("mandate", withdraw_button(text_of(data, "mandate"), words))
    label = end_label(_get_kind(data), side, text_of(data, "name"), text_of(data, "member"), words)
    back = back_button(text_of(data, "mandate"), words) if side == "given" and data.get("begins_at") else None
    return actions("mandate", back, end_button(text_of(data, "mandate"), label, words))


@renders("proxy-at-risk")
def render_vote_warning(brief: DecisionBrief, data: Data, words: Words) -> Message:
    proxy = next((proxy for proxy in brief.proxies if proxy.id == text_of(data, "proxy")), None)
    if proxy is None or proxy.state != "accepted":
        return render_notice(brief, words, [words.say("proxy-holder-ended")])
    who = by_names(brief, [proxy.holder_person], words)
    if not running(brief):
        return render_notice(brief, words, [words.say("cover-closed")])
    if any(seat.seat == proxy.grantor and seat.has_voted for seat in brief.seats):
        return render_notice(brief, words, [words.say("you-voted-by", who=who)])
    lines = [words.say("proxy-at-risk", who=who), words.say("proxy-void-again", moment=until(brief, words))]
    return render_notice(brief, words, lines, *render_proposal(brief, words), *to_answer(brief, words))


@renders("proxy-period-at-risk")
def render_period_warning(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Render the dates for which the holder is away, which may be only part of the proxy's period."""
    begins, ends = (
        datetime.fromisoformat(at) if (at := text_of(data, key)) else None for key in ("begins_at", "ends_at")
    )
    dates = span(words, text_of(data, "zone") or HOME_ZONE, None, begins, ends)
    subject = Subject(title=dates, details=[words.called(own(text_of(data, "body"), MAX_BODY))])
    lead = words.say("proxy-at-risk", who=name_both_ways(text_of(data, "person"), text_of(data, "name"))[0])
    again = button("acting.proxy", words.say("button-arrange-cover"), text_of(data, "body_id") or "any")
    return render_outcome(lead, subject, [words.say("cover-vote-or-ask")], actions("cover", again))
