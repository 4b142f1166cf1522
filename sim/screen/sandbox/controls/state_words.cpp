// What the sandbox says about the state of the cluster. See words.h.

#include "sim/screen/sandbox/controls/words.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::sandbox {

std::string Words::partitions(const Topic& topic, std::vector<int> indices) const {
    constexpr std::size_t listed_max = 4;
    if (indices.empty()) return say("no partition");
    if (indices.size() == 1) return fmt::format("{}/{}", topic.name, indices.front());
    if (indices.size() > listed_max) return say("{} partitions", indices.size());
    std::ranges::sort(indices);
    const int last = indices.back();
    indices.pop_back();
    return say("{}/{} and {}", topic.name, fmt::format("{}", fmt::join(indices, say(", "))), last);
}

std::string Words::role(std::string_view name, const Topic& topic) const {
    const ClusterView& view = sandbox_.run().view();
    const NodeView* known = sandbox_.run().node(name);
    const trace::Name* topic_name = view.names().find(topic.name);
    if (known == nullptr || topic_name == nullptr) return {};
    if (name.starts_with("controller"))
        return sandbox_.deployment().controllers() == 1 || known == view.active_controller()
                   ? say("Elects leaders and stores the ISRs.")
                   : say("Replicates the metadata log.");
    if (name.starts_with("producer")) {
        const auto own = std::ranges::find(view.producers(), known->name, &ProducerView::node);
        if (own == view.producers().end()) return say("Has sent nothing.");
        const core::ErrorCode error = sandbox_.run().history().retry_error(*own, view.last_event());
        return say("{} sent, {} acked, {} in the buffer.", own->sent, own->acked,
                   buffered_records(*own).size()) +
               (error == core::ErrorCode::none ? ""
                                               : say(" Retries after {}.", core::to_string(error)));
    }
    std::vector<int> owned, followed;
    if (name.starts_with("consumer")) {
        if (sandbox_.deployment().is_share_consumer(name))
            return say("Locks single records, not partitions.");
        for (const GroupView& group : view.groups())
            for (const GroupPartitionView& one : group.partitions)
                if (one.held_by == known->name) owned.push_back(one.partition.index);
        return say("Reads {}.", partitions(topic, owned));
    }
    for (const PartitionView& one : view.partitions())
        if (one.partition.topic == *topic_name && one.isr.contains(known->broker) &&
            one.leader != core::no_broker)
            (one.leader == known->broker ? owned : followed).push_back(one.partition.index);
    if (followed.empty()) return say("Leader of {}.", partitions(topic, owned));
    return say("Leader of {}. Follower in the ISR of {}.", partitions(topic, owned),
               partitions(topic, followed));
}

}  // namespace brokerscope::sim::sandbox
