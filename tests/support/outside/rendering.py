from collections import defaultdict

import htpy as h

from bot.text import words
from bot.web.portal.page import Page
from bot.web.portal.rendering import Renderer
from tests.support.outside.phone import Shown


def show(view) -> Shown:
    page = Page(path="", views=[view], people=[("U1", "Nia")])
    nodes = Renderer(page=page, words=words(), names=defaultdict(lambda: "Nia")).render(view["blocks"])
    return Shown(200, {"Content-Type": "text/html"}, str(h.div[nodes]).encode(), "")
