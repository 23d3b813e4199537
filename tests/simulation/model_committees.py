"""A committee on each of the four general models, which the explorer adds to the demo's."""

from contextlib import AbstractContextManager
from typing import Any
from unittest.mock import patch

from bot.demo.app import Demo

CHANNEL = "C0BOARD"
_PEOPLE = ("U0LEAD", "U0GP", "U0PHARMACY", "U0OPTOMETRY", "U0NURSING", "U0AHP", "U0MEDICINES")
_SEATS = {
    "council": ("chair", "vice-chair", *(f"councillor-{number}" for number in range(1, 6))),
    "school": ("chair", "vice-chair", *(f"governor-{number}" for number in range(1, 6))),
    "charity": ("chair", *(f"trustee-{number}" for number in range(1, 6))),
    "company": ("chair", *(f"director-{number}" for number in range(1, 5))),
}
MODELS = tuple(_SEATS)


def describe_committee(model: str, fill: dict[str, str]) -> dict[str, Any]:
    """Return the committee as an entry of `demo.yaml`. All but the company have vacancies."""
    return {
        "key": model,
        "name": f"Sample {model}",
        "channel": CHANNEL,
        "terms": model,
        "fill": fill,
        "seats": dict(zip(_SEATS[model], _PEOPLE, strict=False)),
        "officers": {"secretariat": ["U0SECRETARY"]},
        "meetings": [{"kind": "ordinary", "in_days": 16, "at": "19:00"}],
    }


def add_to_demo(committee: dict[str, Any]) -> AbstractContextManager[object]:
    """Have a demo that starts in this context set the committee up with its own."""
    read_story = Demo._read_story

    def read_with_committee(demo: Demo) -> dict[str, Any]:
        story = read_story(demo)
        return {**story, "bodies": [*story["bodies"], committee]}

    return patch.object(Demo, "_read_story", read_with_committee)
