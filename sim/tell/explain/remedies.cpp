// Settings that might have prevented a finding, each tried out on the same run: only what helps is
// recommended, and the sentence says that it was tried.

#include "sim/tell/explain/explanation_parts.h"

#include "sim/scenario/check_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

struct Remedy {
    std::vector<std::string> sets;  ///< `PATH=VALUE`
    Phrase what;                    ///< what these settings do
};

/// What a person who knows Kafka would think of first, for one kind of finding.
class Remedies {
public:
    Remedies(const Finding& finding, const Wording& words) : words_(words) {
        const std::string_view check = finding.row.name;
        for (const RecordFacts& facts : finding.story.records) {
            add_producer(words_.name(facts.id.client));
            for (const Handling& done : facts.polled) add_consumer(words_.name(done.mark.node));
        }
        if (consumers_.empty())
            for (const scenario::Client& client : words_.scenario.clients)
                if (client.consumer) add_consumer(client.id);
        if (check == Check::dup_log || check == Check::order_log) repeats();
        if (check == Check::dup_effect || check == Check::dup_delivery) {
            if (finding.story.records.front().readable.size() > 1) repeats();
            absences();
        }
        if (check == Check::order_key || check == Check::order_global) {
            repeats();
            workers();
        }
        if (check == Check::lost_acked || check == Check::lost_silent) durability(finding.story);
        if (check == Check::lost_unheard || check == "failed" || check == "unknown") {
            closing();
            patience();
        }
        if (check == Check::lost_unheard || check == Check::lost_silent) listening();
        if (check == Check::lost_effect || check == Check::commit_ahead) commits();
        if (check == Check::lost_delivery || check == Check::unseen || check == Check::lost_silent)
            resets();
    }

    std::vector<Remedy> list() && { return std::move(remedies_); }

private:
    void add_producer(const std::string& name) {
        if (const scenario::Client* client = words_.scenario.client(name);
            client != nullptr && client->producer)
            producers_.insert(client->id);
    }
    void add_consumer(const std::string& name) {
        if (const scenario::Client* client = words_.scenario.client(name);
            client != nullptr && client->consumer)
            consumers_.insert(client->id);
    }
    using Settings = std::initializer_list<std::string_view>;

    /// What the setting is now, where Kafka's default is one that we recommend.
    std::string present(const std::string& client, std::string_view name) const {
        constexpr std::pair<std::string_view, std::string_view> defaults[] = {
            {"acks", "all"},
            {"retries", "2147483647"},
            {"max.in.flight.requests.per.connection", "5"},
        };
        const auto* known = std::ranges::find(defaults, name, [](auto& one) { return one.first; });
        return words_.setting(client, name, known == std::end(defaults) ? "" : known->second);
    }
    void add(const std::set<std::string>& clients, std::string_view part, Phrase what,
             Settings settings) {
        std::vector<std::string> sets;
        for (const std::string& client : clients)
            for (const std::string_view setting : settings) {
                const std::size_t at = setting.find('=');
                const std::string_view name = setting.substr(0, at);
                if (present(client, name) == setting.substr(at + 1)) continue;
                const std::string_view quote = name.contains('.') ? "\"" : "";
                sets.push_back(fmt::format("clients.{}.{}{}{}{}{}", client, part, quote, name,
                                           quote, setting.substr(at)));
            }
        if (!sets.empty()) remedies_.push_back({std::move(sets), what});
    }
    void producers(Phrase what, Settings settings) { add(producers_, "producer.", what, settings); }
    void consumers(Phrase what, Settings settings) { add(consumers_, "consumer.", what, settings); }
    void applications(Phrase what, Settings settings) {
        add(consumers_, "process.", what, settings);
    }
    void cluster(Phrase what, std::string_view name, std::string_view value) {
        remedies_.push_back({{fmt::format("cluster.config.\"{}\"={}", name, value)}, what});
    }

