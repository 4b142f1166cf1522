#include "sim/audit/units/rows.h"

#include "core/base/printable.h"
#include "core/base/shell_word.h"

#include <fmt/format.h>

namespace brokerscope::sim::config_files {

namespace {

using Kind = Row::Kind;

/// For an application that has no manifest, or a cluster.
std::string_view platform_of(const ConfigFile& file) {
    // In the order of `FileKind`.
    constexpr auto names =
        std::to_array<std::string_view>({"properties",     "properties",      "properties",
                                         "properties",     "librdkafka",      "Spring Kafka",
                                         "Compose",        "Strimzi",         "kafka-topics",
                                         "snapshot",       "kafka-clients",   "Kubernetes",
                                         "Helm",           "Terraform",       "Spring Cloud Stream",
                                         "SmallRye Kafka", "Micronaut Kafka", "Kafka Streams",
                                         "Kafka Connect",  "Confluent.Kafka", "unknown"});
    return names.at(static_cast<std::size_t>(file.kind));
}

bool has(const Draft& draft, bool (ConfigFile::*test)() const) {
    return std::ranges::any_of(draft.parts, [&](const Part* part) { return (part->file.*test)(); });
}

class Assembly {
public:
    Assembly(const Project& project, std::vector<Draft> drafts, const Statements& statements)
        : project_(project), drafts_(std::move(drafts)), statements_(statements) {
        for (const std::string& path : project.paths)
            if (("/" + path).ends_with("/Chart.yaml")) charts_.insert(folder_of(path));
    }

    std::expected<Units, std::string> run() && {
        std::ranges::stable_sort(drafts_, {}, &Draft::name);
        std::map<std::string, int> uses;
        for (Draft& draft : drafts_) {
            const bool is_read = draft.parts.front()->failure.key.empty();
            if (const int number = is_read ? ++uses[draft.name] : 1; number > 1)
                draft.name += fmt::format("#{}", number);
            units_.all.push_back({.name = draft.name, .row = row_of(draft)});
            if (has(draft, &ConfigFile::has_nodes) && draft.parts.front()->failure.key.empty())
                clusters_.push_back(units_.all.size() - 1);
        }
        for (const std::size_t index : clusters_)
            if (project_.is_named(drafts_[index].parts.front()->file.path)) named_.push_back(index);
        for (std::size_t i = 0; i < drafts_.size(); ++i) link(i);
        for (const Statement& statement : statements_) check(statement);
        if (!error_.empty()) return std::unexpected(core::printable(error_));
        for (std::size_t i = 0; i < drafts_.size(); ++i) fill(units_.all[i], drafts_[i]);
        return std::move(units_);
    }

private:
    /// The outermost, whose command also renders its subcharts.
    std::optional<std::string> chart_of(const std::string& path) const {
        for (std::size_t end = 0;; end = path.find('/', end) + 1) {
            if (charts_.contains(path.substr(0, end))) return path.substr(0, end);
            if (path.find('/', end) == std::string::npos) return std::nullopt;
        }
    }

    Row new_row(const Draft& draft) const {
        const auto client = std::ranges::find_if(draft.parts, [](const Part* part) {
            return part->is_application || part->file.has_clients();
        });
        Part& part = client != draft.parts.end() ? **client : *draft.parts.front();
        Row row{Kind::topics, draft.name, std::string(platform_of(part.file)), {part.file.path}};
        if (client != draft.parts.end()) {
            row.kind = Kind::application;
            row.name = part.row.empty() ? part.name : part.row;
            if (!part.libraries.empty())
                row.library = fmt::format("{}", fmt::join(part.libraries, ", "));
        } else if (const auto chart = chart_of(part.file.path);
                   chart && (!part.failure.key.empty() || part.file.path.contains("templates/"))) {
            row = {Kind::file, project_.name_of(*chart, "chart"), "Helm", {*chart + "Chart.yaml"}};
            const std::string command =
                fmt::format("helm template {} | brokerscope audit -",
                            core::shell_word(chart->empty() ? "." : *chart));
            // A template that happens to parse can still depend on values.
            part.failure = {
                "chart", part.failure.key.empty() ? Origin{part.file.path, 1} : part.failure.origin,
                translations("this chart is not rendered; audit its result: {}", command)};
        } else if (!part.failure.key.empty()) {
            row = {Kind::file, draft.name, "", row.origin};
        } else if (has(draft, &ConfigFile::has_nodes)) {
            row.kind = is_for_development(project_, part) ? Kind::development : Kind::cluster;
            if (part.file.kind == FileKind::compose)
                row.name = project_.name_of(part.file.path, "");
        }
        return row;
    }

    std::size_t row_of(const Draft& draft) {
        Row row = new_row(draft);
        const auto [known, is_new] =
            rows_.try_emplace({row.kind == Kind::application, row.name}, units_.rows.size());
        if (!is_new) {
            Row& old = units_.rows[known->second];
            if (old.kind != Kind::application && row.kind < old.kind) old.kind = row.kind;
            if (!old.library.contains(row.library) && row.kind == Kind::application &&
                !draft.parts.front()->libraries.empty())
                old.library += ", " + row.library;
            return known->second;
        }
        if (const Statement* statement = statement_of(row)) row.accepted = statement->accepted;
        units_.rows.push_back(std::move(row));
        return known->second;
    }

