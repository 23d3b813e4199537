"""Tell a member what someone else recorded of their vote or attendance, and render their objection to it."""

from collections.abc import Callable
from datetime import datetime

from bot.rules.facts.findings import Finding, Result
from bot.rules.facts.record import Channel
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.readers import ReaderBrief
from bot.services.decisions.recorded_attendance import Counted
from bot.text import Words, own, own_lines, person, strong
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, actions, button, context, quote, rich, section
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.card import render_notice
from bot.views.decisions.consensus import to_open_again
from bot.views.decisions.layout import Quote, compose_about, get_title
from bot.views.decisions.own_vote import describe_agreeing, follow_ballot, since_cast
from bot.views.decisions.status import describe_others, describe_status, objections
from bot.views.decisions.wording import by_name, by_when, member, running, speaker
from storage.facts import RecordedVote
from storage.facts.around_meetings import VOTE_CLAIMS, Claim, Denial, Denies

MAX_REASON_LENGTH, TEXT = 500, 1900
OF_PROXY = ("by-proxy", "set-aside")

MAX_EVIDENCE_LENGTH = 500

Option = tuple[str, str, str]

CALLBACK = "vote.object"
ON_COUNT, ON_VOTE = "said", "claim"
"""The name of the question: it is about how a meeting counted the reader, or else about their recorded vote."""
VOTE = "vote:"
"""The prefix of an answer about a further recorded vote. Its reference follows, then a colon and the answer."""
MAX_RADIO_BUTTONS, MAX_DETAILED_VOTES = 10, 30


def add_correcting(
    render: Callable[..., Message], brief: DecisionBrief, who: str, claim: str | None, words: Words
) -> Message:
    """Render a message about an objection. Those who can correct the minutes also get the claim and a button.

    `render` takes further blocks. The notification never says how anyone claims to have voted.
    """
    plain = render()
    if brief.reader is None or not brief.reader.corrects_minutes or brief.dispute is None or brief.dispute.again:
        return plain
    blocks: list[Block] = []
    if claim in VOTE_CLAIMS and brief.terms.ballots.shown != "never" and not brief.withheld:
        blocks.append(section(words.say(f"correct-objects-{claim}", who=by_name(brief, who))))
    blocks.append(
        actions("correct", button("correct.open", words.say("button-correct-minutes"), brief.dispute.meeting))
    )
    return Message(plain.text, render(*blocks).blocks)


def describe_ending(brief: DecisionBrief, who: str, words: Words) -> str:
    """Give the outcome of someone's objection to how they were counted. Return "" unless it was settled."""
    ending = (
        "upheld"
        if who in brief.recording.endings.upheld
        else "overruled"
        if who in brief.recording.endings.overruled
        else ""
    )
    return words.say(f"objection-{ending}", who=by_name(brief, who)) if ending else ""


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


def _find_vote(brief: DecisionBrief, data: Data) -> RecordedVote | None:
    ballot = follow_ballot(brief, text_of(data, "ballot"))
    return next((vote for vote in brief.recording.votes if vote.ballot == ballot), None)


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
        return _render_objected_receipt(brief, vote, words)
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


def _render_objected_receipt(brief: DecisionBrief, vote: RecordedVote, words: Words) -> Message:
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


