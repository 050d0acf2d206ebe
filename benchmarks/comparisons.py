"""Shows Fileswarm's times beside those of other tools, as a sentence, a Markdown table or an SVG chart."""

import math
from dataclasses import dataclass
from html import escape
from statistics import median

from results import Timing

WIDTH = 960
LABEL_WIDTH = 440
ROW_HEIGHT = 30
# Room for a ratio beyond the longest bar on each side.
MARGIN = 135
FASTER, SLOWER = "#0969da", "#bc4c00"


def seconds(runs: list[Timing]) -> float:
    return median(run["seconds"] for run in runs)


@dataclass(frozen=True)
class Comparison:
    case: str
    peer: str
    ours: list[Timing]
    theirs: list[Timing]

    @property
    def ratio(self) -> float:
        return seconds(self.ours) / seconds(self.theirs)


def time_cell(runs: list[Timing], *, detailed: bool) -> str:
    digits = 2 if seconds(runs) < 1 else 1
    cell = f"{seconds(runs):.{digits}f} s"
    if detailed and len(runs) > 1:
        times = [run["seconds"] for run in runs]
        cell += f" ({min(times):.{digits}f} to {max(times):.{digits}f})"
    return cell


def sentence(comparison: Comparison) -> str:
    ours, theirs = (time_cell(runs, detailed=False) for runs in (comparison.ours, comparison.theirs))
    return f"{comparison.case}: Fileswarm takes **{ours}**, and {comparison.peer} takes {theirs}."


def table(comparisons: list[Comparison], *, detailed: bool) -> str:
    """A detailed table adds the range of the runs, and their number."""
    head = ["Case", "Fileswarm", "Other tool", "Time ratio"] + (["Runs"] if detailed else [])
    rows = [head, ["---"] * len(head)]
    for each in comparisons:
        ours, theirs = (time_cell(runs, detailed=detailed) for runs in (each.ours, each.theirs))
        row = [each.case, ours, f"{each.peer} {theirs}", f"**{each.ratio:.2f}**"]
        rows.append(row + ([str(len(each.ours))] if detailed else []))
    return "\n".join(f"| {' | '.join(row)} |" for row in rows)


def text(x: float, y: float, anchor: str, content: str) -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}">{escape(content)}</text>'


def chart(comparisons: list[Comparison]) -> str:
    """Draws each ratio on a logarithmic scale, so that half the time and twice the time are bars of equal length."""
    logs = [math.log(each.ratio) for each in comparisons]
    low, high = min(-1, *logs), max(1, *logs)
    scale = (WIDTH - LABEL_WIDTH - 2 * MARGIN) / (high - low)
    axis = LABEL_WIDTH + MARGIN - low * scale
    height = ROW_HEIGHT * (len(comparisons) + 2)
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" style="font: 13px sans-serif">',
        '<rect width="100%" height="100%" fill="white"/>',
        text(axis - 10, 22, "end", "← Fileswarm is faster"),
        text(axis + 10, 22, "start", "Fileswarm is slower →"),
        text(axis, height - 8, "middle", "Fileswarm's time over the other tool's, on a logarithmic scale"),
    ]
    for row, (each, log) in enumerate(zip(comparisons, logs, strict=True), start=1):
        top, tip = row * ROW_HEIGHT + 6, axis + log * scale
        color, anchor, gap = (FASTER, "end", -6) if log < 0 else (SLOWER, "start", 6)
        parts += [
            text(12, top + 14, "start", each.case),
            f'<rect x="{min(axis, tip):.0f}" y="{top}" width="{abs(tip - axis):.0f}" height="18" fill="{color}"/>',
            text(tip + gap, top + 14, anchor, f"{each.ratio:.2f} of {each.peer}"),
        ]
    parts += [f'<path d="M{axis:.0f} 8V{height - ROW_HEIGHT}" stroke="black"/>', "</svg>\n"]
    return "\n".join(parts)
