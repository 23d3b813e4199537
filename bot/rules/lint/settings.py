"""Checks that only read the terms: open blanks, unused parts, and settings that don't do what they seem to."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from typing import Any

from bot.rules.decision.money import rank_strictness
from bot.rules.facts.conditions import Op
from bot.rules.facts.problems import Path
from bot.rules.facts.record import Channel
from bot.rules.lint.remarks import Remark, remark
from bot.rules.parsing.days import read_usual
from bot.rules.parsing.money import read_cost_line
from bot.rules.schema.basics import GAP, SHARE, BlankRef
from bot.rules.schema.counting import ConditionForm, QuorumForm, RuleForm, WhoForm
from bot.rules.schema.form import TermsForm
from bot.rules.schema.membership import OfficeForm
from bot.rules.terms.bands import is_below_bands
from bot.rules.terms.checking import rules_of, said_in
from bot.rules.terms.checking_rules import list_thresholds, parts_of
from bot.rules.terms.parts import DecisionClass, Terms

_MORE_THAN = re.compile(
    r"(?:\b(?<!no )(?<!not )more than|\bexceed(?:s|ing)?|\bgreater than|\b(?<!not )over)"
    r" (?:a |an |one |two |three )?(?:half|thirds?|quarters?|\d+ ?(?:%|per ?cent|/))|\d ?% ?\+ ?1\b|\bmajority\b",
    re.IGNORECASE,
)
_AT_LEAST = re.compile(r"\bat least\b|\b(?:no|not) (?:less|fewer) than\b|\ba minimum of\b|\bor more\b", re.IGNORECASE)
_HALF = re.compile(r"\bhalf\b|\b50 ?%|\b50 per ?cent\b|\b1/2\b|\bmajority\b", re.IGNORECASE)
_DEPUTY = re.compile(r"\b(?:deput(?:y|ies)|alternates?|substitutes?|nominees?)\b", re.IGNORECASE)
_ALTERNATE_REQUIRED = tuple(
    re.compile(rf"\b(?:{words})\b", re.IGNORECASE)
    for words in (
        "each|every|all",
        "members?",
        "required|must|shall|should|will",
        "deputy|deputies|alternates?|substitutes?",
    )
)
"""A sentence that matches these patterns, in this order, requires every member to have an alternate."""
_UNTESTABLE_SLOTS = frozenset({"membership", "offices", "blanks", "guidance"})
"""Descriptive slots, whose effect no case could show."""
_DEFAULT_SEAT_CLASS = "core"

_ZONES_WITHOUT_SUMMER_TIME = frozenset({"gmt", "gmt0", "greenwich"})
"""Zones that people often write when they mean UK local time. UTC is left out because it is usually deliberate."""


def baseless(data: Any, path: Path = ()) -> Iterator[Remark]:
    """Report shares with no `of`. This takes the raw data, because such terms cannot be read."""
    if isinstance(data, Mapping):
        for op in Op:
            share = data.get(op.value)
            if isinstance(share, str) and "count" in data and "of" not in data and SHARE.fullmatch(share):
                count = str(data["count"])[:60]
                yield remark("share-without-base", (*path, op.value), _get_clause(data), share=share, count=count)
        for key, child in data.items():
            yield from baseless(child, (*path, key))
    elif isinstance(data, list):
        for index, child in enumerate(data):
            yield from baseless(child, (*path, index))


def _get_clause(data: Mapping[str, Any]) -> str:
    return str(data.get("clause", ""))


def written(form: TermsForm, filled: Iterable[str] = (), alternates: Iterable[str] | None = None) -> Iterator[Remark]:
    """Report the problems that can be found without simulating a vote.

    `filled` names the blanks that have values. `alternates` lists the seats with a named alternate (None if unknown).
    """
    yield from _check_blanks(form, frozenset(filled))
    yield from _check_thresholds(form)
    yield from _check_reachability(form)
    yield from _check_urgent(form)
    yield from _check_unused(form)
    yield from _check_deputies(form, alternates)


def uncovered(form: TermsForm, cited: Iterable[str] | None) -> Iterator[Remark]:
    """Report clauses that no case cites. `cited` is None if there are no cases."""
    if cited is None:
        yield remark("no-cases")
        return
    citations = tuple(cited)
    seen: set[str] = set()
    for path, slot in said_in(form):
        clause = slot.clause
        if clause and slot.words and clause not in seen and path[0] not in _UNTESTABLE_SLOTS:
            seen.add(clause)
            if not any(citation == clause or citation.startswith(f"{clause}.") for citation in citations):
                yield remark("clause-without-case", path, clause)


def _check_blanks(form: TermsForm, filled: frozenset[str]) -> Iterator[Remark]:
    """Report unfilled blanks, and gaps in a clause's wording that no blank declares."""
    needed = {office.seat.blank for office in form.offices if isinstance(office.seat, BlankRef)}
    for _, comparison, _ in _list_comparisons(form):
        needed |= {threshold.blank for threshold in list_thresholds(comparison) if isinstance(threshold, BlankRef)}
    for index, blank in enumerate(form.blanks):
        leaves_gap = blank.kind in ("text", "date") or not (blank.optional or blank.kind == "choice")
        if blank.name not in filled and leaves_gap:
            blocks_decisions = blank.name in needed and blank.while_open == "undetermined"
            kind = "blank-needed" if blocks_decisions else "blank-open"
            yield remark(kind, ("blanks", index), blank.clause, blank=blank.name, question=blank.question)
    declared = {blank.clause for blank in form.blanks}
    for path, slot in said_in(form):
        gap = GAP.search(slot.words)
        if gap and slot.clause not in declared:
            yield remark("blank-in-words", (*path, "words"), slot.clause, found=gap[0])


