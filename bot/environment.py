"""Read raw settings from environment variables, or from the files that `NAME_FILE` variables point to."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from pathlib import Path

MAX_BYTES = 10_000
"""A setting is one line, so a larger file must be the wrong one."""
_LINE_BREAK_ERROR = (
    "contains a line break: save the settings file with Unix or Windows line endings (LF or CRLF), one setting per line"
)
_COMMENT = re.compile(r"[ \t]#")
_COMMENT_ERROR = "{0}: has a comment after its value: move it to its own line. If it is part of the value, use {0}_FILE"


class SettingsError(Exception):
    """Settings are invalid or missing. `problems` has one line for each, and never contains a secret."""

    def __init__(self, problems: tuple[str, ...]) -> None:
        super().__init__("; ".join(problems))
        self.problems = problems


def read_environment(environ: Mapping[str, str], names: Collection[str]) -> dict[str, str]:
    """Return the named settings that are not empty, without surrounding whitespace, Windows line endings or quotes.

    A shell strips the quotes in an env file, but a container that is given the same file keeps them. No valid setting
    is enclosed in quotes. `NAME_FILE` names a file that contains the value of `NAME`.

    Raises `SettingsError` if that file cannot be read, if both variables are set, or if a variable spans several lines,
    as happens when an env file has classic Mac (CR) line endings. It also refuses a comment after a value, which
    systemd and Docker pass on as part of it.
    """
    variables = {name.lower(): _strip_value(value) for name, value in environ.items()}
    values = {name: variables[name] for name in names if variables.get(name)}
    problems = [f"{name.upper()}: {_LINE_BREAK_ERROR}" for name, value in values.items() if len(value.splitlines()) > 1]
    problems += [_COMMENT_ERROR.format(name.upper()) for name, value in values.items() if _COMMENT.search(value)]
    for name in names:
        file = variables.get(f"{name}_file", "")
        if file and name in values:
            problems.append(f"{name.upper()} and {name.upper()}_FILE are both set: remove one of them")
        elif file:
            try:
                values[name] = _read_setting_file(Path(file))
            except (OSError, ValueError) as error:
                reason = error.strerror if isinstance(error, OSError) else error
                problems.append(f"{name.upper()}_FILE: {file} cannot be read: {reason}")
    if problems:
        raise SettingsError(tuple(problems))
    return {name: value for name, value in values.items() if value}


def _read_setting_file(file: Path) -> str:
    with file.open("rb") as stream:
        content = stream.read(MAX_BYTES + 1)
    if len(content) > MAX_BYTES:
        raise ValueError("it is too large for a setting")
    try:
        value = _strip_value(content.decode("utf-8-sig"))
    except UnicodeDecodeError:
        raise ValueError("it is not UTF-8 text") from None
    if not value:
        raise ValueError("it is empty")
    return value


def _strip_value(value: str) -> str:
    value = value.strip()
    quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "\"'"
    return value[1:-1].strip() if quoted else value
