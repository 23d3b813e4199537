"""Fill in any form by reading its fields, and correct it by reading its errors."""

import re
from collections.abc import Callable, Sequence
from datetime import timedelta
from functools import cache
from random import Random
from typing import Any

from bot.demo.simulator.blocks.elements import options_of
from tests.simulation.checked_steps import CheckedSteps
from tests.simulation.memory import Memory
from tests.simulation.random_users import NONSENSE, WORDS
from tests.simulation.screens import strip_ids
from tests.support.imports.workbooks import save
from tests.support.interview.documents.files import page, paragraph, pdf, word
from tests.support.simulated import hand_in
from tests.support.writers.letterheads import letterhead

OUTSIDERS = ("U0ALTERNATE1", "U0ALTERNATE2", "U0GUEST", "U0WORKFORCE", "U0TEAMLEADER", "U0DIRECTOROFQUALITY")
"""People to appoint or to name as deputies. At least five of them are not members, whichever the committee."""
SPARE_CHANNELS = ("C0BOARD", "C0GENERAL")
MAX_ATTEMPTS = 5
_ATTENDANCE = ("present", "apologies")
_FORMATS = {
    "contact": r"Name <|^outside\.",
    "email": r"e-?mail|e-bost",
    "link": r"https|\blink\b",
    "amount": r"amount|cost|£",
    "number": r"number|how many|digits|_days|^minutes|\d to \d",
    "key": r"\bkey\b|lower.?case",
    "roles": r"members@|roles",
    "document": r"^part\.",
}
"""Words in a field's name, label or error that show what it wants."""
_CLAUSES = (
    "1.1 The quorum is three members.",
    "1.2 Decisions are made by a simple majority of the votes cast.",
    "1.3 The Chair has a casting vote.",
    *(f"2.{number} No vote may be taken in room {number} after ten o'clock at night." for number in range(1, 9)),
)


def choose_early(dice: Random, options: Sequence[Any]) -> Any:
    """Prefer the start of a list, so that several things happen to the same person or business."""
    return dice.choices(options, [(place + 1) ** -1.5 for place in range(len(options))])[0]


class FormFiller:
    def __init__(self, steps: CheckedSteps, dice: Random, memory: Memory, members: Callable[[], list[str]]) -> None:
        self._steps, self._slack, self._dice, self._memory, self._members = steps, steps.slack, dice, memory, members
        self._formats: dict[str, str] = {}
        self._picked: list[str] = []

    async def fill_in(self, person: str) -> bool:
        """Submit the open form, changing the fields that it rejects. Return whether it was accepted."""
        errors: dict[str, str] = {}
        self._formats, self._picked = {}, []
        for attempt in range(MAX_ATTEMPTS):
            view, values = self._slack.view(person), {}
            for block in (block for block in view["blocks"] if block["type"] == "input"):
                name = block["block_id"]
                is_filled = any(view["state"].get(name, {}).values())
                clears = 0.1 if block["element"]["type"] == "users_select" else 0.9 if "+" in name else 0.6
                if name in errors and is_filled and block.get("optional") and self._dice.random() < clears:
                    values[name] = None
                elif name in errors or self._dice.random() < _rate_change(block, attempt, is_filled=is_filled):
                    values[name] = self.choose_value(view["callback_id"], block, errors.get(name, ""))
            if attempt >= MAX_ATTEMPTS - 2:
                values |= _simplify(view, errors)
            if errors and "own." in next(iter(errors)):  # Nothing typed at random is a terms file.
                break
            if not (errors := await self._steps.submit(person, values)):
                self._memory.formats |= self._formats
                return True
        return False

    def choose_value(self, form: str, block: Any, error: str = "") -> Any:
        dice, element = self._dice, block["element"]
        field = f"{form} {strip_ids(re.split('[~@]', block['block_id'])[0])}"
        match element["type"]:
            case "static_select" | "radio_buttons":
                advised = [option["value"] for option in options_of(element) if f"“{option['text']['text']}”" in error]
                if advised and dice.random() < 0.5:
                    return advised[0]
                return self._choose_option(field, [option["value"] for option in options_of(element)], error)
            case "checkboxes" | "multi_static_select":
                options = [option["value"] for option in options_of(element)]
                share = 0.9 if "present" in field else dice.choice((0, 0.5, 1) if error else (0, 0, 0.2, 0.5))
                return [value for value in options if dice.random() < share] or [dice.choice(options)]
            case "users_select":
                return self._choose_person()
            case "multi_users_select":
                return [self._choose_person()]
            case "conversations_select" | "channels_select":
                return dice.choice(SPARE_CHANNELS)
            case "datepicker":
                days = dice.choice((-30, 0, 7, 14, 45, 300) if error else (0, 2, 2, 7, 14, 40, 250))
                days = -30 if "isn’t in the future" in error else days
                return (self._steps.now() + timedelta(days=days)).date().isoformat()
            case "timepicker":
                return f"{dice.randrange(9, 19):02}:00"
            case "file_input":
                return [hand_in(self._slack, *_make_file(form, tuple(element["filetypes"])))]
            case _:
                return self._choose_text(field, block, error)[: element.get("max_length")]

    def _choose_option(self, field: str, options: list[str], error: str) -> str:
        tried = self._memory.tried
        if error or self._dice.random() < 0.5:
            weights = [(1 + tried[f"{field}={strip_ids(option)}"]) ** -2 for option in options]
            chosen = self._dice.choices(options, None if error else weights)[0]
        else:
            chosen = choose_early(self._dice, options)
        tried[f"{field}={strip_ids(chosen)}"] += 1
        return chosen

    def _choose_person(self) -> str:
        outsiders = self._dice.sample(OUTSIDERS, len(OUTSIDERS))
        everyone = [*outsiders, *self._members()] if self._dice.random() < 0.75 else [*self._members(), *outsiders]
        self._picked.append(choose_early(self._dice, [key for key in everyone if key not in self._picked] or everyone))
        return self._picked[-1]

    def _choose_text(self, field: str, block: Any, error: str) -> str:
        dice, element = self._dice, block["element"]
        if limits := re.search(r"from (\d+) to (\d+)", error):
            return str(dice.randint(*sorted(map(int, limits.groups()))))
        if example := re.search(r"(?:such as “?|must be (?=\d))(.+?)(”|, | or |\.$)", error):
            return example[1]
        if not error and dice.random() < 0.02:
            return dice.choice(NONSENSE)
        name = self._memory.formats.get(field) or _guess_format(f"{block['block_id']} {element['type']}")
        if error and (wanted := _guess_format(error) or (field in self._formats and dice.choice(("number", "words")))):
            name = wanted
        self._formats[field], marker = name, self._steps.make_marker()
        return {
            "email": f"{marker}@example.org",
            "contact": f"Ann Jones <{marker}@example.org>",
            "link": f"https://example.org/{marker}",
            "amount": dice.choice(("3", "1200", "90000")),
            "number": str(max(int(element.get("min_value", 0)), dice.choice((2, 3, 3, 7)))),
            "key": marker,
            "roles": "Chair\nVice-Chair\nTrustee x2",
            "document": "\n".join(_CLAUSES),
        }.get(name, f"{marker} {dice.choice(WORDS)}")


