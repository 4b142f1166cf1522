#include "sim/run/guests/guest_topics.h"

#include "core/config/topic_config.h"
#include "core/metadata/identifiers.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/settings/role_settings.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

void GuestTopics::on_event(const core::trace::Event& event) {
    if (const auto* created = std::get_if<core::trace::TopicCreated>(&event.payload)) {
        const std::string name(names_.text(created->topic));
        if (core::is_internal_topic(name)) return;
        scenario::Topic& topic = topics_[name];
        topic.name = name;
        if (topic.partitions_max() > created->partitions) topic.grown = topic.partitions_max();
        topic.partitions = created->partitions;
        topic.replication_factor = created->replication_factor;
        deleted_.erase(name);
        has_news_ = true;
    } else if (const auto* deleted = std::get_if<core::trace::TopicDeleted>(&event.payload)) {
        const auto topic = topics_.find(names_.text(deleted->topic));
        if (topic == topics_.end()) return;
        topic->second.deleted = true;
        deleted_.insert(topic->first);
    } else if (const auto* elected = std::get_if<core::trace::LeaderElected>(&event.payload)) {
        const auto topic = topics_.find(names_.text(elected->partition.topic));
        if (topic == topics_.end() || elected->partition.index < topic->second.partitions_max())
            return;
        topic->second.grown = elected->partition.index + 1;
        has_news_ = true;
    }
}

bool GuestTopics::look(const core::MetadataImage* image) {
    for (auto& [name, topic] : topics_)
        if (image != nullptr && image->find_topic(name) != nullptr) note_settings(*image, topic);
    return std::exchange(has_news_, false);
}

void GuestTopics::adopt(const core::MetadataImage& image) {
    for (const auto& [id, topic] : image.topics())
        if (!core::is_internal_topic(topic.name) && !topic.partitions.empty())
            topics_.try_emplace(
                topic.name,
                scenario::Topic{.name = topic.name,
                                .partitions = static_cast<std::int32_t>(topic.partitions.size()),
                                .replication_factor = static_cast<std::int32_t>(
                                    topic.partitions.front().replicas.size())});
}

void GuestTopics::note_settings(const core::MetadataImage& image, scenario::Topic& topic) {
    constexpr const char* min_isr = "min.insync.replicas";
    constexpr const char* unclean = "unclean.leader.election.enable";
    core::TopicConfig now;
    for (const char* name : {min_isr, unclean})
        for (const auto* settings : {&scenario::settings_deciding(scenario_.cluster, name),
                                     &image.default_config(), &image.topic_config(topic.name)})
            if (const auto set = settings->find(name); set != settings->end())
                (void)now.apply(name, set->second);  // whoever took it has judged it

    const std::int64_t copies = std::min(now.min_insync_replicas, topic.replication_factor);
    if (copies < scenario::parse_integer(topic.config[min_isr]).value_or(INT64_MAX)) {
        topic.config[min_isr] = std::to_string(copies);
        has_news_ = true;
    }
    if (now.unclean_leader_election_enable) topic.config[unclean] = "true";
}

void GuestTopics::add_to(scenario::Scenario& scenario) const {
    for (const auto& [name, topic] : topics_) add_seen_topic(scenario, topic);
}

void add_seen_topic(scenario::Scenario& scenario, scenario::Topic seen) {
    scenario.came.topic_settings[seen.name] = std::exchange(seen.config, {});
    std::vector<scenario::Topic>& topics = scenario.cluster.topics;
    const auto known = std::ranges::find(topics, seen.name, &scenario::Topic::name);
    if (known == topics.end()) {
        seen.later = true;
        topics.push_back(std::move(seen));
        return;
    }
    if (seen.partitions_max() > known->partitions_max()) known->grown = seen.partitions_max();
    known->deleted |= seen.deleted;
}

}  // namespace brokerscope::sim
