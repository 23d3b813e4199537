"""Thin wrappers that keep the calls of released versions working.

They are reached only through `bot/moved.txt`, which maps each old name to its wrapper. A wrapper may import any
product code. Product code never imports this package.
"""
