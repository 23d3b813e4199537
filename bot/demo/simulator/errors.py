"""The simulator's exceptions: Slack API errors for the bot, and readable errors for simulated users."""

from typing import Any

Json = dict[str, Any]


class SlackError(Exception):
    """A Web API error with Slack's error code. `extra` is merged into the response beside `ok: false`."""

    def __init__(self, code: str, *, status: int = 200, headers: dict[str, str] | None = None, **extra: Any) -> None:
        super().__init__(code)
        self.code = code
        self.status = status
        self.headers = headers or {}
        self.extra = extra

    def as_json(self) -> Json:
        return {"ok": False, "error": self.code, **self.extra}


def invalid_arguments(*messages: str) -> SlackError:
    """Return an `invalid_arguments` error that lists the given messages."""
    return SlackError("invalid_arguments", response_metadata={"messages": [f"[ERROR] {text}" for text in messages]})


class SimulatedUserError(Exception):
    """A simulated user tried something that is not possible. Has an error code and a readable message."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(f"{code}: {message}")
        self.code = code
        self.message = message
