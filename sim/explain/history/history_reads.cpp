// The decisive events between the log and the side effect. See historian.h.

#include "sim/explain/history/historian.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

bool commits_without_epoch(const scenario::Client* client) {
    if (client == nullptr || client->is_real() || !client->consumer) return false;
    const scenario::Commit& commit = client->consumer->process.commit;
    return commit.when != scenario::Commit::When::automatic && !commit.has_epoch;
}

}  // namespace

/// The first event in which the reader finishes the record, or else polls it.
const Moment* Historian::handling(Moments life) const {
    const Moment* done = first<trace::RecordEffect, trace::RecordProcessed>(
        life, [&](const Moment& one) { return is_reader(one) && change_at(one.place) == nullptr; });
    return done != nullptr ? done : first<trace::RecordPolled>(life, [&](const Moment& one) {
        return is_reader(one);
    });
}

/// Why a consumer set its position to anything but its group's committed offset.
void Historian::add_reset(const Moment& reset) {
    const auto& fact = reset.get<trace::PositionReset>();
    const std::string policy = run_.text(fact.policy);
    const auto is_here = [&](const Moment& one) {
        return one.partition == reset.partition && is_reader(one);
    };
    const Moment* stored =
        last<trace::OffsetsCommitted, trace::OffsetsExpired>(changes(0, reset.place), is_here);
    if (policy != "earliest" && policy != "latest") return add(&reset, "seek");
    if (!value(reset, Scope::application, "seek").empty()) return add(&reset, "seek");
    if (fact.from >= core::Offset{0}) {
        add(last<trace::LogStartAdvanced, trace::LeaderStarted>(
            changes(0, reset.place), [&](const Moment& one) {
                const auto* start = one.as<trace::LogStartAdvanced>();
                return one.partition == reset.partition &&
                       (start != nullptr
                            ? start->reason != trace::StartMove::leader &&
                                  start->log_start_offset > fact.from
                            : one.time() > core::Instant{} &&
                                  one.get<trace::LeaderStarted>().log_end_offset < fact.from &&
                                  fact.to < fact.from);
            }));
        // With an epoch, the consumer would have asked the leader where that epoch ends (KIP-320).
        const Moment* start = last<trace::PositionReset>(changes(0, reset.place - 1), is_here);
        if (start != nullptr && fact.to < fact.from && start->client == reset.client &&
            start->get<trace::PositionReset>().to == fact.from &&
            run_.text(start->get<trace::PositionReset>().policy) == "committed" &&
            commits_without_epoch(run_.client(reset.client)))
            add(start, "commit-without-epoch");
        return add(&reset, "out-of-range");
    }
    if (value(reset, Scope::consumer, "group.id").empty() && policy == "earliest")
        return add(&reset, "no-group");
    add(stored);
    // If the group has read the partition before, something kept it from committing.
    if (const Moment* earlier = last<trace::PositionReset>(changes(0, reset.place - 1), is_here);
        earlier != nullptr && stored == nullptr)
        add_handover(*earlier, reset.client, changes(earlier->place, reset.place));
    add(&reset, "no-offset");
}

/// How the consumer that made `poll` lost its partition or its progress.
void Historian::add_handover(const Moment& poll, trace::Name successor, Moments meanwhile) {
    const auto is_own = [&](const Moment& one) { return one.client == poll.client; };
    const Moment* end =
        first<trace::NodeCrashed, trace::ApplicationStopped, trace::NodeStopped>(meanwhile, is_own);
    const Moment* left = first<trace::MemberLeft>(meanwhile, is_own);
    const Moment* takeover = last<trace::PartitionAcquired>(meanwhile, [&](const Moment& one) {
        return one.client == successor && one.partition == poll.partition;
    });
    add(end);
    add(first<trace::PollOverdue>(meanwhile, is_own));
    add(first<trace::CommitRejected>(meanwhile, [&](const Moment& one) {
        return is_own(one) && one.partition == poll.partition &&
               one.get<trace::CommitRejected>().offset > poll.offset;
    }));
    add(last<trace::TxnEnded>(meanwhile, [&](const Moment& one) {
        return is_own(one) && !one.get<trace::TxnEnded>().commit;
    }));
    mention(takeover);
    // A process that has ended loses its partitions in any case, so how it left does not matter.
    if (end != nullptr) return;
    add(left);
    add(takeover);
    if (left != nullptr && left->get<trace::MemberLeft>().departure == trace::Departure::replaced)
        add(first<trace::ApplicationStopped>(changes(left->place), is_own));
}

