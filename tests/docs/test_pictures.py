"""The manual shows exactly the pictures that `make screenshots` takes."""

import re

from tests.support.docs.pages import PAGES, ROOT, found, no, text_of

IMAGES = ROOT / "docs/images"
MAX_TOTAL_BYTES = 3_000_000


def test_every_picture_is_stored_shown_and_taken_by_the_command():
    links = [link for page in PAGES for link in found(r"!\[[^\]]*\]\(([^)]+)\)", page)]
    shown = {(link.page.parent / link.said).resolve() for link in links}
    names = re.findall(r'"([\w-]+\.png)"', text_of(ROOT / "tests/screenshots/story.py"))
    stored = {path.resolve() for path in IMAGES.iterdir()}
    assert stored
    assert stored == {(IMAGES / name).resolve() for name in names}, "run `make screenshots`, and delete old pictures"
    assert stored == shown, "show every picture of docs/images on a page, and no other"


def test_every_picture_has_alt_text():
    no([picture for page in PAGES for picture in found(r"(!\[\s*\]\([^)]+\))", page)], "Describe the picture:")


def test_the_pictures_are_small():
    assert sum(path.stat().st_size for path in IMAGES.iterdir()) < MAX_TOTAL_BYTES
