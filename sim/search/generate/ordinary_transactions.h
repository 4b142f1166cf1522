#pragma once
// The transactions of a random scenario; one in four has some. They have their own draws, so they
// shift nothing in the others. Internal to this folder.

#include "sim/search/generate/cast.h"
#include "sim/search/generate/flow_entries.h"

#include <cstdint>
#include <string>

namespace brokerscope::sim {

class OrdinaryTransactions {
public:
    /// `cast` outlives it.
    OrdinaryTransactions(std::uint64_t seed, Cast& cast);

    /// Adds to the brokers' settings, and returns further lines of `cluster`.
    std::string write_cluster(FlowEntries& config);
    /// The output topic, if there is a processor.
    std::string write_topic() const;
    void add_to_producer(Cast::Client& client, FlowEntries& config);
    void add_to_send(Cast::Client& client, const Cast::Flow& flow, FlowEntries& send);
    void add_to_consumer(FlowEntries& config);
    /// A processor that reads the main flow, and a consumer of its output.
    std::string write_pipeline();

private:
    void add_timeouts(FlowEntries& config);
    std::string write_process();

    Dice dice_;
    Cast& cast_;
    bool is_used_;
    bool has_pipeline_;
};

}  // namespace brokerscope::sim
