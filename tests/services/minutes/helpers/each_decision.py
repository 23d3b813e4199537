from __future__ import annotations

import json


def shown(page):
    return json.dumps(page, ensure_ascii=False)
