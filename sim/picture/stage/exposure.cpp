#include "sim/picture/stage/exposure.h"

#include "sim/scenario/settings/client_config.h"

#include <ranges>

namespace brokerscope::sim::stage {
namespace {

using Kind = Exposure::Kind;

class ExposureFinder {
public:
    ExposureFinder(const Source& source, Tool tool) : source_(source), tool_(tool) {}

    std::vector<Exposure> find() && {
        for (const trace::Partition partition : source_.partitions()) {
            const PartitionView* state = source_.view.partition(partition);
            const ReplicaView* log = source_.view.log_of(partition);
            if (state != nullptr && log != nullptr &&
                source_.view.node(log->node)->broker == state->leader)
                add_leader(*log);
        }
        for (const Cast::Producer& producer : source_.cast.producers)
            add_drop(producer.node, source_.name(producer.node));
        for (const Cast::Reader& reader : source_.cast.readers)
            for (const ConsumedView& read : source_.view.consumed())
                if (std::ranges::count(reader.members, source_.text(read.node)) > 0)
                    add_consumer(reader, read);
        return std::move(found_);
    }

private:
    bool ends_process() const { return tool_ == Tool::crash || tool_ == Tool::power_loss; }
    bool silences() const {
        return ends_process() || tool_ == Tool::isolate || tool_ == Tool::pause;
    }

    void add(const std::string& node, Kind kind, std::int64_t records = 0) {
        if (!source_.is_target(node) || !source_.condition(node).empty()) return;
        const auto known = std::ranges::find(found_, node, &Exposure::node);
        if (known == found_.end())
            found_.push_back({node, kind, records});
        else if (kind < known->kind)
            *known = {node, kind, records};
        else if (kind == known->kind)
            known->records += records;
    }

    /// Null for a real client, whose settings are not known.
    const core::ProducerConfig* config_of(trace::Name node) {
        const auto [entry, is_new] = configs_.try_emplace(node);
        const scenario::Client* client = source_.scenario.client(source_.text(node));
        std::optional<core::ProducerConfig>& known = entry->second;
        if (is_new && client != nullptr && client->producer && !client->is_real())
            if (auto config =
                    scenario::producer_config_of(client->producer->config, client->profile))
                known = *std::move(config);
        return known ? &*known : nullptr;
    }

    /// The empty name if it is not known.
    trace::Name writer_of(const ReplicaView& log, const LogBatch& batch) const {
        return source_.record_in(log.partition, batch, batch.base).value_or(RecordId{}).client;
    }

    /// Those from `first` on whose producers have an ack, or will get one, whatever followers do.
    std::int64_t acked_from(const ReplicaView& log, core::Offset first) {
        std::int64_t count = 0;
        for (std::size_t i = log.log.size(); i-- > 0 && log.log[i].end() > first;) {
            const LogBatch& batch = log.log[i];
            const core::ProducerConfig* config =
                batch.control ? nullptr : config_of(writer_of(log, batch));
            if (config != nullptr && (config->acks >= 0 || batch.end() <= log.hw))
                count += batch.end() - std::max(batch.base, first);
        }
        return count;
    }

    void add_leader(const ReplicaView& log) {
        const std::string node = source_.text(log.node);
        const std::optional<core::Offset> first = first_unreplicated(source_, log);
        // Without another replica in the ISR, the partition waits for this one to come back.
        const std::int64_t count = first && silences()         ? acked_from(log, *first)
                                   : tool_ == Tool::power_loss ? acked_from(log, log.synced)
                                                               : 0;
        if (count > 0) add(node, Kind::loss, count);
        if (log.log.empty()) return;
        // Whoever wrote last is likely to write next.
        const trace::Name writer = writer_of(log, log.log[log.log.size() - 1]);
        add_drop(node, writer);
        // A leader that is cut off does not know, and goes on taking records for a while.
        if (const core::ProducerConfig* config = config_of(writer);
            config != nullptr && config->acks >= 0 && first && tool_ == Tool::isolate)
            add(node, Kind::loss);
    }