def _simplify(view: Any, errors: dict[str, str]) -> dict[str, Any]:
    """Give the plainest attendance or count. Their fields must agree with each other, which chance rarely achieves."""
    values: dict[str, Any] = {}
    for block in (block for block in view["blocks"] if block["type"] == "input"):
        name = block["block_id"]
        if name.startswith("count.") and any(error.startswith("count.") for error in errors):
            values[name] = "1" if name.endswith(".for") else "0"
        elif name.startswith(_ATTENDANCE) and any(error.startswith(_ATTENDANCE) for error in errors):
            members = [option["value"] for option in options_of(block["element"]) if ":" not in option["value"]]
            values[name] = members if members and name.startswith("present") else None
    return values


def _rate_change(block: Any, attempt: int, *, is_filled: bool) -> float:
    """Return the chance of changing a field that shows no error. An error that persists may be another field's."""
    if "+outside" in block["block_id"] and block.get("optional"):  # The second list of people, who take part by email.
        return 0.03
    if attempt:
        return 0.0 if attempt < 2 or block.get("dispatch_action") else 0.2
    if block["block_id"].startswith("present") or not (is_filled or block.get("optional")):
        return 1.0
    if is_filled:
        return 0.0 if block.get("dispatch_action") else 0.25 if "options" in block["element"] else 0.08
    return {"datepicker": 0.25, "plain_text_input": 0.55, "users_select": 0.9, "file_input": 0.7}.get(
        block["element"]["type"], 0.45
    )


def _guess_format(text: str) -> str:
    return next((name for name, pattern in _FORMATS.items() if re.search(pattern, text, re.IGNORECASE)), "")


@cache
def _make_file(form: str, endings: tuple[str, ...]) -> tuple[str, bytes]:
    if form.startswith("letterhead"):
        return "letterhead.docx", letterhead("Health Board", "{{paper}}")
    if "docx" in endings and form.startswith("setup"):
        return "terms.docx", word(*map(paragraph, _CLAUSES))
    if "pdf" in endings:
        return "paper.pdf", pdf(page(*_CLAUSES))
    if form.startswith("earlier"):
        return "earlier.xlsx", save({"Decisions": [["Decision", "Date", "Amount"], ["Falls", "12 May 2026", 1200]]})
    return "people.csv", b"place,person\nsecretariat,U0SECRETARY"
