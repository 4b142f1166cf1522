#include "sim/screen/sandbox/model/remedy.h"

#include "sim/explain/remedy/remedies.h"
#include "sim/screen/sandbox/model/deployment.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

namespace {

/// Applies a row of the table of remedies to the settings that the sandbox has controls for.
Settings remedied(Settings settings, Remedy remedy) {
    constexpr std::string_view ids[] = {"acks-all", "idempotence", "commit-after"};
    for (const cause::Edit& edit : cause::remedy(ids[static_cast<std::size_t>(remedy)]).edits) {
        if (edit.key == "acks" && edit.value == "all") settings.acks = Acks::all;
        if (edit.key == "enable.idempotence") settings.idempotence = edit.value == "true";
        if (edit.key == "process.commit" && edit.value == "after")
            settings.commit = CommitMode::after;
    }
    return settings;
}

/// The node of this deployment that has the role of `node` in another: it may have restarted less.
std::string same_client(const Deployment& deployment, const std::string& node) {
    const auto is_same = [&](const Client& client) {
        return client.number == number_of(node) && client.node.front() == node.front();
    };
    for (const Topic& topic : deployment.topics()) {
        for (const Client& producer : topic.producers)
            if (is_same(producer)) return producer.node;
        for (const Group& group : topic.groups)
            for (const Client& consumer : group.consumers)
                if (is_same(consumer)) return consumer.node;
    }
    return node;
}

}  // namespace

std::optional<Remedy> remedy_for(const Harm& harm, const Script& script) {
    std::optional<Remedy> remedy;
    if (harm.kind == Harm::Kind::lost) remedy = Remedy::acks_all;
    if (harm.kind == Harm::Kind::skipped && harm.other_offset.value < 0)
        remedy = Remedy::commit_after;
    if (harm.kind == Harm::Kind::written_twice || harm.kind == Harm::Kind::written_late)
        remedy = Remedy::idempotence;
    if (!remedy) return std::nullopt;
    const auto lacks = [&](const Settings& one) { return remedied(one, *remedy) != one; };
    const bool is_lacking =
        std::ranges::any_of(script.start.topics, lacks, &TopicSetup::settings) ||
        std::ranges::any_of(script.steps, [&](const Step& step) {
            const auto* resize = std::get_if<Resize>(&step.command);
            if (resize != nullptr && resize->of == Resize::Of::topics)
                return lacks(resize->settings);
            const auto* change = std::get_if<Configure>(&step.command);
            return change != nullptr && lacks(change->settings);
        });
    return is_lacking ? remedy : std::nullopt;
}

const Harm* first_with_remedy(std::span<const Harm> harms, const Script& script) {
    const auto found = std::ranges::find_if(
        harms, [&](const Harm& one) { return one.lasts() && remedy_for(one, script); });
    return found != harms.end() ? &*found : nullptr;
}

Script with_remedy(Script script, Remedy remedy) {
    for (TopicSetup& topic : script.start.topics) topic.settings = remedied(topic.settings, remedy);
    std::vector<Step> steps = std::exchange(script.steps, {});
    Deployment deployment(script);
    for (Step& step : steps) {
        std::visit(
            [&](auto& command) {
                if constexpr (requires { command.settings; })
                    command.settings = remedied(command.settings, remedy);
                else if constexpr (requires { command.node; })
                    command.node = same_client(deployment, command.node);
                else
                    command.producer = same_client(deployment, command.producer);
            },
            step.command);
        if (deployment.refusal(step.command)) continue;  // a change to what is now set anyway
        deployment.apply(step);
        script.steps.push_back(std::move(step));
    }
    return script;
}

RemedyTest::RemedyTest(const Script& script, const Harm& harm, Remedy remedy)
    : harm_(harm),
      remedy_(remedy),
      run_(std::make_unique<Playthrough>(
          Deployment(with_remedy(script, remedy)).scenario_text(time_max))) {}

bool RemedyTest::is_about(const Harm& harm, Remedy remedy) const {
    return remedy == remedy_ && harm.kind == harm_.kind && harm.time == harm_.time;
}

void RemedyTest::advance(std::uint64_t events) {
    // A remedy shifts the timing, so the same harm may come a little earlier or later.
    constexpr core::Duration leeway = core::seconds(5);
    if (is_done() || !run_->run_until(harm_.time + leeway, events)) return;
    has_passed_ = std::ranges::none_of(run_->ledger().harms(), [&](const Harm& one) {
        return one.lasts() && one.kind == harm_.kind && one.time + leeway >= harm_.time;
    });
    run_.reset();
}

}  // namespace brokerscope::sim::sandbox
