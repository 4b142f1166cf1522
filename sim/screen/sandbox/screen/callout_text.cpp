// What the callout says. See callout.h.

#include "sim/picture/stage/blockage.h"
#include "sim/picture/stage/rebalance.h"
#include "sim/screen/sandbox/screen/callout.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

/// Bars do not show the record that the callout names.
void offer_zoom(const Pad& pad, Callout& callout) {
    if (pad.has_bars && !pad.zoom) callout.buttons.push_back({"zoom-in", pad.say("Zoom in")});
}

void offer_restart(const Pad& pad, const std::string& node, Callout& callout) {
    if (pad.sandbox.deployment().has_fault(node))
        callout.buttons.push_back({"restart:" + node, pad.say("Restart {}", node), Icon::restart});
}

std::string whereabouts(const Pad& pad, RecordId id) {
    const std::optional<Score> term = pad.account.term_of(id);
    const LiveAccount::Record record = pad.account.record(id);
    if (!term) return pad.say("It has not been sent yet.");
    if (term == Score::failed)
        return record.is_forgotten
                   ? pad.say(
                         "It had no ack when its producer's process ended, and the buffer is gone.")
                   : pad.say("Its send failed, and the producer reported that to its application.");
    if (term == Score::removed) return pad.say("Its topic was deleted before it was processed.");
    const std::string place = record.offset.value >= 0
                                  ? pad.say("It is at offset {} of {}.", record.offset.value,
                                            fmt::format("{}/{}", record.topic, record.partition))
                                  : pad.say("It is not in the leader's log.");
    const std::string ack = !pad.sandbox.deployment().waits_for_acks(pad.source.text(id.client))
                                ? pad.say("Its producer does not wait for acks")
                            : pad.run.is_acked(id) ? pad.say("It was acked")
                                                   : pad.say("It has no ack");
    if (!record.is_processed) return pad.say("{} {}, and it has not been processed.", place, ack);
    return term == Score::waiting
               ? pad.say("{} {}, and not every group has processed it.", place, ack)
               : pad.say("{} {}, and it has been processed.", place, ack);
}

/// Only the user's own values say anything. The others are numbers.
bool is_typed(const Script& script, const std::string& value) {
    return std::ranges::any_of(script.steps, [&](const Step& step) {
        const auto* send = std::get_if<Send>(&step.command);
        return send != nullptr && send->value == value;
    });
}

Callout about_record(const Pad& pad, const ShownRecord& shown) {
    const RecordId id = pad.run.id_of(shown.name);
    Callout callout{pad.say("Record {} is number {} of {}.", pad.label(id), shown.name.number,
                            shown.name.client),
                    whereabouts(pad, id)};
    const RecordContent content = pad.run.content_of(id);
    if (content.key) callout.headline += pad.say(" Its key is “{}”.", *content.key);
    if (content.value && is_typed(pad.sandbox.script(), *content.value))
        callout.headline += pad.say(" Its value is “{}”.", *content.value);
    return callout;
}

/// Until the answer is there, it says only what the score does.
Callout about_harm(const Pad& pad, const ShownRecord& shown, Harm::Kind kind) {
    if (shown.answer && !shown.answer->headline.empty())
        return {shown.answer->headline, shown.answer->cause};
    const Score score = score_of(kind);
    return {pad.say(score == Score::lost         ? msg("Record {} is lost.")
                    : score == Score::duplicated ? msg("Record {} is duplicated.")
                                                 : msg("Record {} is out of order."),
                    pad.label(pad.run.id_of(shown.name))),
            shown.is_explained ? "" : pad.say("Explain reruns your actions to find out why.")};
}

