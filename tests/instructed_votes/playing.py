"""Play a story to its result, and compare the vote that counted in the member's role with what the rule allows."""

from collections import Counter
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import Channel, Choice
from bot.rules.forecast.ratification import judge_ratification_vote
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.briefs.register import BriefQuery, brief
from bot.services.console.commands import put_with_all_in_favour
from bot.services.console.starting import StartMeeting, list_expected, start_meeting
from bot.services.decisions.closing import CloseDecision, close_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.meetings.closing_votes import CloseVote, close_vote
from bot.services.meetings.motions import PutDecision, put_decision, record_show_of_hands
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.participants.meeting_roles import load_meeting
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.proxies import CastForProxy, cast_for_proxy
from bot.services.votes.show_of_hands import NO_VOTE, HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from storage.facts import ItemKind
from tests.cover_routes.committees import ITEM, OTHER_ITEM, PART, RefusedError, get_workspace
from tests.cover_routes.stories import FIRST_DEPUTY, SECRETARY
from tests.instructed_votes.steps import CHAIR, HOLDER, MEMBER, OTHER_HOLDER, Player
from tests.instructed_votes.stories import MOTIONS, Place, Step, Story, Taken

SUPPORTERS = (CHAIR, "optometry", "nursing", "ahp", "third-sector", "mental-health", "medicines", "senior-manager")
"""They vote For, and spending needs nine."""
HOLDERS = (HOLDER, OTHER_HOLDER)
DEADLINE = datetime(2027, 2, 26, 17, 0, tzinfo=UTC)
WORDS = {"title": "Minor surgery", "text": "That we fund minor surgery."}
SPENDING = {"decision_class": "financial", "amount": "£6,000"}
DECLARED = "Everyone was asked."


@dataclass(frozen=True)
class Playing:
    happened: tuple[Step, ...]
    fault: str
    """What was wrong, or "" if nothing was."""


def play(story: Story) -> Playing:
    workspace = get_workspace("cluster", is_preloaded=False)
    with workspace.rolled_back():
        player = Player(story, workspace)
        try:
            fault = _check_count(player, *_decide(player))
        except RefusedError as error:
            fault = f"the question could not be decided ({error})"
        return Playing(tuple(player.happened), fault or "; ".join(map(str, _ask(player, verify, VerifyQuery).problems)))


def shorten(story: Story) -> Story:
    """Drop steps from a story that fails until each one that remains is needed."""
    shorter = next((shorter for shorter in story.list_shorter() if play(shorter).fault), None)
    return shorten(shorter) if shorter else story


def _check_count(player: Player, outcome: Outcome, others: Counter[Choice]) -> str:
    """The vote in her role is what the count has beyond the other members' own votes."""
    allowed = player.facts.list_allowed()
    total = Counter(
        {Choice.FOR: outcome.votes_for, Choice.AGAINST: outcome.votes_against, Choice.ABSTAIN: outcome.abstentions}
    )
    if player.story.taken is Taken.CONSENSUS and not total[Choice.AGAINST]:
        # Only a vote against shows in a consensus.
        return "a consensus was recorded over her vote against" if allowed == {Choice.AGAINST} else ""
    if any(total == others + Counter([choice] if choice else []) for choice in allowed):
        return ""
    counted = " and ".join(sorted((total - others).elements())) or "no vote"
    missing = f", and others lost {(others - total).total()}" if others - total else ""
    return f"{counted} counted, not {' or '.join(sorted(choice or 'no vote' for choice in allowed))}{missing}"


def _decide(player: Player) -> tuple[Outcome, Counter[Choice]]:
    """Return the count, and the votes that the other members cast in their own roles."""
    story = player.story
    if story.taken is Taken.OPEN_VOTE:
        player.vote = _open_vote(player, **SPENDING)
        player.instruct()
        _take_steps(player, story.before)
        others = _cast_ballots(player)
        _close_at_deadline(player, player.vote)
        return _read_outcome(player, player.vote), others
    decision = _prepare_item(player)
    player.instruct()
    _take_steps(player, story.before)
    _go_to_meeting(player)
    if story.taken is not Taken.OUTCOME:
        _start_meeting(player)
        _take_steps(player, story.at_meeting)
    return _decide_motion(player) if story.taken in MOTIONS else _ratify(player, decision)


