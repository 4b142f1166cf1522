#include "sim/teach/sandbox/screen/words.h"
#include "sim/tell/scene/harm_marks.h"

#include <algorithm>
#include <charconv>

namespace brokerscope::sim::sandbox {

std::string clock_text(core::Instant time) {
    const std::int64_t seconds = time.ns / core::seconds(1).ns;
    if (seconds < 120) return fmt::format("{} s", seconds);
    if (seconds < 3600) return fmt::format("{}:{:02}", seconds / 60, seconds % 60);
    return fmt::format("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
}

std::string Words::node(trace::Name name) const {
    return std::string(sandbox_.run().view().names().text(name));
}

std::string Words::label(RecordId record) const {
    const scenario::Scenario& story = sandbox_.run().scenario();
    const trace::NameTable& names = sandbox_.run().view().names();
    const scenario::Client* client = story.client(names.text(record.client));
    if (client == nullptr || !client->producer) return "?";
    const std::string& topic = client->producer->send.front().topic;
    return scene::numbered(
        labels_.try_emplace(topic, story, topic).first->second.of(record, names));
}

std::string Words::condition(std::string_view node) const {
    const NodeView* known = sandbox_.run().node(node);
    switch (known != nullptr ? known->state : ProcessState::unknown) {
        case ProcessState::unknown:
            return node.contains("-v") ? say("restarting", "重启中") : say("starting", "启动中");
        case ProcessState::crashed:
            return known->power_lost ? say("no power", "断电") : say("crashed", "宕机");
        case ProcessState::stopped: return say("stopped", "已停止");
        case ProcessState::paused: return say("paused", "暂停");
        case ProcessState::up: break;
    }
    if (const Firing* cut = sandbox_.run().cut_of(node))
        return cut->action == "isolate" ? say("isolated", "被隔离") : say("link cut", "链路中断");
    if (node.starts_with("broker") && (!known->registered || known->fenced))
        return say("joining", "加入中");
    return {};
}

std::string Words::remedy(Remedy remedy) const {
    switch (remedy) {
        case Remedy::acks_all: return "acks=all";
        case Remedy::idempotence: return say("idempotence", "幂等");
        case Remedy::commit_after: return say("commits after processing", "处理后提交");
    }
    return {};
}

std::string Words::refusal(Refusal refusal) const {
    switch (refusal) {
        case Refusal::at_minimum: return say("There cannot be fewer.", "不能再少了。");
        case Refusal::at_maximum:
            return say("The sandbox has no room for more. A scenario file does.",
                       "沙盒放不下更多了，场景文件可以。");
        case Refusal::no_change: return say("That is already set.", "已经是这个设置。");
        case Refusal::too_few_brokers:
            return say("Each replica needs its own running broker. Add or restart one first.",
                       "每个副本需要一个运行中的 Broker，请先增加或重启一个。");
        case Refusal::too_few_replicas:
            return say("min.insync.replicas cannot be met above the replication factor.",
                       "min.insync.replicas 不能大于副本数。");
        case Refusal::node_is_down: return say("That node is not running.", "这个节点没有在运行。");
        case Refusal::node_has_fault:
            return say("That node has a fault. Use Restart on it first.",
                       "这个节点有故障，请先重启它。");
        case Refusal::client_has_fault:
            return say("This stops a client that has a fault. Use Restart on it first.",
                       "这会停止一个有故障的客户端，请先重启它。");
        case Refusal::topic_not_ready:
            return say("The topic is still being created.", "主题还在创建中。");
        case Refusal::not_a_target:
            return say("Click a broker, a producer or a consumer.",
                       "请点击 Broker、生产者或消费者。");
        case Refusal::key_too_long:
            return say("A key can have at most {} bytes.", "键最多 {} 字节。", key_bytes_max);
        case Refusal::value_too_long:
            return say("A value can have at most {} bytes.", "值最多 {} 字节。", value_bytes_max);
        case Refusal::script_is_full:
            return say("This run has reached its limit. Save it, then reset the sandbox.",
                       "这次运行已到上限。请保存后重置沙盒。");
        case Refusal::catching_up:
            return say("The run is still being replayed.", "还在重放，请稍候。");
    }
    return {};
}

std::string Words::effect(const Command& command, const Settings& before) const {
    if (const auto* change = std::get_if<Configure>(&command)) {
        const Settings& after = change->settings;
        if (after.partitions < before.partitions)
            return say("Kafka cannot remove partitions, so a new topic replaces this one.",
                       "Kafka 不能删除分区，所以用一个新主题替换它。");
        if (after.replication_factor > before.replication_factor)
            return say("Each partition is reassigned: a new replica catches up and joins the ISR.",
                       "逐个重新分配分区：新副本追上后加入 ISR。");
        if (after.replication_factor < before.replication_factor)
            return say("Each partition is reassigned: one replica deletes its log.",
                       "逐个重新分配分区：一个副本会删除它的日志。");
        if (after.partitions > before.partitions)
            return say("Clients will notice the new partition, and some keys will move to it.",
                       "客户端会发现新分区，一些键会改到别的分区。");
        if (after.min_insync_replicas != before.min_insync_replicas)
            return say("A smaller ISR rejects acks=all writes, and stops the high watermark.",
                       "ISR 小于这个值时，acks=all 的写入被拒绝，高水位也不再推进。");
        if (after.sends_by_hand && !before.sends_by_hand)
            return say(
                "The producers restart, and send only when you click. Reset empties the logs.",
                "生产者重启，之后只在你点击时发送。重置可以清空日志。");
        if (after.share_groups != before.share_groups)
            return say("A group cannot change its type, so the cluster starts over.",
                       "组不能改变类型，所以集群重新开始。");
        if (after.commit != before.commit)
            return say("The consumers restart with the new commit mode.",
                       "消费者以新的提交方式重启。");
        if (after.acks != before.acks && after.idempotence != before.idempotence)
            return say("Idempotence requires acks=all, so both change. The producers restart.",
                       "幂等需要 acks=all，所以两者一起改变。生产者随之重启。");
        return say("The producers restart with the new setting.", "生产者以新的配置重启。");
    }
    if (const auto* resize = std::get_if<Resize>(&command);
        resize != nullptr && resize->of == Resize::Of::controllers)
        return say(
            "The voters are static, so the cluster starts again. A majority must be running.",
            "投票者是固定的，所以集群重新开始。必须有过半数的控制器在运行。");
    const auto* strike = std::get_if<Strike>(&command);
    if (strike == nullptr) return {};
    if (strike->fault != Fault::drop_request && strike->fault != Fault::drop_response)
        return say("This lasts until you use Restart on {}.", "故障持续到你重启 {} 为止。",
                   strike->node);
    const std::string api =
        strike->node.starts_with("consumer")
            ? (before.share_groups != 0 ? say("commit or acknowledgment", "提交或确认")
                                        : "OffsetCommit")
            : "Produce";
    return strike->fault == Fault::drop_request
               ? say("The next {} request of {} will be dropped.",
                     "{1} 的下一个 {0} 请求会被丢弃。", api, strike->node)
               : say("The next {} response of {} will be dropped.",
                     "{1} 的下一个 {0} 响应会被丢弃。", api, strike->node);
}

std::string Words::hint(const ViewState& state) const {
    if (sandbox_.is_catching_up())
        return say("Replaying… {:.0f}%", "重放中… {:.0f}%", sandbox_.progress() * 100);
    if (const auto* refused = std::get_if<Refusal>(&state.notice)) return refusal(*refused);
    if (state.tool) return hint_of(*state.tool, language_);
    if (const auto* command = std::get_if<Command>(&state.notice))
        if (std::string text = effect(*command, state.settings_before); !text.empty()) return text;
    if (!state.is_playing)
        return say("The clock is stopped. Press Play to continue.", "时钟已停住，点击播放继续。");
    return say("Pick a fault, then click its target.", "选一种故障，再点击目标。");
}

}  // namespace brokerscope::sim::sandbox
