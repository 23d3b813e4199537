"""Write the gallery: `python -m tests.gallery FILE`."""

import asyncio
import sys
import tempfile
from pathlib import Path

from tests.gallery.page import render_page
from tests.gallery.screens import list_samples
from tests.gallery.tour import take_tour

if __name__ == "__main__":
    (target,) = map(Path, sys.argv[1:])
    with tempfile.TemporaryDirectory() as folder:
        screens = [*asyncio.run(take_tour(Path(folder))), *list_samples()]
    target.parent.mkdir(parents=True, exist_ok=True)
    target.write_text(render_page(screens), encoding="utf-8")
    print(f"Wrote {len(screens)} screens to {target}")
