"""The question "Who must not read this?", for any form that makes business confidential."""

from collections.abc import Mapping

from bot.services.participants.kept_out import KEPT_FROM, KeptOutChoices
from bot.text import Words, one_line, own
from bot.views.components import form
from bot.views.components.blocks import Block, context

_MAX_CHECKBOXES = 10


def ask_who_is_kept_out(
    choices: KeptOutChoices, words: Words, values: Mapping[str, str] | None = None, *, action: str = ""
) -> list[Block]:
    """Render the question, unless there is no one to offer. `values` are a form's answers so far."""
    notes = [*_name_fixed(choices, words), *_explain_signatory(choices, words)]
    if not choices.names:
        return notes
    field = form.question(KEPT_FROM, "kept-from", words, optional=True, action=action)
    entered = values[KEPT_FROM].split(",") if values and KEPT_FROM in values else choices.chosen
    people = [(person, one_line(name)) for person, name in choices.names.items()]
    if len(people) > _MAX_CHECKBOXES:
        return [form.several(field, people, entered=entered), *notes]
    return [form.ticked(field, [(person, name, "") for person, name in people], entered=entered), *notes]


def _name_fixed(choices: KeptOutChoices, words: Words) -> list[Block]:
    if not choices.fixed:
        return []
    who = words.listing([own(name) for name in choices.fixed])
    return [context(words.say("kept-from.fixed", who=who)) | {"block_id": "kept-out"}]


def _explain_signatory(choices: KeptOutChoices, words: Words) -> list[Block]:
    if not choices.only_signatory:
        return []
    return [context(words.say("kept-from.signatory", who=own(choices.only_signatory))) | {"block_id": "only-signatory"}]
