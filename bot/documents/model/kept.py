"""Serialises an issued document's tree as text, from which the same file can be generated again."""

import base64
import json
import zlib
from dataclasses import fields, is_dataclass, replace
from datetime import UTC, date, datetime
from typing import Any

from bot.documents.model.paper import Bullets, Heading, Paper, Para, Run, Table
from bot.documents.model.sheets import Book, Chart, Column, Note, Sheet

_KINDS = {cls.__name__: cls for cls in (Paper, Heading, Para, Bullets, Table, Run, Book, Sheet, Column, Chart, Note)}
_FIXED_TIME = datetime(1, 1, 1, tzinfo=UTC)
_KIND, _MOMENT, _DAY = "is", "at", "on"


def packed(document: Paper | Book) -> str:
    """Serialise a document as compressed JSON in base64."""
    written = json.dumps(_to_json(document), ensure_ascii=False, separators=(",", ":"))
    return base64.b64encode(zlib.compress(written.encode("utf-8", "surrogatepass"), 9)).decode()


def unpacked(kept: str) -> Paper | Book:
    """Restore a document from the output of `packed`. Raises ValueError if the text is not a packed document."""
    try:
        document = _from_json(json.loads(zlib.decompress(base64.b64decode(kept)).decode("utf-8", "surrogatepass")))
    except (zlib.error, KeyError, TypeError) as error:
        raise ValueError("no document was packed here") from error
    if not isinstance(document, Paper | Book):
        raise ValueError("no document was packed here")  # noqa: TRY004  # the stored data is wrong, not the argument's type
    return document


def alike(one: Paper | Book, other: Paper | Book) -> bool:
    """Return whether two documents are equal apart from their time and the small print that states it."""
    return _strip_time(one) == _strip_time(other)


def said_in(document: Any) -> str:
    """Return all the text in a document tree. The runs of a paragraph are joined without a separator."""
    if isinstance(document, Run):
        return document.words
    if isinstance(document, str):
        return document
    if is_dataclass(document):
        names = (field.name for field in fields(document) if field.name not in ("codes", "currency", "sign"))
        return "\n".join(said_in(getattr(document, name)) for name in names)
    if isinstance(document, tuple):
        return ("" if any(isinstance(child, Run) for child in document) else "\n").join(map(said_in, document))
    return ""


def _strip_time(document: Paper | Book) -> Paper | Book:
    if isinstance(document, Book):
        return replace(document, at=_FIXED_TIME)
    parts = tuple(part for part in document.parts if not (isinstance(part, Para) and part.look == "quiet"))
    return replace(document, at=_FIXED_TIME, parts=parts)


def _to_json(value: Any) -> Any:
    """Convert a tree to JSON values. Fields with default values are omitted, as most runs are plain."""
    if is_dataclass(value):
        values = {field.name: (getattr(value, field.name), field.default) for field in fields(value)}
        return {_KIND: type(value).__name__} | {
            name: _to_json(actual) for name, (actual, default) in values.items() if actual != default
        }
    if isinstance(value, tuple):
        return [_to_json(child) for child in value]
    if isinstance(value, datetime):
        return {_MOMENT: value.isoformat()}
    return {_DAY: value.isoformat()} if isinstance(value, date) else value


def _from_json(value: Any) -> Any:
    if isinstance(value, list):
        return tuple(_from_json(item) for item in value)
    if not isinstance(value, dict):
        return value
    if _KIND in value:
        return _KINDS[value[_KIND]](**{name: _from_json(child) for name, child in value.items() if name != _KIND})
    return datetime.fromisoformat(value[_MOMENT]) if _MOMENT in value else date.fromisoformat(value[_DAY])
