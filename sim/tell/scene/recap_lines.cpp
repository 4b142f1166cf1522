#include "sim/tell/scene/recap_lines.h"

#include "sim/scenario/role_settings.h"
#include "sim/scenario/transactions.h"
#include "sim/tell/scene/harm_marks.h"
#include "sim/tell/scene/record_label.h"
#include "sim/tell/scene/sentence_writer.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <variant>

namespace brokerscope::sim::scene {

namespace {

/// `{}` is the fault's target.
constexpr std::pair<std::string_view, Bilingual> fault_lines[] = {
    {"cut", {"the network is cut: {}", "网络被切断：{}"}},
    {"partition", {"the network splits: {}", "网络分区：{}"}},
    {"one-way", {"the network fails in one direction: {}", "网络单向中断：{}"}},
    {"isolate", {"{} loses its network", "{} 的网络断开"}},
    {"slow", {"the network slows down: {}", "网络变慢：{}"}},
    {"elect", {"an operator requests an election: {}", "运维人员发起选举：{}"}},
    {"disk.full", {"the disk of {} is full", "{} 的磁盘已满"}},
    {"disk.slow", {"the disk of {} slows down", "{} 的磁盘变慢"}},
    {"disk.stall", {"the disk of {} stalls", "{} 的磁盘卡住"}},
    {"cpu.slow", {"the CPU of {} slows down", "{} 的 CPU 变慢"}},
    {"wipe", {"{} loses its disk", "{} 的磁盘数据全部丢失"}},
    {"clock.skew", {"the clock of {} is set wrong", "{} 的时钟被调错"}},
    {"clock.forward", {"all clocks skip ahead", "所有时钟快进"}},
    {"add-partitions", {"an operator adds partitions: {}", "运维人员增加分区：{}"}},
    {"reset-offsets", {"an operator resets offsets: {}", "运维人员重置偏移量：{}"}},
    {"set-quota", {"an operator sets a quota: {}", "运维人员设置配额：{}"}},
    {"set-config", {"an operator changes a setting: {}", "运维人员更改配置：{}"}},
    {"reassign", {"an operator reassigns a partition: {}", "运维人员迁移分区：{}"}},
};

/// By the start of the fault's action.
constexpr std::pair<std::string_view, Bilingual> recovery_lines[] = {
    {"answer", {"requests get normal responses again", "请求重新得到正常响应"}},
    {"lose", {"the network stops losing messages", "网络不再丢失报文"}},
    {"hold", {"the network releases the stuck messages", "滞留的报文继续传输"}},
    {"delay", {"the network stops delaying messages", "网络不再延迟报文"}},
    {"slow", {"the network is back to full speed", "网络恢复正常速度"}},
    {"disk.full", {"the disk has free space again", "磁盘重新有了空间"}},
    {"disk.", {"the disk works normally again", "磁盘恢复正常"}},
    {"cpu.", {"the CPU is back to full speed", "CPU 恢复正常速度"}},
    {"clock.skew", {"the clock is correct again", "时钟恢复正确"}},
    {"pause", {"the pause ends", "暂停结束"}},
};

/// `{}` is the role's first argument.
constexpr std::pair<std::string_view, Bilingual> role_words[] = {
    {"leader(", {"the leader of {}", "{} 的 leader"}},
    {"follower(", {"a follower of {}", "{} 的一个 follower"}},
    {"owner(", {"the consumer of {}", "{} 的消费者"}},
    {"coordinator(", {"the coordinator of {}", "{} 的协调者"}},
    {"controller(", {"the active controller", "活跃控制器"}},
};

const Bilingual* fault_line(std::string_view action) {
    for (const auto& [word, line] : fault_lines)
        if (word == action) return &line;
    return nullptr;
}

/// The last sequence number of a producer in the log of the event's node, before the event.
std::optional<std::int64_t> last_sequence(const TraceStore& store, const trace::Event& event,
                                          trace::Partition partition, core::ProducerId producer) {
    std::map<core::Offset, std::int64_t> last;
    TraceReader reader(store);
    for (std::size_t place = 0, end = reader.lower_bound(event.id); place < end; ++place) {
        const trace::Event& one = reader.at(place);
        if (one.node != event.node) continue;
        if (const auto* cut = std::get_if<trace::LogTruncated>(&one.payload);
            cut != nullptr && cut->partition == partition)
            last.erase(last.lower_bound(cut->to), last.end());
        if (const auto* led = std::get_if<trace::LeaderStarted>(&one.payload);
            led != nullptr && led->partition == partition)
            last.erase(last.lower_bound(led->log_end_offset), last.end());
        const auto* batch = std::get_if<trace::BatchAppended>(&one.payload);
        if (batch == nullptr || batch->partition != partition) continue;
        last.erase(last.lower_bound(batch->base_offset), last.end());
        if (batch->producer_id == producer && !batch->control)
            last[batch->base_offset] = std::int64_t{batch->base_sequence.value} + batch->count - 1;
    }
    return last.empty() ? std::nullopt : std::optional(last.rbegin()->second);
}

/// Events about records name them as their cards do. Any other event has its usual sentence.
struct RecapSentences : SentenceWriter {
    const RecapLine& line;
    const RecapRun& run;

