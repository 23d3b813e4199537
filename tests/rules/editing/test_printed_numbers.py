"""The numbers on "Your rules" are those that a real count needs, whichever two answers are changed.

Each number is read from the page's words, and tried on the engine that decides real votes.
"""

import re
from fractions import Fraction
from math import ceil
from random import Random

import pytest

from bot.rules.editing.edit import separate_limits
from bot.rules.engine.decide import judge_votes
from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Alternate, Ballot, Capacity, Channel, Choice, Proxy, Record
from bot.text import words
from bot.views.bodies.rule_changes import describe_topics
from bot.views.bodies.rules import group_rules
from tests.rules.editing.answers import STARTS, choose_pairs, complete, list_changes, show, start

pytestmark = pytest.mark.e2e

UNCOUNTED = ("notice", "tasks", "place", "confirmed", "urgent")
"""The forms that have no bearing on a quorum or a majority."""
SHARES = {"half": "1/2", "three fifths": "3/5", "two thirds": "2/3", "three quarters": "3/4", "four fifths": "4/5"}
NUMBER = re.compile(r"(?:^|, | and |\()(?:(\d+) of \d+|all (\d+)|(both))\b ?(voting members|members|organisations)?")
SHARE = re.compile(
    rf"(?:^|\(| and )(?:(more than|at least) ({'|'.join(SHARES)}|[\d.]+%|\d+/\d+) of|all) (?:the vote|those)"
)
BETWEEN = "Between meetings: "


def drop_notes(line):
    return re.sub(r" \((?:[^()]|\([^()]*\))*\)", "", line) if not line.startswith("(") else line


def read_needed(line, voters):
    """Return how many of the voters a line asks for, if all of them vote."""
    line = drop_notes(line)
    numbers = [int(match[1] or match[2] or 2) for match in NUMBER.finditer(line)]
    for comparison, name in SHARE.findall(line):
        share = Fraction(name[:-1]) / 100 if name.endswith("%") else Fraction(SHARES.get(name, name or 1))
        numbers.append(int(share * voters) + 1 if comparison == "more than" else ceil(share * voters))
    assert numbers, line
    return max(numbers)


def list_majorities(written, described):
    """Yield each type of decision with a cost that falls in it, a way to decide it, and the page's line for that."""
    terms, (unlimited, _) = written.terms, separate_limits(written)
    page = "\n".join(line for lines in described.values() for line in lines)
    topics = group_rules(unlimited, words(), cites=True, gives_shares=True)
    entries = [entry for topic in topics.values() for entry in topic]
    labels = {"Ordinary": "Ordinary decisions", "Financial": "Spending"}
    for kind in (kind for kind in unlimited.classes.values() if not kind.ratification_only):
        (lines,) = (lines for label, lines in entries if label == labels.get(kind.title, kind.title))
        cost = (kind.least_pence if kind.cost else 1) if kind.financial else None
        assert lines[0] in page
        yield kind.id, cost, Channel.MEETING, lines[0]
        if terms.channels[Channel.REMOTE].allowed and Channel.REMOTE in (kind.only_in or [Channel.REMOTE]):
            between = (line.removeprefix(BETWEEN) for line in lines if line.startswith(BETWEEN) and "favour" in line)
            yield kind.id, cost, Channel.REMOTE, next(between, lines[0])


def group_voters(terms):
    """Return the members who cast each vote: one member, or all those from one organisation."""
    groups = {}
    for seat in terms.seats:
        if seat.votes and not (terms.tie.only_vote and seat.id == terms.chair):
            groups.setdefault(seat.organisations[0] if terms.ballots.unit == "organisation" else seat.id, []).append(
                seat.id
            )
    return list(groups.values())


def count(terms, kind, cost, channel, choices, present, *, sent=(), **facts):  # noqa: PLR0917
    """Count a vote. Between meetings, a Chair who only breaks ties takes part by abstaining."""
    if channel is Channel.REMOTE and terms.tie.only_vote and terms.chair in terms.voters.intersection(present):
        choices = {**choices, terms.chair: Choice.ABSTAIN}
    if channel is Channel.MEETING:
        facts |= {"present": frozenset(present), "presiding": terms.chair if terms.chair in present else None}
    ballots = tuple(
        Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE if seat in sent else Capacity.SELF)
        for seat, choice in choices.items()
    )
    return judge_votes(terms, Record(decision_class=kind, cost_pence=cost, channel=channel, ballots=ballots, **facts))


def is_carried(outcome):
    return outcome.result is Result.CARRIED or Waiting.SIGNATURE in outcome.waiting_for


def check_majorities(written, majorities, random):
    terms = written.terms
    voters = group_voters(terms)
    for kind, cost, channel, line in majorities:
        needed = read_needed(line, len(voters))
        random.shuffle(voters)
        for in_favour in (needed, needed - 1):
            sides = ((group, Choice.FOR if at < in_favour else Choice.AGAINST) for at, group in enumerate(voters))
            choices = {seat: choice for group, choice in sides for seat in group}
            outcome = count(terms, kind, cost, channel, choices, terms.seat_ids)
            assert is_carried(outcome) is (in_favour == needed), (line, channel, in_favour, outcome.result)


