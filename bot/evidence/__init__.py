"""The audit bundle: a body's log and the data behind it, packaged with a program that verifies them.

`bundle` writes the file, and `one_file` joins the modules of `verifier` into the auditor's `verify.py`.
"""
