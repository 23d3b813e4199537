"""Services for acting in another member's place.

A nomination covers one decision. A mandate appoints an alternate or a proxy for a meeting, for a period or until it is
ended. Start with `nominations` and `mandates`. A proxy for one decision belongs in `bot.services.votes`.
`cover` calls a named deputy for an absence, and `bot.services.deadlines.cover_periods` acts when its period begins.
"""
