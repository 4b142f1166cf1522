#include "sim/serve/control/control_records.h"

#include "sim/scenario/format/forms.h"
#include "sim/serve/control/control_json.h"
#include "sim/serve/control/record_writer.h"
#include "sim/serve/security/base64.h"
#include "sim/serve/server.h"
#include "sim/session/inspect/topic_content.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

using nlohmann::ordered_json;

namespace {

using security::from_base64;
using security::to_base64;

constexpr std::int64_t records_max = 10'000;

std::expected<bool, std::string> wants_base64(const ordered_json& asked) {
    const ordered_json encoding = asked.value("encoding", ordered_json("utf-8"));
    if (encoding != "utf-8" && encoding != "base64")
        return std::unexpected(R"("encoding" must be "utf-8" or "base64")");
    return encoding == "base64";
}

bool is_count(const ordered_json& json, std::int64_t most = INT64_MAX) {
    return json.is_number_unsigned() &&
           json.get<std::uint64_t>() <= static_cast<std::uint64_t>(most);
}

std::expected<ContentChoice, std::string> choice_of(const ordered_json& asked,
                                                    const scenario::Topic& topic) {
    const ordered_json limit = asked.value("limit", ordered_json(std::uint64_t{records_max}));
    if (!is_count(limit, records_max) || limit == 0)
        return std::unexpected(fmt::format("\"limit\" must be from 1 to {}", records_max));
    const ordered_json level = asked.value("isolation.level", ordered_json("read_uncommitted"));
    if (level != "read_uncommitted" && level != "read_committed")
        return std::unexpected(
            R"("isolation.level" must be "read_uncommitted" or "read_committed")");
    ContentChoice choice{.records_max = limit.get<std::size_t>(),
                         .reads_committed = level == "read_committed"};
    const ordered_json from = asked.value("from", ordered_json(0U));
    if (is_count(from)) {
        for (std::int32_t index = 0; index < topic.partitions_max(); ++index)
            choice.from[index] = core::Offset{from.get<std::int64_t>()};
        return choice;
    }
    const std::string usage = fmt::format(
        R"("from" must be an offset, or offsets by partition such as {{"0": 5}}; {} has {} )"
        "partition(s)",
        topic.name, topic.partitions_max());
    if (!from.is_object() || from.empty()) return std::unexpected(usage);
    for (const auto& item : from.items()) {
        const std::int64_t index = scenario::parse_integer(item.key()).value_or(-1);
        if (index < 0 || index >= topic.partitions_max() || !is_count(item.value()))
            return std::unexpected(usage);
        choice.from[static_cast<std::int32_t>(index)] =
            core::Offset{item.value().get<std::int64_t>()};
    }
    return choice;
}

ordered_json json_of(const StoredRecord& record, bool is_base64) {
    const auto shown = [&](const std::optional<std::string>& bytes) -> ordered_json {
        if (!bytes) return nullptr;
        return is_base64 ? to_base64(*bytes) : *bytes;
    };
    ordered_json headers = ordered_json::array();
    for (const auto& [name, content] : record.headers)
        headers.push_back(ordered_json::array({name, shown(content)}));
    return {{"partition", record.partition},       {"offset", record.offset.value},
            {"timestamp", record.timestamp.value}, {"key", shown(record.key)},
            {"value", shown(record.value)},        {"headers", std::move(headers)}};
}

/// Sets `into` to the bytes that `json` stands for. False if it stands for none.
bool read_bytes(const ordered_json& json, bool is_base64, std::optional<std::string>& into) {
    if (!json.is_string()) return json.is_null();
    into = is_base64 ? from_base64(json.get<std::string>()) : json.get<std::string>();
    return into.has_value();
}

bool read_headers(const ordered_json& json, bool is_base64, StoredRecord& record) {
    return json.is_array() && std::ranges::all_of(json, [&](const ordered_json& header) {
               if (!header.is_array() || header.size() != 2 || !header[0].is_string()) return false;
               record.headers.emplace_back(header[0].get<std::string>(), std::nullopt);
               return read_bytes(header[1], is_base64, record.headers.back().second);
           });
}

std::expected<StoredRecord, std::string> record_of(const ordered_json& json, bool is_base64) {
    StoredRecord record{.partition = -1, .timestamp = core::WallTime{-1}};
    const ordered_json fields = json.is_object() ? json : ordered_json{{"value", json}};
    for (const auto& item : fields.items()) {
        const std::string& key = item.key();
        const ordered_json& value = item.value();
        if (key == "key" || key == "value") {
            if (!read_bytes(value, is_base64, key == "key" ? record.key : record.value))
                return std::unexpected(fmt::format("\"{}\" must be {} or null", key,
                                                   is_base64 ? "base64" : "a string"));
        } else if (key == "headers") {
            if (!read_headers(value, is_base64, record))
                return std::unexpected("\"headers\" must be a list of [name, value]");
        } else if (key != "partition" && key != "timestamp") {
            return std::unexpected(fmt::format(
                R"(a record has no key {}; its keys are "key", "value", "headers", "partition" )"
                R"(and "timestamp")",
                json_text(key)));
        } else if (!is_count(value, key == "partition" ? INT32_MAX : INT64_MAX)) {
            return std::unexpected(fmt::format("\"{}\" must be an integer of at least 0", key));
        } else if (key == "partition") {
            record.partition = value.get<std::int32_t>();
        } else {
            record.timestamp = core::WallTime{value.get<std::int64_t>()};
        }
    }
    return record;
}

}  // namespace

