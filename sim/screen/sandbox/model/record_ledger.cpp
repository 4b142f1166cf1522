#include "sim/screen/sandbox/model/record_ledger.h"

#include "sim/scenario/transactions.h"

#include <algorithm>

namespace brokerscope::sim::sandbox {

/// What each kind of event changes in a ledger.
class LedgerFold {
    using Place = RecordLedger::Place;
    using Record = RecordLedger::Record;
    using Copy = RecordLedger::Copy;
    using Log = RecordLedger::Log;
    using Kind = Harm::Kind;

public:
    LedgerFold(RecordLedger& ledger, const ClusterView& view, const trace::Event& event)
        : ledger_(ledger), view_(view), event_(event) {}

    void operator()(const trace::RecordMade& fact) {
        ledger_.records_[obtain({event_.node, fact.record})].key = fact.key;
    }
    void operator()(const trace::RecordSent& fact) {
        for (std::int32_t i = 0; i < fact.count; ++i) {
            Record& record = ledger_.records_[obtain({event_.node, fact.record + i})];
            record.partition = fact.partition;
            if (!std::exchange(record.is_sent, true)) ++ledger_.sent_;
        }
    }
    void operator()(const trace::RecordRefused& fact) {
        for (std::int32_t i = 0; i < fact.count; ++i) {
            Record& record = ledger_.records_[obtain({event_.node, fact.record + i})];
            record.has_failed = true;
            if (!std::exchange(record.is_sent, true)) ++ledger_.sent_;
        }
    }
    void operator()(const trace::BatchFailed& fact) {
        each_in_batch(fact.batch, [&](Place place, const ProducerBatchView&) {
            ledger_.records_[place].has_failed = true;
        });
    }
    void operator()(const trace::BatchAcknowledged& fact) {
        each_in_batch(fact.batch, [&](Place place, const ProducerBatchView& batch) {
            Record& record = ledger_.records_[place];
            if (!std::exchange(record.is_acked, true)) ++ledger_.acked_;
            record.is_in_flight = fact.base_offset.value < 0 && record.offset.value < 0;
            if (record.is_in_flight)
                ledger_.unanswered_.emplace(
                    RecordLedger::Request{event_.node, batch.to, batch.correlation_id}, place);
            review(place);
        });
    }
    void operator()(const trace::MessageLost& fact) {
        if (fact.kind == trace::Kind::request && fact.api == core::ApiKey::produce)
            land({fact.from, fact.to, fact.correlation_id}, std::nullopt);
    }
    void operator()(const trace::ProduceHandled& fact) {
        land({fact.client, event_.node, fact.correlation_id}, fact.partition);
    }

    void operator()(const trace::BatchAppended& fact) {
        if (fact.role != trace::Role::leader || fact.control) return;
        Log& log = ledger_.logs_[fact.partition];
        for (std::int32_t i = 0; i < fact.count; ++i) {
            const auto id =
                ledger_.index_.record_at(fact.partition, fact.base_offset, fact.content, i);
            if (!id) continue;
            const Place place = obtain(*id);
            Record& record = ledger_.records_[place];
            record.offset = fact.base_offset + i;
            record.epoch = fact.epoch;
            record.written_by = event_.node;
            record.is_in_flight = false;
            log.copies.push_back({place, record.offset, fact.epoch, false});
            // A deposed leader may go on writing, but no consumer will ever read it.
            if (fact.epoch >= log.epoch) add_copy(log, log.copies.size() - 1);
            review(place);
        }
        for (RecordLedger::Reader& reader : ledger_.readers_)
            if (const auto own = reader.progress.find(fact.partition);
                own != reader.progress.end() && fact.base_offset < own->second.start)
                move_to(reader, fact.partition, own->second.start);
    }

