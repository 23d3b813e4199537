"""Describe a committee's main rules in words, including each quorum and majority, from its terms."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import reduce
from typing import NamedTuple

from bot.rules.conduct.actors import are_deputies_voteless
from bot.rules.editing.edit import Written, separate_limits
from bot.rules.editing.examples import count_full_turnout, list_voting_units
from bot.rules.editing.majorities import list_business
from bot.rules.editing.procedure import ANY_NUMBER
from bot.rules.editing.quorum import is_counting_voteless
from bot.rules.facts.conditions import (
    SUM,
    VOTING,
    AllOf,
    AnyOf,
    Condition,
    Count,
    NotOf,
    Op,
    counts,
    is_of_heads,
    weigh,
)
from bot.rules.facts.record import Channel
from bot.rules.schema.calendar import NoticeForm, OpenFor
from bot.rules.schema.counting import UncheckedForm
from bot.rules.terms.building import short_notice_key
from bot.rules.terms.differences import is_superseded
from bot.rules.terms.parts import DecisionClass, Quorums, Rule, Terms, as_for
from bot.rules.terms.titles import each
from bot.services.participants.body_roles import as_written
from bot.terms.interview.terms import list_left_to_people
from bot.terms.ten_answers import find_presets
from bot.text import Words, body_words, own
from bot.text.catalogue import choose_urgent_key
from bot.text.language import name_share, simplify_share
from bot.text.naming import count_titles, kind_of_meeting, title_of
from bot.text.readings import (
    is_barred_by_default,
    is_default,
    is_silent_on_clear_days,
    is_silent_on_quorum,
    omits_clear_days,
)
from bot.views.decisions.majorities import describe_band
from bot.views.meetings.forms import describe_frequency

_MEMBERSHIP_BASES = frozenset({"seats", "in_post", "entitled"})
"""Bases that include a Chair who votes only to break a tie."""
_FIXED_BASES = _MEMBERSHIP_BASES | {None, "eligible"}
"""Bases whose size is known before the vote, so that a share of them can be shown as a fixed number."""
_ROLE_NUMBER = re.compile(r" \d+$")

_CLASS_LABELS = {"Ordinary": "rule-ordinary", "Financial": "rule-spending"}
"""Titles of decision types that do not work alone as labels."""
_EXTRAORDINARY = frozenset({"extraordinary", "additional"})
_TOPICS = (
    *("members", "quorum", "majority", "business", "spending", "interests"),
    *("deputies", "remote", "urgent", "notice", "tasks"),
)
_MAX_ORGANISATIONS = 12
_LISTED_DEADLINES = ("agenda-items", "papers", "minutes")


@dataclass(frozen=True, slots=True)
class Describer:
    """Puts conditions into words. In a quorum, "6 of 12 members" needs no "present" after it."""

    terms: Terms
    words: Words
    is_quorum: bool = False
    gives_shares: bool = False
    """Whether a number that is worked out from a share is followed by that share."""
    minimums: tuple[Count, ...] = ()
    """All the minimums that must be met. Where shares are shown, those that decide only with vacancies become notes."""

    def describe(self, condition: Condition) -> str:
        """Return a phrase that starts in lower case, such as "more than half of the votes cast in favour"."""
        if isinstance(condition, Count):
            return self._describe_count(condition)
        if isinstance(condition, NotOf):
            return self.words.say("rule-not", rule=self.describe(condition.part))
        if isinstance(condition, AnyOf):
            choices = self._drop_redundant(list(condition.parts), keep=min)
            return self.words.listing(map(self._describe_part, choices), of_choices=True)
        parts = list(_flatten(condition))
        minimums = tuple(part for part in parts if isinstance(part, Count) and _is_plain_minimum(part))
        return replace(self, minimums=minimums)._describe_parts(parts)  # noqa: SLF001

    def _describe_parts(self, parts: list[Condition]) -> str:
        parts = self._drop_redundant(parts, keep=max)
        officers = [part for part in parts if self.is_quorum and (_names_an_officer(part) or self._names_roles(part))]
        others = [part for part in parts if part not in officers]
        if not officers:
            return self._describe_all(parts)
        who = self._describe_groups(officers)
        return self.words.say("rule-including", rule=self._describe_all(others), who=who) if others else who

    def _describe_groups(self, groups: list[Condition]) -> str:
        """Keep groups apart if any is itself a list, since "A or B and C" can be read in two ways."""
        if not any(isinstance(group, Count) and self._is_list(group) for group in groups):
            return self._describe_all(groups)
        phrases = map(self.describe, groups)
        return reduce(lambda first, second: self.words.say("rule-and-also", first=first, second=second), phrases)

    def _is_list(self, count: Count) -> bool:
        return len(self._list_titles(frozenset(count.organisations) or count.among or frozenset())) > 1

    def _describe_all(self, parts: list[Condition]) -> str:
        return self.describe(parts[0]) if len(parts) == 1 else self.words.listing(map(self._describe_part, parts))

    def _describe_part(self, part: Condition) -> str:
        """Bracket a nested list, so that it is clear what "and" and "or" join."""
        return self.describe(part) if isinstance(part, Count) else f"({self.describe(part)})"

    def _drop_redundant(self, parts: list[Condition], keep: Callable[[int, int], int]) -> list[Condition]:
        """Of several minimums for the same people, keep only the one that decides: the highest or the lowest.

        A share of those who can vote falls when someone is barred, so another minimum may decide then. Where shares are
        shown, that one becomes a note if both must be met, and is kept if either will do.
        """
        sets = count_full_turnout(self.terms)
        kept: dict[object, Condition] = {}
        limits: dict[object, int] = {}
        for index, part in enumerate(parts):
            key: object = index
            if isinstance(part, Count) and _is_plain_minimum(part) and (limit := part.weigh(sets).limit) is not None:
                key = self._identify_counted(part)
                if key in limits and keep(limit, limits[key]) == limits[key]:
                    continue
                limits[key] = limit
            kept[key] = part
        return list(kept.values())

    def _identify_counted(self, count: Count) -> object:
        return (
            count.counted_set,
            count.among,
            count.counts_organisations,
            self.gives_shares and count.base == "eligible" and count not in self.minimums,
        )

    def _describe_count(self, count: Count) -> str:
        say = self.words.say
        if count.weigh(count_full_turnout(self.terms)).limit is None:
            return say("rule-not-set")
        if self.is_quorum and _names_an_officer(count):
            officer = say(f"rule-office-{count.offices[0]}", **body_words(self.terms))
            return say("in-person", who=officer) if count.in_person else officer
        if self.is_quorum and self._names_roles(count):
            return self._describe_roles(count)
        is_number = count.base in _FIXED_BASES and not (count.groups and count.base)
        has_formula = bool(count.table) or count.root
        amount = self._describe_number(count) if is_number or has_formula else self._describe_share(count)
        if self.is_quorum and count.what == "present" and is_number:
            phrase = amount
        elif count.what in {"present", "for", "against", VOTING}:
            phrase = say("rule-count", what=count.what, amount=amount)
        else:
            phrase = say("rule-count-other", amount=amount, counted=self._name_set(count.what))
        if count.groups is not None:
            phrase = say("rule-each-organisation", rule=phrase)
        notes = [*self._list_notes(count), *([say("rule-note-turnout")] if has_formula and not is_number else [])]
        notes[:0] = self._explain_number(count) if self.gives_shares and is_number and not count.root else ()
        return f"{phrase} ({'; '.join(notes)})" if notes else phrase

    def _explain_number(self, count: Count) -> Iterator[str]:
        """Yield the share that gives a number, whether vacancies count, and any fixed minimum beside it."""
        say, sets = self.words.say, count_full_turnout(self.terms)
        minimums = self.minimums if count in self.minimums else ()
        alike = [part for part in minimums if self._identify_counted(part) == self._identify_counted(count)]
        shares = [part for part in alike or [count] if part.base is not None and not part.root]
        shares = [part for part in shares if not any(_is_implied(part, other) for other in shares)]
        for at, part in enumerate(shares):
            share = self._describe_table(part) if part.table else self._describe_share(part)
            yield say("rule-note-also", share=share) if at else share
            if part.base != "in_post":  # Its name says so.
                is_counted = part.base != "eligible" or self.terms.vacancies.stay_in_base
                yield say("rule-note-vacancies", counted="yes" if is_counted else "no")
        floors = [part.weigh(sets).limit or 0 for part in alike if part.base is None]
        floors += [part.table[0][1] for part in shares if part.table and part.is_floor]
        if shares and max(floors, default=0) > 1:
            yield say("rule-note-floor", count=max(floors))

    def _describe_table(self, count: Count) -> str:
        least = count.table[0][1]
        is_nearest = all(number == max(least, round(size / 3)) for size, number in count.table if size is not None)
        key = "rule-share-nearest" if is_nearest and len(count.table) > 2 else "rule-share-table"  # noqa: PLR2004
        return self.words.say(key, base=self._name_set(count.base or ""))

    def _names_roles(self, part: Condition) -> bool:
        """Return whether a condition only asks for so many of some listed roles to be present."""
        if not isinstance(part, Count) or part.what != "present" or part.number is None or not _is_plain_minimum(part):
            return False
        represented = frozenset(
            seat.id for seat in self.terms.seats if set(seat.organisations) & set(part.organisations)
        )
        is_listed = not (part.classes or part.offices or part.measure) and (
            not part.organisations or part.among in (represented, represented & self.terms.voters)
        )
        return is_listed and part.among not in (None, self.terms.voters, self.terms.seat_ids)

    def _describe_roles(self, count: Count) -> str:
        roles = count.among or frozenset()
        needed = count.weigh(count_full_turnout(self.terms)).limit
        titles = self._list_titles(frozenset(count.organisations) or roles)
        who = self.words.listing((own(title, 100) for title in titles), of_choices=needed == 1)
        is_each_named = not count.organisations and needed in (1, len(roles)) and len(roles) == len(titles)
        phrase = who if is_each_named else self.words.say("rule-some-of", count=needed, who=who)
        return self.words.say("in-person", who=phrase) if count.in_person else phrase

    def _describe_number(self, count: Count) -> str:
        sets = count_full_turnout(self.terms)
        limit = count.weigh(sets).limit or 0
        is_heads = is_of_heads(count.what)
        total = count.size("seats" if is_heads else "entitled" if count.base in _MEMBERSHIP_BASES else "eligible", sets)
        unit = "none"
        if count.counts_organisations:
            unit = "organisations"
        elif is_heads and not count.weighs:
            unit = "voters" if self._is_voters(count.among) else "members"
        elif self.terms.ballots.unit == "organisation" and not count.weighs:
            unit = "organisations"
        if not count.is_floor or count.groups is not None:
            shape, total = ("each" if count.is_floor else "most"), limit
        else:
            shape = "all" if limit == total > 1 else "of"
        unit = "votes" if unit == "none" and shape in {"each", "most"} else unit
        number = self.words.say("rule-number", shape=shape, count=limit, total=total)
        return number if unit == "none" else self.words.say(f"rule-unit-{unit}", number=number, total=total)

    def _describe_share(self, count: Count) -> str:
        count = simplify_share(count)
        base = self._name_set(count.base or "")
        if count.counts_organisations and count.base == "in_post":
            base = self.words.say("rule-organisations")
        if count.base_among is not None and count.base_among != self.terms.voters:
            base = f"{base} ({self._name_group(count.base_among)})"
        if count.share == 1:
            amount = self.words.say("rule-share-whole", op=count.op.value, base=base)
        else:
            share = name_share(count.written_share, self.words)
            amount = self.words.say("rule-share", op=count.op.value, share=share, base=base)
        if count.down:
            amount = self.words.say("rule-rounded-down", amount=amount)
        if count.plus:
            sign = "plus" if count.plus > 0 else "minus"
            amount = self.words.say("rule-adjusted", amount=amount, sign=sign, count=abs(count.plus))
        return amount

    def _list_notes(self, count: Count) -> Iterator[str]:
        if count.narrowed and count.classes and not count.organisations:
            yield self.words.say("rule-note-among", who=self.words.listing(map(_humanise, count.classes)))
        elif count.among is not None and count.among not in (self.terms.voters, self.terms.seat_ids):
            yield self.words.say("rule-note-among", who=self._name_group(count.among))
        if count.in_person:
            yield self.words.say("rule-note-in-person")
        if count.measure is not None and count.weighs:
            yield self.words.say("rule-note-weighted", by=_humanise(count.measure.by))
        elif count.measure is not None and not count.counts_organisations:
            yield self.words.say("rule-note-capped", count=count.measure.most)

    def _is_voters(self, among: frozenset[str] | None) -> bool:
        return among == self.terms.voters != self.terms.seat_ids

    def _name_group(self, group: frozenset[str]) -> str:
        return self.words.listing(own(title, 100) for title in self._list_titles(group))

    def _list_titles(self, group: frozenset[str]) -> list[str]:
        """List a group's roles and organisations. "Grower" stands for "Grower 1", "Grower 2"… if all are in it."""
        shared = {seat.id: each(seat.shown_title, _strip_number) for seat in self.terms.seats}
        titles: list[str] = []
        for name in dict.fromkeys((*self.terms.seat_by_id, *self.terms.organisations)):
            if name not in group:
                continue
            title = title_of(self.terms, name)
            alike = [seat for seat, stem in shared.items() if stem == shared.get(name)]
            if len(alike) == 1 or name not in shared or not group.issuperset(alike):
                titles.append(title)
            elif name == alike[0]:
                titles.append(shared[name])
        return list(count_titles(titles, self.words))

    def _name_set(self, name: str) -> str:
        return self.words.listing(self.words.say(f"rule-set-{part}") for part in name.split(SUM))


