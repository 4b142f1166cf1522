#pragma once
// The audit of many units, with one verdict and one list of causes. Equal settings are searched
// once.

#include "sim/audit/setup.h"
#include "sim/audit/units/units.h"

#include <memory>
#include <set>

namespace brokerscope::sim::audit {

/// The path of a snapshot that was just taken.
inline constexpr std::string_view live_cluster = "live cluster";

/// One cause, in one unit and topic.
struct Problem {
    enum class Level : std::uint8_t { error, not_judged, warning };
    Level level = Level::error;
    std::string rule;
    std::string unit = {};
    std::string topic = {};            ///< empty unless the unit describes it
    config_files::Origin origin = {};  ///< the setting, or the block that lacks it
    std::string text = {};
    std::vector<FileChange> fix = {};
    /// What is unknown. Without it, nobody can accept that the unit is not judged.
    std::string key = {};
    std::set<std::string> breaks = {};  ///< guarantees; empty for an outage, which breaks all
    std::size_t audit = 0;              ///< where `finding` is, in `Scan::audits`
    std::string finding = {};           ///< the name of its counterexample, if it has one
    std::string suppressed_because = {};
    bool is_in_baseline = false;
    std::size_t row = 0;         ///< in `Scan::rows`
    std::size_t source_row = 0;  ///< whose files have the cause: `row`, or that of its cluster
    std::string entry = {};      ///< what the audit file needs under `source_row` to clear it
    std::string option = {};     ///< what clears it for files that the user has named

    bool is_accepted() const { return is_in_baseline || !suppressed_because.empty(); }
    bool fails() const { return level != Level::warning && !is_accepted(); }
};

using RowKind = config_files::Row::Kind;

struct InventoryRow : config_files::Row {
    bool is_listed = false;               ///< no option has left it out
    std::set<std::string> clusters = {};  ///< those that it was judged on
    std::set<config_files::Link> links = {};
    std::vector<std::string> units = {};

    /// Of the audit file.
    std::string_view section() const {
        return kind == RowKind::application ? "applications" : "infrastructure";
    }
};

/// One distinct configuration of a unit.
struct UnitAudit {
    std::string unit;
    std::vector<std::string> topics;  ///< the first was audited, and the others are equal to it
    Audit audit;
};

struct Scan {
    std::string language = "en";
    std::vector<std::string> units;
    std::vector<UnitAudit> audits;
    std::vector<Problem> problems;
    std::vector<std::string> required;
    /// The risks that every cluster has, what no run found but the settings allow, and other
    /// remarks.
    std::set<std::string> normal, risks, notes;
    std::uint64_t runs = 0;
    bool is_complete = true;
    bool excludes_power = false;  ///< a power loss was searched, but counts as normal
    std::vector<InventoryRow> rows = {};
    bool is_of_named_files = false;

    /// Of one unit, or of all. Nothing if it could not be judged. An empty `guarantee` is any.
    std::optional<bool> holds(std::string_view guarantee = {}, std::string_view unit = {}) const;
    /// Null if it has none.
    const Finding* counterexample(const Problem& problem) const;
};

/// Rule, unit, topic and key.
using Baseline = std::set<std::array<std::string, 4>>;
std::expected<Baseline, std::string> parse_baseline(std::string_view text);

class Searches;

/// What is to be simulated for each unit and topic.
class ScanPlan {
public:
    /// With `is_strict`, an invalid value is an error. Otherwise its unit is not judged. `unit`
    /// selects some by name.
    static std::expected<ScanPlan, std::string> make(config_files::Units units,
                                                     AuditOptions options, bool is_strict,
                                                     std::string_view unit = {});

    /// The units with their effective values and origins.
    std::string list(bool as_json) const;
    /// An audit file with each row, which states nothing yet.
    std::string audit_file() const;
    /// The number of distinct scenarios.
    std::size_t searches() const;
    /// Throws what `search_faults` throws.
    Scan run(const Baseline& baseline = {}) const;

private:
    class Planner;
    /// For a file and line, the row that has it.
    using Places = std::map<std::pair<std::string, std::int32_t>, std::size_t>;

    struct Case {
        std::string unit;
        std::string topic = {};
        std::shared_ptr<const std::vector<ConfigFile>> files = {};
        Intake intake = {};
        std::string scenario = {};
        std::size_t row = 0;
        std::string cluster = {};                     ///< empty: its own, or the assumed one
        std::shared_ptr<const Places> borrowed = {};  ///< in the files of `cluster`
        bool is_created = false;  ///< the brokers create `topic` on its first use
        /// Nothing links the unit to `cluster`. A failure there is no error, but prevents a pass.
        bool is_guess = false;
    };

    static std::size_t row_with(const Case& one, const config_files::Origin& origin);
    /// A pass must have seen something.
    void add_empty_scan(const config_files::Unit& development);
    /// Adds the case's causes to `scan`. `positions` has the place of each distinct audit.
    void judge(const Case& one, const AuditOptions& options, Searches& searches, Scan& scan,
               std::map<std::string, std::size_t>& positions) const;
    static void try_guess(const Case& one, AuditOptions options, Searches& searches, Scan& scan);
    void accept(Scan& scan, const Baseline& baseline) const;

    AuditOptions options_;
    std::vector<std::string> units_;
    std::vector<InventoryRow> rows_;
    bool is_of_named_files_ = false;
    std::vector<Case> cases_;
    std::vector<Problem> unread_;
    std::vector<config_files::Suppression> suppressions_;
};

struct TextOptions {
    bool color = false;
    bool verbose = false;
    /// For the commands in fixes, if the cluster is live: `--bootstrap-server HOST:PORT`.
    std::string connection = {};
    bool names_options = true;  ///< of the command, at the end
};
std::string verdict_of(const Scan& scan);
std::string to_text(const Scan& scan, const TextOptions& options);
std::string to_json(const Scan& scan);
/// One page that needs no other file.
std::string to_html(const Scan& scan);
std::string to_sarif(const Scan& scan);
std::string to_junit(const Scan& scan);
std::string to_baseline(const Scan& scan);

}  // namespace brokerscope::sim::audit