    const Statement* statement_of(const Row& row) const {
        return find_statement(statements_, row.kind == Kind::application, row.name);
    }
    const Row& row_at(std::size_t unit) const { return units_.rows[units_.all[unit].row]; }

    void link(std::size_t index) {
        Unit& unit = units_.all[index];
        const Draft& draft = drafts_[index];
        const Part& first = *draft.parts.front();
        if (has(draft, &ConfigFile::has_nodes) || first.stands_alone) return;
        const Statement* statement = statement_of(row_at(index));
        if (named_.size() == 1) {
            unit.clusters = named_;
            unit.linked_by = Link::command_line;
        } else if (statement != nullptr && !statement->clusters.empty()) {
            for (const Entry& name : statement->clusters) link_by_name(unit, *statement, name);
            unit.linked_by = Link::audit_file;
        } else {
            link_by_files(unit, first);
        }
    }

    void link_by_name(Unit& unit, const Statement& statement, const Entry& name) {
        if (name.value == assumed_cluster) return;
        const std::size_t before = unit.clusters.size();
        std::set<std::string> known{std::string(assumed_cluster)};
        for (const std::size_t cluster : clusters_) {
            const std::string& own = row_at(cluster).name;
            known.insert(own);
            if (own == statement.folder + name.value ||
                (name.value == "cluster" && own + "/" == statement.folder))
                unit.clusters.push_back(cluster);
        }
        if (unit.clusters.size() == before && error_.empty())
            error_ = fmt::format("{}:{}: cluster: there is no such cluster; choose one of {}",
                                 name.file, name.line, fmt::join(known, ", "));
    }

    /// A label can name the cluster of each environment, unless they are deployed apart.
    void link_by_files(Unit& unit, const Part& part) {
        std::vector<std::size_t> labeled, deployed;
        for (const std::size_t cluster : clusters_) {
            if (row_at(cluster).kind == Kind::development) continue;
            const std::vector<Part*>& parts = drafts_[cluster].parts;
            const auto has_label = [&](const Part* one) {
                return one->file.has_nodes() && one->label == part.label;
            };
            if (!part.label.empty() && std::ranges::none_of(parts, has_label)) continue;
            if (!part.label.empty()) labeled.push_back(cluster);
            if (std::ranges::any_of(parts, [&](const Part* one) {
                    return one->file.has_nodes() &&
                           std::ranges::find_first_of(one->deployments, part.deployments) !=
                               one->deployments.end();
                }))
                deployed.push_back(cluster);
        }
        unit.clusters = deployed.empty() ? labeled : deployed;
        if (!unit.clusters.empty())
            unit.linked_by = part.label.empty() ? Link::deployment : Link::label;
    }

    /// A misspelled name would leave its application on the assumed cluster.
    void check(const Statement& statement) {
        if (rows_.contains({statement.is_application, statement.row}) || !error_.empty() ||
            project_.options.is_partial || !named_.empty())
            return;
        error_ = fmt::format(
            "{}:{}: {}: {}", statement.origin.file, statement.origin.line, statement.row,
            rows_.contains({!statement.is_application, statement.row})
                ? fmt::format("this row belongs under {}",
                              statement.is_application ? "infrastructure" : "applications")
                : "the inventory has no such row; correct its name, or remove it");
    }

    void fill(Unit& unit, const Draft& draft) const {
        const Statement* statement = statement_of(units_.rows[unit.row]);
        if (const Unknown& failure = draft.parts.front()->failure; !failure.key.empty()) {
            unit.failure = failure;
            return;
        }
        for (Part* part : draft.parts) {
            ConfigFile& file = unit.files.emplace_back(std::move(part->file));
            unit.topics.insert(part->topics.begin(), part->topics.end());
            // An unsafe literal overrides the user's word, so those parts have it already.
            if (statement == nullptr || file.kind == FileKind::code) continue;
            if (statement->settings && file.kind != FileKind::log)
                use_settings(file, *statement->settings);
            if (statement->library != nullptr && file.kind <= FileKind::spring)
                use_defaults(file, *statement->library);
        }
    }

    const Project& project_;
    std::vector<Draft> drafts_;
    const Statements& statements_;
    Units units_;
    std::set<std::string> charts_;
    std::map<std::pair<bool, std::string>, std::size_t> rows_;
    std::vector<std::size_t> clusters_, named_;  ///< units
    std::string error_;
};

}  // namespace

bool is_for_development(const Project& project, const Part& part) {
    return part.file.kind == FileKind::compose && part.file.brokers.size() == 1 &&
           !project.is_named(part.file.path) &&
           std::ranges::none_of(part.file.placeholders, [](const Placeholder& one) {
               return one.setting == "replicas" && one.topic.empty() && !one.filled;
           });
}

std::expected<Units, std::string> assemble_units(const Project& project, std::vector<Draft> drafts,
                                                 const Statements& statements) {
    return Assembly(project, std::move(drafts), statements).run();
}

}  // namespace brokerscope::sim::config_files