    /// From now on the partition consists of what this broker has.
    void operator()(const trace::LeaderStarted& fact) {
        Log& log = ledger_.logs_[fact.partition];
        if (fact.epoch < log.epoch) return;
        log.epoch = fact.epoch;
        log.leader = event_.node;
        log.highest.clear();
        const ReplicaView* replica = view_.replica(fact.partition, event_.node);
        for (std::size_t i = 0; i < log.copies.size(); ++i) {
            Copy& copy = log.copies[i];
            const bool is_kept = replica != nullptr && keeps(*replica, fact.log_end_offset, copy);
            if (is_kept && copy.is_present) raise_highest(log, i);
            if (is_kept == copy.is_present) continue;
            if (is_kept)
                add_copy(log, i);
            else
                remove_copy(copy);
            review(copy.record);
        }
    }
    void operator()(const trace::TopicDeleted& fact) {
        const auto is_deleted = [&](const auto& one) { return one.first.topic == fact.topic; };
        std::erase_if(ledger_.logs_, is_deleted);
        for (RecordLedger::Reader& reader : ledger_.readers_)
            std::erase_if(reader.progress, is_deleted);
    }

    void operator()(const trace::RecordPolled& fact) {
        const auto reader = ledger_.reader_of_.find(view_.names().text(event_.node));
        if (reader == ledger_.reader_of_.end()) return;
        for (std::int32_t i = 0; i < fact.count; ++i)
            if (const auto id = ledger_.index_.record_at(fact.partition, fact.batch_offset,
                                                         fact.content, fact.index + i)) {
                ledger_.held_[{event_.node, fact.partition, fact.offset + i}] = {obtain(*id),
                                                                                 reader->second};
                note_poll(ledger_.readers_[reader->second], fact.partition, fact.offset + i,
                          obtain(*id));
            }
    }
    void operator()(const trace::RecordRecognised& fact) {
        ledger_.held_.erase({event_.node, fact.partition, fact.offset});
    }
    void operator()(const trace::RecordDerived& fact) {
        ledger_.held_.erase({event_.node, fact.partition, fact.offset});
    }
    void operator()(const trace::RecordEffect& fact) {
        const auto held = ledger_.held_.extract({event_.node, fact.partition, fact.offset});
        if (!held) return;
        const Place place = held.mapped().record;
        RecordLedger::Reader& reader = ledger_.readers_[held.mapped().reader];
        Record& record = ledger_.records_[place];
        RecordLedger::Effect effect{record.id, fact.offset, event_.node, event_.id};
        reader.effects[fact.partition].push_back(effect);
        if (!std::exchange(record.is_processed, true)) ++ledger_.processed_;
        Harm harm{.record = record.id,
                  .partition = fact.partition,
                  .offset = fact.offset,
                  .node = event_.node};
        if (has_processed(reader, place)) {
            harm.kind = Kind::processed_twice;
            harm.other = record.id;
            harm.other_node = reader.first_by[place];
            return begin(place, harm);
        }
        if (reader.first_by.size() <= place) reader.first_by.resize(place + std::size_t{1});
        reader.first_by[place] = event_.node;
        end(place, [&](const Harm& one) {
            return one.kind == Kind::skipped && reader_of(one.node) == &reader;
        });
        // A record on a retry topic keeps the place in the order that its original had.
        const Record* origin = ledger_.record(ledger_.index_.origin(record.id));
        if (origin == nullptr || origin->key == 0) return;
        effect.record = origin->id;
        const auto [latest, is_first] =
            reader.latest.try_emplace({origin->id.client, origin->key}, effect);
        if (is_first) return;
        if (latest->second.record <= origin->id) {
            latest->second = effect;
            return;
        }
        harm.kind = Kind::processed_late;
        harm.other = latest->second.record;
        harm.other_offset = latest->second.offset;
        begin(place, harm);
    }

