### What is typed in Run meeting, and slips in it.

notes-unsaved-title = Your notes were not saved
notes-unsaved-how = Some of your notes are not in the minutes. Choose Run meeting to have them sent back to you.

count-missing = { $missing ->
    [one] 1 person is not in this count, which could change the result
   *[other] { $missing } people are not in this count, which could change the result
 }
    .hint = Correct the numbers, or tick the box.
count-missing-confirmed = They did not vote
finding-count-incomplete = Correct the numbers, or confirm that the others did not vote

console-add-details = Add motion details
