"""Services that call and run a meeting: notice, apologies, attendance, quorum, motions and ratification.

Start with `calling`, then `chairing` and `running`. The agenda and the minutes have their own packages.
"""
