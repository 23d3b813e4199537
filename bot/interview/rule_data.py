"""Turn validated answers into the sections of a terms file. Nothing here depends on a language."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from bot.interview.phrases import ALL, MAJORITY, Period, parse_frequency, parse_number, parse_period, parse_share
from bot.interview.roles import MAX_MEMBERS, Committee, make_id, read_committee
from bot.interview.thresholds import (
    ORDINARY,
    OTHER_SPENDING,
    RULE_OF_CLASS,
    SPECIAL,
    SPENDING,
    Attendance,
    read_majorities,
    read_quorum,
)
from bot.rules.calendar.duties import REVIEW_ITEM
from bot.rules.parsing.cost_lines import read_cost_line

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
