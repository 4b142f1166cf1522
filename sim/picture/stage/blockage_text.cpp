// What the stage and the sandbox say about a blockage. See blockage.h.

#include "sim/picture/stage/blockage.h"

namespace brokerscope::sim::stage {

BlockageText text_of(const Blockage& blockage, const Source& source) {
    const Speech& say = source.say;
    using Cause = Blockage::Cause;
    const auto text = [&](std::string effect, std::string reason, std::string outlook) {
        return BlockageText{std::move(effect), say(": "), std::move(reason), std::move(outlook)};
    };
    const std::string& who = blockage.node;
    const std::string small_isr =
        say("{} in sync, min.insync.replicas is {}", blockage.in_sync, blockage.min_in_sync);
    const std::string expiry =
        say("Records wait in the producer's buffer, and fail after delivery.timeout.ms.");
    switch (blockage.cause) {
        case Cause::no_leader:
            return text(say("No leader"), say("no eligible replica is available"), expiry);
        case Cause::leader_unavailable:
            return text(say("Leader unavailable"), say("{} is not replaced yet", who),
                        say("The controller fences a broker after broker.session.timeout.ms."));
        case Cause::follower_unavailable:
            return text(say("High watermark stuck"), say("{} is still in the ISR", who),
                        say("A record is committed only when every replica in the ISR has it."));
        case Cause::no_controller:
            return text(say("Cannot recover"), say("no controller is active"),
                        say("Only the controller can elect a leader or change the ISR."));
        case Cause::rejects_writes: return text(say("Writes rejected"), small_isr, expiry);
        case Cause::holds_watermark:
            return text(say("High watermark stuck"), small_isr,
                        say("The leader accepts records, but consumers cannot read them yet."));
        case Cause::stale_metadata:
            return text(say("Stale metadata"), say("a producer still tries {}", who),
                        say("It finds the new leader when another broker responds to its Metadata "
                            "request."));
        case Cause::no_consumers:
            return text(say("No consumer"), say("no member is available"),
                        say("Records wait in the log, and the lag grows."));
        case Cause::member_unavailable:
            return text(say("Silent member"), say("{} sends no heartbeats", who),
                        say("Its partitions are reassigned after session.timeout.ms."));
        case Cause::no_coordinator:
            return text(say("Commits blocked"), say("__consumer_offsets cannot be written"),
                        say("The group can neither commit offsets nor rebalance."));
    }
    return {};
}

}  // namespace brokerscope::sim::stage
