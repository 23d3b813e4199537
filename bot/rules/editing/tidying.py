"""Tidy terms after a change: drop what belonged to the old rule, cite the committee's clause and count votes."""

import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from bot.rules.editing.questions import (
    CLAUSE,
    HALF_OF_HEADS,
    Answers,
    Data,
    UnfitAnswerError,
    build_half_rule,
    get_ordinary,
    get_remote_citation,
    list_spending,
    put,
    read_remote_mode,
    write_remote_mode,
)
from bot.rules.schema.basics import OWN_RULE
from bot.rules.terms.blanks import as_chosen, place_in
from bot.rules.terms.reading import form_of

_DEADLINES = ("agenda-items", "papers", "minutes")

_TOPICS = frozenset({"members", "majority", "spending", "interests", "deputies", "remote"})
"""The forms that could write a majority of heads, or make one wrong."""
_VOTERS = {"votes": True}
_PLAIN_KEYS = frozenset({"count", "at_least", "more_than", "of", "of_who"})


def carry_over(
    written: Mapping[str, Any], before: Data, after: Data, fill: Mapping[str, object], own_rule: str
) -> Data:
    """Return the `written` terms with the differences between `before` and `after`, which have their choices applied.

    A choice that sets anything in a changed section could undo the change. So its answer is written in, and it is no
    longer asked. `own_rule` is the wording of the reading `OWN_RULE`.
    """
    keys = {key for key in (*before, *after) if before.get(key) != after.get(key)}
    settled: list[Data] = []
    choices = [blank for blank in written.get("blanks", ()) if blank.get("answers")]
    while more := [blank for blank in choices if blank not in settled and keys & _list_sections(blank)]:
        settled += more
        keys = keys.union(*map(_list_sections, more))
    # A choice that is still asked can add or remove a whole section, which must stay as it was written.
    origins = {key: after if key in keys else written for key in (*written, *after)}
    data = {key: origin[key] for key, origin in origins.items() if key in origin}
    dropped = [*settled, *_list_obsolete(written.get("blanks", ()), before, after)]
    if dropped:
        put(data, "blanks", [blank for blank in written["blanks"] if blank not in dropped])
    _drop_readings(data, before, after, {name for blank in settled for name in _list_unchosen(blank, fill)})
    drop_titles(data)
    readings = data.get("readings", [])
    if OWN_RULE in _list_values(data, "reading") and all(reading["name"] != OWN_RULE for reading in readings):
        data["readings"] = [*readings, {"name": OWN_RULE, "words": own_rule}]
    return data


def _list_sections(blank: Data) -> set[str]:
    return {path.partition(".")[0] for answer in blank["answers"] for path in answer.get("instead", {})}


def _list_unchosen(blank: Data, fill: Mapping[str, object]) -> set[str]:
    answers = blank["answers"]
    chosen = next((answer for answer in answers if answer["name"] == fill.get(blank["name"])), answers[0])
    return {answer.get("reading", "") for answer in answers} - {chosen.get("reading", "")}


def _list_values(node: object, key: str = "") -> Iterator[str]:
    """Yield every text within `node`, or only those under `key`."""
    entries = (
        node.items()
        if isinstance(node, dict)
        else ((key and "-", entry) for entry in node)
        if isinstance(node, list)
        else ()
    )
    for name, value in entries:
        if isinstance(value, str) and key in ("", name):
            yield value
        yield from _list_values(value, key)


def _list_obsolete(blanks: Iterable[Data], before: Data, after: Data) -> Iterator[Data]:
    """Yield the blanks that nothing uses any more, or that confirmed the number of a rule which has changed."""
    were_used, used = set(_list_values(before, "blank")), set(_list_values(after, "blank"))
    for blank in (blank for blank in blanks if blank["name"] not in used):
        confirms = blank.get("confirms", "")
        path = ["quorum", "to_meet"] if confirms == "quorum" else ["classes", confirms, "vote"]
        is_changed = confirms not in ("", "members") and place_in(before, path) != place_in(after, path)
        if is_changed or blank["name"] in were_used:
            yield blank


