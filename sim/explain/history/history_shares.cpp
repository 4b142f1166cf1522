// The decisive events of a record in a share group. See historian.h.
#include "sim/explain/history/historian.h"

namespace brokerscope::sim::narrative {

namespace {

/// Does this event end a delivery of the record?
bool ends_delivery(const Moment& one, const Moment& record) {
    const auto has_record = [&](const auto* fact) {
        return fact != nullptr && fact->offset <= record.offset &&
               record.offset < fact->offset + fact->count;
    };
    return one.partition == record.partition && (has_record(one.as<trace::ShareReleased>()) ||
                                                 has_record(one.as<trace::ShareArchived>()) ||
                                                 has_record(one.as<trace::ShareAccepted>()));
}

}  // namespace

bool Historian::is_shared(const Moment& record) const {
    if (const scenario::Client* client = run_.client(record.client);
        client != nullptr && client->consumer)
        return client->consumer->is_share;
    return first<trace::ShareLoaded>(run_.changes, [&](const Moment& one) {
               return one.partition == record.partition && is_reader(one);
           }) != nullptr;
}

/// Why a lock that was held at `from` ended without an accept.
void Historian::add_lock_end(const Moment& end, trace::ShareCause why, Place from) {
    add(process_end(end.client, from, end.place));
    if (why == trace::ShareCause::expired) return add(&end, "lock-expired");
    if (why == trace::ShareCause::closed) return add(&end, "session-closed");
    add(&end);
}

void Historian::add_redelivery(const Moment& earlier, const Moment& again) {
    // A lock can also end before the application polls its record.
    const Moments before = changes(0, again.place);
    const auto is_here = [&](const Moment& one) {
        return one.partition == again.partition && is_reader(one);
    };
    const Moment* release = last<trace::ShareReleased>(
        before, [&](const Moment& one) { return is_here(one) && ends_delivery(one, again); });
    const Moment* load = last<trace::ShareLoaded>(before, is_here);
    const Moments meanwhile = between(before, earlier.place);
    if (const Moment* reset = last<trace::ShareReset>(meanwhile, is_here))
        return add(reset, "share-reset");
    add(first<trace::ShareAckFailed>(meanwhile, [&](const Moment& one) {
        return is_here(one) && one.client == earlier.client;
    }));
    if (release != nullptr &&
        (release->place > earlier.place || load == nullptr || load->place < release->place))
        return add_lock_end(*release, release->get<trace::ShareReleased>().why, earlier.place);
    add(last<trace::LeaderElected>(
        meanwhile, [&](const Moment& one) { return one.partition == again.partition; }));
    add(load, "locks-lost");
}

bool Historian::skipped_by_share_group(Moments life, const Moment& write) {
    const auto is_here = [&](const Moment& one) {
        return one.partition == write.partition && is_reader(one);
    };
    const Moment* poll = last<trace::RecordPolled>(life, is_here);
    if (const Moment* done = handling(life); done != nullptr && !done->is<trace::RecordPolled>())
        return false;
    const Moments later = changes(write.place);
    const Moment* end = last<trace::ShareArchived, trace::ShareAccepted>(
        later, [&](const Moment& one) { return is_here(one) && ends_delivery(one, write); });
    const auto* archived = end != nullptr ? end->as<trace::ShareArchived>() : nullptr;
    const Moment* failed = last<trace::RecordProcessed>(life, is_here);
    add(poll != nullptr ? poll : &write);
    add(failed);
    if (archived != nullptr && archived->why <= trace::ShareCause::rejected) {
        add_lock_end(*end, archived->why, poll != nullptr ? poll->place : write.place);
        if (archived->is_at_limit()) add(end, "delivery-limit");
    } else if (end != nullptr && archived == nullptr) {
        if (failed != nullptr || poll == nullptr) {
            add(end);
            return failed != nullptr;
        }
        add(end, "accepted-early");
        add(process_end(end->client, poll->place, no_place));
    } else if (const Moment* removal = removal_of(life, write)) {
        add_removal(*removal, write);
        mention(end);
    } else {
        add(last<trace::ShareReset>(later, is_here), "share-reset");
        const Moment* start = first<trace::ShareLoaded>(later, [&](const Moment& one) {
            return is_here(one) && one.get<trace::ShareLoaded>().start_offset > write.offset;
        });
        if (start == nullptr) return false;
        if (start->get<trace::ShareLoaded>().policy != trace::Name{})
            add(start, "share-started");
        else
            add(start);
    }
    return true;
}

}  // namespace brokerscope::sim::narrative
