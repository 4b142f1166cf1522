#include "sim/scenario/shown_defaults.h"

#include "core/config/config_table.h"
#include "core/config/share_config.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>

namespace brokerscope::sim::scenario {

namespace {

/// The keys that each release added to the output, separated by spaces. These lists are final.
// clang-format off
constexpr auto keys_added = std::to_array<std::string_view>({
    // Before 0.1.0
    "auto.create.topics.enable auto.leader.rebalance.enable broker.heartbeat.interval.ms "
    "broker.session.timeout.ms controlled.shutdown.enable controller.quorum.fetch.timeout.ms "
    "controller.quorum.request.timeout.ms controller.quorum.retry.backoff.ms "
    "default.replication.factor fetch.max.bytes group.consumer.assignors "
    "group.consumer.heartbeat.interval.ms group.consumer.max.heartbeat.interval.ms "
    "group.consumer.max.session.timeout.ms group.consumer.max.size "
    "group.consumer.min.heartbeat.interval.ms group.consumer.min.session.timeout.ms "
    "group.consumer.session.timeout.ms group.initial.rebalance.delay.ms "
    "group.max.session.timeout.ms group.max.size group.min.session.timeout.ms "
    "initial.broker.registration.timeout.ms leader.imbalance.check.interval.seconds "
    "leader.imbalance.per.broker.percentage log.flush.interval.messages log.index.interval.bytes "
    "log.index.size.max.bytes log.segment.bytes message.max.bytes metadata.max.idle.interval.ms "
    "min.insync.replicas num.io.threads num.partitions offset.metadata.max.bytes "
    "offsets.commit.timeout.ms offsets.retention.check.interval.ms offsets.retention.minutes "
    "offsets.topic.num.partitions offsets.topic.replication.factor offsets.topic.segment.bytes "
    "producer.id.expiration.check.interval.ms producer.id.expiration.ms replica.fetch.backoff.ms "
    "replica.fetch.max.bytes replica.fetch.min.bytes replica.fetch.response.max.bytes "
    "replica.fetch.wait.max.ms replica.high.watermark.checkpoint.interval.ms "
    "replica.lag.time.max.ms replica.socket.timeout.ms socket.request.max.bytes "
    "unclean.leader.election.enable ",
    // 0.1.0
    "compression.gzip.level compression.lz4.level compression.type compression.zstd.level "
    "log.cleaner.backoff.ms log.cleaner.delete.retention.ms log.cleaner.enable "
    "log.cleaner.max.compaction.lag.ms log.cleaner.min.cleanable.ratio "
    "log.cleaner.min.compaction.lag.ms log.cleanup.policy log.dir.failure.timeout.ms "
    "log.flush.offset.checkpoint.interval.ms log.flush.scheduler.interval.ms "
    "log.flush.start.offset.checkpoint.interval.ms log.initial.task.delay.ms "
    "log.message.timestamp.after.max.ms log.message.timestamp.before.max.ms "
    "log.message.timestamp.type log.retention.bytes log.retention.check.interval.ms "
    "log.retention.hours log.roll.hours log.roll.jitter.hours log.segment.delete.delay.ms "
    "max.incremental.fetch.session.cache.slots quota.window.num quota.window.size.seconds "
    "unclean.leader.election.interval.ms ",
    // 0.2.0
    "add.partitions.to.txn.retry.backoff.max.ms add.partitions.to.txn.retry.backoff.ms "
    "controller.quorum.election.backoff.max.ms controller.quorum.election.timeout.ms "
    "follower.replication.throttled.rate group.consumer.migration.policy "
    "leader.replication.throttled.rate metadata.log.max.record.bytes.between.snapshots "
    "metadata.log.max.snapshot.interval.ms metadata.max.retention.bytes metadata.max.retention.ms "
    "replication.quota.window.num replication.quota.window.size.seconds "
    "transaction.abort.timed.out.transaction.cleanup.interval.ms transaction.max.timeout.ms "
    "transaction.partition.verification.enable "
    "transaction.remove.expired.transaction.cleanup.interval.ms transaction.state.log.min.isr "
    "transaction.state.log.num.partitions transaction.state.log.replication.factor "
    "transaction.state.log.segment.bytes transactional.id.expiration.ms ",
    // 0.3.0
    "allow.everyone.if.no.acl.found ",
});
// clang-format on

}  // namespace

bool is_output_of_an_earlier_show(const Settings& config) {
    // A key without a default was printed only if the scenario had it, and those of share groups
    // only if it had such a group.
    std::set<std::string_view> keys;
    for (const std::string& name : config | std::views::keys)
        if (const core::ConfigKey* key = core::find_config(core::ConfigRole::broker, name);
            key != nullptr && !key->default_text.empty() && !core::is_share_setting(name))
            keys.insert(name);
    std::set<std::string_view> printed;
    return std::ranges::any_of(keys_added, [&](std::string_view added) {
        for (const auto key : std::views::split(added, ' '))
            if (!key.empty()) printed.emplace(key.begin(), key.end());
        return keys == printed;
    });
}

}  // namespace brokerscope::sim::scenario
