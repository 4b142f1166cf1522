#pragma once
// The file `acknowledged-offsets`: which records each partition must have at the next start.
//
// Kafka's own checkpoints are seconds old after a kill, so they cannot tell a short log from one
// that was never longer. A line here is rewritten in place when the leader's high watermark moves,
// which is before any response that depends on it.
//
//   TOPIC PARTITION TOPIC-ID START END LEADER-EPOCH CHECKSUM

#include "core/base/types.h"
#include "core/trace/events.h"
#include "sim/platform/files.h"

#include <expected>
#include <filesystem>
#include <functional>
#include <map>
#include <string>

namespace brokerscope::sim::data {

inline constexpr std::string_view acknowledged_file = "acknowledged-offsets";

struct AckedRange {
    std::string topic_id;
    core::Offset start{0};  ///< retention or DeleteRecords may have removed the records before it
    core::Offset end{0};
    /// The last record has this leader epoch. A longer log with an earlier one has other records.
    core::LeaderEpoch epoch{0};
};
using AckedRanges = std::map<core::TopicPartition, AckedRange>;

struct StoredRanges {
    AckedRanges ranges;  ///< of the lines that are intact
    bool is_intact = false;
};
StoredRanges read_acknowledged_offsets(const std::filesystem::path& folder);

class AcknowledgedOffsets {
public:
    /// The ID under which the broker `node` knows a topic.
    using FindTopicId =
        std::function<std::string(core::trace::Name node, const std::string& topic)>;

    /// Replaces the file. Errors name it.
    static std::expected<AcknowledgedOffsets, std::string> create(
        const std::filesystem::path& folder, const AckedRanges& ranges);

    /// Returns false, with errno set, if the file cannot be written.
    [[nodiscard]] bool on_event(const core::trace::Event& event,
                                const core::trace::NameTable& names, const FindTopicId& find_id);

private:
    struct Line {
        core::TopicPartition partition;
        AckedRange range;
        std::int64_t position = 0;
        core::trace::Name leader = {};
        core::LeaderEpoch leader_epoch{0};
        core::Offset leader_start{0};  ///< the first offset of that epoch
    };

    Line& line_of(core::trace::Partition partition, const core::trace::NameTable& names);
    bool store(const Line& line) const;

    platform::File file_;
    std::int64_t size_ = 0;
    std::map<core::TopicPartition, Line> lines_;
    std::map<core::trace::Partition, Line*> by_name_;  ///< saves comparing names at each event
};

}  // namespace brokerscope::sim::data
