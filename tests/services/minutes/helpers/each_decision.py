import json


def shown(page):
    return json.dumps(page, ensure_ascii=False)
