"""A rendered screen, and the screens that the view tests have sample data for."""

from dataclasses import dataclass

from tests.support.views import every
from tests.support.views.bodies import approvals, earlier_previews, rule_pages
from tests.support.views.bodies import bodies as bodies_helpers
from tests.support.views.meetings import around_meetings as around_meetings_helpers
from tests.support.views.meetings import meetings as meetings_helpers

TITLE = "Clinic"
"""Stands for everything that people wrote in the samples."""
SOURCES = (every, rule_pages, bodies_helpers, meetings_helpers, around_meetings_helpers, earlier_previews, approvals)


@dataclass(frozen=True, kw_only=True)
class Screen:
    kind: str
    """An outbox message's kind, a modal's callback ID, "home", or the command that was answered."""
    note: str
    surface: str
    """One of message, answer (to a command), modal and home."""
    blocks: list[dict]
    text: str = ""
    title: str = ""
    submit: str = ""

    @property
    def name(self) -> str:
        return f"{self.kind} ({self.note})" if self.note else self.kind


def from_view(view: dict, note: str) -> Screen:
    labels = (view.get(key) or "" for key in ("title", "submit"))  # The simulator reports them as plain strings.
    title, submit = (label if isinstance(label, str) else label["text"] for label in labels)
    kind = view.get("callback_id") or view["type"]
    return Screen(kind=kind, note=note, surface=view["type"], blocks=view["blocks"], title=title, submit=submit)


def list_samples() -> list[Screen]:
    screens = []
    for source in SOURCES:
        for name, message in source.messages(TITLE):
            kind, _, note = name.partition(" (")
            screens.append(
                Screen(kind=kind, note=note.rstrip(")"), surface="message", blocks=message.blocks, text=message.text)
            )
        screens += [from_view(view, name) for name, view in source.views(TITLE)]
    return screens