    void operator()(const trace::NodeCrashed&) { abandon(); }
    void operator()(const trace::NodeStopped&) { abandon(); }
    /// After a failed commit, an application that commits first seeks back and drops its poll. The
    /// commit may have been stored anyway, and then the next owner starts after those records.
    void operator()(const trace::PositionReset& fact) {
        if (view_.names().text(fact.policy) == "seek") {
            auto held = ledger_.held_.lower_bound({event_.node, fact.partition, fact.to});
            while (held != ledger_.held_.end() && std::get<0>(held->first) == event_.node &&
                   std::get<1>(held->first) == fact.partition)
                ledger_.abandoned_.insert(ledger_.held_.extract(held++));
            return;
        }
        find_skipped([&](const RecordLedger::Reader& reader, trace::Partition partition) {
            return partition == fact.partition && &reader == reader_of(event_.node)
                       ? std::optional(fact.to)
                       : std::nullopt;
        });
        if (const auto reader = ledger_.reader_of_.find(view_.names().text(event_.node));
            reader != ledger_.reader_of_.end())
            move_to(ledger_.readers_[reader->second], fact.partition, fact.to);
    }
    void operator()(const trace::ShareAdvanced& fact) {
        for (RecordLedger::Reader& reader : ledger_.readers_)
            if (reader.name == view_.names().text(fact.group))
                move_to(reader, fact.partition, fact.start_offset);
    }
    void operator()(const trace::ShareReleased& fact) { give_back(fact); }
    void operator()(const trace::ShareAccepted& fact) { finish_shared(fact); }
    void operator()(const trace::ShareArchived& fact) {
        give_back(fact);
        finish_shared(fact);
    }
    /// A member keeps working on a record whose lock it has lost, but not on one that it gave back.
    void give_back(const auto& fact) {
        if (fact.why != trace::ShareCause::released && fact.why != trace::ShareCause::rejected)
            return;
        for (std::int64_t i = 0; i < fact.count; ++i)
            ledger_.abandoned_.insert(
                ledger_.held_.extract({fact.client, fact.partition, fact.offset + i}));
    }
    void finish_shared(const auto& fact) {
        find_skipped(
            [&](const RecordLedger::Reader& reader, trace::Partition partition) {
                return partition == fact.partition && reader.name == view_.names().text(fact.group)
                           ? std::optional(fact.offset + fact.count)
                           : std::nullopt;
            },
            fact.offset);
    }
    void operator()(const trace::OffsetsCommitted& fact) {
        find_skipped([&](const RecordLedger::Reader& reader, trace::Partition partition) {
            return partition == fact.partition && reader.name == view_.names().text(fact.group)
                       ? std::optional(fact.offset)
                       : std::nullopt;
        });
    }

    template <class Fact>
    void operator()(const Fact&) {}

private:
    Place obtain(RecordId id) {
        constexpr Place none = UINT32_MAX;
        std::vector<Place>& places = ledger_.places_[id.client];
        const auto number = static_cast<std::size_t>(id.number.value);
        if (places.size() <= number) places.resize(number + 1, none);
        if (places[number] == none) {
            places[number] = static_cast<Place>(ledger_.records_.size());
            ledger_.records_.push_back({.id = id});
        }
        return places[number];
    }

    template <class Visit>
    void each_in_batch(trace::BatchNumber number, const Visit& visit) {
        const auto producers = view_.producers();
        const auto producer = std::ranges::find(producers, event_.node, &ProducerView::node);
        if (producer == producers.end()) return;
        const auto batch =
            std::ranges::lower_bound(producer->batches, number, {}, &ProducerBatchView::batch);
        if (batch == producer->batches.end() || batch->batch != number) return;
        for (const RecordRun& run : batch->records.runs())
            for (std::int32_t i = 0; i < run.count; ++i)
                visit(obtain({event_.node, trace::RecordNumber{run.first + i}}), *batch);
    }

