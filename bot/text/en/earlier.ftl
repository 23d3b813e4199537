### Importing a workbook of earlier records.

## The preview

preview-intro = { $body } · Nothing has been imported yet.
preview-title = { $key }: preview of the workbook
preview-warning = { $key }: warning: { $text }
submit-preview = Continue
preview-new = New
preview-corrections = Corrections
preview-unchanged = Unchanged
preview-unused = Will not be imported
preview-read = How the workbook was read
preview-nothing = There is nothing to add or correct.
preview-count = { $count ->
    [one] 1 row.
   *[other] { $count } rows.
 }
preview-total = { $count ->
    [one] 1 row, for { $amount }.
   *[other] { $count } rows, totalling { $amount }.
 }
preview-budgets = { $count ->
    [one] 1 budget of { $amount }, with { $spent } already committed.
   *[other] { $count } budgets totalling { $amount }, with { $spent } already committed.
 }
preview-same = { $count ->
    [one] 1 row has already been imported.
   *[other] { $count } rows have already been imported.
 }
preview-kept = { $count ->
    [one] 1 earlier record is not in this workbook, and will be kept.
   *[other] { $count } earlier records are not in this workbook, and will be kept.
 }
preview-rows = { $count ->
    [one] { $sheet }, row { $rows }
   *[other] { $sheet }, rows { $rows }
 }
preview-range = { $first } to { $last }
preview-title-rows = Titles and notes: { $places }.
preview-example-rows = Examples: { $places }.
preview-others = others
preview-difference = { $field }: was { $old }, now { $new }.
preview-empty = empty
preview-done = It will be marked as done.
preview-withdrawn = It is now confidential, so it will be withdrawn.
preview-also-corrected = Also corrected.
preview-too-long = The preview is too long to show in full. Cancel, and split the workbook.
preview-too-many-questions = Copy the records into the template. This workbook raises too many questions.
preview-working = Quorate is working through the workbook. Keep this window open.
preview-finished = The import has finished.
preview-rejected = Nothing was imported.
preview-choose = Type a number:
preview-confirm = Import these records? Type yes or no:
preview-declined = Nothing was adopted or imported.
earlier-withdrawn = Confidential records withdrawn: { $count }. Emails and downloaded copies can’t be recalled.
earlier-corrected = { $count ->
    [one] 1 earlier record corrected.
   *[other] { $count } earlier records corrected.
 }

## What is not imported. Each follows the name of a sheet, and its rows if it has any.

unused-earlier-sheet = The whole sheet.
unused-earlier-hidden-sheet = The whole sheet, which is hidden.
unused-earlier-column = Column { $column }.
unused-earlier-hidden = Hidden or filtered out.
unused-earlier-title = Title, heading or note.
unused-earlier-example = Example.
unused-earlier-total = Total of other rows.
unused-earlier-empty = Nothing in the columns that are imported.
unused-earlier-chosen = Left out, as you chose.
unused-earlier-confidential = Confidential. Quorate can’t mark imported records as confidential.
unused-earlier-confidential-kept = Imported before, and can’t be withdrawn. To hide its words, erase them.
unused-earlier-finished = Finished.
unused-earlier-currency = Not in { $currency }.
unused-earlier-amount = The amount in column { $column }, which is not in { $currency }.
unused-earlier-link = The link behind the text in column { $column }.
unused-earlier-comment = The comment on the cell in column { $column }.
unused-earlier-locked = Already entered, changed or approved in Quorate, so a workbook can’t correct it.
unused-earlier-erased = The row’s text, because some was erased from the earlier record. Adding the row as new could bring it back.
unused-earlier-same-meeting = That day’s meeting already has minutes.
unused-earlier-declared = Says “nothing to declare” for someone who already has a declaration.

## How something was read

read-earlier-as = Column { $column } is read as “{ $field }”.
read-earlier-pence = Column { $column } is in { $currency_code ->
        [GBP] pence
       *[other] hundredths
    }.
read-earlier-thousands = Column { $column } is in thousands of { $currency }.
read-earlier-millions = Column { $column } is in millions of { $currency }.
read-earlier-billions = Column { $column } is in billions of { $currency }.
read-earlier-rounded = Column { $column } is rounded to the nearest { $currency_code ->
        [GBP] penny
       *[other] hundredth
    }.
read-earlier-formula = Column { $column } is calculated. The result that was last saved is used.
read-earlier-month-first = Column { $column } has the month before the day.
read-earlier-ditto = Column { $column } has a ditto mark, which is read as the cell above.
read-earlier-hidden = Column { $column } is hidden, but is imported.
read-earlier-no-day = Column { $column } shows no day of the month, so the 1st is used.
read-earlier-remaining = Column { $column } is taken from the amount to give the spending so far.
read-earlier-no-organisation = Entries with no organisation can’t be matched to proposals or agenda items, so no one is reminded. Put each organisation’s full name in a column headed “Organisation”.
read-earlier-twins = These are the same in every imported column. Each is imported.

