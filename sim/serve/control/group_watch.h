#pragma once
// What the coordinators know right now, from the events of a run: members, committed offsets and
// open transactions.

#include "core/base/types.h"
#include "core/trace/event_sink.h"

#include <map>
#include <set>
#include <string>
#include <utility>

namespace brokerscope::sim {

class Run;
class Server;

class GroupWatch final : private core::trace::EventSink {
public:
    struct Group {
        std::map<core::TopicPartition, core::Offset> offsets;
        std::set<std::string> members;  ///< their IDs
        /// The topics that each of them has been assigned.
        std::map<std::string, std::set<std::string>> topics;
        core::Duration lock_duration;  ///< of a share group, whose `offsets` are its start offsets
    };

    /// `run` outlives it. Only events from now on are known.
    explicit GroupWatch(Run& run);
    ~GroupWatch() override;
    GroupWatch(const GroupWatch&) = delete;
    GroupWatch& operator=(const GroupWatch&) = delete;

    /// Asks the coordinators for the offsets that were committed before.
    void load_offsets(Server& server);

    const std::map<std::string, Group>& groups() const { return groups_; }
    /// Empty if there is no such group.
    const Group& group(const std::string& id) const;
    /// By transactional.id.
    const std::set<std::string>& open_transactions() const { return open_transactions_; }

    /// Is there a record at or after `offset` that a read_committed consumer would get?
    bool has_records_from(const core::TopicPartition& partition, core::Offset offset);
    /// Has the group committed all such records?
    bool has_committed_all(const std::string& id, const core::TopicPartition& partition);

private:
    struct Answer {
        core::Offset high_watermark;
        bool has_records = false;
        bool has_open = false;  ///< records in or behind an open transaction
    };
    void load_share_offsets(Server& server, std::size_t broker, const std::string& id);
    void on_event(const core::trace::Event& event) override;

    Run& run_;
    std::map<std::string, Group> groups_;
    std::set<std::string> open_transactions_;
    /// The latest for each partition, by offset: finding one means reading the log.
    std::map<core::TopicPartition, std::map<core::Offset, Answer>> answers_;
};

}  // namespace brokerscope::sim
