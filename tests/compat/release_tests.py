"""release_tests.py RELEASE BUILD: runs a release's own library tests against today's libraries.

The tests come unchanged from Git. Every test file is used that includes only headers which the
release promised to keep. It sees what a user of brokerscope::session sees, and no more.
"""

import fnmatch
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
CORES = len(os.sched_getaffinity(0))
# The trace tests take their events from this part of the benchmarks, whose folder has moved.
EVENT_GENERATOR = "/bench/synthetic_run"
PRECOMPILED = ["gmock/gmock.h", "gtest/gtest.h", "filesystem", "fstream", "fmt/format.h"]


def rows_of(path):
    lines = path.read_text().splitlines() if path.exists() else []
    return [line.split() for line in lines if line and not line.startswith("#")]


def promised_headers(tree):
    """Those of 7c202b3, and the paths to which the release had moved them."""
    headers = {row[0] for row in rows_of(HERE / "released_headers.txt")}
    moves = rows_of(tree / ".cmake/moved_headers.txt")
    return headers.union(*(row for row in moves if row[0] in headers))


def files_of(headers, tree, source):
    """The test files that `source` needs; none if they include a header that is not promised."""
    found, pending = {source}, [source]
    while pending:
        name = pending.pop()
        included = set(re.findall(r'^#include "(.*)"', (tree / name).read_text(), re.MULTILINE))
        included = {one if "/" in one else f"{os.path.dirname(name)}/{one}" for one in included}
        own = {one for one in included if one.startswith("tests/") or EVENT_GENERATOR in one}
        if not included - own <= headers:
            return set()
        own |= {one[:-1] + "cpp" for one in own if (tree / (one[:-1] + "cpp")).exists()}
        pending += own - found
        found |= own
    return found


def programs_of(tree):
    headers = promised_headers(tree)
    programs, total = {}, 0
    for area in ("core", "sim", "verdicts"):
        for file in sorted((tree / "tests" / area).rglob("CMakeLists.txt")):
            for name, call in re.findall(r"brokerscope_test\((\S+)([^)]*)", file.read_text()):
                folder = file.parent.relative_to(tree)
                sources = [os.path.normpath(folder / one) for one in re.findall(r"\S+\.cpp", call)]
                usable = [one for one in sources if files_of(headers, tree, one)]
                total += len(sources)
                if any(one.endswith("_test.cpp") for one in usable) and "LABEL bench" not in call:
                    programs[name.replace("/", "_")] = usable
    print(f"{sum(map(len, programs.values()))} of {total} files use only promised headers")
    for sources in programs.values():
        needed = set().union(*(files_of(headers, tree, one) for one in sources))
        sources += [one for one in needed if one.endswith(f"{EVENT_GENERATOR}.cpp")]
    return programs


def library_flags(build):
    """The compiler, and how library_user is compiled and linked."""
    commands = subprocess.check_output(["ninja", "-t", "commands", "library_user"], cwd=build)
    lines = commands.decode().splitlines()
    compiling = shlex.split(next(line for line in lines if "library_user.cpp.o -c" in line))
    linking = shlex.split(lines[-1])
    libraries = [one for one in linking if re.search(r"^-l|\.a$|_hot\.dir/.*\.o$|\.so[.\d]*$", one)]
    return (
        linking[2],  # after ": &&"
        [one for one in compiling if one.startswith(("-I", "-D", "-std"))],
        [one if one.startswith("-l") else str(build / one) for one in libraries],
    )