def check_quorum(written, described, random):
    terms = written.terms
    line = drop_notes(described["quorum"][0])
    if (match := NUMBER.match(line)) is None:
        return
    needed, unit, rest = int(match[1] or match[2] or 2), match[4], line[match.end() :]
    groups = {}
    for seat in random.sample(terms.seats, len(terms.seats)):
        if unit == "members" or seat.votes:
            groups.setdefault(seat.organisations[0] if unit == "organisations" else seat.id, []).append(seat.id)
    order = sorted(groups.values(), key=lambda group: terms.chair not in group)
    kind = next(iter(terms.classes))
    is_whole_rule = re.fullmatch(r"(, including the (Chair|Lead))?\.?", rest) and terms.chair in order[0]
    is_remote = terms.channels[Channel.REMOTE].allowed and Channel.REMOTE not in terms.quorum_by_channel
    for channel in (Channel.MEETING, Channel.REMOTE)[: 1 + is_remote]:
        for size in (needed, needed - 1) if is_whole_rule or not rest else (needed - 1,):
            present = [seat for group in order[:size] for seat in group]
            voting = [seat for group in group_voters(terms) for seat in group if seat in present]
            outcome = count(terms, kind, None, channel, dict.fromkeys(voting, Choice.FOR), present)
            if channel is Channel.MEETING or terms.voters.issuperset(present):
                assert bool(outcome.quorate) is (size == needed), (line, channel, present)


def check_unanimous_meetings(written, majorities, random):
    """A share of those taking part is tried with absences, deputies, proxies and interests. Any other needs everyone."""
    terms = written.terms
    voters = {seat for group in group_voters(terms) for seat in group}
    others = sorted(terms.seat_ids - {terms.chair})
    for kind, cost, channel, line in majorities:
        is_of_turnout = not NUMBER.search(drop_notes(line))
        parts = ["here"] * 4 + ["vacant"] * (is_of_turnout or "vacancies count" not in line)
        parts += ["absent", "barred"][: 1 if terms.conflicts.stays_in_base else 2] * is_of_turnout
        if is_of_turnout and channel is Channel.MEETING:
            parts += ["deputy"] * 2 * bool(terms.alternates) + ["proxy"] * bool(terms.proxies)
        for _ in range(6):
            seats = {part: [] for part in ("here", "vacant", "absent", "barred", "deputy", "proxy")}
            for seat in others:
                seats[random.choice(parts)].append(seat)
            sent = seats["deputy"] if terms.alternates and terms.alternates.votes else []
            here = [terms.chair, *seats["here"]]
            holders = [seat for seat in here if seat in voters]
            choices = dict.fromkeys((seat for seat in (*here, *sent) if seat in voters), Choice.FOR)
            facts = {
                "vacant": frozenset(seats["vacant"]),
                "recused": frozenset(seats["barred"]),
                "alternates": tuple(Alternate(seat=seat) for seat in seats["deputy"]),
                "proxies": tuple(
                    Proxy(grantor=grantor, holder=holder, instruction=Choice.FOR)
                    for grantor, holder in zip(sorted(voters.intersection(seats["proxy"])), holders, strict=False)
                ),
            }
            present = [*here, *seats["barred"], *seats["deputy"]]
            outcome = count(terms, kind, cost, channel, choices, present, sent=sent, **facts)
            assert is_carried(outcome) or not (outcome.quorate and choices), (line, channel, seats, outcome.result)


def change_all(name, changes, random):
    """Return a model with these changes, leaving out any that the forms refuse."""
    history = start(name)
    for topic, question, answer in changes:
        if question in show(history, topic) and (saved := complete(history, topic, {question: answer}, random)):
            history = saved[0]
    return history.current


def check(name, changes):
    random = Random(f"{name} {changes}")
    written = change_all(name, changes, random)
    described = describe_topics(written.terms, words(), gives_shares=True)
    try:
        majorities = list(list_majorities(written, described))
        check_majorities(written, majorities, random)
        check_quorum(written, described, random)
        check_unanimous_meetings(written, majorities, random)
    except AssertionError as error:
        error.add_note(f"{name}, after {changes}")
        raise


def list_counted_pairs(name, seed=0):
    """Return changes to every two questions that bear on a count."""
    return choose_pairs([row for row in list_changes(start(name)) if row[0] not in UNCOUNTED], f"{name} {seed}")


@pytest.mark.parametrize("name", STARTS)
def test_the_page_and_a_real_count_agree(name):
    for changes in [(), *Random(name).sample(list_counted_pairs(name), 5)]:
        check(name, changes)


@pytest.mark.long(of="test_the_page_and_a_real_count_agree")
@pytest.mark.parametrize("name", STARTS)
def test_they_agree_for_every_answer_and_every_two_questions(name):
    for changes in [*((change,) for change in list_changes(start(name))), *list_counted_pairs(name)]:
        check(name, changes)
