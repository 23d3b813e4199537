"""Refusals of what those who run an open decision do with it; see `codes`."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping

WHILE_OPEN: Mapping[str, str] = {
    "vote-lost": "They missed too much, and vote again once they come to a meeting. Facts: number, what.",
    "not-reminding": "Only whoever presides, opened the decision or is the secretariat has others reminded.",
    "reminded-already": "Everybody was reminded a short while ago. Facts: ref, reminded_at, again_at (ISO instants).",
    "nobody-to-remind": "Nobody but whoever asks still owes an answer. Facts: ref.",
    "answers-are-in": "Somebody has voted, answered or declared something on it, so its words stay. Facts: ref.",
    "mistake-at-meeting": "It was put to a meeting, where its words are put right by putting it again. Facts: ref.",
    "sum-not-in-both": "The other language names a sum that the first does not. Facts: named.",
    # --- a practice vote -----------------------------------------------------------------------------
    "practice-elsewhere": "It was asked for where no body meets.",
    "practice-held": "A practice vote is being held there already.",
    "practice-over": "The practice vote is over.",
    "not-your-practice": "Only whoever began it ends it before its time. Facts: by (person), ends_at (ISO instant).",
}
