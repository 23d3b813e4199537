"""Searches a whole database for text, without using the code that erases it."""

import json
from contextlib import suppress
from pathlib import Path

from sqlalchemy import make_url, select

from bot.documents.model.kept import said_in, unpacked
from storage.facts.base import METADATA


def _readable(value):
    """Return a cell as text, with packed documents and JSON opened."""
    text = bytes(value).decode(errors="replace") if isinstance(value, bytes | memoryview) else str(value)
    with suppress(ValueError):
        return said_in(unpacked(text))
    with suppress(ValueError):
        data = json.loads(text)
        if isinstance(data, dict):
            text = json.dumps(data, ensure_ascii=False).replace("\\n", "\n")
            return text + (said_in(unpacked(data["tree"])) if "natures" in data else "")
    return text


async def read_columns(store, team):
    """Return all the text of each `table.column` in one workspace, in lower case."""
    columns = {}
    for table in (table for table in METADATA.sorted_tables if "team" in table.c):
        statement = select(table).where(table.c.team == team)
        rows = await store._read(lambda link, statement=statement: link.run(statement, {}).fetchall())
        for column, values in zip(table.c, zip(*rows, strict=True), strict=False):
            columns[f"{table.name}.{column.name}"] = "\0".join(map(_readable, set(values))).lower()
    return columns


async def find_traces(store, team, url, *texts):
    """Return the columns, and the SQLite files, that contain any of these texts."""
    places = await read_columns(store, team)
    if url.startswith("sqlite"):
        file = Path(make_url(url).database)
        # Closing a file drops this process's locks on it, which is harmless while no other process has it open.
        files = (path for path in (file, Path(f"{file}-wal")) if path.exists())
        places |= {path.name: path.read_bytes().decode(errors="ignore").lower() for path in files}
    return sorted(name for name, content in places.items() if any(text.lower() in content for text in texts))
