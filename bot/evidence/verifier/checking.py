"""Checks a whole bundle in one pass through its log, and collects the results for the report."""

from __future__ import annotations

from itertools import zip_longest
from typing import Any

from bot.evidence.verifier.bundle import Bundle
from bot.evidence.verifier.decisions import UNREADABLE, Decisions
from bot.evidence.verifier.limits import MAX_FAULTS, TooManyFaultsError
from bot.evidence.verifier.log import Log, phrase
from bot.evidence.verifier.texts import MissingTexts

WITNESSED, BEFORE = "slack:checkpoint:witnessed", "setup:earlier:recorded"
UPLOADS = ("slack:agenda:paper-uploaded", "slack:decision:paper-uploaded", "slack:minutes:file-uploaded")


class Checked:
    """The results of checking a bundle.

    `seen` is the number of entries confirmed by outside evidence, `papers` has the entries for issued files, and
    `before` is the number of rows imported from before the committee used Quorate.
    """

    def __init__(self, bundle: Bundle, words: tuple[str, ...] = (), older: Bundle | None = None) -> None:
        """Run every check. `words` has verification codes that people noted, and `older` is an earlier bundle."""
        self.bundle, self.log, self.seen = bundle, Log(), 0
        texts, terms = bundle.texts(), bundle.terms()
        self.decisions = Decisions(texts, terms, bundle.each("electorates.jsonl"), bundle.each("records.jsonl"))
        self.checkpoints, self.list = bundle.checkpoints(), bundle.words()
        self.wrong: list[str] = []
        self.papers: list[tuple[int, str, bytes]] = []
        self.witnesses: list[dict[str, Any]] = []
        self.roots: dict[int, bytes] = {}
        self.before = 0
        self.lost_texts: list[str] = []
        self.missing_texts = MissingTexts(texts)
        self.logged_papers: list[Any] = []
        self.read(older)
        self.lost_texts, self.doubtful_texts = self.missing_texts.judge(self.decisions)
        if any(listed != logged for listed, logged in zip_longest(bundle.each("papers.jsonl"), self.logged_papers)):
            self.wrong.append("The list of files that went out (papers.jsonl) is not what the log says.")
        self.agreeing = sum(self.roots.get(size, b"").hex() == root for size, root, _ in self.checkpoints)
        self.hold_checkpoints()
        self.hold_words(words)

    @property
    def problems(self) -> list[str]:
        return [*self.wrong, *self.decisions.problems, *self.bundle.problems, *self.lost_texts]

    def read(self, older: Bundle | None) -> None:
        """Read and check each log entry, comparing it with the older bundle's if there is one."""
        sizes = {size for size, _, _ in self.checkpoints}
        before, same = older.entries() if older else iter(()), 0
        for line, old_line in zip_longest(self.bundle.entries(), before):
            if line is None:
                self.wrong.append(
                    f"The older file has entries that are missing here, from entry {self.log.size + 1} on."
                )
                break
            if old_line is not None and old_line != line:
                self.wrong.append(f"Entry {self.log.size + 1} is not what it was in the older file.")
            elif old_line is not None:
                same += 1
            entry, faults = self.log.add(line)
            self.wrong += [f"Entry {self.log.size} {fault}." for fault in faults]
            if self.log.size in sizes:
                self.roots[self.log.size] = self.log.root()
            try:
                if entry is not None:
                    self.take(entry, line)
            except UNREADABLE:
                self.wrong.append(f"Entry {self.log.size} lacks what an entry of its type must have.")
            if len(self.wrong) + len(self.decisions.problems) >= MAX_FAULTS:
                raise TooManyFaultsError(self.problems)
        self.seen = same

    def take(self, said: Any, line: bytes) -> None:
        """Pass a parsed entry to the check for its type."""
        kind = str(said.get("type"))
        self.missing_texts.add(self.log.size, said)
        if kind == WITNESSED:
            data, at = said["data"], str(said.get("at"))
            self.witnesses.append({**data, "at": at, "person": (said.get("actor") or {}).get("user")})
        elif ":paper:" in kind:
            self.papers.append((self.log.size, str(said.get("at")), line))
            self.logged_papers.append({"entry": said.get("seq"), "at": said.get("at"), **said["data"]})
        elif kind in UPLOADS:
            self.bundle.check_upload(said["data"])
        elif kind == BEFORE:
            self.before += 1
        else:
            self.decisions.add(said)

    def hold_checkpoints(self) -> None:
        """Check the log against its checkpoints, and the checkpoints against what witnesses noted."""
        for size, root, _ in self.checkpoints:
            if size > self.log.size:
                self.wrong.append(f"The log ends at entry {self.log.size}, and once it had {size}.")
            elif self.roots[size].hex() != root:
                self.wrong.append(f"The log up to entry {size} is not what it was when that checkpoint was taken.")
        noted = {(note.get("size"), note.get("root"), note.get("words")) for note in self.witnesses}
        if noted - {*self.checkpoints}:
            self.wrong.append("A checkpoint that somebody wrote down is not in checkpoints.txt, or is another there.")
        if self.checkpoints and self.list:
            size, _, code = self.checkpoints[-1]
            if size in self.roots and self.words_at(size) != code:
                self.wrong.append(f"The words {code} do not stand for the log up to entry {size}.")

    def hold_words(self, words: tuple[str, ...]) -> None:
        """Check the log against verification codes that were noted outside Quorate."""
        sizes = {code: size for size, _, code in self.checkpoints}
        for noted in words:
            size = sizes.get(noted, 0)
            if size in self.roots and self.words_at(size) == noted:
                self.seen = max(self.seen, size)
            else:
                self.wrong.append(
                    f"This record does not have the words {noted}. If they were noted so, it was changed."
                )

    def words_at(self, size: int) -> str:
        """Return the verification code for the first `size` entries, or "" if there is no word list."""
        return phrase(self.log.origin, size, self.roots[size], self.list) if self.list else ""
