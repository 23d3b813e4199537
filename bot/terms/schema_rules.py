"""What the schema says besides the form: of slots that go together, as far as a JSON Schema can."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

from bot.rules.facts.comparing import Op
from bot.rules.facts.record import Channel
from bot.rules.facts.sets import HEADS, VOTES
from bot.rules.schema.duty_slots import NAMED_DUTIES

Part = dict[str, Any]

OPS = tuple(op.value for op in Op)
_ALONE = ("all", "any", "not")
_LEFT_OUT: Part = {"type": "null"}
_QUOTED: Part = {
    "anyOf": [
        {"required": ["clause"], "properties": {"clause": {"minLength": 1}}},
        {"required": ["reading"], "properties": {"reading": {"minLength": 1}}},
    ]
}
"""A rule names its clause, or the reading on which it stands."""
_TIE: Part = {
    "anyOf": [
        {"properties": {"casting_vote": {"const": True}, "otherwise": {"const": "lost"}}},
        {"properties": {"casting_vote": {"const": False}, "only_vote": {"const": False}}},
    ]
}
_NOTICE: Part = {
    "anyOf": [
        {"properties": dict.fromkeys({"clear_days", "days", "working_days"} - {kept}, _LEFT_OUT)}
        for kept in ("clear_days", "days", "working_days")
    ]
}
"""A notice is counted in one way."""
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


def together(parts: dict[str, Part], whole: Part) -> None:
    """Enter in the schema of each part what its slots ask of each other."""
    parts["ConditionForm"] |= _condition()
    for name in ("RuleForm", "FallbackForm"):
        parts[name] |= _QUOTED
    parts["QuorumForm"] |= _QUORUM
    parts["DiscussionForm"] |= _DISCUSSION
    parts["SignatureForm"] |= _VETO
    parts["TieForm"] |= _TIE
    parts["DutyForm"] |= _DUTY
    parts["MeetingKind"] |= _NOTICE
    parts["NoticeForm"] |= _NOTICE
    parts["NotAgainForm"] |= {"oneOf": [{"required": ["months"]}, {"required": ["days"]}]}
    _of(parts["ConditionForm"], (*HEADS, *VOTES))
    _heads_of_a_quorum(parts)
    whole["channels"]["properties"] = {channel.value: _channel(channel) for channel in Channel}


def _condition() -> Part:
    """One of four ways; a comparison says one threshold, and of what a share is taken."""
    text, other = {"type": ["string", "null"]}, {"type": ["integer", "object", "null"]}
    share = {"required": ["of"], "properties": dict.fromkeys(OPS, text)}
    number = {"properties": {"of": _LEFT_OUT} | dict.fromkeys(OPS, other)}
    alone = {"properties": dict.fromkeys((*OPS, "who", "of", "of_who"), _LEFT_OUT)}
    return {
        "oneOf": [{"required": [way]} for way in (*_ALONE, "count")],
        "anyOf": [{"properties": {word: {"const": 0}}} for word in ("plus", "minus")],
        "dependentSchemas": {
            "count": {"oneOf": [{"required": [op]} for op in OPS], "anyOf": [share, number]},
            **dict.fromkeys(_ALONE, alone),
        },
    }


def _of(condition: Part, sets: Sequence[str]) -> None:
    """What can be counted here."""
    for name in ("count", "of"):
        slot = condition["properties"][name]
        kept = {key: value for key, value in slot.items() if key in {"default", "description", "title"}}
        several = {"type": "array", "items": {"enum": list(sets)}, "minItems": 2, "uniqueItems": True}
        condition["properties"][name] = {**kept, "anyOf": [{"enum": list(sets)}, several]}


def _heads_of_a_quorum(parts: dict[str, Part]) -> None:
    """A quorum counts heads, and no votes."""
    for name in ("ConditionForm", "RuleForm"):
        parts[f"Heads{name}"] = _counting_heads(parts[name])
    _of(parts["HeadsConditionForm"], HEADS)
    for name in ("to_meet", "to_decide"):
        slots = parts["QuorumForm"]["properties"]
        slots[name] = _counting_heads(slots[name])
    slots = parts["FallbackForm"]["properties"]
    slots["rule"] = _counting_heads(slots["rule"])


def _counting_heads(part: Part) -> Part:
    """The same part, made of those that count heads."""
    text = json.dumps(part)
    for name in ("ConditionForm", "RuleForm"):
        text = text.replace(f"#/$defs/{name}", f"#/$defs/Heads{name}")
    counting: Part = json.loads(text)
    return counting


def _channel(channel: Channel) -> Part:
    """Where decisions are allowed, somebody opens them; whoever opens an urgent one decides it alone."""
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
