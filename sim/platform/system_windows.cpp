#include "sim/platform/system.h"
#include "sim/platform/windows_api.h"

#include <fcntl.h>
#include <io.h>
#include <algorithm>
#include <array>
#include <atomic>
#include <bit>
#include <csignal>
#include <filesystem>
#include <thread>

namespace brokerscope::sim::platform {

namespace {

void (*interruption_callback)() = nullptr;
void (*fatal_callback)() = nullptr;
UINT earlier_code_page = 0;

/// The console outlives this process.
void restore_console() {
    if (earlier_code_page != 0) SetConsoleOutputCP(earlier_code_page);
}

BOOL WINAPI on_console_event(DWORD event) {
    interruption_callback();
    // After the other events, the process ends as soon as this returns, or after a few seconds.
    if (event != CTRL_C_EVENT && event != CTRL_BREAK_EVENT) Sleep(INFINITE);
    return TRUE;
}

}  // namespace

Abilities abilities() {
    return {.has_sigterm = false, .has_posix_shell = false, .needs_reuse_address = false};
}

void prepare_process() {
    // windows.manifest asks for it. Every narrow path and argument relies on that.
    if (GetACP() != CP_UTF8)
        exit_now(2, "brokerscope: this needs Windows 10 version 1903 or later\n");
    _set_fmode(_O_BINARY);
    for (const int standard : {0, 1, 2}) _setmode(standard, _O_BINARY);
    earlier_code_page = GetConsoleOutputCP();
    SetConsoleOutputCP(CP_UTF8);
    std::atexit(restore_console);
    for (const DWORD stream : {STD_OUTPUT_HANDLE, STD_ERROR_HANDLE})
        if (DWORD mode = 0; GetConsoleMode(GetStdHandle(stream), &mode))
            SetConsoleMode(GetStdHandle(stream), mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
    timeBeginPeriod(1);  // or every wait of `serve` would take 16 ms
}

void watch_signals(void (*on_interruption)(), void (*on_fatal)()) {
    interruption_callback = on_interruption;
    fatal_callback = on_fatal;
    SetConsoleCtrlHandler(on_console_event, TRUE);
    std::signal(SIGABRT, [](int) { fatal_callback(); });
}

void exit_now(int code, std::string_view message) {
    _write(2, message.data(), static_cast<unsigned>(message.size()));
    restore_console();
    std::_Exit(code);
}

std::vector<std::string> environment_variables() {
    std::vector<std::string> variables;
    for (char** entry = _environ; *entry != nullptr; ++entry) variables.emplace_back(*entry);
    return variables;
}

ProcessId this_process() { return static_cast<ProcessId>(GetCurrentProcessId()); }

std::string executable_path() {
    std::wstring path(UNICODE_STRING_MAX_CHARS, L'\0');
    path.resize(GetModuleFileNameW(nullptr, path.data(), UNICODE_STRING_MAX_CHARS));
    return std::filesystem::path(path).generic_string();
}

bool is_terminal(std::FILE* stream) {
    DWORD mode = 0;
    return GetConsoleMode(GetStdHandle(stream == stdout ? STD_OUTPUT_HANDLE : STD_ERROR_HANDLE),
                          &mode);
}

/// Not through the C library, whose lock on the descriptor would keep the process from exiting.
std::size_t read_standard_input(std::span<char> into) {
    DWORD count = 0;
    ReadFile(GetStdHandle(STD_INPUT_HANDLE), into.data(), static_cast<DWORD>(into.size()), &count,
             nullptr);
    return count;
}

bool is_input_closed() {
    static std::atomic<bool> is_watched, is_closed;
    if (!is_watched.exchange(true))
        std::thread([] {
            for (std::array<char, 4096> ignored{}; !is_closed;)
                is_closed = read_standard_input(ignored) == 0;
        }).detach();
    return is_closed;
}

std::int64_t physical_memory() {
    MEMORYSTATUSEX memory{.dwLength = sizeof memory};
    GlobalMemoryStatusEx(&memory);
    return static_cast<std::int64_t>(memory.ullTotalPhys);
}

std::int64_t peak_memory() {
    PROCESS_MEMORY_COUNTERS memory{};
    GetProcessMemoryInfo(GetCurrentProcess(), &memory, sizeof memory);
    return static_cast<std::int64_t>(memory.PeakWorkingSetSize);
}

int usable_cores() { return std::max(1, static_cast<int>(std::thread::hardware_concurrency())); }

std::int64_t cpu_ns() {
    FILETIME ignored{}, kernel{}, user{};
    GetProcessTimes(GetCurrentProcess(), &ignored, &ignored, &kernel, &user);
    return 100 * (std::bit_cast<std::int64_t>(kernel) + std::bit_cast<std::int64_t>(user));
}

std::int64_t thread_cpu_ns() {
    FILETIME ignored{}, kernel{}, user{};
    GetThreadTimes(GetCurrentThread(), &ignored, &ignored, &kernel, &user);
    return 100 * (std::bit_cast<std::int64_t>(kernel) + std::bit_cast<std::int64_t>(user));
}

/// Searches run in this process (crew_in_turn.cpp).
std::int64_t workers_cpu_ns() { return 0; }

/// Sockets have no such limit.
void allow_many_open_files() {}

void open_browser(const std::string& address) {
    const char* chosen = std::getenv("BROWSER");
    ShellExecuteA(nullptr, "open", chosen != nullptr ? chosen : address.c_str(),
                  chosen != nullptr ? address.c_str() : nullptr, nullptr, SW_SHOWNORMAL);
}

void become(const std::vector<std::string>&) { errno = ENOSYS; }

}  // namespace brokerscope::sim::platform
