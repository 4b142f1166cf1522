#pragma once
// The Windows headers, in the order that they need.

// clang-format off
#include <winsock2.h>
#include <ws2tcpip.h>
#include <windows.h>
#include <iphlpapi.h>
#include <mmsystem.h>
#include <psapi.h>
#include <shellapi.h>
#include <winternl.h>
// clang-format on

// Undocumented, but the only way to stop all threads of a process at once.
extern "C" NTSTATUS NTAPI NtSuspendProcess(HANDLE process);
extern "C" NTSTATUS NTAPI NtResumeProcess(HANDLE process);
