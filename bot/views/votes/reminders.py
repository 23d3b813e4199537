"""The private requests to vote, and the warnings that a vote lacks a quorum or enough votes.

A warning says who has taken part, and never how anyone voted.
"""

from bot.rules.decision.stages import is_consensus_first
from bot.services.briefs.decision import DecisionBrief
from bot.services.decisions.reminders import OPENED
from bot.text import Words, own, person
from bot.views.components.blocks import Message, actions, header, message, paragraph, primary, rich
from bot.views.components.cover import describe_not_covered
from bot.views.components.message_parts import Data, renders, renders_expired, text_of
from bot.views.decisions import buttons
from bot.views.decisions.card import (
    list_quorum_risks,
    name_cost_confirmer,
    name_proposer,
    render_notice,
    render_vote,
    summarise,
    summarise_proposal,
)
from bot.views.decisions.interests import describe_matches
from bot.views.decisions.layout import Heading, by_names, compose_about, join_facts, sitting
from bot.views.decisions.turnout import silent, so_far, spoken_for
from bot.views.decisions.wording import (
    by_when,
    closing_time,
    kept,
    list_early_close,
    list_extensions,
    running,
    warn_of_replacing,
)

MAX_NAME_LENGTH = 100

MAX_NAMES = 3


def render_request(brief: DecisionBrief, words: Words, *notes: str, heading: str = "") -> Message:
    """Ask for a vote or a response, with the whole vote and its buttons. `heading` replaces the usual one."""
    if brief.needs_no_vote:
        usual, notes = "request-plan", (*notes, words.say("must-plan"))
    elif brief.periods.discussed_until:
        usual = "request-discussion"
    else:
        usual = "request-response" if brief.consenting else "request-vote"
    blocks = [header(heading or words.say(usual)), *render_vote(brief, words, *list_early_close(brief, words), *notes)]
    if brief.reader is not None and brief.reader.register_matches:  # A notification never shows rich text.
        blocks.insert(2, rich(paragraph(describe_matches(brief.reader.register_matches, words))))
    replacing = warn_of_replacing(brief, words) if brief.decision.confidential is None else ""
    lead, facts = by_when(brief, words), (*notes, *summarise_proposal(brief, words), replacing)
    text = summarise(brief, words, heading, lead, *facts) if heading else summarise(brief, words, lead, *facts)
    footer = join_facts(
        own(brief.body.name, MAX_NAME_LENGTH),
        name_proposer(brief, words),
        name_cost_confirmer(brief, words),
        brief.decision.ref,
    )
    return message([text], blocks, footer=footer)


