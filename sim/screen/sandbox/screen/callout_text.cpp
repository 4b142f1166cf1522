// What the callout says. See callout.h.

#include "core/base/hash.h"
#include "sim/picture/stage/blockage.h"
#include "sim/picture/stage/rebalance.h"
#include "sim/screen/sandbox/screen/callout.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

Callout loss(const Pad& pad, const Harm& harm, const std::string& record) {
    if (harm.offset.value < 0)
        return {pad.say("Record {} counted as sent, but no broker wrote it.", record),
                pad.say("With acks=0 the producer gets no response, so it never retries.")};
    const std::string headline =
        pad.sandbox.deployment().awaits_acks(pad.source.text(harm.record.client))
            ? pad.say("Record {} was acked by {}, and is lost.", record, pad.node(harm.node))
            : pad.say("Record {} counted as sent, and is lost.", record);
    if (harm.node == harm.other_node)
        return {headline, pad.say("It was only in the page cache, which a power loss erases.")};
    return {headline, pad.say("{} became the leader of {} without having it.",
                              pad.node(harm.other_node), pad.source.text(harm.partition))};
}

Callout describe(const Pad& pad, const Harm& harm) {
    const std::string record = pad.label(harm.record);
    const std::string node = pad.node(harm.node);
    const std::string other = pad.label(harm.other);
    switch (harm.kind) {
        case Harm::Kind::lost: return loss(pad, harm, record);
        case Harm::Kind::skipped:
            if (harm.other_offset.value >= 0)
                return {pad.say("Record {} will never be processed.", record),
                        pad.say("It took offset {} from a lost record, and {} was already past it.",
                                harm.offset.value, node)};
            return {pad.say("Record {} will never be processed.", record),
                    pad.say("{} committed past offset {} and stopped before processing it.", node,
                            harm.offset.value)};
        case Harm::Kind::written_twice:
            return {pad.say("Record {} is in the log twice, at offsets {} and {}.", record,
                            harm.other_offset.value, harm.offset.value),
                    pad.say("The producer retried a write that had succeeded, and the leader could "
                            "not tell.")};
        case Harm::Kind::processed_twice:
            return {
                pad.say("Record {} was processed twice.", record),
                pad.run.ledger().record(harm.record)->copies > 1
                    ? pad.say("It is in the log twice, and {} cannot tell the copies apart.", node)
                    : pad.say(
                          "The work of {} was not committed, so {} resumed from an earlier offset.",
                          pad.node(harm.other_node), node)};
        case Harm::Kind::written_late:
            return {
                pad.say("Record {} is in the log after {}, which was sent later.", record, other),
                pad.say("A later request overtook its retry.")};
        case Harm::Kind::processed_late:
            return {pad.say("Record {} was processed after {}, a later record with the same key.",
                            record, other),
                    pad.run.ledger().record(harm.other)->partition != harm.partition
                        ? pad.say("The key has moved to another partition.")
                        : pad.say("Consumers follow the order of the log.")};
        default: break;  // a ledger has no others
    }
    return {};
}

void offer_remedy(const Pad& pad, Callout& callout) {
    if (const auto remedy = pad.state.tested_remedy)
        callout.buttons.push_back(
            {"remedy", pad.say("Rewind, try {}", pad.remedy(*remedy)), Icon::restart});
}

/// Bars do not show the record that the callout names.
void offer_zoom(const Pad& pad, Callout& callout) {
    if (pad.has_bars && !pad.zoom) callout.buttons.push_back({"zoom-in", pad.say("Zoom in")});
}

void offer_restart(const Pad& pad, const std::string& node, Callout& callout) {
    if (pad.sandbox.deployment().has_fault(node))
        callout.buttons.push_back({"restart:" + node, pad.say("Restart {}", node), Icon::restart});
}

/// A share group has neither committed offsets nor an order. Empty: the usual cause applies.
std::string cause_in_share_group(const Pad& pad, const Harm& harm) {
    if (!pad.sandbox.deployment().is_share_consumer(pad.source.text(harm.node))) return {};
    if (harm.kind == Harm::Kind::processed_late)
        return pad.say("A share group does not keep the order of a key.");
    if (harm.kind == Harm::Kind::skipped && harm.other_offset.value < 0)
        return pad.say("It reached the delivery limit, and was archived.");
    if (harm.kind == Harm::Kind::processed_twice &&
        pad.run.ledger().record(harm.record)->copies <= 1)
        return pad.say("A lock ended before its acknowledgment was stored.");
    return {};
}

