#pragma once
// Sentences for core/trace/world_events.h: processes, the network, faults and disks.

#include "sim/picture/scene/sentences/sentence_writer.h"

#include <string>

namespace brokerscope::sim::scene {

struct WorldSentences : SentenceWriter {
    std::string message(const trace::Message& fact) const {
        const Translatable pattern = fact.kind == trace::Kind::request
                                         ? msg("{} request {} from {} to {}")
                                         : msg("{} response {} from {} to {}");
        return say(pattern, core::to_string(fact.api), fact.correlation_id, name(fact.from),
                   name(fact.to));
    }
    std::string operator()(const trace::NodeCrashed& fact) const {
        return fact.power ? say("{} loses power", node()) : say("{} crashes", node());
    }
    std::string operator()(const trace::NodeStarted& fact) const {
        return say("{} starts (incarnation {})", node(), fact.incarnation);
    }
    std::string operator()(const trace::MessageSent& fact) const {
        return say("{} is sent", message(fact));
    }
    std::string operator()(const trace::MessageDelivered& fact) const {
        return say("{} arrives", message(fact));
    }
    std::string operator()(const trace::MessageLost& fact) const {
        return say(msg("a request or response", "{} is lost"), message(fact));
    }
    std::string operator()(const trace::MessageHeld& fact) const {
        return say("message {} is held by fault {}", fact.message.value, fact.fault);
    }
    std::string operator()(const trace::FaultFired& fact) const {
        if (name(fact.target).empty())
            return say("fault {} fires: {}", fact.fault, name(fact.action));
        return say("fault {} fires: {} on {}", fact.fault, name(fact.action), name(fact.target));
    }
    std::string operator()(const trace::FaultEnded& fact) const {
        return say("fault {} ends", fact.fault);
    }
    std::string operator()(const trace::ConnectionClosed& fact) const {
        if (fact.reason == trace::CloseCause::timed_out)
            return say("{} gives up connecting to {}", name(fact.from), name(fact.to));
        return say("the connection from {} to {} closes ({})", name(fact.from), name(fact.to),
                   trace::name_of(fact.reason));
    }
    std::string operator()(const trace::NodeStopped&) const { return say("{} exits", node()); }
    std::string operator()(const trace::NodePaused&) const { return say("{} is paused", node()); }
    std::string operator()(const trace::NodeResumed&) const { return say("{} resumes", node()); }
    std::string operator()(const trace::ConnectionOpened& fact) const {
        return say("{} connects to {}", name(fact.from), name(fact.to));
    }
    std::string operator()(const trace::FaultTouched& fact) const {
        switch (fact.what) {
            case trace::Touched::message:
                return say("fault {} affects message {}", fact.fault, fact.message.value);
            case trace::Touched::bytes:
                return with_count(
                    say, msgs("fault {fault} affects {n} byte", "fault {fault} affects {n} bytes"),
                    fact.amount, {{"fault", fact.fault}});
            case trace::Touched::process: return say("fault {} affects a process", fact.fault);
            case trace::Touched::connection: break;
        }
        return say("fault {} affects a connection", fact.fault);
    }
    std::string operator()(const trace::DiskSynced& fact) const {
        return say("{} has synced {} bytes of {} to disk", node(), fact.size, name(fact.file));
    }
    std::string operator()(const trace::DiskLost& fact) const {
        if (name(fact.file).empty())
            return say("{} loses all {} bytes on its disk", node(), fact.bytes);
        return say("{} loses {} bytes of {}", node(), fact.bytes, name(fact.file));
    }
    std::string operator()(const trace::DiskFailed& fact) const {
        constexpr Translatable sentences[] = {
            msg("the disk on {} fails to write {}"), msg("the disk on {} fails to read {}"),
            msg("the disk on {} fails to sync {}"), msg("the disk on {} has no space left for {}")};
        return say(sentences[static_cast<std::size_t>(fact.refusal)], node(), name(fact.file));
    }
    std::string operator()(const trace::DiskDamaged& fact) const {
        const std::string where = fmt::format("{}:{}", name(fact.file), fact.position);
        switch (fact.how) {
            case trace::Damage::dropped:
                return say("{} fails to write back {} bytes at {} but treats them as written",
                           node(), fact.bytes, where);
            case trace::Damage::lost:
                return say(
                    "the disk on {} acknowledges a write of {} bytes at {} but never performs it",
                    node(), fact.bytes, where);
            case trace::Damage::misplaced:
                return say("the disk on {} writes {} bytes meant for {} to the wrong location",
                           node(), fact.bytes, where);
            case trace::Damage::flipped:
                return say("the disk on {} flips a bit at {}", node(), where);
        }
        UNREACHABLE("a damage without a sentence");
    }
    std::string operator()(const trace::RunPhase& fact) const {
        return say("the run enters the {} phase", trace::name_of(fact.phase));
    }
    std::string operator()(const trace::Idle& fact) const {
        return with_count(
            say,
            msgs("{n} idle {api} exchange between {from} and {to}",
                 "{n} idle {api} exchanges between {from} and {to}"),
            fact.exchanges,
            {{"api", core::to_string(fact.api)}, {"from", name(fact.from)}, {"to", name(fact.to)}});
    }
};

}  // namespace brokerscope::sim::scene