/// Whether an operator, and no member of the group, has made the second commit.
bool Historian::was_reset_between(const Moment& earlier, const Moment& commit) const {
    return !readers_.contains(commit.get<trace::OffsetsCommitted>().client) &&
           first<trace::FaultFired>(changes(earlier.place, commit.place), [&](const Moment& one) {
               return run_.text(one.get<trace::FaultFired>().action) ==
                      scenario::ResetOffsets::word;
           }) != nullptr;
}

/// Why the poll `again` returned the same offset as the poll `earlier`.
void Historian::add_rewind(const Moment& earlier, const Moment& again) {
    history_.symptoms |= cause::symptom::reread;
    if (is_shared(again)) return add_redelivery(earlier, again);
    const auto is_here = [&](const Moment& one) {
        return one.partition == again.partition && is_reader(one);
    };
    const auto start_of = [&](const Moment& poll) {
        return last<trace::PositionReset>(changes(0, poll.place), [&](const Moment& one) {
            return one.client == poll.client && one.partition == poll.partition;
        });
    };
    const Moment *old_start = start_of(earlier), *reset = start_of(again);
    // A consumer that has been replaced may not know it yet, and can poll after its successor.
    const bool is_swapped =
        old_start != nullptr && reset != nullptr && reset->place < old_start->place;
    if (is_swapped) std::swap(old_start, reset);
    const bool overlaps = old_start != nullptr && reset != nullptr && reset != old_start &&
                          reset->place < earlier.place;
    const Moments meanwhile = changes(overlaps ? old_start->place : earlier.place, again.place);
    add_handover(is_swapped ? again : earlier, (is_swapped ? earlier : again).client, meanwhile);
    if (reset == nullptr || reset == old_start) return;
    if (overlaps) return add(&again, "two-owners");
    const Moment* stored =
        last<trace::OffsetsCommitted, trace::OffsetsExpired>(changes(0, reset->place), is_here);
    const Moment* past =
        last<trace::OffsetsCommitted>(changes(earlier.place, reset->place), [&](const Moment& one) {
            return is_here(one) && one.get<trace::OffsetsCommitted>().offset > again.offset;
        });
    const auto& fact = reset->get<trace::PositionReset>();
    const auto* commit = stored == nullptr ? nullptr : stored->as<trace::OffsetsCommitted>();
    bool resumes = run_.text(fact.policy) == "committed" ||
                   (fact.from < core::Offset{0} && run_.text(fact.policy) == "earliest" &&
                    stored == nullptr && !value(*reset, Scope::consumer, "group.id").empty() &&
                    value(*reset, Scope::application, "seek").empty());
    // Of a real client, only the offset of its next fetch is known.
    if (run_.scenario.is_real(run_.text(reset->client)))
        resumes = (stored == nullptr || (commit != nullptr && commit->offset == fact.to)) &&
                  first<trace::MemberJoined>(meanwhile, [&](const Moment& one) {
                      return one.client == again.client;
                  }) != nullptr;
    if (!resumes) return add_reset(*reset);
    mention(stored);
    mention(reset);
    // A crash is the reason only if the consumer could still have committed.
    const Moment* end =
        first<trace::NodeCrashed, trace::MemberLeft, trace::CommitRejected, trace::PollOverdue>(
            changes(earlier.place, std::max(earlier.place, reset->place)),
            [&](const Moment& one) { return one.client == earlier.client; });
    const bool has_crashed = end != nullptr && end->is<trace::NodeCrashed>();
    if (past == nullptr && !has_found("worked-after-revoke"))
        add(reset, "not-committed", {.crashed = has_crashed ? earlier.client : trace::Name{}});
    else if (past == nullptr)
        add(reset);
    else if (past != stored && commit != nullptr && was_reset_between(*past, *stored))
        add(stored, "offsets-reset");
    else if (past != stored && commit != nullptr)
        add(stored, "commit-went-back");
    else
        add(reset, "commit-lost", {.count = past->get<trace::OffsetsCommitted>().offset.value});
}

