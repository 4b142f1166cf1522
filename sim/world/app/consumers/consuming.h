#pragma once
// An application that receives: it polls, and its workers process what came, record by record.
//
//   poll ──▶ records ──▶ queue of a worker (by record, key or partition) ──▶ takes ──▶ effect, done
//     ▲                                                                                      │
//     └── commit, if the scenario says so ◀── everything of this poll is done ◀──────────────┘
//
// What fails is tried again, passed over, written to a topic of dead letters, set aside with all
// that follows of its key, or ends the application, which closes its consumer in good order. One
// that hands over does not wait for its workers, but polls on. Without a `process` the application
// only polls. As in Kafka, a member of a group takes part in a rebalance only inside `poll`: while
// it works, the group waits.

#include "core/consumer/consumer.h"
#include "core/consumer/share_consumer.h"
#include "core/env/env.h"
#include "sim/scenario/scenario.h"
#include "sim/world/app/consumers/committer.h"
#include "sim/world/app/consumers/dead_letters.h"
#include "sim/world/app/consumers/emitter.h"
#include "sim/world/app/consumers/parking.h"
#include "sim/world/app/consumers/sink.h"
#include "sim/world/app/record_directory.h"

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace brokerscope::sim {

/// What outlives an application, and what it is made of.
struct ConsumingParts {
    core::ConsumerOptions consumer;
    std::optional<core::ProducerOptions> output;  ///< if it emits records or writes dead letters
    Outbox& numbers;                              ///< of the client's business records
    const RecordDirectory& records;
    core::Clock& work_clock;  ///< on which `takes` passes
    Sink* sink = nullptr;     ///< null: effects are only told; outlives the application
};

class ConsumingApplication {
public:
    /// `env`, `spec` and what `parts` refers to outlive it.
    ConsumingApplication(core::Env& env, ConsumingParts parts, const scenario::ConsumerSpec& spec);
    ~ConsumingApplication();

    void start();
    /// Finishes what it has polled (without a group: what it has begun), then calls `done`.
    void shut_down(std::function<void()> done);
    /// Nothing polled waits to be processed, no commit for its answer.
    bool is_done() const;
    /// It has read everything there is, and its group gives it nothing else.
    bool is_caught_up() const { return stopped_ || source_->is_caught_up(); }
    /// By an error, not because it was told to end.
    bool has_stopped() const { return stopped_ && !closing_ && !left_; }

    bool handles(core::ConnectionId connection) const;
    void on_connected(core::ConnectionId connection);
    void on_frame(core::ConnectionId connection, const core::Frame& frame);
    void on_closed(core::ConnectionId connection, core::CloseReason reason);

private:
    /// What most work does without.
    struct Details {
        std::optional<scenario::RecordName> record;
        /// Kept only if the application writes output or dead letters.
        std::optional<core::Bytes> key = std::nullopt;
        std::optional<core::Bytes> value = std::nullopt;
        std::optional<core::WallTime> timestamp = std::nullopt;
    };
    /// Small: millions of them may wait.
    struct Job {
        core::trace::Partition partition;
        const core::TopicPartition* place;  ///< of `places_`
        core::Offset offset;
        std::uint64_t key = 0;                   ///< hash; 0 without one
        std::shared_ptr<const Details> details;  ///< null: there are none
        bool parked = false;                     ///< it is the head of its key's line

        bool is(const scenario::RecordName& wanted) const {
            return details && details->record == wanted;
        }
        WorkItem item() const {
            const bool is_known = details && details->record;
            return {is_known ? *details->record : scenario::RecordName{}, *place, offset};
        }
    };
    class Worker;

    // The poll loop: the application's own thread.
    void run();
    bool advance();
    bool is_free() const {
        return (in_work_ == 0 || spec_.process.hands_over) && !blocked_ && !stopped_ &&
               !(emitter_ && emitter_->is_between_transactions());
    }
    bool reads_contents() const { return looks_at_keys_ || output_producer() != nullptr; }
    bool can_read(const std::vector<core::PolledRecords>& polled);
    void take(const core::PolledRecords& polled);
    void on_finished();

    // Work.
    void hand_out(Job job);
    void wake_workers();
    /// What no worker has begun will not be.
    void drop_queued();
    /// Workers take nothing now.
    bool is_held() const {
        const bool by_commit = blocked_ && workers_.size() == 1 && !spec_.process.hands_over;
        return held_ || gives_up_.armed() || by_commit || awaits_output();
    }
    std::size_t worker_of(const Job& job) const;
    core::Duration takes(const Job& job);
    bool fails(const Job& job) const;
    SinkAnswer write(const Job& job);
    void on_job_ended(const Job& job, bool done,
                      core::AcknowledgeType type = core::AcknowledgeType::accept);

    // The group (grouped_consuming.cpp).
    core::ConsumerCallbacks callbacks();
    void stop(core::ErrorCode error);
    bool commits() const;
    void take_up_left_work();
    bool store(const std::vector<core::PolledRecords>& polled);
    void commit_before_work(const std::vector<core::PolledRecords>& polled);
    void commit_after_work();
    void commit_midway();
    void on_commit_failed(core::ErrorCode error);
    void retry_commit();
    void take_back(const std::vector<core::PolledRecords>& polled);
    void on_assigned(const core::PartitionList& partitions);
    void seek(const core::PartitionList& partitions);
    void on_revoked(const core::PartitionList& partitions, core::Done done);
    void let_go(const core::PartitionList& partitions);
    void close();

    // A share group (share_consuming.cpp).
    void on_acquired();
    void acknowledge(const Job& job, core::AcknowledgeType type);
    void commit_acknowledgments();
    void renew_locks();

    // Output (consuming_output.cpp).
    void open_output(core::ProducerOptions options, Outbox& numbers);
    core::Producer* output_producer() const;
    void close_output(std::function<void()> done);
    static OutputRecord output_of(const Job& job);
    void emit(const Job& job, std::int32_t worker);
    /// A commit is due as soon as the pending output is acknowledged.
    bool awaits_output() const;
    /// Flushes the output if nothing else keeps the application from its next poll or commit.
    void flush_if_idle();
    void end_transaction();
    void on_aborted();
    void begin_to_read();

    // After a failure.
    bool is_dead_letter(const Job& job) const { return job.partition.topic == dead_letter_topic_; }
    void write_dead_letter(const Job& job, std::function<void()> on_written);
    std::uint64_t parking_key(const Job& job) const;
    /// Sets a record aside if an earlier one of its key is.
    bool park_behind(const Job& job);
    void park(Job job);
    void try_parked();
    void leave_parking(const Job& job);
    void give_up(core::ErrorCode error = core::ErrorCode::none);

    core::Env& env_;
    const scenario::ConsumerSpec& spec_;
    const RecordDirectory& records_;
    bool in_group_;            ///< a consumer group
    std::string instance_id_;  ///< its group.instance.id
                               // It has either a consumer with its committer, or a share consumer.
    std::unique_ptr<core::Consumer> consumer_;
    std::unique_ptr<Committer> committer_;
    std::unique_ptr<core::ShareConsumer> share_;
    core::RecordSource* source_ = nullptr;
    Sink* sink_;
    std::unique_ptr<DeadLetters> dead_letters_;
    std::unique_ptr<Emitter> emitter_;  ///< if there is one, it writes the dead letters too
    core::trace::Name dead_letter_topic_;
    core::trace::Name effect_;
    bool looks_at_keys_;
    bool looks_at_records_;
    core::RandomStream& chance_;
    std::set<core::TopicPartition> places_;  ///< whatever it ever read of
    std::vector<std::unique_ptr<Worker>> workers_;
    std::deque<Job> shared_queue_;  ///< by record: whoever is free takes the next
    std::int64_t in_work_ = 0;      ///< with the workers, or waiting for them
    Parking<Job> parking_;
    core::Timer try_parked_;
    core::Timer gives_up_;  ///< over a record, once what runs now has returned
    core::Timer retry_commit_;
    bool stores_offsets_;    ///< for auto-commit, once records are processed
    bool verifies_batches_;  ///< the consumer checks no CRCs, so a batch can be malformed
    bool running_ = false;
    bool held_ = false;          ///< work begins only when the commit before it is answered
    bool blocked_ = false;       ///< a commit is awaited
    bool commit_again_ = false;  ///< one became due meanwhile
    bool told_ = true;           ///< this poll's end was committed, whatever the answer
    bool stopped_ = false;
    std::function<void()> closing_;
    bool leaving_ = false;  ///< the consumer is being closed
    bool left_ = false;
    core::Bytes scratch_;
    /// The offsets after the input of the open transaction.
    std::map<core::TopicPartition, core::Offset> in_transaction_;
    bool is_reading_ = false;
    bool has_unfinished_ = false;  ///< it is stopping, and has abandoned a record
    core::Timer renewal_{env_.clock(), [this] { renew_locks(); }};
    std::int64_t uncommitted_ = 0;  ///< records of a share group that ended since the last commit
};

}  // namespace brokerscope::sim
