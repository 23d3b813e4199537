from bot.services.registers.financial_log import financial_log
from bot.services.registers.registers import registers
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.papers import financial_log as log_views
from bot.views.papers import registers as register_views

SAY = words()


async def read_logs(world):
    """Return the decision log's and the financial log's tables."""

    def build(tx):
        body = tx.body(world.body)
        asked = Asked(body=body, terms=tx.terms(body.terms), now=world.now)
        books = (
            register_views.registers(registers(tx, asked), SAY),
            log_views.financial_log(financial_log(tx, asked), SAY),
        )
        return [sheet for book in books for sheet in book.sheets if sheet.key in ("decisions", "log")]

    return await world.look(build)