/// If a worker took the record from its queue only after its consumer had given up the partition.
void Historian::note_work_after_revoke(Moments life, const Moment* done) {
    if (done == nullptr || value(*done, Scope::application, R"(process."hands.over")") != "true")
        return;
    const auto is_own = [&](const Moment& one) {
        return one.client == done->client && one.partition == done->partition;
    };
    const Moment* taken = last<trace::RecordTaken>(between(life, 0, done->place), is_own);
    const Moment* change = last<trace::PartitionAcquired, trace::PartitionRevoked>(
        changes(0, (taken != nullptr ? taken : done)->place), is_own);
    if (change == nullptr || !change->is<trace::PartitionRevoked>()) return;
    mention(change);
    add(done, "worked-after-revoke");
}

/// The side effects of the example's record and of its copies, in order.
std::vector<Moment> Historian::effects_along_the_way() const {
    std::vector<Moment> effects;
    if (example_.records.empty()) return effects;
    RecordId origin = example_.records.back();  // of a pair, the late one
    while (const std::optional<RecordId> source = run_.graph.index().source_of(origin))
        origin = *source;
    constexpr std::size_t copies_max = 64;
    std::vector<RecordId> copies{origin};
    for (std::size_t i = 0; i < std::min(copies.size(), copies_max); ++i)
        for (const Moment& one : run_.life(copies[i])) {
            if (one.is<trace::RecordEffect>()) effects.push_back(one);
            if (const auto* copy = one.as<trace::RecordDerived>();
                copy != nullptr &&
                !std::ranges::contains(copies, RecordId{one.client, copy->record}))
                copies.push_back({one.client, copy->record});
        }
    std::ranges::sort(effects, {}, &Moment::place);
    return effects;
}

/// The same side effect happened in two groups, or for two topics.
bool Historian::done_on_two_paths() {
    const std::vector<Moment> effects = effects_along_the_way();
    const auto group_of = [&](const Moment& one) {
        const scenario::Client* client = run_.client(one.client);
        const std::string group =
            client != nullptr && client->consumer ? client->consumer->group() : "";
        return group.empty() ? run_.text(one.client) : group;
    };
    for (const Moment& again : effects)
        for (const Moment& once : between(effects, 0, again.place - 1)) {
            const bool is_copy = once.partition.topic != again.partition.topic;
            // A group's own duplicates have their own history.
            if (once.get<trace::RecordEffect>().effect != again.get<trace::RecordEffect>().effect ||
                (!is_copy && (group_of(once) == group_of(again) || !example_.spans_groups)) ||
                (!is_reader(once) && !is_reader(again)))
                continue;
            add(&once);
            mention(last<trace::PositionReset>(changes(0, again.place), [&](const Moment& one) {
                return one.client == again.client && one.partition == again.partition;
            }));
            if (is_copy)
                add(&again, "read-in-a-copy");
            else
                add(&again, "two-groups");
            return true;
        }
    return false;
}

/// A record that failed took effect through a retry topic, after later ones.
bool Historian::retried_elsewhere(Moments life) {
    const Moment* failed = first<trace::RecordProcessed>(
        life, [](const Moment& one) { return one.get<trace::RecordProcessed>().failed; });
    const std::vector<Moment> effects = effects_along_the_way();
    if (failed == nullptr || effects.empty() ||
        effects.back().partition.topic == failed->partition.topic)
        return false;
    add(failed);
    mention(first<trace::RecordDerived>(life));
    add(&effects.back(), "retried-elsewhere");
    return true;
}

bool Historian::reread(Moments life, Place until) {
    const Moment* once = handling(life);
    if (once == nullptr) return false;
    const auto is_same = [&](const Moment& one) {
        return is_reader(one) && one.offset == once->offset;
    };
    const Moment* own =
        last<trace::RecordPolled>(between(life, 0, once->place),
                                  [&](const Moment& one) { return one.client == once->client; });
    if (own == nullptr) return false;
    const Moment* other = first<trace::RecordPolled>(between(life, own->place + 1, until), is_same);
    // The consumer that polled the record first may finish it last.
    if (other == nullptr)
        other = last<trace::RecordPolled>(between(life, 0, own->place - 1), is_same);
    if (other == nullptr) return false;
    const Moment* again = first_where(between(life, once->place + 1), [&](const Moment& one) {
        return one.event.payload.index() == once->event.payload.index() && is_same(one);
    });
    add(once);
    add(again != nullptr ? again : other);
    for (const Moment* done : {once, again}) note_work_after_revoke(life, done);
    add_rewind(*std::min(own, other), *std::max(own, other));
    return true;
}

