#include "sim/audit/units/audit_file.h"

#include "core/base/printable.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

using core::ConfigRole;
using Type = YamlNode::Type;

std::string library_ids() {
    std::set<std::string_view> ids;
    for (const ClientLibrary& library : client_library_table())
        for (const LibraryVersions& some : library.versions) ids.insert(some.id);
    return fmt::format("{}", fmt::join(ids, ", "));
}

/// A row or key can appear twice, as it does after two pieces of advice were pasted.
class AuditFileReader {
public:
    AuditFileReader(Project& project, const Document& document, Statements& all)
        : project_(project),
          document_(document),
          reading_(project.start(document, {})),
          all_(all) {}

    std::string read() && {
        const YamlNode& root = document_.root();
        if (document_.syntax != Document::Syntax::yaml) fail(root, "this is not YAML");
        if (root.exists() && root.type != Type::map) fail(root, "expected a map of sections");
        if (document_.nodes.size() > 1) fail(document_.nodes[1], "expected only one document");
        for (const YamlNode& section : root.children) {
            if (section.key == "brokerscope_audit") {
                if (section.text != "1") fail(section, "this release reads only format 1");
            } else if (!is_one_of(section.key, {"applications", "infrastructure"})) {
                fail(section, "unknown section; expected applications or infrastructure");
            } else if (is_map(section, "the names of rows")) {
                for (const YamlNode& row : section.children)
                    read_row(row, section.key == "applications");
            }
        }
        return std::move(reading_.error);
    }

private:
    void fail(const YamlNode& at, const std::string& message) {
        reading_.fail(at.line, core::printable((at.key.empty() ? "" : at.key + ": ") + message));
    }

    bool is_map(const YamlNode& node, std::string_view of) {
        if (node.exists() && node.type != Type::map)
            fail(node, fmt::format("expected a map with {}", of));
        return node.type == Type::map;
    }

    void read_row(const YamlNode& node, bool is_application) {
        const std::string below = project_.name_of(folder_of(document_.path), "");
        // At the root of a scan, rows have these names in place of their folder's.
        const std::string name = below.empty()                             ? node.key
                                 : is_one_of(node.key, {"app", "cluster"}) ? below
                                                                           : below + "/" + node.key;
        if (find_statement(all_, is_application, name) == nullptr)
            all_.push_back({is_application, name, reading_.origin_of(node.entry("")),
                            below.empty() ? "" : below + "/"});
        Statement& statement = all_[static_cast<std::size_t>(
            find_statement(all_, is_application, name) - all_.data())];
        if (is_map(node, "cluster, log, library, settings or accept"))
            for (const YamlNode& part : node.children) read_part(part, statement);
    }

    void read_part(const YamlNode& part, Statement& statement) {
        if (part.key == "cluster") {
            for (const YamlNode& one : part.type == Type::list ? part.children : std::vector{part})
                statement.clusters.push_back(one.entry("cluster"));
        } else if (part.key == "log" && statement.is_application) {
            read_log(part, statement);
        } else if (part.key == "library" && statement.is_application) {
            read_library(part, statement);
        } else if (part.key == "settings") {
            if (is_map(part, "Kafka's settings, or {}")) read_settings(part, statement);
        } else if (part.key == "accept") {
            if (is_map(part, "a reason for each rule or unknown")) read_accepted(part, statement);
        } else {
            fail(part, statement.is_application
                           ? "unknown key; expected cluster, log, library, settings or accept"
                           : "unknown key; expected cluster, settings or accept");
        }
    }

    /// If the last value won, an appended line could hide an unsafe one above it.
    void fail_as_contradiction(const YamlNode& at) {
        fail(at, "an earlier entry for this row has another value; keep the one that is in use");
    }

    void read_library(const YamlNode& part, Statement& statement) {
        const LibraryVersions* library = find_library_versions(part.text);
        if (library == nullptr)
            fail(part, "choose one of " + library_ids());
        else if (statement.library != nullptr && statement.library != library)
            fail_as_contradiction(part);
        else
            statement.library = library;
    }

