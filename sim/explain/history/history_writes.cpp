// The decisive events between send() and the log. See historian.h.

#include "sim/explain/history/historian.h"

#include <algorithm>

#include "sim/judge/trace/batch_identity.h"

namespace brokerscope::sim::narrative {

/// Whether several replicas had the record, and each lost it with its page cache.
bool Historian::all_lost_power(Moments life, const Moment& recovery) const {
    std::set<trace::Name> replicas;
    for (const Moment& copy : between(life, 0, recovery.place)) {
        if (!copy.is<trace::BatchAppended>()) continue;
        const auto is_own = [&](const Moment& one) { return one.client == copy.client; };
        const Moment* crash =
            first<trace::NodeCrashed>(changes(copy.place, recovery.place), is_own);
        if (crash == nullptr || !crash->get<trace::NodeCrashed>().power ||
            first<trace::LogRecovered>(between(life, crash->place), is_own) == nullptr ||
            value(copy, Scope::topic, "flush.messages") == "1")
            return false;
        replicas.insert(copy.client);
    }
    return replicas.size() > 1;
}

/// The first leader without the record, and how that leader or the old one lost it.
void Historian::add_erasure(Moments life, const Moment& write) {
    const auto last_at = [&](trace::Name node, Place until) {
        return last<trace::BatchAppended, trace::LogTruncated, trace::LogRecovered,
                    trace::LogDeleted>(between(life, write.place, until),
                                       [&](const Moment& one) { return one.client == node; });
    };
    const Moment* deletion =
        first<trace::TopicDeleted>(changes(write.place), [&](const Moment& one) {
            return one.get<trace::TopicDeleted>().topic == write.partition.topic;
        });
    const Moment* leader = first<trace::LeaderStarted>(
        changes(0, deletion == nullptr ? no_place : deletion->place), [&](const Moment& one) {
            const auto& started = one.get<trace::LeaderStarted>();
            const core::LeaderEpoch epoch = write.get<trace::BatchAppended>().epoch;
            // A leader that has been replaced can still write, so its successor may have come
            // earlier.
            if (one.partition != write.partition ||
                (one.place < write.place && started.epoch <= epoch))
                return false;
            const Moment* copy = last_at(one.client, one.place);
            return copy == nullptr || !copy->is<trace::BatchAppended>() ||
                   started.log_end_offset <= write.offset;
        });
    if (leader == nullptr) add(deletion);
    add(leader, "not-on-leader");
    const Moment* own = leader == nullptr ? nullptr : last_at(leader->client, leader->place);
    if (own != nullptr && own->is<trace::LogRecovered>() && all_lost_power(life, *own))
        add(own, "not-flushed");
    else if (own != nullptr && own->is<trace::LogRecovered>())
        add(own, "not-on-disk");
    else if (own != nullptr && own->is<trace::LogTruncated>())
        add(own, "truncated");
    else if (leader == nullptr && deletion == nullptr)
        add(last<trace::LogRecovered>(between(life, write.place)), "not-on-disk");
    else
        mention(first<trace::LogTruncated, trace::LogRecovered>(between(life, write.place)));
}

bool Historian::erased(Moments life) {
    const Moment* acknowledged = last<trace::BatchAcknowledged>(life);
    const Moment* write = last_where(life, &Moment::is_write);
    const bool is_unconfirmed = acknowledged != nullptr && acknowledged->offset < core::Offset{0} &&
                                value(*acknowledged, Scope::producer, "acks") != "all";
    if (write == nullptr) {
        if (acknowledged == nullptr) return false;
        const Moment* sent = last<trace::BatchSent>(life);
        // Only for a retry does a leader name an offset without writing the batch.
        if (sent != nullptr && sent->get<trace::BatchSent>().producer_id.value >= 0 &&
            acknowledged->offset >= core::Offset{0})
            add(sent, "sequence-reused");
        else
            mention(sent);
        add(last<trace::ProduceHandled>(life));
        if (is_unconfirmed)
            add(acknowledged, "not-acknowledged");
        else
            add(acknowledged);
        return true;
    }
    // Without the verdict's word, a record that the final read lacks may only be unreadable.
    if (first<trace::LogTruncated, trace::LogRecovered, trace::LogDeleted>(
            between(life, write->place)) == nullptr &&
        (example_.symptoms == 0 || (example_.symptoms & cause::symptom::undecided) != 0 ||
         removal_of(life, *write) != nullptr))
        return false;
    if (first<trace::AuditRead>(life) != nullptr ||
        (acknowledged == nullptr && (example_.symptoms & cause::symptom::unwritten) != 0))
        return false;
    add(write);
    add(acknowledged);
    const Moment* commit = first<trace::HwAdvanced>(between(life, write->place));
    if (commit == nullptr && is_unconfirmed)
        add(acknowledged, "not-acknowledged");
    else if (commit == nullptr && acknowledged != nullptr &&
             value(*acknowledged, Scope::producer, "acks") != "all")
        add(acknowledged, "acknowledged-early");
    else if (commit != nullptr &&
             last<trace::BatchAppended>(between(life, 0, commit->place)) == write &&
             value(*commit, Scope::layout, "replication.factor") != "1") {
        mention(isr_at(*commit));
        add(write, "leader-alone");
    }
    add_erasure(life, *write);
    return true;
}

bool Historian::unwritten(Moments life) {
    if (life.empty()) return false;
    const Moment* failure = last<trace::BatchFailed, trace::RecordRefused, trace::CallAnswered>(
        life, [](const Moment& one) { return one.error != core::ErrorCode::none; });
    const Moment* marker = last<trace::MarkerAppended>(
        life, [](const Moment& one) { return !one.get<trace::MarkerAppended>().commit; });
    const Moment* undone = first<trace::RowUndone>(life);
    const bool is_acknowledged =
        first<trace::BatchAcknowledged, trace::CallAnswered>(life) != nullptr;
    const bool lacks_row = !value(life.front(), Scope::application, "database").empty() &&
                           example_.symptoms != 0 && first<trace::RowWritten>(life) == nullptr;
    if (failure == nullptr && marker == nullptr && undone == nullptr && is_acknowledged &&
        !lacks_row)
        return false;
    const Moment* sent = last<trace::RecordSent, trace::CallMade>(
        between(life, 0, failure == nullptr ? no_place : failure->place));
    const Moment& start = sent != nullptr ? *sent : life.front();
    add(first<trace::RowWritten>(life));
    add(&start);
    add(last_where(life, &Moment::is_write));
    add(first<trace::CallRefused>(life));
    add(undone);
    add(failure);
    if (failure == nullptr) add(marker, "aborted");
    const Moment* end = failure;
    if (failure != nullptr && value(*failure, Scope::application, R"("on.failure")") == "ignore")
        add(failure, "failure-ignored");
    if (failure == nullptr && undone == nullptr) {
        end = process_end(start.client, start.place, marker == nullptr ? no_place : marker->place);
        if (lacks_row)
            add(end);
        else
            add(end, "producer-ended");
    }
    const bool has_waited =
        failure == nullptr ? !is_acknowledged : core::is_retriable(failure->error);
    const Wait wait{.from = start,
                    .until = end != nullptr ? *end : moment_at(run_.reader, run_.end()),
                    .producer = start.client,
                    .partition = start.partition};
    // What the record waited for matters only if it would otherwise have been written in time.
    if (has_waited && wait.length() >= core::milliseconds(500)) add_wait(wait);
    return true;
}

/// If the application itself sent the record a second time before `until`.
bool Historian::sent_again(Moments life, Place until) {
    const Moment* once = first<trace::RecordSent>(life);
    const Moment* again = last<trace::RecordSent>(between(life, 0, until));
    if (once == again || again == nullptr) return false;
    const Moment* failure = last<trace::BatchFailed>(between(life, 0, again->place));
    if (const Moment* end = process_end(
            again->client, failure == nullptr ? once->place : failure->place, again->place)) {
        add(end);
        add(again, "sent-after-restart");
    } else {
        add(failure);
        add(again, "sent-again");
    }
    return true;
}

bool Historian::rewritten(Moments life) {
    const std::vector<std::int64_t>& offsets = example_.seen.offsets;
    const auto is_named = [&](const Moment& one) {
        return one.is_write() &&
               (offsets.size() < 2 || std::ranges::contains(offsets, one.offset.value));
    };
    const Moment* once = first_where(life, is_named);
    const Moment* again = once == nullptr ? nullptr : first_where(life, [&](const Moment& one) {
        return is_named(one) && (one.offset != once->offset || one.partition != once->partition);
    });
    if (again == nullptr) return false;
    add(once);
    add(again);
    if (first<trace::MarkerAppended>(between(life, once->place, again->place)) != nullptr)
        undecided(between(life, 0, again->place - 1));
    if (sent_again(life, again->place)) return true;
    const Moment* retry = last<trace::BatchSent>(between(life, 0, again->place));
    const auto &was = once->get<trace::BatchAppended>(), &is = again->get<trace::BatchAppended>();
    add(first<trace::BatchRetried>(between(life, once->place, again->place)));
    if (is.producer_id.value < 0) {
        add(retry, "retried-without-idempotence");
    } else if (is.producer_id != was.producer_id || is.producer_epoch != was.producer_epoch) {
        add(retry, "new-epoch");
    } else {
        add(first<trace::ProducersExpired>(
            changes(once->place, again->place), [&](const Moment& one) {
                return one.partition == again->partition && one.client == again->client;
            }));
        add(again, "not-recognized");
    }
    return true;
}

/// A processor made two results of one input.
bool Historian::emitted_twice() {
    if (records_.empty()) return false;
    const std::optional<RecordId> source =
        records_.size() > 1 ? run_.graph.index().source_of(records_.back()) : records_.front();
    if (!source) return false;
    const std::vector<Moment> input = run_.life(*source);
    const Moment* again = last<trace::RecordDerived>(input, [&](const Moment& one) {
        return records_.size() > 1
                   ? RecordId{one.client, one.get<trace::RecordDerived>().record} == records_.back()
                   : is_reader(one) && (example_.symptoms & cause::symptom::undecided) != 0;
    });
    if (again == nullptr || again == first<trace::RecordDerived>(input)) return false;
    const Moment* write = first_where(lives_.back(), &Moment::is_write);
    if (records_.size() > 1 && write != nullptr) {
        const auto effect_in = [&](Moments life) {
            return first<trace::RecordEffect>(life,
                                              [&](const Moment& one) { return is_reader(one); });
        };
        // Side effects say more than the writes that led to them.
        if (effect_in(lives_.front()) != nullptr && effect_in(lives_.back()) != nullptr) {
            mention(first_where(lives_.front(), &Moment::is_write));
            add(effect_in(lives_.front()));
            add(effect_in(lives_.back()));
        } else {
            add(first_where(lives_.front(), &Moment::is_write));
        }
        if (first<trace::MarkerAppended>(lives_.front(), [](const Moment& one) {
                return !one.get<trace::MarkerAppended>().commit;
            }) != nullptr)
            undecided(lives_.front());
        add(write, "emitted-again");
    } else {
        add(again, "emitted-again");
    }
    const std::string group = value(*again, Scope::consumer, "group.id");
    read_as(group.empty() ? run_.text(again->client) : group);
    const Moment* poll =
        last<trace::RecordPolled>(between(input, 0, again->place),
                                  [&](const Moment& one) { return one.client == again->client; });
    const Moment* earlier =
        first<trace::RecordPolled>(input, [&](const Moment& one) { return is_reader(one); });
    // A zombie polls first, and writes last.
    if (poll != nullptr && poll == earlier)
        poll = first<trace::RecordPolled>(between(input, poll->place + 1),
                                          [&](const Moment& one) { return is_reader(one); });
    if (poll != nullptr && earlier != nullptr && earlier->offset == poll->offset)
        add_rewind(*earlier, *poll);
    return true;
}

/// Each of two transactions wrote to a partition after the other one.
bool Historian::interleaved() {
    if (lives_.size() != 2) return false;
    const std::array writes{first_where(lives_[0], &Moment::is_write),
                            first_where(lives_[1], &Moment::is_write)};
    if (writes[0] == nullptr || writes[1] == nullptr) return false;
    const TraceIndex& index = run_.graph.index();
    std::vector<std::pair<Moment, RecordId>> followers;
    for (std::size_t i = 0; i < 2; ++i)
        for (Place place = writes[i]->place + 1; place < run_.end(); ++place) {
            const Moment one = moment_at(run_.reader, place);
            if (!one.is_write() || one.partition != writes[i]->partition) continue;
            const auto record = index.record_at(identity_of(index, one.event), 0);
            if (!record || record->client != records_[1 - i].client) continue;
            followers.emplace_back(one, *record);
            break;
        }
    if (followers.size() < 2) return false;
    for (const Moment* write : writes) add(write);
    for (const auto& [write, record] : followers) {
        add(&write, "interleaved");
        history_.steps.at(write.place).record = record;
    }
    return true;
}

bool Historian::undecided(Moments life) {
    const Moment* sent = first<trace::RecordSent, trace::BatchSent>(life);
    const Moment* write = first_where(life, &Moment::is_write);
    if (sent == nullptr || write == nullptr) return false;
    const Moment* marker = first<trace::MarkerAppended>(life);
    const Moment* ending = first<trace::TxnEnding>(
        changes(sent->place), [&](const Moment& one) { return one.client == sent->client; });
    const Moment* end =
        process_end(sent->client, sent->place, ending == nullptr ? no_place : ending->place);
    add(write);
    if (marker == nullptr || end == nullptr || end->place < marker->place)
        add(end != nullptr ? end : ending);
    add(marker);
    const Moment* poll = first<trace::RecordPolled>(
        life, [&](const Moment& one) { return !readers_.empty() && is_reader(one); });
    add(poll);
    if (poll != nullptr && value(*poll, Scope::consumer, "isolation.level") == "read_uncommitted")
        add(poll, "read-uncommitted");
    if (marker == nullptr) {
        if (value(*sent, Scope::producer, "transactional.id").empty()) return true;
        const Moment* earlier =
            last<trace::MarkerAppended>(changes(sent->place, write->place), [&](const Moment& one) {
                return one.partition == write->partition &&
                       one.get<trace::MarkerAppended>().producer_id ==
                           write->get<trace::BatchAppended>().producer_id;
            });
        add(earlier, "marker-first");
        add(write, "no-marker");
        return true;
    }
    const Moment* forced =
        first<trace::TxnChanged>(changes(sent->place, marker->place), [&](const Moment& one) {
            const trace::TxnCause why = one.get<trace::TxnChanged>().cause;
            return one.client == sent->client &&
                   (why == trace::TxnCause::timeout || why == trace::TxnCause::fenced);
        });
    if (forced == nullptr && (ending == nullptr || marker->place < ending->place))
        add(marker, "early-marker");
    else if (!marker->get<trace::MarkerAppended>().commit)
        add(marker, "aborted");
    return true;
}

}  // namespace brokerscope::sim::narrative
