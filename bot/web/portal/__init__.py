"""The members' web page, for people without Slack.

It has no views or handlers of its own. `reading` loads the Block Kit that Slack would get, `rendering` renders it as
HTML, and `presses` turns a posted form into the request that Slack would send. `routes` holds the security checks.
`addresses` and `page` let a GET fetch every page.
"""
