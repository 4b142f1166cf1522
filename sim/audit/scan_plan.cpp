// From units to the configurations that are simulated.
#include "core/base/printable.h"
#include "sim/audit/scan.h"
#include "sim/scenario/config_files/text.h"

#include <algorithm>

namespace brokerscope::sim::audit {

namespace {

using config_files::Link;
using config_files::Topic;
using config_files::Unit;

bool has_nodes(const Unit& unit) { return std::ranges::any_of(unit.files, &ConfigFile::has_nodes); }
bool has_clients(const Unit& unit) {
    return std::ranges::any_of(unit.files, &ConfigFile::has_clients);
}

/// `billing` and `billing:prod` both select `services/billing:prod`.
bool is_selected(const std::string& name, std::string_view wanted) {
    const std::string end = fmt::format("/{}", wanted);
    return wanted.empty() || ("/" + name).ends_with(end) || ("/" + name).contains(end + ":");
}

ConfigFile assumed_brokers() {
    const std::string name(config_files::assumed_cluster);
    return {.path = name,
            .brokers = {{.settings = {{"default.replication.factor", "3", {name}},
                                      {"min.insync.replicas", "2", {name}}}}}};
}

/// Each line that a finding about the file's nodes or topics can point to.
std::vector<config_files::Origin> places_in(const ConfigFile& file) {
    std::vector<config_files::Origin> places{{file.path, 1}};
    const auto add = [&](const config_files::Block& block, const config_files::Settings& settings) {
        places.push_back({block.file, block.line});
        for (const config_files::Setting& one : settings) places.push_back(one.origin);
    };
    for (const auto* nodes : {&file.brokers, &file.controller_nodes})
        for (const config_files::Broker& node : *nodes) add(node.block, node.settings);
    for (const Topic& topic : file.topics) {
        add(topic.block, topic.settings);
        if (topic.replication_factor) places.push_back(topic.replication_factor->origin);
    }
    for (const auto& one : file.placeholders) places.push_back(one.origin);
    for (const auto& one : file.unknowns) places.push_back(one.origin);
    return places;
}

}  // namespace

/// Adds the cases of one unit.
class ScanPlan::Planner {
public:
    Planner(ScanPlan& plan, const std::vector<Unit>& all, const Unit& unit)
        : plan_(plan), all_(all), unit_(unit), row_(plan.rows_[unit.row]) {}

    /// Returns the first error.
    std::string run() && {
        if (const auto& failure = unit_.failure) {
            add_unread(failure->origin, failure->why.in(plan_.options_.language), failure->key);
            if (!failure->entry.empty()) plan_.unread_.back().entry = failure->entry;
            return {};
        }
        if (unit_.linked_by != Link::none) row_.links.insert(unit_.linked_by);
        for (const std::size_t cluster : unit_.clusters) add_on(cluster, false);
        if (!unit_.clusters.empty()) return error_;
        add_on(std::nullopt, false);
        if (has_nodes(unit_) || (!has_clients(unit_) && unit_.linked_by == Link::none))
            return error_;
        row_.clusters.emplace(config_files::assumed_cluster);
        // A cluster's own row tries neither transactions nor the topics that clients create.
        const bool may_need_more = is_transactional_ || !unit_.topics.empty();
        for (std::size_t i = 0; i < all_.size() && may_need_more && unit_.linked_by == Link::none;
             ++i)
            if (has_nodes(all_[i]) && plan_.rows_[all_[i].row].kind != RowKind::development)
                add_on(i, true);
        return error_;
    }

private:
    void add_unread(const config_files::Origin& origin, std::string text, const std::string& key,
                    std::string topic = {}) {
        plan_.unread_.push_back({.level = Problem::Level::not_judged,
                                 .rule = "not-judged",
                                 .unit = unit_.name,
                                 .topic = std::move(topic),
                                 .origin = origin,
                                 .text = std::move(text),
                                 .key = key,
                                 .row = unit_.row,
                                 .source_row = unit_.row,
                                 .entry = entry_to_accept(key)});
    }

    /// The unit's files, then those of the cluster, and for a client those of the cluster's topics.
    Case case_on(std::optional<std::size_t> cluster) const {
        const auto files = std::make_shared<std::vector<ConfigFile>>(unit_.files);
        const auto places = std::make_shared<Places>();
        for (std::size_t i = 0; cluster && i < all_.size(); ++i) {
            const bool is_its_topics = has_clients(unit_) && !has_clients(all_[i]) &&
                                       std::ranges::count(all_[i].clusters, *cluster) > 0;
            if (i != *cluster && !is_its_topics) continue;
            for (const ConfigFile& file : all_[i].files) {
                if (file.has_clients()) continue;
                files->push_back(file);
                for (const config_files::Origin& place : places_in(file))
                    places->try_emplace({place.file, place.line}, all_[i].row);
            }
        }
        // Clients get it without asking, but a topic only on the user's word.
        if (!cluster && unit_.linked_by == Link::audit_file && !has_clients(unit_))
            files->push_back(assumed_brokers());
        return {.unit = unit_.name,
                .files = files,
                .row = unit_.row,
                .cluster = cluster ? plan_.rows_[all_[*cluster].row].name : "",
                .borrowed = places};
    }