    /// A request with acks=0 was lost, or its part for one partition was handled.
    void land(const RecordLedger::Request& request, std::optional<trace::Partition> partition) {
        auto [one, last] = ledger_.unanswered_.equal_range(request);
        while (one != last) {
            Record& record = ledger_.records_[one->second];
            if (partition && *partition != record.partition) {
                ++one;
                continue;
            }
            record.is_in_flight = false;
            review(one->second);
            one = ledger_.unanswered_.erase(one);
        }
    }

    /// What retention has deleted was not lost.
    static bool keeps(const ReplicaView& replica, core::Offset end, const Copy& copy) {
        if (copy.offset >= end) return false;
        if (copy.offset < replica.log_start) return copy.is_present;
        const std::size_t at = replica.log.lower_bound(copy.offset);
        return at < replica.log.size() && replica.log[at].base <= copy.offset &&
               replica.log[at].epoch == copy.epoch;
    }

    /// Returns the copy of a record that the same producer sent later, if the log has one.
    const Copy* raise_highest(Log& log, std::size_t at) {
        const RecordId id = ledger_.records_[log.copies[at].record].id;
        std::size_t& highest = log.highest.try_emplace(id.client, at).first->second;
        if (id < ledger_.records_[log.copies[highest].record].id) return &log.copies[highest];
        highest = at;
        return nullptr;
    }

    void add_copy(Log& log, std::size_t at) {
        Copy& copy = log.copies[at];
        Record& record = ledger_.records_[copy.record];
        copy.is_present = true;
        const Copy* later = raise_highest(log, at);
        ++record.copies;
        if (ledger_.transactional_.contains(view_.names().text(record.id.client))) return;
        const Copy* other = later;
        for (std::size_t i = at; record.copies > 1 && i-- > 0;)
            if (log.copies[i].record == copy.record && log.copies[i].is_present) {
                other = &log.copies[i];
                break;
            }
        if (other == nullptr) return;
        begin(copy.record,
              {.kind = other->record == copy.record ? Kind::written_twice : Kind::written_late,
               .record = record.id,
               .partition = record.partition,
               .offset = copy.offset,
               .epoch = copy.epoch,
               .other = ledger_.records_[other->record].id,
               .other_offset = other->offset,
               .node = event_.node});
    }

    void remove_copy(Copy& copy) {
        copy.is_present = false;
        --ledger_.records_[copy.record].copies;
        end(copy.record, [&](const Harm& harm) {
            return (harm.kind == Kind::written_twice || harm.kind == Kind::written_late) &&
                   harm.offset == copy.offset && harm.epoch == copy.epoch;
        });
    }

    /// Begins or ends the record's loss.
    void review(Place place) {
        const Record& record = ledger_.records_[place];
        const auto is_loss = [](const Harm& harm) { return harm.kind == Kind::lost; };
        if (!record.is_acked || record.copies > 0 || record.is_in_flight)
            return end(place, is_loss);
        const auto [first, last] = ledger_.lasting_.equal_range(place);
        if (std::any_of(first, last,
                        [&](const auto& one) { return is_loss(ledger_.harms_[one.second]); }))
            return;
        begin(place, {.kind = Kind::lost,
                      .record = record.id,
                      .partition = record.partition,
                      .offset = record.offset,
                      .epoch = record.epoch,
                      .node = record.written_by,
                      .other_node = ledger_.logs_[record.partition].leader});
    }

    void begin(Place place, Harm harm) {
        harm.origin = ledger_.index_.origin(harm.record);
        harm.time = event_.time;
        harm.since = event_.id;
        if (harm.kind != Kind::processed_twice && harm.kind != Kind::processed_late)
            ledger_.lasting_.emplace(place, ledger_.harms_.size());
        ledger_.harms_.push_back(harm);
    }

    template <class IsUndone>
    void end(Place place, const IsUndone& is_undone) {
        auto [one, last] = ledger_.lasting_.equal_range(place);
        while (one != last) {
            Harm& harm = ledger_.harms_[one->second];
            if (is_undone(harm)) {
                harm.until = event_.id;
                one = ledger_.lasting_.erase(one);
            } else {
                ++one;
            }
        }
    }

