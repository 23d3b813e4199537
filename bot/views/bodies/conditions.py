"""Describe a quorum or a majority in words, with its numbers for a committee that has no vacancies."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from functools import reduce
from typing import TYPE_CHECKING

from bot.rules.editing.voteless import is_counting_voteless
from bot.rules.editing.voters import count_full_turnout
from bot.rules.facts.comparing import Count, Op
from bot.rules.facts.conditions import AllOf, AnyOf, Condition, NotOf, counts
from bot.rules.facts.sets import SUM, VOTING, is_of_heads
from bot.rules.terms.titles import each
from bot.text import body_words, own
from bot.text.naming import count_titles, title_of
from bot.text.shares import name_share, simplify_share

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from bot.rules.terms.parts import Terms
    from bot.text import Words

_MEMBERSHIP_BASES = frozenset({"seats", "in_post", "entitled"})
"""Bases that include a Chair who votes only to break a tie."""
_FIXED_BASES = _MEMBERSHIP_BASES | {None, "eligible"}
"""Bases whose size is known before the vote, so that a share of them can be shown as a fixed number."""
_ROLE_NUMBER = re.compile(r" \d+$")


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