def describe_voteless(terms: Terms, words: Words) -> str:
    """Say whether members without a vote count towards the quorum, or return "" if there are none or no quorum."""
    voteless = terms.seat_ids - terms.voters
    heads = [count for rule in terms.quorums.rules for count in counts(rule.condition) if count.what == "present"]
    if not voteless or not heads:
        return ""
    is_named = any(count.among and count.among & voteless for count in heads)
    return words.say("rule-voteless", counted="yes" if is_counting_voteless(terms) else "named" if is_named else "no")


def _flatten(condition: Condition) -> Iterator[Condition]:
    if isinstance(condition, AllOf):
        for part in condition.parts:
            yield from _flatten(part)
    else:
        yield condition


def _is_plain_minimum(count: Count) -> bool:
    is_plain = count.groups is None and (count.measure is None or count.counts_organisations)
    return count.is_floor and count.base in _FIXED_BASES and is_plain


def _is_implied(count: Count, other: Count) -> bool:
    """Return whether another minimum is a larger share of the same people, or as large a share of more people."""
    is_plain = not any(part.table or part.plus or part.down for part in (count, other))
    if (count.base, other.base) == ("eligible", "entitled") and count.base_among == other.base_among:
        mine, theirs = ((part.share or 0, part.op is Op.MORE_THAN) for part in map(simplify_share, (count, other)))
        return is_plain and mine <= theirs
    is_same_base = (count.base, count.base_among) == (other.base, other.base_among)
    return is_plain and is_same_base and (count.share or 0) < (other.share or 0)


