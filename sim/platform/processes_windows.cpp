#include "core/base/assert.h"
#include "sim/platform/spawn_windows.h"

#include <map>
#include <set>

namespace brokerscope::sim::platform {

namespace {

constexpr std::string_view worker_argument = "--as-worker";

class JobTree final : public ProcessTree {
public:
    explicit JobTree(Job job) : job_(std::move(job)) {}
    ~JobTree() override {
        TerminateJobObject(job_.job.get(), 1);
        JOBOBJECT_BASIC_ACCOUNTING_INFORMATION left{};
        while (QueryInformationJobObject(job_.job.get(), JobObjectBasicAccountingInformation, &left,
                                         sizeof left, nullptr) &&
               left.ActiveProcesses > 0)
            Sleep(1);
    }

    void signal(Signal signal) override {
        if (signal == Signal::pause) {
            // Again, until no process was born in the meantime.
            for (std::size_t before = SIZE_MAX;
                 std::exchange(before, paused_.size()) != paused_.size();)
                for (const ULONG_PTR member : members())
                    if (const auto [entry, is_new] = paused_.try_emplace(member); is_new) {
                        entry->second.reset(
                            OpenProcess(PROCESS_SUSPEND_RESUME, FALSE, static_cast<DWORD>(member)));
                        NtSuspendProcess(entry->second.get());
                    }
        } else if (signal == Signal::resume) {
            for (const auto& [member, handle] : std::exchange(paused_, {}))
                NtResumeProcess(handle.get());
        } else {
            TerminateJobObject(job_.job.get(), 1);
        }
    }
    std::optional<ExitStatus> status() override { return job_.status(); }
    bool is_empty() override { return status() && members().empty(); }
    bool contains(ProcessId process) const override {
        return members().contains(static_cast<ULONG_PTR>(process));
    }
    /// A thread is ready or running now, or has used a CPU since the last call.
    bool is_busy() override {
        constexpr auto too_small = static_cast<NTSTATUS>(0xC0000004);
        NTSTATUS result = 0;
        while ((result = NtQuerySystemInformation(SystemProcessInformation, table_.data(),
                                                  static_cast<ULONG>(table_.size()), nullptr)) ==
               too_small)
            table_.resize(2 * table_.size());
        if (!NT_SUCCESS(result)) return true;
        const std::set<ULONG_PTR> ours = members();
        std::int64_t used = 0;
        bool is_ready = false;
        for (std::size_t at = 0, step = 1; step != 0; at += step) {
            const auto* process = reinterpret_cast<const SYSTEM_PROCESS_INFORMATION*>(&table_[at]);
            step = process->NextEntryOffset;
            if (!ours.contains(reinterpret_cast<ULONG_PTR>(process->UniqueProcessId))) continue;
            for (const auto& thread :
                 std::span(reinterpret_cast<const SYSTEM_THREADS*>(process + 1),
                           process->NumberOfThreads)) {
                used += thread.KernelTime.QuadPart + thread.UserTime.QuadPart;
                is_ready |= thread.State == StateReady || thread.State == StateRunning;
            }
        }
        return std::exchange(used_, used) != used || is_ready;
    }

private:
    std::set<ULONG_PTR> members() const {
        for (std::vector<ULONG_PTR> memory(64);; memory.resize(4 * memory.size())) {
            auto* list = reinterpret_cast<JOBOBJECT_BASIC_PROCESS_ID_LIST*>(memory.data());
            if (QueryInformationJobObject(job_.job.get(), JobObjectBasicProcessIdList, list,
                                          static_cast<DWORD>(memory.size() * sizeof(ULONG_PTR)),
                                          nullptr))
                return {list->ProcessIdList, list->ProcessIdList + list->NumberOfProcessIdsInList};
            ASSERT(GetLastError() == ERROR_MORE_DATA, "the job is ours");
        }
    }

    Job job_;
    std::map<ULONG_PTR, Handle> paused_;
    std::vector<std::byte> table_{1 << 18};
    std::int64_t used_ = 0;
};

/// Its standard input has the size of its input, the input, and then one more byte to cancel it.
class SpawnedWorker final : public Worker {
public:
    SpawnedWorker(Job job, Handle pipe, const std::string& input)
        : job_(std::move(job)), pipe_(std::move(pipe)) {
        const std::size_t size = input.size();
        send(&size, sizeof size);
        send(input.data(), size);
    }
    ~SpawnedWorker() override {
        cancel();
        WaitForSingleObject(job_.process.get(), INFINITE);
    }

