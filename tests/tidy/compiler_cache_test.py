"""Checkouts share compiled objects, and never get a stale one through a precompiled header."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PROJECT = """cmake_minimum_required(VERSION 4.4)
project(sample CXX)
set(CMAKE_CXX_COMPILER_LAUNCHER ${PROJECT_SOURCE_DIR}/.cmake/ccache.sh)
add_executable(main main.cpp)
target_include_directories(main PRIVATE .)
target_precompile_headers(main PRIVATE <value.h>)
"""


@pytest.mark.parametrize("compiler", ["g++", "clang++-22"])
def test_a_second_checkout_hits_unless_a_macro_differs(tmp_path, compiler):
    log = tmp_path / "log"
    environment = os.environ | {"CCACHE_DIR": str(tmp_path / "cache"), "CCACHE_STATSLOG": str(log)}

    def compiles(checkout, value):
        folder = tmp_path / checkout
        shutil.copytree(ROOT / ".cmake", folder / ".cmake", dirs_exist_ok=True)
        (folder / "CMakeLists.txt").write_text(PROJECT)
        (folder / "main.cpp").write_text('#include "value.h"\nint main() { return VALUE; }\n')
        (folder / "value.h").write_text(f"#pragma once\n#define VALUE {value}\nstruct Once {{}};\n")
        log.unlink(missing_ok=True)
        script = f"CXX={compiler} cmake -B build -G Ninja && cmake --build build && build/main"
        assert subprocess.run(script, shell=True, cwd=folder, env=environment).returncode == value
        return not any(
            line.endswith("_cache_hit") for line in log.read_text().split("#")[-1].split()
        )

    assert compiles("first", 3)
    assert not compiles("second one", 3)
    assert compiles("third", 4)
    assert compiles("first", 5)
    assert not compiles("fourth", 5)
