#pragma once
// What can be said about a run of any length in bounded memory, and about one that starts with
// data.
//
// A batch is kept until it is settled: acknowledged, and written once. It then becomes part of a
// range of offsets, and once retention has passed that range, only a count. Where a finding is
// exact, it equals that of the full checks, which a test verifies on random scenarios.

#include "sim/judge/check/client_history.h"
#include "sim/judge/check/log_lineage.h"

#include <deque>
#include <map>
#include <vector>

namespace brokerscope::sim {

class RecordCounts {
public:
    struct Finding {
        std::int64_t count = 0;
        bool is_exact = true;     ///< false: deciding it needs history that is not kept
        bool is_minimum = false;  ///< what happened before the start may add to `count`
    };
    struct Findings {
        Finding lost;        ///< as in lost-acked
        Finding duplicated;  ///< as in dup-log
    };
    /// What a consumer can read.
    struct Readable {
        trace::Name leader;
        core::Offset start{0};
        core::Offset high_watermark{0};
    };

    /// `names` outlives it.
    explicit RecordCounts(const trace::NameTable& names) : names_(names) {}
    void on_event(const trace::Event& event);
    /// The logs have records from before the start. A producer may send any of them again.
    /// `is_whole`: none that was acknowledged is missing.
    void continue_earlier_data(bool is_whole) {
        past_.duplicated.is_minimum = true;
        past_.lost.is_minimum = !is_whole;
    }

    const Counts& total() const { return total_; }
    Counts of(trace::Name node) const;
    Findings findings() const;
    Readable readable(trace::Partition partition) const;

private:
    using Span = LogLineage::Span;
    using Serial = std::uint64_t;
    struct Batch {
        trace::Name client;
        trace::BatchNumber number;
        trace::Partition partition;
        std::vector<trace::ContentHash> contents = {};
        std::size_t attempts = 0;
        std::vector<Span> writes = {};
        bool is_acked = false;
    };
    struct Log {
        LogLineage lineage;
        Readable readable;
        std::deque<Span> settled;  ///< acknowledged, and written once
        core::Offset forgotten_to{0};
        bool may_be_shorter = false;  ///< its leader has lost data, and none has started since
    };
    struct Client {
        Counts counts;
        std::int64_t next_record = 1;
        std::map<trace::BatchNumber, Serial> batches;
    };

    void count(trace::Name node, std::int64_t Counts::* which, std::int64_t amount);
    void on_write(trace::Partition partition, trace::ContentHash content, Span span);
    void settle_if_done(Serial serial);
    void forget(Serial serial);
    void forget_oldest(Log& log);
    void judge(const Batch& batch, Findings& findings) const;
    void doubt() { past_.lost.is_exact = past_.duplicated.is_exact = false; }

    void on(trace::Name node, const trace::RecordSent& fact);
    void on(trace::Name node, const trace::BatchSent& fact);
    void on(trace::Name node, const trace::BatchAcknowledged& fact);
    void on(trace::Name node, const trace::BatchAppended& fact);
    void on(trace::Name node, const trace::LeaderStarted& fact);
    void on(trace::Name node, const trace::LogStartAdvanced& fact);
    void on(trace::Name node, const trace::TopicDeleted& fact);

    const trace::NameTable& names_;
    Counts total_;
    std::map<trace::Name, Client> clients_;
    std::map<trace::Partition, Log> logs_;
    std::map<Serial, Batch> unsettled_;
    std::multimap<trace::ContentHash, Serial> by_content_;
    Serial next_serial_ = 0;
    std::int64_t unexplained_writes_ = 0;
    std::size_t settled_spans_ = 0;
    bool has_transactions_ = false;
    bool has_resent_records_ = false;  ///< in another batch
    Findings past_;                    ///< of what is forgotten
};

}  // namespace brokerscope::sim