    void read_log(const YamlNode& part, Statement& statement) {
        const Document* log = project_.include(path_from(document_.path, part.text));
        if (log == nullptr)
            fail(part, "there is no such file in the audited folder");
        else if (log->syntax != Document::Syntax::log)
            fail(part, "that file has no \"ProducerConfig values:\" or \"ConsumerConfig values:\"");
        else if (!statement.log.empty() && statement.log != log->path)
            fail_as_contradiction(part);
        else
            statement.log = log->path;
    }

    void read_settings(const YamlNode& part, Statement& statement) {
        Settings& settings =
            statement.settings ? *statement.settings : statement.settings.emplace();
        for (const YamlNode& one : part.children) {
            if (one.text.empty() || one.text == "VALUE" || one.text.contains("${"))
                fail(one, "write the value that is in use");
            const std::optional<Setting> earlier = extract(settings, one.key);
            reading_.add(settings, one.key, one.entry(one.key));
            const Setting* stated = find_setting(settings, one.key);
            if (earlier && stated != nullptr && stated->value != earlier->value)
                fail_as_contradiction(one);
        }
    }

    void read_accepted(const YamlNode& part, Statement& statement) {
        for (const YamlNode& one : part.children) {
            if (one.text.empty() || one.text == "REASON") fail(one, "write why you accept it");
            statement.accepted[one.key] = one.text;
        }
    }

    Project& project_;
    const Document& document_;
    Reading reading_;
    Statements& all_;
};

void fill_placeholder(ConfigFile& file, const Placeholder& hole, const Setting& value) {
    for (Topic& topic : file.topics) {
        if (!hole.topic.empty() && topic.name != hole.topic) continue;
        if (value.name == "replication.factor" &&
            (!hole.topic.empty() || !topic.replication_factor))
            topic.replication_factor = value;
        else if (!hole.topic.empty())
            put(topic.settings, value);
    }
    for (auto* nodes : {&file.brokers, &file.controller_nodes})
        for (Broker& node : *nodes)
            if (hole.topic.empty() && find_setting(node.settings, value.name) == nullptr)
                node.settings.push_back(value);
}

}  // namespace

std::expected<Statements, std::string> read_audit_files(Project& project) {
    Statements all;
    for (const Document* document : project.pending()) {
        if (document->name != audit_file_name) continue;
        project.claim(*document);
        if (std::string error = AuditFileReader(project, *document, all).read(); !error.empty())
            return std::unexpected(std::move(error));
    }
    return all;
}

const Statement* find_statement(const Statements& all, bool is_application, std::string_view row) {
    const auto found = std::ranges::find_if(all, [&](const Statement& one) {
        return one.is_application == is_application && one.row == row;
    });
    return found == all.end() ? nullptr : &*found;
}

bool is_for_role(std::string_view name, ConfigRole role) {
    const bool produces = core::find_config(ConfigRole::producer, name) != nullptr;
    const bool consumes = core::find_config(ConfigRole::consumer, name) != nullptr ||
                          name == "enable.auto.offset.store";
    if (!produces && !consumes &&
        (name == "replication.factor" || core::find_config(ConfigRole::topic, name) != nullptr))
        return false;
    return role == ConfigRole::producer ? produces || !consumes : consumes || !produces;
}

void use_settings(ConfigFile& file, const Settings& stated) {
    for (const Setting& setting : stated) {
        if (file.producer && is_for_role(setting.name, ConfigRole::producer))
            put(file.producer->settings, setting);
        if (file.consumer && is_for_role(setting.name, ConfigRole::consumer))
            put(file.consumer->settings, setting);
        file.safe_code.erase(setting.name);
        std::erase_if(file.placeholders, [&](const Placeholder& hole) {
            if (hole.setting != setting.name || hole.filled) return false;
            fill_placeholder(file, hole, setting);
            return true;
        });
    }
}

}  // namespace brokerscope::sim::config_files