def _names_an_officer(part: Condition) -> bool:
    """Return whether a condition only asks for the Chair, or another officer, to be present."""
    if not isinstance(part, Count) or not part.offices or part.groups is not None:
        return False
    return part.what == "present" and part.holds(1, None) is True and part.holds(0, None) is False


def _strip_number(title: str) -> str:
    return _ROLE_NUMBER.sub("", title)


def _humanise(name: str) -> str:
    return own(re.sub("[-_]", " ", name), 60)


class Entry(NamedTuple):
    """A bold label and the lines below it."""

    label: str
    lines: list[str]


def list_rules(terms: Terms, words: Words, *, is_from_questions: bool = False) -> list[Entry]:
    """List the rules. Those from the ten questions have no clause numbers, and answers left at a preset are marked."""
    presets = find_presets(terms) if is_from_questions else frozenset()
    entries = []
    for question, label, lines in _write_with_limit(terms, words, cites=not is_from_questions):
        if lines:
            first = words.say("rule-default", rule=lines[0].removesuffix(".")) if question in presets else lines[0]
            entries.append(Entry(label, [line[:1].upper() + line[1:] for line in (first, *lines[1:])]))
    confirmed = [describe_unchecked(rule, terms, words) for rule in terms.unchecked]
    left = [own(sentence, 300) for sentence in list_left_to_people(terms)]
    others = (("rules-topic.confirmed", confirmed), ("title-left", left))
    return entries + [Entry(words.say(key, **body_words(terms)), lines) for key, lines in others if lines]


