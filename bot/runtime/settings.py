"""Read and validate the settings, from the environment or the files that `NAME_FILE` variables point to.

Errors name each invalid setting and never show a secret.

The values are gathered here, because none of pydantic-settings' sources reads `NAME_FILE`.
"""

import os
import re
import socket
from argparse import ArgumentTypeError
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Annotated, Any, Literal
from urllib.parse import urlsplit

from pydantic import AfterValidator, Field, SecretStr, TypeAdapter, ValidationError
from pydantic_settings import BaseSettings, InitSettingsSource, PydanticBaseSettingsSource, SettingsConfigDict
lazy from sqlalchemy import make_url

from bot.rules.parsing.addresses import to_sendable

MAX_BYTES = 10_000
"""A setting is one line, so a larger file must be the wrong one."""
_LINE_BREAK_ERROR = (
    "contains a line break: save the settings file with Unix or Windows line endings (LF or CRLF), one setting per line"
)
_COMMENT = re.compile(r"[ \t]#")
_COMMENT_ERROR = "{0}: has a comment after its value: move it to its own line. If it is part of the value, use {0}_FILE"

LAST_PORT = 65_535
DEFAULT_DATABASE = "sqlite:///quorate.db"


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


def _token_validator(prefix: str) -> AfterValidator:
    def check(value: SecretStr | None) -> SecretStr | None:
        if value is not None and not re.fullmatch(prefix + r"[A-Za-z0-9-]{4,}", value.get_secret_value()):
            raise ValueError(f"must be a token that starts with {prefix}")
        return value

    return AfterValidator(check)


def _scheme_validator(*schemes: str) -> AfterValidator:
    def check(value: str) -> str:
        if not value.startswith(tuple(f"{scheme}:" for scheme in schemes)):
            raise ValueError(f"must start with {' or '.join(f'{scheme}:' for scheme in schemes)}")
        return value

    return AfterValidator(check)


_HTTP_URL = re.compile(r"https?://(\[[\da-fA-F:.]+\]|[^/?#@\s:]+)(:\d+)?(/[^?#\s]*)?")


def _validate_api_url(value: str) -> str:
    if not _HTTP_URL.fullmatch(value):
        raise ValueError("must be an address such as https://slack.com/api/")
    return value


def _validate_site_url(value: str) -> str:
    if value and not _HTTP_URL.fullmatch(value):
        raise ValueError("must be an address such as https://quorate.example.org")
    return value.rstrip("/")


def _validate_database_url(value: str) -> str:
    """Parse the URL as the store will. Errors never quote it, because it may contain a password."""
    try:
        url = make_url(value)
    except Exception:  # noqa: BLE001  SQLAlchemy's error quotes the URL
        raise ValueError("is not a valid database URL") from None
    if url.get_backend_name() == "sqlite" and url.database in (None, "", ":memory:"):
        raise ValueError("must name a file: sqlite:///path")
    if url.get_backend_name() == "sqlite" and not Path(str(url.database)).parent.is_dir():
        raise ValueError("names a file in a folder that does not exist")
    return value


def _validate_host(value: str) -> str:
    """Check that the host is an address of this machine, by binding a socket to any free port on it."""
    try:
        family, kind, protocol, _, address = socket.getaddrinfo(value, 0, type=socket.SOCK_STREAM)[0]
        with socket.socket(family, kind, protocol) as probe:
            probe.bind(address)
    except OSError, UnicodeError:
        raise ValueError("is not an address of this machine") from None
    return value


def _validate_secret(value: SecretStr | None) -> SecretStr | None:
    secret = "" if value is None else value.get_secret_value()
    if any(character.isspace() for character in secret):
        raise ValueError("must not contain spaces or line breaks")
    if value is not None and len(secret) < 16:  # noqa: PLR2004  Slack's secrets have 32 characters
        raise ValueError("is too short: copy the whole secret from Slack")
    return value


def _validate_keys(value: SecretStr | None) -> SecretStr | None:
    if value is not None and min(len(key.strip()) for key in value.get_secret_value().split(",")) < 32:  # noqa: PLR2004
        raise ValueError("is too short: each key needs at least 32 characters")
    return value


_SMTP_SCHEMES = ("smtps", "smtp+starttls", "smtp")
_SMTP_URL_FORMAT = (
    "must be an address such as smtps://name:password@mail.example.org. "
    "In the name and password, write / as %2F, # as %23, ? as %3F, [ as %5B, ] as %5D and % as %25"
)
_SMTP_OAUTH_SETTINGS = ("SMTP_TOKEN_URL", "SMTP_CLIENT_ID", "SMTP_CLIENT_SECRET", "SMTP_SCOPE")
_LOOPBACK_HOSTS = ("localhost", "127.0.0.1", "::1")