    void cancel() override { send("x", 1); }
    std::optional<End> end() override {
        const std::optional<ExitStatus> status = job_.status();
        if (!status) return std::nullopt;
        JOBOBJECT_BASIC_ACCOUNTING_INFORMATION used{};
        QueryInformationJobObject(job_.job.get(), JobObjectBasicAccountingInformation, &used,
                                  sizeof used, nullptr);
        return End{*status, 100 * (used.TotalUserTime.QuadPart + used.TotalKernelTime.QuadPart)};
    }

private:
    /// It fails only if the worker has ended, which `end` reports.
    void send(const void* bytes, std::size_t size) {
        DWORD written = 0;
        WriteFile(pipe_.get(), bytes, static_cast<DWORD>(size), &written, nullptr);
    }

    Job job_;
    Handle pipe_;
};

void receive(std::span<char> into) {
    while (!into.empty()) {
        const std::size_t count = read_standard_input(into);
        if (count == 0) exit_now(1, "");
        into = into.subspan(count);
    }
}

/// Wine 8 names no owner, and takes seconds to list the connections, so it is asked only once.
bool are_owners_hidden = false;

template <class Table>
ProcessId owner_in(ULONG family, std::uint16_t client_port, std::uint16_t server_port) {
    if (are_owners_hidden) return 0;
    std::vector<std::byte> memory;
    DWORD size = 1 << 16, error = 0;
    do {
        memory.resize(size);
        error = GetExtendedTcpTable(memory.data(), &size, FALSE, family,
                                    TCP_TABLE_OWNER_PID_CONNECTIONS, 0);
    } while (error == ERROR_INSUFFICIENT_BUFFER);
    if (error != NO_ERROR) return 0;
    const auto* table = reinterpret_cast<const Table*>(memory.data());
    for (const auto& row : std::span(&table->table[0], table->dwNumEntries))
        if (LOWORD(row.dwLocalPort) == htons(client_port) &&
            LOWORD(row.dwRemotePort) == htons(server_port) &&
            (row.dwOwningPid != 0 || row.dwState == MIB_TCP_STATE_ESTAB)) {
            are_owners_hidden = row.dwOwningPid == 0;
            return static_cast<ProcessId>(row.dwOwningPid);
        }
    return 0;
}

}  // namespace

std::expected<std::unique_ptr<ProcessTree>, std::string> ProcessTree::start(const Launch& launch) {
    auto job = spawn(launch, nullptr, JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE);
    if (!job) return std::unexpected(job.error());
    return std::make_unique<JobTree>(*std::move(job));
}

std::expected<std::unique_ptr<Worker>, std::string> Worker::start(Main, const std::string& input) {
    HANDLE reading = nullptr, writing = nullptr;
    if (!CreatePipe(&reading, &writing, nullptr, 1 << 20))
        return std::unexpected("cannot create a pipe");
    Handle pipe(writing);
    auto job = spawn({.command = {executable_path(), std::string(worker_argument)}, .folder = "."},
                     Handle(reading).get(), 0);
    if (!job) return std::unexpected(job.error());
    return std::make_unique<SpawnedWorker>(*std::move(job), std::move(pipe), input);
}

void Worker::run_if_asked(Main main, std::string_view first_argument) {
    if (first_argument != worker_argument) return;
    std::size_t size = 0;
    receive({reinterpret_cast<char*>(&size), sizeof size});
    std::string input(size, '\0');
    receive(input);
    main(input, [] {
        DWORD waiting = 0;
        if (!PeekNamedPipe(GetStdHandle(STD_INPUT_HANDLE), nullptr, 0, nullptr, &waiting, nullptr))
            return Parent::has_died;
        return waiting > 0 ? Parent::has_canceled : Parent::waits;
    });
    exit_now(0, "");
}

ProcessId socket_owner(std::uint16_t client_port, std::uint16_t server_port,
                       const std::vector<ProcessId>&) {
    const ProcessId found = owner_in<MIB_TCPTABLE_OWNER_PID>(AF_INET, client_port, server_port);
    return found != 0 ? found
                      : owner_in<MIB_TCP6TABLE_OWNER_PID>(AF_INET6, client_port, server_port);
}

/// No process ends by a signal here.
std::string signal_name(int number) { return std::to_string(number); }

}  // namespace brokerscope::sim::platform
