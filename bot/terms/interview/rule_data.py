"""Turn validated answers into a quorum, majorities and the sections of a terms file, in no particular language."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from bot.rules.calendar.duties import REVIEW_ITEM
from bot.rules.parsing.money import read_cost_line
from bot.rules.parsing.numbers import ALL, MAJORITY, Share
from bot.terms.interview.phrases import Period, parse_counts, parse_frequency, parse_number, parse_period, parse_share
from bot.terms.interview.roles import MAX_MEMBERS, Committee, Role, make_id, read_committee

ORDINARY, SPENDING, OTHER_SPENDING, SPECIAL = "ordinary", "spending", "other-spending", "special"
NEEDS = ("1", "2", "3", "4", "each-1", "each-2", "most")
"""How many of the roles that a quorum names must be present: together, from each, or most of those present."""
OWN_NUMBERS = "own"
"""In place of one of those: each role has a number of its own."""
BASES = {"voting": "votes_cast", "present": "present", "members": "eligible"}
_VOTING = {"votes": True}

Data = dict[str, Any]
Answers = Mapping[str, str]
Cite = Callable[[str], Data]
"""Returns the `clause`, `words` or `reading` for one of the interview's rules."""

PLACE = {"time_zone": "Europe/London", "holidays": "Wales"}
_EVERY_MEMBER = {"count": "for", **ALL.comparison, "of": "eligible"}
_CONSENT = {
    "chair": {"count": "present", "who": {"office": "chair"}, "at_least": 1},
    "majority": {"count": "for", **MAJORITY.comparison, "of": "eligible"},
    "all": _EVERY_MEMBER,
}
_DUTIES = {"items": "agenda-items", "papers": "papers", "minutes": "minutes"}


# The quorum and majorities that the answers describe.
# Each can write itself as a rule for a terms file. Each can also count, which is used only to choose worked examples:
# the answer that Quorate gives to an example always comes from the rules engine.


@dataclass(frozen=True, slots=True)
class Attendance:
    """Who is at a meeting. The role `deputised` is among those present, but has sent a deputy."""

    present: tuple[Role, ...]
    vacant: tuple[Role, ...] = ()
    deputised: Role | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Quorum:
    """A quorum. The fields hold the answers of the same names."""

    committee: Committee
    number: int | None = None
    share: Share | None = None
    both: str = "larger"
    of: str = "voting"
    chair: str = "no"
    groups: tuple[str, ...] = ()
    need: str = "1"
    counts: tuple[int, ...] = ()
    in_person: bool = False

    @property
    def counted(self) -> tuple[Role, ...]:
        """The roles that count towards the quorum."""
        return self.committee.members if self.of == "everyone" else self.committee.voting

    def needed(self, vacancies: int = 0) -> int:
        """Return how many must be present."""
        base = len(self.counted) - (0 if self.of == "seats" else vacancies)
        sizes = [size for size in (self.number, self.share and self.share.needed(base)) if size]
        return (min if self.both == "smaller" else max)(sizes, default=1)

    def list_named(self) -> Iterator[tuple[tuple[Role, ...], int | None]]:
        """Yield each set of roles that must be represented, and by how many. None means most of those present."""
        offices = {"chair": (self.committee.chair,), "either": (self.committee.chair, self.committee.vice_chair)}
        if self.chair in offices:
            yield tuple(role for role in offices[self.chair] if role is not None), 1
        groups = [tuple(role for role in self.committee.groups[group] if role.is_member) for group in self.groups]
        if self.need == OWN_NUMBERS:
            yield from zip(groups, self.counts, strict=False)
        elif self.need.startswith("each-"):
            yield from ((group, int(self.need.removeprefix("each-"))) for group in groups)
        elif groups:
            if self.need == "most":
                groups = [tuple(role for role in group if role.votes or self.of == "everyone") for group in groups]
            yield tuple(role for group in groups for role in group), None if self.need == "most" else int(self.need)

    def is_met(self, attendance: Attendance) -> bool:
        present = {role.id for role in attendance.present}
        count = sum(role.id in present for role in self.counted)
        if self.in_person and attendance.deputised is not None:
            present.discard(attendance.deputised.id)
        return count >= self.needed(len(attendance.vacant)) and all(
            sum(role.id in present for role in roles) >= (minimum or MAJORITY.needed(count))
            for roles, minimum in self.list_named()
        )

    def to_rule(self) -> dict[str, Any]:
        is_filtered = self.counted != self.committee.members
        who, of_who = ({"who": _VOTING}, {"of_who": _VOTING}) if is_filtered else ({}, {})
        parts: list[dict[str, Any]] = []
        if self.number is not None:
            parts.append({"count": "present", **who, "at_least": self.number})
        if self.share is not None:
            base = "seats" if self.of == "seats" else "in_post"
            parts.append({"count": "present", **who, **self.share.comparison, "of": base, **of_who})
        if self.both == "smaller" and len(parts) > 1:
            parts = [{"any": parts}]
        for roles, minimum in self.list_named():
            is_chair = roles == (self.committee.chair,)
            named: dict[str, Any] = {"office": "chair"} if is_chair else {"seats": [role.id for role in roles]}
            named |= {"in_person": True} if self.in_person else {}
            size = {"at_least": minimum} if minimum else {**MAJORITY.comparison, "of": "present", **of_who}
            parts.append({"count": "present", "who": named, **size})
        return parts[0] if len(parts) == 1 else {"all": parts}


