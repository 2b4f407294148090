"""Provides the web assets and the pictures: from this package if it has them, otherwise by running the CLI."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
from hashlib import sha256
from importlib import metadata
from pathlib import Path
from typing import TYPE_CHECKING

from sphinx.errors import ConfigError
from sphinx.util import logging

if TYPE_CHECKING:
    from sphinx.application import Sphinx
    from sphinx.config import Config
    from sphinx.environment import BuildEnvironment

logger = logging.getLogger(__name__)

#: Written by `make dist` and by `monscope embed --sphinx`. A package installed from git does not have it.
BUNDLED = Path(__file__).parent / "dist"

#: An internal setting that holds the folder, so that Sphinx reads all documents again when it changes.
SETTING = "monscope_located_folder"

#: The script and the wasm of each element.
ELEMENTS = {
    "mon-scope": ("monscope-element.js", "monscope-page_bg.wasm"),
    "mon-figure": ("monscope-figure.js", "monscope-figure-app_bg.wasm"),
}

#: Starts the elements in a page that is opened from disk.
OFFLINE_LOADER = "monscope-offline.js"

MISSING = (
    "sphinx_monscope needs the `monscope` CLI, which is not on PATH. Unpack it from a release, or run "
    "`cargo install --locked --path src/app monscope` in a checkout of monscope. Alternatively, set monscope_url in "
    "conf.py to the URL of a published monscope folder."
)


def folder(config: Config) -> Path | None:
    """The folder with the page's files. It can be missing only if ``monscope_url`` is set."""
    return Path(config[SETTING]) if config[SETTING] else None


def has_element(config: Config, tag: str) -> bool:
    """A folder written with ``--figures`` lacks ``<mon-scope>``. A published folder cannot be checked."""
    return bool(config.monscope_url) or Path(config[SETTING], ELEMENTS[tag][0]).exists()


def version(config: Config) -> str:
    """The version of the page's files; empty if they are missing."""
    found = folder(config)
    if not found:
        return ""
    if (found / "package.json").exists():
        return read_version(found)
    # A figures-only folder has no manifest.
    return digest(b"".join(path.read_bytes() for path in sorted(found.iterdir()) if path.is_file()))


def digest(contents: bytes) -> str:
    return sha256(contents).hexdigest()[:16]


def read_version(page: Path) -> str:
    return str(json.loads((page / "package.json").read_text(encoding="utf-8"))["version"])


def extension_version() -> str:
    """The version for Sphinx's ``needs_extensions``, which is checked before the files are located."""
    if (BUNDLED / "package.json").exists():
        return read_version(BUNDLED)
    try:
        return metadata.version("sphinx-monscope")
    except metadata.PackageNotFoundError:
        return "unknown version"


def locate(app: Sphinx, config: Config) -> None:
    if any((BUNDLED / script).exists() for script, _ in ELEMENTS.values()):
        config[SETTING] = str(BUNDLED)
        return
    try:
        found = extract(Path(app.doctreedir) / "monscope")
    except ConfigError as error:
        if not config.monscope_url:
            raise
        logger.info("monscope: built-in scenarios will have no preview images: %s", error)
        return
    config[SETTING] = str(found)
    # By default the doctrees are inside the output folder, all of which goes into an EPUB.
    if found.is_relative_to(app.outdir):
        names = sorted(path.relative_to(app.outdir).as_posix() for path in found.rglob("*"))
        config["epub_exclude_files"] = [*config.epub_exclude_files, *names]


def extract(cache: Path) -> Path:
    """Runs ``monscope embed`` once for each build of the program, and returns the folder that it wrote."""
    program = shutil.which("monscope")
    if not program:
        raise ConfigError(MISSING)
    # Builds from different commits can have the same version.
    target = cache / digest(Path(program).read_bytes())
    if target.exists():
        return target
    logger.info("monscope: writing the web assets with %s", program)
    shutil.rmtree(cache, ignore_errors=True)
    try:
        subprocess.run([program, "embed", str(cache)], stdin=subprocess.DEVNULL, capture_output=True, check=True)
    except subprocess.CalledProcessError as error:
        raise ConfigError(f"`{program} embed` failed:\n{error.stderr.decode(errors='replace').strip()}") from error
    except OSError as error:
        raise ConfigError(f"cannot run `{program}`: {error}") from error
    manifest = next(cache.glob("monscope-*/package.json"), None)
    if not manifest:
        raise ConfigError(f"`{program} embed` did not write the web assets; reinstall monscope")
    # Renamed last, so that an interrupted run is not mistaken for a complete one.
    return manifest.parent.rename(target)


class CommandError(Exception):
    """A command failed. The message is its error output."""


def run(
    name: str, arguments: list[str], text: str = "", statuses: tuple[int, ...] = (0,), cwd: Path | None = None
) -> bytes | None:
    """The output of a command that reads ``text`` and exits with one of ``statuses``; None if it is not installed."""
    program = shutil.which(name)
    if not program:
        return None
    command = [str(Path(program).absolute()), *arguments]
    try:
        done = subprocess.run(command, input=text.encode(), cwd=cwd, capture_output=True, timeout=60, check=False)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise CommandError(str(error)) from error
    has_failed_without_output = done.returncode != 0 and not done.stdout
    if done.returncode not in statuses or has_failed_without_output:
        raise CommandError(done.stderr.decode(errors="replace").strip())
    return done.stdout


def draw(env: BuildEnvironment, arguments: list[str], scenario: str) -> str:
    """Runs ``monscope picture``, and returns the URI of the image; empty without the CLI."""
    # In the author's working directory, the CLI could find a file with the name of a built-in scenario.
    svg = run("monscope", ["picture", "--checked", *arguments], scenario, cwd=Path(__file__).parent)
    if svg is None:
        return ""
    path = Path(env.doctreedir) / f"{digest(svg)}.monscope.svg"
    # A newer file would make Sphinx reread the other documents that use it.
    if not path.exists():
        path.write_bytes(svg)
    return image_uri(env, path)


def image_uri(env: BuildEnvironment, path: Path) -> str:
    """The path relative to the current document."""
    return os.path.relpath(path, Path(env.doc2path(env.docname)).parent).replace(os.sep, "/")


def setup(app: Sphinx) -> None:
    app.add_config_value(SETTING, "", "env", [str])
    app.connect("config-inited", locate)
