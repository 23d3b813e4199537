"""The result of one check, and the Slack client that the checks share. No description of an error holds a secret."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from enum import Enum
from typing import TextIO

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from bot.delivery.slack_client import CountingClient, code_of, status_of
from bot.runtime.settings import Settings

CALL_ERRORS = (SlackClientError, aiohttp.ClientError, TimeoutError)


class CannotCheckError(Exception):
    """The doctor cannot check what it was asked to. The message is printed as one line, and the exit status is 2."""


class Grade(Enum):
    WELL = "ok"
    NOTE = "note"
    """Nothing is broken, but the operator may want to know."""
    TROUBLE = "mend"


@dataclass(frozen=True, slots=True)
class Remark:
    """One check's result. `said` is what was found, and `mend` is how to fix it, or "" if all is well."""

    grade: Grade
    said: str
    mend: str = ""


def well(said: str) -> Remark:
    """Return the result of a check that passed."""
    return Remark(Grade.WELL, said)


def note(said: str, mend: str) -> Remark:
    """Return a result that is worth knowing but is not a failure, with advice in `mend`."""
    return Remark(Grade.NOTE, said, mend)


def trouble(said: str, mend: str) -> Remark:
    """Return the result of a check that failed, with its fix in `mend`."""
    return Remark(Grade.TROUBLE, said, mend)


def has_trouble(remarks: Iterable[Remark]) -> bool:
    return any(remark.grade is Grade.TROUBLE for remark in remarks)


def print_remarks(remarks: Iterable[Remark], out: TextIO) -> None:
    for remark in remarks:
        print(f"{remark.grade.value:<5} {remark.said}", file=out)
        if remark.mend:
            print(f"      {remark.mend}", file=out)


def create_client(settings: Settings, session: aiohttp.ClientSession, token: str | None) -> CountingClient:
    """Create a Slack client of the app's own class, so that calls take the same route as the app's."""
    return CountingClient(
        failed=lambda _method, _code: None, token=token, base_url=settings.slack_api_url, session=session
    )


def describe_error(error: BaseException) -> str:
    """Return Slack's error code, an HTTP status or the error's type. Its message could quote a URL or a token."""
    if isinstance(error, SlackApiError):
        return code_of(error) if re.fullmatch(r"[a-z_]+", code_of(error)) else f"HTTP {status_of(error)}"
    if isinstance(error, aiohttp.ClientResponseError):
        return f"HTTP {error.status}"
    return type(error).__name__


def get_header(response: AsyncSlackResponse, name: str) -> str:
    return str({key.lower(): value for key, value in response.headers.items()}.get(name, ""))


def get_granted_scopes(response: AsyncSlackResponse) -> set[str]:
    """Return the token's scopes, which Slack lists in a header of every response."""
    return {scope.strip() for scope in get_header(response, "x-oauth-scopes").split(",") if scope.strip()}
