"""The registry of Web API methods, with the parsing of arguments, the context and the pagination that they share."""

import json
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import parse_qsl

from aiohttp import web

from bot.demo.simulator.errors import Json, SlackError, invalid_arguments
from bot.demo.simulator.stage import Stage
from bot.demo.simulator.workspace.world import Channel, Person

EVERYWHERE = frozenset({"token", "team_id"})  # Bolt sends team_id along with every call
KINDS = frozenset({"str", "bool", "int", "list", "json"})


@dataclass(frozen=True, slots=True)
class Argument:
    name: str
    kind: str
    required: bool


def declare(line: str) -> tuple[Argument, ...]:
    """Parse argument declarations such as "channel! text limit:int".

    A `!` marks a required argument, and `:kind` gives its type if it is not a string.
    """
    declared = []
    for word in line.split():
        name, _, kind = word.partition(":")
        declared.append(Argument(name=name.rstrip("!"), kind=kind or "str", required=name.endswith("!")))
        if declared[-1].kind not in KINDS:
            raise ValueError(f"unknown kind of argument: {word}")
    return tuple(declared)


async def read_body(request: web.Request) -> Json:
    """Return the raw arguments from the query string and body. Raise SlackError if the body is malformed."""
    arguments: Json = dict(request.query)
    body = await request.read()
    if not body:
        return arguments
    kind = request.content_type
    try:
        text = body.decode("utf-8")
    except UnicodeDecodeError as error:
        raise SlackError("invalid_charset") from error
    if kind == "application/json":
        try:
            parsed = json.loads(text)
        except ValueError as error:
            raise SlackError("invalid_json") from error
        if not isinstance(parsed, dict):
            raise SlackError("json_not_object")
        return arguments | parsed
    if kind == "application/x-www-form-urlencoded":
        return arguments | dict(parse_qsl(text, keep_blank_values=True))
    raise SlackError("invalid_post_type")


def sort_out(sent: Json, declared: tuple[Argument, ...], *, strict: bool) -> Json:
    """Convert each argument to its declared type.

    Raise `invalid_arguments` listing every argument that is missing, has the wrong type or, if `strict`, is unknown.
    """
    problems: list[str] = []
    converted: Json = {}
    for argument in declared:
        value = sent.get(argument.name)
        if value is None or (value == "" and argument.kind != "str"):
            if argument.required:
                problems.append(f"missing required field: {argument.name} [json-pointer:]")
            continue
        try:
            converted[argument.name] = _convert(argument.kind, value)
        except TypeError, ValueError:
            problems.append(f"must provide a value of kind {argument.kind} [json-pointer:/{argument.name}]")
    if strict:
        known = {argument.name for argument in declared} | EVERYWHERE
        problems += [f"invalid additional property: {name} [json-pointer:]" for name in sent if name not in known]
    if problems:
        raise invalid_arguments(*problems)
    return converted


def _convert(kind: str, value: Any) -> Any:
    match kind:
        case "str":
            return _parse_string(value)
        case "int":
            if isinstance(value, bool):
                raise TypeError("a boolean is no number")
            return int(value)
        case "bool":
            return _parse_bool(value)
        case "list":
            return value if isinstance(value, list) else [part for part in str(value).split(",") if part]
    return json.loads(value) if isinstance(value, str) else value


def _parse_string(value: Any) -> str:
    if isinstance(value, (dict, list, bool)):
        raise TypeError("not a string")
    return str(value)


def _parse_bool(value: Any) -> bool:
    if isinstance(value, bool):
        return value
    match str(value).lower():
        case "1" | "true":
            return True
        case "0" | "false":
            return False
    raise ValueError(f"{value!r} is neither true nor false")


@dataclass(slots=True)
class Call:
    """One call of a Web API method. `note` collects the fields to record in the ledger."""

    stage: Stage
    method: str
    args: Json
    note: Json = field(default_factory=dict)

    def __getitem__(self, name: str) -> Any:
        return self.args.get(name)

    @property
    def bot(self) -> str:
        return self.stage.world.app.bot_user

    def need(self, scope: str) -> None:
        """Raise `missing_scope` unless the app's manifest grants the scope."""
        manifest = self.stage.manifest
        if not manifest.grants(scope):
            raise SlackError("missing_scope", needed=scope, provided=",".join(sorted(manifest.scopes or ())))

    def channel(self, family: str | None = None) -> Channel:
        """Return the channel named by the `channel` argument, if the bot can see it.

        If `family` ("read" or "history") is given, also require that scope for this type of channel.
        """
        channel = self.stage.world.channels.get(str(self["channel"]))
        if channel is None:
            raise SlackError("channel_not_found")
        if family is not None:
            self.need(f"{channel.scope_family}:{family}")
        if channel.private and self.bot not in channel.members:
            raise SlackError("channel_not_found")
        return channel

    def person(self, user: Any) -> Person:
        person = self.stage.world.people.get(str(user))
        if person is None:
            raise SlackError("user_not_found")
        return person


Method = Callable[[Call], Json]
PAGE = 1000


@dataclass(frozen=True, slots=True)
class Spec:
    """The definition of a Web API method.

    `token` is the type of token required, "bot" or "app". `write` is true if the method changes the workspace.
    """

    run: Method
    arguments: tuple[Argument, ...]
    scope: str | None
    write: bool
    token: str


METHODS: dict[str, Spec] = {}


def method(
    name: str,
    arguments: str = "",
    *,
    scope: str | None = None,
    write: bool = False,
    token: str = "bot",  # noqa: S107  # which kind of token, not a token
) -> Callable[[Method], Method]:
    """Return a decorator that registers a Web API method. See `declare` for the argument syntax."""

    def enter(run: Method) -> Method:
        METHODS[name] = Spec(run=run, arguments=declare(arguments), scope=scope, write=write, token=token)
        return run

    return enter


def page[T](items: Sequence[T], cursor: str | None, limit: int | None, *, usual: int = 100) -> tuple[Sequence[T], Json]:
    """Return a page of items and the metadata with the next cursor. Raise `invalid_cursor` or `invalid_limit`."""
    size = usual if limit is None else limit
    if not 1 <= size <= PAGE:
        raise SlackError("invalid_limit")
    start = 0
    if cursor:
        number = cursor.removeprefix("next:")
        if not cursor.startswith("next:") or not number.isdigit() or int(number) > len(items):
            raise SlackError("invalid_cursor")
        start = int(number)
    has_more = start + size < len(items)
    return items[start : start + size], {"next_cursor": f"next:{start + size}" if has_more else ""}
