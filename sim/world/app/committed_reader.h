#pragma once
// What coordinators answer, after the end, when they are asked for all that groups have committed.

#include "core/base/types.h"
#include "core/client/coordinator_client.h"
#include "core/protocol/groups/offset_fetch.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// By group. One that no coordinator answered for is missing.
using CommittedOffsets = std::map<std::string, std::map<core::TopicPartition, core::Offset>>;

/// Asks for one group after the other.
class CommittedReader {
public:
    /// `brokers` and `metadata` outlive it.
    CommittedReader(core::Env& env, core::NetworkClient& brokers, core::ClusterMetadata& metadata,
                    std::vector<std::string> groups);

    void read_on();
    bool is_done() const { return at_ == groups_.size(); }
    const CommittedOffsets& found() const { return found_; }

    /// The connection to a group's coordinator that `id` is; null: it is none.
    core::NetworkClient* network_of(core::ConnectionId id);

private:
    static constexpr std::int64_t failures_max = 20;

    void on_answer(const core::Answer<core::OffsetFetchResponse>& answer);
    void leave_group();

    core::Env& env_;
    core::NetworkClient& brokers_;
    core::ClusterMetadata& metadata_;
    std::vector<std::string> groups_;
    std::size_t at_ = 0;
    /// Of the groups up to this one: an answer may still be in the hands of an earlier one's.
    std::vector<std::unique_ptr<core::CoordinatorClient>> coordinators_;
    bool asking_ = false;
    CommittedOffsets found_;
};

}  // namespace brokerscope::sim