def _drop_readings(data: Data, before: Data, after: Data, unchosen: set[str]) -> None:
    """Drop the readings that nothing cites, if they were not chosen or explained something that has changed."""
    rules = {key: value for key, value in data.items() if key != "readings"}
    cited = {name for key in ("reading", "notice_reading") for name in _list_values(rules, key)}
    were_cited = {name for key in ("reading", "notice_reading") for name in _list_values(before, key)}
    readings = []
    for reading in data.get("readings", ()):
        path = reading.get("setting", "").split(".")
        is_changed = place_in(before, path) != place_in(after, path)
        if reading["name"] in cited:
            is_gone = is_changed and place_in(after, path) is None
            readings.append({key: value for key, value in reading.items() if key != "setting" or not is_gone})
        elif not (is_changed or reading["name"] in unchosen | were_cited):
            readings.append(reading)
    if readings != list(data.get("readings", ())):
        put(data, "readings", readings)


def drop_titles(data: Data) -> None:
    rules = {key: value for key, value in data.items() if key != "titles"}
    used = {
        *_list_values(rules, "title"),
        *(duty.get("agenda") for duty in data.get("duties", ())),
        *data.get("meetings", {}).get("kinds", ()),
    }
    titles = data.get("titles", {})
    kept = {
        language: {title: text for title, text in pairs.items() if title in used} for language, pairs in titles.items()
    }
    if kept != titles:
        data["titles"] = kept


def _list_majority(data: Data) -> list[Data | None]:
    ordinary = get_ordinary(data)["vote"]
    return [kind["vote"] for kind in data["classes"] if kind["vote"] == ordinary and not kind.get("special")]


def _list_spending(data: Data) -> list[Data | None]:
    """Return the larger majority or, if there is none, the one that spending shares with other business."""
    votes = [kind["vote"] for kind in list_spending(data)]
    return [vote for vote in votes if vote["rule"] != get_ordinary(data)["vote"]["rule"]] or [*votes]


def _list_remote(data: Data) -> list[Data | None]:
    votes = (kind.get("vote_by_channel", {}).get("remote") for kind in data["classes"])
    return [data.setdefault("channels", {}).setdefault("remote", {"allowed": False}), *votes]


def _list_notices(data: Data) -> list[Data | None]:
    return [kind.get("notice_by") or kind for kind in data.get("meetings", {}).get("kinds", {}).values()]


def _list_tasks(data: Data) -> list[Data | None]:
    deadlines = [duty for duty in data.get("duties", ()) if duty["name"] in _DEADLINES]
    return deadlines or [data.get("meetings", {}).get("rhythm")]


_MAIN_RULES: dict[str, Callable[[Data], list[Data | None]]] = {
    "members": lambda data: [data.setdefault("membership", {})],
    "quorum": lambda data: [data["quorum"].get(key) for key in ("to_decide", "to_meet")],
    "majority": _list_majority,
    "spending": _list_spending,
    "interests": lambda data: [data.setdefault("conflicts", {})],
    "deputies": lambda data: [data.get("alternates"), data.get("proxies")],
    "remote": _list_remote,
    "urgent": lambda data: [data.setdefault("channels", {}).setdefault("urgent", {"allowed": False})],
    "notice": _list_notices,
    "tasks": _list_tasks,
}


def cite_main_rule(data: Data, topic: str, answers: Answers) -> None:
    """Replace the clause number. The model's quotation goes with it, since it is not the text of that clause."""
    listed = _MAIN_RULES[topic](data) if topic in _MAIN_RULES else []
    sections = [section for section in listed if section is not None]
    if not sections:
        raise UnfitAnswerError(CLAUSE, "nothing-to-cite")
    for section in sections:
        if section.get("clause") != answers[CLAUSE]:
            cited = answers.cite(section)
            section.clear()
            section.update(cited)


