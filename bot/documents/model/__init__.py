"""The format-independent document model: `paper` for text and `sheets` for tables.

`bot.views.papers` builds these documents and `bot.documents.writers` turns them into files. This package knows nothing
of committees, styling or Slack.
"""

from bot.documents.model.paper import Bullets, Heading, Paper, Para, Part, Run, Table
from bot.documents.model.sheets import Book, Chart, Column, Sheet

__all__ = ["Book", "Bullets", "Chart", "Column", "Heading", "Paper", "Para", "Part", "Run", "Sheet", "Table"]
