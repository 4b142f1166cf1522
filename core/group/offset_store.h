#pragma once
// The committed offsets of groups, as the records of one partition of `__consumer_offsets` tell
// them (OffsetMetadataManager.java).
//
// A record counts as soon as it is in the log, but nobody may hear of it before it is committed: a
// leader that loses its place may lose it. So an offset has one committed value and, behind it,
// those that are on their way; a reader says which he wants.

#include "core/base/types.h"
#include "core/protocol/groups/group_records.h"
#include "core/trace/name.h"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

enum class OffsetView : std::uint8_t { committed, latest };

/// Who wrote an offset; told when it is committed.
struct Committer {
    trace::Name client;
    std::int32_t generation = -1;
};

class OffsetStore {
public:
    /// A record at `at` says: `value`, or that the offset is forgotten. Pre: `at` ascends.
    void apply(const OffsetCommitKey& key, std::optional<OffsetCommitValue> value, Offset at,
               const Committer& by);

    /// What became true by a commit: no value: forgotten, and `before` was the last one.
    struct News {
        std::string_view group;
        std::string_view topic;
        std::int32_t partition = 0;
        const OffsetCommitValue* value = nullptr;
        const OffsetCommitValue* before = nullptr;
        Committer by;
    };
    /// All records below `hw` are committed: calls `tell(const News&)` for each that was not, in
    /// the order of the log.
    template <class Tell>
    void commit_up_to(Offset hw, Tell&& tell) {
        while (!uncommitted_.empty() && uncommitted_.front().at < hw) {
            const Uncommitted next = uncommitted_.front();
            uncommitted_.pop_front();
            Entry& entry = next.partition->second;
            Version& version = entry.pending.front();
            tell(News{.group = next.group->first,
                      .topic = next.topic->first,
                      .partition = next.partition->first,
                      .value = version.value ? &*version.value : nullptr,
                      .before = entry.committed ? &*entry.committed : nullptr,
                      .by = version.by});
            settle(next);
        }
    }

    /// Null: none.
    const OffsetCommitValue* find(std::string_view group, std::string_view topic,
                                  std::int32_t partition, OffsetView view) const;
    /// Calls `visit(topic, partition, value)` for each of the group's, ordered by topic.
    template <class Visit>
    void for_each(std::string_view group, OffsetView view, Visit&& visit) const {
        const auto topics = groups_.find(group);
        if (topics == groups_.end()) return;
        for (const auto& [topic, partitions] : topics->second)
            for (const auto& [partition, entry] : partitions)
                if (const OffsetCommitValue* value = entry.seen_in(view))
                    visit(std::string_view(topic), partition, *value);
    }
    /// Has the group any, as of the latest record?
    bool has_any(std::string_view group) const;
    /// How many there are, of all groups, as of the latest record.
    std::int32_t count() const { return count_; }

private:
    struct Version {
        std::optional<OffsetCommitValue> value;
        Committer by;
    };
    struct Entry {
        std::optional<OffsetCommitValue> committed;
        std::vector<Version> pending;  ///< in the order of the log

        const OffsetCommitValue* seen_in(OffsetView view) const;
    };
    using Partitions = std::map<std::int32_t, Entry>;
    using Topics = std::map<std::string, Partitions, std::less<>>;
    using Groups = std::map<std::string, Topics, std::less<>>;
    /// An entry is not removed while a record of it is on its way.
    struct Uncommitted {
        Offset at;
        Groups::iterator group;
        Topics::iterator topic;
        Partitions::iterator partition;
    };

    void settle(const Uncommitted& committed);

    Groups groups_;
    std::deque<Uncommitted> uncommitted_;
    std::int32_t count_ = 0;
};

}  // namespace brokerscope::core
