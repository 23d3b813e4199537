"""Settings as they stand in the environment, or in files that it names."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from pathlib import Path

MAX_BYTES = 10_000
"""A setting is a line; whatever is larger is another file."""
_BROKEN = "holds a line break: save its file with the line ends of Windows or Unix (CRLF or LF), each setting in a line"


class SettingsError(Exception):
    """What is wrong with the settings, a line each; no line holds a secret's value."""

    def __init__(self, problems: tuple[str, ...]) -> None:
        super().__init__("; ".join(problems))
        self.problems = problems


def as_meant(environ: Mapping[str, str], names: Collection[str]) -> dict[str, str]:
    """Settings without what their file left on them: a line end of Windows, blanks, and quotes around the whole.

    A shell takes the quotes away; a container that is given the file keeps them. None of our settings has any.
    `NAME_FILE` names a file that holds the value of `NAME`. SettingsError: it cannot be read, or both are given; or a
    setting goes on over several lines, as where a file has the line ends of an old Mac.
    """
    given = {name.lower(): _bare(value) for name, value in environ.items()}
    found = {name: given[name] for name in names if given.get(name)}
    problems = [f"{name.upper()}: {_BROKEN}" for name, value in found.items() if len(value.splitlines()) > 1]
    for name in names:
        file = given.get(f"{name}_file", "")
        if file and name in found:
            problems.append(f"{name.upper()} and {name.upper()}_FILE are both set: one of them is too much")
        elif file:
            try:
                found[name] = _content(Path(file))
            except (OSError, ValueError) as error:
                why = error.strerror if isinstance(error, OSError) else error
                problems.append(f"{name.upper()}_FILE: {file} cannot be read: {why}")
    if problems:
        raise SettingsError(tuple(problems))
    return {name: value for name, value in found.items() if value}


def _content(file: Path) -> str:
    with file.open("rb") as opened:
        held = opened.read(MAX_BYTES + 1)
    if len(held) > MAX_BYTES:
        raise ValueError("it is too large for a setting")
    try:
        value = _bare(held.decode("utf-8-sig"))
    except UnicodeDecodeError:
        raise ValueError("it is no text") from None
    if not value:
        raise ValueError("it is empty")
    return value


def _bare(value: str) -> str:
    value = value.strip()
    quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "\"'"
    return value[1:-1].strip() if quoted else value
