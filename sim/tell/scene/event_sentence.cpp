#include "sim/tell/scene/event_sentence.h"

#include "sim/tell/scene/bilingual.h"

#include <fmt/format.h>

#include <variant>

namespace brokerscope::sim::scene {

namespace {

/// A kind of event each; patterns name their values, so that languages may order them.
struct Sentence {
    const trace::Event& event;
    const Teller& teller;

    template <class... Values>
    std::string say(Bilingual words, const Values&... values) const {
        return fmt::format(fmt::runtime(words.in(teller.language)), values...);
    }
    std::string_view name(trace::Name known) const { return teller.names.text(known); }
    std::string node() const { return std::string(name(event.node)); }
    std::string in(trace::Partition partition) const {
        return fmt::format("{}/{}", name(partition.topic), partition.index);
    }
    std::string broker(core::BrokerId id) const {
        if (id == core::no_broker) return say({"nobody", "无"});
        return fmt::format("broker-{}", id.value);
    }
    std::string brokers(const trace::BrokerList& list) const {
        std::string text;
        for (const std::int32_t id : list.view())
            text += (text.empty() ? "" : ", ") + std::to_string(id);
        return "[" + text + "]";
    }
    /// `at` offsets: one number, or from–to.
    static std::string span(core::Offset from, std::int64_t count) {
        if (count <= 1) return std::to_string(from.value);
        return fmt::format("{}–{}", from.value, from.value + count - 1);
    }
    std::string records(trace::ContentHash content, std::int32_t first, std::int32_t count) const {
        std::string text = records_of(content, first, count, teller);
        if (!text.empty()) return text;
        return count == 1 ? say({"1 record", "1 条消息"}) : say({"{} records", "{} 条消息"}, count);
    }
    std::string own(trace::RecordNumber first, std::int32_t count) const {
        const std::string client = node();
        if (count <= 1) return fmt::format("{}/{}", client, first.value);
        return fmt::format("{}/{}–{}", client, first.value, first.value + count - 1);
    }
    std::string message(const trace::Message& fact) const {
        const Bilingual pattern =
            fact.kind == trace::Kind::request
                ? Bilingual{"{} request {} from {} to {}", "{} 请求 {}，{} → {}"}
                : Bilingual{"{} response {} from {} to {}", "{} 响应 {}，{} → {}"};
        return say(pattern, core::to_string(fact.api), fact.correlation_id, name(fact.from),
                   name(fact.to));
    }

    // Processes, messages, faults.
    std::string operator()(const trace::NodeCrashed& fact) const {
        return fact.power ? say({"{} loses its power", "{} 断电"}, node())
                          : say({"{} crashes", "{} 宕机"}, node());
    }
    std::string operator()(const trace::NodeStarted& fact) const {
        return say({"{} starts: process {}", "{} 启动，第 {} 个进程"}, node(), fact.incarnation);
    }
    std::string operator()(const trace::MessageSent& fact) const {
        return say({"{}: leaves", "{}：发出"}, message(fact));
    }
    std::string operator()(const trace::MessageDelivered& fact) const {
        return say({"{}: arrives", "{}：到达"}, message(fact));
    }
    std::string operator()(const trace::MessageLost& fact) const {
        return say({"{}: is lost", "{}：丢失"}, message(fact));
    }
    std::string operator()(const trace::MessageHeld& fact) const {
        return say({"message {} is held back by fault {}", "报文 {} 被故障 {} 扣留"},
                   fact.message.value, fact.fault);
    }
    std::string operator()(const trace::FaultFired& fact) const {
        if (name(fact.target).empty())
            return say({"fault {}: {}", "故障 {}：{}"}, fact.fault, name(fact.action));
        return say({"fault {}: {} acts on {}", "故障 {}：{} 作用于 {}"}, fact.fault,
                   name(fact.action), name(fact.target));
    }
    std::string operator()(const trace::FaultEnded& fact) const {
        return say({"fault {} is over", "故障 {} 结束"}, fact.fault);
    }
    std::string operator()(const trace::ConnectionClosed& fact) const {
        if (fact.reason == trace::CloseCause::timed_out)
            return say({"{} gives up connecting to {}: nobody answers", "{} 放弃连接 {}：没有回应"},
                       name(fact.from), name(fact.to));
        return say({"connection {} – {} is gone: {}", "连接 {} – {} 断开：{}"}, name(fact.from),
                   name(fact.to), trace::name_of(fact.reason));
    }

