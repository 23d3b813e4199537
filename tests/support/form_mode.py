"""Build commands in the mode that the forms use, and answer the questions that follow."""

from typing import Any

from bot.services.checks.fields import FieldErrors
from bot.services.console.starting import list_expected
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.presiding import has_equal_chairs, rank_chairs
from bot.services.results.earlier_matters import DIFFERENT, FIELD_PREFIX, REPLACES, SAME


def build_command(command_class: Any, /, *, can_ask: bool = True, **fields: Any) -> Any:
    """Build a command, with `can_ask` if it has that field. False is for a command with no form to ask in."""
    if "can_ask" in getattr(command_class, "__dataclass_fields__", ()):
        fields["can_ask"] = can_ask
    return command_class(**fields)


def choose_answers(response: Any, meaning: str) -> dict[str, str]:
    """Answer a response's questions about earlier business, choosing only what the form offers.

    `meaning` says that the new business is a `DIFFERENT` matter, adds to the `SAME` one, or `REPLACES` its decision.
    """
    assert meaning in (DIFFERENT, SAME, REPLACES), meaning
    answers = {}
    for field, question in response.errors.items() if isinstance(response, FieldErrors) else ():
        name, facts = field.removeprefix(FIELD_PREFIX), question.facts
        if question.code == "same-matter-unanswered":
            can_replace = "carried" in facts or "vote" in facts
            answers[name] = SAME if meaning == REPLACES and not can_replace else meaning
        elif question.code == "replaced-unanswered" and meaning == REPLACES:
            (answers[name],) = facts["ids"]
        elif question.code == "replaced-unanswered":
            answers[name] = DIFFERENT
    return answers


def choose_chair(tx: Any, meeting: str, present: tuple[str, ...]) -> str:
    """If the form that starts a meeting asks which of its alternate Chairs chaired it, return the first."""
    facts = load_meeting(tx, meeting, lock=False)
    lines = (line for line in list_expected(tx, facts, tx.act.person) if line.key in present)
    keys = {(line.seat, line.person): line.key for line in lines}
    return keys[rank_chairs(facts, keys)[0]] if has_equal_chairs(facts, keys) else ""
