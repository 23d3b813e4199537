"""Load terms of reference, shipped or from a file, and report each problem with its line number."""

from collections.abc import Mapping
from importlib import resources
from pathlib import Path
from typing import Any

from bot.rules.facts.problems import Problem, near
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import TermsError, answer_faults, read_terms
from bot.terms.countries import why_unknown
from bot.terms.strict_yaml import Document, ReadingError, read_file, read_yaml

SHIPPED = ("cluster", "pcpg", "pmg")
"""The models whose committees are offered an update when the model changes."""
MODELS = (*SHIPPED, "council", "school", "charity", "company")
"""All the terms that can be loaded by name."""


def read_terms_document(name_or_path: str, relative_to: Path | None = None) -> Document:
    """Parse the YAML of a model by name, or of a terms file, whose path may be `relative_to` a directory."""
    if name_or_path in MODELS:
        text = resources.files("bot.terms").joinpath(f"{name_or_path}.yaml").read_text("utf-8")
        return read_yaml(text, f"{name_or_path}.yaml")
    if not name_or_path.lower().endswith((".yaml", ".yml")):
        message = "are neither shipped terms nor a .yaml file"
        problem = Problem((), message, name_or_path, near(name_or_path, MODELS), names_file=True)
        raise ReadingError("terms", [(0, problem)])
    path = Path(name_or_path) if relative_to is None else relative_to / name_or_path
    return read_yaml(read_file(path), str(path))


def read_terms_data(name_or_path: str, relative_to: Path | None = None) -> Mapping[str, Any]:
    """Load and validate terms, and return their raw data. Raise ReadingError with every problem and its line."""
    document = read_terms_document(name_or_path, relative_to)
    terms_of(document)
    data: Mapping[str, Any] = document.data
    return data


def calendar_problem(holidays: str) -> Problem | None:
    """Return a problem if the holiday calendar with this name is unknown, or else None."""
    unknown = why_unknown(holidays)
    if unknown is None:
        return None
    what, known = unknown
    return Problem(("holidays",), "is not a country or region with known holidays", what, near(what, known))


def terms_of(document: Document, fill: Mapping[str, object] | None = None) -> Terms:
    """Build `Terms` from a parsed document and values for its blanks. Raise ReadingError if they are invalid."""
    try:
        terms = read_terms(document.data, fill)
    except TermsError as error:
        raise document.error(error.problems) from None
    if (problem := calendar_problem(terms.holidays)) is not None:
        raise document.error([problem])
    if terms.id not in SHIPPED and (faults := answer_faults(document.data)):
        raise document.error(faults)
    return terms


def load_terms(name_or_path: str, fill: Mapping[str, object] | None = None, relative_to: Path | None = None) -> Terms:
    """Load terms by a model's name or by path, and fill in their blanks."""
    return terms_of(read_terms_document(name_or_path, relative_to), fill)
