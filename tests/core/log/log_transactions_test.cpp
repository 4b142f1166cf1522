// What a log knows about transactions, and that it still knows it after a crash or a compaction.

#include "core/record/control.h"
#include "tests/core/log/log_fixture.h"

#include <map>

namespace brokerscope::tests {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class LogTransactions : public LogTest {
protected:
    Bytes next_batch(std::int64_t producer, std::string_view key) {
        BatchBuilder builder({.transactional = true});
        builder.append(
            {.timestamp = machine.env->time.wall(), .key = as_bytes(key), .value = as_bytes(key)});
        builder.set_producer(ProducerId{producer}, ProducerEpoch{0},
                             Sequence{sequences_[producer]++});
        return builder.finish();
    }
    std::expected<AppendInfo, LogError> append_with(const Bytes& batch, TransactionProof proof) {
        Bytes scratch;
        const auto valid = validate_client_append(
            batch, {.produce_version = 9, .topic = log->config(), .now = WallTime{0}}, scratch);
        return log->append_as_leader(valid.value(), LeaderEpoch{0}, proof);
    }
    void write(std::int64_t producer, std::string_view key = "a") {
        ASSERT_TRUE(append_with(next_batch(producer, key), {.is_required = false}));
    }
    void finish(std::int64_t producer, bool commit) {
        ASSERT_TRUE(log->append_marker({ProducerId{producer}, ProducerEpoch{0}, commit},
                                       MarkerRule::not_lower, LeaderEpoch{0}));
    }
    std::int64_t stable(std::int64_t high_watermark) {
        log->on_high_watermark(Offset{high_watermark});
        return log->last_stable_offset(Offset{high_watermark}).value;
    }
    /// The first offsets.
    std::vector<std::int64_t> aborted(std::int64_t from = 0) const {
        std::vector<std::int64_t> found;
        for (const AbortedTxn& one : log->aborted_between(Offset{from}, log->log_end_offset()))
            found.push_back(one.first_offset.value);
        return found;
    }
    void compact() {
        ASSERT_TRUE(log->roll());
        log->begin_compaction(log->find_dirt(Offset{0}, Offset{stable(end())}));
        while (log->compact_step().value()) {
        }
    }

private:
    std::map<std::int64_t, std::int32_t> sequences_;
};

TEST_F(LogTransactions, hold_back_everything_until_their_marker_is_replicated) {
    open();
    append({});
    write(1);
    append({});
    EXPECT_EQ(stable(3), 1);
    finish(1, true);
    EXPECT_EQ(stable(3), 1);
    EXPECT_EQ(stable(4), 4);
}

TEST_F(LogTransactions, cannot_begin_if_a_marker_arrives_during_the_verification) {
    open();
    const auto guard = log->start_verification(ProducerId{1}, ProducerEpoch{0}, Sequence{0}, false);
    finish(1, false);
    EXPECT_EQ(append_with(next_batch(1, "a"), {.guard = guard.value()}).error(),
              LogError::invalid_txn_state);
    EXPECT_EQ(stable(end()), end());
}

TEST_F(LogTransactions, are_recovered_after_a_crash) {
    open();
    write(1);
    ASSERT_TRUE(log->roll());
    write(2);
    finish(1, false);
    ASSERT_TRUE(log->roll());
    write(1);
    finish(1, false);
    restart();
    EXPECT_THAT(aborted(), ElementsAre(0, 3));
    EXPECT_EQ(stable(5), 1);
    ASSERT_TRUE(log->flush());
    lose_power();
    EXPECT_THAT(aborted(), ElementsAre(0, 3));
    EXPECT_THAT(aborted(3), ElementsAre(3));
    EXPECT_EQ(stable(5), 1);
}

TEST_F(LogTransactions, are_open_again_when_their_marker_is_truncated) {
    open();
    write(1);
    finish(1, false);
    ASSERT_TRUE(log->truncate_to(Offset{1}, Offset{1}));
    EXPECT_THAT(aborted(), IsEmpty());
    EXPECT_EQ(stable(1), 0);
    finish(1, true);
    restart();
    EXPECT_THAT(aborted(), IsEmpty());
}

TEST_F(LogTransactions, do_not_replace_a_committed_value_if_they_are_aborted) {
    options.config.compacted = true;
    open();
    write(1);
    finish(1, true);
    write(1);
    finish(1, false);
    write(1, "b");
    finish(1, true);
    compact();
    EXPECT_THAT(read(0), ElementsAre(0, 1, 3, 4, 5));
}

}  // namespace
}  // namespace brokerscope::tests
