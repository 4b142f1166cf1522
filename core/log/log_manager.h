#pragma once
// The logs of one data directory: finding them at start, checkpoints, the orderly end
// (LogManager.scala).
//
//   .kafka_cleanshutdown               left by an orderly end, removed at the next start
//   recovery-point-offset-checkpoint   below it every log is durable
//   replication-offset-checkpoint      the high watermarks
//   cleaner-offset-checkpoint          below it every log that is compacted is clean
//   log-start-offset-checkpoint        where logs begin, if no file's name says so (DeleteRecords)
//   orders-0/  orders-1/ ...           one directory a log, with `partition.metadata`
//
// A clean start trusts the files; any other start trusts what lies below the recovery points, and
// reads the rest. The metadata log
// (`__cluster_metadata-0`) belongs to the quorum and is not touched here.

#include "core/log/log.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

struct LogManagerOptions {
    std::string directory;    ///< empty: the node's root
    TopicConfig config = {};  ///< of logs whose topic has not said its own yet
    Duration producer_id_expiration = seconds(86'400);
    Fixes fixes = {};
};

class LogManager {
public:
    using HighWatermarks = std::map<TopicPartition, Offset>;

    static constexpr std::string_view clean_marker = ".kafka_cleanshutdown";

    LogManager(Env& env, LogManagerOptions options);

    /// Reads the checkpoints, removes the marker and finds the logs; `recover_step` goes on.
    [[nodiscard]] std::expected<void, LogError> open();
    /// One bounded step: some part of one log. True: all logs are ready.
    [[nodiscard]] std::expected<bool, LogError> recover_step();
    /// Did the last life end in good order? False on an empty disk.
    bool was_clean() const { return was_clean_; }
    /// The broker epoch of that life, by which the controller knows that nothing was lost; -1 if it
    /// did not end in good order.
    BrokerEpoch previous_broker_epoch() const { return previous_broker_epoch_; }

    bool has(const TopicPartition& partition) const { return logs_.contains(partition); }
    std::size_t size() const { return logs_.size(); }
    /// Null if there is none.
    Log* find(const TopicPartition& partition);
    /// The log of `partition`, made if it is missing; ready, and with this `config`. `topic_id` is
    /// stored beside it, before anything can be appended.
    [[nodiscard]] std::expected<Log*, LogError> find_or_create(const TopicPartition& partition,
                                                               const Uuid& topic_id,
                                                               const TopicConfig& config);
    /// Its topic was deleted: nobody finds its files any more, and after file.delete.delay.ms they
    /// are gone. Pre: there is such a log.
    [[nodiscard]] std::expected<void, LogError> remove(const TopicPartition& partition);
    /// It was found at the start, and is not ours any more: its files stay, under a name by which
    /// nobody takes them for a log (LogManager.isStrayKraftReplica). Pre: there is such a log.
    [[nodiscard]] std::expected<void, LogError> set_aside(const TopicPartition& partition);
    std::vector<Log*> logs();
    /// The id in the log's `partition.metadata`; zero if there is none.
    Uuid topic_id(const TopicPartition& partition) const;

    /// The high watermark that was checkpointed for a partition; 0 if none was.
    Offset high_watermark(const TopicPartition& partition) const;
    /// Due every replica.high.watermark.checkpoint.interval.ms (5 s) and at the orderly end.
    [[nodiscard]] std::expected<void, LogError> checkpoint_high_watermarks(
        const HighWatermarks& high_watermarks);
    /// Due every log.flush.offset.checkpoint.interval.ms (60 s).
    [[nodiscard]] std::expected<void, LogError> checkpoint_recovery_points();
    /// Where the last compaction of a partition ended; 0 if there was none.
    Offset clean_to(const TopicPartition& partition) const;
    [[nodiscard]] std::expected<void, LogError> checkpoint_clean(const TopicPartition& partition,
                                                                 Offset clean_to);
    /// The log was cut: writes the recovery points anew, if that of `partition` lies behind its end
    /// (LogManager.truncateTo).
    [[nodiscard]] std::expected<void, LogError> checkpoint_truncation(
        const TopicPartition& partition);
    /// Due every log.flush.start.offset.checkpoint.interval.ms (60 s).
    [[nodiscard]] std::expected<void, LogError> checkpoint_start_offsets();
    /// The orderly end: closes every log, then writes checkpoint and marker.
    [[nodiscard]] std::expected<void, LogError> shutdown(BrokerEpoch broker_epoch = BrokerEpoch{
                                                             -1});

private:
    struct Entry {
        std::unique_ptr<Log> log;
        Uuid topic_id;
    };
    using Done = std::expected<void, LogError>;

    std::string path_of(std::string_view name) const;
    LogOptions options_for(const TopicPartition& partition) const;
    Done take_marker();
    Done find_logs();
    Done open_log(const TopicPartition& partition);
    Done remove_directory(const std::string& name);
    void on_removal_due();
    std::string name_when_out(const TopicPartition& partition, std::string_view suffix) const;
    std::expected<std::string, LogError> take_out(const TopicPartition& partition,
                                                  std::string_view suffix);
    /// Damaged or missing: nothing is known.
    std::expected<HighWatermarks, LogError> load_checkpoint(std::string_view name) const;
    Done store_checkpoint(std::string_view name, const HighWatermarks& offsets);

    Env& env_;
    LogManagerOptions options_;
    std::map<TopicPartition, Entry> logs_;
    HighWatermarks high_watermarks_;
    HighWatermarks recovery_points_;
    HighWatermarks start_offsets_;
    HighWatermarks clean_to_;
    std::vector<Log*> recovering_;  ///< from the back
    bool was_clean_ = false;
    BrokerEpoch previous_broker_epoch_{-1};
    std::multimap<Instant, std::string> deleted_;  ///< directories, and when they go
    Timer removal_timer_;
};

}  // namespace brokerscope::core
