"""Terms that earlier releases wrote from the answers to ten questions."""

from copy import deepcopy
from pathlib import Path

import yaml

_STORED = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text("utf-8"))
ANSWERS = [(question, answer) for question, answers in _STORED["answers"].items() for answer in answers]


def read_answered(**answers):
    """Return the terms of a hall committee of seven that accepted every preset except these answers."""
    changes = (_STORED["answers"][question][answer] for question, answer in answers.items())
    return deepcopy(_STORED["preset"] | {key: value for change in changes for key, value in change.items()})


def read_committee(name):
    return deepcopy(_STORED["preset"] | _STORED["committees"][name])
