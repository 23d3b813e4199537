"""Generate the JSON Schema for terms of reference, which editors use for completion and validation."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from pydantic.json_schema import GenerateJsonSchema, JsonSchemaValue
from pydantic_core import core_schema

from bot.rules.facts.conditions import HEADS, VOTES, Op
from bot.rules.facts.record import Channel
from bot.rules.schema import basics
from bot.rules.schema.calendar import NAMED_DUTIES, RHYTHM_WAYS
from bot.rules.schema.form import TermsForm
from bot.terms.countries import known_names

Part = dict[str, Any]

OPS = tuple(op.value for op in Op)
_COMBINATORS = ("all", "any", "not")
_LEFT_OUT: Part = {"type": "null"}
_QUOTED: Part = {
    "anyOf": [
        {"required": ["clause"], "properties": {"clause": {"minLength": 1}}},
        {"required": ["reading"], "properties": {"reading": {"minLength": 1}}},
    ]
}
"""A rule must name its clause or its reading."""
_TIE: Part = {
    "anyOf": [
        {"properties": {"casting_vote": {"const": True}, "otherwise": {"const": "lost"}}},
        {"properties": {"casting_vote": {"const": False}, "only_vote": {"const": False}}},
    ]
}
_NOTICE: Part = {
    "anyOf": [
        {"properties": dict.fromkeys({"clear_days", "days", "working_days"} - {unit}, _LEFT_OUT)}
        for unit in ("clear_days", "days", "working_days")
    ]
}
"""Notice can be counted in only one way."""
_DISCUSSION: Part = {"oneOf": [{"required": ["for_days"]}, {"required": ["for_hours"]}]}
_VETO: Part = {"dependentSchemas": {"within_days": {"required": ["veto"], "properties": {"veto": {"const": True}}}}}
_QUORUM: Part = {
    "oneOf": [{"anyOf": [{"required": ["to_meet"]}, {"required": ["to_decide"]}]}, {"required": ["none"]}],
}
_DUTY: Part = {
    "anyOf": [
        {"properties": {"name": {"enum": list(NAMED_DUTIES)}}},
        {"required": ["title"], "properties": {"title": {"minLength": 1}}},
    ]
}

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
"""The schemas of the types that have custom validators, by their names in `basics`."""


def together(parts: dict[str, Part], whole: Part) -> None:
    """Add the constraints between keys to the schema's definitions (`parts`) and top-level properties (`whole`)."""
    parts["ConditionForm"] |= _constrain_condition()
    for name in ("RuleForm", "FallbackForm"):
        parts[name] |= _QUOTED
    parts["QuorumForm"] |= _QUORUM
    parts["DiscussionForm"] |= _DISCUSSION
    parts["SignatureForm"] |= _VETO
    parts["TieForm"] |= _TIE
    parts["DutyForm"] |= _DUTY
    parts["MeetingKind"] |= _NOTICE
    parts["NoticeForm"] |= _NOTICE
    parts["RhythmForm"] |= {"oneOf": [{"required": [way]} for way in RHYTHM_WAYS]}
    parts["CostForm"] |= {"oneOf": [{"required": ["over"]}, {"required": ["at_least"]}]}
    parts["NotAgainForm"] |= {"oneOf": [{"required": ["months"]}, {"required": ["days"]}]}
    _restrict_sets(parts["ConditionForm"], (*HEADS, *VOTES))
    _restrict_quorums(parts)
    whole["channels"]["properties"] = {channel.value: _constrain_channel(channel) for channel in Channel}


def _constrain_condition() -> Part:
    """Return the constraints on a condition: one of four forms, one threshold, and a base for any share."""
    text, non_text = {"type": ["string", "null"]}, {"type": ["integer", "object", "null"]}
    share = {"required": ["of"], "properties": dict.fromkeys(OPS, text)}
    number = {"properties": {"of": _LEFT_OUT} | dict.fromkeys(OPS, non_text)}
    alone = {"properties": dict.fromkeys((*OPS, "who", "of", "of_who"), _LEFT_OUT)}
    return {
        "oneOf": [{"required": [way]} for way in (*_COMBINATORS, "count")],
        "anyOf": [{"properties": {word: {"const": 0}}} for word in ("plus", "minus")],
        "dependentSchemas": {
            "count": {"oneOf": [{"required": [op]} for op in OPS], "anyOf": [share, number]},
            **dict.fromkeys(_COMBINATORS, alone),
        },
    }