@dataclass(frozen=True, slots=True)
class Tally:
    """How the voting members divide on a motion. `casting` is 1 if the Chair is present only to break a tie."""

    in_favour: int
    against: int
    abstaining: int
    absent: int
    casting: int = 0


@dataclass(frozen=True, slots=True)
class Majority:
    """The share that carries a vote, and whose share it is: a key of `BASES`."""

    share: Share
    of: str

    def is_met(self, tally: Tally) -> bool:
        base = tally.in_favour + tally.against
        if self.of != "voting":
            base += tally.abstaining + (tally.casting if self.of == "present" else tally.absent)
        return tally.in_favour >= max(1, self.share.needed(base))

    def to_rule(self, committee: Committee, *, has_proxies: bool) -> dict[str, Any]:
        of_who = {"of_who": _VOTING} if self.of == "present" and committee.has_non_voting_members else {}
        rule = {"count": "for", **self.share.comparison, "of": BASES[self.of], **of_who}
        if self.of == "present" and has_proxies:
            # A proxy's vote counts, but its giver isn't present. Alone, the first rule could carry a minority.
            return {"all": [rule, {"count": "for", **self.share.comparison, "of": "responded"}]}
        return rule


def read_quorum(answers: Mapping[str, str], committee: Committee) -> Quorum:
    """Build the quorum from answers that have been validated."""
    return Quorum(
        committee=committee,
        number=parse_number(answers.get("quorum_number", "")),
        share=parse_share(answers.get("quorum_share", "")),
        both=answers.get("quorum_both") or "larger",
        of=answers.get("quorum_of") or "voting",
        chair=answers.get("quorum_chair") or "no",
        groups=tuple(group for group in answers.get("quorum_groups", "").split(",") if group in committee.groups),
        need=answers.get("quorum_need") or "1",
        counts=parse_counts(answers.get("quorum_counts", "")),
        in_person=answers.get("quorum_deputy") == "no" and answers.get("deputies") != "no",
    )


RULE_OF_CLASS = {ORDINARY: "vote", SPENDING: "money", SPECIAL: "special"}
"""The interview's rule for each class of decision. Its fields are `RULE_share` and `RULE_of`."""


def is_chair_left_out(answers: Mapping[str, str], committee: Committee) -> bool:
    """Return whether the Chair has a voting role, but votes only to break a tie."""
    return answers.get("tie") == "casting-only" and committee.chair is not None and committee.chair.votes


def read_majorities(answers: Mapping[str, str]) -> dict[str, Majority]:
    """Return the majority for each class of decision that has one."""
    return {
        name: Majority(share, answers.get(f"{rule}_of") or "voting")
        for name, rule in RULE_OF_CLASS.items()
        if (share := parse_share(answers.get(f"{rule}_share", "")))
        and (name == ORDINARY or answers.get("vote_other") == "yes")
    }


