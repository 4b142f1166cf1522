// Which way the flow shows, and which cards are at each of its stations. See flow.h.

#include "sim/picture/stage/flow/flow.h"

#include "core/base/assert.h"
#include "sim/picture/stage/rebalance.h"

#include <ranges>

namespace brokerscope::sim::stage {
namespace {

constexpr std::int64_t places_max = 7;

/// A topic, and the reader that takes its records on. Null: nobody does.
struct Hop {
    std::string topic;
    const Cast::Reader* reader = nullptr;
};
struct Way {
    std::vector<Hop> hops;
    std::size_t subjects = 0;  ///< of its readers

    auto rank() const { return std::pair(subjects, hops.size()); }
};

class Stations {
public:
    explicit Stations(const Pad& pad) : pad_(pad), source_(pad.source) {}

    std::vector<Leg> legs() {
        const scenario::Client* first = nullptr;
        Way best;
        for (const Cast::Producer& producer : source_.cast.producers) {
            const scenario::Client* client = source_.scenario.client(producer.node);
            if (client == nullptr || !client->producer) continue;
            for (const scenario::Send& send : client->producer->send) {
                if (!send.calls.empty()) return direct_legs(*client, send.calls);
                if (Way way = way_from(send.topic, {}); way.rank() > best.rank()) {
                    best = std::move(way);
                    first = client;
                }
            }
        }
        if (first == nullptr) return {};
        std::vector<Leg> all{{sender(*first)}};
        add_unsent(all.back().actor);
        for (const Hop& hop : best.hops) {
            all.back().store = topic(hop);
            if (hop.reader != nullptr) all.push_back({consumer(*hop.reader)});
        }
        if (const Hop& last = best.hops.back(); last.reader != nullptr)
            all.back().store = results_of(last);
        if (source_.emphasis.has_problem) fold_before_problem(all);
        return all;
    }

private:
    /// The legs before the first one that the problem is about keep only their names and counts.
    void fold_before_problem(std::vector<Leg>& all) const {
        const auto is_subject = [&](const std::string& node) {
            return source_.emphasis.subjects.contains(node);
        };
        const auto first = std::ranges::find_if(
            all, [&](const Leg& leg) { return std::ranges::any_of(leg.actor.nodes, is_subject); });
        // Unless the harm shows in what that client writes, it is about what it reads.
        if (first == all.end() || !first->store || !first->store->is_harmed) return;
        for (Leg& leg : std::ranges::subrange(all.begin(), first))
            if (leg.store && !leg.store->is_harmed && !leg.actor.is_harmed) {
                leg.store->rows.clear();
                leg.actor.rows.clear();
            }
    }

    /// At most two: those that the problem is about, or else the first ones.
    std::vector<trace::Partition> shown_partitions(const std::string& topic) const {
        constexpr std::size_t rows_max = 2;
        const auto is_other = [&](trace::Partition one) {
            return !source_.emphasis.subjects.contains(source_.text(one));
        };
        std::vector<trace::Partition> shown = partitions(topic);
        if (!std::ranges::all_of(shown, is_other)) std::erase_if(shown, is_other);
        shown.resize(std::min(shown.size(), rows_max));
        return shown;
    }

    std::string names_of(const std::vector<trace::Partition>& some) const {
        std::string names;
        for (const trace::Partition one : some)
            names += fmt::format("{}{}", names.empty() ? "" : ", ", source_.text(one));
        return names;
    }

    /// In a problem, they are the results of the cards that are shown above them.
    Station results_of(const Hop& hop) const {
        const std::vector<trace::Partition> all = partitions(hop.topic);
        const std::vector<trace::Partition> shown = shown_partitions(hop.topic);
        const bool is_part = source_.emphasis.has_problem && shown != all;
        Station station = results(handled_shelf(pad_, *hop.reader, is_part ? shown : all));
        if (is_part) station.note = pad_.say("from {}", names_of(shown));
        return station;
    }

    std::vector<trace::Partition> partitions(const std::string& topic) const {
        std::vector<trace::Partition> all = source_.partitions();
        std::erase_if(all, [&](trace::Partition one) { return source_.text(one.topic) != topic; });
        return all;
    }

    Way way_from(const std::string& topic, std::set<std::string> behind) const {
        if (partitions(topic).empty() || !behind.insert(topic).second) return {};
        Way best{{{topic}}};
        for (const Cast::Reader& reader : source_.cast.readers) {
            const scenario::ConsumerSpec* spec = source_.spec(reader);
            if (spec == nullptr || !source_.reads(reader, partitions(topic).front())) continue;
            Way way = way_from(spec->process.emit, behind);
            way.hops.insert(way.hops.begin(), {topic, &reader});
            for (const std::string& member : reader.members)
                way.subjects += source_.emphasis.subjects.count(member);
            if (best.hops.front().reader == nullptr || way.rank() > best.rank())
                best = std::move(way);
        }
        return best;
    }

