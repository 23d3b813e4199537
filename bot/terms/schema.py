"""Prints the form of terms of reference as a JSON Schema, so that an editor completes and checks while one types."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from pydantic.json_schema import GenerateJsonSchema, JsonSchemaValue
from pydantic_core import core_schema

from bot.rules.schema import basics
from bot.rules.schema.form import TermsForm
from bot.terms.bank_holidays import known_names
from bot.terms.schema_rules import together

DIALECT = "https://json-schema.org/draft/2020-12/schema"

_BLANK: JsonSchemaValue = {
    "type": "object",
    "description": "A blank of the terms: the value comes from the body when it adopts them.",
    "properties": {"blank": {"type": "string", "pattern": f"^{basics.ID}$"}},
    "required": ["blank"],
    "additionalProperties": False,
}
_HAND_WRITTEN: Mapping[str, JsonSchemaValue] = {
    "IdOrBlank": {"anyOf": [{"type": "string", "pattern": f"^{basics.ID}$"}, _BLANK]},
    "VotesOrBlank": {"anyOf": [{"type": "boolean"}, _BLANK]},
    "CountedSets": {"anyOf": [{"type": "string"}, {"type": "array", "items": {"type": "string"}}]},
    "Threshold": {
        "anyOf": [
            {"type": "integer", "minimum": 0, "maximum": basics.MAX_NUMBER},
            {"type": "string", "pattern": f"^(?:{basics.TABLE}|{basics.SHARE.pattern})$"},
            _BLANK,
        ]
    },
}
"""What the form checks by hand, by the name under which it stands in the basics."""


class _Schema(GenerateJsonSchema):
    """Says of the hand-written checks what they let pass."""

    def function_plain_schema(self, schema: core_schema.PlainValidatorFunctionSchema) -> JsonSchemaValue:
        """A value that is checked by a function of ours alone."""
        function = schema["function"]["function"]
        for name, said in _HAND_WRITTEN.items():
            if any(getattr(one, "func", None) is function for one in getattr(basics, name).__metadata__):
                return dict(said)
        return super().function_plain_schema(schema)


def schema() -> dict[str, Any]:
    """The schema of terms of reference."""
    made = TermsForm.model_json_schema(by_alias=True, mode="validation", schema_generator=_Schema)
    parts = made["$defs"]
    for part in parts.values():
        if "clause" in part.get("properties", {}):
            _clause(part["properties"]["clause"])
    made["properties"]["holidays"] = {"type": "string", "anyOf": _holidays()}
    together(parts, made["properties"])
    return {"$schema": DIALECT, "title": "Terms of reference", **untitled(made)}


def _holidays() -> list[JsonSchemaValue]:
    """A country by its name or code, with or without a region: "Germany", "DE", "Germany, Bayern", "DE-BY"."""
    return [{"enum": list(known_names())}, {"pattern": "^[A-Z]{2}(-[A-Za-z0-9]+)?$"}, {"pattern": "^[^,]+, [^,]+$"}]


def untitled(part: Any) -> Any:
    """A part of the schema without the titles that only repeat its keys."""
    if isinstance(part, dict):
        return {key: untitled(one) for key, one in part.items() if key != "title" or not isinstance(one, str)}
    return [untitled(one) for one in part] if isinstance(part, list) else part


def _clause(slot: dict[str, Any]) -> None:
    """A clause that is a plain number may stand without quotes."""
    slot["type"] = ["string", "integer"]


def schema_text() -> str:
    """The schema as it stands in the file beside the shipped terms."""
    return as_text(schema())


def as_text(made: dict[str, Any]) -> str:
    """A schema as it is printed and saved."""
    return json.dumps(made, indent=1, ensure_ascii=False, sort_keys=True) + "\n"