    void add_on(std::optional<std::size_t> cluster, bool is_guess) {
        Case base = case_on(cluster);
        base.is_guess = is_guess;
        if (cluster && !is_guess) row_.clusters.insert(base.cluster);
        const std::string& wanted = plan_.options_.topic;
        std::vector<const Topic*> topics;
        std::set<std::string> declared;
        for (std::size_t i = 0; i < base.files->size(); ++i)
            for (const Topic& topic : (*base.files)[i].topics) {
                if (topic.name.starts_with("__") || (!wanted.empty() && topic.name != wanted))
                    continue;
                declared.insert(topic.name);
                if (i < unit_.files.size()) topics.push_back(&topic);
            }
        if (topics.empty() && (wanted.empty() || (has_clients(unit_) && !declared.empty())))
            topics.push_back(nullptr);
        if (!is_guess || is_transactional_)
            for (const Topic* topic : topics) add(base, topic);
        if (wanted.empty() && !declared.empty()) add_created_topics(std::move(base), declared);
    }

    /// A topic that no file declares gets the brokers' defaults, if they create it.
    void add_created_topics(Case base, const std::set<std::string>& declared) {
        std::vector<std::string> created;
        std::ranges::set_difference(unit_.topics, declared, std::back_inserter(created));
        if (created.empty() || std::ranges::none_of(*base.files, &ConfigFile::has_nodes)) return;
        std::vector<ConfigFile> files = *base.files;
        for (ConfigFile& file : files) {
            std::erase_if(file.topics,
                          [](const Topic& one) { return !one.name.starts_with("__"); });
            for (const config_files::Broker& broker : file.brokers)
                if (const auto* creates =
                        find_setting(broker.settings, "auto.create.topics.enable");
                    creates != nullptr && creates->value == "false")
                    return;
        }
        base.files = std::make_shared<std::vector<ConfigFile>>(std::move(files));
        base.is_created = true;
        for (std::string& name : created) {
            base.topic = std::move(name);
            add(base, nullptr);
        }
    }

    void add(Case one, const Topic* topic) {
        if (topic != nullptr) one.topic = topic->name;
        auto intake = take_in(*one.files, plan_.options_, topic);
        if (intake) {
            is_transactional_ = is_transactional_ || intake->setup.is_transactional();
            one.scenario = searched_text(intake->setup);
            one.intake = *std::move(intake);
            return plan_.cases_.push_back(std::move(one));
        }
        if (one.is_guess) return;  // the cluster's own row has that error
        // The message starts with FILE or FILE:LINE.
        const std::string place = intake.error().substr(0, intake.error().find(": "));
        const auto line = config_files::to_count(place.substr(place.rfind(':') + 1));
        add_unread({line ? place.substr(0, place.rfind(':')) : place, line.value_or(1)},
                   intake.error().substr(place.size() + 2), "file", one.topic);
        if (error_.empty()) error_ = intake.error();
    }

    ScanPlan& plan_;
    const std::vector<Unit>& all_;
    const Unit& unit_;
    InventoryRow& row_;
    bool is_transactional_ = false;
    std::string error_;
};

std::expected<ScanPlan, std::string> ScanPlan::make(config_files::Units units, AuditOptions options,
                                                    bool is_strict, std::string_view unit) {
    ScanPlan plan;
    plan.options_ = std::move(options);
    plan.suppressions_ = std::move(units.suppressions);
    plan.is_of_named_files_ = is_strict;
    if (units.all.empty())
        return std::unexpected("no Kafka settings or clients found. Supported files:\n" +
                               config_files::supported_kinds());
    for (config_files::Row& row : units.rows) plan.rows_.push_back({std::move(row)});
    bool has_unit = false;
    for (const Unit& one : units.all) {
        InventoryRow& row = plan.rows_[one.row];
        if (!is_selected(one.name, unit) && row.name != unit) continue;
        has_unit = true;
        if (row.kind == RowKind::development && unit.empty() && plan.options_.topic.empty()) {
            row.is_listed = true;
            continue;
        }
        const std::size_t before = plan.cases_.size() + plan.unread_.size();
        if (std::string error = Planner(plan, units.all, one).run(); is_strict && !error.empty())
            return std::unexpected(std::move(error));
        if (plan.cases_.size() + plan.unread_.size() == before) continue;
        if (row.kind == RowKind::development) row.kind = RowKind::cluster;
        row.is_listed = true;
        if (plan.units_.empty() || plan.units_.back() != one.name) plan.units_.push_back(one.name);
        if (std::ranges::count(row.units, one.name) == 0) row.units.push_back(one.name);
    }
    if (!has_unit)
        return std::unexpected(fmt::format("--unit {}: there is no such unit; --list shows them",
                                           core::printable(unit)));
    if (plan.cases_.empty() && !plan.options_.topic.empty())
        return std::unexpected(fmt::format("--topic {}: the files describe no such topic",
                                           core::printable(plan.options_.topic)));
    if (plan.units_.empty()) plan.add_empty_scan(units.all.front());
    return plan;
}

void ScanPlan::add_empty_scan(const Unit& development) {
    const config_files::Origin origin{rows_[development.row].origin.file, 1};
    units_.push_back(development.name);
    unread_.push_back({.level = Problem::Level::not_judged,
                       .rule = "not-judged",
                       .unit = development.name,
                       .origin = origin,
                       .text = Wording{options_.language}(msg(
                           "only a development cluster was found; to audit it, name this file")),
                       .key = "development",
                       .row = development.row,
                       .source_row = development.row,
                       .entry = entry_to_accept("development")});
}

std::size_t ScanPlan::row_with(const Case& one, const config_files::Origin& origin) {
    const auto found = one.borrowed->find({origin.file, origin.line});
    return found == one.borrowed->end() ? one.row : found->second;
}

std::size_t ScanPlan::searches() const {
    std::set<std::string_view> scenarios;
    for (const Case& one : cases_) scenarios.insert(one.scenario);
    return scenarios.size();
}

}  // namespace brokerscope::sim::audit
