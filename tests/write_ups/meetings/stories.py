"""The five meetings, by their letters."""

from tests.write_ups.meetings import charity_board, foundation_board, nhs_board, parish_council, wellbeing_board

STORIES = {
    "A": parish_council.STORY,
    "B": nhs_board.STORY,
    "C": wellbeing_board.STORY,
    "D": charity_board.STORY,
    "E": foundation_board.STORY,
}