def _walk_comparisons(condition: ConditionForm, path: Path) -> Iterator[tuple[Path, ConditionForm]]:
    """Yield each comparison in a condition, with its path."""
    if condition.count is not None:
        yield path, condition
    for step, part in parts_of(condition):
        yield from _walk_comparisons(part, (*path, *step))


def _check_thresholds(form: TermsForm) -> Iterator[Remark]:
    """Report rules that disagree with their wording about whether reaching a share exactly is enough."""
    for path, rule in rules_of(form):
        comparisons = tuple(_walk_comparisons(rule.rule, (*path, "rule")))
        shares = [(share_path, comparison) for share_path, comparison in comparisons if _get_share(comparison)]
        for share_path, comparison in shares:
            others = [other for other_path, other in comparisons if other_path != share_path]
            # With both operators in one rule, the wording could be about the other comparison.
            ambiguous = any(_has_other_operator(other, comparison) for other in others)
            words = rule.words if len(shares) == 1 and not ambiguous else ""
            superseded = "all" in share_path and any(
                Fraction(_get_share(sibling) or 0) * 2 > 1 for sibling in others if sibling.count == "for"
            )
            yield from _check_threshold(
                share_path,
                comparison,
                rule,
                words,
                vote=not (superseded or {"vote", "vote_by_channel"}.isdisjoint(path)),
            )


def _has_other_operator(other: ConditionForm, comparison: ConditionForm) -> bool:
    """Return whether one comparison says `at_least` and the other `more_than`."""
    return (other.more_than if comparison.at_least is not None else other.at_least) is not None


def _get_share(comparison: ConditionForm) -> str:
    """Return the minimum share that a comparison requires, or "" unless it is a plain fraction below 1."""
    threshold = comparison.at_least if comparison.at_least is not None else comparison.more_than
    share = (
        SHARE.fullmatch(threshold)
        if isinstance(threshold, str) and not (comparison.plus or comparison.minus or comparison.root)
        else None
    )
    return share[0] if share is not None and share[1] and int(share[1]) < int(share[2]) else ""


