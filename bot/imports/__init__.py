"""Tables as people bring them, pasted or in a file: rows, columns by their headings, names, addresses and days."""
