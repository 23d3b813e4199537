"""A small JSON Schema validator: the keywords that our schema uses, and an error for any other."""

import re

IGNORED = {"$schema", "$defs", "title", "description", "default"}
TYPES = {"object": dict, "array": list, "string": str, "boolean": bool, "null": type(None)}


def fits(value, schema, root, path="") -> list[str]:
    """Validate a value against a schema and return the errors. An empty list means that it is valid."""
    errors = []
    for keyword, spec in schema.items():
        if keyword not in IGNORED:
            errors += _KEYWORDS[keyword](value, spec, schema, root, path)
    return errors


def _check_ref(value, spec, _schema, root, path):
    return fits(value, root["$defs"][spec.removeprefix("#/$defs/")], root, path)


def _check_type(value, spec, _schema, _root, path):
    kinds = spec if isinstance(spec, list) else [spec]
    return [] if any(_is_type(value, kind) for kind in kinds) else [f"{path}: is no {spec}"]


def _is_type(value, kind):
    if kind == "integer":
        return isinstance(value, int) and not isinstance(value, bool)
    return isinstance(value, TYPES[kind])


def _check_properties(value, spec, _schema, root, path):
    if not isinstance(value, dict):
        return []
    return [
        error for key, child in spec.items() if key in value for error in fits(value[key], child, root, f"{path}.{key}")
    ]


def _check_additional(value, spec, schema, root, path):
    if not isinstance(value, dict):
        return []
    extra = [key for key in value if key not in schema.get("properties", {})]
    if spec is False:
        return [f"{path}.{key}: is not known" for key in extra]
    return [] if spec is True else [error for key in extra for error in fits(value[key], spec, root, f"{path}.{key}")]


def _check_required(value, spec, _schema, _root, path):
    return [f"{path}.{key}: is missing" for key in spec if isinstance(value, dict) and key not in value]


def _check_items(value, spec, _schema, root, path):
    if not isinstance(value, list):
        return []
    return [error for index, item in enumerate(value) for error in fits(item, spec, root, f"{path}.{index}")]


def _check_any_of(value, spec, _schema, root, path):
    return (
        []
        if any(not fits(value, option, root, path) for option in spec)
        else [f"{path}: is none of those that may stand"]
    )


def _check_one_of(value, spec, _schema, root, path):
    return [] if sum(not fits(value, option, root, path) for option in spec) == 1 else [f"{path}: must be exactly one"]


def _check_dependent(value, spec, _schema, root, path):
    return [
        error
        for key, child in spec.items()
        if isinstance(value, dict) and key in value
        for error in fits(value, child, root, path)
    ]


def _check_names(value, spec, _schema, root, path):
    return [
        error for key in (value if isinstance(value, dict) else ()) for error in fits(key, spec, root, f"{path}.{key}")
    ]


def _make_check(holds):
    return lambda value, spec, _schema, _root, path: (
        [] if holds(value, spec) else [f"{path}: {value!r} against {spec!r}"]
    )


def _make_typed_check(kind, holds):
    return _make_check(lambda value, spec: not isinstance(value, kind) or isinstance(value, bool) or holds(value, spec))


_KEYWORDS = {
    "$ref": _check_ref, "type": _check_type, "properties": _check_properties, "additionalProperties": _check_additional, "required": _check_required,
    "items": _check_items, "anyOf": _check_any_of, "oneOf": _check_one_of, "dependentSchemas": _check_dependent, "propertyNames": _check_names,
    "enum": _make_check(lambda value, spec: value in spec),
    "const": _make_check(lambda value, spec: value == spec),
    "pattern": _make_typed_check(str, lambda value, spec: re.search(spec, value) is not None),
    "minLength": _make_typed_check(str, lambda value, spec: len(value) >= spec),
    "maxLength": _make_typed_check(str, lambda value, spec: len(value) <= spec),
    "minimum": _make_typed_check(int, lambda value, spec: value >= spec),
    "maximum": _make_typed_check(int, lambda value, spec: value <= spec),
    "minItems": _make_typed_check(list, lambda value, spec: len(value) >= spec),
    "uniqueItems": _make_typed_check(list, lambda value, spec: not spec or len({str(child) for child in value}) == len(value)),
    "minProperties": _make_typed_check(dict, lambda value, spec: len(value) >= spec),
    "maxItems": _make_typed_check(list, lambda value, spec: len(value) <= spec),
    "patternProperties": lambda value, spec, _schema, root, path: [
        error for key, inner in (value.items() if isinstance(value, dict) else ()) for pattern, child in spec.items()
        if re.search(pattern, key) for error in fits(inner, child, root, f"{path}.{key}")
    ],
}  # fmt: skip
