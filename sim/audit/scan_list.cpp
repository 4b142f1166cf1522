// What a plan shows without a simulation: the effective values, and a new audit file.
#include "core/base/printable.h"
#include "sim/audit/scan.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <nlohmann/json.hpp>

namespace brokerscope::sim::audit {

namespace {

using ListJson = nlohmann::ordered_json;

/// What the files set, and the defaults that decide most.
ListJson effective_values(const Setup& setup) {
    ListJson values = ListJson::array();
    const auto add = [&](ConfigRole role, std::string_view name, const std::string& value,
                         const config_files::Origin& origin) {
        values.push_back({{"role", to_string(role)},
                          {"name", name},
                          {"value", value},
                          {"file", origin.line > 0 ? ListJson(origin.file) : ListJson()},
                          {"line", origin.line}});
    };
    if (setup.topic.file != nullptr || setup.broker.file != nullptr)
        add(ConfigRole::topic, "replication.factor", std::to_string(setup.replication_factor),
            setup.replication_origin);
    for (const SetupPart* part : {&setup.topic, &setup.broker, &setup.producer, &setup.consumer}) {
        if (part->file == nullptr) continue;
        for (const auto& [name, value] : part->values)
            add(part->role, name, value.value, value.origin);
        for (const char* name : {"min.insync.replicas", "acks", "enable.idempotence",
                                 "auto.offset.reset", "enable.auto.commit"})
            if (part != &setup.topic && !part->values.contains(name) &&
                core::find_config(part->role, name) != nullptr)
                add(part->role, name, part->get(name), {});
    }
    return values;
}

constexpr std::string_view audit_file_start =
    R"(# What `brokerscope audit` cannot learn from the other files. Each row can have:
#   cluster: NAME             the cluster that it runs on, a list of them, or assumed
#   log: FILE                 a startup log with "ProducerConfig values:" (applications on the JVM)
#   library: NAME             the client whose defaults apply, such as java or librdkafka
#   settings: {acks: all}     what its code or its deployment sets, by the Java client's names
#   accept: {RULE: REASON}    a finding or an unknown that you accept
brokerscope_audit: 1
)";

}  // namespace

std::string ScanPlan::list(bool as_json) const {
    const Wording say{options_.language};
    ListJson all = ListJson::array();
    std::string text;
    const auto add = [&](const Case& one, std::string_view kind, const ListJson& values,
                         const std::vector<std::string>& unknown) {
        const std::string &unit = one.unit, &topic = one.topic;
        all.push_back({{"unit", unit},
                       {"topic", topic},
                       {"kind", kind},
                       {"settings", values},
                       {"not_judged", unknown},
                       {"row", rows_[one.row].name},
                       {"cluster", one.cluster.empty() ? ListJson() : ListJson(one.cluster)}});
        text += core::printable(unit + (topic.empty() ? "" : ", topic " + topic) +
                                (one.cluster.empty() ? "" : ", on " + one.cluster) +
                                (kind.empty() ? "" : fmt::format(" ({})", kind))) +
                "\n";
        for (const ListJson& value : values)
            text += core::printable(fmt::format(
                        "  {:<9}{:<44} {}", value.value("role", ""),
                        value.value("name", "") + "=" + value.value("value", ""),
                        value["file"].is_null()
                            ? say("default")
                            : place_of({value.value("file", ""), value.value("line", 0)}))) +
                    "\n";
        for (const std::string& why : unknown)
            text += core::printable(say("  not judged: {}", why)) + "\n";
    };
    for (const Case& one : cases_) {
        if (one.is_guess) continue;
        std::vector<std::string> unknown;
        ListJson values = effective_values(one.intake.setup);
        for (const Gap& gap : one.intake.gaps) {
            unknown.push_back(place_of(gap.origin) + ": " + gap.text);
            for (ListJson& value : values)
                if (value["file"].is_null() && gap.key.ends_with(value.value("name", "")))
                    value["value"] = "?";
        }
        add(one, to_string(one.files->front().kind), values, unknown);
    }
    for (const Problem& one : unread_)
        add({.unit = one.unit, .topic = one.topic, .row = one.row}, "", ListJson::array(),
            {place_of(one.origin) + ": " + one.text});
    for (const InventoryRow& row : rows_)
        if (row.is_listed && row.kind == RowKind::development)
            text +=
                core::printable(say("{}: a development cluster, which is not audited", row.name)) +
                "\n";
    return as_json
               ? ListJson{{"units", all}}.dump(1, ' ', false, ListJson::error_handler_t::replace) +
                     "\n"
               : text;
}

std::string ScanPlan::audit_file() const {
    // Suggestions are comments, so that the new file changes no verdict.
    std::map<std::size_t, std::set<std::string>> entries;
    for (const Problem& one : unread_) entries[one.row].insert(one.entry);
    for (const Case& one : cases_)
        for (const Gap& gap : one.intake.gaps)
            if (!one.is_guess && row_with(one, gap.origin) == one.row)
                entries[one.row].insert(gap.entry);
    std::string text(audit_file_start);
    for (const bool is_application : {true, false}) {
        text += is_application ? "\napplications:\n" : "\ninfrastructure:\n";
        for (std::size_t i = 0; i < rows_.size(); ++i) {
            const InventoryRow& row = rows_[i];
            if (!row.is_listed || (row.kind == RowKind::application) != is_application) continue;
            text += fmt::format("  {}:  # {}\n", scenario::yaml_scalar(row.name),
                                core::printable(row.library.empty() ? "not read" : row.library));
            if (is_application && row.clusters.contains(std::string(config_files::assumed_cluster)))
                text += fmt::format("    # cluster: {}\n", config_files::assumed_cluster);
            for (const std::string& entry : entries[i])
                text += fmt::format("    # {}\n", core::printable(entry));
        }
    }
    return text;
}

}  // namespace brokerscope::sim::audit
