#include "sim/crash_test/trial/result_reader.h"

#include "core/base/printable.h"
#include "sim/session/inspect/topic_content.h"
#include "sim/session/served_run.h"
#include "sim/tell/report/report_text.h"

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

void ResultReader::run_query(const ResultCheck& check, const WaitUntil& wait_until) {
    const Launch launch = trial_.workspace.query(check.argument());
    const auto query = ProcessTree::start(launch);
    if (query) wait_until([&] { return (*query)->status().has_value(); }, query_limit);
    trial_.outcome.results[check.what] = lines_of(launch.output);
    constexpr ExitStatus not_ended = INT64_MIN;
    const ExitStatus status = query ? (*query)->status().value_or(not_ended) : not_ended;
    const Items errors = lines_of(launch.errors);
    // grep exits with 1 when it has no lines to print.
    const bool has_failed = status != 0 && !(status == 1 && errors.empty());
    if (has_failed && trial_.outcome.ending == Ending::caught_up) {
        trial_.outcome.ending = Ending::query_failed;
        trial_.outcome.detail = fmt::format(
            "{}: {}", core::printable(check.what),
            !query                ? query.error()
            : status == not_ended ? trial_.say("it did not end within {} s", query_limit)
            : !errors.empty()     ? errors.back()
                                  : trial_.say("it failed without a message"));
    }
    std::error_code ignored;
    for (const std::string& path : {launch.output, launch.errors})
        std::filesystem::remove(path, ignored);
}

void ResultReader::read_topics() {
    Run& run = trial_.server.run();
    const scenario::Scenario whole = run.whole_scenario();
    const auto records_of = [&](const std::string& name) {
        const scenario::Topic* topic = whole.topic(name);
        return topic != nullptr ? content_of(run, *topic, ContentChoice{.reads_committed = true})
                                : std::vector<StoredRecord>{};
    };
    std::set<std::string> unchecked = trial_.outcome.written_topics;
    std::erase_if(unchecked, is_internal);
    for (const std::string& topic : trial_.spec.dead_letters) {
        for (const StoredRecord& record : records_of(topic)) {
            std::string& text = trial_.outcome.dead_letters.emplace_back(item_of(record, ""));
            for (const auto& [name, value] : record.headers)
                text += " " + core::printable(value.value_or(""));
        }
        unchecked.erase(topic);
    }
    std::vector<ResultCheck> checks = trial_.spec.checks;
    if (checks.empty())
        for (const std::string& topic : unchecked)
            checks.push_back({std::string(topic_prefix) + topic});
    for (const ResultCheck& check : checks) {
        if (!check.is_topic() || trial_.outcome.results.contains(check.what)) continue;
        std::vector<StoredRecord> records;
        for (const std::string& topic : check.topics()) {
            std::ranges::move(records_of(topic), std::back_inserter(records));
            unchecked.erase(topic);
        }
        const std::string field = check.field();
        Items& items = trial_.outcome.results[check.what];
        for (const StoredRecord& record : records) items.push_back(item_of(record, field));
        if (!trial_.is_reference()) continue;
        trial_.outcome.fields[check.what] = identifying_fields(records);
        const auto has_field = [&](const StoredRecord& one) {
            return field_of(one, field).has_value();
        };
        if (field.empty() || records.empty() || std::ranges::any_of(records, has_field)) continue;
        trial_.outcome.ending = Ending::query_failed;
        trial_.outcome.detail = trial_.say("{}: no record has this field. The first is {:.200}",
                                           core::printable(check.what), items.front());
    }
    for (const std::string& topic : unchecked)
        trial_.outcome.unchecked_records[topic] = records_of(topic).size();
}

void ResultReader::save_run() {
    Run& run = trial_.server.run();
    const Report report = run.report();
    for (const CheckRow& row : report.checks) {
        if (row.name == "lost-acked") {
            trial_.outcome.lost_acked = std::max(trial_.outcome.lost_acked, row.found);
            for (const CheckRow::Seen& seen : row.witnesses)
                for (const auto& [what, items] : trial_.outcome.results)
                    trial_.outcome.has_lost_acked_results |=
                        std::ranges::count(ResultCheck{what}.topics(),
                                           seen.partition.substr(0, seen.partition.rfind('/'))) > 0;
        }
        if (row.name == "dup-log")
            trial_.outcome.duplicated_by_retry =
                std::max(trial_.outcome.duplicated_by_retry, row.found);
    }
    run.recorder().finish();
    if (!trial_.is_reference()) history_.add_cluster_history();
    // The program writes to the same disk, so if that is full, its results prove nothing either.
    if (const auto saved =
            save_recording(trial_.folder + "/" + recording_file, trial_.spec.header, run);
        !saved) {
        trial_.outcome.ending = Ending::cannot_serve;
        trial_.outcome.detail =
            saved.error() + ". Free some space, or set TMPDIR to another folder.";
    }
}

}  // namespace brokerscope::sim::crash_test