    /// A record has the number of the order that it was made from.
    Card card(RecordId record, const scene::CardStyle& style, const std::string& node,
              std::string state) const {
        Card made{.record = record,
                  .style = style,
                  .node = node,
                  .place = node,
                  .state = std::move(state)};
        for (auto input = source_.input_of(record); input; input = source_.input_of(*input))
            made.shown_as = input;
        return made;
    }

    Card failed_card(RecordId record, const std::string& node) const {
        Card made = card(record, scene::ghost_card(pad_.theme), node, pad_.say("failed"));
        made.sign = HarmSign::lost;
        return made;
    }

    /// A row has room for only a few, so only the latest of `records` get a card, and those that
    /// the picture is about.
    void add(Shelf& shelf, const std::vector<RecordId>& records, const auto& card_of) const {
        const auto& named = source_.emphasis.records;
        shelf.total += std::ssize(records);
        for (std::size_t left = records.size(); const RecordId record : records)
            if (left-- <= Shelf::cards_max || named.contains(record))
                shelf.cards.push_back(card_of(record));
    }

    void add_failed(Station& station, const std::vector<RecordId>& records) const {
        add(station.rows.front(), records,
            [&](RecordId record) { return failed_card(record, station.nodes.front()); });
        if (!records.empty()) station.count = pad_.say("{} failed", records.size());
        station.is_harmed = !records.empty();
    }

    Station sender(const scenario::Client& client) {
        ASSERT(client.producer.has_value());
        std::int64_t planned = 0;
        for (const scenario::Send& send : client.producer->send)
            planned += std::min(send.count, places_max);
        places_ = static_cast<std::size_t>(std::min(planned, places_max));
        const ProducerView* state = source_.producer(client.id);
        return {.nodes = {client.id},
                .icon = Icon::producer,
                .note = pad_.say("{} sent", state != nullptr ? state->sent : 0),
                .rows = {Shelf{}},
                .places = std::min<std::size_t>(places_, 3)};
    }

    void add_unsent(Station& station) const {
        const std::string& node = station.nodes.front();
        std::vector<RecordId> failed = source_.undelivered;
        std::erase_if(failed,
                      [name = source_.name(node)](RecordId one) { return one.client != name; });
        add_failed(station, failed);
        if (const ProducerView* state = source_.producer(node))
            add(station.rows.front(), buffered_records(*state), [&](RecordId record) {
                return card(record, pad_.waiting_style(), node,
                            pad_.say("in the buffer of {}", node));
            });
    }

    Station results(Shelf shelf) const {
        std::string title = shelf.title;
        return {.title = std::move(title),
                .entity = "mark:results",
                .rows = {std::move(shelf)},
                .places = places_};
    }

    std::vector<Leg> direct_legs(const scenario::Client& client,
                                 const std::vector<std::string>& services) {
        const auto named = std::ranges::find_if(services, [&](const std::string& one) {
            return source_.emphasis.subjects.contains(one);
        });
        const std::string& name = named != services.end() ? *named : services.front();
        Leg caller{sender(client)};
        Station service{.nodes = {name}, .icon = Icon::consumer, .rows = {Shelf{}}, .places = 2};
        Shelf done;
        const trace::Name from = source_.name(client.id);
        const trace::EventId now = source_.now();
        std::vector<RecordId> open, failed, served;
        for (const auto& entry : source_.history.calls.of({from, source_.name(name)}, now))
            (entry.value.answer > now ? open
             : entry.value.has_failed ? failed
                                      : served)
                .push_back({from, entry.value.record});
        add(service.rows.front(), open, [&](RecordId record) {
            return card(record, pad_.waiting_style(), name, pad_.say("being processed"));
        });
        add_failed(caller.actor, failed);
        add(done, served, [&](RecordId record) {
            return card(record, scene::member_card(pad_.theme, 0), name, pad_.say("Done"));
        });
        const auto states = source_.view.services();
        const auto state = std::ranges::find(states, source_.name(name), &ServiceView::node);
        if (caller.actor.is_harmed)
            caller.refusal = state != states.end() && state->refused > 0 ? pad_.say("rejected")
                                                                         : pad_.say("no answer");
        done.title = effect_title(pad_, source_.scenario.service(name)->effect, done.total);
        return {std::move(caller), {std::move(service), results(std::move(done))}};
    }

    /// The offset after the last record that the reader has finished.
    core::Offset finished(const Hop& hop, trace::Partition partition) const {
        const auto* last =
            hop.reader == nullptr
                ? nullptr
                : source_.history.handled.latest({hop.reader->name, partition}, source_.now());
        return last != nullptr ? last->value.offset + 1 : core::Offset{0};
    }