/// How the record left the log, if it did so by Kafka's own rules.
const Moment* Historian::removal_of(Moments life, const Moment& write) const {
    if (const Moment* compacted = first<trace::RecordsCompacted>(life)) return compacted;
    const auto is_here = [&](const Moment& one) { return one.partition == write.partition; };
    // Followers apply retention too, but only the leader's log decides what can be read.
    return first<trace::LogStartAdvanced, trace::TopicDeleted>(
        changes(write.place), [&](const Moment& one) {
            if (const auto* deleted = one.as<trace::TopicDeleted>())
                return deleted->topic == write.partition.topic;
            if (!is_here(one) ||
                one.get<trace::LogStartAdvanced>().log_start_offset <= write.offset)
                return false;
            const Moment* leader =
                last<trace::LeaderStarted>(changes(write.place, one.place), is_here);
            return one.event.node == (leader != nullptr ? *leader : write).event.node;
        });
}

void Historian::add_removal(const Moment& removal, const Moment& write) {
    if (removal.is<trace::RecordsCompacted>())
        return run_.graph.index().is_tombstone(records_.front())
                   ? add(&removal, "tombstone-removed")
                   : add(&removal, "compacted");
    add(&removal);
    const auto* start = removal.as<trace::LogStartAdvanced>();
    const core::Duration age = removal.time() - write.time();
    const bool has_jumped =
        first<trace::FaultFired>(changes(0, removal.place), [&](const Moment& one) {
            return run_.text(one.get<trace::FaultFired>().action) == scenario::ClockForward::word;
        }) != nullptr;
    if (start != nullptr && start->reason == trace::StartMove::time && !has_jumped &&
        age.ns / 1'000'000 < cause::number_in(value(write, Scope::topic, "retention.ms")) / 2)
        add(&removal, "old-timestamp", {.span = age});
}

bool Historian::skipped(Moments life) {
    const Moment* write = last_where(life, &Moment::is_write);
    if (write == nullptr) return false;
    if (is_shared(*write)) return skipped_by_share_group(life, *write);
    // A consumer that started over no longer found it, whatever it had read before.
    if (const Moment *restart = change_at(example_.witness), *removal = removal_of(life, *write);
        restart != nullptr && restart->is<trace::PositionReset>() && removal != nullptr) {
        add(write);
        add_removal(*removal, *write);
        add(restart);
        return true;
    }
    const auto by_reader = [&](const Moment& one) { return is_reader(one); };
    const auto passes = [&](const Moment& one) {
        if (one.partition != write->partition || !is_reader(one)) return false;
        if (const auto* commit = one.as<trace::OffsetsCommitted>())
            return commit->offset > write->offset;
        const auto& reset = one.get<trace::PositionReset>();
        return reset.to > write->offset && reset.from <= write->offset &&
               run_.text(reset.policy) != "committed";
    };
    const Moment* poll = first<trace::RecordPolled>(life, by_reader);
    const Moment* passed =
        first<trace::OffsetsCommitted, trace::PositionReset>(changes(write->place), passes);
    const auto* reset = passed == nullptr ? nullptr : passed->as<trace::PositionReset>();
    if (poll == nullptr) {
        add(write);
        const bool has_jumped = reset != nullptr && reset->from < core::Offset{0} &&
                                run_.text(reset->policy) != "earliest";
        const Moment* removal = removal_of(life, *write);
        if (removal != nullptr && !has_jumped &&
            (passed == nullptr || removal->place < passed->place)) {
            add_removal(*removal, *write);
            mention(passed);
            return true;
        }
        // The consumer had read other records at this offset, which a new leader lacked.
        add(last<trace::LeaderElected>(changes(0, write->place), [&](const Moment& one) {
            return reset == nullptr && one.partition == write->partition &&
                   one.get<trace::LeaderElected>().unclean;
        }));
    } else if (!skipped_after_poll(life, *poll, passed)) {
        return false;
    }
    if (reset != nullptr)
        add_reset(*passed);
    else if (poll == nullptr && passed != nullptr && was_reset_between(*write, *passed))
        add(passed, "skipped-by-reset");
    else if (poll == nullptr)
        add(passed, "committed-by-other");
    return passed != nullptr || poll != nullptr;
}

