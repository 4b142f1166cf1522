#include "sim/platform/spawn_windows.h"

#include <boost/system/error_code.hpp>

#include <array>
#include <cstring>
#include <filesystem>
#include <map>
#include <sstream>

namespace brokerscope::sim::platform {

namespace {

namespace fs = std::filesystem;

struct IgnoringCase {
    bool operator()(const std::wstring& a, const std::wstring& b) const {
        return CompareStringOrdinal(a.c_str(), -1, b.c_str(), -1, TRUE) == CSTR_LESS_THAN;
    }
};
using Environment = std::map<std::wstring, std::wstring, IgnoringCase>;

std::wstring to_utf16(const std::string& text) { return fs::path(text).wstring(); }

Environment environment_of(const Launch& launch) {
    Environment all;
    wchar_t* const block = GetEnvironmentStringsW();
    for (std::wstring_view entry = block; !entry.empty(); entry = entry.data() + entry.size() + 1)
        if (const std::size_t equals = entry.find(L'=', 1); equals != entry.npos)
            all.emplace(entry.substr(0, equals), entry.substr(equals + 1));
    FreeEnvironmentStringsW(block);
    for (const auto& [name, value] : launch.environment) all[to_utf16(name)] = to_utf16(value);
    return all;
}

/// CreateProcess itself would not find `npm.cmd`, and would look in our folder and our PATH.
fs::path find_program(const fs::path& name, const std::string& working_folder,
                      const std::wstring& path) {
    std::wistringstream folders(name.has_parent_path()   ? L"."
                                : working_folder.empty() ? path
                                                         : path + L";.");
    std::error_code ignored;
    for (std::wstring folder; std::getline(folders, folder, L';');)
        for (const char* suffix : {".exe", ".com", ".cmd", ".bat", ""})
            if (const fs::path file = (fs::path(working_folder) / folder / name) += suffix;
                file.has_extension() && fs::exists(fs::symlink_status(file, ignored)) &&
                !fs::is_directory(file, ignored))
                return fs::absolute(file, ignored).lexically_normal();
    return {};
}

/// So that CommandLineToArgvW reads it back.
std::string quoted_argument(const std::string& word) {
    if (!word.empty() && word.find_first_of(" \t\n\"&|<>^(),;=") == word.npos) return word;
    std::string text = "\"";
    std::size_t backslashes = 0;
    for (const char c : word) {
        if (c == '"') text.append(backslashes + 1, '\\');
        backslashes = c == '\\' ? backslashes + 1 : 0;
        text += c;
    }
    return text.append(backslashes, '\\') + '"';
}

std::wstring command_line_of(const fs::path& program, const std::vector<std::string>& words) {
    std::string line = quoted_argument(program.string());
    // With /s, cmd.exe takes what is between the outer quotes as it is.
    const std::string shell_options = " /d /s /c \"";
    if (words == shell_command(words.back()))
        return to_utf16(line + shell_options + words.back() + '"');
    for (const std::string& word : std::span(words).subspan(1)) line += ' ' + quoted_argument(word);
    const bool is_script = program.extension() == ".cmd" || program.extension() == ".bat";
    return to_utf16(
        is_script ? quoted_argument(shell_command("").front()) + shell_options + line + '"' : line);
}

Handle open_standard(const std::string& path, DWORD access) {
    return Handle(CreateFileW(
        path.empty() ? L"NUL" : to_utf16(path).c_str(), access | FILE_READ_ATTRIBUTES | SYNCHRONIZE,
        FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr, OPEN_ALWAYS, 0, nullptr));
}

std::unexpected<std::string> last_error() {
    return std::unexpected(
        boost::system::system_category().message(static_cast<int>(GetLastError())));
}

}  // namespace

std::optional<ExitStatus> Job::status() const {
    DWORD code = 0;
    if (WaitForSingleObject(process.get(), 0) == WAIT_TIMEOUT) return std::nullopt;
    GetExitCodeProcess(process.get(), &code);
    return code;
}

std::expected<Job, std::string> spawn(const Launch& launch, HANDLE input, DWORD limits) {
    Environment variables = environment_of(launch);
    const fs::path program =
        find_program(launch.command.front(), launch.folder, variables[L"PATH"]);
    if (program.empty()) return std::unexpected(std::strerror(ENOENT));
    std::wstring environment;
    for (const auto& [name, value] : variables)
        environment.append(name).append(L"=").append(value) += L'\0';

    // It inherits only these. A broker's socket would otherwise stay open after we have closed it.
    const Handle nothing = open_standard("", GENERIC_READ),
                 output = open_standard(launch.output, FILE_APPEND_DATA),
                 errors = open_standard(launch.errors, FILE_APPEND_DATA);
    std::array<HANDLE, 3> standard{input != nullptr ? input : nothing.get(), output.get(),
                                   errors.get()};
    for (const HANDLE handle : standard)
        if (handle == INVALID_HANDLE_VALUE ||
            !SetHandleInformation(handle, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT))
            return last_error();
    Job started{.job = Handle(CreateJobObjectW(nullptr, nullptr))};
    HANDLE job = started.job.get();
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION wanted{.BasicLimitInformation = {.LimitFlags = limits}};
    SIZE_T size = 0;
    InitializeProcThreadAttributeList(nullptr, 2, 0, &size);
    std::vector<std::byte> memory(size);
    const auto attributes = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(memory.data());
    if (!SetInformationJobObject(job, JobObjectExtendedLimitInformation, &wanted, sizeof wanted) ||
        !InitializeProcThreadAttributeList(attributes, 2, 0, &size))
        return last_error();
    const std::shared_ptr<void> cleanup(attributes, DeleteProcThreadAttributeList);
    STARTUPINFOEXW startup{.StartupInfo = {.cb = sizeof startup,
                                           .dwFlags = STARTF_USESTDHANDLES,
                                           .hStdInput = standard[0],
                                           .hStdOutput = standard[1],
                                           .hStdError = standard[2]},
                           .lpAttributeList = attributes};
    PROCESS_INFORMATION process{};
    // A new process group ignores Ctrl-C.
    constexpr DWORD flags =
        EXTENDED_STARTUPINFO_PRESENT | CREATE_UNICODE_ENVIRONMENT | CREATE_NEW_PROCESS_GROUP;
    if (!UpdateProcThreadAttribute(attributes, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST, &standard,
                                   sizeof standard, nullptr, nullptr) ||
        !UpdateProcThreadAttribute(attributes, 0, PROC_THREAD_ATTRIBUTE_JOB_LIST,
                                   static_cast<void*>(&job), sizeof job, nullptr, nullptr) ||
        !CreateProcessW(nullptr, command_line_of(program, launch.command).data(), nullptr, nullptr,
                        TRUE, flags, environment.data(),
                        fs::absolute(launch.folder).lexically_normal().c_str(),
                        &startup.StartupInfo, &process))
        return last_error();
    CloseHandle(process.hThread);
    started.process.reset(process.hProcess);
    return started;
}

std::vector<std::string> shell_command(const std::string& script) {
    const char* shell = std::getenv("COMSPEC");
    return {shell != nullptr ? shell : "cmd.exe", "/c", script};
}

bool is_in_path(const std::string& program) {
    return !find_program(program, "", environment_of({})[L"PATH"]).empty();
}

}  // namespace brokerscope::sim::platform
