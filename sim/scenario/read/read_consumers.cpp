// The consuming half of a client: what it reads, and what its application does with it.

#include "sim/scenario/read/readers.h"
#include "sim/scenario/settings/profiles.h"
#include "sim/scenario/settings/settings.h"
#include "sim/scenario/share_groups.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim::scenario {
namespace {

/// What contradicts itself between a group, its settings and its commits.
void check_group(const ShapedValue& view, const ConsumerSpec& consumer, Diagnostics& diagnostics) {
    using When = Commit::When;
    const ShapedValue subscribe = view["subscribe"], commit = view["process"]["commit"];
    const auto add = [&](const ShapedValue& where, std::string what) {
        if (where.in_file()) diagnostics.add(where.place(), std::move(what));
    };
    if (view["assign"].in_file())
        add(subscribe, "\"subscribe\" and \"assign\" cannot be combined; remove one of them");
    const Commit& rule = consumer.process.commit;
    if (consumer.group().empty()) {
        add(subscribe, "\"subscribe\" requires a \"group.id\" in the consumer settings");
        if (rule.when != When::never)
            add(commit, "\"commit\" requires a \"group.id\" in the consumer settings");
    }
    const auto automatic = consumer.config.find("enable.auto.commit");
    const bool is_set = automatic != consumer.config.end();
    if (is_set && automatic->second == "true" && rule.when != When::automatic)
        add(commit,
            "this commit mode conflicts with enable.auto.commit=true; remove that setting, or "
            "write \"commit: auto\"");
    if (is_set && automatic->second == "false" && rule.when == When::automatic)
        add(commit,
            "\"commit: auto\" conflicts with enable.auto.commit=false; remove that setting, or "
            "choose another commit mode");
    if ((rule.when == When::stored || rule.when == When::with_output) && !consumer.process.sink)
        add(commit, "this commit mode requires a \"sink\"");
    if (consumer.process.hands_over && (rule.when == When::before || rule.when == When::stored))
        add(commit,
            "committing before processing is not modeled yet with \"hands.over\"; remove one of "
            "them");
    if (rule.when == When::with_output)
        add(view["seek"],
            "with \"commit: with-output\", the start offset comes from the sink; remove \"seek\"");
    if (rule.rescan && rule.when != When::stored)
        add(commit, "\"rescan\" requires \"when: stored\"");
    const bool is_manual =
        rule.when == When::after || rule.when == When::before || rule.when == When::stored;
    if (!is_manual && (rule.has_epoch || rule.on_refusal != Commit::OnRefusal::ignore))
        add(commit, fmt::format("\"{}\" requires commits by the application: set \"when\" to "
                                "after, before or stored",
                                rule.has_epoch ? "epoch" : "on.refusal"));
    if (consumer.process.sink)
        add(view["process"]["emit"],
            "\"emit\" together with a \"sink\" is not modeled yet; remove one of them");
    if (!consumer.process.emit.empty() && consumer.process.emit == consumer.process.dead_letter)
        add(view["process"]["emit"], "this is also the dead-letter topic; use two topics");
}

}  // namespace

ConsumerSpec read_consumer(const ShapedValue& view, Diagnostics& diagnostics) {
    ConsumerSpec consumer;
    consumer.is_share = view["share-consumer"].in_file();
    const ShapedValue settings = view[settings_key(consumer)];
    consumer.config = with_profile(read_settings(settings, core::ConfigRole::consumer),
                                   view["profile"].text(), core::ConfigRole::consumer);
    for (std::string& said : take_as_before(consumer.config, core::ConfigRole::consumer))
        diagnostics.remark(settings.place(), std::move(said));
    if (auto doubt = doubt_about_assignors(consumer.config, view["profile"].text()))
        diagnostics.remark(settings.place(), std::move(*doubt));
    if (const auto why = find_contradiction(core::ConfigRole::consumer, consumer.config))
        diagnostics.add(settings.place(), *why);
    read_keys(view, consumer, {diagnostics});
    read_keys(view["process"], consumer.process, {diagnostics});
    consumer.process.given = view["process"].in_file();
    std::set<core::TopicPartition> assigned;
    for (const ShapedValue& item : view["assign"].items_or_self())
        if (const auto one = parse_partition(item.text()); one && !assigned.insert(*one).second)
            diagnostics.add(item.place(), fmt::format("{} is listed twice", core::to_string(*one)));
    check_group(view, consumer, diagnostics);
    // Who commits itself leaves nothing to the consumer.
    if (consumer.process.commit.when != Commit::When::automatic && !consumer.is_share)
        consumer.config.insert_or_assign("enable.auto.commit", "false");
    if (consumer.process.on_error == OnError::dead_letter || !consumer.process.emit.empty()) {
        consumer.output = read_producer_settings(view, diagnostics);
        if (const auto why = find_contradiction(core::ConfigRole::producer, view["profile"].text(),
                                                consumer.output))
            diagnostics.add(view["producer"].place(), *why);
    }
    return consumer;
}

}  // namespace brokerscope::sim::scenario