def _validate_smtp_url(value: SecretStr | None) -> SecretStr | None:
    """Check the mail server's URL. Errors never quote it, because it may contain a password."""
    if value is None:
        return value
    try:
        parts = urlsplit(value.get_secret_value())
        host, port_ok = parts.hostname, parts.port is None or parts.port > 0
    except ValueError:  # its message can quote the password
        raise ValueError(_SMTP_URL_FORMAT) from None
    if (
        parts.scheme not in _SMTP_SCHEMES
        or not host
        or not port_ok
        or parts.path.strip("/")
        or parts.query
        or parts.fragment
    ):
        raise ValueError(_SMTP_URL_FORMAT)
    if parts.scheme == "smtp" and host not in _LOOPBACK_HOSTS:
        raise ValueError("must start with smtps: or smtp+starttls: (unencrypted smtp: is only for this machine)")
    return value


def _validate_token_url(value: str) -> str:
    """Require TLS unless the URL is on this machine, because the client secret is sent to it."""
    if value and not (
        _HTTP_URL.fullmatch(value) and (value.startswith("https:") or urlsplit(value).hostname in _LOOPBACK_HOSTS)
    ):
        raise ValueError("must be an address such as https://login.microsoftonline.com/TENANT/oauth2/v2.0/token")
    return value


def _validate_sender(value: str) -> str:
    if value and not to_sendable(value):
        raise ValueError("must be one email address, such as minutes@example.org")
    return to_sendable(value)


Database = Annotated[str, _scheme_validator("sqlite", "postgresql"), AfterValidator(_validate_database_url)]
Host = Annotated[str, AfterValidator(_validate_host)]


class Settings(BaseSettings):
    """Immutable settings. Socket Mode needs SLACK_APP_TOKEN, and HTTP needs SLACK_SIGNING_SECRET.

    Both need SLACK_BOT_TOKEN, unless SLACK_CLIENT_ID is set.
    """

    model_config = SettingsConfigDict(frozen=True, env_ignore_empty=True, hide_input_in_errors=True, extra="ignore")

    slack_bot_token: Annotated[SecretStr | None, _token_validator("xoxb-")] = None
    slack_app_token: Annotated[SecretStr | None, _token_validator("xapp-")] = None
    slack_signing_secret: Annotated[SecretStr | None, AfterValidator(_validate_secret)] = None
    slack_client_id: str = ""
    """Lets any workspace install the app from `/slack/install`. Each workspace gets its own bot token."""
    slack_client_secret: Annotated[SecretStr | None, AfterValidator(_validate_secret)] = None
    quorate_key: Annotated[SecretStr | None, AfterValidator(_validate_keys)] = None
    """Comma-separated keys for the stored workspace tokens. The first key encrypts, and any of them can decrypt."""
    slack_api_url: Annotated[str, _scheme_validator("http", "https"), AfterValidator(_validate_api_url)] = (
        "https://slack.com/api/"
    )
    slack_history: bool = True
    """Whether the app may read conversation history to see if a message was posted when Slack's response was lost."""
    database_url: Annotated[Database, Field(repr=False)] = DEFAULT_DATABASE
    quorate_host: Host = "127.0.0.1"
    quorate_port: Annotated[int, Field(ge=0, le=LAST_PORT)] = 3000
    quorate_sweep_seconds: Annotated[int, Field(ge=1, le=60)] = 5
    quorate_url: Annotated[str, AfterValidator(_validate_site_url)] = ""
    """The site's public URL, without a trailing slash, for calendar links. Empty if the site is not public."""
    smtp_url: Annotated[SecretStr | None, AfterValidator(_validate_smtp_url)] = None
    """The mail server for email to people outside Slack. Without it, no email is sent."""
    smtp_token_url: Annotated[str, AfterValidator(_validate_token_url)] = ""
    """The OAuth token endpoint. With it and the next three settings, the mail login is by XOAUTH2."""
    smtp_client_id: str = ""
    smtp_client_secret: SecretStr | None = None
    smtp_scope: str = ""
    mail_from: Annotated[str, AfterValidator(_validate_sender)] = ""
    quorate_log: Literal["text", "json"] = "text"
    quorate_metrics_port: Annotated[int | None, Field(ge=0, le=LAST_PORT)] = None
    """The port for `/metrics`, separate from the port that Slack reaches. Metrics are not served by default."""
    quorate_metrics_host: Host = "127.0.0.1"

    @classmethod
    def settings_customise_sources(
        cls,
        settings_cls: type[BaseSettings],  # noqa: ARG003
        init_settings: PydanticBaseSettingsSource,
        env_settings: PydanticBaseSettingsSource,  # noqa: ARG003
        dotenv_settings: PydanticBaseSettingsSource,  # noqa: ARG003
        file_secret_settings: PydanticBaseSettingsSource,  # noqa: ARG003
    ) -> tuple[PydanticBaseSettingsSource, ...]:
        """Read the environment with `read_environment` instead of pydantic's own sources."""
        return init_settings, InitSettingsSource(cls, read_environment(os.environ, cls.model_fields))

    @property
    def socket_mode(self) -> bool:
        """Whether the app connects by Socket Mode. Otherwise Slack sends it HTTP requests."""
        return self.slack_app_token is not None


