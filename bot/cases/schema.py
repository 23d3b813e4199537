"""Prints the form of a file of cases as a JSON Schema, so that an editor completes and checks while one types."""

from __future__ import annotations

from typing import Any, get_args

from pydantic.json_schema import GenerateJsonSchema, JsonSchemaValue, models_json_schema
from pydantic_core import core_schema

from bot.cases import act_form, form
from bot.terms import schema as of_terms
from bot.terms.schema import DIALECT, as_text, untitled

_NUMBER_OR_TEXT: JsonSchemaValue = {"type": ["string", "integer"]}
_ACTOR: JsonSchemaValue = {
    "anyOf": [
        {"type": "string", "minLength": 1},
        {
            "type": "object",
            "properties": {"role": {"enum": list(act_form.ROLES)}},
            "required": ["role"],
            "additionalProperties": False,
        },
    ],
    "description": f"A seat, a place in attendance, or {', '.join(act_form.ROLES)}.",
}
_WRITTEN = {"date": f"^{form.DAY.pattern}$", "date-time": f"^{form.LOCAL.pattern}$"}
"""How a day and a moment are written: a moment without an offset, by the body's clock."""


class _Schema(GenerateJsonSchema):
    """Says of the hand-written checks what they let pass."""

    def function_plain_schema(self, schema: core_schema.PlainValidatorFunctionSchema) -> JsonSchemaValue:
        """A value that is checked by a function of ours alone: who acts, or the number of a clause."""
        ours = schema["function"]["function"]
        who = any(getattr(one, "func", None) is ours for one in get_args(act_form.Actor))
        return dict(_ACTOR if who else _NUMBER_OR_TEXT)

    def date_schema(self, schema: core_schema.DateSchema) -> JsonSchemaValue:
        """A day."""
        return {"type": "string", "pattern": _WRITTEN[super().date_schema(schema)["format"]]}

    def datetime_schema(self, schema: core_schema.DatetimeSchema) -> JsonSchemaValue:
        """A moment."""
        return {"type": "string", "pattern": _WRITTEN[super().datetime_schema(schema)["format"]]}


def schema() -> dict[str, Any]:
    """The schema of a file of cases: each case is of one kind, and an act has the facts that it needs."""
    kinds = [one for name, one in act_form.KINDS.items() if name != "act"]
    asked = [*kinds, *act_form.ACT_CASES.values()]
    refs, made = models_json_schema([(one, "validation") for one in asked], schema_generator=_Schema)
    parts = made["$defs"]
    for name, one in act_form.ACT_CASES.items():
        part = parts[_name(refs[one, "validation"])]
        part["properties"]["act"] = {"const": name}
        if "required" not in parts[_name(part["properties"]["with"])]:
            part["required"].remove("with")
    for part in parts.values():
        if part.get("title", "").endswith("Expectation"):
            part["minProperties"] = 1
    acts = [refs[one, "validation"] for one in act_form.ACT_CASES.values()]
    by_kind: list[dict[str, Any]] = [refs[one, "validation"] for one in kinds]
    whole = {
        "type": "object",
        "properties": {
            "terms": {"type": "string", "description": "Shipped terms by name, or a file beside this one."},
            "fill": {"type": "object", "description": "Values for the blanks of the terms, by name."},
            "cases": {"type": "array", "minItems": 1, "items": {"oneOf": [*by_kind, *acts]}},
        },
        "required": ["terms", "cases"],
        "additionalProperties": False,
        "$defs": parts,
    }
    return {"$schema": DIALECT, "title": "Cases", **untitled(whole)}


def _name(ref: dict[str, str]) -> str:
    return ref["$ref"].rpartition("/")[2]


def schema_text() -> str:
    """The schema as it stands in the file beside that of terms."""
    return as_text(schema())


def either_text(*, cases: bool) -> str:
    """The schema of a file of cases, or that of terms."""
    return schema_text() if cases else of_terms.schema_text()
