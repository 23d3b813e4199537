import io

import docx
import pikepdf
from PIL import Image

from tests.support.writers.letterheads import letterhead


def picture(kind="PNG", size=(300, 100)):
    out = io.BytesIO()
    Image.new("RGB", size, "teal").save(out, kind)
    return out.getvalue()


def with_pictures(header=None, body=None):
    document = docx.Document(io.BytesIO(letterhead("Minutes", "{{paper}}")))
    for data, paragraph in ((body, document.paragraphs[0]), (header, document.sections[0].header.paragraphs[0])):
        if data:
            paragraph.add_run().add_picture(io.BytesIO(data))
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def count_pictures(file):
    with pikepdf.open(io.BytesIO(file)) as opened:
        return sum(len(page.Resources.get("/XObject", {})) for page in opened.pages)