    static bool has_processed(const RecordLedger::Reader& reader, Place place) {
        return place < reader.first_by.size() && reader.first_by[place] != trace::Name{};
    }
    const RecordLedger::Reader* reader_of(trace::Name node) const {
        const auto reader = ledger_.reader_of_.find(view_.names().text(node));
        return reader == ledger_.reader_of_.end() ? nullptr : &ledger_.readers_[reader->second];
    }

    /// After a log has lost records that were already polled, new records reuse their offsets. A
    /// reader that keeps its position skips those.
    void note_poll(RecordLedger::Reader& reader, trace::Partition partition, core::Offset offset,
                   Place place) {
        reader.has_polled.resize(ledger_.records_.size());
        if (reader.has_polled[place]) return;
        reader.has_polled[place] = true;
        RecordLedger::Progress& progress = reader.progress[partition];
        if (!reader.is_share) progress.start = core::Offset{0};
        const auto ahead = std::span(ledger_.logs_[partition].copies).subspan(progress.copies);
        const auto polled = std::ranges::find_if(
            ahead, [&](const Copy& copy) { return copy.record == place && copy.offset == offset; });
        const core::Offset end = std::exchange(progress.end, std::max(progress.end, offset + 1));
        if (polled == ahead.end() || !polled->is_present) return;
        for (const Copy& copy : std::span(ahead.begin(), polled))
            if (copy.offset < end)
                skip(reader, copy,
                     {.partition = partition,
                      .other = ledger_.records_[place].id,
                      .other_offset = offset,
                      .node = event_.node});
        progress.copies += static_cast<std::size_t>(polled - ahead.begin()) + 1;
    }

    /// The same if no later record is polled: the group resumes at `position`.
    void move_to(RecordLedger::Reader& reader, trace::Partition partition, core::Offset position) {
        reader.progress[partition].start = position;
        // A consumer's position beyond the end of the log is out of range, and will be reset.
        const std::vector<Copy>& copies = ledger_.logs_[partition].copies;
        if (copies.empty() || (!reader.is_share && position > copies.back().offset + 1)) return;
        const auto index = static_cast<std::size_t>(&reader - ledger_.readers_.data());
        const auto member = std::ranges::find_if(
            ledger_.reader_of_, [&](const auto& one) { return one.second == index; });
        const trace::Name* node = view_.names().find(member->first);
        reader.has_polled.resize(ledger_.records_.size());
        const std::size_t first = reader.progress[partition].copies;
        for (const Copy& copy : std::span(copies).subspan(first))
            if (node != nullptr && copy.offset < position)
                skip(reader, copy, {.partition = partition, .node = *node});
    }

    void skip(const RecordLedger::Reader& reader, const Copy& copy, Harm harm) {
        harm.kind = Kind::skipped;
        harm.record = ledger_.records_[copy.record].id;
        harm.offset = copy.offset;
        const auto [first, last] = ledger_.lasting_.equal_range(copy.record);
        const bool is_known = std::any_of(first, last, [&](const auto& one) {
            const Harm& known = ledger_.harms_[one.second];
            return known.kind == Kind::skipped && reader_of(known.node) == &reader;
        });
        if (copy.is_present && !is_known && !reader.has_polled[copy.record] &&
            !ledger_.transactional_.contains(view_.names().text(harm.record.client)))
            begin(copy.record, harm);
    }