    // The cluster.
    std::string operator()(const trace::LeaderElected& fact) const {
        if (fact.leader == core::no_broker)
            return say({"{} has no leader now, epoch {}", "{} 现在没有 leader，epoch {}"},
                       in(fact.partition), fact.epoch.value);
        const Bilingual pattern =
            fact.unclean ? Bilingual{"{} is elected leader of {} uncleanly, epoch {}, ISR {}",
                                     "{} 以不干净选举成为 {} 的 leader，epoch {}，ISR {}"}
                         : Bilingual{"{} is elected leader of {}, epoch {}, ISR {}",
                                     "{} 当选 {} 的 leader，epoch {}，ISR {}"};
        return say(pattern, broker(fact.leader), in(fact.partition), fact.epoch.value,
                   brokers(fact.isr));
    }
    std::string operator()(const trace::IsrShrunk& fact) const {
        return say({"{} leaves the ISR of {}: {}", "{} 退出 {} 的 ISR：{}"}, broker(fact.removed),
                   in(fact.partition), brokers(fact.isr));
    }
    std::string operator()(const trace::IsrExpanded& fact) const {
        return say({"{} joins the ISR of {}: {}", "{} 加入 {} 的 ISR：{}"}, broker(fact.added),
                   in(fact.partition), brokers(fact.isr));
    }
    std::string operator()(const trace::LeaderStarted& fact) const {
        return say({"{} leads {} in epoch {}, its log ends at {}",
                    "{} 开始担任 {} 的 leader，epoch {}，日志末端 {}"},
                   node(), in(fact.partition), fact.epoch.value, fact.log_end_offset.value);
    }
    std::string operator()(const trace::FollowerStarted& fact) const {
        return say({"{} follows {} in {}, epoch {}", "{} 跟随 {} 复制 {}，epoch {}"}, node(),
                   broker(fact.leader), in(fact.partition), fact.epoch.value);
    }
    std::string operator()(const trace::BatchAppended& fact) const {
        const std::string what = records(fact.content, 0, fact.count);
        const std::string at = span(fact.base_offset, fact.count);
        if (fact.role == trace::Role::leader)
            return say({"{} writes {} to {} at offset {}", "{} 把 {} 写入 {}，offset {}"}, node(),
                       what, in(fact.partition), at);
        return say({"{} copies {} into {} at offset {}", "{} 复制 {} 到 {}，offset {}"}, node(),
                   what, in(fact.partition), at);
    }
    std::string operator()(const trace::BatchDeduplicated& fact) const {
        return say({"{} has this batch already, at offset {} of {}: nothing is written",
                    "{} 已有该批次（offset {}，{}），不再写入"},
                   node(), span(fact.base_offset, fact.count), in(fact.partition));
    }
    std::string operator()(const trace::BatchRejected& fact) const {
        return say({"{} refuses a batch for {}: {}", "{} 拒绝 {} 的批次：{}"}, node(),
                   in(fact.partition), core::to_string(fact.error));
    }
    std::string operator()(const trace::ProduceAnswered& fact) const {
        if (fact.error != core::ErrorCode::none)
            return say({"{} answers {}: {}", "{} 回复 {}：{}"}, node(), name(fact.client),
                       core::to_string(fact.error));
        return say(
            {"{} answers {}: written at offset {} of {}", "{} 回复 {}：已写入 offset {}（{}）"},
            node(), name(fact.client), fact.base_offset.value, in(fact.partition));
    }
    std::string operator()(const trace::HwAdvanced& fact) const {
        return say({"{}: the high watermark of {} rises to {}", "{}：{} 的高水位升到 {}"}, node(),
                   in(fact.partition), fact.hw.value);
    }
    std::string operator()(const trace::HwLowered& fact) const {
        return say({"{}: the high watermark of {} goes back from {} to {}",
                    "{}：{} 的高水位从 {} 退回 {}"},
                   node(), in(fact.partition), fact.from.value, fact.hw.value);
    }
    std::string operator()(const trace::TopicDeleted& fact) const {
        return say({"{} deletes topic {}", "{} 删除主题 {}"}, node(), name(fact.topic));
    }
    std::string operator()(const trace::LogDeleted& fact) const {
        return say(
            {"{} deletes its log of {}, up to offset {}", "{} 删除 {} 的日志（到 offset {}）"},
            node(), in(fact.partition), fact.log_end_offset.value);
    }
    std::string operator()(const trace::ProducersExpired& fact) const {
        return say({"{} no longer knows {} producers of {}", "{} 不再记得 {} 个生产者（{}）"},
                   node(), fact.count, in(fact.partition));
    }
    std::string operator()(const trace::LogTruncated& fact) const {
        return say({"{} cuts offsets {} off its log of {}", "{} 截掉 offset {}（{}）"}, node(),
                   span(fact.to, fact.from - fact.to), in(fact.partition));
    }

