// The callout below the stage: what happened to a record, what a search or a retry has shown, or
// why the cluster makes no progress. See controls.h.

#include "sim/picture/scene/harm_marks.h"
#include "sim/picture/stage/blockage.h"
#include "sim/picture/stage/rebalance.h"
#include "sim/picture/stage/scoreboard.h"
#include "sim/screen/sandbox/controls/buttons.h"
#include "sim/screen/sandbox/controls/commands.h"
#include "sim/screen/sandbox/controls/controls.h"
#include "sim/screen/sandbox/controls/staging.h"
#include "sim/screen/sandbox/controls/words.h"

#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

struct Callout {
    std::string headline;
    std::string detail;
    std::vector<std::pair<std::string, std::string>> buttons = {};  ///< IDs and texts
};

/// What a callout is written from.
struct Facts : Words {
    /// As on its card.
    std::string label(RecordId record) const {
        // It can belong to another topic than the one on the stage.
        const scenario::Client* client = source.scenario.client(source.text(record.client));
        if (client == nullptr || !client->producer) return "?";
        return scene::numbered(
            scene::RecordLabels(source.scenario, client->producer->send.front().topic)
                .of(record, source.view.names()));
    }

    const Sandbox& sandbox;
    const ViewState& state;
    const stage::Source& source;
    bool has_bars = false;
    const Playthrough& run = sandbox.run();
    const LiveAccount& account = sandbox.account();
    const Topic& topic = sandbox.deployment().topics()[shown_topic(sandbox.deployment(), state)];
    /// If the topic still has that partition.
    std::optional<int> zoom = source.emphasis.zoom ? state.zoom : std::nullopt;
};

/// Bars do not show the record that the callout names.
void offer_zoom(const Facts& facts, Callout& callout) {
    if (facts.has_bars && !facts.zoom)
        callout.buttons.emplace_back("zoom-in", facts.say("Zoom in"));
}

void offer_restart(const Facts& facts, const std::string& node, Callout& callout) {
    if (facts.sandbox.deployment().has_fault(node))
        callout.buttons.emplace_back("restart:" + node, facts.say("Restart {}", node));
}

std::string whereabouts(const Facts& facts, RecordId id) {
    const std::optional<Score> term = facts.account.term_of(id);
    const LiveAccount::Record record = facts.account.record(id);
    if (!term) return facts.say("It has not been sent yet.");
    if (term == Score::failed)
        return record.is_forgotten
                   ? facts.say(
                         "It had no ack when its producer's process ended, and the buffer is gone.")
                   : facts.say(
                         "Its send failed, and the producer reported that to its application.");
    if (term == Score::removed) return facts.say("Its topic was deleted before it was processed.");
    const std::string place = record.offset.value >= 0
                                  ? facts.say("It is at offset {} of {}.", record.offset.value,
                                              fmt::format("{}/{}", record.topic, record.partition))
                                  : facts.say("It is not in the leader's log.");
    const std::string ack = !facts.sandbox.deployment().waits_for_acks(facts.source.text(id.client))
                                ? facts.say("Its producer does not wait for acks")
                            : facts.run.is_acked(id) ? facts.say("It was acked")
                                                     : facts.say("It has no ack");
    if (!record.is_processed) return facts.say("{} {}, and it has not been processed.", place, ack);
    return term == Score::waiting
               ? facts.say("{} {}, and not every group has processed it.", place, ack)
               : facts.say("{} {}, and it has been processed.", place, ack);
}

/// Only the user's own values say anything. The others are numbers.
bool is_typed(const Script& script, const std::string& value) {
    return std::ranges::any_of(script.steps, [&](const Step& step) {
        const auto* send = std::get_if<Send>(&step.command);
        return send != nullptr && send->value == value;
    });
}

Callout about_record(const Facts& facts, const ShownRecord& shown) {
    const RecordId id = facts.run.id_of(shown.name);
    Callout callout{facts.say("Record {} is number {} of {}.", facts.label(id), shown.name.number,
                              shown.name.client),
                    whereabouts(facts, id)};
    const RecordContent content = facts.run.content_of(id);
    if (content.key) callout.headline += facts.say(" Its key is “{}”.", *content.key);
    if (content.value && is_typed(facts.sandbox.script(), *content.value))
        callout.headline += facts.say(" Its value is “{}”.", *content.value);
    return callout;
}