def _take_steps(player: Player, steps: tuple[Step, ...]) -> None:
    for step in steps:
        player.take(step)


def _ask(player: Player, query, query_class, /, **fields):
    tx = player.workspace.read(SECRETARY)
    return query(tx, query_class(act=tx.act, **fields))


def _read_outcome(player: Player, decision: str) -> Outcome:
    return _ask(player, brief, BriefQuery, decision=decision, reader=SECRETARY).outcome


def _open_vote(player: Player, **fields) -> str:
    deadline = {"date": str(DEADLINE.date()), "time": "17:00", "zone": "Europe/London"}
    fields |= {"body": player.body, "channel": Channel.REMOTE, **WORDS, **deadline}
    return player.submit(open_decision, OpenDecision, CHAIR, **fields).decision


def _close_at_deadline(player: Player, decision: str) -> None:
    player.workspace.run_jobs()
    player.workspace.now = DEADLINE
    player.workspace.run_job(close_decision, CloseDecision, decision=decision)


def _prepare_item(player: Player) -> str:
    """Choose the agenda item. Return the decision that it would ratify, if any."""
    workspace = player.workspace
    player.meeting = workspace.next_meeting
    if player.story.taken in MOTIONS:
        player.item = workspace.find_item(player.meeting, OTHER_ITEM if player.story.place is Place.ITEM else ITEM)
        return ""
    decision = _open_vote(player, decision_class="ordinary")
    for seat in SUPPORTERS:
        player.submit(cast_ballot, CastBallot, seat, decision=decision, choice=Choice.FOR)
    _close_at_deadline(player, decision)
    player.item = next(item.id for item in workspace.read().items(player.meeting) if item.kind is ItemKind.RATIFICATION)
    return decision


def _go_to_meeting(player: Player) -> None:
    workspace = player.workspace
    workspace.now = workspace.read().meeting(player.meeting).held_at
    workspace.now += timedelta(days=2 if player.story.is_written_up else 0)
    player.facts.is_meeting_over = player.story.is_written_up
    workspace.run_jobs()


def _list_ticked(player: Player):
    """Return the lines of the attendance list that the secretary ticks."""
    tx = player.workspace.read(SECRETARY)
    people = (*SUPPORTERS, *HOLDERS, *([FIRST_DEPUTY] if player.story.is_deputy_ticked else []))
    return [
        line
        for line in list_expected(tx, load_meeting(tx, player.meeting, lock=False), SECRETARY)
        if line.person in people
    ]


def _start_meeting(player: Player) -> None:
    lines = _list_ticked(player)
    covers = {line.person: MEMBER for line in lines if line.is_deputy}
    ticks = {"present": tuple(line.key for line in lines), "covers": covers}
    player.submit(start_meeting, StartMeeting, SECRETARY, meeting=player.meeting, **ticks)


def _decide_motion(player: Player) -> tuple[Outcome, Counter[Choice]]:
    story = player.story
    item = player.workspace.find_item(player.meeting, PART) if story.place is Place.PART else player.item
    motion = {"item": item, "declared": DECLARED, "is_in_slack": story.taken is Taken.SLACK, **WORDS, **SPENDING}
    if story.taken is Taken.CONSENSUS:
        put = player.submit(put_with_all_in_favour, PutDecision, SECRETARY, consensus="agreed", **motion)
        return _read_outcome(player, put.decision), Counter(Choice.FOR for _ in _list_others_voting(player))
    player.vote = player.submit(put_decision, PutDecision, SECRETARY, consensus="vote", **motion).decision
    player.facts.is_motion_open = True
    _take_steps(player, story.during_motion)
    others = _cast_ballots(player) if story.taken is Taken.SLACK else _record_hands(player)
    if _read_outcome(player, player.vote) is None:
        player.submit(close_vote, CloseVote, CHAIR, decision=player.vote, asked=True)
    return _read_outcome(player, player.vote), others


def _choose(player: Player, seat: str) -> Choice:
    return Choice.FOR if seat in SUPPORTERS else player.story.rival


