"""Regenerate the expected text of the documents. Review the diff before you commit it."""

import asyncio
import tempfile
from pathlib import Path

from tests.services.registers.written import PLAYS, TREES, played, written
from tests.support.services.settled import settled


async def main() -> None:
    for name in PLAYS:
        with tempfile.TemporaryDirectory() as folder:
            async with settled("sqlite", Path(folder)) as world:
                ids = await played(world, name)
                for language in ("en", "cy"):
                    (TREES / f"{name}-{language}.txt").write_text(await written(world, ids, language), "utf-8")


asyncio.run(main())
