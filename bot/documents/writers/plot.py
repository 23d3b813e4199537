"""Renders a vote as an SVG bar. Its text goes in the caption, as text in the bar would shrink on a phone."""

from html import escape

COLOURS = ("#1d4e4a", "#7a1f3d", "#6b7280", "#cfd5d8")
WHOLE, GAP, MARK = 1000, 4, 6


def votes(counts: tuple[int, int, int, int], needed: int | None, said: str) -> str:
    """Render a vote as an HTML figure with a stacked bar and the caption `said`, or "" if all counts are zero.

    `counts` is for, against, abstained and did not vote. A line marks the `needed` number of votes.
    """
    if not sum(counts):
        return ""
    unit, left, parts = WHOLE / sum(counts), 0.0, []
    for count, colour in zip(counts, COLOURS, strict=True):
        if count:
            parts.append(f'<rect x="{left:.1f}" y="8" width="{count * unit - GAP:.1f}" height="32" fill="{colour}"/>')
            left += count * unit
    if needed is not None:
        parts.append(f'<rect x="{min(needed * unit, WHOLE) - MARK:.1f}" width="{MARK}" height="48" fill="#1a1a1a"/>')
    bar = f'<svg viewBox="0 0 {WHOLE} 48" preserveAspectRatio="none" aria-hidden="true">{"".join(parts)}</svg>'
    return f"<figure>{bar}<figcaption>{escape(said)}</figcaption></figure>"