    void repeats() {
        producers(Phrase::advice_idempotence,
                  {"enable.idempotence=true", "acks=all", "retries=2147483647",
                   "max.in.flight.requests.per.connection=5"});
        producers(Phrase::advice_in_flight, {"max.in.flight.requests.per.connection=1"});
        producers(Phrase::advice_patience, {"delivery.timeout.ms=600000", "retries=2147483647"});
    }
    void absences() {
        consumers(Phrase::advice_poll_interval, {"max.poll.interval.ms=3600000"});
        consumers(Phrase::advice_fewer_records, {"max.poll.records=1"});
        consumers(Phrase::advice_session, {"session.timeout.ms=300000"});
        applications(Phrase::advice_each_record, {"commit={when: after, every: record}"});
    }
    void workers() { applications(Phrase::advice_one_worker, {"threads={count: 4, by: key}"}); }
    void durability(const RecordStory& story) {
        producers(Phrase::advice_acks_all, {"acks=all"});
        if (std::ranges::any_of(story.deaths, &Death::power)) syncs(story);
        cluster(Phrase::advice_min_isr, "min.insync.replicas", "2");
        cluster(Phrase::advice_unclean, "unclean.leader.election.enable", "false");
    }
    void syncs(const RecordStory& story) {
        std::set<std::string> topics;
        for (const RecordFacts& facts : story.records)
            topics.emplace(words_.name(facts.partition.topic));
        for (const std::string& topic : topics)
            remedies_.push_back(
                {{fmt::format("cluster.topics.{}.config.\"flush.messages\"=1", topic)},
                 Phrase::advice_flush});
    }
    void patience() {
        producers(Phrase::advice_patience, {"retries=2147483647", "delivery.timeout.ms=600000"});
        producers(Phrase::advice_size, {"max.request.size=10485760"});
        cluster(Phrase::advice_size, "message.max.bytes", "10485760");
    }
    void closing() {
        for (const std::string& name : producers_)
            if (words_.scenario.client(name)->producer->close_timeout)
                remedies_.push_back({{fmt::format("clients.{}.\"close.timeout\"=null", name)},
                                     Phrase::advice_close});
    }
    void listening() { add(producers_, "", Phrase::advice_listen, {"on.failure=alarm"}); }
    void commits() {
        applications(Phrase::advice_after, {"commit={when: after, upto: contiguous}"});
        applications(Phrase::advice_retry_record, {"on.error=retry"});
    }
    void resets() { consumers(Phrase::advice_earliest, {"auto.offset.reset=earliest"}); }

    const Wording& words_;
    std::set<std::string> producers_, consumers_;
    std::vector<Remedy> remedies_;
};

std::int64_t found_by(const Report& report, std::string_view check) {
    if (check == "failed" || check == "unknown")
        return report.counts.failed + report.counts.unknown;
    std::int64_t found = 0;
    for (const CheckRow& row : report.checks)
        if (row.name == check) found += row.found;
    return found;
}

/// It finds nothing any more, for the same faults, and does no other harm.
bool comes_out_well(const Report& before, const Report& after, std::string_view check) {
    if (found_by(after, check) > 0 || after.verdict == RunVerdict::incomplete) return false;
    for (const InvariantRow& row : after.invariants)
        if (row.broken > 0) return false;
    for (std::size_t i = 0; i < before.faults.size() && i < after.faults.size(); ++i)
        if (before.faults[i].fired > 0 && after.faults[i].fired == 0) return false;
    // A reader can only miss what is there: a record that is no longer lost may be missed now.
    const std::int64_t saved = check == Check::lost_acked ? found_by(before, check) : 0;
    return std::ranges::none_of(after.checks, [&](const CheckRow& row) {
        const bool is_harm = row.name.starts_with("lost-") || row.name.starts_with("dup-");
        const bool is_missed = row.name == Check::lost_delivery || row.name == Check::lost_effect;
        return is_harm && row.found > found_by(before, row.name) + (is_missed ? saved : 0);
    });
}

}  // namespace

Tried try_remedies(const Explainable& what, const Finding& finding, const Wording& words) {
    Tried tried;
    if (!what.try_out || finding.story.records.empty()) return tried;
    const std::vector<Remedy> remedies = Remedies(finding, words).list();
    // A long run is not made a dozen times.
    constexpr std::uint64_t events_max = 3'000'000;
    std::uint64_t left = std::clamp<std::uint64_t>(
        events_max / std::max<std::uint64_t>(what.report.events, 1), 1, 16);
    const auto helps = [&](const std::vector<std::string>& sets) {
        const std::optional<Report> after = what.try_out(sets);
        if (!after) return false;  // they change nothing, or do not go together
        --left;
        ++tried.count;
        return comes_out_well(what.report, *after, finding.row.name);
    };
    const auto recommend = [&](std::initializer_list<const Remedy*> together,
                               const std::vector<std::string>& sets) {
        std::string text;
        for (const Remedy* one : together) text += words.say(one->what, {}) + " ";
        text += words.say(
            Phrase::tried_and_good,
            {{"settings", fmt::format("{}", fmt::join(sets, ", "))}, {"check", finding.row.name}});
        tried.good.push_back({.text = std::move(text)});
    };
    constexpr std::size_t enough = 2;
    for (const Remedy& one : remedies)
        if (left > 0 && tried.good.size() < enough && helps(one.sets)) recommend({&one}, one.sets);
    for (std::size_t i = 0; i < remedies.size() && tried.good.empty(); ++i)
        for (std::size_t k = i + 1; k < remedies.size() && left > 0 && tried.good.empty(); ++k) {
            std::vector<std::string> sets = remedies[i].sets;
            sets.insert(sets.end(), remedies[k].sets.begin(), remedies[k].sets.end());
            if (helps(sets)) recommend({&remedies[i], &remedies[k]}, sets);
        }
    return tried;
}

}  // namespace brokerscope::sim