@renders("reminder")
def reminder(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Ask for a vote when it opens, and again before it closes. Return None if the reader no longer owes one."""
    reader, slot = brief.reader, text_of(data, "slot")
    if running(brief) and slot == "discussion":
        if brief.periods.discussed_until:
            return render_request(brief, words, words.say("discussion-you"))
        return _render_settled(brief, words, "request-discussion-over")
    if data.get("here") and running(brief) and reader is not None and reader.not_yet is not None:
        return render_notice(brief, words, [words.why(reader.not_yet, brief.terms)])
    if not _is_owed(brief):
        return None
    if data.get("everybody"):
        return render_request(brief, words, words.say("request-everyone"))
    return render_request(brief, words, *list_notes(brief, data, words))


def list_notes(brief: DecisionBrief, data: Data, words: Words) -> list[str]:
    """List what a request or reminder says besides the deadline and the proposal."""
    reader, slot, seat = brief.reader, text_of(data, "slot"), text_of(data, "seat")
    is_deputy = reader is not None and seat in reader.acting_for and seat not in reader.seats
    notes = [words.say("request-as-deputy", seat=sitting(brief, seat, words))] if is_deputy else []
    notes += [words.say("request-place-free")] if data.get("place_free") else []
    notes += _warn_if_not_covered(brief, seat, words) if slot != OPENED else []
    return [*notes, *list_extensions(brief, words)]


def _warn_if_not_covered(brief: DecisionBrief, seat: str, words: Words) -> list[str]:
    """Warn a member if the person whom they asked to cover this vote has not answered."""
    if seat not in brief.mine:
        return []
    asked = [offer.person for offer in brief.nominations if offer.seat == seat and offer.state == "offered"]
    asked += [proxy.holder_person for proxy in brief.proxies if proxy.grantor == seat and proxy.state == "offered"]
    return [describe_not_covered(person, brief.names, words) for person in asked[:1]]


@renders("vote-asked")
def vote_asked(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Ask for the vote that follows the consensus stage, or that was called on planned spending.

    It also tells members by email of a new proposal that their silence could carry.
    """
    if not running(brief):
        return spent(brief, {}, words)
    if data.get("is_new") or data.get("restored"):  # Earlier releases asked again after a restore.
        return render_request(brief, words)
    has_voted = brief.reader is not None and brief.reader.my_ballot is not None
    had_consensus_stage = is_consensus_first(brief.terms, brief.decision.channel)
    is_planned = brief.terms.classes[brief.decision.decision_class].ratification_only
    why = "request-called" if is_planned and not had_consensus_stage else "request-after-consensus"
    notes = [words.say("vote-unseen", why=text_of(data, "unseen"))] if "unseen" in data else []
    notes.append(words.say("vote-unseen-extended" if data.get("is_extended") else why))
    return render_request(brief, words, *notes, words.say("request-earlier-vote") if has_voted else "")


@renders("deputy-shut-out")
def render_shut_out(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Ask a member to vote in their deputy's place, or tell an officer why the deputy can't."""
    if not running(brief):
        return None
    member = text_of(data, "member")
    people = {"deputy": person(text_of(data, "deputy")), "member": person(member)}
    lead, why = words.say("deputy-shut-out", **people), words.say("deputy-shut-out.why", **people)
    if brief.reader is not None and brief.reader.person.id == member and brief.reader.owes:
        return render_request(brief, words, f"{lead}. {why}")
    return compose_about(brief, words, lead, why, words.say("deputy-shut-out.stands"))


@renders("nudge")
def nudge(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """Give the buttons to someone who typed a vote, which never counts."""
    if not running(brief):
        return None
    if brief.needs_no_vote:
        return render_request(brief, words)
    heading = words.say("request-typed-response" if brief.consenting else "request-typed-vote")
    return render_request(brief, words, words.say("request-typed-why"), heading=heading)


@renders("card-direct")
def card_direct(brief: DecisionBrief, _data: Data, words: Words) -> Message | None:
    """Ask for a vote while the committee's channel cannot be reached."""
    return render_request(brief, words, words.say("request-no-channel")) if _is_owed(brief) else None


@renders_expired("reminder", "nudge", "card-direct", "matter-told", "stand-in-request", "vote-stand-in")
def spent(brief: DecisionBrief, _data: Data, words: Words) -> Message:
    """Replace a request that needs no answer now. It omits the choice, since it is not updated when that changes."""
    reader = brief.reader
    if brief.decision.corrected_as:
        return render_notice(brief, words, [words.say("request-corrected", ref=brief.decision.corrected_as)])
    if not running(brief):
        key = "withdrawn" if brief.decision.current_state == "withdrawn" else "cover-closed"
        return render_notice(brief, words, [words.say(key)], buttons.explain(brief, words))
    if reader is not None and reader.my_ballot is not None:
        return _render_settled(brief, words, "request-voted")
    seats = () if reader is None else reader.seats or reader.acting_for
    is_shared = bool(seats) and all(spoken_for(brief, seat) for seat in seats)
    return _render_settled(brief, words, "you-share-a-vote" if is_shared else "request-settled")


def _render_settled(brief: DecisionBrief, words: Words, key: str) -> Message:
    return render_notice(brief, words, [words.say(key)], actions("needed", buttons.needed(brief, words)))


def _is_owed(brief: DecisionBrief) -> bool:
    return running(brief) and (brief.reader is None or brief.reader.owes)


@renders("quorum-warning")
def render_warning(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Warn the channel or the Chair. Return None if the warning no longer applies."""
    if data.get("expired") or brief.withheld or brief.outlook is None:
        return None
    is_inquorate = brief.outlook.quorate is False
    risks = (list_quorum_risks(brief, words, in_full=True) or [words.say("card-quorum-other")]) if is_inquorate else []
    # A quorum may be all that the majority needs, and then there is nothing to add.
    if _has_too_few_votes(brief) and (not is_inquorate or (brief.outlook.needed or 0) > (brief.outlook.quorum or 0)):
        risks = [*risks, words.say("warning-needed", needed=brief.outlook.needed)]
    if not risks:
        return None
    moment = closing_time(brief, words)
    if brief.reader is None:
        lead = words.say("card-answer-by-text" if brief.consenting else "warning-closes", moment=moment)
        label = words.say("button-task-respond" if brief.consenting else "button-task-vote")
        status = " ".join(words.say("full-stop", sentence=line.rstrip(".")) for line in (so_far(brief, words), *risks))
        return compose_about(
            brief, words, lead, status, actions("warning", buttons.about(brief, "vote.check", label, words))
        )
    remind = primary(buttons.about(brief, "vote.remind", words.say("button-remind-now"), words))
    tools = [remind] if data.get("can_remind") else []
    tools += [buttons.extend(brief, words)] if brief.reader.extends else []
    return compose_about(
        brief,
        words,
        Heading(words.say("warning-no-quorum" if is_inquorate else "warning-too-few")),
        kept(brief, words),
        "" if is_inquorate else words.say("full-stop", sentence=so_far(brief, words)),
        *risks,
        _name_waiting(brief, words),
        actions("warning", *tools, buttons.needed(brief, words)),
        facts=[words.say("details-closes", moment=moment)],
    )


@renders_expired("quorum-warning")
def render_expired(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Replace a warning once enough have voted, the vote is over or extended, or someone else is in the chair."""
    if not running(brief):
        return spent(brief, data, words)
    progress = None if brief.withheld else brief.outlook
    if progress is None or not progress.quorate or _has_too_few_votes(brief):
        return compose_about(brief, words, words.say("warning-expired"), *list_extensions(brief, words))
    needs_more_than_quorum = (progress.needed or 0) > (progress.quorum or 0) and not brief.consenting
    return compose_about(brief, words, words.say("warning-enough" if needs_more_than_quorum else "warning-quorate"))


def _has_too_few_votes(brief: DecisionBrief) -> bool:
    return brief.outlook is not None and brief.outlook.has_too_few_votes and not brief.consenting


def _name_waiting(brief: DecisionBrief, words: Words) -> str:
    names = [by_names(brief, [seat.voter], words) for seat in silent(brief)]
    if not names:
        return ""
    first = names[: MAX_NAMES - 1]
    shortened = words.say("names-and-more", names=", ".join(first), count=len(names) - len(first))
    label = words.say("details-yet-to-respond" if brief.consenting else "details-yet-to-vote")
    return words.say("colon", label=label, said=shortened if len(names) > MAX_NAMES else words.listing(names))