    /// `{0}` is the node and `{1}` the records.
    template <class... Values>
    std::string tell(Bilingual words, const Values&... values) const {
        return say(words, node(), line.records, values...);
    }
    std::string times() const { return line.events > 1 ? fmt::format(" (×{})", line.events) : ""; }
    std::string message(core::ApiKey api, trace::Kind kind, trace::Name from,
                        trace::Name to) const {
        const bool is_metadata =
            api == core::ApiKey::fetch &&
            std::ranges::any_of(run.scenario.cluster.controllers, [&](const auto& one) {
                return one.id == name(from) || one.id == name(to);
            });
        const std::string what = is_metadata ? say({"metadata Fetch", "元数据 Fetch"})
                                             : std::string(core::to_string(api));
        return say(kind == trace::Kind::request
                       ? Bilingual{"the {} request from {} to {}", "{} 请求（{} → {}）"}
                       : Bilingual{"the {} response from {} to {}", "{} 响应（{} → {}）"},
                   what, name(from), name(to));
    }
    std::string message(const trace::Message& fact) const {
        return message(fact.api, fact.kind, fact.from, fact.to);
    }
    std::string message(trace::MessageId id) const {
        const Flight* flight = run.flights.find(id);
        if (flight == nullptr) return say({"a message", "一个报文"});
        return message(flight->api, flight->kind, flight->from, flight->to);
    }

    std::string target_of(const trace::FaultFired& fact) const {
        const scenario::Fault* fault = run.scenario.fault(fact.fault);
        if (fault == nullptr) return std::string(name(fact.target));
        const auto side = [](const scenario::NodeRefs& nodes) {
            std::string text;
            for (const scenario::NodeRef& one : nodes)
                text += (text.empty() ? "" : ", ") + to_string(one);
            return text;
        };
        if (const auto* slow = std::get_if<scenario::Slow>(&fault->action.what))
            return side(slow->a) + " – " + side(slow->b);
        if (const auto* cut = std::get_if<scenario::Cut>(&fault->action.what))
            return side(cut->a) + " – " + side(cut->b);
        if (const auto* growth = std::get_if<scenario::AddPartitions>(&fault->action.what))
            return say({"{} now has {}", "{} 增至 {} 个"}, growth->topic, growth->to);
        return std::string(name(fact.target));
    }
    bool allows_unclean_election(std::string_view topic) const {
        const auto allows = [](const scenario::Settings& config) {
            const auto setting = config.find("unclean.leader.election.enable");
            return setting != config.end() && setting->second == "true";
        };
        const auto may_allow = [](const scenario::Fault& fault) {
            return std::holds_alternative<scenario::Elect>(fault.action.what) ||
                   std::holds_alternative<scenario::SetConfig>(fault.action.what);
        };
        const scenario::Topic* declared = run.scenario.topic(topic);
        return allows(scenario::settings_deciding(run.scenario.cluster,
                                                  "unclean.leader.election.enable")) ||
               declared == nullptr || allows(declared->config) ||
               std::ranges::any_of(run.scenario.faults, may_allow);
    }
    /// Null if the event's node has no deduplication table of this kind.
    const scenario::Sink* inbox(scenario::Sink::Inbox kind) const {
        const scenario::Client* client = run.scenario.client(node());
        if (client == nullptr || !client->consumer) return nullptr;
        const std::optional<scenario::Sink>& sink = client->consumer->process.sink;
        return sink && sink->inbox == kind ? &*sink : nullptr;
    }

