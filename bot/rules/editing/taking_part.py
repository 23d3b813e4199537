"""The forms for members with an interest, and for deputies and proxies."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.editing.questions import NO, YES, Topic, ask_whether, choose

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.editing.questions import Answers, Data, Question, Source

_INTERESTS = {"counted": "counts_as_present", "in-base": "stays_in_base", "self-ruling": "members_decide"}
_DEPUTIES: dict[str, Data] = {
    "votes": {"votes": True, "counts_as_present": True},
    "counted": {"votes": False, "counts_as_present": True},
    "observes": {"votes": False, "counts_as_present": False},
}
_NAMED_BY_MEMBERS = "members"
ANY_NUMBER = 1000
"""The limit on proxies that stands for no limit."""
_PROXIES = {"one": 1, "two": 2, "any": ANY_NUMBER}


def _ask_interests(source: Source) -> Iterator[Question]:
    return (ask_whether(name, getattr(source.terms.conflicts, key)) for name, key in _INTERESTS.items())


def _write_interests(source: Source, answers: Answers) -> None:
    changes = {key: answers[name] == YES for name, key in _INTERESTS.items() if answers.has_changed(name)}
    source.data["conflicts"] = answers.cite(source.data.get("conflicts"), **changes)


def _ask_cover(source: Source) -> Iterator[Question]:
    deputies, proxies = source.terms.alternates, source.terms.proxies
    powers = deputies and deputies.model_dump(include={"votes", "counts_as_present"})
    power = next((name for name, keys in _DEPUTIES.items() if keys == powers), None) if deputies else NO
    most = next((name for name, count in _PROXIES.items() if count == proxies.per_holder), None) if proxies else NO
    yield choose("deputies", power, (NO, *_DEPUTIES))
    if deputies and source.terms.may_preside:
        rule = source.terms.chairs_deputy
        passes = NO if rule is None else _NAMED_BY_MEMBERS if rule.named_by_members else YES
        can_name = source.terms.chair is not None or passes == _NAMED_BY_MEMBERS
        yield choose("chair-away", passes, (NO, YES, *([_NAMED_BY_MEMBERS] if can_name else ())))
    yield choose("proxies", most, (NO, *_PROXIES))


def _write_cover(source: Source, answers: Answers) -> None:
    data = source.data
    if answers.has_changed("deputies"):
        old = data.pop("alternates", None)
        data |= {} if answers["deputies"] == NO else {"alternates": answers.cite(old, **_DEPUTIES[answers["deputies"]])}
        if old is None:  # Terms without a word of their own say "alternate", which is not what the form asked about.
            data["words"] = {"alternate": "deputy", **data.get("words", {})}
    if answers.has_changed("chair-away") or answers["deputies"] == NO:
        old = data.pop("chairs_deputy", None)
        if NO not in (answers["deputies"], answers["chair-away"]):
            data["chairs_deputy"] = answers.cite(old, named_by_members=answers["chair-away"] == _NAMED_BY_MEMBERS)
    if answers.has_changed("proxies"):
        old = data.pop("proxies", None)
        data |= (
            {} if answers["proxies"] == NO else {"proxies": answers.cite(old, per_holder=_PROXIES[answers["proxies"]])}
        )


INTERESTS, COVER = Topic(_ask_interests, _write_interests), Topic(_ask_cover, _write_cover)
