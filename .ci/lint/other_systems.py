"""Runs clang-tidy on the sources of the portable builds, with the system headers that Zig has."""

from __future__ import annotations

import subprocess
from pathlib import Path

from clang_tidy import ClangTidy

# By a part of the file's name: the target, and its header folders.
SYSTEMS = {
    "windows": ("x86_64-windows-gnu", "any-windows-any"),
    "macos": ("aarch64-macos13.3", "any-macos-any"),
}


def system_of(path: str) -> str:
    """Empty for the machine's own."""
    return next((one for one in SYSTEMS if path.startswith("sim/platform/") and one in path), "")


def aim_at(tidy: ClangTidy, system: str) -> None:
    requirements = ".packaging/portable/requirements.txt"
    subprocess.run([".ci/install", "python", requirements, "build/tools/zig"], check=True)
    library = next(Path("build/tools/zig").glob("lib/*/site-packages/ziglang/lib"))
    target, headers = SYSTEMS[system]
    flags = Path(".packaging/portable/flags.txt").read_text().splitlines()
    tidy.flags += [
        f"--target={target}",
        "-nostdlibinc",
        f"-isystem{library}/libcxx/include",
        f"-isystem{library}/libcxxabi/include",
        f"-idirafter{library}/libc/include/{headers}",
        "-idirafter/usr/include",  # for Boost and fmt
        "-D_LIBCPP_HARDENING_MODE=_LIBCPP_HARDENING_MODE_NONE",
        "-D_LIBCPP_HAS_NO_VENDOR_AVAILABILITY_ANNOTATIONS",
        "-D_LIBCPP_ABI_NAMESPACE=__1",
        "-D_LIBCPP_ABI_VERSION=1",
        "-D_LIBCPP_PSTL_BACKEND_SERIAL",
        *(flag for flag in flags if flag.startswith("-")),
    ]
