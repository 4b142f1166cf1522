#include "sim/screen/sandbox/controls/words.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

std::string clock_text(core::Instant time) {
    const std::int64_t seconds = time.ns / core::seconds(1).ns;
    if (seconds < 120) return fmt::format("{} s", seconds);
    if (seconds < 3600) return fmt::format("{}:{:02}", seconds / 60, seconds % 60);
    return fmt::format("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
}

std::string name_of(const TestedFix& fix, const Speech& say) {
    constexpr std::size_t length_max = 48;
    return fix.name.size() <= length_max && fix.name.find_first_of("{[") == std::string::npos
               ? fix.name
               : say("the fix");
}

std::string Words::refusal(Refusal refusal) const {
    switch (refusal) {
        case Refusal::at_minimum: return say("There cannot be fewer.");
        case Refusal::at_maximum:
            return say("The sandbox has no room for more. A scenario file does.");
        case Refusal::no_change: return say("That is already set.");
        case Refusal::too_few_brokers:
            return say("Each replica needs its own running broker. Add or restart one first.");
        case Refusal::too_few_replicas:
            return say("min.insync.replicas cannot be met above the replication factor.");
        case Refusal::node_is_down: return say("That node is not running.");
        case Refusal::node_has_fault: return say("That node has a fault. Use Restart on it first.");
        case Refusal::client_has_fault:
            return say("This stops a client that has a fault. Use Restart on it first.");
        case Refusal::topic_not_ready: return say("The topic is still being created.");
        case Refusal::not_a_target: return say("Click a broker, a producer or a consumer.");
        case Refusal::key_too_long: return say("A key can have at most {} bytes.", key_bytes_max);
        case Refusal::value_too_long:
            return say("A value can have at most {} bytes.", value_bytes_max);
        case Refusal::script_is_full:
            return say("This run has reached its limit. Save it, then reset the sandbox.");
        case Refusal::not_possible_now: return say("This action is not possible now.");
        case Refusal::still_lasts:
            return say("This fault still lasts. Drag its end to the left, or use Restart.");
        case Refusal::does_not_fit: return say("This does not fit an earlier fault or setting.");
        case Refusal::catching_up: return say("The run is still being replayed.");
    }
    return {};
}

std::string Words::effect(const Command& command, const Settings& before) const {
    if (const auto* change = std::get_if<Configure>(&command)) {
        const Settings& after = change->settings;
        if (after.partitions < before.partitions)
            return say("Kafka cannot remove partitions, so a new topic replaces this one.");
        if (after.replication_factor > before.replication_factor)
            return say("Each partition is reassigned: a new replica catches up and joins the ISR.");
        if (after.replication_factor < before.replication_factor)
            return say("Each partition is reassigned: one replica deletes its log.");
        if (after.partitions > before.partitions)
            return say("Clients will notice the new partition, and some keys will move to it.");
        if (after.min_insync_replicas != before.min_insync_replicas)
            return say("A smaller ISR rejects acks=all writes, and stops the high watermark.");
        if (after.sends_by_hand && !before.sends_by_hand)
            return say(
                "The producers restart, and send only when you click. Reset empties the logs.");
        if (after.share_groups != before.share_groups)
            return say("A group cannot change its type, so the cluster starts over.");
        if (after.commit != before.commit)
            return say("The consumers restart with the new commit mode.");
        if (after.acks != before.acks && after.idempotence != before.idempotence)
            return say("Idempotence requires acks=all, so both change. The producers restart.");
        return say("The producers restart with the new setting.");
    }
    if (const auto* resize = std::get_if<Resize>(&command);
        resize != nullptr && resize->of == Resize::Of::controllers)
        return say(
            "The voters are static, so the cluster starts again. A majority must be running.");
    if (const auto* inject = std::get_if<Inject>(&command); inject != nullptr && inject->lasts)
        return say("This lasts until you use Restart on {}.", inject->node);
    const auto* strike = std::get_if<Strike>(&command);
    if (strike == nullptr) return {};
    if (!is_drop(strike->fault))
        return say("This lasts until you use Restart on {}.", strike->node);
    const std::string api =
        strike->node.starts_with("consumer")
            ? (before.share_groups != 0 ? say("commit or acknowledgment") : "OffsetCommit")
            : "Produce";
    return strike->fault == Fault::drop_request
               ? say("The next {} request of {} will be dropped.", api, strike->node)
               : say("The next {} response of {} will be dropped.", api, strike->node);
}

std::string Words::hint(const ViewState& state, std::optional<Tool> tool) const {
    if (sandbox_.is_catching_up()) return say("Replaying… {:.0f}%", sandbox_.progress() * 100);
    if (sandbox_.is_full()) return refusal(Refusal::script_is_full);
    if (const auto* refused = std::get_if<Refusal>(&state.notice)) return refusal(*refused);
    if (tool) return hint_of(*tool, language_);
    if (const auto* command = std::get_if<Command>(&state.notice))
        if (std::string text = effect(*command, state.settings_before); !text.empty()) return text;
    if (!sandbox_.run().playing()) return say("The clock is stopped. Press Play to continue.");
    return say("Pick a fault, then click its target.");
}

}  // namespace brokerscope::sim::sandbox
