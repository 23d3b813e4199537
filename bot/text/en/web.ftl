# The members' web page.

web-home = Home
web-help = Help
web-decision = Decision
web-meeting = Meeting
web-message = Message
web-language = English
web-signed-in = Signed in as { $name }
web-sign-out = Sign out
web-more = More
web-choose = Choose…
web-update = Update form
web-optional = { $label } (optional)
web-slack-only = This can only be filled in from Slack.
web-review = Not sent yet. Your answer has changed this form, so check it first.
web-not-saved = Nothing was saved.
web-error-title = Error: { $title }
web-field-missing = Fill this in
web-field-long = Use at most { $most } characters. You have { $length }
web-field-short = Use at least { $least } characters
web-field-date = Enter a date, such as 2027-03-31
web-field-time = Enter a time, such as 14:30
web-message-over = This message no longer needs anything from you.
web-file-ready = Your file is ready.
web-download = Download
web-download-as = Download: { $form }
web-not-found = There is nothing for you at this address. Home lists your tasks.
    .title = Page not found
web-on-hold = The committee is on hold after a restore from a backup. Try again later, or ask the secretary.
    .title = Not available yet
web-out-of-date = Nothing was recorded, because that page was out of date. Go to Home and try again.
    .title = Try again

web-help-email = You get an email when something needs you. Its link opens this page. Replying to an email is not a vote.
web-help-home = Home lists your tasks, open votes and meetings. Go to… leads to decisions, minutes, interests and settings.
web-help-forms = Pages don’t update by themselves. During a meeting, open Home again to see the next vote.
web-help-safety = Anyone who can read your email can sign in as you. Sign out on a shared device.
web-help-secretary = For help with { $body }, ask { $who }. They can also record your vote.

## Signing in

web-sign-in = Sign in
web-email = Email address
    .hint = Use the address that your committee writes to. You’ll get a code by email.
web-email-wrong = Enter an email address, such as name@example.org
web-send-code = Send code
web-no-email = Signing in by email isn’t set up. Your committee’s secretary can record your vote.
web-code-title = Check your email
web-code-sent = If the address you entered belongs to someone on a committee, a code is on its way.
web-code = Code
    .hint = 8 digits. It works for 10 minutes, in this browser.
web-code-wrong = That code didn’t work. Check it, or get a new one. A code lasts 10 minutes and 5 tries.
web-code-again = Get a new code, or use another address
web-code-none = No email? Check your junk folder. You can get 10 codes a day. Your committee’s secretary can record your vote.
web-own-device = Keep me signed in
    .hint = Only on a device that no one else uses.
web-slack-code-have = Use a code from Slack
web-slack-code = Code from Slack
    .hint = 12 letters and digits. It works for 10 minutes.
web-code-subject = Your sign-in code
web-code-email = This is your code for Quorate. Type it on the page where you asked for it, within 10 minutes. If that page has closed, open the link in your committee’s email again. Never give the code to anyone. If you didn’t ask for it, ignore this email.
web-press-lost = Nothing was recorded, because you were signed out. Sign in, then try again.
web-fresh-code = Nothing was recorded yet. This needs a new code, to check that it’s you. Sign in, then press the button again.
web-signed-out = You’re signed out.
web-no-part = You’re signed out, because you’re no longer on a committee here. If that’s wrong, ask its secretary.
    .pressed = Nothing was recorded. { web-no-part }
