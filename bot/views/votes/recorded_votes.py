"""Messages about a vote that the secretariat recorded for a member: the notice, the receipt, the objection."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel
from bot.text import Words, own, person
from bot.views.components.blocks import Block, Message, actions, button, quote, rich
from bot.views.components.message_data import renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.details import by_when
from bot.views.decisions.hindrances import describe_others, objections
from bot.views.decisions.readers import describe_agreeing, since_cast
from bot.views.decisions.status import describe_status
from bot.views.decisions.vote_blocks import render_notice
from bot.views.decisions.wording import running
from bot.views.votes.naming import by_name, member
from bot.views.votes.settling_objections import add_correcting

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from storage.facts import RecordedVote

Data = Mapping[str, object]
MAX_EVIDENCE_LENGTH = 500


def _find_vote(brief: DecisionBrief, data: Data) -> RecordedVote | None:
    return next((vote for vote in brief.recording.votes if vote.ballot == text_of(data, "ballot")), None)


@renders("vote-recorded")
def vote_recorded(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Tell the channel who recorded whose vote and how it arrived, but never the choice."""
    vote = _find_vote(brief, data)
    if vote is None:
        return None
    facts = {"seat": member(brief, vote.seat, words), "received": words.say(f"received-{vote.received}")}
    return render_notice(brief, words, [words.say("vote-recorded", who=by_name(brief, vote.recorded_by), **facts)])


@renders("recorded-receipt")
def recorded_receipt(brief: DecisionBrief, data: Data, words: Words, *, changing: bool = False) -> Message | None:
    """Show a member the vote that was recorded for them. With `changing`, the vote buttons replace Change vote."""
    vote = _find_vote(brief, data)
    if vote is None:
        return None
    if vote.objected_at is not None:
        return _render_objected(brief, vote, words)
    recorder, is_own = by_name(brief, vote.recorded_by), vote.person == vote.recorded_by
    recorded = _describe_recorded(brief, vote, text_of(data, "choice") or "abstain", words)
    ended = ""
    if vote.ballot not in brief.recording.taken_down:
        ended = words.say("receipt-ended") if vote.proxy else since_cast(brief, vote.ballot, words)
    can_change = running(brief) and not ended and not vote.proxy and not brief.is_being_recorded
    is_open = not is_own and can_object(brief, vote)
    incorrect = buttons.about(brief, "vote.object", words.say("title-object"), words) if is_open else None
    blocks = [rich(quote(own(vote.evidence, MAX_EVIDENCE_LENGTH)))] if vote.evidence else []
    if can_change and changing:
        blocks.append(buttons.voting(brief, words))
    elif incorrect or can_change:
        blocks.append(actions("object", incorrect, buttons.change(brief, words) if can_change else None))
    summary = [words.say("receipt-notified") if is_own else words.say("recorded-receipt-notified", who=recorder)]
    return render_notice(
        brief, words, [recorded, _describe_meeting(brief, vote, words), ended], *blocks, summary=summary
    )


def _describe_meeting(brief: DecisionBrief, vote: RecordedVote, words: Words) -> str:
    """Give the date of the meeting, if the vote was recorded on a later day."""
    held, entered = (
        words.past(moment, brief.terms.time_zone) for moment in (brief.recording.meeting_at or vote.at, vote.at)
    )
    return "" if held == entered else words.say("hands-meeting-date", date=held)


def _ask_again(brief: DecisionBrief, vote: RecordedVote, words: Words) -> str:
    """Ask for a vote in place of an incorrect one. Return "" if it has been given, or no longer can be."""
    if not running(brief) or (not vote.proxy and brief.reader is not None and brief.reader.my_ballot is not None):
        return ""
    if not brief.is_being_recorded:
        return by_when(brief, words)
    if vote.proxy or not vote.by_show_of_hands or brief.recording.meeting_at is None:
        return ""
    return words.say("hands-enter-own", date=words.past(brief.recording.meeting_at, brief.terms.time_zone))


def _describe_recorded(brief: DecisionBrief, vote: RecordedVote, choice: str, words: Words) -> str:
    """Say who recorded which vote and, for a deputy or a proxy holder, on whose behalf it is."""
    recorder, chosen = by_name(brief, vote.recorded_by), words.say(f"choice-{choice}")
    is_own = vote.person == vote.recorded_by
    is_for_another = all((seat.seat, seat.person) != (vote.seat, vote.person) for seat in brief.seats)
    if brief.reached.was_agreed and vote.ballot in brief.recording.taken_down:
        return describe_agreeing(member(brief, vote.seat, words) if is_for_another else "", words)
    if vote.by_show_of_hands and is_for_another:
        key = "hands-receipt-own-for" if is_own else "hands-receipt-for"
        return words.say(key, who=recorder, choice=chosen, member=member(brief, vote.seat, words))
    if is_own:
        return words.say("hands-receipt-own", choice=chosen)
    return words.say("recorded-receipt", who=recorder, choice=chosen, received=words.say(f"received-{vote.received}"))


def _render_objected(brief: DecisionBrief, vote: RecordedVote, words: Words) -> Message:
    objected = describe_objection(brief, vote, words)
    if vote.ballot in brief.recording.endings.corrected_votes:
        return render_notice(brief, words, [objected], buttons.explain(brief, words))
    if vote.disowned and (running(brief) or vote.ballot not in brief.recording.taken_down):
        request = _ask_again(brief, vote, words)
        lines = [objected, words.say("recorded-objected-void"), request]
        return render_notice(
            brief, words, lines, *([] if vote.proxy or not request else [buttons.voting(brief, words)])
        )
    if vote.disowned:
        lines = [objected, _describe_too_late(brief, words)]
        return render_notice(brief, words, lines, actions("object", stand_by(brief, words)))
    if can_object(brief, vote):
        incorrect = buttons.about(brief, "vote.object", words.say("title-object"), words)
        return render_notice(brief, words, [objected], actions("object", incorrect))
    return render_notice(brief, words, [objected], buttons.explain(brief, words))