def build_sections(answers: Answers, cite: Cite, titles: Mapping[str, str]) -> Data:
    """Return terms data without its readings or guidance. `titles` names each class of decision."""
    committee = read_committee(answers)
    counted = {"counts_as_present": True} if answers["conflicts"] == "counted" else {}
    sections = {
        "id": make_id(answers["name"]),
        "title": answers["name"],
        **{key: answers.get(key, default) for key, default in PLACE.items()},
        **_build_people(committee, cite),
        "quorum": {"to_meet": {**cite("quorum"), "rule": read_quorum(answers, committee).to_rule()}},
        "conflicts": {**counted, **cite("conflicts")},
        **_build_representation(answers, cite),
        "consensus": cite("consensus") if answers["consensus"] == "yes" else None,
        "classes": list(_build_classes(answers, committee, cite, titles)),
        "tie": _build_tie(answers, cite),
        **_build_channels(answers, committee, cite),
        "meetings": _build_meetings(answers, committee, cite),
        "duties": list(_build_duties(answers, cite)),
    }
    return {key: value for key, value in sections.items() if value}


def _build_people(committee: Committee, cite: Cite) -> Data:
    offices = {"chair": committee.chair, "vice-chair": committee.vice_chair}
    return {
        "seats": [
            {"id": role.id, "title": role.title, **({} if role.votes else {"votes": False})}
            for role in committee.members
        ],
        "attendees": [{"id": role.id, "title": role.title} for role in committee.roles if not role.is_member],
        "offices": [
            {"office": office, "seat": role.id, **_drop_words(cite("chair"))}
            for office, role in offices.items()
            if role
        ],
        "membership": _drop_words(cite("members")),
    }


def _drop_words(citation: Data) -> Data:
    """Leave out a citation's words, where they would be only a fragment or a list of roles."""
    return {key: value for key, value in citation.items() if key != "words"}


def _list_officers(committee: Committee) -> list[str]:
    return ["chair", *(["vice-chair"] if committee.vice_chair else [])]


def _build_representation(answers: Answers, cite: Cite) -> Data:
    sections: Data = {}
    if (deputies := answers["deputies"]) != "no":
        limits = {"no-vote": {"votes": False}, "observe": {"votes": False, "counts_as_present": False}}
        sections["alternates"] = {**limits.get(deputies, {}), **cite("deputies")}
    if (proxies := answers["proxies"]) != "no":
        sections["proxies"] = {"per_holder": MAX_MEMBERS if proxies == "any" else int(proxies), **cite("proxies")}
    return sections


def _build_classes(answers: Answers, committee: Committee, cite: Cite, titles: Mapping[str, str]) -> Iterator[Data]:
    majorities = read_majorities(answers)
    classes = [(name, RULE_OF_CLASS[name], majority) for name, majority in majorities.items()]
    if SPENDING in majorities and "money_from" in answers:
        classes.append((OTHER_SPENDING, "vote", majorities[ORDINARY]))
    for name, rule, majority in classes:
        vote = {**cite(rule), "rule": majority.to_rule(committee, has_proxies=answers["proxies"] != "no")}
        entry: Data = {"id": name, "title": titles[name], "financial": name in {SPENDING, OTHER_SPENDING}, "vote": vote}
        if name == SPENDING and (cost := read_cost_line(answers.get("money_from", ""))) is not None:
            entry["cost"] = cost
        if name == SPECIAL and answers["urgent"] != "no":
            entry["only_in"] = ["meeting", "remote"]
        if answers["written"] == "all":
            entry["vote_by_channel"] = {"remote": {**cite("written"), "rule": _EVERY_MEMBER}}
        yield entry


def _build_tie(answers: Answers, cite: Cite) -> Data:
    if "tie" not in answers:  # A tie is never unanimous.
        return {"casting_vote": False, **cite("vote")}
    only_vote = {"only_vote": True} if answers["tie"] == "casting-only" else {}
    return {"casting_vote": answers["tie"] != "lost", **only_vote, **cite("tie")}


