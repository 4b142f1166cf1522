#pragma once
// Builds a `History` from events, while a run goes on or from a stored trace.

#include "sim/judge/trace/causes/trace_index.h"
#include "sim/judge/view/history/history.h"
#include "sim/scenario/scenario.h"

#include <functional>
#include <optional>

namespace brokerscope::sim {

/// Its group, or its own name if it has none. Pre: it is a consumer.
std::string reader_name(const scenario::Client& client);

class HistoryWriter {
public:
    using RecordFinder =
        std::function<std::optional<RecordId>(trace::Partition, const LogBatch&, core::Offset)>;

    /// `scenario` outlives the writer.
    HistoryWriter(const scenario::Scenario& scenario, RecordFinder find)
        : scenario_(scenario), find_(std::move(find)) {}

    /// Pre: `view` has everything before `event`, but not the event itself.
    void apply(const trace::Event& event, const ClusterView& view);

    const History& history() const { return history_; }
    const RecordFinder& finder() const { return find_; }

private:
    friend class SendFold;
    friend class WorkFold;

    using Request = std::tuple<trace::Name, trace::Name, std::int32_t>;  // client, broker, ID
    struct Consumer {
        const scenario::Process* process = nullptr;  ///< null: it only polls
        std::string reader;
        std::map<std::pair<trace::Partition, core::Offset>, std::size_t> held;  ///< in `polled`
        std::size_t oldest = 0;
    };

    void note_send(const trace::Event& event, const ClusterView& view);
    void note_work(const trace::Event& event, const ClusterView& view);
    void note_group(const trace::Event& event, const ClusterView& view);
    void note_control(const trace::Event& event);

    const scenario::Scenario& scenario_;
    RecordFinder find_;
    History history_;
    std::map<Request, std::pair<core::Instant, std::vector<Cargo>>> requests_;
    /// The end of what a consumer has been sent, which it may not have polled yet.
    std::map<History::ClientPartition, core::Offset> fetched_;
    /// By leader and share consumer: what the next ShareFetch response carries.
    std::map<std::pair<trace::Name, trace::Name>, std::vector<Cargo>> acquired_;
    std::map<trace::ContentHash, std::size_t> waiting_;  // in `arrivals`
    std::multimap<trace::ContentHash, trace::Partition> sent_to_;
    std::map<trace::Name, Consumer> consumers_;
};

/// The history of a stored trace. It reads only as far as somebody has looked.
class StoredHistory {
public:
    /// `scenario` and `store` outlive it. The store may still grow.
    StoredHistory(const scenario::Scenario& scenario, const TraceStore& store,
                  HistoryWriter::RecordFinder find);

    const History& up_to(trace::EventId event);
    const HistoryWriter::RecordFinder& finder() const { return writer_.finder(); }

private:
    TraceReader reader_;
    ClusterView view_;
    HistoryWriter writer_;
    std::size_t place_ = 0;
};

}  // namespace brokerscope::sim