def describe_objection(brief: DecisionBrief, vote: RecordedVote, words: Words) -> str:
    """Tell a member the outcome of their objection to a vote. Return "" if they have made none."""
    if vote.ballot in brief.recording.endings.corrected_votes:
        return words.say("objection-upheld-own")
    if vote.disowned:
        return words.say("counted-said-absent" if _says_absent(brief, vote) else "recorded-objected")
    return words.say("recorded-overruled" if vote.overruled_by else "recorded-stands-again") if vote.objected_at else ""


def _says_absent(brief: DecisionBrief, vote: RecordedVote) -> bool:
    denials = brief.dispute.denials if brief.dispute is not None and vote.by_show_of_hands else ()
    return any((denial.person, denial.kind) == (vote.person, "absent") for denial in denials)


def can_object(brief: DecisionBrief, vote: RecordedVote) -> bool:
    """Return whether the member can make an objection to a vote, change it, or make it again."""
    if vote.by_show_of_hands and brief.recording.endings.are_hands_final:
        return False
    return vote.objected_at is None or (vote.ballot in brief.recording.taken_down and not vote.overruled_by)


def _describe_too_late(brief: DecisionBrief, words: Words) -> str:
    return words.say("recorded-objected-late", status=describe_status(brief.status, words))


def withdrawable(brief: DecisionBrief, vote: RecordedVote) -> bool:
    """Return whether the reader's objection to a vote still has an effect, and can be withdrawn."""
    if running(brief) and (reader := brief.reader) is not None:
        is_uncast = vote.proxy in dict(reader.proxies_to_cast) if vote.proxy else reader.my_ballot is None
        return vote.disowned and is_uncast
    again = brief.dispute is not None and brief.dispute.is_left_to_new_vote
    return (
        brief.decision.current_state == "closed"
        and vote.disowned
        and vote.ballot in brief.recording.taken_down
        and not again
    )


def stand_by(brief: DecisionBrief, words: Words) -> Block:
    """Return the button that opens the form in which an objection is changed or withdrawn."""
    return buttons.about(brief, "vote.object", words.say("button-confirm-again"), words)


@renders("vote-objected")
def vote_objected(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Tell the channel and the officers that a member disputes their recorded vote, or no longer does."""
    vote = _find_vote(brief, data)
    if vote is None:
        return None
    who, others = by_name(brief, vote.person), describe_others(data, words)
    if vote.withdrawn_at is not None and not vote.overruled_by:
        return render_notice(
            brief, words, [words.say("count-denied-nothing", who=who), objections(brief, words), others]
        )
    if vote.overruled_by or vote.ballot in brief.recording.endings.corrected_votes:
        ending = words.say("objection-overruled" if vote.overruled_by else "objection-upheld", who=who)
        return render_notice(brief, words, [ending, objections(brief, words)])
    is_void = data.get("voided") is True
    effect = words.say("recorded-objected-void") if is_void else objections(brief, words, but=vote.seat)
    is_absent = data.get("absent") is True if is_void else _says_absent(brief, vote)
    objected = words.say("count-denied-absent" if is_absent else "vote-objected", who=who)
    reason = [rich(quote(own(vote.objection, MAX_EVIDENCE_LENGTH)))] if vote.objection else []
    lines = [objected, effect or _describe_too_late(brief, words), others]
    offer = _offer_new_vote(brief, text_of(data, "prompt"), words)

    def render(*more: Block) -> Message:
        return render_notice(brief, words, lines, *reason, *more, *offer)

    is_standing = vote.by_show_of_hands and vote.ballot in brief.recording.taken_down
    return add_correcting(render, brief, vote.person, vote.claim, words) if is_standing else render()


def _offer_new_vote(brief: DecisionBrief, prompt: str, words: Words) -> list[Block]:
    """Give an officer the way to end a dispute: at the open meeting, by a new vote, or at the next meeting."""
    if not prompt or brief.dispute is None or brief.dispute.stands or brief.dispute.again:
        return []
    return _render_new_vote(brief, prompt, words)


@renders("interest-after-decision")
def render_late_interest(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Say that the result rests on a member whose interest came to light later. The Chair is offered a new vote."""
    offer = text_of(data, "offer")
    key = "interest-after-decision.barred" if data.get("is_barred") else "interest-after-decision"
    lines = [words.say(key, who=person(text_of(data, "member")))]
    lines.append(words.say("interest-after-decision.chair" if offer else "interest-after-decision.signatory"))
    return render_notice(brief, words, lines, *(_render_new_vote(brief, offer, words) if offer else ()))


def _render_new_vote(brief: DecisionBrief, prompt: str, words: Words) -> list[Block]:
    if prompt == "meeting" and brief.room is not None:
        return [actions("again", button("meeting.run", words.say("button-run"), brief.room.meeting))]
    if prompt == "agenda" or not brief.terms.channels[Channel.REMOTE].allowed:
        is_on_agenda = brief.outcome is not None and brief.outcome.result in (Result.REFERRED, Result.DEFERRED)
        bring = buttons.about(brief, "agenda.bring", words.say("button-next-agenda"), words)
        return [] if is_on_agenda else [actions("again", bring)]
    return [actions("again", buttons.about(brief, "decision.again", words.say("button-again"), words))]