    void add_drop(const std::string& node, trace::Name producer) {
        const core::ProducerConfig* config = config_of(producer);
        if (config == nullptr) return;
        if (tool_ == Tool::drop_request && config->acks == 0) add(node, Kind::loss);
        if (tool_ == Tool::drop_response && config->acks != 0 && !config->enable_idempotence &&
            config->retries > 0)
            add(node, Kind::duplicate);
    }

    /// It will take effect even if the consumer crashes now.
    bool has_open_commit(trace::Name node) const {
        constexpr core::ApiKey commit = core::ApiKey::offset_commit;
        const auto is_sent = [&](const MessageView& one) {
            return one.message.from == node && one.message.api == commit;
        };
        const auto is_parked = [&](const ParkedView& one) {
            return one.client == node && one.api == commit;
        };
        return std::ranges::any_of(source_.view.in_flight(), is_sent) ||
               std::ranges::any_of(source_.view.parked(), is_parked);
    }

    void add_consumer(const Cast::Reader& reader, const ConsumedView& read) {
        const scenario::ConsumerSpec* spec = source_.spec(reader);
        using When = scenario::Commit::When;
        if (!silences() || !read.position || spec == nullptr || !spec->process.given ||
            spec->process.sink || spec->process.commit.when == When::in_transaction ||
            spec->process.commit.when == When::stored)
            return;
        const std::string node = source_.text(read.node);
        const core::Offset committed =
            source_.committed(reader, read.partition).value_or(core::Offset{0});
        const bool is_committing = has_open_commit(read.node);
        std::int64_t skipped = 0;
        const auto polled = source_.history.polled.of(read.node, source_.now());
        for (const auto& entry : polled.subspan(polled.empty() ? 0 : polled.back().value.oldest))
            if (entry.value.gone > source_.now() &&
                entry.value.delivery.partition == read.partition &&
                (entry.value.delivery.offset < committed ||
                 (is_committing && spec->process.commit.when == When::before)))
                ++skipped;
        if (skipped > 0 && ends_process()) add(node, Kind::loss, skipped);
        std::int64_t repeated = 0;
        for (const auto& entry :
             source_.history.handled.of({reader.name, read.partition}, source_.now()) |
                 std::views::reverse) {
            if (entry.value.offset < committed || entry.value.node != read.node) break;
            ++repeated;
        }
        // An automatic commit has only the records of earlier polls.
        const bool is_covered = is_committing && spec->process.commit.when == When::after;
        if (repeated > 0 && !is_covered) add(node, Kind::duplicate, repeated);
    }

    const Source& source_;
    Tool tool_;
    std::map<trace::Name, std::optional<core::ProducerConfig>> configs_;
    std::vector<Exposure> found_;
};

}  // namespace

std::string Exposure::text(const Source& source) const {
    if (records == 0)
        return kind == Kind::loss ? source.say("may lose records") : source.say("may duplicate");
    return kind == Kind::loss ? source.say("may lose {}", records)
                              : source.say("may duplicate {}", records);
}

std::vector<Exposure> exposures(const Source& source, Tool tool) {
    return ExposureFinder(source, tool).find();
}

std::optional<core::Offset> first_unreplicated(const Source& source, const ReplicaView& leader) {
    const PartitionView* state = source.view.partition(leader.partition);
    std::optional<core::Offset> first;
    for (const ReplicaView& follower : source.view.replicas()) {
        if (follower.partition != leader.partition || &follower == &leader || state == nullptr ||
            !state->isr.contains(source.view.node(follower.node)->broker))
            continue;
        core::Offset end = follower.log_end;
        for (const MessageView& one : source.view.in_flight()) {
            const auto all = source.history.cargo.find(one.message.message);
            if (one.message.to != follower.node || all == source.history.cargo.end()) continue;
            for (const Cargo& cargo : all->second)
                if (cargo.partition == leader.partition && cargo.offset.value >= 0)
                    end = std::max(end, cargo.offset + cargo.count);
        }
        first = std::min(first.value_or(end), end);
    }
    return first;
}

}  // namespace brokerscope::sim::stage
