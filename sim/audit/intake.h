#pragma once
// The state of `take_in` while it turns files into a setup. Internal to this module.

#include "sim/audit/setup.h"

#include <algorithm>
#include <set>

namespace brokerscope::sim::audit {

class IntakeBuilder {
public:
    IntakeBuilder(const std::vector<ConfigFile>& all_files, const AuditOptions& audit_options)
        : files(all_files), options(audit_options), say{audit_options.language} {}

    const std::vector<ConfigFile>& files;
    const AuditOptions& options;
    const Wording say;
    Intake result;
    std::string error;  ///< the first one

    /// Adds the modeled settings to `part`, and takes note of the others. A default of a framework
    /// or image does not replace a value that `part` has.
    void add(SetupPart& part, const ConfigFile& file, const config_files::Settings& settings);
    /// Records a gap if `file` has a placeholder without a value for a setting of `part` that
    /// matters.
    void check_placeholders(const SetupPart& part, const ConfigFile& file);
    /// Records gaps for what `file` could not read. Returns whether one may replace a default.
    bool check_unknowns(const ConfigFile& file);
    /// Returns false if the user has waived the key.
    bool add_gap(const std::string& key, const config_files::Origin& origin, std::string text,
                 bool only_consumer = false, std::string entry = {}, std::string option = {});
    bool has_gap(std::string_view key) const {
        return std::ranges::count(result.gaps, key, &Gap::key) > 0;
    }
    void assume(std::string text);
    void fail(std::string message);
    /// Whether the user has asked to treat this key as not set.
    bool is_waived(std::string_view name, std::string_view spelling) const;
    /// Fills in `result.files`, and notes unknown keys and placeholders.
    void list_files();

private:
    /// What became of a key. If several roles read it, the highest counts.
    enum class Use : std::uint8_t { unknown, ignored, used };

    Use add_setting(SetupPart& part, const ConfigFile& file, const config_files::Setting& setting);

    /// By file and spelling.
    std::map<std::pair<std::string, std::string>, Use> uses_;
    /// For an unknown key as written, what it was probably meant to be.
    std::map<std::string, std::string> meant_;
};

// The steps, in order.
void take_in_version(IntakeBuilder& builder);
/// Fills in the settings of brokers and controllers.
void take_in_nodes(IntakeBuilder& builder);
void take_in_topic(IntakeBuilder& builder, const config_files::Topic* wanted);
/// Chooses the brokers and partitions to simulate.
void take_in_cluster(IntakeBuilder& builder);

}  // namespace brokerscope::sim::audit
