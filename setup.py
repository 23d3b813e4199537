"""Build in an empty folder. Everything else about the package is in `pyproject.toml`.

By default setuptools packs whatever it finds in `build/`, including the files of a release that was built there before.
"""

from tempfile import TemporaryDirectory

from setuptools import setup

with TemporaryDirectory(prefix="quorate-build-") as folder:
    setup(options={"build": {"build_base": folder}})
