#include "sim/picture/stage/source.h"
#include "sim/judge/view/group_lag.h"

#include <fmt/ranges.h>

namespace brokerscope::sim::stage {

std::string Source::text(trace::Partition partition) const {
    return fmt::format("{}/{}", view.names().text(partition.topic), partition.index);
}

trace::Name Source::name(std::string_view text) const {
    const trace::Name* known = view.names().find(text);
    return known != nullptr ? *known : trace::Name{};
}

const NodeView* Source::node(std::string_view id) const {
    const trace::Name known = name(id);
    const NodeView* state = known == trace::Name{} ? nullptr : view.node(known);
    return state != nullptr && state->state != ProcessState::unknown ? state : nullptr;
}

const ProducerView* Source::producer(std::string_view id) const {
    const auto found = std::ranges::find(view.producers(), name(id), &ProducerView::node);
    return found == view.producers().end() ? nullptr : &*found;
}

const GroupView* Source::group(const Cast::Reader& reader) const {
    return reader.title.empty() ? nullptr : view.group(name(reader.name));
}

const scenario::ConsumerSpec* Source::spec(const Cast::Reader& reader) const {
    const scenario::Client* client =
        reader.members.empty() ? nullptr : scenario.client(reader.members.front());
    return client != nullptr && client->consumer ? &*client->consumer : nullptr;
}

bool Source::reads(const Cast::Reader& reader, trace::Partition partition) const {
    const core::TopicPartition named{text(partition.topic), partition.index};
    // A real client declares neither a subscription nor an assignment.
    return is_live ||
           std::ranges::any_of(reader.members,
                               [&](const std::string& member) {
                                   const scenario::Client* client = scenario.client(member);
                                   if (client == nullptr || !client->consumer || client->is_real())
                                       return true;
                                   return std::ranges::count(client->consumer->subscribe,
                                                             named.topic) > 0 ||
                                          std::ranges::count(client->consumer->assign, named) > 0;
                               }) ||
           history.handled.latest({reader.name, partition}, now()) != nullptr;
}

std::optional<core::Offset> Source::committed(const Cast::Reader& reader,
                                              trace::Partition partition) const {
    const GroupView* state = group(reader);
    const GroupPartitionView* own = state != nullptr ? state->partition(partition) : nullptr;
    return own != nullptr ? own->committed : std::nullopt;
}

std::int64_t Source::lag(const Cast::Reader& reader, trace::Partition partition) const {
    const ReplicaView* log = view.log_of(partition);
    if (log == nullptr) return 0;
    const GroupView* state = group(reader);
    const GroupPartitionView* own = state != nullptr ? state->partition(partition) : nullptr;
    if (own == nullptr) return group_lag({}, log->log_start, log->hw);
    return group_lag(*own, own->committed.value_or(log->log_start), log->hw);
}

std::vector<trace::Partition> Source::partitions() const {
    std::vector<trace::Partition> all;
    for (const Cast::Topic& topic : cast.topics)
        for (int index = 0; index < topic.partitions; ++index)
            all.push_back({name(topic.name), index});
    return all;
}

bool Source::has_few_records() const {
    std::int64_t count = 0;
    for (const scenario::Client& client : scenario.clients)
        if (client.producer)
            for (const scenario::Send& send : client.producer->send)
                count += std::min(send.count, few_records + 1);
    return count <= few_records;
}

std::string Source::describe(const PartitionView& state) const {
    const auto leader = std::ranges::find(view.nodes(), state.leader, &NodeView::broker);
    if (state.leader == core::no_broker || leader == view.nodes().end()) return say("No leader.");
    const std::set<std::int32_t> isr(state.isr.view().begin(), state.isr.view().end());
    std::string words =
        say("Leader: {}. ISR: {}.", text(leader->name), fmt::format("{}", fmt::join(isr, ", ")));
    if (const ReplicaView* log = view.log_of(state.partition))
        words += say(" Log end offset {}, high watermark {}.", log->log_end.value, log->hw.value);
    return words;
}

const LogBatch* batch_at(const ReplicaView& replica, core::Offset offset) {
    const std::size_t at = replica.log.lower_bound(offset);
    return at < replica.log.size() && replica.log[at].base <= offset ? &replica.log[at] : nullptr;
}

}  // namespace brokerscope::sim::stage
