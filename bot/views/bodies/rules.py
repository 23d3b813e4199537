"""The main rules of a committee as a labelled list, worked out from its terms of reference."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

from bot.interview.summary import list_left_to_people
from bot.rules.conduct.acting import are_deputies_voteless
from bot.rules.editing.business import list_business
from bot.rules.editing.edit import Written, separate_limits
from bot.rules.editing.taking_part import ANY_NUMBER
from bot.rules.editing.voters import count_full_turnout, list_voting_units
from bot.rules.facts.conditions import AllOf, weigh
from bot.rules.facts.record import Channel
from bot.rules.terms.by_class import as_for
from bot.rules.terms.superseded import is_superseded
from bot.rules.terms.supporting import short_notice_key
from bot.services.people.places import as_written
from bot.terms.ten_answers import find_presets
from bot.text import body_words, own
from bot.text.naming import count_titles, kind_of_meeting
from bot.text.readings import (
    is_barred_by_default,
    is_default,
    is_silent_on_clear_days,
    is_silent_on_quorum,
    omits_clear_days,
)
from bot.text.urgent import choose_urgent_key
from bot.views.bodies.conditions import Describer, describe_voteless
from bot.views.decisions.rule import describe_band
from bot.views.meetings.frequency import describe_frequency

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.schema.period_slots import NoticeForm, OpenFor
    from bot.rules.schema.unchecked_slots import UncheckedForm
    from bot.rules.terms.parts import DecisionClass, Terms
    from bot.rules.terms.requirements import Quorums, Rule
    from bot.text import Words

_CLASS_LABELS = {"Ordinary": "rule-ordinary", "Financial": "rule-spending"}
"""Titles of decision types that do not work alone as labels."""
_EXTRAORDINARY = frozenset({"extraordinary", "additional"})
_TOPICS = (
    *("members", "quorum", "majority", "business", "spending", "interests"),
    *("deputies", "remote", "urgent", "notice", "tasks"),
)
_MAX_ORGANISATIONS = 12
_LISTED_DEADLINES = ("agenda-items", "papers", "minutes")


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
