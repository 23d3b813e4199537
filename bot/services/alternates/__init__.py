"""Services for acting in another member's place.

A nomination covers one decision. A mandate appoints an alternate or a proxy for a meeting, for a period or until it is
ended. Start with `nominations` and `mandates`. A proxy for one decision belongs in `bot.services.votes`.
"""