def read_settings() -> Settings:
    """Read the settings from the environment. Raises `SettingsError` listing every invalid or missing setting."""
    try:
        settings = Settings()
    except ValidationError as error:
        problems = tuple(_format_problem(problem) for problem in error.errors(include_input=False))
        raise SettingsError(problems + _list_missing_settings(os.environ)) from None
    if missing := _list_missing_settings(os.environ):
        raise SettingsError(missing)
    return settings


def read_database_url(given: str = "", flag: str = "--database") -> str:
    """Return the database URL, for commands that do not need Slack. Raises `SettingsError` if it is invalid.

    `given` is a URL from the command line, which overrides the environment. Errors name it as `flag`.
    No other setting is read, so that a mistake in one can't stop the nightly backup.
    """
    url = given or read_environment(os.environ, ["database_url"]).get("database_url", DEFAULT_DATABASE)
    try:
        return TypeAdapter(Database).validate_python(url)
    except ValidationError as error:
        name = flag if given else "DATABASE_URL"
        raise SettingsError(tuple(f"{name}: {_format_problem(problem)}" for problem in error.errors())) from None


def build_settings(**given: Any) -> Settings:
    """Build settings from the given values, and take the rest from the environment.

    Raises `SettingsError` for an invalid setting, but not for a missing one.
    """
    try:
        return Settings(**given)
    except ValidationError as error:
        raise SettingsError(tuple(_format_problem(problem) for problem in error.errors(include_input=False))) from None


def site_address(typed: str) -> str:
    """Parse the site's public URL for argparse. Raises `ArgumentTypeError` if Slack would not accept it."""
    if not typed.startswith("https://") or not _HTTP_URL.fullmatch(typed):
        raise ArgumentTypeError(f"{typed} is not an HTTPS address such as https://quorate.example.org")
    return typed.rstrip("/")


def port(typed: str) -> int:
    """Parse a port number for argparse, where 0 means any free port. Raises `ArgumentTypeError` if it is invalid."""
    if not typed.isdecimal() or int(typed) > LAST_PORT:
        raise ArgumentTypeError(f"{typed} is not a port: use a number from 0 to {LAST_PORT}")
    return int(typed)


def _list_missing_settings(environ: Mapping[str, str]) -> tuple[str, ...]:
    names = {name.upper() for name in read_environment(environ, Settings.model_fields)}
    problems = []
    if "SLACK_CLIENT_ID" in names:
        needed = ("SLACK_CLIENT_SECRET", "QUORATE_KEY", "QUORATE_URL")
        problems += [f"{name} is missing: SLACK_CLIENT_ID needs it" for name in needed if name not in names]
    elif "SLACK_BOT_TOKEN" not in names:
        problems.append("SLACK_BOT_TOKEN is missing: set it to the app's bot token (xoxb-...)")
    if not names & {"SLACK_APP_TOKEN", "SLACK_SIGNING_SECRET"}:
        problems.append(
            "SLACK_APP_TOKEN (for Socket Mode) or SLACK_SIGNING_SECRET (for HTTP) is missing: set one of them"
        )
    if len(names & {"SMTP_URL", "MAIL_FROM"}) == 1:
        problems.append("SMTP_URL or MAIL_FROM is missing: set both or neither")
    if configured := next((name for name in _SMTP_OAUTH_SETTINGS if name in names), None):
        required = ("SMTP_URL", *_SMTP_OAUTH_SETTINGS)
        problems += [f"{name} is missing: {configured} needs it" for name in required if name not in names]
    return tuple(problems)


def _format_problem(problem: Mapping[str, object]) -> str:
    location = problem.get("loc") or ()
    message = str(problem.get("msg", "")).removeprefix("Value error, ")
    name = "/".join(str(part) for part in location).upper() if isinstance(location, tuple) else ""
    return f"{name}: {message}" if name else message