/// `passed` is the commit or the reset that went past the record. Without a group, there is none.
bool Historian::skipped_after_poll(Moments life, const Moment& poll, const Moment* passed) {
    const auto by_reader = [&](const Moment& one) { return is_reader(one); };
    const Moment* done = handling(life);
    const Place until = passed == nullptr ? no_place : passed->place;
    if (done != &poll && done->place < until && until != example_.witness) return false;
    const Moment* failed = last<trace::RecordProcessed>(between(life, 0, until), by_reader);
    if (passed == nullptr && failed == nullptr) return false;
    add(&poll);
    if (failed != nullptr && failed->get<trace::RecordProcessed>().failed &&
        !value(*failed, Scope::application, R"(process."on.error"."dead-letter")").empty())
        note(MechanismId("dead-lettered").row, *failed);
    add(failed);
    mention(done);
    if (failed != nullptr)
        add(last<trace::TxnEnded>(changes(poll.place, failed->place), by_reader));
    const Moment* end = done == &poll && failed == nullptr
                            ? process_end(poll.client, poll.place, no_place)
                            : nullptr;
    add(end);
    if (passed == nullptr || !passed->is<trace::OffsetsCommitted>()) return true;
    if (failed == nullptr && end == nullptr &&
        value(poll, Scope::application, "process.commit.when") == "before")
        add(passed, "commits-first");
    const bool has_crashed =
        end != nullptr && end->is<trace::NodeCrashed>() && passed->client == poll.client;
    add(passed, "committed-early", {.crashed = has_crashed ? poll.client : trace::Name{}});
    return true;
}

bool Historian::reordered() {
    if (!lives_.empty() && retried_elsewhere(lives_.back())) return true;
    if (lives_.size() < 2) return false;
    // The first record is the one that came too early.
    const Moments early = lives_.front(), late = lives_.back();
    const auto write_of = [&](Moments life) {
        const Moment* read = first<trace::RecordPolled, trace::AuditRead>(life);
        return first_where(life, [&](const Moment& one) {
            return one.is_write() && (read == nullptr || one.offset == read->offset);
        });
    };
    const Moment *early_write = write_of(early), *late_write = write_of(late);
    if (early_write == nullptr || late_write == nullptr) return false;
    if (handling(early) == nullptr) read_as("");  // it read a processor's results
    const Moment *early_done = handling(early), *late_done = handling(late);
    if (early_write->partition == late_write->partition &&
        early_write->offset < late_write->offset) {
        add(first<trace::RecordSent>(late));
        add(early_write);
        add(late_write);
        if (!sent_again(late, late_write->place) &&
            records_.front().client == records_.back().client)
            add(last<trace::BatchRetried>(between(late, 0, late_write->place)), "overtaken");
        return true;
    }
    mention(early_write);
    mention(late_write);
    add(early_done);
    add(late_done);
    if (early_write->partition != late_write->partition) {
        add(late_write);
        add(early_write, "two-partitions");
        const auto has_key = [](Moments life) {
            return first<trace::RecordMade>(life, [](const Moment& one) {
                       return one.get<trace::RecordMade>().key != 0;
                   }) != nullptr;
        };
        if (!has_key(early) && !has_key(late) &&
            early_write->partition.topic == late_write->partition.topic)
            add(late_write, "no-key");
        return true;
    }
    if (early_done == nullptr || late_done == nullptr) return true;
    if (is_shared(*early_done)) {
        add(early_done, "shared-partition");
        if (early_done->client != late_done->client) return true;
    }
    const auto taken_for = [](Moments life, const Moment& done) {
        return last<trace::RecordTaken>(between(life, 0, done.place), [&](const Moment& one) {
            return one.client == done.client;
        });
    };
    const Moment *early_taken = taken_for(early, *early_done),
                 *late_taken = taken_for(late, *late_done);
    if (const Moment* failed =
            first<trace::RecordProcessed>(between(late, 0, early_done->place),
                                          [&](const Moment& one) { return is_reader(one); })) {
        add(failed);
    } else if (late_done->place > early_done->place && early_done->client != late_done->client) {
        add(last<trace::PartitionAcquired>(changes(0, early_done->place), [&](const Moment& one) {
            return one.client == early_done->client && one.partition == early_done->partition;
        }));
        add(late_done, "two-consumers");
    } else if (early_taken != nullptr && late_taken != nullptr &&
               late_taken->place < early_done->place) {
        add(late_taken);
        add(early_taken, "parallel-workers");
    }
    return true;
}

}  // namespace brokerscope::sim::narrative
