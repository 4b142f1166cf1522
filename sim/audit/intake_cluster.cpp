// Chooses the brokers and partitions that stand for the files.

#include "core/base/printable.h"
#include "sim/audit/intake.h"

#include <algorithm>

namespace brokerscope::sim::audit {
namespace {

constexpr std::int64_t simulated_brokers_max = 6;
constexpr std::int64_t simulated_replicas_max = 8;
constexpr std::int64_t simulated_partitions_max = 2;
constexpr std::int32_t broker_id_max = 2999;

struct KnownBroker {
    std::optional<std::int32_t> id;
    std::string rack;
};

class ClusterIntake {
public:
    explicit ClusterIntake(IntakeBuilder& builder)
        : builder_(builder), say_(builder.say), setup_(builder.result.setup) {}

    void run() {
        for (const ConfigFile& file : builder_.files) {
            is_whole_ = is_whole_ || file.whole_cluster;
            voters_ = std::max<std::int64_t>(voters_, file.voters);
            for (const config_files::Broker& broker : file.brokers) {
                if (file.whole_cluster ||
                    std::ranges::count(known_, broker.id, &KnownBroker::id) == 0)
                    known_.push_back({broker.id, broker.rack});
                origin_ = {broker.block.file, broker.block.line};
            }
        }
        check_quorum();
        place_brokers();
        // The scenario states these on the topic.
        setup_.broker.values.erase("num.partitions");
    }

private:
    void check_quorum() {
        const auto file = std::ranges::find_if(builder_.files, [](const ConfigFile& one) {
            return one.controllers == 1 || one.controllers == 2;
        });
        if (file == builder_.files.end()) return;
        builder_.result.warnings.push_back(say_(
            "{0}: a controller quorum of {1} survives no failure. With one controller down, no "
            "leader or ISR can change. Run 3 controllers, and see \"brokerscope run "
            "kraft-lost-majority\"",
            core::printable(file->path), file->controllers));
    }

    std::size_t racks_of(const std::vector<std::int32_t>& ids) const {
        std::set<std::string> racks;
        for (const KnownBroker& broker : known_)
            if (broker.id && std::ranges::count(ids, *broker.id) > 0) racks.insert(broker.rack);
        return racks.size();
    }

    /// Keeps the partitions that span the fewest racks, and adds their brokers if none are listed.
    void choose_partitions() {
        auto& replicas = setup_.replicas;
        if (setup_.partitions > simulated_partitions_max)
            builder_.assume(
                say_("{} of the {} partitions", simulated_partitions_max, setup_.partitions));
        setup_.partitions = std::min(setup_.partitions, simulated_partitions_max);
        if (setup_.replication_factor > simulated_replicas_max)
            builder_.assume(
                say_("{} of the {} replicas", simulated_replicas_max, setup_.replication_factor));
        setup_.replication_factor = std::min(setup_.replication_factor, simulated_replicas_max);
        std::ranges::stable_sort(replicas, {}, [&](const auto& ids) { return racks_of(ids); });
        // An assignment that is as good as Kafka's own would only make equal topics differ.
        std::set<std::string> racks;
        for (const KnownBroker& broker : known_) racks.insert(broker.rack);
        if (!replicas.empty() &&
            (racks.size() < 2 ||
             racks_of(replicas.front()) >= std::min(racks.size(), replicas.front().size())))
            replicas.clear();
        replicas.resize(std::min(replicas.size(), static_cast<std::size_t>(setup_.partitions)));
        bool is_usable = true;
        for (const std::vector<std::int32_t>& ids : replicas) {
            is_usable = is_usable &&
                        std::ssize(std::set(ids.begin(), ids.end())) == setup_.replication_factor;
            for (const std::int32_t id : ids) {
                if (std::ranges::any_of(known_,
                                        [&](const KnownBroker& one) { return one.id == id; }))
                    continue;
                if (!is_whole_) known_.push_back({.id = id});
                is_usable = is_usable && !is_whole_;
            }
        }
        if (is_usable) return;
        replicas.clear();
        builder_.assume(
            say_("Kafka's own replica assignment, because the topic's does not match the brokers"));
    }

