#pragma once
// The Audit page: configuration files in, the report of `brokerscope audit` out. Any change to its
// files or options drops the report, so that a verdict never stands next to something else.

#include "sim/audit/on_screen.h"
#include "sim/language/speech.h"
#include "sim/screen/page/page.h"

#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::ui {

class AuditPage {
public:
    using Files = std::vector<config_files::Source>;
    struct Report {
        std::string text, html;
        std::vector<audit::Replay> replays;
        std::string language;
    };
    using Outcome = std::expected<Report, std::string>;
    /// Gets the part that is done, from 0 to 1, and the runs so far. False cancels the audit.
    using Progress = std::function<bool(double, std::uint64_t)>;

    static constexpr std::size_t files_max = 20;

    /// `done` is from 0 to 1 while the audit runs.
    Block describe(std::optional<double> done, const Speech& say) const;
    /// False: the action is for the front end. True: a running audit must be canceled.
    bool perform(const Action& action, const Speech& say);

    const Files& files() const { return files_; }
    void set_files(Files files);
    /// It takes the place of empty files, and of an earlier version of itself if it has a folder.
    void add_file(config_files::Source file, const Speech& say);

    /// The audit of what the page has now. It is safe on any thread, and does not throw.
    std::function<Outcome(const Progress&)> start(int workers, const Speech& say);
    void finish(Outcome outcome) { outcome_ = std::move(outcome); }
    /// Null: there is none.
    const Report* report() const { return outcome_ ? &*outcome_ : nullptr; }

private:
    void append(config_files::Source file, const Speech& say);
    void outdate();

    Files files_{{"producer.properties", ""}};
    Files removed_;
    bool was_started_ = false;  // then a missing report needs a reason
    bool has_all_faults_ = false;
    std::size_t client_ = 0;
    Outcome outcome_ = std::unexpected(std::string());
};

}  // namespace brokerscope::sim::ui
