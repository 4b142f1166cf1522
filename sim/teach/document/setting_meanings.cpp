#include "sim/teach/document/setting_meanings.h"

#include "sim/scenario/speech.h"
#include "sim/teach/document/broker_meanings.h"

#include <algorithm>
#include <span>

namespace brokerscope::sim {

namespace {

using core::ConfigRole;

constexpr SettingMeaning producer_meanings[] = {
    {"acks",
     {"Who must have a record before its send succeeds: nobody (0), the leader (1) or the ISR "
      "(all).",
      "发送成功前谁必须收到消息：不等待（0）、Leader（1）或 ISR（all）。"}},
    {"batch.size",
     {"The most bytes that are collected in one partition's batch.",
      "一个分区的批次最多收集多少字节。"}},
    {"buffer.memory",
     {"The bytes for records that wait to be sent. When they are used up, send() blocks.",
      "等待发送的消息可用的字节数。用完后 send() 会阻塞。"}},
    {"compression.type", {"The codec that compresses batches.", "压缩批次的算法。"}},
    {"delivery.timeout.ms",
     {"How long a record may wait and be retried before its send fails.",
      "消息最多等待和重试多久，之后发送失败。"}},
    {"enable.idempotence",
     {"Batches have sequence numbers, so a retry causes no duplicate or reordering. It needs "
      "acks=all.",
      "批次带有序号，重试不会造成重复或乱序。需要 acks=all。"}},
    {"linger.ms", {"How long a batch waits for more records.", "批次等待更多消息的时间。"}},
    {"max.block.ms",
     {"How long send() may wait for metadata or for buffer space.",
      "send() 最多等待元数据或缓冲区多久。"}},
    {"max.in.flight.requests.per.connection",
     {"The most requests without a response. Without idempotence, more than 1 can reorder records.",
      "最多有多少个请求未收到响应。没有幂等时，大于 1 可能造成乱序。"}},
    {"max.request.size",
     {"The largest request, and so the largest record.",
      "请求的最大字节数，也限制单条消息的大小。"}},
    {"partitioner.adaptive.partitioning.enable",
     {"Faster brokers get more of the records without a key.",
      "更快的 Broker 分到更多没有键的消息。"}},
    {"partitioner.availability.timeout.ms",
     {"Records without a key avoid a broker that has stalled this long; 0 turns that off.",
      "Broker 停滞这么久后，没有键的消息会避开它；0 表示关闭。"}},
    {"partitioner.class",
     {"A partitioner that replaces the built-in one.", "替代内置分区器的分区器。"}},
    {"partitioner.ignore.keys",
     {"The key does not decide the partition, so order by key is lost.",
      "不按键选择分区，因此不再保持键的顺序。"}},
    {"partitioner",
     {"How librdkafka chooses a record's partition.", "librdkafka 如何为消息选择分区。"}},
    {"retries",
     {"How often a batch is sent again after a retriable error.",
      "遇到可重试的错误后，批次最多重发几次。"}},
    {"transaction.timeout.ms",
     {"How long a transaction may stay open before the coordinator aborts it.",
      "事务最多打开多久，之后被协调者中止。"}},
    {"transactional.id",
     {"Enables transactions. A new producer with this ID fences the old one.",
      "启用事务。使用相同 ID 的新生产者会屏蔽旧的。"}},
};

constexpr SettingMeaning consumer_meanings[] = {
    {"allow.auto.create.topics",
     {"Subscribing to a missing topic creates it, if the brokers allow that.",
      "订阅不存在的主题时创建它（如果 Broker 允许）。"}},
    {"auto.commit.interval.ms",
     {"How often offsets are committed automatically.", "自动提交偏移量的间隔。"}},
    {"auto.offset.reset",
     {"Where to start without a valid committed offset. With latest, earlier records are skipped.",
      "没有有效的已提交偏移量时从哪里开始。latest 会跳过之前的消息。"}},
    {"check.crcs", {"Verifies the checksum of each fetched batch.", "检查每个拉取批次的校验和。"}},
    {"client.rack",
     {"The consumer's rack, for fetching from a nearby follower.",
      "消费者所在的机架，用于从附近的 Follower 拉取。"}},
    {"default.api.timeout.ms",
     {"How long a blocking call, such as a commit, may take.", "提交等阻塞调用的最长时间。"}},
    {"enable.auto.commit",
     {"The consumer periodically commits the offsets that it has polled.",
      "消费者定期提交已拉取的偏移量。"}},
    {"fetch.max.wait.ms",
     {"How long a broker may hold a fetch that has less than fetch.min.bytes.",
      "数据不足 fetch.min.bytes 时，Broker 最多让 Fetch 等待多久。"}},
    {"fetch.min.bytes",
     {"The bytes that a broker waits for before it responds to a fetch.",
      "Broker 响应 Fetch 前等待的字节数。"}},
    {"group.id",
     {"The group whose members share the partitions and the committed offsets.",
      "消费者组，其成员分担分区并共用已提交的偏移量。"}},
    {"group.instance.id",
     {"Makes the member static: it keeps its partitions across a short restart.",
      "使成员成为静态成员：短暂重启后保留原来的分区。"}},
    {"group.protocol",
     {"The rebalance protocol: classic, or consumer (KIP-848).",
      "再均衡协议：classic 或 consumer（KIP-848）。"}},
    {"group.remote.assignor",
     {"The broker's assignor to use with group.protocol=consumer.",
      "group.protocol=consumer 时使用的 Broker 端分配器。"}},
    {"heartbeat.interval.ms",
     {"How often a member of a classic group sends a heartbeat.",
      "classic 组的成员发送心跳的间隔。"}},
    {"isolation.level",
     {"With read_committed, records of open and aborted transactions are hidden.",
      "read_committed 会隐藏未结束和已中止事务的消息。"}},
    {"max.partition.fetch.bytes",
     {"The most bytes of one partition in a fetch response. A larger first batch still comes.",
      "Fetch 响应中一个分区的最大字节数。更大的第一个批次仍会返回。"}},
    {"max.poll.interval.ms",
     {"The longest time between two polls. After it, the member leaves its group.",
      "两次 poll 的最长间隔，超过后成员离开消费者组。"}},
    {"max.poll.records",
     {"The most records that one poll returns.", "一次 poll 最多返回多少条消息。"}},
    {"partition.assignment.strategy",
     {"The assignors of a classic group. They also make its rebalances eager or cooperative.",
      "classic 组的分配器，也决定再均衡是 eager 还是 cooperative。"}},
    {"session.timeout.ms",
     {"How long a member of a classic group may send no heartbeat before it is removed.",
      "classic 组的成员多久没有心跳会被移除。"}},
    {"share.acknowledgement.mode",
     {"Whether the next poll accepts the records (implicit), or the application acknowledges each.",
      "由下一次 poll 接受消息（implicit），还是由应用逐条确认。"}},
    {"share.acquire.mode",
     {"Whether a share fetch may exceed max.poll.records to finish a batch.",
      "共享拉取是否可以为了取完整个批次而超过 max.poll.records。"}},
};

constexpr SettingMeaning topic_meanings[] = {
    {"cleanup.policy",
     {"Whether old records are deleted by age and size, or compacted to the last of each key.",
      "旧消息按时间和大小删除，还是压实为每个键的最后一条。"}},
    {"compression.type",
     {"The codec in which batches are stored. With producer, they stay as they were sent.",
      "存储批次所用的压缩算法。producer 表示保持发送时的样子。"}},
    {"delete.retention.ms", {"How long compaction keeps a tombstone.", "压实时墓碑消息保留多久。"}},
    {"file.delete.delay.ms",
     {"How long a deleted segment's files stay on the disk.",
      "已删除的日志段文件在磁盘上保留多久。"}},
    {"flush.messages",
     {"The log is fsynced after this many records. With 1, an acked record survives a power loss.",
      "每写入这么多条消息就 fsync。设为 1 时，已确认的消息不怕断电。"}},
    {"flush.ms",
     {"The log is fsynced if its last fsync is this old.", "距上次 fsync 这么久后再次 fsync。"}},
    {"follower.replication.throttled.replicas",
     {"The replicas whose fetches are throttled on the follower.", "在 Follower 端被限速的副本。"}},
    {"index.interval.bytes",
     {"The bytes of log between two index entries.", "两个索引项之间的日志字节数。"}},
    {"leader.replication.throttled.replicas",
     {"The replicas whose replication is throttled on the leader.", "在 Leader 端被限速的副本。"}},
    {"max.compaction.lag.ms",
     {"The longest time until a record can be compacted.", "消息最迟多久后可以被压实。"}},
    {"max.message.bytes", {"The largest batch that the topic accepts.", "主题接受的最大批次。"}},
    {"message.timestamp.after.max.ms",
     {"How far a record's timestamp may be ahead of the broker's clock.",
      "消息的时间戳最多可以比 Broker 的时钟晚多少。"}},
    {"message.timestamp.before.max.ms",
     {"How far a record's timestamp may be behind the broker's clock.",
      "消息的时间戳最多可以比 Broker 的时钟早多少。"}},
    {"message.timestamp.type",
     {"Whether the producer or the broker sets a record's timestamp.",
      "消息的时间戳由生产者还是 Broker 设置。"}},
    {"min.cleanable.dirty.ratio",
     {"The share of the log that must be uncompacted before compaction starts.",
      "未压实部分达到日志的这个比例后才开始压实。"}},
    {"min.compaction.lag.ms",
     {"How long a new record is safe from compaction.", "新消息在多久之内不会被压实。"}},
    {"min.insync.replicas",
     {"How many replicas must be in sync before a write with acks=all is accepted.",
      "至少有多少个副本同步，才接受 acks=all 的写入。"}},
    {"retention.bytes",
     {"The size above which a partition's oldest segments are deleted; -1 means no limit.",
      "分区超过这个大小后删除最旧的日志段；-1 表示不限。"}},
    {"retention.ms",
     {"How long records are kept, whether or not they were consumed; -1 means forever.",
      "消息保留多久，无论是否已被消费；-1 表示永久。"}},
    {"segment.bytes",
     {"The size at which a new segment starts.", "日志段达到这个大小后新建一个。"}},
    {"segment.index.bytes",
     {"The largest index of a segment. When it is full, a new segment starts.",
      "日志段索引的最大大小，满后新建日志段。"}},
    {"segment.jitter.ms",
     {"The most that is randomly subtracted from segment.ms.",
      "从 segment.ms 中随机减去的最大值。"}},
    {"segment.ms", {"The age at which a new segment starts.", "日志段达到这个时长后新建一个。"}},
    {"unclean.leader.election.enable",
     {"A replica outside the ISR may become the leader, which can lose acked records.",
      "ISR 之外的副本可以成为 Leader，这可能丢失已确认的消息。"}},
};

constexpr SettingMeaning shared_meanings[] = {
    {"bootstrap.servers",
     {"The brokers that the client first asks for metadata.",
      "客户端最先向哪些 Broker 获取元数据。"}},
    {"compression.gzip.level", {"The compression level of gzip.", "gzip 的压缩级别。"}},
    {"compression.lz4.level", {"The compression level of LZ4.", "LZ4 的压缩级别。"}},
    {"compression.zstd.level", {"The compression level of Zstandard.", "Zstandard 的压缩级别。"}},
    {"fetch.max.bytes",
     {"The most bytes in a fetch response. A larger first batch still comes.",
      "Fetch 响应的最大字节数。更大的第一个批次仍会返回。"}},
    {"metadata.max.age.ms",
     {"How often the client refreshes its metadata without a cause.",
      "客户端定期刷新元数据的间隔。"}},
    {"metadata.recovery.rebootstrap.trigger.ms",
     {"How long the client goes without metadata before it returns to bootstrap.servers.",
      "多久得不到元数据后，客户端回到 bootstrap.servers。"}},
    {"metadata.recovery.strategy",
     {"Whether the client returns to bootstrap.servers when no known broker responds.",
      "已知的 Broker 都不响应时，是否回到 bootstrap.servers。"}},
    {"reconnect.backoff.ms",
     {"The first wait before connecting to a broker again.", "重新连接 Broker 前的初始等待时间。"}},
    {"request.timeout.ms",
     {"How long the client waits for a response before it closes the connection.",
      "客户端等待响应多久，之后关闭连接。"}},
    {"retry.backoff.ms",
     {"The first wait before a failed request is retried.", "重试失败请求前的初始等待时间。"}},
    {"socket.connection.setup.timeout.ms",
     {"The first time limit for opening a connection.", "建立连接的初始时限。"}},
};

constexpr SettingMeaning key_meanings[] = {
    {"assign",
     {"The partitions that it consumes, without a group's assignment.",
      "不经消费者组分配而直接消费的分区。"}},
    {"brokers", {"The number of brokers, or a list of them.", "Broker 的数量或列表。"}},
    {"commit",
     {"When offsets are committed. Before the work, a crash skips records; after it, a crash "
      "repeats them.",
      "何时提交偏移量。处理前提交，宕机会跳过消息；处理后提交，宕机会重复处理。"}},
    {"controllers",
     {"The number of KRaft controllers. A majority must be running.",
      "KRaft 控制器的数量，必须有过半数在运行。"}},
    {"count", {"The number of records that it sends.", "发送的消息数。"}},
    {"duration", {"The longest time before the run settles.", "运行收尾前的最长时间。"}},
    {"effect",
     {"The name of the side effect that processing a record has.",
      "处理消息产生的业务效果的名称。"}},
    {"emit",
     {"The topic that gets a result for each processed record.",
      "每处理一条消息就向这个主题写入一个结果。"}},
    {"every", {"The time between two records.", "两条消息之间的时间。"}},
    {"expect",
     {"The guarantees and results that the run must have.", "运行必须满足的保证和结果。"}},
    {"instances", {"The number of its instances.", "实例的数量。"}},
    {"key", {"The key of its records. {n} is a record's number.", "消息的键。{n} 是消息的编号。"}},
    {"on.error", {"What it does when processing fails.", "处理失败时怎么做。"}},
    {"on.failure",
     {"What it does when a send fails after the last retry.",
      "最后一次重试后发送仍失败时怎么做。"}},
    {"on.restart", {"What it sends after a restart.", "重启后发送什么。"}},
    {"partitions",
     {"The number of partitions, each with its own order.", "分区数，每个分区有自己的顺序。"}},
    {"profile",
     {"The client library whose defaults and behavior apply.", "采用哪个客户端库的默认值和行为。"}},
    {"replicas",
     {"The brokers of each partition, the preferred leader first.",
      "每个分区所在的 Broker，首选 Leader 在前。"}},
    {"replication.factor", {"The number of replicas of each partition.", "每个分区的副本数。"}},
    {"seed",
     {"Decides every random choice. One seed always gives the same run.",
      "决定所有随机选择。同一个种子总是得到同一次运行。"}},
    {"send", {"The records that it sends.", "发送的消息。"}},
    {"sink",
     {"The database that side effects are written to, and its check for duplicates.",
      "写入业务效果的数据库，以及它的去重检查。"}},
    {"start", {"When its process starts.", "进程何时启动。"}},
    {"subscribe",
     {"The topics that it consumes as a member of its group.", "作为消费者组成员消费的主题。"}},
    {"takes", {"The time to process one record.", "处理一条消息的时间。"}},
    {"threads",
     {"Its worker threads, and how records are assigned to them.",
      "工作线程，以及消息如何分给它们。"}},
    {"topic", {"The topic that it sends to.", "发送到哪个主题。"}},
    {"until",
     {"What ends the run: quiet, when the clients have finished, or an event.",
      "什么时候结束运行：quiet（客户端都已完成）或某个事件。"}},
    {"value",
     {"The value of its records. {n} is a record's number.", "消息的值。{n} 是消息的编号。"}},
    {"version",
     {"The release of Kafka whose behavior is simulated.", "模拟哪个 Kafka 版本的行为。"}},
};

std::string listed_in(std::span<const SettingMeaning> table, std::string_view name,
                      const Speech& say) {
    const auto found = std::ranges::find(table, name, &SettingMeaning::name);
    return found == table.end() ? "" : std::string(found->text.in(say.language()));
}

std::string listed_for(ConfigRole role, std::string_view name, const Speech& say) {
    using Table = std::span<const SettingMeaning>;
    const std::string own = listed_in(role == ConfigRole::broker     ? Table(broker_meanings)
                                      : role == ConfigRole::topic    ? Table(topic_meanings)
                                      : role == ConfigRole::producer ? Table(producer_meanings)
                                                                     : Table(consumer_meanings),
                                      name, say);
    return own.empty() ? listed_in(shared_meanings, name, say) : own;
}

/// For the settings that each coordinator has for its own topic.
std::string internal_topic_meaning(std::string_view name, const Speech& say) {
    constexpr std::pair<std::string_view, std::string_view> topics[] = {
        {"offsets.topic.", "__consumer_offsets"},
        {"transaction.state.log.", "__transaction_state"},
        {"share.coordinator.state.topic.", "__share_group_state"}};
    for (const auto& [prefix, topic] : topics) {
        if (!name.starts_with(prefix)) continue;
        name.remove_prefix(prefix.size());
        const std::string what =
            name == "min.isr" ? listed_for(ConfigRole::topic, "min.insync.replicas", say)
            : name == "segment.bytes"
                ? listed_for(ConfigRole::topic, name, say)
                : listed_in(key_meanings, name == "num.partitions" ? "partitions" : name, say);
        return what.empty() ? "" : say.fill("For the topic {}: {}", "用于主题 {}：{}", topic, what);
    }
    return {};
}

}  // namespace

std::string meaning_of(ConfigRole role, std::string_view name, std::string_view language) {
    const Speech say(language);
    if (std::string own = listed_for(role, name, say); !own.empty()) return own;
    if (role == ConfigRole::broker) {
        if (const std::string_view own = core::config_synonym(ConfigRole::topic, name);
            !own.empty())
            return say.fill("{1} Topics inherit it as {0}.", "{1}各主题以 {0} 继承它。", own,
                            listed_for(ConfigRole::topic, own, say));
        if (std::string own = internal_topic_meaning(name, say); !own.empty()) return own;
    }
    // A limit has the name of what it limits, with `.min` or `.max` in it.
    for (const std::string_view bound : {".min.", ".max."}) {
        const std::size_t at = name.find(bound);
        if (at == std::string_view::npos) continue;
        const std::string limited = std::string(name).erase(at, bound.size() - 1);
        if (listed_for(role, limited, say).empty()) continue;
        if (name.ends_with(".max.ms"))
            return say.fill("The limit up to which {} grows after repeated failures.",
                            "连续失败后 {} 增长的上限。", limited);
        return bound == ".min." ? say.fill("The lowest allowed {}.", "{} 允许的最小值。", limited)
                                : say.fill("The highest allowed {}.", "{} 允许的最大值。", limited);
    }
    return {};
}

std::string meaning_of_key(std::string_view name, std::string_view language) {
    return listed_in(key_meanings, name, Speech(language));
}

}  // namespace brokerscope::sim
