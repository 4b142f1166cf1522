#pragma once
// What the commands of one trial are given: a folder, an environment, and values for placeholders.

#include "sim/crash_test/outcome.h"
#include "sim/crash_test/placeholders.h"
#include "sim/crash_test/relay.h"
#include "sim/platform/processes.h"
#include "sim/serve/server.h"

#include <filesystem>
#include <functional>
#include <map>
#include <string>

namespace brokerscope::sim::crash_test {

class Workspace {
public:
    /// All arguments outlive it. `folder` is the trial's.
    Workspace(const Spec& spec, const TrialPlan& plan, Relay& relay, const std::string& folder);

    /// Creates the working folder, opens the proxies and writes the templates.
    std::expected<void, std::string> prepare(const Server& server);
    /// Makes the project's files appear in the working folder: as copies, so that the program
    /// cannot change them, and as links what is too large to copy for every trial.
    void mirror_project();
    /// Leaves only what the program has changed. A kept trial must not carry a copy of `.env`,
    /// or of a template.
    void remove_mirror();

    const std::string& folder() const { return work_; }
    /// An empty `service` is the main program.
    Launch program(const std::string& service);
    Launch query(const std::string& script);
    /// Its output goes to NAME.txt in the trial's folder.
    Launch hook(const std::string& name, const std::string& script);

private:
    void mirror(const std::filesystem::path& from, const std::filesystem::path& to,
                const std::function<bool(const std::filesystem::path&)>& is_copied);
    std::optional<std::string> value_of(const std::string& name);
    Launch launch_of(std::vector<std::string> command, const std::string& output);

    const Spec& spec_;
    const TrialPlan& plan_;
    Relay& relay_;
    const std::string& folder_;
    const std::string work_;
    const Lookup lookup_ = [this](const std::string& name) { return value_of(name); };
    Variables values_;
    std::map<std::filesystem::path, std::filesystem::file_time_type> mirrored_;
};

}  // namespace brokerscope::sim::crash_test