def _list_others_voting(player: Player) -> list[str]:
    """Return the other members who are in the room, and are not ruled out."""
    if player.story.taken is Taken.OUTCOME:
        present = [line.seat for line in _list_ticked(player)]
    else:
        present = list(player.workspace.read().present_seats(player.meeting))
    return [seat for seat in (*SUPPORTERS, *HOLDERS) if seat in present and seat not in player.holders_ruled_out]


def _cast_ballots(player: Player) -> Counter[Choice]:
    """Everyone else votes. Her deputy and her holder also try to vote for her."""
    others: Counter[Choice] = Counter()
    for seat in (*SUPPORTERS, *HOLDERS):
        with suppress(RefusedError):
            player.cast(seat, _choose(player, seat))
            others[_choose(player, seat)] += 1
    with suppress(RefusedError):
        player.cast(FIRST_DEPUTY, player.story.rival)
    for proxy in player.list_proxies():
        with suppress(RefusedError):
            player.submit(cast_for_proxy, CastForProxy, proxy.holder_person, proxy=proxy.id, choice=player.story.rival)
    return others


def _record_hands(player: Player) -> Counter[Choice]:
    """Everyone on the list raises a hand, including any deputy or holder who is listed for her."""
    listed = _ask(player, find_show_of_hands, HandsQuery, decision=player.vote)
    answers = {hand.key: _choose(player, hand.key) for hand in listed.hands}
    others = Counter(choice for seat, choice in answers.items() if seat != MEMBER)
    if any(hand.voters[0].person == MEMBER for hand in listed.hands):
        answers[MEMBER] = player.facts.other_choice if player.facts.is_in_room else NO_VOTE
    if player.facts.is_in_room and not player.facts.bar and not player.facts.own_vote:
        player.facts.record(Step.VOTES)
    proxies = {hand.key: str(answers.pop(hand.key)) for hand in listed.hands if hand.is_proxy}
    exceptions = {
        str(answer): tuple(seat for seat in answers if answers[seat] == answer)
        for answer in (Choice.AGAINST, Choice.ABSTAIN, NO_VOTE)
    }
    entered = HandsEntered(
        fingerprint=listed.fingerprint, most="for", exceptions=exceptions, proxies=proxies, names_shown=True
    )
    player.submit(
        record_show_of_hands, RecordHands, SECRETARY, decision=player.vote, entered=entered, closes_for_chair=True
    )
    return others


def _ratify(player: Player, decision: str) -> tuple[Outcome, Counter[Choice]]:
    """The eight supporters are enough to ratify. The stored vote is then counted."""
    story, facts = player.story, player.facts
    choices = {seat: _choose(player, seat) for seat in _list_others_voting(player)}
    others = Counter(choices.values())
    attendance = {}
    if story.taken is Taken.OUTCOME:
        lines = _list_ticked(player)
        deputies = tuple((line.seat, line.person) for line in lines if line.is_deputy)
        attendance = {"present": tuple(line.seat for line in lines), "deputies": deputies}
        occupant = dict(deputies).get(MEMBER)
    else:
        occupant = player.workspace.read().present_seats(player.meeting).get(MEMBER)
    if occupant == MEMBER and not facts.bar:
        facts.record(Step.VOTES)
    answer = {"decision": decision, "ratified": True, "voted": True, "declared": DECLARED, **attendance}

    def submit(choices):
        against = tuple(seat for seat, choice in choices.items() if choice is Choice.AGAINST)
        abstained = tuple(seat for seat, choice in choices.items() if choice is Choice.ABSTAIN)
        player.submit(ratify, Ratify, SECRETARY, against=against, abstained=abstained, **answer)

    try:
        submit(choices | ({MEMBER: facts.own_vote or story.rival} if occupant else {}))
    except RefusedError:  # The form takes no hand from someone who has no vote.
        submit(choices)
    tx = player.workspace.read()
    vote = tx.ratification(decision).vote
    terms = tx.terms(vote.terms) if vote.terms else tx.terms_on(tx.decision(decision))
    return judge_ratification_vote(terms, "ordinary", vote), others