/// Until the answer is there, it says only what the score does.
Callout about_harm(const Facts& facts, const ShownRecord& shown, Harm::Kind kind) {
    if (shown.answer && !shown.answer->headline.empty())
        return {shown.answer->headline, shown.answer->cause};
    const Score score = score_of(kind);
    return {facts.say(score == Score::lost         ? msg("Record {} is lost.")
                      : score == Score::duplicated ? msg("Record {} is duplicated.")
                                                   : msg("Record {} is out of order."),
                      facts.label(facts.run.id_of(shown.name))),
            {}};
}

/// Nothing while a replay has not reached the record or its harm.
std::optional<Callout> about_shown(const Facts& facts, const ShownRecord& shown) {
    if (shown.harm ? shown_harm(facts.state, facts.sandbox) == nullptr
                   : !facts.account.term_of(facts.run.id_of(shown.name)))
        return std::nullopt;
    Callout callout =
        shown.harm ? about_harm(facts, shown, *shown.harm) : about_record(facts, shown);
    if (facts.state.is_waiting()) callout.detail = facts.say("Rerunning to find the cause…");
    // What comes later stands at the left, so that no button moves under the pointer.
    if (shown.harm && !shown.is_explained)
        callout.buttons.emplace_back("find-fix", facts.say("Look for a fix"));
    if (shown.answer && shown.answer->fix && shown.can_try_fix) {
        const std::string name = name_of(*shown.answer->fix, facts.say);
        if (name != shown.answer->fix->name)
            callout.detail += facts.say(" {}", facts.say("Fix: ") + shown.answer->advice);
        callout.buttons.emplace_back("remedy", facts.say("Rewind, try {}", name));
    }
    offer_zoom(facts, callout);
    callout.buttons.emplace_back("explain",
                                 shown.harm ? facts.say("Explain") : facts.say("Follow"));
    return callout;
}

Callout about_node(const Facts& facts, const std::string& node) {
    const std::string condition = facts.source.condition(node);
    Callout callout{facts.say("{}: {}", node, condition.empty() ? facts.say("running") : condition),
                    facts.role(node, facts.topic)};
    offer_restart(facts, node, callout);
    callout.buttons.emplace_back("actions", facts.say("Actions"));
    return callout;
}

/// What a fix has made worse; empty: nothing.
std::string costs_of(const Facts& facts, const Scores& without) {
    std::vector<std::string> costs;
    for (const Score score : {Score::lost, Score::failed, Score::duplicated, Score::out_of_order})
        if (facts.account.scores()[score] > without[score])
            costs.push_back(facts.say("{} {} instead of {}", facts.account.scores()[score],
                                      stage::title_of(score).in(facts.say.language()),
                                      without[score]));
    return fmt::format("{}", fmt::join(costs, facts.say(msg("between clauses", ", "))));
}

Callout about_retrial(const Facts& facts, const Retrial& trial) {
    if (facts.sandbox.now() < trial.until || !trial.without)
        return {facts.say("Trying again with {}.", trial.fix),
                facts.sandbox.script().found.empty()
                    ? facts.say("The same faults strike at the same times.")
                    : facts.say("The same faults strike at the same steps, which may come later.")};
    Callout callout{
        facts.say("With {}: {} {}, instead of {}.", trial.fix, facts.account.scores()[trial.score],
                  stage::title_of(trial.score).in(facts.say.language()),
                  (*trial.without)[trial.score]),
        facts.say("One run proves little. “Break it for me” tries many.")};
    if (const std::string costs = costs_of(facts, *trial.without); !costs.empty())
        callout.detail = facts.say("The cost: {}.", costs);
    if (!facts.account.harms().empty())
        callout.buttons.emplace_back("next-problem", facts.say("Next problem"));
    return callout;
}

Callout about_blockage(const Facts& facts, const stage::Blockage& blockage,
                       const std::string& where) {
    const stage::BlockageText text = text_of(blockage, facts.source);
    Callout callout{facts.say("{} in {}: {}.", text.effect, where, text.reason), text.outlook};
    offer_restart(facts, blockage.node, callout);
    return callout;
}