@renders("departure-after-decision")
def render_late_departure(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Say that a final result rests on a member whose departure was entered later. The Chair is offered a new vote."""
    offer = text_of(data, "offer")
    lines = [words.say("departure-after-decision", who=person(text_of(data, "member")))]
    lines.append(words.say("departure-after-decision.chair" if offer else "departure-after-decision.signatory"))
    return render_notice(brief, words, lines, *(_render_new_vote(brief, offer, words) if offer else ()))


@renders("departure-dispute")
def render_departure_dispute(brief: DecisionBrief, _data: Data, words: Words) -> Message:
    """Say that a departure has made a result disputed, or no longer does."""
    if brief.dispute is None or not brief.dispute.has_leaver:
        return compose_about(brief, words, words.say("departure-dispute-ended"), objections(brief, words))

    reader = brief.reader
    lines = [objections(brief, words, names_leavers=reader is not None)]
    if reader is not None and (reader.is_chair or reader.is_secretariat) and not brief.dispute.again:
        lines.append(words.say("departure-put-right"))

    def render(*more: Block) -> Message:
        return compose_about(brief, words, *lines, *more, *to_open_again(brief, words))

    return add_correcting(render, brief, "", None, words) if brief.dispute.meeting else render()


def _render_new_vote(brief: DecisionBrief, prompt: str, words: Words) -> list[Block]:
    if prompt == "meeting" and brief.room is not None:
        return [actions("again", button("meeting.run", words.say("button-run"), brief.room.meeting))]
    if prompt == "agenda" or not brief.terms.channels[Channel.REMOTE].allowed:
        is_on_agenda = brief.outcome is not None and brief.outcome.result in (Result.REFERRED, Result.DEFERRED)
        bring = buttons.about(brief, "agenda.bring", words.say("button-next-agenda"), words)
        return [] if is_on_agenda else [actions("again", bring)]
    return [actions("again", buttons.about(brief, "decision.again", words.say("button-again"), words))]


def render_objection(brief: DecisionBrief, words: Words) -> Block:
    """Show how the reader is recorded, and offer each answer that differs from it or withdraws their objection."""
    reader = brief.reader
    if reader is None:
        return _render_refusal(brief, words)
    votes = _list_votes(brief, reader)
    open_votes = [vote for vote in votes if can_object(brief, vote)]
    main = votes[-1] if reader.counted is None and open_votes and votes[-1] in open_votes else None
    denial = _find_denial(brief, reader)
    if reader.counted is not None:
        recorded = words.say(f"counted-{reader.counted.how}", answer=reader.counted.answer or "none")
        options = _offer_on_count(reader.counted, denial, words)
    else:
        recorded = _describe_vote(brief, reader, main, words) if main else ""
        options = _offer_on_vote(brief, reader, main, denial, words) if main else []
    options += _offer_further(brief, reader, [vote for vote in open_votes if vote is not main], words)
    standing = [vote for vote in votes if withdrawable(brief, vote)]
    options += [_offer_vote_withdrawal(brief, reader, vote, denial, words) for vote in standing]
    if reader.counted is not None or all(vote.proxy for vote in standing):
        options += _offer_withdrawal(brief, reader, denial, words)
    intro = section(strong(get_title(brief, words)), recorded)
    earlier = [
        _render_objection_outcome(brief, reader, vote, words) for vote in votes if vote.objected_at and vote is not main
    ]
    own_word = describe_objection(brief, main, words) if main else ""
    last_word = words.say(f"counted-said-{denial.kind}") if denial else own_word
    said = [context(last_word)] if last_word else []
    if options:
        fields = _ask(brief, reader, options, words)
        return form.sheet(CALLBACK, "not-so", [intro, *fields, *said, *earlier], words, about=brief.decision.id)
    if not (earlier or said):
        return _render_refusal(brief, words)
    title, close = words.say("title-not-so"), words.say("close-page")
    return form.modal(CALLBACK, title, [intro, *said, *earlier], close=close, about=brief.decision.id)


def _render_refusal(brief: DecisionBrief, words: Words) -> Block:
    reader = brief.reader
    has_hand = reader is not None and brief.recording.endings.are_hands_final and _list_votes(brief, reader)
    is_final = has_hand or (reader is not None and reader.counted is not None and reader.counted.is_final)
    code = "counted-in-minutes" if is_final else "no-recorded-vote"
    return pages.refusal(Finding(code=code, met=False, reading="register"), brief.terms, words)


def _list_votes(brief: DecisionBrief, reader: ReaderBrief) -> list[RecordedVote]:
    """Return the latest vote that others recorded for the reader in each seat, with their own seat last."""
    latest = {vote.seat: vote for vote in brief.recording.votes if vote.can_be_disputed_by(reader.person.id)}
    votes = (
        vote
        for vote in latest.values()
        if vote.ballot in brief.recording.taken_down or not vote.by_show_of_hands or (vote.disowned and running(brief))
    )
    return sorted(votes, key=lambda vote: vote.proxy is None)


def _find_denial(brief: DecisionBrief, reader: ReaderBrief) -> Denial | None:
    denials = (
        denial for denial in (brief.dispute.denials if brief.dispute else ()) if denial.person == reader.person.id
    )
    return next((denial for denial in denials if not reader.counted or denial.meeting == reader.counted.meeting), None)


def _ask(brief: DecisionBrief, reader: ReaderBrief, options: list[Option], words: Words) -> list[Block]:
    values = {value.rpartition(":")[2] for value, _, _ in options}
    is_vote_hidden = Denies.AGREEING not in values and not (values - {Claim.NONE}).isdisjoint(VOTE_CLAIMS)
    hint = words.say("object-intro" if running(brief) else "object-hint-vote" if is_vote_hidden else "object-hint")
    hint = words.say("object-hint") if values == {Denies.NOTHING} else hint
    field = form.Field(name=ON_COUNT if reader.counted else ON_VOTE, label=words.say("object-claim"), hint=hint)
    if len(options) <= MAX_RADIO_BUTTONS:
        answer = form.picked(field, options)
    else:
        answer = form.chosen(field, [(value, label) for value, label, _ in options])
    details = form.question(
        "words", "object-words-secret" if brief.terms.ballots.shown == "never" else "object-words", words, optional=True
    )
    return [answer, form.typed(details, lines=True, most=MAX_REASON_LENGTH)]


def _offer_on_count(counted: Counted, denial: Denial | None, words: Words) -> list[Option]:
    if counted.how.is_of_proxy and not counted.is_final:
        key = "proxy-objection-set-aside" if counted.how == "set-aside" else "proxy-objection-counted"
        return [(Denies.AGREEING, words.say(key), "")]
    note = _warn_of_presence(denial, words)
    keys = {
        Denies.ABSENT.value: "not-so-absent-proxied" if counted.how == "proxied" else "not-so-absent",
        Denies.AGREEING.value: "not-so-agreeing",
        Claim.OTHER.value: "object-claim-voted" if counted.choice in ("", Claim.NONE) else "object-claim-other",
    }
    if Denies.AGREEING in counted.other_answers:  # No vote was taken.
        keys[Claim.FOR.value] = "not-so-agreed"
    notes = {Denies.ABSENT.value: words.say("not-so-whole-meeting")}
    return [
        (answer, words.say(keys.get(answer, f"object-claim-{answer}")), notes.get(answer, note))
        for answer in counted.other_answers
    ]


def _offer_withdrawal(brief: DecisionBrief, reader: ReaderBrief, denial: Denial | None, words: Words) -> list[Option]:
    """A member whose proxy counts only if they were absent can also confirm that they were present."""
    note = _warn_of_presence(denial, words)
    if reader.counted is not None and reader.counted.how == "proxied":
        return [(Denies.NOTHING, words.say("not-so-nothing-proxied"), note)]
    if denial is None or (brief.dispute is not None and brief.dispute.is_left_to_new_vote):
        return []
    return [(Denies.NOTHING, words.say("object-was-present" if denial.recorded_by else "object-withdraw"), note)]


def _list_claims(brief: DecisionBrief, reader: ReaderBrief, vote: RecordedVote, words: Words) -> list[tuple[str, str]]:
    """Only a hand can be corrected to another vote, so no one is asked to reveal how they meant any other to go."""
    if not vote.by_show_of_hands or brief.terms.ballots.shown == "never":
        return [(Claim.OTHER, words.say("object-claim-other")), (Claim.NONE, words.say("object-claim-no-vote"))]
    choice = dict(reader.own_votes).get(vote.ballot)
    return [(claim, words.say(f"object-claim-{claim}")) for claim in VOTE_CLAIMS if claim.value != choice]


def _offer_on_vote(
    brief: DecisionBrief, reader: ReaderBrief, vote: RecordedVote, denial: Denial | None, words: Words
) -> list[Option]:
    note = _warn_of_presence(denial, words) if vote.disowned and not vote.proxy else ""
    options = [(claim, label, note) for claim, label in _list_claims(brief, reader, vote, words)]
    absent = (Denies.ABSENT, words.say("not-so-absent"), words.say("not-so-whole-meeting"))
    return [*options, absent] if vote.by_show_of_hands else options


def _offer_vote_withdrawal(
    brief: DecisionBrief, reader: ReaderBrief, vote: RecordedVote, denial: Denial | None, words: Words
) -> Option:
    label = words.say("object-withdraw")
    if vote.proxy or reader.counted is not None:
        name = member(brief, vote.seat, words)
        label = words.say("object-as-proxy" if vote.proxy else "object-original", member=name, answer=label)
    note = words.say("object-withdraw-casts") if running(brief) else _warn_of_presence(denial, words)
    return f"{VOTE}{vote.ballot}:{Denies.NOTHING}", label, note


def _warn_of_presence(denial: Denial | None, words: Words) -> str:
    return words.say("not-so-withdraws") if denial and denial.said is Denies.ABSENT else ""


def _offer_further(brief: DecisionBrief, reader: ReaderBrief, votes: list[RecordedVote], words: Words) -> list[Option]:
    """Offer answers on the votes that the reader cast as a proxy, or on a decision that they were asked to ratify."""
    options = []
    for vote in votes:
        name = member(brief, vote.seat, words)
        claims = _list_claims(brief, reader, vote, words)
        if len(votes) > MAX_DETAILED_VOTES:
            claims = [(Claim.OTHER, words.say("object-claim-other"))]
        for claim, answer in claims:
            if vote.proxy:
                answer = words.say("object-claim-no-vote") if claim == Claim.NONE else answer  # noqa: PLW2901
            label = words.say("object-as-proxy" if vote.proxy else "object-original", member=name, answer=answer)
            options.append((f"{VOTE}{vote.ballot}:{claim}", label, _describe_vote(brief, reader, vote, words)))
    return options


def _describe_vote(brief: DecisionBrief, reader: ReaderBrief, vote: RecordedVote, words: Words) -> str:
    """Say how a vote is recorded. Return "" if it no longer counts, or the reader may not see the decision."""
    choice = dict(reader.own_votes).get(vote.ballot)
    if choice is None:
        return ""
    if brief.reached.was_agreed:
        return describe_agreeing(member(brief, vote.seat, words) if vote.proxy else "", words)
    key = "object-recorded-proxy" if vote.proxy else "object-recorded"
    return words.say(key, choice=words.say(f"choice-{choice}"), member=member(brief, vote.seat, words))


def _render_objection_outcome(brief: DecisionBrief, reader: ReaderBrief, vote: RecordedVote, words: Words) -> Block:
    """Give the outcome of an objection to a recorded vote."""
    void = (
        words.say("recorded-objected-void") if vote.disowned and vote.ballot not in brief.recording.taken_down else ""
    )
    return section(_describe_vote(brief, reader, vote, words), describe_objection(brief, vote, words), void)
