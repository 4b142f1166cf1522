#pragma once
// Private to this module: starts a process on Windows.

#include "sim/platform/processes.h"
#include "sim/platform/windows_api.h"

namespace brokerscope::sim::platform {

struct CloseIt {
    void operator()(HANDLE handle) const {
        if (handle != INVALID_HANDLE_VALUE) CloseHandle(handle);
    }
};
using Handle = std::unique_ptr<void, CloseIt>;

/// A process, and the job object that holds it and its descendants.
struct Job {
    Handle job;
    Handle process;

    std::optional<ExitStatus> status() const;
};

/// `input` becomes its standard input; null: an empty one. `limits` are those of the job.
std::expected<Job, std::string> spawn(const Launch& launch, HANDLE input, DWORD limits);

}  // namespace brokerscope::sim::platform
