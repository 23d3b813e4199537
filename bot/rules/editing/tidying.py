"""After a change, remove the blanks, readings and translations that belonged to the rule that it replaced."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.rules.editing.questions import put
from bot.rules.schema.basics import OWN_RULE
from bot.rules.terms.choosing import place_in

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

    from bot.rules.editing.questions import Data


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