    Shelf log_row(const ReplicaView& log, core::Offset done) const {
        constexpr std::int64_t searched_max = 512;
        std::map<core::Offset, const Harm*> harms;
        for (const Harm* harm : source_.harms)
            if (harm->partition == log.partition && harm->is_in_log() && !harm->is_loss())
                harms[harm->offset] = harm;
        const std::string node = source_.text(log.node);
        Shelf shelf;
        const core::Offset start = std::max(log.log_start, log.log_end - searched_max);
        shelf.total = start - log.log_start;
        for (core::Offset at = start; at < log.log_end; ++at) {
            const LogBatch* batch = batch_at(log, at);
            const auto record = batch != nullptr && !batch->control
                                    ? source_.record_in(log.partition, *batch, at)
                                    : std::nullopt;
            if (!record) continue;
            Card& one = shelf.cards.emplace_back(
                card(*record,
                     at < done ? scene::follower_card(pad_.theme) : scene::leader_card(pad_.theme),
                     node, pad_.say("offset {}", at.value)));
            one.entity =
                fmt::format("record:{}@{}#{}", source_.text(log.partition), node, at.value);
            one.serial = at.value;
            if (const auto harm = harms.find(at); harm != harms.end()) {
                one.sign = sign_of(*harm->second);
                one.state += pad_.say(", {}", pad_.harm_word(sign_of(*harm->second)));
            }
            ++shelf.total;
        }
        return shelf;
    }

    Station topic(const Hop& hop) const {
        const std::vector<trace::Partition> all = partitions(hop.topic);
        Station station{.title = hop.topic,
                        .entity = "mark:topic:" + hop.topic,
                        .has_offsets = pad_.shows(Layer::watermarks),
                        .places = places_};
        std::int64_t waiting = 0;
        const std::vector<trace::Partition> rows = shown_partitions(hop.topic);
        const std::string shown = names_of(rows);
        for (const trace::Partition partition : rows) {
            const ReplicaView* log = source_.view.log_of(partition);
            const core::Offset done = finished(hop, partition);
            if (log != nullptr) waiting += std::max<std::int64_t>(log->log_end - done, 0);
            station.rows.push_back(log != nullptr ? log_row(*log, done) : Shelf{});
        }
        if (all.size() > 1 && !shown.empty())
            station.note =
                station.rows.size() == all.size()
                    ? shown
                    : pad_.say("{} ({} of {} partitions)", shown, station.rows.size(), all.size());
        if (hop.reader != nullptr && waiting > 0) station.count = pad_.say("{} waiting", waiting);
        if (std::ranges::any_of(station.rows, [](const Shelf& row) {
                return std::ranges::contains(row.cards, HarmSign::duplicate, &Card::sign);
            })) {
            station.count = pad_.say("records written again");
            station.is_harmed = true;
        }
        if (source_.cast.brokers.size() > 1 || source_.cast.topics.size() > 1) return station;
        // The one topic is all that there is to see of the one broker.
        station.nodes = source_.cast.brokers;
        station.title = pad_.say("Queue");
        station.note = pad_.say("topic {} on {}", hop.topic, station.nodes.front());
        return station;
    }

    Station consumer(const Cast::Reader& reader) const {
        Station station{.nodes = reader.members, .icon = Icon::consumer, .places = 2};
        if (reader.members.size() > 1) {
            station.title = reader.title;
            station.entity = reader.entity;
            return station;
        }
        const std::string& node = reader.members.front();
        if (const NodeView* state = source_.node(node);
            state != nullptr && state->state == ProcessState::up && state->incarnation > 1 &&
            source_.emphasis.is_at_rest)
            station.note =
                pad_.say("restarted at {}", duration_text(state->since - core::Instant{}));
        // In a pipeline, there is room only for the code of a step that the problem is about.
        if (const scenario::ConsumerSpec* spec = source_.spec(reader);
            pad_.shows(Layer::consumer_code) &&
            (source_.cast.readers.size() == 1 ||
             (source_.emphasis.subjects.contains(node) && !spec->process.emit.empty())))
            station.code = consumer_code(source_, node);
        Shelf& shelf = station.rows.emplace_back();
        const auto all = source_.history.polled.of(source_.name(node), source_.now());
        for (const auto& entry : all.subspan(all.empty() ? 0 : all.back().value.oldest))
            if (entry.value.gone > source_.now() && std::cmp_less(shelf.total++, Shelf::cards_max))
                shelf.cards.push_back(card(entry.value.delivery.record, pad_.waiting_style(), node,
                                           entry.value.taken <= source_.now()
                                               ? pad_.say("being processed")
                                               : pad_.say("polled, not processed")));
        shelf.is_queue = true;
        if (source_.condition(node).empty()) shelf.when_empty = pad_.say("No record to process");
        return station;
    }

    const Pad& pad_;
    const Source& source_;
    std::size_t places_ = 1;
};

}  // namespace

std::vector<Leg> flow_of(const Pad& pad) { return Stations(pad).legs(); }

}  // namespace brokerscope::sim::stage
