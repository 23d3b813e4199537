import re

POUND = re.compile(r"£|\bGBP\b|\bpounds?\b|\bpence\b|punnoedd|bunnoedd|\b[pb]unt\b", re.IGNORECASE)