Callout about_harm(const Pad& pad, const Harm& harm) {
    Callout callout = describe(pad, harm);
    if (std::string cause = cause_in_share_group(pad, harm); !cause.empty())
        callout.detail = std::move(cause);
    offer_zoom(pad, callout);
    offer_remedy(pad, callout);
    callout.buttons.push_back({"explain", pad.say("Explain")});
    return callout;
}

/// The trace has only the hash of a key. Empty: the record has none.
std::string key_of(const Pad& pad, const RecordLedger::Record& record) {
    for (int user = first_user; user < first_user + users; ++user)
        if (std::string key = fmt::format("user-{}", user); core::hash64(key) == record.key)
            return key;
    for (const Step& step : pad.sandbox.script().steps)
        if (const auto* send = std::get_if<Send>(&step.command);
            send != nullptr && core::hash64(send->key) == record.key)
            return send->key;
    return {};
}

/// The value that the user chose for a record; empty: none. Sends fire in the script's order.
std::string_view value_of(const Pad& pad, RecordId record) {
    const auto firings = pad.run.firings();
    const auto own = std::ranges::find(firings, std::optional(record), &Firing::record);
    if (own == firings.end()) return {};
    auto earlier = std::ranges::count(firings.begin(), own, "send", &Firing::action);
    for (const Step& step : pad.sandbox.script().steps) {
        const auto* send = std::get_if<Send>(&step.command);
        if (send == nullptr) continue;
        if (earlier-- == 0) return send->value;
    }
    return {};
}

std::string whereabouts(const Pad& pad, const RecordLedger::Record& record, RecordClass of) {
    if (of == RecordClass::failed)
        return pad.say("Its send failed, and the producer reported that to its application.");
    if (of == RecordClass::dropped)
        return pad.say("It had no ack when its producer's process ended, and the buffer is gone.");
    if (of == RecordClass::removed)
        return pad.say("Its topic was deleted before it was processed.");
    const std::string place = record.copies > 0
                                  ? pad.say("It is at offset {} of {}.", record.offset.value,
                                            pad.source.text(record.partition))
                                  : pad.say("It is not in the leader's log.");
    const std::string ack = record.is_acked     ? pad.say("It was acked")
                            : record.has_failed ? pad.say("Its send failed")
                                                : pad.say("It has no ack yet");
    if (!record.is_processed) return pad.say("{} {}, and it has not been processed.", place, ack);
    return of == RecordClass::waiting
               ? pad.say("{} {}, and not every group has processed it.", place, ack)
               : pad.say("{} {}, and it has been processed.", place, ack);
}

Callout about_record(const Pad& pad, std::size_t place) {
    const RecordLedger::Record& record = pad.run.ledger().records()[place];
    Callout callout{pad.say("Record {} is number {} of {}.", pad.label(record.id),
                            record.id.number.value, pad.node(record.id.client)),
                    whereabouts(pad, record, pad.account.classes[place])};
    if (const std::string key = key_of(pad, record); !key.empty())
        callout.headline += pad.say(" Its key is “{}”.", key);
    if (const std::string_view value = value_of(pad, record.id); !value.empty())
        callout.headline += pad.say(" Its value is “{}”.", value);
    if (record.copies > 0) offer_zoom(pad, callout);
    callout.buttons.push_back({"explain", pad.say("Follow")});
    return callout;
}

Callout about_node(const Pad& pad, const std::string& node) {
    const std::string condition = pad.condition(node);
    Callout callout{pad.say("{}: {}", node, condition.empty() ? pad.say("running") : condition),
                    pad.role(node, pad.topic)};
    offer_restart(pad, node, callout);
    return callout;
}

/// What a remedy has made worse; empty: nothing.
std::string costs_of(const Pad& pad, const Scores& without) {
    std::vector<std::string> costs;
    for (const Score score : {Score::lost, Score::failed, Score::duplicated, Score::out_of_order})
        if (pad.account.scores[score] > without[score])
            costs.push_back(pad.say("{} {} instead of {}", pad.account.scores[score],
                                    stage::title_of(score).in(pad.language), without[score]));
    return fmt::format("{}", fmt::join(costs, pad.say(msg("between clauses", ", "))));
}

