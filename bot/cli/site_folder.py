"""Builds the published site in a temporary folder and then swaps it in, so that half a site is never served."""

from __future__ import annotations

import hashlib
import os
import shutil
from pathlib import Path
from typing import Self

LIST = "files.txt"
"""Lists each file with its SHA-256, in the format of `sha256sum -c`. It also marks the folder as Quorate's."""


class SiteFolder:
    """A context manager that replaces a site's folder with the files given to `put`.

    An unchanged file keeps its modification time. A listed file that is not put again is removed, and any
    file that someone else added is kept.
    """

    def __init__(self, folder: Path) -> None:
        self.folder = folder = folder.resolve()
        self._fresh = folder.parent / f".{folder.name}.new"
        self._hashes: dict[str, str] = {}
        self.renamed: dict[Path, Path] = {}

    @property
    def strange(self) -> bool:
        """Whether the path holds something other than a published site, and so must not be replaced."""
        known = self.folder.is_dir() and ((self.folder / LIST).exists() or not any(self.folder.iterdir()))
        return self.folder.exists() and not known

    def __enter__(self) -> Self:
        shutil.rmtree(self._fresh, ignore_errors=True)
        self._fresh.mkdir(parents=True)
        return self

    def put(self, name: str, data: bytes) -> None:
        """Add a file to the new site, keeping the old file's timestamps if its contents are unchanged."""
        place, before = self._fresh / name, self.folder / name
        place.parent.mkdir(parents=True, exist_ok=True)
        place.write_bytes(data)
        self._hashes[name] = hashlib.sha256(data).hexdigest()
        if before.is_file() and before.read_bytes() == data:
            shutil.copystat(before, place)

    def write_list(self) -> None:
        """Bring in the added files, and write the list. Nothing after this needs more disk space."""
        if self.folder.exists():
            self._keep_added(self.folder, self._read_list())
        listed = "".join(f"{sha}  {name}\n" for name, sha in sorted(self._hashes.items()))
        (self._fresh / LIST).write_text(listed, encoding="utf-8")

    def _read_list(self) -> set[Path]:
        """Return the paths of the old site's own files and folders."""
        listing = self.folder / LIST
        lines = listing.read_text(encoding="utf-8", errors="replace").splitlines() if listing.exists() else []
        names = [Path(LIST), *(Path(line.partition("  ")[2]) for line in lines)]
        return {self.folder / path for name in names for path in (name, *name.parents)}

    def _keep_added(self, folder: Path, listed: set[Path]) -> None:
        """Give the new site everything in one of the old site's folders that is not in its list."""
        for path in sorted(folder.iterdir()):
            place = self._fresh / path.relative_to(self.folder)
            if path.is_dir() and not path.is_symlink():
                self._keep_added(path, listed)
                if path not in listed:
                    place.mkdir(parents=True, exist_ok=True)
                    shutil.copystat(path, place)
            elif path not in listed:
                self._keep_file(path, place)

    def _keep_file(self, path: Path, place: Path) -> None:
        """Rename a file whose name the site now needs. Refusing would leave newly confidential pages online."""
        while place.exists() or (place.name != path.name and os.path.lexists(path.with_name(place.name))):
            place = place.with_name(f"{place.name}.kept")
            self.renamed[path] = path.with_name(place.name)
        place.parent.mkdir(parents=True, exist_ok=True)
        _link_or_copy(path, place)

    def __exit__(self, kind: object, *_: object) -> None:
        """Swap the new site in. After an exception, keep the old one."""
        try:
            if kind is None:
                self._replace_site()
        finally:
            shutil.rmtree(self._fresh, ignore_errors=True)

    def _replace_site(self) -> None:
        if not (self._fresh / LIST).exists():
            self.write_list()
        old = self.folder.with_name(f".{self.folder.name}.old")
        shutil.rmtree(old, ignore_errors=True)
        if self.folder.exists():
            self.folder.rename(old)
        self._fresh.rename(self.folder)
        shutil.rmtree(old, ignore_errors=True)

    def __len__(self) -> int:
        return len(self._hashes)


def _link_or_copy(source: Path, target: Path) -> None:
    """A hard link keeps the file's owner and takes no space, but is not allowed everywhere."""
    try:
        os.link(source, target, follow_symlinks=False)
    except (OSError, NotImplementedError):
        shutil.copy2(source, target, follow_symlinks=False)