def keep_counts_right(before: Data, data: Data) -> None:
    """Count votes instead of heads in `data`, if the change from `before` gives a new reason for them to differ."""
    if reasons := _list_differences(data) - _list_differences(before):
        _count_votes(data, _list_comparisons(data), reasons)
    _count_casting_vote(before, data)


def _count_casting_vote(before: Data, data: Data) -> None:
    """Add a Chair's only vote to the total of a new majority of all members, so that it can't carry half of them."""
    old, new = (_list_of_eligible(terms) for terms in (before, data))
    if any(comparison not in old for comparison in new):
        data["tie"] = {**data["tie"], "joins_total": True}


def _list_of_eligible(data: Data) -> list[Data]:
    """Return the majorities of all who can vote, if the Chair is left out of them until there is a tie."""
    comparisons = _list_comparisons(data) if (data.get("tie") or {}).get("only_vote") else ()
    return [comparison for comparison in comparisons if comparison.get("of") == "eligible"]


def correct_head_counts(written: Mapping[str, Any], fill: Mapping[str, object]) -> Data | None:
    """Return the terms with votes counted instead of heads, or None unless the forms left a rule that can miscount."""
    if _TOPICS.isdisjoint(written.get("varied", ())):
        return None
    chosen = json.dumps(as_chosen(form_of(written, fill), written, fill))
    before, after = json.loads(chosen), json.loads(chosen)
    _count_votes(after, filter(_is_plain, _list_comparisons(after)), _list_differences(after))
    _count_casting_vote(before, after)
    return None if after == before else carry_over(written, before, after, fill, own_rule="")


def _list_differences(data: Data) -> set[str]:
    """Name each rule by which the number of people can differ from the number of votes."""
    deputies, proxies, conflicts = data.get("alternates"), data.get("proxies"), data.get("conflicts") or {}
    is_counted = deputies is not None and deputies.get("counts_as_present", True)
    reasons = {
        "organisations": (data.get("ballots") or {}).get("unit") == "organisation",
        "non-voters": any(seat.get("votes", True) is not True for seat in data["seats"]),
        "chair": (data.get("tie") or {}).get("only_vote"),
        "deputies": is_counted,  # Any deputy can be sent only to attend.
        "deputy-votes": deputies is not None and deputies.get("votes", True) != is_counted,
        "proxies": proxies is not None and not proxies.get("counts_as_present"),
        "interests": conflicts.get("counts_as_present", False) != conflicts.get("stays_in_base", False),
    }
    return {reason for reason, applies in reasons.items() if applies}


def _is_plain(comparison: Data) -> bool:
    """Return whether a form could have written this comparison."""
    return comparison.keys() <= _PLAIN_KEYS and comparison.get("of_who") in (None, _VOTERS)


def _count_votes(data: Data, comparisons: Iterable[Data], reasons: set[str]) -> None:
    """Rewrite the majorities that these reasons make wrong. Each keeps its share and its clause."""
    mode, citation = read_remote_mode(data), get_remote_citation(data)
    for comparison in comparisons:
        is_of_voters = comparison.get("of_who") == _VOTERS
        affecting = reasons - {"non-voters"} if is_of_voters else reasons
        if comparison.get("of") == "present" and affecting:
            comparison["of"] = "votes_present"
            put(comparison, "of_who", None if is_of_voters else comparison.get("of_who"))
        elif comparison in HALF_OF_HEADS and affecting & {"organisations", "non-voters", "chair"}:
            comparison.pop("of_who", None)
            comparison.update(build_half_rule(data))
    if mode is not None:  # Two types may now have the same majority.
        write_remote_mode(data, mode, citation)


def _list_comparisons(data: Data) -> Iterator[Data]:
    """Yield each comparison of the votes in favour, in the majority of any type of decision."""
    conditions = [
        section["rule"]
        for kind in data["classes"]
        for section in (kind["vote"], *kind.get("vote_by_channel", {}).values())
    ]
    while conditions:
        condition = conditions.pop()
        conditions += [*condition.get("all", ()), *condition.get("any", ())]
        if condition.get("count") == "for":
            yield condition
