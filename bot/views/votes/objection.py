"""The form in which a member says what was true, when someone else recorded their vote or their part in a meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.text import strong
from bot.views.components import form, pages
from bot.views.components.blocks import context, section
from bot.views.decisions.layout import get_title
from bot.views.decisions.readers import describe_agreeing
from bot.views.decisions.wording import running
from bot.views.votes.naming import member
from bot.views.votes.presence_denied import MAX_REASON_LENGTH
from bot.views.votes.recorded_votes import can_object, describe_objection, withdrawable
from storage.facts.around_meetings import VOTE_CLAIMS, Claim, Denies

if TYPE_CHECKING:
    from bot.services.decisions.presence_counted import Counted
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.read_models.readers import ReaderBrief
    from bot.text import Words
    from bot.views.components.blocks import Block
    from storage.facts import RecordedVote
    from storage.facts.around_meetings import Denial

Option = tuple[str, str, str]

CALLBACK = "vote.object"
ON_COUNT, ON_VOTE = "said", "claim"
"""The name of the question: it is about how a meeting counted the reader, or else about their recorded vote."""
VOTE = "vote:"
"""The prefix of an answer about a further recorded vote. Its reference follows, then a colon and the answer."""
MAX_RADIO_BUTTONS, MAX_DETAILED_VOTES = 10, 30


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
    earlier = [_render_objected(brief, reader, vote, words) for vote in votes if vote.objected_at and vote is not main]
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


def _is_secret(brief: DecisionBrief) -> bool:
    return brief.terms.ballots.shown == "never"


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
        "words", "object-words-secret" if _is_secret(brief) else "object-words", words, optional=True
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
    if not vote.by_show_of_hands or _is_secret(brief):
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


def _render_objected(brief: DecisionBrief, reader: ReaderBrief, vote: RecordedVote, words: Words) -> Block:
    """Give the outcome of an objection to a recorded vote."""
    void = (
        words.say("recorded-objected-void") if vote.disowned and vote.ballot not in brief.recording.taken_down else ""
    )
    return section(_describe_vote(brief, reader, vote, words), describe_objection(brief, vote, words), void)