def _build_channels(answers: Answers, committee: Committee, cite: Cite) -> Data:
    anyone, ratify = ["member", "secretariat"], answers.get("ratify")
    remote: Data = {"allowed": answers["written"] != "no", **cite("written")}
    if remote["allowed"]:
        remote |= {"opened_by": anyone, "open_for": {"at_least_days": parse_number(answers["written_days"])}}
        if not read_quorum(answers, committee).is_met(Attendance(committee.voting)):
            # Only voters take part between meetings, and here they must all agree.
            remote["quorum"] = {"none": cite("written")}
        remote |= {"needs_ratification": True} if ratify == "yes" else {}
    urgent: Data = {"allowed": answers["urgent"] != "no", **cite("urgent")}
    if urgent["allowed"]:
        opened_by = ["chair" if answers["urgent"] == "chair" else "secretariat"]
        urgent |= {"opened_by": opened_by, "alone": True, "needs_reason": True}
        urgent |= {"needs_ratification": True} if ratify != "no" else {}
        if "urgent_consult" in answers:
            urgent["consult"] = {"whom": answers["urgent_consult"], **_drop_words(cite("urgent"))}
    sections: Data = {
        "channels": {"meeting": {"allowed": True, "opened_by": anyone}, "remote": remote, "urgent": urgent}
    }
    if "needs_ratification" in remote | urgent:
        sections["ratification"] = {"recorded_by": [*_list_officers(committee), "secretariat"], **cite("ratify")}
    return sections


def _build_meetings(answers: Answers, committee: Committee, cite: Cite) -> Data:
    officers = _list_officers(committee)
    kinds: Data = {}
    for kind, rule in (
        ("ordinary", "notice"),
        ("extraordinary", "extra_notice" if "extra_notice" in answers else "notice"),
    ):
        kinds[kind] = {"called_by": [*officers, "secretariat"], **cite(rule)}
        if (period := parse_period(answers[rule])) is not None:
            kinds[kind] |= _build_notice(period)
            if (consent := _CONSENT.get(answers.get("short_notice", ""))) is not None:
                kinds[kind]["short_notice"] = {**cite("short_notice"), "rule": consent}
    meetings: Data = {"kinds": kinds, "stand_down": {"agreed_by": ["chair"]}, "closing": {"closed_by": officers}}
    if (frequency := parse_frequency(answers.get("rhythm", ""))) is not None:
        rhythms: dict[str, Data] = {
            "weeks": {"every_weeks": frequency.count},
            "months": {"every_months": frequency.count},
            "years": {"every_months": 12 * frequency.count},
            "a-year": {"times_a_year": frequency.count},
            "named": {"in_months": list(frequency.months)},
        }
        meetings["rhythm"] = {"kind": "ordinary", **rhythms[frequency.unit], **cite("rhythm")}
    if "request" in answers:
        meetings["on_request"] = {"kind": "extraordinary", **cite("request"), **_build_request(answers)}
    return meetings


def _build_notice(period: Period) -> Data:
    if period.unit == "working":
        return {"days": period.count, "working": True}
    return {{"clear": "clear_days", "clear-working": "working_days"}.get(period.unit, period.unit): period.count}


def _build_request(answers: Answers) -> Data:
    share = parse_share(answers["request"])
    size = {**share.comparison, "of": "eligible"} if share else {"at_least": parse_number(answers["request"])}
    request: Data = {"rule": {"count": "for", **size}}
    if (period := parse_period(answers.get("request_days", ""))) is not None:
        # No one was asked whether members may then call it themselves, so they aren't given that power.
        request |= {"within_days": period.count, "themselves": False}
        request |= {"days": "working"} if period.unit == "working" else {}
    return request


def _build_duties(answers: Answers, cite: Cite) -> Iterator[Data]:
    for rule, name in _DUTIES.items():
        if (period := parse_period(answers.get(rule, ""))) is not None:
            owner = {"owner": "members", "to": "chair"} if rule == "items" else {}
            yield {"name": name, **owner, **cite(rule), "due": _build_due(period, is_after=rule == "minutes")}
    if (frequency := parse_frequency(answers.get("review", ""))) is not None:
        due = {f"every_{frequency.unit}": frequency.count}
        yield {"name": "terms-review", "owner": "chair", **cite("review"), "due": due, "agenda": REVIEW_ITEM}


def _build_due(period: Period, *, is_after: bool) -> Data:
    """Return a task's deadline. Tasks are due on a day, so hours are rounded to the earlier deadline."""
    if is_after:
        days = period.count // 24 if period.unit == "hours" else period.count
        key = "working_days_after" if period.unit.endswith("working") else "days_after"
        return {key: days} if days else {"on_the_day": True}
    return {
        "days": {"days_before": period.count},
        "clear": {"clear_days_before": period.count},
        "working": {"working_days_before": period.count},
        "clear-working": {"working_days_before": period.count + 1},
        "hours": {"days_before": -(-period.count // 24)},
    }[period.unit]
