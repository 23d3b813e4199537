"""Run the `quorate` command as `python -m bot`."""

from bot.cli.command import main

raise SystemExit(main())
