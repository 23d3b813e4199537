"""The released home of `return_seats`."""

from bot.services.alternates.seat_returns import return_seats

__all__ = ["return_seats"]
