"""Generate the JSON Schema for a file of cases, which editors use for completion and validation."""

from typing import Any, get_args

from pydantic.json_schema import GenerateJsonSchema, JsonSchemaValue, models_json_schema
from pydantic_core import core_schema

from bot.terms import schema as of_terms
from bot.terms.cases import form
from bot.terms.schema import DIALECT, as_text, untitled

_NUMBER_OR_TEXT: JsonSchemaValue = {"type": ["string", "integer"]}
_ACTOR: JsonSchemaValue = {
    "anyOf": [
        {"type": "string", "minLength": 1},
        {
            "type": "object",
            "properties": {"role": {"enum": list(form.ROLES)}},
            "required": ["role"],
            "additionalProperties": False,
        },
    ],
    "description": f"A seat, a place in attendance, or {', '.join(form.ROLES)}.",
}
_PATTERNS = {"date": f"^{form.DAY.pattern}$", "date-time": f"^{form.LOCAL.pattern}$"}
"""The patterns for a date, and for a local date and time with no offset."""


class _Schema(GenerateJsonSchema):
    """A schema generator that also describes the values accepted by the custom validators."""

    def function_plain_schema(self, schema: core_schema.PlainValidatorFunctionSchema) -> JsonSchemaValue:
        """Return the schema for a value with a custom validator: an actor or a clause number."""
        validator = schema["function"]["function"]
        is_actor = any(getattr(part, "func", None) is validator for part in get_args(form.Actor))
        return dict(_ACTOR if is_actor else _NUMBER_OR_TEXT)

    def date_schema(self, schema: core_schema.DateSchema) -> JsonSchemaValue:
        """Return the schema for a date, as a pattern."""
        return {"type": "string", "pattern": _PATTERNS[super().date_schema(schema)["format"]]}

    def datetime_schema(self, schema: core_schema.DatetimeSchema) -> JsonSchemaValue:
        """Return the schema for a local date and time, as a pattern."""
        return {"type": "string", "pattern": _PATTERNS[super().datetime_schema(schema)["format"]]}


def schema() -> dict[str, Any]:
    """Build the JSON Schema for a file of cases, with an alternative for each kind of case and each act."""
    kinds = [model for name, model in form.KINDS.items() if name != "act"]
    models = [*kinds, *form.ACT_CASES.values()]
    refs, generated = models_json_schema([(model, "validation") for model in models], schema_generator=_Schema)
    parts = generated["$defs"]
    for name, model in form.ACT_CASES.items():
        part = parts[_get_ref_name(refs[model, "validation"])]
        part["properties"]["act"] = {"const": name}
        if "required" not in parts[_get_ref_name(part["properties"]["with"])]:
            part["required"].remove("with")
    for part in parts.values():
        if part.get("title", "").endswith("Expectation"):
            part["minProperties"] = 1
    acts = [refs[model, "validation"] for model in form.ACT_CASES.values()]
    by_kind: list[dict[str, Any]] = [refs[model, "validation"] for model in kinds]
    root = {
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
    return {"$schema": DIALECT, "title": "Cases", **untitled(root)}


def _get_ref_name(ref: dict[str, str]) -> str:
    return ref["$ref"].rpartition("/")[2]


def schema_text() -> str:
    """Return the JSON Schema for cases as the text of `cases-schema.json`."""
    return as_text(schema())


def either_text(*, cases: bool) -> str:
    """Return the text of the JSON Schema for cases if `cases` is set, or else of the one for terms."""
    return schema_text() if cases else of_terms.schema_text()
