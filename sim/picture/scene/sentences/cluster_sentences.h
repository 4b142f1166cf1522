#pragma once
// Sentences for core/trace/cluster_events.h: the controller, brokers and their logs.

#include "sim/picture/scene/sentences/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct ClusterSentences : SentenceWriter {
    std::string operator()(const trace::LeaderElected& fact) const {
        if (fact.leader == core::no_broker)
            return say("{} has no leader in epoch {}", in(fact.partition), fact.epoch.value);
        const Translatable pattern =
            fact.unclean ? msg("{} becomes leader of {} in an unclean election, epoch {}, ISR {}")
                         : msg("{} is elected leader of {}, epoch {}, ISR {}");
        return say(pattern, broker(fact.leader), in(fact.partition), fact.epoch.value,
                   brokers(fact.isr));
    }
    std::string operator()(const trace::IsrShrunk& fact) const {
        return say("{} leaves the ISR of {}, which is now {}", broker(fact.removed),
                   in(fact.partition), brokers(fact.isr));
    }
    std::string operator()(const trace::IsrExpanded& fact) const {
        return say("{} joins the ISR of {}, which is now {}", broker(fact.added),
                   in(fact.partition), brokers(fact.isr));
    }
    std::string operator()(const trace::LeaderStarted& fact) const {
        return say("{} becomes leader of {} in epoch {} with log end offset {}", node(),
                   in(fact.partition), fact.epoch.value, fact.log_end_offset.value);
    }
    std::string operator()(const trace::FollowerStarted& fact) const {
        return say("{} follows {} for {} in epoch {}", node(), broker(fact.leader),
                   in(fact.partition), fact.epoch.value);
    }
    std::string operator()(const trace::BatchAppended& fact) const {
        const std::string what = records(0, fact.count);
        const std::string at = span(fact.base_offset, fact.count);
        if (fact.role == trace::Role::leader)
            return say("{} writes {} to {} at offset {}", node(), what, in(fact.partition), at);
        return say("{} replicates {} to {} at offset {}", node(), what, in(fact.partition), at);
    }
    std::string operator()(const trace::BatchDeduplicated& fact) const {
        return say("{} discards a duplicate of the batch at offset {} of {}", node(),
                   span(fact.base_offset, fact.count), in(fact.partition));
    }
    std::string operator()(const trace::BatchRejected& fact) const {
        return say("{} rejects a batch for {}: {}", node(), in(fact.partition),
                   core::to_string(fact.error));
    }
    std::string operator()(const trace::ProduceAnswered& fact) const {
        if (fact.error != core::ErrorCode::none)
            return say("{} responds to {} with {}", node(), name(fact.client),
                       core::to_string(fact.error));
        return say("{} responds to {}: written at offset {} of {}", node(), name(fact.client),
                   fact.base_offset.value, in(fact.partition));
    }
    std::string operator()(const trace::HwAdvanced& fact) const {
        return say("{} advances the high watermark of {} to {}", node(), in(fact.partition),
                   fact.hw.value);
    }
    std::string operator()(const trace::HwLowered& fact) const {
        return say("{} lowers the high watermark of {} from {} to {}", node(), in(fact.partition),
                   fact.from.value, fact.hw.value);
    }
    std::string operator()(const trace::TopicDeleted& fact) const {
        return say("{} deletes topic {}", node(), name(fact.topic));
    }
    std::string operator()(const trace::LogDeleted& fact) const {
        return say("{} deletes its log of {} (log end offset {})", node(), in(fact.partition),
                   fact.log_end_offset.value);
    }
    std::string operator()(const trace::ProducersExpired& fact) const {
        return with_count(say,
                          msgs("{node} expires {n} producer ID in {partition}",
                               "{node} expires {n} producer IDs in {partition}"),
                          fact.count, {{"node", node()}, {"partition", in(fact.partition)}});
    }
    std::string operator()(const trace::LogTruncated& fact) const {
        if (fact.to >= fact.from)
            return say("{} discards its log of {} and restarts it at offset {}", node(),
                       in(fact.partition), fact.to.value);
        return with_count(say,
                          msgs("{node} truncates its log of {partition}, removing offset {span}",
                               "{node} truncates its log of {partition}, removing offsets {span}"),
                          fact.from - fact.to,
                          {{"node", node()},
                           {"span", span(fact.to, fact.from - fact.to)},
                           {"partition", in(fact.partition)}});
    }
    std::string operator()(const trace::LogDirFailed& fact) const {
        if (fact.halts) return say("{} halts: its log directory failed", node());
        return say("{} takes the failed log directory {} offline and keeps running", node(),
                   name(fact.directory));
    }
    std::string operator()(const trace::ReplicaOffline& fact) const {
        return say("{} takes its replica of {} offline", node(), in(fact.partition));
    }
    std::string operator()(const trace::BrokerRegistered& fact) const {
        return say("{} registers with the controller", broker(fact.broker));
    }
    std::string operator()(const trace::BrokerFenced& fact) const {
        return say("the controller fences {}", broker(fact.broker));
    }
    std::string operator()(const trace::BrokerUnfenced& fact) const {
        return say("the controller unfences {}", broker(fact.broker));
    }
    std::string operator()(const trace::TopicCreated& fact) const {
        return with_count(
            say,
            msgs("topic {topic} is created with {n} partition and replication factor {factor}",
                 "topic {topic} is created with {n} partitions and replication factor {factor}"),
            fact.partitions, {{"topic", name(fact.topic)}, {"factor", fact.replication_factor}});
    }
    std::string operator()(const trace::IsrProposed& fact) const {
        return say("{0} proposes ISR {2} for {1}", node(), in(fact.partition), brokers(fact.isr));
    }
    std::string operator()(const trace::IsrAdopted& fact) const {
        return say("{0} adopts ISR {2} for {1}", node(), in(fact.partition), brokers(fact.isr));
    }
    std::string operator()(const trace::ProduceHandled& fact) const {
        if (fact.error != core::ErrorCode::none)
            return say("{} rejects the batch from {} for {}: {}", node(), name(fact.client),
                       in(fact.partition), core::to_string(fact.error));
        const Translatable pattern =
            fact.duplicate
                ? msg("{} recognizes the batch from {} for {} as a duplicate of offset {}")
                : msg("{} has written the batch from {} to {} at offset {}");
        return say(pattern, node(), name(fact.client), in(fact.partition), fact.base_offset.value);
    }
    std::string operator()(const trace::RequestParked& fact) const {
        return say("{0} holds {2} request {3} from {1} until it can respond", node(),
                   name(fact.client), core::to_string(fact.api), fact.correlation_id);
    }
    std::string operator()(const trace::RequestRejected& fact) const {
        return say("{} cannot parse a request and closes the connection: {}", node(),
                   name(fact.reason));
    }
    std::string operator()(const trace::ClientThrottled& fact) const {
        return say("{0} throttles {1} for {2} ms: quota exceeded", node(), name(fact.client),
                   fact.throttle_time_ms);
    }
    std::string operator()(const trace::LogRecovered& fact) const {
        if (fact.cut_bytes > 0)
            return say(
                "{} recovers its log of {} and truncates {} invalid bytes; the log end "
                "offset is {}",
                node(), in(fact.partition), fact.cut_bytes, fact.log_end_offset.value);
        return say("{} loads its log of {}; the log end offset is {}", node(), in(fact.partition),
                   fact.log_end_offset.value);
    }
    std::string why(trace::StartMove reason) const {
        switch (reason) {
            case trace::StartMove::time: return say("earlier records exceeded retention.ms");
            case trace::StartMove::size: return say("the log exceeded retention.bytes");
            case trace::StartMove::request: return say("requested by DeleteRecords");
            case trace::StartMove::leader: break;
        }
        return say("the leader's log starts there");
    }
    std::string operator()(const trace::LogStartAdvanced& fact) const {
        return say("{0} advances the log start offset of {1} to {2}: {3}", node(),
                   in(fact.partition), fact.log_start_offset.value, why(fact.reason));
    }
    std::string operator()(const trace::LogShrunk& fact) const {
        return say("{} frees {} bytes of {} below offset {}", node(),
                   fact.bytes_before - fact.bytes_after, in(fact.partition), fact.to.value);
    }
    std::string operator()(const trace::RecordsCompacted& fact) const {
        const auto count = static_cast<std::int32_t>(fact.to - fact.from);
        if (count == 0)
            return say("{} compacts {} and sets a delete horizon on the batch at offset {}", node(),
                       in(fact.partition), fact.batch_offset.value);
        return say("{} compacts {} and removes offset {}", node(), in(fact.partition),
                   span(fact.from, count));
    }
    std::string operator()(const trace::BatchRecompressed& fact) const {
        return say("{} recompresses {} with the topic's codec, from {} to {} bytes", node(),
                   records(0, fact.count), fact.bytes_before, fact.bytes_after);
    }
    std::string operator()(const trace::SegmentRolled& fact) const {
        return say("{} rolls a new segment of {} at offset {}", node(), in(fact.partition),
                   fact.base_offset.value);
    }
    std::string operator()(const trace::LogFlushed& fact) const {
        return say("{} has flushed {} up to offset {}", node(), in(fact.partition),
                   fact.offset.value);
    }
    std::string operator()(const trace::StateDigest& fact) const {
        return say("{} has {} with log end offset {} and high watermark {}", node(),
                   in(fact.partition), fact.log_end_offset.value, fact.hw.value);
    }
};

}  // namespace brokerscope::sim::scene
