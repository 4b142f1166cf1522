#pragma once
// Sentences for core/trace/world_events.h: processes, the network, faults and disks.

#include "sim/tell/scene/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct WorldSentences : SentenceWriter {
    std::string message(const trace::Message& fact) const {
        const Bilingual pattern =
            fact.kind == trace::Kind::request
                ? Bilingual{"{} request {} from {} to {}", "{} 请求 {}，{} → {}"}
                : Bilingual{"{} response {} from {} to {}", "{} 响应 {}，{} → {}"};
        return say(pattern, core::to_string(fact.api), fact.correlation_id, name(fact.from),
                   name(fact.to));
    }
    std::string operator()(const trace::NodeCrashed& fact) const {
        return fact.power ? say({"{} loses power", "{} 断电"}, node())
                          : say({"{} crashes", "{} 宕机"}, node());
    }
    std::string operator()(const trace::NodeStarted& fact) const {
        return say({"{} starts (incarnation {})", "{} 启动，第 {} 个进程"}, node(),
                   fact.incarnation);
    }
    std::string operator()(const trace::MessageSent& fact) const {
        return say({"{} is sent", "{}：发出"}, message(fact));
    }
    std::string operator()(const trace::MessageDelivered& fact) const {
        return say({"{} arrives", "{}：到达"}, message(fact));
    }
    std::string operator()(const trace::MessageLost& fact) const {
        return say({"{} is lost", "{}：丢失"}, message(fact));
    }
    std::string operator()(const trace::MessageHeld& fact) const {
        return say({"message {} is held by fault {}", "报文 {} 被故障 {} 扣留"}, fact.message.value,
                   fact.fault);
    }
    std::string operator()(const trace::FaultFired& fact) const {
        if (name(fact.target).empty())
            return say({"fault {} fires: {}", "故障 {}：{}"}, fact.fault, name(fact.action));
        return say({"fault {} fires: {} on {}", "故障 {}：{} 作用于 {}"}, fact.fault,
                   name(fact.action), name(fact.target));
    }
    std::string operator()(const trace::FaultEnded& fact) const {
        return say({"fault {} ends", "故障 {} 结束"}, fact.fault);
    }
    std::string operator()(const trace::ConnectionClosed& fact) const {
        if (fact.reason == trace::CloseCause::timed_out)
            return say({"{} gives up connecting to {}", "{} 放弃连接 {}"}, name(fact.from),
                       name(fact.to));
        return say({"the connection from {} to {} closes ({})", "连接 {} – {} 断开：{}"},
                   name(fact.from), name(fact.to), trace::name_of(fact.reason));
    }
    std::string operator()(const trace::NodeStopped&) const {
        return say({"{} exits", "{} 结束了自己的进程"}, node());
    }
    std::string operator()(const trace::NodePaused&) const {
        return say({"{} is paused", "{} 暂停"}, node());
    }
    std::string operator()(const trace::NodeResumed&) const {
        return say({"{} resumes", "{} 恢复运行"}, node());
    }
    std::string operator()(const trace::ConnectionOpened& fact) const {
        return say({"{} connects to {}", "连接 {} – {} 建立"}, name(fact.from), name(fact.to));
    }
    std::string operator()(const trace::FaultTouched& fact) const {
        switch (fact.what) {
            case trace::Touched::message:
                return say({"fault {} affects message {}", "故障 {} 命中报文 {}"}, fact.fault,
                           fact.message.value);
            case trace::Touched::bytes:
                return say({"fault {} affects {} byte{}", "故障 {} 命中 {} 字节"}, fact.fault,
                           fact.amount, plural(fact.amount));
            case trace::Touched::process:
                return say({"fault {} affects a process", "故障 {} 命中一个进程"}, fact.fault);
            case trace::Touched::connection: break;
        }
        return say({"fault {} affects a connection", "故障 {} 命中一个连接"}, fact.fault);
    }
    std::string operator()(const trace::DiskSynced& fact) const {
        return say({"{} has synced {} bytes of {} to disk", "{}：{} 字节已刷盘（{}）"}, node(),
                   fact.size, name(fact.file));
    }
    std::string operator()(const trace::DiskLost& fact) const {
        if (name(fact.file).empty())
            return say({"{} loses all {} bytes on its disk", "{} 丢失磁盘上全部 {} 字节"}, node(),
                       fact.bytes);
        return say({"{} loses {} bytes of {}", "{} 丢失 {} 字节（{}）"}, node(), fact.bytes,
                   name(fact.file));
    }
    std::string operator()(const trace::DiskFailed& fact) const {
        constexpr Bilingual sentences[] = {
            {"the disk on {} fails to write {}", "{} 的磁盘写入失败：{}"},
            {"the disk on {} fails to read {}", "{} 的磁盘读取失败：{}"},
            {"the disk on {} fails to sync {}", "{} 的磁盘刷盘失败：{}"},
            {"the disk on {} has no space left for {}", "{} 的磁盘已满：{}"}};
        return say(sentences[static_cast<std::size_t>(fact.refusal)], node(), name(fact.file));
    }
    std::string operator()(const trace::DiskDamaged& fact) const {
        const std::string where = fmt::format("{}:{}", name(fact.file), fact.position);
        switch (fact.how) {
            case trace::Damage::dropped:
                return say({"{} fails to write back {} bytes at {} but treats them as written",
                            "{} 写回失败：{} 字节（{}）仍被当作已写入"},
                           node(), fact.bytes, where);
            case trace::Damage::lost:
                return say(
                    {"the disk on {} acknowledges a write of {} bytes at {} but never performs it",
                     "{} 确认写入了 {} 字节（{}），磁盘却没有写"},
                    node(), fact.bytes, where);
            case trace::Damage::misplaced:
                return say({"the disk on {} writes {} bytes meant for {} to the wrong location",
                            "{} 把 {} 字节（{}）写到了错误的位置"},
                           node(), fact.bytes, where);
            case trace::Damage::flipped:
                return say({"the disk on {} flips a bit at {}", "{} 的磁盘上有一位翻转（{}）"},
                           node(), where);
        }
        UNREACHABLE("a damage without a sentence");
    }
    std::string operator()(const trace::RunPhase& fact) const {
        return say({"the run enters the {} phase", "运行进入 {} 阶段"}, trace::name_of(fact.phase));
    }
    std::string operator()(const trace::Idle& fact) const {
        return say({"{0} idle {1} exchange{4} between {2} and {3}",
                    "{} 次 {} 往来（{} – {}），没有任何变化"},
                   fact.exchanges, core::to_string(fact.api), name(fact.from), name(fact.to),
                   plural(fact.exchanges));
    }
};

}  // namespace brokerscope::sim::scene