std::optional<Callout> callout_of(const Facts& facts) {
    const Subject& subject = facts.state.subject;
    if (const ShownRecord* shown = facts.state.shown_record()) return about_shown(facts, *shown);
    if (const auto* shown = std::get_if<ShownNode>(&subject)) return about_node(facts, shown->node);
    if (const auto* trial = std::get_if<Retrial>(&subject)) return about_retrial(facts, *trial);
    if (const auto* search = std::get_if<Searching>(&subject))
        return Callout{facts.say("Searching for a fault that does harm…"),
                       facts.say("{} runs with these settings so far.", search->done)};
    const auto* searched = std::get_if<Searched>(&subject);
    if (searched == nullptr) return std::nullopt;
    if (searched->has_found)
        return Callout{
            facts.say("The search found a way. Watch."),
            facts.say("This is a new cluster with your settings. Undo returns to yours.")};
    return Callout{
        facts.say("{} runs did no harm.", searched->runs),
        facts.say(
            "They failed one broker at a time, the network and clients. Try two brokers at once.")};
}

/// For the first blockage, or else for a rebalance. It lasts as long as its cause.
std::optional<Callout> blockage_callout(const Facts& facts) {
    const stage::BlockageFinder finder(facts.source);
    const stage::Cast& cast = facts.source.cast;
    std::vector<int> alike;
    std::optional<stage::Blockage> first;
    for (const trace::Partition partition : facts.source.partitions()) {
        const auto one = finder.of(partition, cast.topics.front());
        if (!one || facts.zoom.value_or(partition.index) != partition.index) continue;
        if (!first) first = one;
        if (one == first) alike.push_back(partition.index);
    }
    if (first) return about_blockage(facts, *first, facts.partitions(facts.topic, alike));
    for (std::size_t i = 0; i < cast.readers.size(); ++i)
        if (const auto one = finder.of(cast.readers[i]))
            return about_blockage(
                facts, *one,
                cast.readers.size() == 1 ? facts.say("the group") : facts.topic.groups[i].name);
    constexpr core::Duration result_shown = core::seconds(8);
    const auto rebalance = stage::latest_rebalance(facts.source);
    if (!rebalance || (rebalance->is_over && facts.source.time - rebalance->changed > result_shown))
        return std::nullopt;
    return Callout{rebalance->headline(facts.source), rebalance->detail(facts.source)};
}

}  // namespace

ui::Block Controls::callout(std::string_view language) const {
    using Kind = ui::Block::Kind;
    const stage::Options options = staged(viewer_.staging(), sandbox_, state_, language);
    const scene::Moment moment = sandbox_.run().moment();
    const stage::Source source(moment, {scene::light_theme(), language}, options);
    const Facts facts{{sandbox_, language}, sandbox_, state_, source, has_bars_};
    std::optional<Callout> said = callout_of(facts);
    if (said)
        said->buttons.emplace_back("dismiss", facts.say("Close"));
    else
        said = blockage_callout(facts);
    ui::Block page;
    if (said) {
        ui::Block& card = page.add(Kind::card, "callout");
        card.tone = ui::Tone::attention;
        ui::Block& line = card.add(Kind::row, "calloutLine");
        ui::Block& words = line.add(Kind::column);
        words.add_text(said->headline, ui::Tone::title, "calloutHeadline");
        words.add_text(said->detail, ui::Tone::plain, "calloutDetail");
        ui::Block& buttons = line.add(Kind::row);
        for (const auto& [id, text] : said->buttons)
            add_button(buttons, id, text).tone = id == "dismiss" ? ui::Tone::flat : ui::Tone::plain;
    } else if (has_bars_) {
        page.add_text(facts.say("A bar is as long as its log. Dark: leader. Light: in the ISR. "
                                "Gray: out of the ISR or down. Click a row to see its records."),
                      ui::Tone::quiet);
    } else if (is_untouched(sandbox_.script())) {
        add_button(page.add(Kind::row), "next-lesson", facts.say("New to Kafka? Start here"));
    }
    return page;
}

}  // namespace brokerscope::sim::sandbox
