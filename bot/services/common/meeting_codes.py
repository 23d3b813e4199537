"""The refusals around what a meeting writes down and whom it asks to abstain, each with its meaning and its facts."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping

AT_MEETINGS: Mapping[str, str] = {
    "supporter-not-there": "Whoever proposes or seconds it is not there, or takes no part in the item.",
    "not-to-preside": "The terms let only others take the chair in the chair's absence. Facts: seat.",
    "partner-absent": "Nobody commits a partner that is not there and wrote nothing beforehand. Facts: organisation.",
    "nobody-to-abstain": "A member with a vote is to be chosen.",
    "abstains-already": "A ruling keeps the member from voting already. Facts: seat.",
    "agenda-still-empty": "Nobody agrees to an agenda on which nothing stands.",
    "not-your-papers": "Papers are added by whoever brought the item, or the secretariat. Facts: title.",
    "link-unreadable": "A paper has a link that begins with https://.",
    "papers-too-many": "The item has no room for more papers.",
    "agenda-not-agreed": "Those who set the agenda have not agreed to it, so it cannot go out.",
    "papers-sent-already": "Somebody has said that agenda and papers are out.",
    "partner-wrote": "A commitment of an absent partner keeps to what it wrote. Facts: organisation.",
}
"""code -> what it means, in plain English."""