## Questions. The attribute .fix says how to settle one in the workbook, for a command that has no terminal.

ask-earlier-columns = Which column should be imported as “{ $column }”?
    .fix = Delete or rename the other columns.
ask-earlier-money = There is money in a column with an unknown heading. Which column is “{ $column }”?
    .fix = Use the template’s heading, or delete the column.
ask-earlier-unit = The workbook says “{ $detail }”. What are the amounts in column { $column }?
    .fix = Convert the amounts to { $currency }, and remove the unit.
ask-earlier-currency = The workbook says “{ $detail }”, but this committee uses { $currency }. What are the amounts in column { $column }?
    .fix = Convert the amounts to { $currency }, and remove the unit.
ask-earlier-merged = Column { $column } has merged cells. Which rows does a merged cell belong to?
    .fix = Unmerge the cells, and fill in each row.
ask-earlier-dates = Column { $column } has the date “{ $detail }”. How are these dates written?
    .fix = Write each date like 1 April 2026.
ask-earlier-over-actions = { $count ->
    [one] This action is marked as finished. What should happen?
   *[other] These actions are marked as finished. What should happen?
 }
    .fix = Delete the rows, or remove what marks them.
ask-earlier-over-interests = Marked as a past interest or a former member. What should happen?
    .fix = Delete the rows, or remove what marks them.
ask-earlier-over-budgets = { $count ->
    [one] This budget is marked as closed. What should happen?
   *[other] These budgets are marked as closed. What should happen?
 }
    .fix = Delete the rows, or remove what marks them.
ask-earlier-over-minutes = These minutes are marked as approved. If imported, they will await approval again. What should happen?
    .fix = Delete the rows, or remove what marks them.
ask-earlier-former = The name is marked as a former member’s. What should happen?
    .fix = Delete the rows, or remove what marks them.
ask-earlier-struck = The text is struck out. What should happen?
    .fix = Delete the rows, or remove what marks them.
ask-earlier-status = The status is “{ $detail }”. What should happen?
    .fix = Change the status to Current, or delete the rows.
    .presumed = Treated as not finished. Check the status.
ask-earlier-confidential = This may be confidential, and Quorate can’t mark imported records as confidential. Check “{ $detail }”. What should happen?
    .fix = Delete the rows if they are confidential. Otherwise remove or reword what marks them.
    .presumed = Treated as not confidential, because the title seems only to name a subject. Check that this is right.
ask-earlier-total = This may be a total of other rows. What should happen?
    .fix = Delete the row, or give it another name.
ask-earlier-nil = The row has a type of interest, but says that there is none. What should happen?
    .fix = Delete the rows, or change the type to Nothing.
ask-earlier-outside = Not on this committee now: { $detail }. What should happen?
    .fix = Delete the rows, or give these people their roles first.
ask-earlier-alike = { $count ->
    [one] This is like the earlier record { $column }. { $detail } Is it a correction?
   *[other] These are like earlier records, such as { $column }. { $detail } Are they corrections?
 }
    .fix = If the rows are new, put the earlier rows in the workbook too.
    .presumed = Treated as new, although it is like the earlier record { $record }. Check that it is not a correction.
ask-earlier-corrections = Are the rows under Corrections meant to replace the earlier records?

## Answers

answer-earlier-pence = { $currency_code ->
        [GBP] Pence
       *[other] Hundredths
    }: { $figure } means { $amount }
answer-earlier-pounds = { CAP($currency) }: { $figure } means { $amount }
answer-earlier-thousands = Thousands of { $currency }: { $figure } means { $amount }
answer-earlier-millions = Millions of { $currency }: { $figure } means { $amount }
answer-earlier-billions = Billions of { $currency }: { $figure } means { $amount }
answer-earlier-column = Column { $column }
answer-earlier-add = Add them together
answer-earlier-join = Join their text together
answer-earlier-neither = None of these
answer-earlier-without-amount = Not { $currency }: import the rows without their amounts
answer-earlier-leave-out = Do not import
answer-earlier-import = Import as current
answer-earlier-confidential = Confidential: do not import
answer-earlier-open = Not confidential: import
answer-earlier-finished = Finished: leave out, or mark as done if imported before
answer-earlier-each-row = Each row, in full
answer-earlier-first-row = Only the first row
answer-earlier-month-first = Month first: 4/5 is 5 April
answer-earlier-day-first = Day first: 4/5 is 4 May
answer-earlier-correct = Yes, correct what was imported before
answer-earlier-new = No, add as new and keep both

## Problems

finding-earlier-formula = Type the value in the column “{ $column }”. Its formula has no saved result, or shows an error
finding-earlier-partly-struck = Remove the text that is struck out in the column “{ $column }”
finding-earlier-second-table = Copy this table to a sheet of its own. Its columns differ from those above
finding-earlier-unconfirmed = Check the preview. Answer its questions in a terminal or with /quorate earlier, or change the workbook
