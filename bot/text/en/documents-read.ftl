## Why a committee's document was not read

document-refused-bytes = Choose a file of up to { $limit } MB. Save a copy without pictures, or paste the text.
document-refused-unpacked = Save the terms of reference in a new file, or paste the text. This file unpacks to more than { $limit } MB.
document-refused-pages = Choose a file of up to { $limit } pages. Save only the pages with the committee’s rules, or paste them.
document-refused-sentences = Use only the part with the committee’s rules. Quorate reads up to { $limit } sentences.
document-refused-characters = Use only the part with the committee’s rules. Quorate reads up to { $limit } characters.
document-refused-scan = Choose the original Word file, or paste the text. This is a scan or picture, with no text that Quorate can read.
document-refused-garbled = Choose the original Word file, or paste the text. The letters in this PDF can’t be read as words.
document-refused-old-word = Open the file in Word and save it as a Word Document (.docx), or paste the text. Quorate can’t read the older .doc format.
document-refused-encrypted = Save a copy without a password, or paste the text. This file is encrypted.
document-refused-damaged = Save the file again as Word (.docx) or PDF, or paste the text. This copy is damaged.
document-refused-empty = Choose another file, or paste the text. There is no text to read.
document-refused-encoding = Save the document as Word (.docx), PDF or plain text with the encoding UTF-8, or paste the text. This file is not UTF-8 text.
document-refused-type = Save the document as Word (.docx), PDF or plain text, or paste the text. Quorate can’t read this type of file.
document-refused-complex = Save the terms of reference in a new file, or paste the text. This file needs too much time or memory to read.

## What to know about how it was read

document-caveat-tracked = The document has tracked changes. It was read as if they were all accepted.
document-caveat-struck = Text that is crossed out was left out.
document-caveat-hidden = Hidden text was left out.
document-caveat-comments = Comments were not read.
document-caveat-contents = The table of contents was left out.
document-caveat-margins = Headers and footers were left out, such as “{ $text }”.
document-caveat-pictures = Pictures and embedded files were not read. Check them for rules.
document-caveat-notes = Footnotes and endnotes appear after the paragraphs that they belong to.
document-caveat-garbled = Some letters on these pages couldn’t be read: { $pages }. Check them against the original.
document-caveat-blank-pages = These pages have little or no text, and may be scans: { $pages }. Check them for rules.
document-caveat-rotated = Text that runs sideways or at an angle was left out on these pages: { $pages }. Check it for rules.
document-caveat-columns = These pages have tables or columns: { $pages }. Check that their sentences are in the right order.
document-caveat-struck-pages = Text that is crossed out was left out on these pages: { $pages }. Check them against the original.
document-caveat-maybe-struck = A line runs through text on these pages: { $pages }. That text was kept, so check whether it is crossed out.
document-caveat-balloons = These pages have changes or comments in the margin: { $pages }. Those notes may be mixed into the text.
document-caveat-tick-boxes = The document has tick boxes. Check the box beside a rule before you use the rule.
document-caveat-drawn-boxes = These pages may have tick boxes that couldn’t be read: { $pages }. Check which rules are ticked in the original.
document-caveat-fields = These pages have a form: { $pages }. Check that its answers are beside the right questions.
document-caveat-symbols = Some symbols or equations may have been misread. Check them against the original.