    template <class Fact>
    std::string operator()(const Fact&) const {
        std::string text = sentence_of(event, teller);
        if (line.events == 1 || line.first == nullptr || sentence_of(*line.first, teller) == text)
            return text + times();
        return text;
    }
    /// Kafka counts the return of the last known leader as unclean, whatever the settings say.
    std::string operator()(const trace::LeaderElected& fact) const {
        if (!fact.unclean || allows_unclean_election(name(fact.partition.topic)))
            return sentence_of(event, teller);
        return say({"{}, the last known leader of {}, is elected again in epoch {}",
                    "{} 是 {} 最后的已知 leader，再次当选，epoch {}"},
                   broker(fact.leader), in(fact.partition), fact.epoch.value);
    }
    std::string operator()(const trace::PositionReset& fact) const {
        if (name(fact.policy) != "time") return sentence_of(event, teller) + times();
        return tell({"{0} seeks by timestamp: the time index of {2} gives offset {3}",
                     "{0} 按时间戳查找：{2} 的时间索引给出偏移量 {3}"},
                    in(fact.partition), fact.to.value);
    }
    std::string operator()(const trace::NodeStarted& fact) const {
        return tell(fact.incarnation > 1 ? Bilingual{"{0} restarts", "{0} 重启"}
                                         : Bilingual{"{0} starts", "{0} 启动"}) +
               times();
    }
    std::string operator()(const trace::TxnRejected& fact) const {
        return say({"coordinator {} rejects {}: {}", "协调者 {} 拒绝 {}：{}"}, name(event.node),
                   core::to_string(fact.api), core::to_string(fact.error)) +
               times();
    }
    std::string operator()(const trace::MessageSent& fact) const {
        return say({"{} is in flight", "{}在途中"}, message(fact));
    }
    std::string operator()(const trace::MessageDelivered& fact) const {
        return say({"{} arrives", "{}到达"}, message(fact));
    }
    std::string operator()(const trace::MessageLost& fact) const {
        return say({"{} is lost", "{}丢失"}, message(fact));
    }
    std::string operator()(const trace::MessageHeld& fact) const {
        return say({"{} is stuck in the network", "{}滞留在网络中"}, message(fact.message));
    }
    std::string operator()(const trace::FaultTouched& fact) const {
        Bilingual words{"{} is stuck in the network", "{}滞留在网络中"};
        if (line.other == "lose") words = {"{} is lost", "{}丢失"};
        if (line.other == "delay") words = {"{} is delayed", "{}被延迟"};
        if (const scenario::Fault* fault = run.scenario.fault(fact.fault))
            if (const auto* answer = std::get_if<scenario::Answer>(&fault->action.what))
                return say({"{}: error {}", "{}：错误 {}"}, message(fact.message),
                           core::to_string(answer->error)) +
                       times();
        if (line.other == "answer") words = {"{} is rejected", "{}被拒绝"};
        return say(words, message(fact.message)) + times();
    }
    std::string operator()(const trace::FaultFired& fact) const {
        const Bilingual* words = fault_line(name(fact.action));
        if (words == nullptr) return sentence_of(event, teller);
        std::string text = say(*words, target_in_words(target_of(fact), teller.language));
        for (const std::string_view colon : {": ", "："})
            if (text.ends_with(colon)) text.erase(text.size() - colon.size());
        return text;
    }
    std::string operator()(const trace::FaultEnded& fact) const {
        if (const std::string link = target_of({.fault = fact.fault});
            line.other == "cut" && !link.empty())
            return say({"the cut ends: {}", "网络恢复：{}"},
                       target_in_words(link, teller.language));
        for (const auto& [action, words] : recovery_lines)
            if (line.other.starts_with(action)) return say(words);
        const bool of_network = line.other == "cut" || line.other == "partition" ||
                                line.other == "isolate" || line.other == "one-way";
        return of_network
                   ? say({"the network recovers", "网络恢复"})
                   : say({"the injected fault ({}) is over", "注入的故障（{}）结束"}, line.other);
    }
    std::string operator()(const trace::RecordSent& fact) const {
        if (line.events > 1) return tell({"{0} calls send() for {1}", "{0} 对 {1} 调用 send()"});
        return tell({"{0} calls send(), which buffers {1} for {2}",
                     "{0} 调用 send()：{1} 进入缓冲区，发往 {2}"},
                    in(fact.partition));
    }
    std::string operator()(const trace::RecordRefused& fact) const {
        // No request has timed out: this is the producer's own TimeoutException.
        if (fact.error == core::ErrorCode::request_timed_out)
            return tell({"send() fails for {1}: no buffer space or metadata",
                         "{1} 的 send() 失败：没有缓冲区空间或元数据"});
        return tell({"send() fails for {1}: {2}", "{1} 的 send() 失败：{2}"},
                    core::to_string(fact.error));
    }
    std::string operator()(const trace::BatchSent& fact) const {
        if (fact.attempt > 1)
            return tell({"{0} resends {1} to {2}", "{0} 把 {1} 重发给 {2}"}, name(fact.to));
        return tell({"{0} sends {1} to {2} in {3} batch{4}", "{0} 用 {3} 个批次把 {1} 发给 {2}"},
                    name(fact.to), line.events, line.events == 1 ? "" : "es");
    }
    std::string operator()(const trace::BatchRetried& fact) const {
        return tell({"{0} retries {1} after {2}", "{0} 遇到 {2}，重试 {1}"},
                    core::to_string(fact.error)) +
               times();
    }
    std::string operator()(const trace::BatchAcknowledged& fact) const {
        if (fact.base_offset.value < 0)
            return tell({"{0} counts {1} as delivered", "{0} 把 {1} 算作已送达"});
        return tell({"{0} gets the ack for {1}", "{0} 收到 {1} 的确认"});
    }
    std::string operator()(const trace::BatchFailed& fact) const {
        return tell(fact.outcome == trace::Outcome::failed
                        ? Bilingual{"{0} gives up on {1}: {2}", "{0} 放弃 {1}：{2}"}
                        : Bilingual{"{0} gives up on {1}, outcome unknown: {2}",
                                    "{0} 放弃 {1}，结果不明：{2}"},
                    core::to_string(fact.error));
    }
    std::string operator()(const trace::AlarmRaised&) const {
        return tell({"{0} raises an alarm for {1}", "{0} 为 {1} 报警"});
    }
    std::string operator()(const trace::BatchAppended& fact) const {
        if (fact.control) return sentence_of(event, teller);
        std::string what = tell(fact.role == trace::Role::leader
                                    ? Bilingual{"{0} appends {1} to {2}", "{0} 把 {1} 写入 {2}"}
                                    : Bilingual{"{0} replicates {1} of {2}", "{0} 复制 {2} 的 {1}"},
                                in(fact.partition));
        if (line.events > 1) return what;
        std::string at =
            say({"{} at offset {}", "{}，偏移量 {}"}, what, span(fact.base_offset, fact.count));
        // Sequence numbers matter where a batch can come twice.
        if (fact.base_sequence.value < 0 || run.scenario.faults.empty()) return at;
        return say({"{} (producer ID {}, sequence {})", "{}（生产者 ID {}，序号 {}）"}, at,
                   fact.producer_id.value, fact.base_sequence.value);
    }
    std::string operator()(const trace::RecordsCompacted& fact) const {
        if (fact.to == fact.from && line.events == 1) return sentence_of(event, teller);
        return tell({"{0} compacts {2} and removes {1}", "{0} 压实 {2}，清除 {1}"},
                    in(fact.partition));
    }
    std::string operator()(const trace::TombstoneMade&) const {
        return tell({"{0} sends {1} as a tombstone: its null value deletes its key",
                     "{0} 发送墓碑消息 {1}：没有值，用来删除它的键"});
    }
    std::string operator()(const trace::GroupRebalanced&) const {
        return sentence_of(event, teller);
    }
    std::string operator()(const trace::LogStartAdvanced& fact) const {
        return tell({"{0} deletes the records of {2} before offset {3}",
                     "{0} 删除 {2} 中偏移量 {3} 之前的消息"},
                    in(fact.partition), fact.log_start_offset.value);
    }
    std::string operator()(const trace::MarkerAppended& fact) const {
        return tell(
                   fact.commit
                       ? Bilingual{"{0} appends a commit marker to {2}", "{0} 向 {2} 写入提交标记"}
                       : Bilingual{"{0} appends an abort marker to {2}", "{0} 向 {2} 写入中止标记"},
                   in(fact.partition)) +
               times();
    }
    std::string operator()(const trace::NodeStopped&) const {
        return tell({"{0} shuts down", "{0} 关闭"}) + times();
    }
    std::string operator()(const trace::ProduceHandled& fact) const {
        if (!fact.duplicate) return sentence_of(event, teller);
        return tell({"{0} detects a duplicate by its sequence number, and does not append {1}",
                     "{0} 凭序号认出重复：不写入 {1}"});
    }
    std::string operator()(const trace::BatchDeduplicated& fact) const {
        return tell({"{0} discards {1} as a duplicate: sequence {2} is already at offset {3}",
                     "{0} 把 {1} 当作重复丢弃：序号 {2} 已在偏移量 {3}"},
                    fact.base_sequence.value, fact.base_offset.value);
    }
    std::string operator()(const trace::BatchRejected& fact) const {
        if (fact.error == core::ErrorCode::out_of_order_sequence_number)
            if (const auto last = last_sequence(run.store, event, fact.partition, fact.producer_id))
                return tell({"{0} rejects {1} (sequence {2} after {3}): {4}",
                             "{0} 拒绝 {1}（序号 {2}，上一个是 {3}）：{4}"},
                            fact.base_sequence.value, *last, core::to_string(fact.error));
        if (fact.count == 0) return sentence_of(event, teller);
        return tell({"{0} rejects {1} for {2}: {3}", "{0} 拒绝发往 {2} 的 {1}：{3}"},
                    in(fact.partition), core::to_string(fact.error));
    }
    std::string operator()(const trace::TxnSkipped& fact) const {
        const scenario::Client* client = run.scenario.client(node());
        if (client == nullptr || scenario::reads_committed(*client))
            return sentence_of(event, teller);
        return say({"{0} skips the transaction marker{1} at offset{1} {2} of {3}",
                    "{0} 跳过 {3} 中偏移量 {2} 的事务标记"},
                   node(), plural(fact.to - fact.from), span(fact.from, fact.to - fact.from),
                   in(fact.partition));
    }
    std::string operator()(const trace::ProduceAnswered& fact) const {
        if (fact.error == core::ErrorCode::none)
            return tell({"{0} acknowledges {1}", "{0} 确认 {1}"});
        return tell({"{0} responds to {1} with {2}", "{0} 对 {1} 回复 {2}"},
                    core::to_string(fact.error));
    }
    std::string operator()(const trace::RequestParked& fact) const {
        return tell({"{0} holds the {2} request from {3} until it can respond",
                     "{0} 留住 {3} 的 {2} 请求，直到能回复"},
                    core::to_string(fact.api), name(fact.client));
    }
    std::string operator()(const trace::MemberLeft& fact) const {
        if (fact.departure == trace::Departure::left) return sentence_of(event, teller) + times();
        if (fact.departure == trace::Departure::replaced)
            return say({"{} is back as the same static member of group {}",
                        "{} 以同一个静态成员的身份回到组 {}"},
                       name(fact.client), name(fact.group));
        return say({"the coordinator removes {} from group {}", "协调者把 {} 移出组 {}"},
                   name(fact.client), name(fact.group));
    }
    std::string operator()(const trace::OffsetsCommitted& fact) const {
        return tell({"group {2} commits offset {3} of {4}, stored by its coordinator {0}",
                     "组 {2} 提交 {4} 的偏移量 {3}，由协调者 {0} 保存"},
                    name(fact.group), fact.offset.value, in(fact.partition));
    }
    std::string operator()(const trace::RecordPolled& fact) const {
        const scenario::Client* client = run.scenario.client(node());
        if (client != nullptr && client->consumer &&
            client->consumer->config.contains("client.rack"))
            return tell(
                {"{0} polls {1} of {3}, fetched from {2}", "{0} poll 到 {3} 的 {1}，取自 {2}"},
                line.other, in(fact.partition));
        return tell({"{0} polls {1}, fetched from {2}, the leader of {3}",
                     "{0} poll 到 {1}，取自 {3} 的 leader {2}"},
                    line.other, in(fact.partition));
    }
    std::string operator()(const trace::RecordTaken&) const {
        if (const scenario::Sink* sink = inbox(scenario::Sink::Inbox::check_first))
            return tell({"{0} looks up {1} in table {2}", "{0} 在表 {2} 中查找 {1}"}, sink->table);
        return tell({"{0} starts to process {1}", "{0} 开始处理 {1}"});
    }
    std::string operator()(const trace::RecordProcessed& fact) const {
        if (!fact.failed) return tell({"{0} processes {1}", "{0} 处理完 {1}"});
        return tell({"{0} fails to process {1}", "{0} 处理 {1} 失败"}) + times();
    }
    std::string operator()(const trace::RecordEffect& fact) const { return effect(fact.effect); }
    std::string operator()(const trace::ServiceEffect& fact) const { return effect(fact.effect); }
    std::string effect(trace::Name what) const {
        return tell({"{0} performs “{2}” for {1}", "{0} 为 {1} 执行“{2}”"},
                    effect_name(name(what), teller.language));
    }
    std::string operator()(const trace::RecordRecognised&) const {
        if (const scenario::Sink* sink = inbox(scenario::Sink::Inbox::insert_first))
            return tell({"{0} tries to insert {1} into table {2}: the unique key rejects it",
                         "{0} 想把 {1} 插入表 {2}：被唯一键拒绝"},
                        sink->table);
        return tell(
            {"{0} finds {1} in its deduplication table: skipped", "{0} 在去重表中认出 {1}：跳过"});
    }
    std::string operator()(const trace::RecordParked&) const {
        return tell({"{0} parks {1} for later", "{0} 暂时搁置 {1}"});
    }
    std::string operator()(const trace::RowWritten& fact) const {
        return tell({"{0} saves {1} in table {2}", "{0} 把 {1} 存入表 {2}"}, name(fact.table));
    }
    std::string operator()(const trace::RowUndone& fact) const {
        return tell({"{0} rolls back {1} in table {2}", "{0} 在表 {2} 中撤销 {1}"},
                    name(fact.table));
    }
    std::string operator()(const trace::CallMade& fact) const {
        return tell({"{0} calls {2} for {1}", "{0} 为 {1} 调用 {2}"}, name(fact.service));
    }
    std::string operator()(const trace::CallAnswered& fact) const {
        if (fact.error == core::ErrorCode::none)
            return tell({"{0} gets a response from {2} for {1}", "{0} 收到 {2} 对 {1} 的响应"},
                        name(fact.service));
        return tell({"the call to {2} fails for {1}", "为 {1} 调用 {2} 失败"}, name(fact.service));
    }
    std::string operator()(const trace::CallRefused&) const {
        return tell({"{0} is at capacity and rejects {1}", "{0} 已满，拒绝 {1}"});
    }
};

Bilingual harm_line(Harm::Kind kind) {
    switch (kind) {
        case Harm::Kind::lost:
            return {"acked, but cannot be read from the leader: {0}",
                    "已确认，却无法从 leader 读到：{0}"};
        case Harm::Kind::skipped: return {"skipped, never processed: {0}", "被跳过，从未处理：{0}"};
        case Harm::Kind::written_twice: return {"in the log again: {0}", "再次写入日志：{0}"};
        case Harm::Kind::processed_twice: return {"processed again: {0}", "被再次处理：{0}"};
        case Harm::Kind::written_late:
            return {"in the log after records that were sent later: {0}",
                    "在日志中排在更晚发送的消息之后：{0}"};
        case Harm::Kind::processed_late:
            return {"processed after later records with the same key: {0}",
                    "在同一个键更晚的消息之后才被处理：{0}"};
    }
    UNREACHABLE("a harm without words");
}

}  // namespace

std::string target_in_words(std::string_view target, std::string_view language) {
    std::string text(target);
    for (const auto& [role, words] : role_words)
        for (std::size_t at = 0; (at = text.find(role)) != std::string::npos;) {
            const std::size_t from = at + role.size();
            const std::size_t end = std::min(text.find(')', from), text.size());
            const std::size_t first_end = std::min(text.find(',', from), end);
            text.replace(
                at, end + 1 - at,
                fmt::format(fmt::runtime(words.in(language)), text.substr(from, first_end - from)));
        }
    return text;
}

std::string record_list(std::span<const RecordId> records, const scenario::Scenario& scenario,
                        const trace::NameTable& names) {
    const RecordLabels labels(scenario);
    std::string text;
    for (std::size_t i = 0; i < records.size();) {
        std::size_t end = i + 1;
        while (end < records.size() && records[end].client == records[i].client &&
               records[end].number.value == records[end - 1].number.value + 1)
            ++end;
        if (end - i == 2) --end;  // two records are no range
        text += (text.empty() ? "" : ", ") + numbered(labels.of(records[i], names));
        if (end - i > 1) text += fmt::format("–{}", records[end - 1].number.value);
        i = end;
    }
    return text;
}

bool tells_only_last(const RecapLine& line, const RecapRun& run) {
    return line.events > 1 &&
           line_of(line, run, "en") == sentence_of(line.last, {run.store.names(), run.index, "en"});
}

bool has_own_line(std::string_view action) { return fault_line(action) != nullptr; }

std::string line_of(const RecapLine& line, const RecapRun& run, std::string_view language) {
    const Teller teller{run.store.names(), run.index, language};
    return std::visit(RecapSentences{{line.last, teller}, line, run}, line.last.payload);
}

std::string line_of(Harm::Kind harm, const std::string& records, std::string_view language) {
    return fmt::format(fmt::runtime(harm_line(harm).in(language)), records);
}

}  // namespace brokerscope::sim::scene