def _check_threshold(
    path: Path, comparison: ConditionForm, rule: RuleForm, words: str, *, vote: bool
) -> Iterator[Remark]:
    """Compare one threshold with its wording. `vote` is true if this threshold decides whether a vote is carried."""
    clause, share = comparison.clause or rule.clause, _get_share(comparison)
    numerator, denominator = map(int, share.split("/"))
    more_than, at_least = _MORE_THAN.search(words), _AT_LEAST.search(words)
    half = 2 * numerator == denominator
    if comparison.at_least is not None:
        if more_than and not at_least and vote and half and _HALF.search(words):
            yield remark("half-is-not-more", (*path, "at_least"), clause, words=more_than[0], base=comparison.of or "")
        elif more_than and not at_least and (half or more_than[0].lower() != "majority"):
            yield remark("words-differ", (*path, "at_least"), clause, words=more_than[0], rule="at_least", share=share)
        elif vote and comparison.count == "for" and half:
            yield remark("half-carries", (*path, "at_least"), clause, base=comparison.of or "")
    elif at_least and not more_than:
        yield remark("words-differ", (*path, "more_than"), clause, words=at_least[0], rule="more_than", share=share)


def _check_reachability(form: TermsForm) -> Iterator[Remark]:
    """Report classes in which no one can start a vote, and rules for channels in which no one votes."""
    offices = {office.office.value for office in form.offices}
    general_roles = {"member", "voting-member", "secretariat"}
    usable = [
        channel
        for channel, settings in form.channels.items()
        if settings.allowed and {role.value for role in settings.opened_by} & (offices | general_roles)
    ]
    for index, kind in enumerate(form.classes):
        if set(usable).isdisjoint(kind.ways or usable):
            yield remark("class-unreached", ("classes", index), kind.clause, class_=kind.id)
        for channel in kind.vote_by_channel:
            if channel not in usable or channel is Channel.URGENT:
                path: Path = ("classes", index, "vote_by_channel", channel.value)
                yield remark("channel-rule-unused", path, kind.clause, class_=kind.id, channel=channel.value)


def _check_urgent(form: TermsForm) -> Iterator[Remark]:
    """Report members in general being listed for urgent decisions, which need an office or the secretariat."""
    urgent = form.channels[Channel.URGENT]
    for role in urgent.opened_by if urgent.allowed else ():
        if role.value in {"member", "voting-member"}:
            yield remark("urgent-by-members", ("channels", "urgent", "opened_by"), urgent.clause, role=role.value)


def _check_unused(form: TermsForm) -> Iterator[Remark]:
    """Report comparisons that match no seat, unused classes of seats, and organisations without a seat or a vote."""
    filters = (form.tie.who, *(kind.voters for kind in form.classes))
    named = {name for who in filters if who is not None for name in who.classes}
    for path, comparison, clause in _list_comparisons(form):
        for key, who in (("who", comparison.who), ("of_who", comparison.of_who)):
            named |= set(who.classes) if who is not None else set()
            if who is not None and not _can_match_a_seat(form, who):
                yield remark("counts-nobody", (*path, key), clause, count=comparison.count or "")
    if not named:
        yield from _list_unused_seat_classes(form)
    seated = {name for seat in form.seats for name in seat.organisations}
    voting = {name for seat in form.seats if seat.votes is not False for name in seat.organisations}
    for index, organisation in enumerate(form.organisations):
        if organisation.id not in seated and not any(isinstance(name, BlankRef) for name in seated):
            yield remark("organisation-unused", ("organisations", index), organisation=organisation.id)
        elif organisation.id in seated and organisation.id not in voting:
            yield remark("organisation-voteless", ("organisations", index), organisation=organisation.id)


def _list_unused_seat_classes(form: TermsForm) -> Iterator[Remark]:
    """Report every class of seats but the default one, given that no rule names any class."""
    members: dict[str, list[int]] = {}
    for index, seat in enumerate(form.seats):
        for name in dict.fromkeys(seat.classes):
            members.setdefault(name, []).append(index)
    for name, indexes in members.items():
        if name != _DEFAULT_SEAT_CLASS:
            ids = tuple(form.seats[index].id for index in indexes)
            yield remark("seat-class-unused", ("seats", indexes[0]), class_=name, seats=ids)


def _list_comparisons(form: TermsForm) -> Iterator[tuple[Path, ConditionForm, str]]:
    """Yield each comparison in the terms, with its path and its clause."""
    for path, rule in rules_of(form):
        for comparison_path, comparison in _walk_comparisons(rule.rule, (*path, "rule")):
            yield comparison_path, comparison, comparison.clause or rule.clause