def build_programs(programs, tree, build):
    compiler, flags, libraries = library_flags(build)
    flags += [f'-DBROKERSCOPE_SOURCE_DIR="{tree}"', f'-DBROKERSCOPE_BINARY_DIR="{build}"']
    own = [one for one in libraries if one.endswith((".a", ".o"))]
    archives = " ".join(os.path.relpath(one, tree) for one in own)
    includes = " ".join(f"'<{one}>'" for one in PRECOMPILED)
    rules = f"""
rule include
  command = printf '#include %s\\n' {includes} >$out
rule compile
  command = {compiler} -w -I. {shlex.join(flags)} $more -MMD -MF $out.d -c $in -o $out
  depfile = $out.d
  description = $out
rule link
  command = {compiler} $in -o $out {shlex.join(libraries)} -lgtest_main -lgmock -lgtest
  description = $out
build common.h: include
build common.h.gch: compile common.h
"""
    # Since 0.3.0, CMake writes the source that tells the tests their folders.
    common = []
    if (template := tree / "tests/support/paths.cpp.in").exists():
        text = template.read_text().replace("@PROJECT_SOURCE_DIR@", str(tree))
        (tree / "paths.cpp").write_text(text.replace("@PROJECT_BINARY_DIR@", str(build)))
        rules += "build paths.o: compile paths.cpp\n"
        common.append("paths.o")
    for name, sources in programs.items():
        (tree / name).mkdir(exist_ok=True)
        gather = ["awk", "-v", "size=40", "-v", f"out={name}", "-f", ROOT / ".cmake/gather.awk"]
        count = int(subprocess.check_output([*gather, *sources], cwd=tree))
        units = [f"{name}/unity_{number}" for number in range(count)]
        for unit in units:
            rules += f"build {unit}.o: compile {unit}.cpp | common.h.gch\n"
            rules += "  more = -include common.h\n"
        objects = " ".join([*(f"{one}.o" for one in units), *common])
        rules += f"build {name}/run: link {objects} | {archives}\n"
    (tree / "build.ninja").write_text(rules)
    return subprocess.run(["ninja", "-k0", f"-j{CORES}"], cwd=tree, check=False).returncode == 0


def tests_of(program):
    listing = subprocess.check_output([program, "--gtest_list_tests"], text=True)
    for suite, names in re.findall(r"^(\S+\.).*\n((?:  .*\n)+)", listing, re.MULTILINE):
        yield from ((program, suite + line.split()[0]) for line in names.splitlines())


def run_test(test):
    """Each has its own process, so that one crash hides no other result."""
    program, name = test
    command = ["timeout", "900", program, f"--gtest_filter={name}", "--gtest_brief=1"]
    done = subprocess.run(command, capture_output=True, errors="replace", check=False)
    return name, done


def corrected_results(release):
    """Maps each listed name or pattern to its number of failures and how they must end."""
    entries, current = {}, None
    for name, *rest in rows_of(HERE / "corrected_results.txt"):
        if name.endswith(":"):
            current = name[:-1]
        elif current == release:
            count = int(rest[0]) if "*" in name else 1
            entries[name] = count, rest[0] if rest and "*" not in name else "assertion"
    return entries


def failure_kind(done):
    if done.returncode != 1 or "[  FAILED  ]" not in done.stdout:
        return f"crash or timeout, status {done.returncode}"
    return "throws" if "C++ exception" in done.stdout else "assertion"


def differences(failed, entries):
    """Describes each stale entry, and each failure that no entry explains."""
    unexplained, unnamed = set(failed), failed.keys() - entries.keys()
    for pattern, (count, kind) in entries.items():
        names = fnmatch.filter(unnamed if "*" in pattern else failed, pattern)
        if len(names) != count:
            yield f"{pattern}: {len(names)} failed, but corrected_results.txt lists {count}"
        if len(names) <= count:
            unexplained -= {
                one for one in names if kind in ("undefined", failure_kind(failed[one]))
            }
    for name in sorted(unexplained):
        done = failed[name]
        yield f"FAILED {name} ({failure_kind(done)})\n{done.stdout[:2000]}{done.stderr[:2000]}"


def main():
    release, build = sys.argv[1], Path(sys.argv[2]).resolve()
    tree = build / "releases" / release
    tree.mkdir(parents=True, exist_ok=True)
    # Without the release's own sources, an include can only find today's.
    for paths in ([".", ":!core", ":!sim", ":!gui"], [f"sim*{EVENT_GENERATOR}.*"]):
        files = subprocess.check_output(["git", "archive", release, "--", *paths], cwd=ROOT)
        subprocess.run(["tar", "-x"], input=files, cwd=tree, check=True)
    programs = programs_of(tree)
    if not build_programs(programs, tree, build):
        return 1
    os.environ["BROKERSCOPE_SCENARIOS"] = str(tree / "scenarios")
    os.chdir(tree)
    tests = [test for name in programs for test in tests_of(tree / name / "run")]
    with ThreadPoolExecutor(CORES) as pool:
        failed = {name: done for name, done in pool.map(run_test, tests) if done.returncode}
    entries = corrected_results(release)
    problems = list(differences(failed, entries))
    for problem in problems:
        print(problem)
    listed = sum(count for count, _ in entries.values())
    print(f"{len(tests) - len(failed)} of {len(tests)} pass, {listed} listed as corrected")
    return 0 if tests and not problems else 1


if __name__ == "__main__":
    sys.exit(main())
