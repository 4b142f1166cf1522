#pragma once
// The audit of real configuration files: what can go wrong under each fault model, why, and which
// change prevents it (docs/guides/audit.md). The result is plain values, already in the chosen
// language.

#include "sim/scenario/config_files/config_file.h"
#include "sim/scenario/fault_models.h"

#include <array>
#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::audit {

enum class Question : std::uint8_t { loss, duplicates, order, skipped, availability, exactly_once };

/// In the order of the enumerators.
inline constexpr std::array<std::string_view, 6> question_names{
    "loss", "duplicates", "order", "skipped", "availability", "exactly-once"};
inline constexpr std::array<std::string_view, 4> guarantee_names{"at-least-once", "at-most-once",
                                                                 "exactly-once", "ordered"};
inline constexpr std::uint64_t default_runs = 50;

struct AuditOptions {
    /// Empty: the models of the gate if `required` is set, otherwise all that apply.
    std::vector<scenario::FaultModel> models;
    std::vector<std::string> required;  ///< from `guarantee_names`
    std::string topic;                  ///< empty: all
    std::vector<std::string> ignored;   ///< keys to treat as not set
    std::uint64_t runs = default_runs;  ///< of each search
    int workers = 1;
    std::string language = "en";
    /// Called often, with the share of the work that is done and the number of runs. After it has
    /// returned false, the audit returns what it has.
    std::function<bool(double done, std::uint64_t runs)> go_on;
    std::optional<core::Release> release;  ///< of the brokers, instead of what the files state
    /// Whether every finding gets its scenario, story and fix. A summary needs only some of the
    /// fixes.
    bool explains_all = true;
};

struct AuditedFile {
    std::string path;
    config_files::FileKind kind = config_files::FileKind::broker;
    std::vector<std::string> ignored;  ///< keys that have no effect on the audit
};

struct FileChange {
    std::string file;  ///< empty if none of the given files has a place for it
    config_files::Spelled spelled;
    std::string rule = {};  ///< the cause that it removes: `acks-not-all`
    std::string note = {};
};

struct Finding {
    Question question = Question::loss;
    scenario::FaultModel model = scenario::FaultModel::one_broker;
    /// Whether the failure can happen; nothing if that could not be judged.
    std::optional<bool> possible;
    std::uint64_t runs = 0;  ///< until it was found, or in all
    /// Why it was not judged, or why the settings do not guarantee a "no".
    std::string reason;

    // The rest is set only if the failure is possible.
    std::string check;  ///< for `explain --check`
    std::string faults, cause, result;
    std::vector<std::string> steps = {};  ///< each with its time
    std::string scenario_text;
    std::string scenario_path;  ///< set by whoever saves it
    std::vector<FileChange> fix;
    bool is_fix_complete = false;  ///< false: it removes only the failure that `check` names
    std::vector<std::string>
        advice;  ///< how the fix was tested and what it costs, or why there is none
    /// The name of an earlier finding with the same failure, if this one only repeats it.
    std::string same_as = {};
    bool is_only_gaps =
        false;  ///< it would be judged, but for settings that are unknown or not modeled
    /// Not empty if the runs were storms of several models. `model` is then one of them.
    std::vector<scenario::FaultModel> combined = {};

    std::vector<scenario::FaultModel> models() const {
        return combined.empty() ? std::vector{model} : combined;
    }
    /// `one-broker` or `combined`.
    std::string_view column() const {
        return combined.empty() ? scenario::to_string(model) : "combined";
    }
    /// `loss-one-broker`.
    std::string name() const;
};

struct Requirement {
    std::string guarantee;
    std::optional<bool> holds;  ///< nothing if it could not be judged
    std::string text;
};

struct Audit {
    std::string language = "en";
    std::vector<AuditedFile> files;
    std::string simulated;  ///< the configuration, in one line
    std::vector<std::string> assumed;
    /// What can affect delivery, but could not be simulated.
    std::vector<std::string> not_modeled;
    std::vector<scenario::FaultModel> models;
    std::vector<Finding> findings;  ///< by question, then by model
    std::vector<Requirement> required;
    std::vector<std::string> defects;  ///< runs that showed a bug in Brokerscope
    std::uint64_t runs = 0;
    bool is_complete = true;
    std::vector<std::string> warnings = {};  ///< about risks that the fault models do not try
    /// If no model alone breaks a guarantee: those that were also searched together. The questions
    /// about that guarantee then have one more finding.
    std::vector<scenario::FaultModel> combined = {};
};

/// The table, the stories and the notes.
std::string to_text(const Audit& audit, bool color);

}  // namespace brokerscope::sim::audit
