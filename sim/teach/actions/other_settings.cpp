#include "sim/teach/actions/other_settings.h"

#include "sim/language/speech.h"
#include "sim/scenario/load.h"
#include "sim/scenario/writer.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

using scenario::Text;

/// A setting of Kafka with the values that teach something; the first is the default.
struct Offer {
    std::string_view name;
    std::vector<std::string_view> values;
};
const std::vector<Offer> of_brokers = {
    {"min.insync.replicas", {"1", "2", "3"}},
    {"unclean.leader.election.enable", {"false", "true"}},
};
const std::vector<Offer> of_producers = {
    {"acks", {"all", "1", "0"}},
    {"enable.idempotence", {"true", "false"}},
    {"max.in.flight.requests.per.connection", {"5", "1"}},
    {"linger.ms", {"5", "0", "100"}},
};
const std::vector<Offer> of_consumers = {
    {"auto.offset.reset", {"latest", "earliest"}},
    {"max.poll.records", {"500", "1"}},
};

Text same_in_all(const std::string& words) { return {{{"en", words}, {"zh", words}}}; }

class Offers {
public:
    Offers(std::string_view entity, const scenario::Scenario& story) : story_(story) {
        const std::size_t colon = entity.find(':');
        const std::string_view kind = entity.substr(0, colon);
        std::string_view name = colon == std::string_view::npos ? "" : entity.substr(colon + 1);
        if (const std::size_t at = name.find('@'); at != std::string_view::npos)
            name = name.substr(0, at);
        const bool all = entity.empty();
        if (all || (kind == "node" && is_broker(name))) brokers();
        for (const scenario::Topic& topic : story.cluster.topics)
            if (all || (kind != "node" && name.starts_with(topic.name + "/"))) this->topic(topic);
        std::string last;
        for (const scenario::Client& client : story.clients) {
            const bool meant = all || (kind == "node" && client.id == name);
            if (!meant || client.family == last) continue;
            last = client.family;
            this->client(client);
        }
    }
    std::vector<OtherSetting> take() && { return std::move(found_); }

private:
    bool is_broker(std::string_view name) const {
        return std::ranges::any_of(story_.cluster.brokers,
                                   [&](const scenario::Broker& one) { return one.id == name; });
    }

    void add(std::string id, Text title, std::vector<std::string> sets) {
        found_.push_back({std::move(id), std::move(title), std::move(sets)});
    }

    void brokers() {
        const std::size_t more = story_.cluster.brokers.size() + 1;
        add("brokers", translations("one more broker"), {fmt::format("cluster.brokers={}", more)});
        for (const Offer& offer : of_brokers)
            others(offer, story_.cluster.config, "cluster.config", "");
    }

    void topic(const scenario::Topic& topic) {
        const std::string path = "cluster.topics." + topic.name;
        const auto set = [&](std::int32_t partitions, std::int32_t copies) {
            return std::vector<std::string>{
                path + ".replicas=null", fmt::format("{}.partitions={}", path, partitions),
                fmt::format("{}.\"replication.factor\"={}", path, copies)};
        };
        const std::string& name = topic.name;
        add(name + ".partitions", translations("{}: one more partition", name),
            set(topic.partitions + 1, topic.replication_factor));
        for (const std::int32_t by : {-1, 1}) {
            const std::int32_t copies = topic.replication_factor + by;
            if (copies < 1 || copies > std::ssize(story_.cluster.brokers)) continue;
            add(fmt::format("{}.copies={}", name, copies),
                translations("{}: replication.factor={}", name, copies),
                set(topic.partitions, copies));
        }
    }

