"""Read a Word file, a PDF or pasted text into numbered sentences. Start with `read`.

Each format (`word`, `pdf`, `text`) produces paragraphs, and `structure` turns paragraphs into sentences.
"""