def _can_match_a_seat(form: TermsForm, who: WhoForm) -> bool:
    """Return whether any seat could match a `who` filter. An open blank could match anything."""
    office_seats = {entry.seat for entry in form.offices if entry.office == who.office}
    return any(
        (not who.classes or set(who.classes) & set(seat.classes))
        and (not who.seats or seat.id in who.seats)
        and (who.votes is None or not isinstance(seat.votes, bool) or seat.votes is who.votes)
        and (
            who.office is None or seat.id in office_seats or any(isinstance(entry, BlankRef) for entry in office_seats)
        )
        and (
            not who.organisations
            or any(isinstance(name, BlankRef) or name in who.organisations for name in seat.organisations)
        )
        for seat in form.seats
    )


def _check_deputies(form: TermsForm, alternates: Iterable[str] | None) -> Iterator[Remark]:
    """Report wording about deputies if the terms allow none, or if it requires one that a member has not named."""
    slots = tuple(said_in(form))
    if form.alternates is None:
        for path, slot in slots:
            if match := _DEPUTY.search(slot.words):
                yield remark("alternates-missing", (*path, "words"), slot.clause, words=match[0])
                return
    named = frozenset(alternates or ())
    without = tuple(seat.id for seat in form.seats if seat.id not in named)
    for path, slot in slots:
        if without and (phrase := _find_alternate_requirement(slot.words)):
            yield remark("alternate-demanded", path, slot.clause, seats=without, count=len(without), words=phrase)
            return


def _find_alternate_requirement(words: str) -> str:
    """Return the phrase that requires every member to have an alternate, or "" if there is none."""
    for sentence in re.split("[.;]", words):
        start, end = -1, 0
        for pattern in _ALTERNATE_REQUIRED:
            match = pattern.search(sentence, end)
            if match is None:
                break
            start, end = (match.start() if start < 0 else start), match.end()
        else:
            return sentence[start:end]
    return ""


def check_costs(terms: Terms) -> Iterator[Remark]:
    """Report a threshold that is only in a title, a band for a single amount, and one that makes spending easier."""
    has_choice = sum(map(is_below_bands, terms.classes.values())) > 1  # A sole class applies to every cost anyway.
    for index, kind in enumerate(terms.classes.values()):
        if has_choice and is_below_bands(kind) and (line := read_cost_line(kind.title, terms.currency)) is not None:
            yield remark(
                "cost-in-title",
                ("classes", index, "title"),
                kind.clause,
                word=next(iter(line)),
                pounds=str(*line.values()),
            )
        if kind.cost is None:
            continue
        path = ("classes", index, "cost")
        if any(band.least_pence == kind.least_pence + 1 for band in terms.bands):
            yield remark("band-overlapped", path, kind.clause, class_=kind.id)
        lower = [other for other in terms.classes.values() if other.financial and other.least_pence < kind.least_pence]
        if (stricter := next((other for other in lower if _asks_more(terms, other, kind)), None)) is not None:
            yield remark("band-easier", path, kind.clause, class_=kind.id, other=stricter.id)


def _asks_more(terms: Terms, lower: DecisionClass, band: DecisionClass) -> bool:
    """Return whether a class needs more votes than a band does, or a signature or ratification that it does not."""
    needs = zip(*(rank_strictness(terms, kind, Channel.MEETING) for kind in (lower, band)), strict=True)
    return any(of_lower > of_band for of_lower, of_band in needs)