def _restrict_sets(condition: Part, sets: Sequence[str]) -> None:
    """Restrict a condition's `count` and `of` to these sets."""
    for name in ("count", "of"):
        slot = condition["properties"][name]
        annotations = {key: value for key, value in slot.items() if key in {"default", "description", "title"}}
        several = {"type": "array", "items": {"enum": list(sets)}, "minItems": 2, "uniqueItems": True}
        condition["properties"][name] = {**annotations, "anyOf": [{"enum": list(sets)}, several]}


def _restrict_quorums(parts: dict[str, Part]) -> None:
    """Restrict quorum rules to counting heads, or the votes cast."""
    for name in ("ConditionForm", "RuleForm"):
        parts[f"Heads{name}"] = _copy_for_heads(parts[name])
    _restrict_sets(parts["HeadsConditionForm"], HEADS)
    parts["HeadsConditionForm"]["properties"]["count"]["anyOf"][0]["enum"].append("votes_cast")
    for name in ("to_meet", "to_decide"):
        slots = parts["QuorumForm"]["properties"]
        slots[name] = _copy_for_heads(slots[name])
    slots = parts["FallbackForm"]["properties"]
    slots["rule"] = _copy_for_heads(slots["rule"])


def _copy_for_heads(part: Part) -> Part:
    """Return a copy of a schema part that refers to the definitions that count only heads."""
    text = json.dumps(part)
    for name in ("ConditionForm", "RuleForm"):
        text = text.replace(f"#/$defs/{name}", f"#/$defs/Heads{name}")
    counting: Part = json.loads(text)
    return counting


def _constrain_channel(channel: Channel) -> Part:
    """Return a channel's schema. An allowed channel needs `opened_by`, and only the urgent one is decided alone."""
    alone = channel is Channel.URGENT
    allowed: Part = {
        "required": ["opened_by", "alone"] if alone else ["opened_by"],
        "properties": {"opened_by": {"minItems": 1}, "alone": {"const": alone}},
    }
    remote = () if channel is Channel.REMOTE else ("stopped", "discussion", "amended")
    return {
        "$ref": "#/$defs/ChannelForm",
        "properties": dict.fromkeys((*remote, "seconded") if alone else remote, _LEFT_OUT),
        "anyOf": [{"properties": {"allowed": {"const": False}}}, allowed],
    }


class _Schema(GenerateJsonSchema):
    """A schema generator that also describes the values accepted by the custom validators."""

    def function_plain_schema(self, schema: core_schema.PlainValidatorFunctionSchema) -> JsonSchemaValue:
        """Return the schema for a value with a custom validator."""
        function = schema["function"]["function"]
        for name, definition in _HAND_WRITTEN.items():
            if any(getattr(validator, "func", None) is function for validator in getattr(basics, name).__metadata__):
                return dict(definition)
        return super().function_plain_schema(schema)


def schema() -> dict[str, Any]:
    """Build the JSON Schema for terms of reference."""
    root = TermsForm.model_json_schema(by_alias=True, mode="validation", schema_generator=_Schema)
    parts = root["$defs"]
    for part in parts.values():
        if "clause" in part.get("properties", {}):
            _allow_integer(part["properties"]["clause"])
    root["properties"]["holidays"] = {"type": "string", "anyOf": _build_holiday_schemas()}
    together(parts, root["properties"])
    return {"$schema": DIALECT, "title": "Terms of reference", **untitled(root)}


def _build_holiday_schemas() -> list[JsonSchemaValue]:
    """Return the schemas for a country's name or code, with an optional region: "DE", "Germany, Bayern", "DE-BY"."""
    return [{"enum": list(known_names())}, {"pattern": "^[A-Z]{2}(-[A-Za-z0-9]+)?$"}, {"pattern": "^[^,]+, [^,]+$"}]


def untitled(part: Any) -> Any:
    """Return a copy of a schema without its `title` annotations, which only repeat the keys."""
    if isinstance(part, dict):
        return {key: untitled(child) for key, child in part.items() if key != "title" or not isinstance(child, str)}
    return [untitled(child) for child in part] if isinstance(part, list) else part


def _allow_integer(slot: dict[str, Any]) -> None:
    """Allow a clause number to be written as an unquoted integer."""
    slot["type"] = ["string", "integer"]


def schema_text() -> str:
    """Return the JSON Schema for terms as the text of `schema.json`."""
    return as_text(schema())


def as_text(made: dict[str, Any]) -> str:
    """Serialise a schema as indented JSON with sorted keys."""
    return json.dumps(made, indent=1, ensure_ascii=False, sort_keys=True) + "\n"