    // Clients.
    std::string operator()(const trace::RecordMade& fact) const {
        return say({"{} makes {}", "{} 产生 {}"}, node(), own(fact.record, 1));
    }
    std::string operator()(const trace::RecordSent& fact) const {
        return say({"{} calls send() for {}, to {}, into batch {}",
                    "{} 对 {} 调用 send()，发往 {}，放入批次 {}"},
                   node(), own(fact.record, fact.count), in(fact.partition), fact.batch.value);
    }
    std::string operator()(const trace::RecordRefused& fact) const {
        return say({"send() of {} fails at once: {}", "{} 的 send() 立即失败：{}"},
                   own(fact.record, fact.count), core::to_string(fact.error));
    }
    std::string operator()(const trace::BatchSent& fact) const {
        return say({"{} sends {} to {}, batch {}, try {}", "{} 把 {} 发给 {}，批次 {}，第 {} 次"},
                   node(), records(fact.content, 0, fact.count), name(fact.to), fact.batch.value,
                   fact.attempt);
    }
    std::string operator()(const trace::BatchRetried& fact) const {
        return say({"{} will send batch {} again after try {}: {}",
                    "{} 将重发批次 {}（第 {} 次之后）：{}"},
                   node(), fact.batch.value, fact.attempt, core::to_string(fact.error));
    }
    std::string operator()(const trace::BatchAcknowledged& fact) const {
        if (fact.base_offset.value < 0)
            return say({"{}: batch {} counts as sent, nobody knows its offset",
                        "{}：批次 {} 视为已发送，offset 无人知晓"},
                       node(), fact.batch.value);
        return say(
            {"{}: batch {} succeeded at offset {} of {}", "{}：批次 {} 成功，offset {}（{}）"},
            node(), fact.batch.value, span(fact.base_offset, fact.count), in(fact.partition));
    }
    std::string operator()(const trace::BatchFailed& fact) const {
        return say({"{} gives batch {} up ({}): {}", "{} 放弃批次 {}（{}）：{}"}, node(),
                   fact.batch.value, trace::name_of(fact.outcome), core::to_string(fact.error));
    }
    std::string operator()(const trace::LeaderLearned& fact) const {
        return say({"{} learns that {} leads {}", "{} 得知 {} 是 {} 的 leader"}, node(),
                   broker(fact.leader), in(fact.partition));
    }
    std::string operator()(const trace::AlarmRaised& fact) const {
        return say({"{} raises an alarm for {}", "{} 为 {} 报警"}, node(),
                   own(fact.record, fact.count));
    }
    std::string operator()(const trace::RecordPolled& fact) const {
        return say({"{} polls {} at offset {} of {}", "{} poll 到 {}，offset {}（{}）"}, node(),
                   records(fact.content, fact.index, fact.count), span(fact.offset, fact.count),
                   in(fact.partition));
    }
    std::string operator()(const trace::PositionReset& fact) const {
        return say({"{} sets its position in {} to {} ({})", "{} 把 {} 的消费位置设为 {}（{}）"},
                   node(), in(fact.partition), fact.to.value, name(fact.policy));
    }
    std::string operator()(const trace::RecordTaken& fact) const {
        return say({"{} begins to process offset {} of {}, worker {}",
                    "{} 开始处理 offset {}（{}），worker {}"},
                   node(), fact.offset.value, in(fact.partition), fact.worker);
    }
    std::string operator()(const trace::RecordProcessed& fact) const {
        const Bilingual pattern =
            fact.failed
                ? Bilingual{"{} fails to process offset {} of {}", "{} 处理 offset {}（{}）失败"}
                : Bilingual{"{} has processed offset {} of {}", "{} 处理完 offset {}（{}）"};
        return say(pattern, node(), fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::RecordEffect& fact) const {
        return say({"{}: {} happens for offset {} of {}", "{}：{} 发生，offset {}（{}）"}, node(),
                   name(fact.effect), fact.offset.value, in(fact.partition));
    }

    // Groups.
    std::string operator()(const trace::MemberJoined& fact) const {
        return say({"{} joins the group {}", "{} 加入组 {}"}, name(fact.client), name(fact.group));
    }
    std::string operator()(const trace::MemberLeft& fact) const {
        const Bilingual pattern =
            fact.departure == trace::Departure::left
                ? Bilingual{"{} leaves the group {}", "{} 离开组 {}"}
                : Bilingual{"{} is no longer counted in the group {}", "{} 不再算作组 {} 的成员"};
        return say(pattern, name(fact.client), name(fact.group));
    }
    std::string operator()(const trace::GroupRebalancing& fact) const {
        return say({"the group {} rebalances, because of {}", "组 {} 开始重平衡，起因是 {}"},
                   name(fact.group), name(fact.client));
    }
    std::string operator()(const trace::GroupRebalanced& fact) const {
        return say(
            {"the group {} has generation {}: {} members", "组 {} 进入第 {} 代，共 {} 个成员"},
            name(fact.group), fact.generation, fact.members);
    }
    std::string operator()(const trace::PartitionAssigned& fact) const {
        return say({"{} is given to {}", "{} 分给 {}"}, in(fact.partition), name(fact.client));
    }
    std::string operator()(const trace::PartitionAcquired& fact) const {
        return say({"{} takes on {}", "{} 接手 {}"}, node(), in(fact.partition));
    }
    std::string operator()(const trace::PartitionRevoked& fact) const {
        return say({"{} gives up {}", "{} 交出 {}"}, node(), in(fact.partition));
    }
    std::string operator()(const trace::CommitSent& fact) const {
        return say({"{} commits offset {} of {}", "{} 提交偏移量 {}（{}）"}, node(),
                   fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::OffsetsCommitted& fact) const {
        return say({"{}: offset {} of {} is committed for the group {}",
                    "{}：偏移量 {}（{}）已为组 {} 提交"},
                   node(), fact.offset.value, in(fact.partition), name(fact.group));
    }
    std::string operator()(const trace::CommitRejected& fact) const {
        return say({"{} refuses the commit of {}: {}", "{} 拒绝 {} 的提交：{}"}, node(),
                   name(fact.client), core::to_string(fact.error));
    }
    std::string operator()(const trace::RowWritten& fact) const {
        return say({"{} writes a row for {}/{} into {}", "{} 为 {}/{} 写入一行到 {}"}, node(),
                   name(fact.client), fact.record.value, name(fact.table));
    }

    // Processes and disks, in passing.
    std::string operator()(const trace::NodeStopped&) const {
        return say({"{} has ended its process", "{} 结束了自己的进程"}, node());
    }
    std::string operator()(const trace::NodePaused&) const {
        return say({"{} stands still", "{} 暂停"}, node());
    }
    std::string operator()(const trace::NodeResumed&) const {
        return say({"{} goes on", "{} 恢复运行"}, node());
    }
    std::string operator()(const trace::ConnectionOpened& fact) const {
        return say({"connection {} – {} is there", "连接 {} – {} 建立"}, name(fact.from),
                   name(fact.to));
    }
    std::string operator()(const trace::FaultTouched& fact) const {
        switch (fact.what) {
            case trace::Touched::message:
                return say({"fault {} hits message {}", "故障 {} 命中报文 {}"}, fact.fault,
                           fact.message.value);
            case trace::Touched::bytes:
                return say({"fault {} hits {} bytes", "故障 {} 命中 {} 字节"}, fact.fault,
                           fact.amount);
            case trace::Touched::process:
                return say({"fault {} hits a process", "故障 {} 命中一个进程"}, fact.fault);
            case trace::Touched::connection: break;
        }
        return say({"fault {} hits a connection", "故障 {} 命中一个连接"}, fact.fault);
    }
    std::string operator()(const trace::DiskSynced& fact) const {
        return say({"{}: {} bytes of {} survive a power loss now", "{}：{} 字节已刷盘（{}）"},
                   node(), fact.size, name(fact.file));
    }
    std::string operator()(const trace::DiskLost& fact) const {
        return say({"{} loses {} bytes of {}", "{} 丢失 {} 字节（{}）"}, node(), fact.bytes,
                   name(fact.file));
    }
    std::string operator()(const trace::LogDirFailed& fact) const {
        if (fact.halts)
            return say({"{} halts: its log directory failed", "{} 停止：日志目录出错"}, node());
        return say({"{} goes on without {}, which failed", "{} 继续运行，{} 出错"}, node(),
                   name(fact.directory));
    }
    std::string operator()(const trace::ReplicaOffline& fact) const {
        return say({"{}: its replica of {} is offline", "{}：{} 的副本离线"}, node(),
                   in(fact.partition));
    }
    std::string operator()(const trace::DiskFailed& fact) const {
        constexpr Bilingual sentences[] = {
            {"the disk of {} fails to write {}", "{} 的磁盘写入失败：{}"},
            {"the disk of {} fails to read {}", "{} 的磁盘读取失败：{}"},
            {"the disk of {} fails to sync {}", "{} 的磁盘刷盘失败：{}"},
            {"the disk of {} has no room for {}", "{} 的磁盘已满：{}"}};
        return say(sentences[static_cast<std::size_t>(fact.refusal)], node(), name(fact.file));
    }
    std::string operator()(const trace::DiskDamaged& fact) const {
        const std::string where = fmt::format("{}:{}", name(fact.file), fact.position);
        switch (fact.how) {
            case trace::Damage::dropped:
                return say({"{} fails to write back {} bytes of {}, and takes them as written",
                            "{} 写回失败：{} 字节（{}）仍被当作已写入"},
                           node(), fact.bytes, where);
            case trace::Damage::lost:
                return say({"{} confirms a write of {} bytes to {} that its disk never does",
                            "{} 确认写入了 {} 字节（{}），磁盘却没有写"},
                           node(), fact.bytes, where);
            case trace::Damage::misplaced:
                return say({"{} writes {} bytes of {} in the wrong place",
                            "{} 把 {} 字节（{}）写到了错误的位置"},
                           node(), fact.bytes, where);
            case trace::Damage::flipped:
                return say(
                    {"on the disk of {} a bit of {} turns over", "{} 的磁盘上有一位翻转（{}）"},
                    node(), where);
        }
        UNREACHABLE("a damage without a sentence");
    }
    std::string operator()(const trace::RunPhase& fact) const {
        return say({"the run goes on to its phase {}", "运行进入 {} 阶段"},
                   trace::name_of(fact.phase));
    }
    std::string operator()(const trace::Idle& fact) const {
        return say({"{} times {} between {} and {}, without any news",
                    "{} 次 {} 往来（{} – {}），没有任何变化"},
                   fact.exchanges, core::to_string(fact.api), name(fact.from), name(fact.to));
    }

    // The cluster, in passing.
    std::string operator()(const trace::BrokerRegistered& fact) const {
        return say({"{} has registered", "{} 已注册"}, broker(fact.broker));
    }
    std::string operator()(const trace::BrokerFenced& fact) const {
        return say({"the controller no longer counts on {}", "控制器不再把 {} 算在内"},
                   broker(fact.broker));
    }
    std::string operator()(const trace::BrokerUnfenced& fact) const {
        return say({"the controller counts on {}", "控制器把 {} 算在内"}, broker(fact.broker));
    }
    std::string operator()(const trace::TopicCreated& fact) const {
        return say({"the topic {} is made: {} partitions, {} copies of each",
                    "主题 {} 创建：{} 个分区，各 {} 个副本"},
                   name(fact.topic), fact.partitions, fact.replication_factor);
    }
    std::string operator()(const trace::IsrProposed& fact) const {
        return say({"{0} asks for ISR {2} in {1}", "{} 申请把 {} 的 ISR 改为 {}"}, node(),
                   in(fact.partition), brokers(fact.isr));
    }
    std::string operator()(const trace::IsrAdopted& fact) const {
        return say({"{0} goes by ISR {2} in {1}", "{} 采用 {} 的 ISR {}"}, node(),
                   in(fact.partition), brokers(fact.isr));
    }
    std::string operator()(const trace::ProduceHandled& fact) const {
        if (fact.error != core::ErrorCode::none)
            return say({"{} refuses what {} sent to {}: {}", "{} 拒绝 {} 发往 {} 的批次：{}"},
                       node(), name(fact.client), in(fact.partition), core::to_string(fact.error));
        const Bilingual pattern =
            fact.duplicate ? Bilingual{"{} knows what {} sent to {}: it is there, at offset {}",
                                       "{} 认出 {} 发往 {} 的批次：早已写在 offset {}"}
                           : Bilingual{"{} has written what {} sent to {}, at offset {}",
                                       "{} 写好了 {} 发往 {} 的批次，offset {}"};
        return say(pattern, node(), name(fact.client), in(fact.partition), fact.base_offset.value);
    }
    std::string operator()(const trace::RequestParked& fact) const {
        return say({"{0} keeps {2} request {3} of {1} until it can answer",
                    "{} 留住 {} 的 {} 请求 {}，直到能回复"},
                   node(), name(fact.client), core::to_string(fact.api), fact.correlation_id);
    }
    std::string operator()(const trace::RequestRejected& fact) const {
        return say({"{} cannot read a request and hangs up: {}", "{} 读不懂请求，断开连接：{}"},
                   node(), name(fact.reason));
    }
    std::string operator()(const trace::ClientThrottled& fact) const {
        return say({"{0} reads nothing from {1} for {2} ms: it has had more than its quota",
                    "{0} 在 {2} 毫秒内不再读取 {1} 的请求：已超出配额"},
                   node(), name(fact.client), fact.throttle_time_ms);
    }
    std::string operator()(const trace::LogRecovered& fact) const {
        if (fact.cut_bytes > 0)
            return say({"{} opens its log of {}, cuts {} torn bytes off, and is at offset {}",
                        "{} 打开 {} 的日志，截掉 {} 字节残片，末端 offset {}"},
                       node(), in(fact.partition), fact.cut_bytes, fact.log_end_offset.value);
        return say({"{} opens its log of {}, which ends at offset {}",
                    "{} 打开 {} 的日志，末端 offset {}"},
                   node(), in(fact.partition), fact.log_end_offset.value);
    }
    std::string why(trace::StartMove reason) const {
        switch (reason) {
            case trace::StartMove::time:
                return say(
                    {"what was older than retention.ms is gone", "超过 retention.ms 的已删除"});
            case trace::StartMove::size:
                return say({"there was more than retention.bytes", "总量超过 retention.bytes"});
            case trace::StartMove::request:
                return say({"DeleteRecords asked for it", "DeleteRecords 要求删除"});
            case trace::StartMove::leader: break;
        }
        return say({"so does that of its leader", "与 leader 一致"});
    }
    std::string operator()(const trace::LogStartAdvanced& fact) const {
        return say({"the log of {1} on {0} begins at offset {2} now: {3}",
                    "{0} 上 {1} 的日志现在从 offset {2} 开始：{3}"},
                   node(), in(fact.partition), fact.log_start_offset.value, why(fact.reason));
    }
    std::string operator()(const trace::LogShrunk& fact) const {
        return say(
            {"{} frees {} bytes of {}, below offset {}", "{} 释放 {} 字节（{}，offset {} 之前）"},
            node(), fact.bytes_before - fact.bytes_after, in(fact.partition), fact.to.value);
    }
    std::string operator()(const trace::RecordsCompacted& fact) const {
        const auto count = static_cast<std::int32_t>(fact.to - fact.from);
        if (count == 0)
            return say({"{} compacts {}: offset {} has a delete horizon now",
                        "{} 压实 {}：offset {} 有了删除期限（delete horizon）"},
                       node(), in(fact.partition), fact.batch_offset.value);
        return say({"{} compacts {}: offset {} goes", "{} 压实 {}：清除 offset {}"}, node(),
                   in(fact.partition), span(fact.from, count));
    }
    std::string operator()(const trace::BatchRecompressed& fact) const {
        return say({"{} compresses {} anew, as the topic wants it: {} bytes become {}",
                    "{} 按 topic 的设置重新压缩 {}：{} 字节变为 {} 字节"},
                   node(), records(fact.content, 0, fact.count), fact.bytes_before,
                   fact.bytes_after);
    }
    std::string operator()(const trace::TombstoneMade& fact) const {
        return say({"{} is a tombstone: it has no value, and deletes its key",
                    "{} 是墓碑消息：没有值，用来删除它的键"},
                   own(fact.record, 1));
    }
    std::string operator()(const trace::SegmentRolled& fact) const {
        return say(
            {"{} begins a new segment of {} at offset {}", "{} 为 {} 开始新的段，起始 offset {}"},
            node(), in(fact.partition), fact.base_offset.value);
    }
    std::string operator()(const trace::LogFlushed& fact) const {
        return say({"{} has synced {} below offset {}", "{} 已把 {} 刷盘，到 offset {} 为止"},
                   node(), in(fact.partition), fact.offset.value);
    }
    std::string operator()(const trace::StateDigest& fact) const {
        return say({"{} holds {} up to offset {}, high watermark {}",
                    "{} 持有 {}，末端 offset {}，高水位 {}"},
                   node(), in(fact.partition), fact.log_end_offset.value, fact.hw.value);
    }
    std::string operator()(const trace::AuditRead& fact) const {
        return say({"in the end offset {} of {} can be read", "最后可以读到 offset {}（{}）"},
                   span(fact.base_offset, fact.count), in(fact.partition));
    }
    std::string operator()(const trace::AuditEnded& fact) const {
        return say({"in the end {} can be read from offset {} to {}",
                    "最后 {} 可读的范围：offset {} 到 {}"},
                   in(fact.partition), fact.log_start_offset.value, fact.hw.value);
    }

    // Groups and applications, in passing.
    std::string operator()(const trace::CoordinatorStarted& fact) const {
        return say({"{} coordinates the groups of {}", "{} 开始协调 {} 中的消费者组"}, node(),
                   in(fact.partition));
    }
    std::string operator()(const trace::CoordinatorStopped& fact) const {
        return say({"{} no longer coordinates the groups of {}", "{} 不再协调 {} 中的消费者组"},
                   node(), in(fact.partition));
    }
    std::string operator()(const trace::OffsetsExpired& fact) const {
        return say(
            {"{0} forgets offset {3} of {2} for group {1}", "{} 忘掉了组 {} 在 {} 的 offset {}"},
            node(), name(fact.group), in(fact.partition), fact.offset.value);
    }
    std::string operator()(const trace::PollOverdue& fact) const {
        return say({"{} leaves group {}: its program has not polled for {} ms",
                    "{} 离开组 {}：它的程序已经 {} 毫秒没有调用 poll"},
                   node(), name(fact.group), fact.interval_ms);
    }
    std::string operator()(const trace::CommitAnswered& fact) const {
        if (fact.error != core::ErrorCode::none)
            return say({"{}: the commit of offset {} of {} failed: {}",
                        "{}：提交 offset {}（{}）失败：{}"},
                       node(), fact.offset.value, in(fact.partition), core::to_string(fact.error));
        return say(
            {"{} is told that offset {} of {} is committed", "{} 得知 offset {}（{}）已提交"},
            node(), fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::BatchSplit& fact) const {
        return say({"{} cuts batch {}: {} of its records are in batch {} now",
                    "{} 拆分批次 {}：其中 {} 条消息进入批次 {}"},
                   node(), fact.batch.value, fact.count, fact.into.value);
    }
    std::string operator()(const trace::ProducerIdentified& fact) const {
        return say({"{} is producer {} in epoch {}", "{} 的生产者 ID 为 {}，epoch {}"}, node(),
                   fact.producer_id.value, fact.producer_epoch.value);
    }
    std::string operator()(const trace::ApplicationStopped& fact) const {
        if (fact.error == core::ErrorCode::none)
            return say({"the program of {} stops over a record that fails",
                        "{} 的程序因一条处理失败的消息而停止"},
                       node());
        return say({"the program of {} stops: {}", "{} 的程序停止：{}"}, node(),
                   core::to_string(fact.error));
    }
    std::string operator()(const trace::RecordDerived& fact) const {
        return say({"{0} makes {3} of offset {1} of {2}", "{} 由 offset {}（{}）生成 {}"}, node(),
                   fact.offset.value, in(fact.partition), own(fact.record, 1));
    }
    std::string operator()(const trace::RecordParked& fact) const {
        return say({"{} sets offset {} of {} aside until its key can go on",
                    "{} 搁置 offset {}（{}），等这个键恢复处理"},
                   node(), fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::RecordRecognised& fact) const {
        return say({"{} finds offset {} of {} in its inbox: nothing happens again",
                    "{} 在去重表中认出 offset {}（{}）：跳过，不再处理"},
                   node(), fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::RowUndone& fact) const {
        return say({"{} undoes the row for {}/{} in {}", "{} 撤销 {}/{} 在 {} 中的行"}, node(),
                   name(fact.client), fact.record.value, name(fact.table));
    }
    std::string operator()(const trace::CallMade& fact) const {
        return say({"{} calls {} for {}", "{} 调用 {}，为了 {}"}, node(), name(fact.service),
                   own(fact.record, 1));
    }
    std::string operator()(const trace::CallAnswered& fact) const {
        if (fact.error != core::ErrorCode::none)
            return say({"{}: the call of {} for {} failed: {}", "{}：调用 {}（{}）失败：{}"},
                       node(), name(fact.service), own(fact.record, 1),
                       core::to_string(fact.error));
        return say({"{}: {} has answered for {}", "{}：{} 回复了 {}"}, node(), name(fact.service),
                   own(fact.record, 1));
    }
    std::string operator()(const trace::CallRefused& fact) const {
        return say({"{} has no room for {}/{}", "{} 已满，拒绝 {}/{}"}, node(), name(fact.client),
                   fact.record.value);
    }
    std::string operator()(const trace::ServiceEffect& fact) const {
        return say({"{}: {} happens for {}/{}", "{}：{} 发生，{}/{}"}, node(), name(fact.effect),
                   name(fact.client), fact.record.value);
    }
};

}  // namespace

std::string sentence_of(const trace::Event& event, const Teller& teller) {
    return std::visit(Sentence{event, teller}, event.payload);
}

}  // namespace brokerscope::sim::scene