    /// The brokers with replicas come first, then one of each rack in turn.
    void choose_brokers() {
        std::map<std::string, int> seen;
        std::vector<std::pair<int, const KnownBroker*>> ranked;
        for (const KnownBroker& broker : known_) {
            const bool has_replica = std::ranges::any_of(setup_.replicas, [&](const auto& ids) {
                return std::ranges::count(ids, broker.id.value_or(-1)) > 0;
            });
            ranked.emplace_back(has_replica ? 0 : ++seen[broker.rack], &broker);
        }
        std::ranges::stable_sort(ranked, {}, [](const auto& entry) { return entry.first; });
        const std::int64_t needed =
            std::ranges::count_if(ranked, [](const auto& entry) { return entry.first == 0; });
        const std::int64_t kept =
            std::max({simulated_brokers_max, needed, setup_.replication_factor});
        if (std::ssize(ranked) > kept) {
            builder_.assume(say_("{} of the {} brokers", kept, ranked.size()));
            ranked.resize(static_cast<std::size_t>(kept));
        }
        std::set<std::int32_t> ids;
        for (const auto& [rank, broker] : ranked)
            if (broker->id && *broker->id <= broker_id_max) ids.insert(*broker->id);
        std::map<std::int32_t, std::int32_t> new_ids;
        std::vector<std::string> racks;
        for (const auto& [rank, broker] : ranked) {
            const auto next = static_cast<std::int32_t>(setup_.brokers.size() + 1);
            const std::int32_t id = ids.size() == ranked.size() ? broker->id.value_or(next) : next;
            new_ids.try_emplace(broker->id.value_or(-1), id);
            setup_.brokers.push_back({id, rack_name(broker->rack, racks)});
        }
        for (std::vector<std::int32_t>& replicas : setup_.replicas)
            for (std::int32_t& id : replicas) id = new_ids[id];
    }

    /// The user's name if a scenario can use it.
    static std::string rack_name(const std::string& rack, std::vector<std::string>& seen) {
        if (rack.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos &&
            (rack.empty() || rack[0] >= 'a'))
            return rack;
        if (std::ranges::find(seen, rack) == seen.end()) seen.push_back(rack);
        return fmt::format("rack-{}", std::ranges::find(seen, rack) - seen.begin() + 1);
    }

    void place_brokers() {
        const std::size_t configured = known_.size();
        choose_partitions();
        choose_brokers();
        if (is_whole_ && std::cmp_less(configured, setup_.replication_factor))
            builder_.result.outages.push_back(
                {"too-few-brokers", origin_,
                 say_("Kafka cannot create the topic: it needs {} brokers, and the cluster has {}.",
                      setup_.replication_factor, configured)});
        const std::string offsets = "offsets.topic.replication.factor";
        const std::int64_t offset_replicas =
            std::min(setup_.broker.number(offsets), simulated_replicas_max);
        if (!is_whole_)
            setup_.grow_to(std::max(
                {std::int64_t{3}, std::min(voters_, simulated_brokers_max), offset_replicas}));
        setup_.grow_to(setup_.replication_factor);
        if (setup_.has_racks() && setup_.brokers.size() > configured) {
            for (SetupBroker& broker : setup_.brokers)
                if (broker.rack.empty()) broker.rack = fmt::format("other-{}", broker.id);
            builder_.assume(say_("each broker without a file is in its own rack"));
        }
        const std::int64_t count = std::ssize(setup_.brokers);
        if (!is_whole_)
            builder_.result.assumed.insert(builder_.result.assumed.begin(),
                                           say_("{} brokers", count));
        if (setup_.broker.number(offsets) <= count) return;
        if (is_whole_ && std::cmp_greater(setup_.broker.number(offsets), configured) &&
            builder_.result.gaps.empty() &&
            (setup_.broker.values.contains(offsets) ||
             std::ranges::none_of(builder_.files, &ConfigFile::has_custom_image)))
            builder_.result.outages.push_back(
                {"too-few-brokers", origin_,
                 say_("No consumer group can start: {} is {}, and the number of brokers is {}.",
                      offsets, setup_.broker.number(offsets), configured)});
        setup_.broker.set(offsets, std::to_string(count));
    }

    IntakeBuilder& builder_;
    const Wording& say_;
    Setup& setup_;
    std::vector<KnownBroker> known_;
    bool is_whole_ = false;  ///< `known_` are all the brokers
    std::int64_t voters_ = 0;
    config_files::Origin origin_;  ///< of a broker
};

}  // namespace

bool blocks_consumer_groups(const Setup& setup) {
    return !core::Fixes{}.in(setup.release).has(core::Fix::kafka_15583) &&
           setup.broker.number("min.insync.replicas") >
               setup.broker.number("offsets.topic.replication.factor");
}

void take_in_cluster(IntakeBuilder& builder) {
    ClusterIntake(builder).run();
    Setup& setup = builder.result.setup;
    if (!blocks_consumer_groups(setup)) return;
    const std::string name = "min.insync.replicas";
    const std::string replicas = setup.broker.get("offsets.topic.replication.factor");
    const Wording say{builder.options.language};
    builder.result.outages.push_back(
        {"under-min-isr", setup.broker.values.at(name).origin,
         say("No consumer group can start: {} is {}, and the replication factor of "
             "__consumer_offsets is {}.",
             name, setup.broker.get(name), replicas)});
    // The other questions need a group that works, and only the topic's own minimum decides them.
    setup.topic.set(name, setup.topic_setting(name));
    setup.broker.set(name, replicas);
}

}  // namespace brokerscope::sim::audit
