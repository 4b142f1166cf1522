// The coordinator's rules where a scenario rarely gets: retries, and the end of the epochs.

#include "core/transaction/transaction_metadata.h"

#include "core/transaction/transaction_transitions.h"

#include <gtest/gtest.h>

namespace brokerscope::core {
namespace {

class TransactionalId : public testing::Test {
protected:
    TransactionalId() { state.producer.id = ProducerId{7}; }

    ErrorCode init(std::optional<TxnProducer> expected = std::nullopt) {
        return apply(decide_init(now(), 60'000, expected));
    }
    ErrorCode add(TxnProducer producer, std::int16_t version) {
        return apply(decide_add(now(), producer, {{"orders", 0}}, version));
    }
    ErrorCode end(TxnProducer producer, bool commit, std::int16_t version) {
        return apply(decide_end(now(), producer, commit, version));
    }
    void write_markers() { apply(completed(state, WallTime{0})); }
    /// Returns the producer that it belonged to.
    TxnProducer commit_one(std::int16_t version) {
        const TxnProducer producer = state.producer;
        EXPECT_EQ(add(producer, version), ErrorCode::none);
        EXPECT_EQ(end(producer, true, version), ErrorCode::none);
        write_markers();
        return producer;
    }

    TransactionMetadata state;

private:
    TxnSituation now() const { return {state, false, WallTime{0}, next_id_}; }
    ErrorCode apply(const TxnDecision& decision) {
        if (!decision) return decision.error();
        const TransactionMetadata next = decision->value_or(state);
        EXPECT_TRUE(!decision->has_value() || is_valid_transition(state, next));
        state = next;
        return ErrorCode::none;
    }

    NextProducerId next_id_ = [] { return ProducerId{8}; };
};

TEST_F(TransactionalId, cannot_skip_or_reverse_a_decision_or_lose_a_partition_or_an_epoch) {
    ASSERT_EQ(init(), ErrorCode::none);
    EXPECT_FALSE(is_valid_transition(state, prepared(state, true, 2, WallTime{0})));
    ASSERT_EQ(add(state.producer, 2), ErrorCode::none);
    const TransactionMetadata commit = prepared(state, true, 2, WallTime{0});
    const TransactionMetadata aborted =
        completed(prepared(state, false, 2, WallTime{0}), WallTime{0});
    EXPECT_TRUE(is_valid_transition(state, commit));
    EXPECT_FALSE(is_valid_transition(state, aborted));
    EXPECT_FALSE(is_valid_transition(commit, aborted));
    EXPECT_FALSE(is_valid_transition(aborted, state)) << "the epoch goes back";
    TransactionMetadata smaller = commit;
    smaller.partitions.clear();
    EXPECT_FALSE(is_valid_transition(state, smaller));
}

TEST_F(TransactionalId, fences_its_previous_producer) {
    ASSERT_EQ(init(), ErrorCode::none);
    const TxnProducer zombie = state.producer;
    ASSERT_EQ(init(), ErrorCode::none);
    EXPECT_EQ(add(zombie, 2), ErrorCode::producer_fenced);
    EXPECT_EQ(end(zombie, true, 0), ErrorCode::producer_fenced);
    EXPECT_EQ(init(zombie), ErrorCode::producer_fenced);
}

TEST_F(TransactionalId, gives_a_retried_epoch_bump_the_same_epoch) {
    ASSERT_EQ(init(), ErrorCode::none);
    const TxnProducer before = state.producer;
    for (int attempt = 0; attempt < 2; ++attempt) {
        EXPECT_EQ(init(before), ErrorCode::none);
        EXPECT_EQ(state.producer.epoch, ProducerEpoch{1});
    }
}

TEST_F(TransactionalId, lets_a_late_commit_end_the_next_transaction_in_the_old_protocol) {
    ASSERT_EQ(init(), ErrorCode::none);
    const TxnProducer first = commit_one(0);
    ASSERT_EQ(add(state.producer, 0), ErrorCode::none);
    EXPECT_EQ(end(first, true, 0), ErrorCode::none);
    EXPECT_EQ(state.state, TxnState::prepare_commit);
}

TEST_F(TransactionalId, rejects_a_late_commit_in_version_2) {
    ASSERT_EQ(init(), ErrorCode::none);
    const TxnProducer first = commit_one(2);
    ASSERT_EQ(add(state.producer, 2), ErrorCode::none);
    EXPECT_EQ(end(first, true, 2), ErrorCode::producer_fenced);
    EXPECT_EQ(state.state, TxnState::ongoing);
}

TEST_F(TransactionalId, accepts_a_retried_end_only_with_the_same_outcome) {
    ASSERT_EQ(init(), ErrorCode::none);
    for (const std::int16_t version : {std::int16_t{0}, std::int16_t{2}}) {
        const TxnProducer producer = state.producer;
        ASSERT_EQ(add(producer, version), ErrorCode::none);
        ASSERT_EQ(end(producer, true, version), ErrorCode::none);
        EXPECT_EQ(end(producer, true, version), ErrorCode::concurrent_transactions);
        write_markers();
        EXPECT_EQ(end(producer, true, version), ErrorCode::none);
        EXPECT_EQ(end(producer, false, version), ErrorCode::invalid_txn_state);
    }
}

TEST_F(TransactionalId, gets_a_new_producer_id_when_its_epochs_are_used_up) {
    state.producer.epoch = ProducerEpoch{INT16_MAX - 1};
    const TxnProducer last = commit_one(2);
    EXPECT_EQ(state.producer, (TxnProducer{ProducerId{8}, ProducerEpoch{0}}));
    EXPECT_EQ(end(last, true, 2), ErrorCode::none);
    EXPECT_EQ(add(last, 2), ErrorCode::invalid_producer_id_mapping);
}

}  // namespace
}  // namespace brokerscope::core