def group_rules(terms: Terms, words: Words, *, cites: bool, gives_shares: bool = False) -> dict[str, list[Entry]]:
    """Return the rules under the topic whose form changes them."""
    words = words.in_currency(terms.currency)
    topics: dict[str, list[Entry]] = {topic: [] for topic in _TOPICS}
    for topic, _, label, lines in _Writer(terms, words, cites=cites, gives_shares=gives_shares).write_all():
        topics[topic] += [Entry(label, lines)] if lines else []
    return topics


def describe_unchecked(rule: UncheckedForm, terms: Terms, words: Words) -> str:
    """Say when a rule that a person confirms applies, and what it says."""
    scope = words.say(f"rules-answer.{rule.applies}", **body_words(terms)) if rule.of_class is None else ""
    scope = scope or words.called(own(terms.classes[str(rule.of_class)].title, 100))
    return words.say("colon", label=scope, said=own(rule.words, 1000).removesuffix(".")) + words.cited(
        own(rule.clause, 40)
    )


def state_rules(terms: Terms, words: Words) -> dict[str, str]:
    """Return each rule by its label, without clause numbers, so that two versions can be compared."""
    rules: dict[str, list[str]] = {}
    for _, label, lines in _write_with_limit(terms, words, cites=False):
        rules.setdefault(label, []).extend(line.removesuffix(".") for line in lines)
    return {label: "; ".join(lines) for label, lines in rules.items() if lines}


def open_terms(terms: Terms) -> Written:
    """Return the terms as the forms read them."""
    data, fill = as_written(terms)
    return Written(data=data, fill=fill)


def _write_with_limit(terms: Terms, words: Words, *, cites: bool) -> Iterator[tuple[str, str, list[str]]]:
    """Yield each rule's question, label and lines. A limit is stored as a cost band, but is not a rule for voting."""
    words = words.in_currency(terms.currency)
    unlimited, limits = separate_limits(open_terms(terms)) if terms.bands else (terms, None)
    for topic, question, label, lines in _Writer(unlimited, words, cites=cites).write_all():
        if topic == "urgent" and limits is not None and limits.urgent is not None:
            lines.append(words.say("rules-up-to", amount=words.money(100 * limits.urgent)))
        yield question, label, lines


