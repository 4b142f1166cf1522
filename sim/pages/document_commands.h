#pragma once
// What a page can do with its run's document: edit its text and its settings, and search it for
// faults.

#include "sim/pages/run_screen.h"
#include "sim/screen/document/settings_page.h"
#include "sim/screen/search/search_page.h"

namespace brokerscope::sim::web {

class DocumentCommands {
public:
    DocumentCommands(RunScreen& screen, const Context& context)
        : screen_(screen), context_(context) {}

    /// Nothing if `name` is another command.
    std::optional<Reply> command(std::string_view name, const Json& request);

    /// With the actions of the current branch; nothing for a trace.
    std::optional<RunDocument> whole() const;
    std::string portable_text() const;
    void search_from(const std::vector<std::string>& checks) { search_state_.start_from(checks); }

private:
    Json settings(const ui::Action& action, RunDocument document);
    Json edit(const std::string& text, bool runs, RunDocument document);
    std::optional<Reply> on_search(std::string_view name, const Json& request);
    void start_search();
    Reply open_minimized(std::uint64_t seed);
    std::string searched_text() const;
    /// Makes it the current branch, and stays at the same time.
    std::vector<DocumentError> rerun(const RunDocument& wanted, const std::string& name);
    Reply rerun_or_refuse(const RunDocument& wanted, const std::string& name);

    RunScreen& screen_;
    const Context& context_;
    ui::SettingsState settings_;
    std::optional<RunSearch> search_;
    ui::SearchState search_state_;
    std::optional<std::string> searched_;  // the text of the latest search
};

}  // namespace brokerscope::sim::web
