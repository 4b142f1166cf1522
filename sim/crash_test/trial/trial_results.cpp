// Collects what the program has left behind. See trial.h.

#include "core/base/printable.h"
#include "sim/crash_test/storms.h"
#include "sim/crash_test/trial/trial.h"
#include "sim/session/served_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

namespace brokerscope::sim::crash_test {

namespace {

constexpr Seconds query_limit = 60;

Items lines_of(const std::string& path) {
    Items lines;
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
        if (line.ends_with('\r')) line.pop_back();
        if (!line.empty()) lines.push_back(core::printable(line));
    }
    return lines;
}

/// Kafka Streams rewrites these freely.
bool is_internal(const std::string& topic) {
    return topic.ends_with("-changelog") || topic.ends_with("-repartition");
}

}  // namespace

void Trial::run_query(const ResultCheck& check) {
    const Launch launch = workspace_.query(check.argument());
    const auto query = ProcessTree::start(launch);
    if (query) wait_until([&] { return (*query)->status().has_value(); }, query_limit);
    outcome_.results[check.what] = lines_of(launch.output);
    constexpr ExitStatus not_ended = INT64_MIN;
    const ExitStatus status = query ? (*query)->status().value_or(not_ended) : not_ended;
    const Items errors = lines_of(launch.errors);
    // grep exits with 1 when it has no lines to print.
    const bool has_failed = status != 0 && !(status == 1 && errors.empty());
    if (has_failed && outcome_.ending == Ending::caught_up) {
        outcome_.ending = Ending::query_failed;
        outcome_.detail =
            fmt::format("{}: {}", core::printable(check.what),
                        !query                ? query.error()
                        : status == not_ended ? say_("it did not end within {} s", query_limit)
                        : !errors.empty()     ? errors.back()
                                              : say_("it failed without a message"));
    }
    std::error_code ignored;
    for (const std::string& path : {launch.output, launch.errors})
        std::filesystem::remove(path, ignored);
}

void Trial::read_topics() {
    Run& run = server_.run();
    const scenario::Scenario whole = run.whole_scenario();
    const auto records_of = [&](const std::string& name) {
        const scenario::Topic* topic = whole.topic(name);
        return topic != nullptr ? content_of(run, *topic, ContentChoice{.reads_committed = true})
                                : std::vector<StoredRecord>{};
    };
    std::set<std::string> unchecked = outcome_.written_topics;
    std::erase_if(unchecked, is_internal);
    for (const std::string& topic : spec_.dead_letters) {
        for (const StoredRecord& record : records_of(topic)) {
            std::string& text = outcome_.dead_letters.emplace_back(item_of(record, ""));
            for (const auto& [name, value] : record.headers)
                text += " " + core::printable(value.value_or(""));
        }
        unchecked.erase(topic);
    }
    std::vector<ResultCheck> checks = spec_.checks;
    if (checks.empty())
        for (const std::string& topic : unchecked)
            checks.push_back({std::string(topic_prefix) + topic});
    for (const ResultCheck& check : checks) {
        if (!check.is_topic() || outcome_.results.contains(check.what)) continue;
        std::vector<StoredRecord> records;
        for (const std::string& topic : check.topics()) {
            std::ranges::move(records_of(topic), std::back_inserter(records));
            unchecked.erase(topic);
        }
        const std::string field = check.field();
        Items& items = outcome_.results[check.what];
        for (const StoredRecord& record : records) items.push_back(item_of(record, field));
        if (!is_reference()) continue;
        outcome_.fields[check.what] = identifying_fields(records);
        const auto has_field = [&](const StoredRecord& one) {
            return field_of(one, field).has_value();
        };
        if (field.empty() || records.empty() || std::ranges::any_of(records, has_field)) continue;
        outcome_.ending = Ending::query_failed;
        outcome_.detail = say_("{}: no record has this field. The first is {:.200}",
                               core::printable(check.what), items.front());
    }
    for (const std::string& topic : unchecked)
        outcome_.unchecked_records[topic] = records_of(topic).size();
}

void Trial::read_inputs() {
    std::map<std::pair<core::TopicPartition, core::Offset>, int> parts;
    for (int part = 1; part <= part_; ++part)
        for (const StoredRecord& record : parts_[static_cast<std::size_t>(part - 1)])
            parts[{{divided_topic(spec_), record.partition}, record.offset}] = part;
    const scenario::Scenario whole = server_.run().whole_scenario();
    for (const scenario::Topic& topic : whole.cluster.topics) {
        if (std::ranges::count(fetched_, topic.name, &core::TopicPartition::topic) == 0) continue;
        for (StoredRecord& record :
             content_of(server_.run(), topic, ContentChoice{.reads_committed = true})) {
            const core::TopicPartition partition{topic.name, record.partition};
            const core::Offset offset = record.offset;
            const auto known = parts.find({partition, offset});
            const int part = known == parts.end() ? 0 : known->second;
            if (!fetched_.contains(partition) ||
                (part == 0 && outcome_.written_topics.contains(topic.name) &&
                 offset >= initial_ends_[partition]))
                continue;
            const auto has_passed = [&](const std::string& group) {
                const auto& offsets = groups_.group(group).offsets;
                return offsets.contains(partition) && offsets.at(partition) > offset;
            };
            // One group may be done while another has stalled.
            const bool is_committed =
                std::ranges::any_of(outcome_.groups, has_passed) &&
                std::ranges::all_of(plan_.baseline.commits, [&](const auto& group) {
                    return !group.second.contains(partition) || has_passed(group.first);
                });
            outcome_.inputs.push_back({topic.name, offset.value, std::move(record),
                                       offset < fetched_to_[partition], is_committed, part});
        }
    }
}

void Trial::save_run() {
    Run& run = server_.run();
    const Report report = run.report();
    for (const CheckRow& row : report.checks) {
        if (row.name == "lost-acked") {
            outcome_.lost_acked = std::max(outcome_.lost_acked, row.found);
            for (const CheckRow::Seen& seen : row.witnesses)
                for (const auto& [what, items] : outcome_.results)
                    outcome_.has_lost_acked_results |=
                        std::ranges::count(ResultCheck{what}.topics(),
                                           seen.partition.substr(0, seen.partition.rfind('/'))) > 0;
        }
        if (row.name == "dup-log")
            outcome_.duplicated_by_retry = std::max(outcome_.duplicated_by_retry, row.found);
    }
    run.recorder().finish();
    if (!is_reference()) add_cluster_history();
    // The program writes to the same disk, so if that is full, its results prove nothing either.
    if (const auto saved = save_recording(folder_ + "/" + recording_file, spec_.header, run);
        !saved) {
        outcome_.ending = Ending::cannot_serve;
        outcome_.detail = saved.error() + ". Free some space, or set TMPDIR to another folder.";
    }
}

}  // namespace brokerscope::sim::crash_test
