"""A committee's rules under the topics of "Your rules", and what differs between two versions of them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.interview.summary import list_left_to_people
from bot.rules.editing.edit import list_questions, separate_limits
from bot.rules.editing.questions import KEEP
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import Office
from bot.rules.terms.filling import filled_with
from bot.rules.terms.numbered import group_roles
from bot.text import body_words, own, title_of
from bot.text.naming import count_titles, kind_of_meeting
from bot.views.bodies.conditions import Describer
from bot.views.bodies.place import describe_place
from bot.views.bodies.rule_questions import word_answer, word_question
from bot.views.bodies.rules import Entry, describe_unchecked, group_rules, open_terms

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from bot.rules.terms.parts import Terms
    from bot.rules.terms.seats import Seat
    from bot.text import Words

_MAX_COMPARED = 20
_ANSWERED = ("quorum", "majority", "spending", "remote", "deputies")
"""The topics whose lines don't show every answer: they give only a number, or leave out what is usual."""


def name_topic(topic: str, terms: Terms, words: Words) -> str:
    return words.say(f"rules-topic.{topic}", **body_words(terms))


def describe_topics(
    terms: Terms, words: Words, *, cites: bool = True, gives_shares: bool = False
) -> dict[str, list[str]]:
    """Return the lines of each topic, in the order of the page. A line is labelled if its topic has several rules."""
    words = words.in_currency(terms.currency)
    topics: dict[str, list[str]] = {}
    unlimited, limits = separate_limits(open_terms(terms))
    for topic, entries in group_rules(unlimited, words, cites=cites, gives_shares=gives_shares).items():
        if topic == "business":  # Each type has one line, beside its own button.
            topics[topic] = [words.say("colon", label=label, said=_join(lines)) for label, lines in entries]
            continue
        plain = {label for label, _ in entries} if len(entries) == 1 else {name_topic(topic, terms, words)}
        topics[topic] = [
            line if label in plain or (at and cites) else words.say("colon", label=label, said=line)
            for label, lines in entries
            for at, line in enumerate(lines)
        ]
    if terms.quorum_to_meet and terms.quorum_to_decide:
        rule = Describer(terms, words, is_quorum=True, gives_shares=gives_shares).describe(
            terms.quorum_to_meet.condition
        )
        topics["quorum"].append(words.say("rules-to-meet", rule=rule))
    for topic, limit in (("urgent", limits.urgent), ("spending", limits.own)):
        topics[topic] += [] if limit is None else [words.say("rules-up-to", amount=words.money(100 * limit))]
    topics["members"][:0] = _describe_members(terms, words)
    topics["majority"] += [words.say(f"rules-has-{key}") for key in ("consensus", "deferral") if getattr(terms, key)]
    if (remote := terms.channels[Channel.REMOTE]).allowed:
        topics["remote"].append(words.say("rules-started-by", who=_list_actors(remote.opened_by, terms, words)))
    topics["notice"] += _describe_callers(terms, words)
    topics["tasks"].append(words.say("rules-task-count", count=len(terms.duties)))
    topics["place"] = [describe_place(terms, words)]
    topics["place"].append(words.say("rules-currency-line"))
    topics["place"].append(words.say("rules-year-start.line", month=words.month(terms.year_start_month)))
    topics["confirmed"] = [describe_unchecked(rule, terms, words) for rule in terms.unchecked]
    topics["left"] = [own(sentence, 300) for sentence in list_left_to_people(terms)]
    return topics


def _join(lines: list[str]) -> str:
    first, *others = (line.removesuffix(".") for line in lines)
    return ". ".join((first, *(line[:1].upper() + line[1:] for line in others)))


def _describe_members(terms: Terms, words: Words) -> Iterator[str]:
    voters = sum(seat.votes for seat in terms.seats)
    yield words.say("rules-member-count", count=voters, others=len(terms.seats) - voters)
    alternates = (("alternate-chair", seat) for seat in terms.offices.get(Office.ALTERNATE_CHAIR, ()))
    for office, seat in (("chair", terms.chair), ("vice-chair", terms.vice_chair), *alternates):
        if seat:
            title = words.called(own(title_of(terms, seat), 100))
            yield words.say(f"review-office-{office}", who=title, **body_words(terms))


def _list_actors(actors: Iterable[str], terms: Terms, words: Words) -> str:
    return words.listing((words.say(f"actor-{actor}", **body_words(terms)) for actor in actors), of_choices=True)