    /// The process is gone, and with it the records that it had polled.
    void abandon() {
        if (const auto* own = reader_of(event_.node); own != nullptr && own->stores) return;
        auto held = ledger_.held_.lower_bound({event_.node, {}, core::Offset{-1}});
        while (held != ledger_.held_.end() && std::get<0>(held->first) == event_.node)
            ledger_.abandoned_.insert(ledger_.held_.extract(held++));
        find_skipped([&](const RecordLedger::Reader& reader,
                         trace::Partition partition) -> std::optional<core::Offset> {
            const trace::Name* name = view_.names().find(reader.name);
            const GroupView* group = name != nullptr ? view_.group(*name) : nullptr;
            const GroupPartitionView* own =
                group != nullptr ? group->partition(partition) : nullptr;
            return own != nullptr ? own->committed : std::nullopt;
        });
    }

    /// An abandoned record is skipped once its group has committed past it, unless another member
    /// has it in hand.
    template <class Committed>
    void find_skipped(const Committed& committed, core::Offset from = core::Offset{0}) {
        std::set<std::pair<Place, std::size_t>> found;  // several members can have abandoned one
        std::erase_if(ledger_.abandoned_, [&](const auto& one) {
            const auto& [node, partition, offset] = one.first;
            const RecordLedger::Held& held = one.second;
            const RecordLedger::Reader& reader = ledger_.readers_[held.reader];
            if (has_processed(reader, held.record)) return true;
            if (offset < from || committed(reader, partition).value_or(offset) <= offset)
                return false;
            const auto is_same = [&](const auto& other) {
                return other.second.record == held.record && other.second.reader == held.reader;
            };
            if (std::ranges::none_of(ledger_.held_, is_same) &&
                found.emplace(held.record, held.reader).second)
                begin(held.record, {.kind = Kind::skipped,
                                    .record = ledger_.records_[held.record].id,
                                    .partition = partition,
                                    .offset = offset,
                                    .node = node});
            return true;
        });
    }

    RecordLedger& ledger_;
    const ClusterView& view_;
    const trace::Event& event_;
};

RecordLedger::RecordLedger(const scenario::Scenario& scenario) {
    index_.begin();
    for (const scenario::Client& client : scenario.clients) {
        if (!scenario::transactional_id_of(client).empty()) transactional_.insert(client.id);
        if (!client.consumer || client.consumer->process.effect.empty()) continue;
        const std::string group = client.consumer->group();
        const std::string& name = group.empty() ? client.id : group;
        const auto known = std::ranges::find(readers_, name, &Reader::name);
        reader_of_[client.id] = static_cast<std::size_t>(known - readers_.begin());
        if (known == readers_.end())
            readers_.push_back(
                {.name = name,
                 .stores = client.consumer->process.commit.when == scenario::Commit::When::stored,
                 .is_share = client.consumer->is_share});
    }
}

void RecordLedger::apply(const trace::Event& event, const ClusterView& view) {
    index_.on_event(event);
    trace::visit_fact(LedgerFold(*this, view, event), event.payload);
}

std::optional<std::size_t> RecordLedger::place_of(RecordId id) const {
    const auto places = places_.find(id.client);
    const auto number = static_cast<std::size_t>(id.number.value);
    if (places == places_.end() || number >= places->second.size() ||
        places->second[number] >= records_.size())
        return std::nullopt;
    return places->second[number];
}

const RecordLedger::Record* RecordLedger::record(RecordId id) const {
    const std::optional<std::size_t> place = place_of(id);
    return place ? &records_[*place] : nullptr;
}

std::optional<RecordId> RecordLedger::record_in(trace::Partition partition, const LogBatch& batch,
                                                core::Offset offset) const {
    if (batch.control) return std::nullopt;
    return index_.record_at(partition, batch.base, batch.content,
                            static_cast<std::int32_t>(offset - batch.base));
}

std::span<const RecordLedger::Effect> RecordLedger::effects(const std::string& reader,
                                                            trace::Partition partition) const {
    const auto known = std::ranges::find(readers_, reader, &Reader::name);
    if (known == readers_.end()) return {};
    const auto found = known->effects.find(partition);
    return found == known->effects.end() ? std::span<const Effect>() : found->second;
}

}  // namespace brokerscope::sim::sandbox
