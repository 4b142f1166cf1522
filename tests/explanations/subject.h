#pragma once
// Decides whether an event is about the records, partitions or group of an explanation. It reads
// the trace itself and shares no code with sim/experiment/explain.

#include "sim/experiment/explain/explanation.h"
#include "sim/session/recording.h"

#include <map>
#include <set>
#include <string>

namespace brokerscope::sim::test {

class Subject {
public:
    /// Both outlive the subject.
    Subject(const Recording& recording, const Explanation& explanation);

    bool concerns(const trace::Event& event) const;

private:
    void add_clients(const HarmGroup& harm);
    void add_records(const trace::Event& event);
    void add_invariant(TraceReader& reader);
    void add_servers(const trace::Event& event);
    void add_faults(const trace::Event& event);
    bool has(trace::Partition partition) const;
    bool has_node(trace::Name node) const;
    std::string text(trace::Name name) const;

    const Recording& recording_;
    const Explanation& explanation_;
    std::set<std::string> topics_;  ///< all of their partitions count
    std::set<trace::Partition> partitions_;
    bool is_whole_cluster_ = false;
    std::string group_;
    bool names_consumer_ = false;
    std::set<std::string> clients_;
    std::set<std::string> servers_;  ///< controllers, and brokers with a replica that counts
    std::set<std::int32_t> faults_;  ///< that the harm depends on, or that hit one of the nodes
    std::map<trace::EventId, std::int32_t> firings_;
    std::map<trace::MessageId, trace::Message> messages_;
};

}  // namespace brokerscope::sim::test
