"""Runs the usual linter on new Python, shell, Go, Java and JavaScript files, and the usual type
checker on those that are not tests. A pinned tool is installed when a file needs it."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from changes import LintError

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
TOOLS = ROOT / "build/tools"

Command = list[str | Path]


def install(kind: str, manifest: Path, name: str) -> Path:
    folder = TOOLS / name
    if subprocess.run([ROOT / ".ci/install", kind, manifest, folder], check=False).returncode != 0:
        raise LintError(f"could not install the tools in {manifest}")
    return folder


def without_tests(paths: list[str]) -> list[str]:
    return [path for path in paths if not path.startswith("tests/")]


def by_project(paths: list[str], manifest: str) -> dict[Path | None, list[str]]:
    """Groups sources by the nearest manifest above them, which names the libraries they use."""
    groups: dict[Path | None, list[str]] = {}
    for path in without_tests(paths):
        above = (folder / manifest for folder in Path(path).parents)
        nearest = next((one.resolve() for one in above if one.is_file()), None)
        groups.setdefault(nearest, []).append(path)
    return groups


def python(paths: list[str]) -> Iterator[Command]:
    tools = install("python", HERE / "requirements.txt", "lint-python") / "bin"
    config = ROOT / ".ruff.toml"
    yield [tools / "ruff", "check", "--quiet", "--no-cache", "--config", config, *paths]
    if sources := without_tests(paths):
        cache = f"--cache-dir={TOOLS / 'mypy-cache'}"
        yield [tools / "mypy", "--strict", "--no-error-summary", cache, *sources]


def shell(paths: list[str]) -> Iterator[Command]:
    yield ["shellcheck", "--external-sources", *paths]


def java(paths: list[str]) -> Iterator[Command]:
    jars = install("java", HERE / "pom.xml", "lint-java") / "*"
    checkstyle = "com.puppycrawl.tools.checkstyle.Main"
    yield ["java", "-cp", jars, checkstyle, "-c", HERE / "checkstyle.xml", *paths]
    for pom, sources in by_project(paths, "pom.xml").items():
        libraries = install("java", pom, pom.parent.name) / "*" if pom else jars
        with tempfile.TemporaryDirectory() as classes:
            strict = ["-Xlint:all,-classfile,-path", "-Werror", "-proc:none"]
            # A changed file uses classes whose files have not changed.
            roots = sorted(pom.parent.glob("src/*/java")) if pom else []
            roots += sorted({Path(source).parent for source in sources})
            others = ["-implicit:none", "-sourcepath", os.pathsep.join(map(str, roots))]
            yield ["javac", *strict, *others, "-cp", libraries, "-d", classes, *sources]


def javascript(paths: list[str]) -> Iterator[Command]:
    folder = install("node", HERE / "package.json", "lint-node")
    tools = folder / "node_modules/.bin"
    # The configuration imports packages, so it has to be next to them.
    config = shutil.copy(HERE / "eslint.config.mjs", folder)
    yield [tools / "eslint", "--max-warnings=0", "--config", config, *paths]
    for manifest, sources in by_project(paths, "package.json").items():
        strict = ["--noEmit", "--strict", "--allowJs", "--checkJs", "--skipLibCheck"]
        modules = ["--target", "es2022", "--module", "nodenext"]
        types = ["--typeRoots", str(folder / "node_modules/@types"), "--types", "node"]
        if manifest is not None and manifest.with_name("package-lock.json").is_file():
            # A project's imports resolve only below its packages.
            project = manifest.parent
            copy = install("node", manifest, f"{project.name}-node") / "sources"
            shutil.rmtree(copy, ignore_errors=True)
            shutil.copytree(project, copy, ignore=shutil.ignore_patterns("node_modules"))
            sources[:] = [str(copy / (ROOT / source).relative_to(project)) for source in sources]
        yield [tools / "tsc", *strict, *modules, *types, *sources]


def go(paths: list[str]) -> Iterator[Command]:
    for folder in sorted({Path(path).parent for path in paths}):
        yield ["go", "-C", folder, "vet"]


LANGUAGES = {
    (".go",): go,
    (".py",): python,
    (".sh", ".bash"): shell,
    (".java",): java,
    (".js", ".mjs", ".cjs", ".ts"): javascript,
}


def suffix_of(path: str) -> str:
    """A script without a suffix is known by its first line."""
    if suffix := Path(path).suffix:
        return suffix
    with open(path, "rb") as file:
        first = file.readline(100).strip()
    if not first.startswith(b"#!"):
        return ""
    return ".py" if b"python" in first else ".sh" if first.endswith(b"sh") else ""


def check_new_files(paths: list[str], deadline: float) -> list[str]:
    """Returns the names of the tools that found something. They print their own findings."""
    failed = []
    # The linters' own configuration is checked by loading it.
    paths = [path for path in paths if Path(path).name != "eslint.config.mjs"]
    for suffixes, commands in LANGUAGES.items():
        files = [path for path in paths if Path(path).is_file() and suffix_of(path) in suffixes]
        for command in commands(files) if files else ():
            tool = Path(command[0]).name
            print(f"{tool}: new {commands.__name__} files", file=sys.stderr, flush=True)
            try:
                done = subprocess.run(command, timeout=deadline - time.monotonic(), check=False)
            except subprocess.TimeoutExpired:
                raise LintError(f"{tool} ran out of time") from None
            if done.returncode != 0:
                failed.append(tool)
    return failed
