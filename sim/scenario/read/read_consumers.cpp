// The consuming half of a client: what it reads, and what its application does with it.

#include "sim/scenario/read/readers.h"
#include "sim/scenario/settings/profiles.h"
#include "sim/scenario/settings/settings.h"
#include "sim/scenario/share_groups.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scenario {
namespace {

std::vector<Takes> read_takes(const ShapedValue& view) {
    std::vector<Takes> list;
    for (const ShapedValue& entry : view.items_or_self()) {
        Takes takes;
        if (entry.is_map()) {
            takes.is = entry["is"].latency();
            if (entry["record"].in_file()) takes.record = parse_record(entry["record"].text());
        } else {
            takes.is = entry.latency();
        }
        list.push_back(std::move(takes));
    }
    return list;
}

void read_threads(const ShapedValue& threads, Process& process) {
    if (!threads.is_map()) {
        if (threads.in_file()) process.threads = std::clamp(threads.small_integer(), 1, 1'000);
        return;
    }
    process.threads = std::clamp(threads["count"].small_integer(), 1, 1'000);
    process.threads_by = read_word<ThreadsBy>(
        threads["by"], {{"key", ThreadsBy::key}, {"partition", ThreadsBy::partition}},
        ThreadsBy::record);
}

void read_on_error(const ShapedValue& view, Process& process) {
    if (view.is_map()) {
        process.on_error = OnError::dead_letter;
        process.dead_letter = view["dead-letter"].string();
        return;
    }
    process.on_error = read_word<OnError>(view,
                                          {{"skip", OnError::skip},
                                           {"park-key", OnError::park_key},
                                           {"stop", OnError::stop},
                                           {"release", OnError::release},
                                           {"reject", OnError::reject}},
                                          OnError::retry);
}

Commit read_commit(const ShapedValue& view) {
    using When = Commit::When;
    Commit commit;
    const ShapedValue when = view.is_map() ? view["when"] : view;
    commit.when = read_word<When>(when,
                                  {{"auto", When::automatic},
                                   {"before", When::before},
                                   {"stored", When::stored},
                                   {"with-output", When::with_output},
                                   {"in-transaction", When::in_transaction},
                                   {"never", When::never}},
                                  When::after);
    if (!view.is_map()) return commit;
    const std::string_view every = view["every"].text();
    commit.every = every == "poll" ? 0 : every == "record" ? 1 : view["every"].small_integer();
    commit.async = view["async"].boolean();
    commit.last = view["offset"].text() == "last";
    commit.highest = view["upto"].text() == "highest";
    commit.rescan = view["rescan"].boolean();
    commit.has_epoch = view["epoch"].boolean();
    using OnRefusal = Commit::OnRefusal;
    commit.on_refusal = read_word<OnRefusal>(
        view["on.refusal"], {{"retry", OnRefusal::retry}, {"stop", OnRefusal::stop}},
        OnRefusal::ignore);
    return commit;
}

Sink read_sink(const ShapedValue& view) {
    using Inbox = Sink::Inbox;
    Sink sink{.table = view["sqlite"].string(), .inbox = Inbox::none, .ttl = {}};
    sink.inbox = read_word<Inbox>(
        view["inbox"], {{"check-first", Inbox::check_first}, {"insert-first", Inbox::insert_first}},
        Inbox::none);
    if (view["ttl"].in_file()) sink.ttl = view["ttl"].duration();
    return sink;
}

Process read_process(const ShapedValue& view) {
    Process process;
    process.given = view.in_file();
    process.takes = read_takes(view["takes"]);
    read_threads(view["threads"], process);
    for (const ShapedValue& entry : view["fails"].items()) {
        Fails fails;
        fails.record = parse_record(entry["record"].text()).value_or(RecordName{});
        if (entry["until"].in_file()) fails.until = entry["until"].instant() - core::Instant{};
        process.fails.push_back(std::move(fails));
    }
    read_on_error(view["on.error"], process);
    if (view["renew"].in_file()) process.renew = view["renew"].duration();
    process.hands_over = view["hands.over"].boolean();
    process.commits_on_revoke = view["on.revoke"].text() != "nothing";
    process.effect = view["effect"].string();
    process.emit = view["emit"].string();
    process.rewinds = view["on.abort"].text() != "continue";
    for (const ShapedValue& number : view["abort"].items_or_self())
        process.abort.push_back(number.integer());
    if (view["commit"].in_file()) process.commit = read_commit(view["commit"]);
    if (view["sink"].in_file()) process.sink = read_sink(view["sink"]);
    return process;
}

Seek read_seek(const ShapedValue& view) {
    if (view.text() == "beginning") return {};
    if (view.text() == "end") return {.to = Seek::To::end};
    return {.to = Seek::To::time, .time = view.instant()};
}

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
    for (const ShapedValue& partition : view["assign"].items_or_self()) {
        if (!parse_partition(partition.text())) continue;
        core::TopicPartition assigned = partition.partition();
        if (std::ranges::find(consumer.assign, assigned) != consumer.assign.end())
            diagnostics.add(partition.place(),
                            fmt::format("{} is listed twice", core::to_string(assigned)));
        consumer.assign.push_back(std::move(assigned));
    }
    for (const ShapedValue& topic : view["subscribe"].items_or_self())
        consumer.subscribe.push_back(topic.string());
    if (view["seek"].in_file()) consumer.seek = read_seek(view["seek"]);
    consumer.process = read_process(view["process"]);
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

void check_consumer_names(const ShapedValue& client, const DeclaredNames& names) {
    for (const ShapedValue& partition : client["assign"].items_or_self())
        if (parse_partition(partition.text()))
            names.check_partition(partition.partition(), partition.place());
    for (const ShapedValue& topic : client["subscribe"].items_or_self())
        if (is_topic_name(topic.text())) names.check_topic(topic.text(), topic.place());
    const ShapedValue process = client["process"];
    for (const std::string_view list : {"takes", "fails"}) {
        for (const ShapedValue& item : process[list].items()) {
            if (!item.is_map()) continue;
            if (const auto record = parse_record(item["record"].text()))
                names.check_record(*record, item["record"].place());
        }
    }
    if (is_topic_name(process["emit"].text()))
        names.check_topic(process["emit"].text(), process["emit"].place());
    const ShapedValue dead_letter = process["on.error"];
    if (dead_letter.is_map() && is_topic_name(dead_letter["dead-letter"].text()))
        names.check_topic(dead_letter["dead-letter"].text(), dead_letter["dead-letter"].place());
}

}  // namespace brokerscope::sim::scenario
