#include "sim/serve/data/acknowledged_offsets.h"

#include "core/base/assert.h"
#include "core/base/hash.h"
#include "core/log/checkpoint_file.h"
#include "sim/judge/trace/files/whole_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <fstream>

namespace brokerscope::sim::data {

namespace {

constexpr std::string_view acknowledged_heading = "brokerscope.acknowledged 1";

/// Its length depends only on the partition.
std::string acknowledged_line(const core::TopicPartition& partition, const AckedRange& range) {
    const std::string fields =
        fmt::format("{} {} {:-<22} {:019} {:019} {:010}", partition.topic, partition.partition,
                    range.topic_id, range.start.value, range.end.value, range.epoch.value);
    return fmt::format("{} {:016x}\n", fields, core::hash64(fields));
}

bool add_acknowledged_line(const std::string& line, AckedRanges& ranges) {
    const std::vector<std::string_view> words = core::words_of(line);
    if (words.size() != 7) return false;
    const auto number = [&](std::size_t index) {
        return core::number_of(words[index]).value_or(0);
    };
    const core::TopicPartition partition{std::string(words[0]),
                                         static_cast<std::int32_t>(number(1))};
    const AckedRange range{std::string(words[2]), core::Offset{number(3)}, core::Offset{number(4)},
                           core::LeaderEpoch{static_cast<std::int32_t>(number(5))}};
    if (acknowledged_line(partition, range) != line + '\n') return false;
    ranges[partition] = range;
    return true;
}

}  // namespace

StoredRanges read_acknowledged_offsets(const std::filesystem::path& folder) {
    std::ifstream file(folder / acknowledged_file, std::ios::binary);
    std::string line;
    StoredRanges stored{.is_intact = std::getline(file, line) && line == acknowledged_heading};
    while (std::getline(file, line)) stored.is_intact &= add_acknowledged_line(line, stored.ranges);
    return stored;
}

std::expected<AcknowledgedOffsets, std::string> AcknowledgedOffsets::create(
    const std::filesystem::path& folder, const AckedRanges& ranges) {
    AcknowledgedOffsets offsets;
    std::string text = fmt::format("{}\n", acknowledged_heading);
    for (const auto& [partition, range] : ranges) {
        offsets.lines_[partition] = {partition, range, std::ssize(text)};
        text += acknowledged_line(partition, range);
    }
    offsets.size_ = std::ssize(text);
    const std::string path = (folder / acknowledged_file).generic_string();
    if (const auto written = write_whole_file(path, text); !written)
        return std::unexpected(written.error());
    offsets.file_ = platform::File::open(path, platform::File::Mode::existing);
    if (!offsets.file_) return std::unexpected(fmt::format("{}: {}", path, std::strerror(errno)));
    return offsets;
}

AcknowledgedOffsets::Line& AcknowledgedOffsets::line_of(core::trace::Partition partition,
                                                        const core::trace::NameTable& names) {
    Line*& known = by_name_[partition];
    if (known != nullptr) return *known;
    const core::TopicPartition named{std::string(names.text(partition.topic)), partition.index};
    const auto [entry, is_new] = lines_.try_emplace(named, Line{named, {}, size_});
    if (is_new) size_ += std::ssize(acknowledged_line(named, {}));
    known = &entry->second;
    return *known;
}

bool AcknowledgedOffsets::store(const Line& line) const {
    ASSERT(line.range.epoch.value >= 0 && line.range.topic_id.size() <= 22, "the length is fixed");
    return file_.write(line.position,
                       core::as_bytes(acknowledged_line(line.partition, line.range)));
}

bool AcknowledgedOffsets::on_event(const core::trace::Event& event,
                                   const core::trace::NameTable& names,
                                   const FindTopicId& find_id) {
    if (const auto* moved = std::get_if<core::trace::HwAdvanced>(&event.payload)) {
        const auto known = by_name_.find(moved->partition);
        if (moved->role != core::trace::Role::leader || known == by_name_.end()) return true;
        Line& line = *known->second;
        if (line.leader != event.node || moved->hw <= line.range.end) return true;
        line.range.end = moved->hw;
        if (moved->hw > line.leader_start) line.range.epoch = line.leader_epoch;
        return store(line);
    }
    if (const auto* led = std::get_if<core::trace::LeaderStarted>(&event.payload)) {
        Line& line = line_of(led->partition, names);
        std::string topic_id = find_id(event.node, line.partition.topic);
        if (topic_id != line.range.topic_id) line.range = {.topic_id = std::move(topic_id)};
        line.leader = event.node;
        line.leader_epoch = led->epoch;
        line.leader_start = led->log_end_offset;
        // A simulated fault has lost records, and this run's report says so.
        if (led->log_end_offset < line.range.end) line.range.epoch = core::LeaderEpoch{0};
        line.range.end = std::min(std::max(line.range.end, led->hw), led->log_end_offset);
        line.range.start = std::min(line.range.start, line.range.end);
        return store(line);
    }
    // Each replica applies retention itself. The event comes before any file is deleted.
    if (const auto* cut = std::get_if<core::trace::LogStartAdvanced>(&event.payload)) {
        Line& line = line_of(cut->partition, names);
        line.range.start = std::max(line.range.start, cut->log_start_offset);
        return store(line);
    }
    return true;
}

}  // namespace brokerscope::sim::data
