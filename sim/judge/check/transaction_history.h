#pragma once
// The transactions of a run: what their applications asked for and were told, and which markers and
// offsets the leaders appended. Whether a transaction took effect follows only from the final logs
// (transaction_fates.h).

#include "core/trace/events.h"
#include "sim/events/transaction_states.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace trace = core::trace;

using TransactionIndex = std::uint32_t;
inline constexpr TransactionIndex no_transaction = UINT32_MAX;

struct Transaction {
    trace::Name client;
    trace::TxnBegun as;
    trace::EventId begun = trace::no_event;
    trace::EventId commit_asked = trace::no_event;
    trace::EventId ended = trace::no_event;   ///< when its application was told the outcome
    bool is_committed = false;                ///< that outcome
    bool has_failed = false;                  ///< its producer reported an error
    std::vector<std::uint32_t> batches = {};  ///< by index in the client history
    std::vector<trace::TxnOffsetSent> offsets = {};
};

class TransactionHistory {
public:
    /// A batch in one log.
    struct Place {
        trace::Partition partition;
        core::Offset offset;
        trace::ContentHash content;
        friend auto operator<=>(const Place&, const Place&) = default;
    };
    struct Marker {
        trace::MarkerAppended fact;
        trace::EventId event;
    };

    void on_event(const trace::Event& event);
    /// The transaction that `client` has open: of this producer, or else its latest.
    TransactionIndex open_in(trace::Name client, std::optional<core::ProducerId> producer) const;
    void add_batch(TransactionIndex transaction, std::uint32_t batch) {
        all_[transaction].batches.push_back(batch);
    }
    /// By the number in its producer's events. `no_transaction` if it is not open.
    TransactionIndex find(trace::Name client, std::int64_t number) const;

    bool is_used() const { return is_used_; }
    const std::vector<Transaction>& all() const { return all_; }
    const TransactionStates& states() const { return states_; }
    /// Null for any other batch.
    const Marker* marker_at(const Place& place) const;
    /// The transaction whose offsets are in this batch of __consumer_offsets.
    TransactionIndex offsets_at(const Place& place) const;
    /// Did a marker decide records of its own epoch? With transaction version 2, it was a late one.
    bool has_marker_of_same_epoch(const Transaction& transaction) const;
    /// When the node sent its first request for a transaction that got no response before that
    /// transaction ended, and so may have been handled later. `no_event` if there is none.
    trace::EventId first_unanswered(trace::Name node) const;
    /// When a marker of this producer ID was last written. 0 if none was.
    trace::EventId last_marker_of(core::ProducerId producer) const;
    /// Brokers, and tools that abort a hanging transaction, each with its first request.
    const std::map<trace::Name, trace::EventId>& marker_senders() const { return marker_senders_; }
    /// Has this client ended a transaction without part 2 of KIP-890?
    bool used_old_protocol(trace::Name client) const { return old_clients_.contains(client); }

private:
    void on(const trace::Event&, const trace::TxnBegun&);
    void on(const trace::Event&, const trace::TxnOffsetSent&);
    void on(const trace::Event&, const trace::TxnEnding&);
    void on(const trace::Event&, const trace::TxnEnded&);
    void on(const trace::Event&, const trace::TxnFailed&);
    void on(const trace::Event&, const trace::TxnChanged&);
    void on(const trace::Event&, const trace::TxnOpened&);
    void on(const trace::Event&, const trace::BatchAppended&);
    void on(const trace::Event&, const trace::TxnOffsetStored&);
    void on(const trace::Event&, const trace::MarkerAppended&);
    void on(const trace::Event&, const trace::NodeStarted&);
    void on(const trace::Event&, const trace::MessageSent&);
    void on(const trace::Event&, const trace::MessageDelivered&);

    bool is_used_ = false;
    std::vector<Transaction> all_;
    std::map<trace::Name, std::vector<TransactionIndex>> open_;  ///< by client
    TransactionStates states_;
    std::map<Place, Marker> markers_;
    std::map<Place, TransactionIndex> offsets_;
    Place last_appended_;
    /// The latest transaction of a client that sent this offset.
    std::map<std::tuple<core::ProducerId, trace::Partition, core::Offset>, TransactionIndex>
        senders_;
    std::map<std::tuple<trace::Partition, core::ProducerId, core::Offset>, core::ProducerEpoch>
        opened_;
    std::set<std::pair<core::ProducerId, core::ProducerEpoch>> same_epoch_;
    std::map<std::tuple<trace::Name, trace::LinkId, std::int32_t>, trace::EventId> unanswered_;
    std::map<trace::Name, trace::EventId> outlived_;  ///< the first that outlived a transaction
    std::map<trace::Name, trace::EventId> marker_senders_;
    std::map<core::ProducerId, trace::EventId> last_markers_;
    std::set<trace::Name> old_clients_;
};

}  // namespace brokerscope::sim