void add_steps_and_fix(const Pad& pad, const Diagnosis& answer, Callout& callout) {
    for (const PlainAnswer::Step& step : answer.steps)
        callout.steps.push_back(
            {.id = fmt::format("step:{}", callout.steps.size()),
             .text = pad.say("{:.2f} s: {}", static_cast<double>(step.time.ns) / 1e9, step.text),
             .look = step.time == pad.sandbox.now() ? Button::Look::chosen : Button::Look::plain});
    if (!answer.advice.empty()) callout.fix = pad.say("Fix: ") + answer.advice;
    if (!answer.result.empty()) callout.fix += pad.say(" {}", answer.result);
}

/// Nothing while a replay has not reached the record or its harm.
std::optional<Callout> about_shown(const Pad& pad, const ShownRecord& shown) {
    if (!shown.opened && (shown.harm ? pad.shown_harm() == nullptr
                                     : !pad.account.term_of(pad.run.id_of(shown.name))))
        return std::nullopt;
    Callout callout = shown.harm ? about_harm(pad, shown, *shown.harm) : about_record(pad, shown);
    if (pad.state.is_waiting()) callout.detail = pad.say("Rerunning to find the cause…");
    offer_zoom(pad, callout);
    if (shown.answer && shown.answer->fix && shown.can_try_fix)
        callout.buttons.push_back(
            {"remedy", pad.say("Rewind, try {}", shown.answer->fix->name), Icon::restart});
    if (!shown.opened) {
        callout.buttons.push_back({"explain", shown.harm ? pad.say("Explain") : pad.say("Follow")});
        return callout;
    }
    if (shown.answer) add_steps_and_fix(pad, *shown.answer, callout);
    callout.buttons.push_back({"trace", pad.say("All problems")});
    return callout;
}

Callout about_node(const Pad& pad, const std::string& node) {
    const std::string condition = pad.source.condition(node);
    Callout callout{pad.say("{}: {}", node, condition.empty() ? pad.say("running") : condition),
                    pad.role(node, pad.topic)};
    offer_restart(pad, node, callout);
    callout.buttons.push_back({"actions", pad.say("Actions")});
    return callout;
}

/// What a fix has made worse; empty: nothing.
std::string costs_of(const Pad& pad, const Scores& without) {
    std::vector<std::string> costs;
    for (const Score score : {Score::lost, Score::failed, Score::duplicated, Score::out_of_order})
        if (pad.account.scores()[score] > without[score])
            costs.push_back(pad.say("{} {} instead of {}", pad.account.scores()[score],
                                    stage::title_of(score).in(pad.language), without[score]));
    return fmt::format("{}", fmt::join(costs, pad.say(msg("between clauses", ", "))));
}

Callout about_retrial(const Pad& pad, const Retrial& trial) {
    if (pad.sandbox.now() < trial.until || !trial.without)
        return {pad.say("Trying again with {}.", trial.fix),
                pad.sandbox.script().found.empty()
                    ? pad.say("The same faults strike at the same times.")
                    : pad.say("The same faults strike at the same steps, which may come later.")};
    Callout callout{
        pad.say("With {}: {} {}, instead of {}.", trial.fix, pad.account.scores()[trial.score],
                stage::title_of(trial.score).in(pad.language), (*trial.without)[trial.score]),
        pad.say("One run proves little. “Break it for me” tries many.")};
    if (const std::string costs = costs_of(pad, *trial.without); !costs.empty())
        callout.detail = pad.say("The cost: {}.", costs);
    if (!pad.account.harms().empty())
        callout.buttons.push_back({"next-problem", pad.say("Next problem")});
    return callout;
}

Callout about_blockage(const Pad& pad, const stage::Blockage& blockage, const std::string& where) {
    const stage::BlockageText text = text_of(blockage, pad.source);
    Callout callout{pad.say("{} in {}: {}.", text.effect, where, text.reason), text.outlook};
    offer_restart(pad, blockage.node, callout);
    return callout;
}

}  // namespace

std::optional<Callout> callout_of(const Pad& pad) {
    const Subject& subject = pad.state.subject;
    if (const ShownRecord* shown = pad.state.shown_record()) return about_shown(pad, *shown);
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