def _describe_callers(terms: Terms, words: Words) -> list[str]:
    callers = {name: _list_actors(sorted(kind.called_by), terms, words) for name, kind in terms.meetings.kinds.items()}
    lines = {name: words.say("rules-called-by", who=who) for name, who in callers.items() if who}
    if len(set(callers.values())) <= 1:
        return list(lines.values())[:1]
    return [words.say("colon", label=kind_of_meeting(terms, name, words), said=line) for name, line in lines.items()]


def compare_topics(before: Terms, after: Terms, words: Words) -> list[Entry]:
    """List the lines that differ under each topic, as they were and as they will be."""
    old, new = (describe_topics(terms, words, cites=False) for terms in (before, after))
    shared = {blank.name for blank in before.blanks} & {blank.name for blank in after.blanks}
    old["details"], new["details"] = (_list_details(terms, shared, words) for terms in (before, after))
    old["members"], new["members"] = (
        [*lines["members"], *_list_roles(terms, words)] for lines, terms in ((old, before), (new, after))
    )
    entries = []
    for topic in new:
        lines = _compare_lines(old[topic], new[topic], words)
        lines += _compare_answers(topic, before, after, words) if topic in _ANSWERED else []
        lines += _list_renamed(before, after, words) if topic == "members" else []
        if not lines and topic in after.varied:  # Only a clause number may have changed.
            cited = (describe_topics(terms, words).get(topic, []) for terms in (before, after))
            lines = _compare_lines(next(cited), next(cited), words)
        entries += [Entry(name_topic(topic, after, words), lines)] if lines else []
    return entries


def _compare_lines(old: list[str], new: list[str], words: Words) -> list[str]:
    return [
        words.say(key, rule=line)
        for key, ours, theirs in (("approval-old-rule", old, new), ("approval-new-rule", new, old))
        for line in [line for line in ours if line not in theirs][:_MAX_COMPARED]
    ]


def add_vote(role: str, seat: Seat, terms: Terms, words: Words) -> str:
    """Say after a role that it has no vote, or which organisation it votes for."""
    if not seat.votes:
        return words.say("review-vote.none", role=role)
    if terms.ballots.unit != "organisation" or seat.organisation is None:
        return role
    key = "review-vote.lead" if seat.leads else "review-vote"
    return words.say(key, role=role, organisation=own(terms.organisations[seat.organisation], 100))


def _list_roles(terms: Terms, words: Words) -> Iterator[str]:
    for group in group_roles(terms):
        seat = terms.seat(group.seats[0])
        (title,) = count_titles([own(group.title, 100)] * len(group.seats), words)
        homes = [own(terms.organisations[name], 100) for name in seat.organisations]
        label = words.say("rules-members-voters" if seat.votes else "rules-members-voteless")
        is_lead = seat.leads and terms.ballots.unit == "organisation"
        role = add_vote(title, seat, terms, words) if is_lead else " / ".join((title, *homes))
        yield words.say("colon", label=label, said=role)


def _list_renamed(before: Terms, after: Terms, words: Words) -> Iterator[str]:
    for seat in (after.seat(group.seats[0]) for group in group_roles(after)):
        if seat.id in before.seat_ids and (old := before.seat(seat.id).shown_title) != seat.shown_title:
            yield words.say("review-renamed", old=own(old, 100), new=own(seat.shown_title, 100))


def _compare_answers(topic: str, before: Terms, after: Terms, words: Words) -> Iterator[str]:
    """Two rules can need the same number when everyone takes part, so their answers are compared as well."""
    old, new = ({row.name: row for row in list_questions(open_terms(terms), topic)} for terms in (before, after))
    for name in (name for name in new if name in old and old[name].value != new[name].value):
        if KEEP not in (old[name].value, new[name].value):
            was, now = word_answer(topic, old[name], before, words), word_answer(topic, new[name], after, words)
            yield words.say(
                "review-answer", question=word_question(topic, new[name], after, words)[0], old=was, new=now
            )


def _list_details(terms: Terms, names: set[str], words: Words) -> list[str]:
    """A number is listed only if it is not the one that its clause works out, which its rule already shows."""
    lines = []
    for blank in (blank for blank in terms.blanks if blank.name in names):
        question, answer = own(blank.question, 300), filled_with(blank, terms.seats, terms.organisations)
        if blank.proposed is None and answer:
            lines.append(words.say("review-blank", question=question, value=words.called(own(answer, 200))))
        elif blank.value not in (None, blank.proposed):
            lines.append(words.say("review-own-number", question=question, value=answer, meant=str(blank.proposed)))
    return lines