Callout about_retrial(const Pad& pad, const Retrial& trial) {
    const std::string remedy = pad.remedy(trial.remedy);
    if (pad.sandbox.now() < trial.until || !trial.without)
        return {pad.say("Trying again with {}.", remedy),
                pad.sandbox.script().found.empty()
                    ? pad.say("The same faults strike at the same times.")
                    : pad.say("The same faults strike at the same steps, which may come later.")};
    const Scores& with = pad.account.scores;
    const Scores& without = *trial.without;
    Callout callout{trial.remedy != Remedy::idempotence
                        ? pad.say("With {}: {} lost, instead of {}.", remedy, with[Score::lost],
                                  without[Score::lost])
                        : pad.say("With {}: {} duplicated or out of order, instead of {}.", remedy,
                                  with[Score::duplicated] + with[Score::out_of_order],
                                  without[Score::duplicated] + without[Score::out_of_order]),
                    pad.say("One run proves little. “Break it for me” tries many.")};
    if (const std::string costs = costs_of(pad, without); !costs.empty())
        callout.detail = pad.say("The cost: {}.", costs);
    offer_remedy(pad, callout);
    return callout;
}

Callout about_walkthrough(const Pad& pad, const Walkthrough& walk) {
    Callout callout = page_of(walk, pad);
    if (walk.page + 1 == walk.pages.size()) offer_remedy(pad, callout);
    return callout;
}

Callout about_blockage(const Pad& pad, const stage::Blockage& blockage, const std::string& where) {
    const stage::BlockageText text = text_of(blockage, pad.source);
    Callout callout{pad.say("{} in {}: {}.", text.effect, where, text.reason), text.outlook};
    offer_restart(pad, blockage.node, callout);
    return callout;
}

}  // namespace

std::optional<Callout> record_callout(const Pad& pad) {
    if (const Harm* harm = pad.shown_harm()) return about_harm(pad, *harm);
    const auto place = pad.state.shown_record();
    if (!place || *place >= pad.run.ledger().records().size()) return std::nullopt;
    return about_record(pad, *place);
}

std::optional<Callout> callout_of(const Pad& pad) {
    const Subject& subject = pad.state.subject;
    if (const auto* walk = std::get_if<Walkthrough>(&subject)) return about_walkthrough(pad, *walk);
    if (auto callout = record_callout(pad)) return callout;
    if (const auto* shown = std::get_if<ShownNode>(&subject)) return about_node(pad, shown->node);
    if (const auto* trial = std::get_if<Retrial>(&subject)) return about_retrial(pad, *trial);
    if (const auto* search = std::get_if<Searching>(&subject))
        return Callout{pad.say("Searching for a fault that does harm…"),
                       pad.say("{} runs with these settings so far.", search->done)};
    const auto* searched = std::get_if<Searched>(&subject);
    if (searched == nullptr) return std::nullopt;
    if (searched->has_found)
        return Callout{pad.say("The search found a way. Watch."),
                       pad.say("This is a new cluster with your settings. Undo returns to yours.")};
    return Callout{
        pad.say("{} runs did no harm.", searched->runs),
        pad.say(
            "They failed one broker at a time, the network and clients. Try two brokers at once.")};
}

std::optional<Callout> blockage_callout(const Pad& pad) {
    const stage::BlockageFinder finder(pad.source);
    const stage::Cast& cast = pad.source.cast;
    std::vector<int> alike;
    std::optional<stage::Blockage> first;
    for (const trace::Partition partition : pad.source.partitions()) {
        const auto one = finder.of(partition, cast.topics.front());
        if (!one || pad.zoom.value_or(partition.index) != partition.index) continue;
        if (!first) first = one;
        if (one == first) alike.push_back(partition.index);
    }
    if (first) return about_blockage(pad, *first, pad.partitions(pad.topic, alike));
    for (std::size_t i = 0; i < cast.readers.size(); ++i)
        if (const auto one = finder.of(cast.readers[i]))
            return about_blockage(
                pad, *one,
                cast.readers.size() == 1 ? pad.say("the group") : pad.topic.groups[i].name);
    constexpr core::Duration result_shown = core::seconds(8);
    const auto rebalance = stage::latest_rebalance(pad.source);
    if (!rebalance || (rebalance->is_over && pad.source.time - rebalance->changed > result_shown))
        return std::nullopt;
    return Callout{rebalance->headline(pad.source), rebalance->detail(pad.source)};
}

}  // namespace brokerscope::sim::sandbox
