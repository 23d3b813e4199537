"""The menu that Home had until 0.3.0. It stays on a person's Home until that is published again."""

from bot.views.components.blocks import actions, button, select_menu

_PAGES = (
    *(button(f"home.{page}", page, page) for page in ("decisions", "meetings", "interests")),
    *(button("home.go", page, page) for page in ("papers", "file", "settings")),
)
OLD_MENU = actions("go-to.0a1b2c3d", select_menu("Go to…", *_PAGES))