    void client(const scenario::Client& client) {
        const std::string path = "clients." + client.family;
        if (client.producer)
            for (const Offer& offer : of_producers)
                others(offer, client.producer->config, path + ".producer", client.family);
        if (!client.consumer) return;
        const auto instances = std::ranges::count_if(story_.clients, [&](const auto& other) {
            return other.family == client.family && !other.dormant;
        });
        if (!client.consumer->group().empty())
            add(client.family + ".instances",
                translations("one more instance of {}", client.family),
                {fmt::format("{}.instances={}", path, instances + 1)});
        for (const Offer& offer : of_consumers)
            others(offer, client.consumer->config, path + ".consumer", client.family);
        if (!client.consumer->group().empty())
            commits(client.consumer->process, client.family, path);
    }

    void commits(const scenario::Process& process, const std::string& whose,
                 const std::string& path) {
        using When = scenario::Commit::When;
        if (!process.given) return;
        for (const auto& [word, when] :
             {std::pair{"after", When::after}, std::pair{"before", When::before}})
            if (process.commit.when != when)
                add(fmt::format("{}.commit={}", whose, word),
                    same_in_all(fmt::format("{}: commit: {}", whose, word)),
                    {fmt::format("{}.process.commit={}", path, word)});
    }

    /// The values that it has not, of a setting below `path`.
    void others(const Offer& offer, const scenario::Settings& now, const std::string& path,
                const std::string& whose) {
        const auto at = now.find(offer.name);
        const std::string_view present = at == now.end() ? offer.values.front() : at->second;
        for (const std::string_view value : offer.values) {
            if (value == present) continue;
            const std::string words = fmt::format("{}={}", offer.name, value);
            std::vector<std::string> sets = {fmt::format("{}.\"{}\"={}", path, offer.name, value)};
            // Kafka refuses idempotence that was asked for without acks=all.
            if (offer.name == "acks" && value != "all" && now.contains("enable.idempotence"))
                sets.push_back(path + ".\"enable.idempotence\"=null");
            if (whose.empty())
                add(words, same_in_all(words), std::move(sets));
            else
                add(fmt::format("{}.{}", whose, words),
                    same_in_all(fmt::format("{}: {}", whose, words)), std::move(sets));
        }
    }

    const scenario::Scenario& story_;
    std::vector<OtherSetting> found_;
};

/// An action is pinned to the number of an input in its own run. Another run numbers its inputs
/// differently, so there only the time can count.
void unpin(scenario::Scenario& scenario) {
    for (scenario::Fault& fault : scenario.faults)
        if (auto* at = std::get_if<scenario::AtInstant>(&fault.trigger)) at->step.reset();
}

}  // namespace

std::vector<OtherSetting> other_settings(std::string_view entity, const Recording& recording) {
    if (recording.was_served()) return {};
    std::vector<OtherSetting> offered = Offers(entity, recording.scenario()).take();
    const std::string text = recording.save();
    std::erase_if(offered, [&](const OtherSetting& one) {
        return !scenario::load(text, "the same run", {.variant = {}, .sets = one.sets, .seed = {}});
    });
    return offered;
}

std::shared_ptr<const Recording> with_settings(const Recording& recording,
                                               const std::vector<std::string>& sets,
                                               const std::function<bool()>& go_on) {
    auto changed = scenario::load(recording.save(), "the same run",
                                  {.variant = {}, .sets = sets, .seed = recording.scenario().seed});
    if (!changed) return nullptr;
    unpin(*changed);
    return Recording::make(std::move(*changed), {}, go_on);
}

std::shared_ptr<const Recording> with_actions_of(const Recording& acted, scenario::Scenario other,
                                                 const std::function<bool()>& go_on) {
    other.faults.insert(other.faults.end(), acted.edits().begin(), acted.edits().end());
    // Loading checks that the nodes which the actions name exist here too.
    auto checked = scenario::load(scenario::to_yaml(other), "the same run",
                                  {.variant = {}, .sets = {}, .seed = other.seed});
    if (!checked) return nullptr;
    unpin(*checked);
    checked->variant = other.variant;
    checked->variants = other.variants;
    return Recording::make(std::move(*checked), {}, go_on);
}

}  // namespace brokerscope::sim
