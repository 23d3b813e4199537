"""Documents as files. `model` describes one without any format, and `writers` turns it into Word, PDF and others."""