def check_ignored(form: TermsForm) -> Iterator[Remark]:
    """Report a unit, a reminder schedule, an answer's settings or a week of the month that Quorate does not apply."""
    periods = [
        *((("channels", channel.value), rule.open_for) for channel, rule in form.channels.items()),
        *((("classes", index), kind.open_for) for index, kind in enumerate(form.classes)),
    ]
    for path, period in periods:
        if period is not None and period.at_most_days is not None and period.days != "calendar":
            yield remark("most-days-calendar", (*path, "open_for", "at_most_days"), period.clause, unit=period.days)
    listed = {duty.name for duty in form.duties}
    for name in form.ladder.of:
        if name in listed:
            yield remark("ladder-unused", ("ladder", "of", name), task=name)
    for index, blank in enumerate(form.blanks):
        if blank.answers and blank.answers[0].instead:
            yield remark("instead-unused", ("blanks", index, "answers", 0, "instead"), blank.clause, blank=blank.name)
    rhythm = form.meetings.rhythm
    if rhythm is not None and rhythm.every_weeks is not None and isinstance(rhythm.day, str):
        usual = read_usual(rhythm.day)
        if usual is not None and usual.which is not None:
            yield remark("week-of-month-unused", ("meetings", "rhythm", "day"), rhythm.clause, day=rhythm.day)


def _find_blanket_fallbacks(form: TermsForm) -> Iterator[Remark]:
    """Report a fallback whose vote would replace different majorities, because one may be another clause's."""
    for path, quorum, channels in _list_shared_quorums(form):
        if (fallback := quorum.fallback) is None or fallback.vote is None:
            continue
        replaced = [
            (kind.vote_by_channel.get(channel) or kind.vote).rule
            for kind in form.classes
            if kind.quorum is None and not kind.special
            for channel in channels
            if channel is Channel.MEETING or not fallback.at_next_meeting
            if not kind.only_in or channel in kind.only_in
        ]
        if any(rule != replaced[0] for rule in replaced):
            yield remark("fallback-for-all", (*path, "fallback", "vote"), fallback.clause)


def _list_shared_quorums(form: TermsForm) -> Iterator[tuple[tuple[str, ...], QuorumForm, list[Channel]]]:
    """Yield the committee's quorum and each channel's own, with its path and the channels that use it."""
    used = {channel: settings for channel, settings in form.channels.items() if settings.allowed and not settings.alone}
    yield ("quorum",), form.quorum, [channel for channel, settings in used.items() if settings.quorum is None]
    for channel, settings in used.items():
        if settings.quorum is not None:
            yield ("channels", channel.value, "quorum"), settings.quorum, [channel]


def misread(form: TermsForm) -> Iterator[Remark]:
    """Report a time zone without summer time, unusable meetings or vetoes, a blanket fallback and duplicate titles."""
    if form.time_zone.casefold().removeprefix("etc/") in _ZONES_WITHOUT_SUMMER_TIME:
        yield remark("no-summer-time", ("time_zone",), zone=form.time_zone)
    if form.channels[Channel.MEETING].allowed and not form.meetings.kinds:
        yield remark("meetings-uncalled", ("channels", Channel.MEETING.value))
    if form.signature is not None and form.signature.veto and not any(kind.needs_signature for kind in form.classes):
        yield remark("veto-unused", ("signature",))
    yield from _find_blanket_fallbacks(form)
    titles: Counter[tuple[str, frozenset[str]]] = Counter()
    for index, seat in enumerate(form.seats):
        title = (" ".join(str(seat.title).casefold().split()), frozenset(map(str, seat.organisations)))
        if titles[title] == 1:
            yield remark("title-twice", ("seats", index, "title"), title=str(seat.title))
        titles[title] += 1


def held_together(form: TermsForm, terms: Terms, filled: Mapping[str, object]) -> Iterator[Remark]:
    """Report offices that must be apart but share an organisation. `filled` has the values of the blanks."""
    for index, office in enumerate(form.offices):
        organisations = _find_organisations(office, terms, filled)
        for other in form.offices:
            if other.office == office.apart_from and (
                shared := organisations & _find_organisations(other, terms, filled)
            ):
                yield remark("offices-together", ("offices", index), office.clause, organisation=min(shared))


def _find_organisations(office: OfficeForm, terms: Terms, filled: Mapping[str, object]) -> frozenset[str]:
    """Return the organisations of the seat that holds an office."""
    seat = office.seat if isinstance(office.seat, str) else str(filled.get(office.seat.blank))
    return frozenset(terms.seat_by_id[seat].organisations if seat in terms.seat_by_id else ())
