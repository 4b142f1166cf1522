#pragma once
// What the frames of a program from outside tell: the facts that our own clients report of
// themselves, read off the wire, so that checks and pictures know both alike.
//
//   Produce           record.sent, batch.sent; its answer: batch.acknowledged
//   Fetch             position.reset, where it is not what follows the last one
//   Fetch, answered   record.polled: what reached the program. Whether it looked at all of it,
//                     nobody outside it can say
//   JoinGroup, ConsumerGroupHeartbeat, OffsetCommit   the group for which it reads
//   FindCoordinator, InitProducerId   its transactional.id
//   TxnOffsetCommit, EndTxn   txn.offset.sent, txn.ending; answered: txn.ended
//   Metadata, answered   which id a topic has

#include "core/env/env.h"
#include "core/protocol/message.h"
#include "sim/world/guest/guest_batches.h"
#include "sim/world/guest/guest_link.h"
#include "sim/world/guest/guest_transactions.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim {

/// What is known of a program, over all its process lives.
struct GuestMemory {
    struct Asked {
        GuestLink link;
        std::int32_t correlation_id = 0;
        friend auto operator<=>(const Asked&, const Asked&) = default;
    };

    GuestBatches batches;
    std::map<Asked, std::vector<GuestBatch>> unanswered;
    std::map<core::Uuid, std::string> topics;
    /// Asks the cluster for the name of a topic whose ID the client did not get from Metadata.
    /// Returns an empty name for an unknown ID.
    std::function<std::string(const core::Uuid& id)> look_up_topic;
    std::set<core::trace::Name> read_topics;
    std::string group;                                       ///< that it named before it read
    std::function<void(const std::string& group)> on_group;  ///< told once
    std::function<void(const std::string& group)> on_second_group;  ///< likewise
    std::optional<std::int16_t> acks;  ///< the least that it asked for; nothing: it writes nothing
    bool is_idempotent = true;         ///< as far as it has written
    std::optional<core::ProducerId> producer_id;  ///< its first
    bool has_several_producers = false;
    std::optional<std::string> transactional_id;  ///< the first that it used
    std::int32_t transaction_timeout_ms = 0;      ///< the longest that it asked for
    bool reads_uncommitted = false;               ///< in any fetch
    /// The topics of the scenario file, in its order.
    std::vector<std::string> declared_topics;
    /// Orders the topics that it has named: the declared ones, then the others by name. The numbers
    /// of their names differ between a served run and its replay.
    std::map<core::trace::Name, std::pair<std::ptrdiff_t, std::string>> topic_order;
    bool is_share = false;  ///< `group` is a share group
};

class GuestWitness {
public:
    /// `env` and `memory` outlive it.
    GuestWitness(core::Env& env, GuestMemory& memory);

    /// `frame` is about to leave for `broker`. Says whether it is part of a periodic exchange that
    /// changed nothing so far.
    bool on_request(GuestLink link, core::trace::Name broker, const core::SharedBytes& frame);
    void on_answer(GuestLink link, const core::FrameInfo& info, const core::SharedBytes& frame);
    /// What it had asked for will not be answered.
    void on_closed(GuestLink link);
    /// The program is gone.
    void on_end() { memory_.batches.give_up(env_.tracer()); }

private:
    /// What a connection reads, and from where: a fetch session says only what is new in it.
    struct Reading {
        std::map<core::trace::Partition, core::Offset> positions;
        bool brought_nothing = false;
        bool reads_committed = false;
    };
    /// The aborted transactions in a fetch response: producers, by first offset.
    using Aborted = std::multimap<core::Offset, core::ProducerId>;
    using Asked = GuestMemory::Asked;

    void on_produce(Asked asked, core::trace::Name broker, const core::SharedBytes& frame,
                    const core::DecodedHeader<core::RequestHeader>& header);
    bool on_fetch(GuestLink link, const core::SharedBytes& frame,
                  const core::DecodedHeader<core::RequestHeader>& header);
    template <class Request>
    void note_group(const core::SharedBytes& frame,
                    const core::DecodedHeader<core::RequestHeader>& header);
    void note_transaction(const core::SharedBytes& frame,
                          const core::DecodedHeader<core::RequestHeader>& header);
    void on_offsets(const core::SharedBytes& frame,
                    const core::DecodedHeader<core::RequestHeader>& header);
    void on_end_txn(Asked asked, const core::SharedBytes& frame,
                    const core::DecodedHeader<core::RequestHeader>& header);
    void on_produced(Asked asked, std::int16_t version, const core::SharedBytes& frame);
    void on_fetched(GuestLink link, std::int16_t version, const core::SharedBytes& frame);
    /// It reads at `from`. Why there, its program alone knows.
    void move_to(core::trace::Partition partition, core::Offset from);
    void on_records(core::trace::Partition partition, core::Offset from, core::BytesView records,
                    Aborted aborted);
    void on_share_fetched(GuestLink link, std::int16_t version, const core::SharedBytes& frame);
    /// The batch's records in [from, end) have reached the program.
    void report_polled(core::trace::Partition partition, const core::BatchView& batch,
                       core::Offset from, core::Offset end);
    void on_metadata(std::int16_t version, const core::SharedBytes& frame);
    core::trace::Partition partition(const std::string& name, const core::Uuid& id,
                                     std::int32_t index);

    core::Env& env_;
    GuestMemory& memory_;
    std::map<GuestLink, Reading> readings_;
    GuestTransactions transactions_;
    std::map<Asked, core::EndTxnRequest> ending_;
    /// Where it goes on reading, if nothing moves it.
    std::map<core::trace::Partition, core::Offset> next_;
};

}  // namespace brokerscope::sim
