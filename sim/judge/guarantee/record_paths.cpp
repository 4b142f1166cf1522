// The terms that depend on how records travel between groups. See terms.h.

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/terms.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

/// By topic: the topics from which consumers write records to it.
using TopicInputs = std::map<std::string_view, std::set<std::string_view>>;

/// `topic`, and those from which records get there.
std::set<std::string_view> sources_of(std::string_view topic, const TopicInputs& inputs) {
    std::set<std::string_view> sources{topic};
    for (std::vector open{topic}; !open.empty();) {
        const auto direct = inputs.find(open.back());
        open.pop_back();
        if (direct == inputs.end()) continue;
        for (const std::string_view source : direct->second)
            if (sources.insert(source).second) open.push_back(source);
    }
    return sources;
}

/// Where the records that a consumer gets were first sent. A partition of -1 stands for all.
std::set<std::pair<std::string_view, std::int32_t>> origins_of(
    const scenario::ConsumerSpec& consumer, const TopicInputs& inputs) {
    std::set<std::pair<std::string_view, std::int32_t>> origins;
    const auto add = [&](std::string_view topic, std::int32_t partition) {
        for (const std::string_view source : sources_of(topic, inputs))
            origins.emplace(source, source == topic ? partition : -1);
    };
    for (const std::string& topic : consumer.subscribe) add(topic, -1);
    for (const core::TopicPartition& one : consumer.assign) add(one.topic, one.partition);
    return origins;
}

void weigh_shared_effects(std::map<std::string, GroupTerms, std::less<>>& groups,
                          const TopicInputs& inputs) {
    using ByPartition = std::map<std::int32_t, std::set<std::string_view>>;
    std::map<std::pair<std::string_view, std::string_view>, ByPartition> by_effect_and_topic;
    for (const GroupTerms& group : groups | std::views::values)
        for (const scenario::Client* member : group.members) {
            if (!member->consumer) continue;
            const auto& consumer = *member->consumer;
            if (consumer.process.effect.empty()) continue;
            for (const auto& [topic, partition] : origins_of(consumer, inputs))
                by_effect_and_topic[{consumer.process.effect, topic}][partition].insert(group.name);
        }
    for (ByPartition& readers : by_effect_and_topic | std::views::values) {
        const std::set<std::string_view> of_all = readers[-1];
        for (std::set<std::string_view>& some : readers | std::views::values) {
            some.insert(of_all.begin(), of_all.end());
            if (some.size() < 2) continue;
            const std::string& inbox = groups.find(*some.begin())->second.inbox;
            const bool has_one_inbox = std::ranges::all_of(some, [&](std::string_view name) {
                return !inbox.empty() && groups.find(name)->second.inbox == inbox;
            });
            for (const std::string_view name : some) {
                GroupTerms& group = groups.find(name)->second;
                group.has_own_effects = because::effect_is_shared;
                if (!has_one_inbox) group.repeats_no_other = because::effect_is_shared;
            }
        }
    }
}

}  // namespace

void Terms::weigh_paths() {
    TopicInputs copied, copied_or_failed;
    std::map<std::string_view, bool> is_processed;  // by all groups that read the topic
    for (const GroupTerms& group : groups_ | std::views::values) {
        for (const std::string& topic : group.topics)
            is_processed.try_emplace(topic, true).first->second &= group.processes;
        for (const scenario::Client* member : group.members) {
            if (!member->consumer) continue;
            const scenario::Process& process = member->consumer->process;
            for (const std::string_view topic :
                 origins_of(*member->consumer, {}) | std::views::keys) {
                if (!process.dead_letter.empty())
                    copied_or_failed[process.dead_letter].insert(topic);
                if (process.emit.empty()) continue;
                copied[process.emit].insert(topic);
                copied_or_failed[process.emit].insert(topic);
            }
        }
    }
    for (GroupTerms& group : groups_ | std::views::values) {
        std::set<std::string_view> reached;
        for (const std::string& topic : group.topics)
            for (const std::string_view source : sources_of(topic, copied))
                if (!reached.insert(source).second) group.has_one_path = because::reads_a_copy_too;
        group.only_passes_on =
            std::ranges::all_of(group.members, [&](const scenario::Client* member) {
                return member->consumer && member->consumer->process.effect.empty() &&
                       is_processed[member->consumer->process.emit];
            });
    }
    weigh_shared_effects(groups_, copied_or_failed);
}

}  // namespace brokerscope::sim
