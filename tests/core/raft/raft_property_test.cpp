// Raft's safety after every input of random histories, and its liveness once the faults end. The
// properties are those of Kafka's RaftEventSimulationTest.

#include "tests/core/raft/raft_quorum.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope::tests {
namespace {

class RandomRaftHistory {
public:
    explicit RandomRaftHistory(std::uint64_t seed)
        : random_(core::RandomStream::named(seed, "faults")),
          quorum_(2 + static_cast<int>(seed % 4), seed) {
        quorum_.after_each_input = [this] { check(); };
        quorum_.latency = [this]() -> std::optional<core::Duration> {
            const std::uint64_t draw = random_.below(100);
            if (draw == 0) return std::nullopt;
            return random_.uniform(core::milliseconds(1), core::milliseconds(draw < 4 ? 1500 : 80));
        };
    }

    void run() {
        for (int step = 0; step < 100 && violation.empty(); ++step) {
            act(1 + static_cast<int>(random_.below(static_cast<std::uint64_t>(quorum_.size()))));
            quorum_.run_for(random_.uniform({}, core::milliseconds(1200)));
        }
        quorum_.heal();
        quorum_.latency = [] { return core::milliseconds(5); };
        for (int id = 1; id <= quorum_.size(); ++id)
            if (!quorum_.node(id).raft) quorum_.start(id);
        quorum_.run_for(core::seconds(20));
        require(quorum_.leader() != 0, "no leader after the faults ended");
        for (int id = 1; id <= quorum_.size() && violation.empty(); ++id) {
            require(quorum_.committed(id) == quorum_.log(quorum_.leader()), "a voter lags");
            snapshots_fetched +=
                compacted_.contains(id) || !quorum_.node(id).log.latest_snapshot() ? 0 : 1;
        }
    }

    std::string violation;
    int snapshots_fetched = 0;
    bool had_two_leaders = false;  ///< at the same time, in different epochs

private:
    void act(int id) {
        RaftQuorum::Node& node = quorum_.node(id);
        const std::uint64_t draw = random_.below(16);
        if (!node.raft) return quorum_.start(id);
        if (draw == 0) quorum_.power_off(id);
        if (draw == 1) quorum_.isolate(id);
        if (draw == 2) quorum_.cut(id, (id % quorum_.size()) + 1);
        if (draw == 3 || draw == 4) quorum_.heal();
        if (draw == 5 && node.raft->high_watermark() > node.log.log_start_offset()) {
            node.log.compact(node.raft->high_watermark());
            compacted_.insert(id);
        }
        for (int voter = 1; voter <= quorum_.size(); ++voter)
            if (quorum_.node(voter).raft && quorum_.raft(voter).is_leader())
                quorum_.append(voter, static_cast<char>('a' + random_.below(26)));
    }

    void require(bool holds, const char* otherwise) {
        if (!holds && violation.empty()) violation = otherwise;
    }

    void check() {
        int leaders = 0;
        for (int id = 1; id <= quorum_.size(); ++id) {
            const RaftQuorum::Node& node = quorum_.node(id);
            if (!node.raft) continue;
            const core::Raft& raft = *node.raft;
            require(!raft.has_failed(), "a voter was asked to truncate committed records");
            require(std::exchange(epochs_[id], raft.epoch()) <= raft.epoch(), "an epoch fell");
            check_committed(node, static_cast<std::size_t>(raft.high_watermark().value));
            if (!raft.is_leader()) continue;
            had_two_leaders |= ++leaders > 1;
            require(leaders_.try_emplace(raft.epoch(), id).first->second == id,
                    "two leaders in one epoch");
            require(raft.epoch() < committed_in_ || has_all_committed(node.log.records),
                    "a leader lacks committed records");
        }
    }

    void check_committed(const RaftQuorum::Node& node, std::size_t count) {
        require(count <= node.log.records.size(), "the high watermark is beyond the log");
        if (!violation.empty()) return;
        const auto known = static_cast<std::ptrdiff_t>(std::min(count, committed_.size()));
        require(
            std::equal(committed_.begin(), committed_.begin() + known, node.log.records.begin()),
            "committed records differ");
        if (count <= committed_.size()) return;
        committed_ = node.log.records;
        committed_.resize(count);
        committed_in_ = std::max(committed_in_, node.raft->epoch());
        int durable = 0;
        for (int id = 1; id <= quorum_.size(); ++id)
            durable += has_all_committed(quorum_.node(id).log.flushed) ? 1 : 0;
        require(durable * 2 > quorum_.size(), "no majority has synced a committed record");
    }

    bool has_all_committed(const std::vector<MemoryLog::Record>& log) const {
        return log.size() >= committed_.size() &&
               std::equal(committed_.begin(), committed_.end(), log.begin());
    }

    core::RandomStream random_;
    RaftQuorum quorum_;
    std::map<int, core::LeaderEpoch> epochs_;
    std::map<core::LeaderEpoch, int> leaders_;
    std::vector<MemoryLog::Record> committed_;
    core::LeaderEpoch committed_in_{0};
    std::set<int> compacted_;
};

TEST(RaftProperties, hold_under_power_losses_partitions_and_lost_or_late_messages) {
    int snapshots_fetched = 0;
    int with_two_leaders = 0;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        RandomRaftHistory history{seed};
        history.run();
        ASSERT_EQ(history.violation, "") << "seed " << seed;
        snapshots_fetched += history.snapshots_fetched;
        with_two_leaders += history.had_two_leaders ? 1 : 0;
    }
    EXPECT_GT(snapshots_fetched, 10);
    EXPECT_GT(with_two_leaders, 10);
}

}  // namespace
}  // namespace brokerscope::tests