@dataclass(frozen=True, slots=True)
class _Writer:
    terms: Terms
    words: Words
    cites: bool
    gives_shares: bool = False

    def write_all(self) -> Iterator[tuple[str, str, str, list[str]]]:
        """Yield each rule's topic, which of the ten questions it answers, its label and its lines."""
        yield "quorum", "quorum", self._say("rule-quorum"), list(self._write_quorum())
        business = list_business(self.terms)
        for kind in self.terms.classes.values():
            key = _CLASS_LABELS.get(kind.title)
            label = self._say(key) if key else self.words.called(own(kind.title, 100))
            topic, question = ("spending", "money") if kind.financial else ("majority", "vote")
            yield "business" if kind in business else topic, question, label, list(self._write_class(kind))
        if not any(kind.financial for kind in self.terms.classes.values()):
            yield "spending", "money", self._say("rule-spending"), [self._say("rule-spending-same")]
        yield "members", "", self._say("rule-voting"), list(self._write_voting())
        yield "majority", "tie", self._say("rule-tie"), self._write_tie()
        yield "majority", "", self._say("rule-failure"), self._write_failure()
        yield "remote", "between", self._say("rule-between"), self._write_between()
        yield "urgent", "", self._say("rule-urgent"), self._write_urgent()
        yield (
            "notice",
            "notice",
            self._say("rule-notice"),
            [*self._write_notice(), *self._write_short_notice(), *self._write_summons()],
        )
        yield "tasks", "", self._say("rule-frequency"), self._write_frequency()
        yield "tasks", "", self._say("rule-deadlines"), list(self._write_deadlines())
        yield "interests", "conflicts", self._say("rule-interests"), list(self._write_interests())
        deputies = self._say("rule-deputies-word", word=own(self.terms.words.get("alternate", "deputy"), 40))
        yield "deputies", "", self._say("rule-cover", deputies=deputies), list(self._write_cover(deputies))

    def _say(self, key: str, **facts: object) -> str:
        return self.words.say(choose_urgent_key(key, self.terms), **body_words(self.terms), **facts)

    def _cite(self, rule: str, *clauses: str, is_reading: bool = False) -> str:
        cited = [own(clause, 40) for clause in dict.fromkeys(clauses) if clause and self.cites]
        if cited and is_reading:
            return rule + self.words.cited(", ".join(cited), is_reading=True)
        if len(cited) > 1:
            return self._say("rule-clauses", rule=rule, clauses=", ".join(cited))
        if cited:
            return rule + self.words.cited(cited[0])
        return f"{rule}." if ". " in rule else rule

    def _get_clause(self, topic: str, rule: Rule) -> str:
        return "" if is_superseded(self.terms, topic, rule) else rule.clause

    def _write_quorum(self) -> Iterator[str]:
        yield from self._describe_quorums(self.terms.quorums)
        if self.gives_shares and (voteless := describe_voteless(self.terms, self.words)):
            yield voteless
        for channel, quorums in self.terms.quorum_by_channel.items():
            if self.terms.channels[channel].allowed:
                for line in self._describe_quorums(quorums):
                    yield self._say("rule-in-channel", channel=channel.value, rule=line)

    def _describe_quorums(self, quorums: Quorums) -> Iterator[str]:
        describer = Describer(self.terms, self.words, is_quorum=True, gives_shares=self.gives_shares)
        if not quorums.rules:
            yield self._say("rule-no-quorum")
            return
        needed = describer.describe(AllOf(tuple(rule.condition for rule in quorums.rules)))
        yield self._cite(needed, *(self._get_clause("quorum", rule) for rule in quorums.rules))
        if (to_continue := quorums.to_go_on) is not None:
            rule = describer.describe(to_continue.condition)
            yield self._cite(self._say("rule-to-continue", rule=rule), to_continue.clause)
        if (fallback := quorums.fallback) is not None:
            when = "meeting" if fallback.at_next_meeting else "later" if fallback.from_attempt > 1 else "now"
            rule = describer.describe(fallback.rule.condition)
            if fallback.vote is not None:
                vote = Describer(self.terms, self.words, gives_shares=self.gives_shares).describe(
                    fallback.vote.condition
                )
                rule = self._say("rule-with-vote", rule=rule, vote=vote)
            rule = self._say("rule-then-ratified", rule=rule) if fallback.needs_ratification else rule
            line = self._say("rule-fallback", when=when, attempt=fallback.from_attempt, rule=rule)
            yield self._cite(line, fallback.rule.clause)

    def _write_class(self, kind: DecisionClass) -> Iterator[str]:
        describer = Describer(as_for(self.terms, kind.id), self.words, gives_shares=self.gives_shares or kind.special)
        vote = describer.describe(kind.vote.condition)
        clause = self._get_clause("spending", kind.vote) if kind.financial else kind.vote.clause
        if kind.ratification_only:
            yield self._cite(self._add_steps(self._say("rule-ratification-only"), kind), kind.clause)
            yield self._cite(self._say("rule-if-vote-called", rule=vote), clause)
        else:
            yield self._cite(self._add_steps(vote, kind), clause)
        yield from self._write_cost(kind)
        yield from self._write_special(kind) if kind.special else ()
        for channel, rule in kind.vote_by_channel.items():
            line = self._say("rule-in-channel", channel=channel.value, rule=describer.describe(rule.condition))
            yield self._cite(line, rule.clause)
        if kind.silence is not None:
            yield self._cite(self._say("rule-silence", count=kind.silence.after_days), kind.silence.clause)
        if kind.voters is not None:
            titles = (own(seat.shown_title, 100) for seat in self.terms.seats if seat.id in kind.voters)
            yield self._say("rule-voters", who=self.words.listing(count_titles(titles, self.words)))
        for line in self._describe_quorums(kind.quorum) if kind.quorum is not None else ():
            yield self._say("rule-own-quorum", rule=line)
        if kind.only_in is not None and Channel.REMOTE not in kind.only_in:
            yield self._say("rule-not-between")
        elif kind.open_for is not None:
            line = self._say("rule-in-channel", channel="remote", rule=self._describe_period(kind.open_for))
            yield self._cite(line, kind.open_for.clause)
        if kind.notice is not None and kind.notice.notice:
            yield self._cite(self._say("rule-own-notice", rule=self._describe_notice(kind.notice)), kind.notice.clause)

    def _write_cost(self, kind: DecisionClass) -> Iterator[str]:
        lowest = self.terms.bands[0].cost if self.terms.bands and kind.financial else None
        if lowest is not None:
            key = "rule-band" if kind.cost else "rule-band.planned" if kind.ratification_only else "rule-band.below"
            yield self._say(key, line=describe_band(kind.cost or lowest, self.words))

    def _write_special(self, kind: DecisionClass) -> Iterator[str]:
        if self.terms.channels[Channel.URGENT].allowed and not kind.taken_in(Channel.URGENT):
            yield self._say("rule-special.not-alone")
        if self.terms.consensus is not None:
            yield self._say("rule-special.counted")
        if any(other.financial for other in self.terms.classes.values()):
            yield self._say("rule-special")

    def _add_steps(self, rule: str, kind: DecisionClass) -> str:
        if kind.needs_signature and (signature := self.terms.signature) is not None:
            rule = self._say("rule-unless-vetoed" if signature.within_days else "rule-plus-signatory", rule=rule)
        return self._say("rule-then-ratified", rule=rule) if kind.needs_ratification else rule

    def _write_voting(self) -> Iterator[str]:
        ballots = self.terms.ballots
        if ballots.unit == "organisation" and ballots.by is None:
            yield self._cite(self._say("rule-by-organisation"), ballots.clause)
        if ballots.unit == "organisation":
            yield from self._write_organisations()
        if ballots.shown != "after-the-close":
            yield self._cite(self._say("rule-shown", shown=ballots.shown), ballots.clause)
        if not self.terms.channels[Channel.MEETING].allowed:
            yield self._say("rule-not-at-meetings")

    def _write_organisations(self) -> Iterator[str]:
        """Say who casts each vote, so that a mistyped name is seen to have a vote of its own."""
        terms, words = self.terms, self.words
        names = [name for name in terms.organisations if name in terms.units]
        for name in names[:_MAX_ORGANISATIONS]:
            voters = [seat for seat in terms.seats if seat.votes and seat.organisation == name]
            voters = [seat for seat in voters if seat.leads == name] or voters
            titles = count_titles([words.called(own(seat.shown_title, 100)) for seat in voters], words)
            key = "rule-vote-cast-by" if len(voters) == 1 else "rule-vote-shared-by"
            yield self._say(key, organisation=own(terms.organisations[name], 100), who=words.listing(titles))
        if len(names) > _MAX_ORGANISATIONS:
            yield self._say("rule-more-organisations", count=len(names) - _MAX_ORGANISATIONS)

    def _write_tie(self) -> list[str]:
        tie = self.terms.tie
        outcome: str = tie.otherwise
        if tie.casting_vote:
            outcome = "casting" if not tie.only_vote else "only-vote-in-total" if tie.joins_total else "only-vote"
        elif outcome == "lost" and self.terms.failure is not None:
            outcome = "not-carried"
        rule = self._cite(self._say("rule-tie-outcome", outcome=outcome), tie.clause)
        if outcome != "carried" and any(self._can_tie_carry(kind) for kind in self.terms.classes.values()):
            return [self._say("rule-tie-can-carry"), self._say("rule-otherwise", rule=rule)]
        return [rule]

    def _can_tie_carry(self, kind: DecisionClass) -> bool:
        """Return whether equal votes for and against can meet the majority, as they do with "at least half"."""
        terms = as_for(self.terms, kind.id)
        voters = list_voting_units(terms)
        half = len(voters) // 2
        votes_for, against = frozenset(voters[:half]), frozenset(voters[half : 2 * half])
        if not half or terms.weight_of(votes_for) != terms.weight_of(against):
            return False
        cast = dict.fromkeys(("votes_cast", "responded"), votes_for | against)
        sets = {**count_full_turnout(terms), **cast, "for": votes_for, "against": against}
        return weigh(kind.vote.condition, sets, "for").met is True

    def _write_failure(self) -> list[str]:
        if (failure := self.terms.failure) is None:
            return []
        steps = [failure.first, *failure.in_between, failure.then]
        rule = self._say("rule-step", step=steps[0])
        for step in steps[1:] if len(set(steps)) > 1 else ():
            rule = self._say("rule-next-step", rule=rule, step=self._say("rule-step", step=step))
        return [self._cite(rule, failure.clause)]

    def _write_between(self) -> list[str]:
        channel = self.terms.channels[Channel.REMOTE]
        if not channel.allowed:
            return [
                self._cite(
                    self._say("rule-not-allowed"), "" if is_barred_by_default(self.terms, channel) else channel.clause
                )
            ]
        rule = self._describe_period(channel.open_for)
        rule = self._say("rule-then-ratified", rule=rule) if channel.needs_ratification else rule
        lines = [self._cite(rule, channel.clause, channel.open_for.clause)]
        if (early := channel.early_close) is not None:
            rule = self._say("rule-early-close", why=early.when, minutes=early.wait_minutes, days=early.after_days)
            lines.append(self._cite(rule, early.clause))
        return lines

    def _describe_period(self, period: OpenFor) -> str:
        limits = {}
        for name, days, hours in (
            ("least", period.at_least_days, period.at_least_hours),
            ("most", period.at_most_days, period.at_most_hours),
        ):
            if days or hours:
                unit = "hours" if hours else period.days if name == "least" else "calendar"
                limits[name] = self._say("rule-length", count=hours or days, unit=unit)
        shape = "exactly" if len(limits) > len(set(limits.values())) else "-".join(limits) or "none"
        return self._say("rule-open", limits=shape, least=limits.get("least", ""), most=limits.get("most", ""))

    def _write_urgent(self) -> list[str]:
        channel = self.terms.channels[Channel.URGENT]
        if not channel.allowed:
            return [
                self._cite(
                    self._say("rule-not-allowed"), "" if is_barred_by_default(self.terms, channel) else channel.clause
                )
            ]
        rule = self._say("rule-urgent-allowed")
        rule = self._say("rule-then-ratified", rule=rule) if channel.needs_ratification else rule
        kinds = [kind for kind in self.terms.classes.values() if kind.taken_in(Channel.URGENT)]
        if any(kind.financial and kind.needs_signature for kind in kinds):
            rule = self._say("rule-urgent-spending", rule=rule)
        lines = [self._cite(rule, channel.clause)]
        if set(channel.opened_by) != {"chair"}:
            who = self.words.listing((self._say(f"actor-{actor}") for actor in channel.opened_by), of_choices=True)
            lines.append(self._say("rule-urgent-by", who=who))
        if channel.vice_chair_if_away and self.terms.vice_chair:
            lines.append(self._say("rule-urgent-if-away"))
        return lines

    def _write_notice(self) -> list[str]:
        kinds = dict(sorted(self.terms.meetings.kinds.items(), key=lambda item: (item[0] != "ordinary", item[0])))
        rules = {name: self._describe_notice(kind) for name, kind in kinds.items()}
        clauses = {name: (kind.notice_by or kind).clause for name, kind in kinds.items()}
        read = {
            name
            for name, kind in kinds.items()
            if kind.clear_days and is_silent_on_clear_days(self.terms, clauses[name])
        }
        if len(set(rules.values())) == 1:
            return [self._cite(next(iter(rules.values())), *clauses.values(), is_reading=bool(read))]
        extra = next(iter(_EXTRAORDINARY & kinds.keys()), "")
        if kinds.keys() == {"ordinary", extra} and all(kind.clear_days for kind in kinds.values()):
            rule = self._say("rule-notice-both", rule=rules["ordinary"], count=kinds[extra].clear_days)
            return [self._cite(rule, *clauses.values(), is_reading=bool(read))]
        return [
            self._cite(
                self._say("colon", label=kind_of_meeting(self.terms, name, self.words), said=rule),
                clauses[name],
                is_reading=name in read,
            )
            for name, rule in rules.items()
        ]

    def _write_summons(self) -> Iterator[str]:
        if (rule := self.terms.meetings.summons) is not None:
            yield self._cite(self._say("rule-summons"), rule.clause, is_reading=bool(rule.reading))

    def _write_short_notice(self) -> Iterator[str]:
        for name in self.terms.meetings.kinds:
            if (rule := self.terms.supports.get(short_notice_key(name))) is not None:
                consent = Describer(self.terms, self.words, gives_shares=self.gives_shares).describe(rule.condition)
                kind = kind_of_meeting(self.terms, name, self.words)
                yield self._cite(self._say("rule-short-notice", kind=kind, rule=consent), rule.clause)

    def _describe_notice(self, notice: NoticeForm) -> str:
        if not notice.notice:
            return self._say("rule-no-minimum")
        if notice.hours:
            unit = "hours"
        elif notice.days:
            unit = "working" if notice.working else "calendar"
        else:
            unit = "clear-working" if notice.working_days or self.terms.meetings.clear_days == "working" else "clear"
        if unit == "clear-working" and self.terms.meetings.counts_saturdays:
            return self._say("rule-no-sundays", period=self._say("rule-length", count=notice.notice, unit="clear"))
        return self._say("rule-length", count=notice.notice, unit=unit)

    def _write_frequency(self) -> list[str]:
        rhythm = self.terms.meetings.rhythm
        return [] if rhythm is None else [self._cite(describe_frequency(rhythm, self.words), rhythm.clause)]

    def _write_deadlines(self) -> Iterator[str]:
        """Yield the deadlines for agenda items, papers and minutes, where they are a number of days."""
        clear = "clear-working" if self.terms.meetings.clear_days == "working" else "clear"
        units = {"days": "calendar", "working_days": "working", "clear_days": clear}
        duties = {duty.name: duty for duty in self.terms.duties}
        for duty in (duties[name] for name in _LISTED_DEADLINES if name in duties):
            counted, _, side = duty.due.way.rpartition("_")
            if counted in units:
                period = self._say("rule-length", count=getattr(duty.due, duty.due.way), unit=units[counted])
                line = self._say("rule-deadline", task=duty.name, period=period, side=side)
                is_reading = duty.due.clear_days_before is not None and omits_clear_days(duty)
                yield self._cite(line, duty.clause, is_reading=is_reading)

    def _write_interests(self) -> Iterator[str]:
        conflicts = self.terms.conflicts
        counts = "yes" if conflicts.counts_as_present else "no"
        yield self._cite(
            self._say("rule-barred", counts=counts), conflicts.clause, is_reading=is_silent_on_quorum(conflicts)
        )
        if conflicts.stays_in_base:
            yield self._say("rule-barred-in-total")
        if conflicts.members_decide:
            yield self._say("rule-members-decide")
        elif conflicts.directors_decide:
            yield self._say("rule-directors-decide", all="no" if conflicts.can_chair_rule else "yes")

    def _write_cover(self, deputies: str) -> Iterator[str]:
        alternates, proxies = self.terms.alternates, self.terms.proxies
        allowed = {(True, True): "both", (True, False): "deputies", (False, True): "proxies"}
        rule = self._say(
            "rule-cover-allowed", allowed=allowed.get((bool(alternates), bool(proxies)), "neither"), deputies=deputies
        )
        if proxies is not None:
            key = "rule-proxy-any" if proxies.per_holder >= ANY_NUMBER else "rule-proxy-limit"
            rule = self._say(key, rule=rule, count=proxies.per_holder)
        limit = self.terms.readings.get(proxies.reading) if proxies else None
        clauses = (part.clause for part in (alternates, proxies) if part is not None)
        yield self._cite(rule, *clauses, is_reading=limit is not None and is_default(limit))
        if alternates is not None and alternates.at_most is not None:
            yield self._say("rule-deputy-limit", deputies=deputies, count=alternates.at_most)
        if are_deputies_voteless(self.terms):
            yield self._say("rule-deputies-no-vote", deputies=deputies)
        if alternates is not None and not alternates.counts_as_present:
            yield self._say("rule-deputies-not-counted", deputies=deputies)
        elif are_deputies_voteless(self.terms):
            yield self._say("rule-deputies-counted", deputies=deputies)
        if (passing := self.terms.chairs_deputy) is not None:
            key = "rule-chairs-deputy.members" if passing.named_by_members else "rule-chairs-deputy"
            yield self._cite(self._say(key), passing.clause, is_reading=passing.reading in self.terms.readings)