Control::Result read_records(Run& run, const ordered_json& asked) {
    const ordered_json& name = asked["read"];
    if (!name.is_string()) return std::unexpected("\"read\" must be a topic name");
    const scenario::Scenario whole = run.whole_scenario();
    const scenario::Topic* topic = whole.topic(name.get<std::string>());
    if (topic == nullptr)
        return std::unexpected(fmt::format("topic {} does not exist", json_text(name)));
    const auto is_base64 = wants_base64(asked);
    if (!is_base64) return std::unexpected(is_base64.error());
    auto choice = choice_of(asked, *topic);
    if (!choice) return std::unexpected(choice.error());
    const std::size_t limit = choice->records_max++;
    std::vector<StoredRecord> stored = content_of(run, *topic, *choice);
    const bool is_truncated = stored.size() > limit;
    if (is_truncated) stored.pop_back();
    ordered_json records = ordered_json::array();
    for (const StoredRecord& record : stored) {
        records.push_back(json_of(record, *is_base64));
        choice->from[record.partition] = record.offset + 1;
    }
    if (!is_truncated) return fmt::format("\"records\": {}", json_text(records));
    ordered_json next;
    for (const auto& [index, offset] : choice->from) next[std::to_string(index)] = offset.value;
    return fmt::format(R"("records": {}, "next": {}, "truncated": true)", json_text(records),
                       json_text(next));
}

Control::Result write_records(Server& server, const ordered_json& asked) {
    const ordered_json& topic = asked["write"];
    if (!topic.is_string() || !scenario::is_topic_name(topic.get<std::string>()))
        return std::unexpected("\"write\" must be a topic name");
    if (!asked.contains("records") || !asked["records"].is_array())
        return std::unexpected(
            R"("write" needs a list of "records", such as ["a", {"key": "k", "value": "b"}])");
    const auto is_base64 = wants_base64(asked);
    if (!is_base64) return std::unexpected(is_base64.error());
    std::vector<StoredRecord> records;
    for (const ordered_json& json : asked["records"]) {
        auto record = record_of(json, *is_base64);
        if (!record)
            return std::unexpected(
                fmt::format("record {}: {}", records.size() + 1, record.error()));
        records.push_back(*std::move(record));
    }
    if (const auto done = produce(server, topic.get<std::string>(), records); !done)
        return std::unexpected(done.error());
    ordered_json written = ordered_json::array();
    for (const StoredRecord& record : records)
        written.push_back({{"partition", record.partition}, {"offset", record.offset.value}});
    return "\"written\": " + json_text(written);
}

std::expected<StoredRecord, std::string> parse_record(std::string_view text) {
    // Copying a deeper value would overflow the stack. A header is at depth 3.
    const auto is_shallow = [](int depth, auto, const auto&) { return depth < 8; };
    ordered_json json = ordered_json::parse(text, is_shallow, false);
    if (json.is_discarded())
        return std::unexpected(R"(expected JSON, such as {"key": "k", "value": "v"})");
    if (!json.is_object()) return record_of(json, false);
    const auto is_base64 = wants_base64(json);
    if (!is_base64) return std::unexpected(is_base64.error());
    json.erase("encoding");
    json.erase("offset");  // so that the output of `read` is valid input
    return record_of(json, *is_base64);
}

}  // namespace brokerscope::sim
