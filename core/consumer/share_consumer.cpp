#include "core/consumer/share_consumer.h"

#include "core/client/client_setup.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr Duration share_close_timeout = seconds(30);

}  // namespace

ShareConsumer::ShareConsumer(Env& env, ConsumerOptions options, ConsumerCallbacks callbacks)
    : env_(env),
      options_(std::move(options)),
      callbacks_(std::move(callbacks)),
      network_(env, network_config(options_.config.client, options_.client_id, options_.caps,
                                   "consumer")),
      metadata_(env, network_,
                metadata_config(options_.config.client, options_.bootstrap, "consumer",
                                options_.fixes, options_.config.allow_auto_create_topics),
                [this] { run(); }),
      member_(env, network_, metadata_, options_, [this] { run(); }),
      wake_timer_(env.clock(), [this] { run(); }),
      close_timer_(env.clock(), [this] { run(); }) {
    ASSERT(!options_.config.group_id.empty());
    network_.on_change([this] {
        metadata_.poll();
        run();
    });
}

void ShareConsumer::subscribe(std::set<std::string> topics) {
    for (const std::string& topic : topics) metadata_.add_topic(topic);
    member_.join(topics);
    run();
}

void ShareConsumer::run() {
    rounds_.run([this] {
        if (is_closed_) return;
        member_.advance();
        send_requests();
        notify();
    });
}

void ShareConsumer::notify() {
    if (!has_acknowledgments())
        for (const auto& done : std::exchange(on_committed_, {})) done();
    if (on_closed_) {
        const bool has_sessions = std::ranges::any_of(sessions_, [](const auto& entry) {
            return entry.second.is_busy || entry.second.epoch != share_opening_epoch;
        });
        if (!has_sessions) member_.leave();
        if (close_timer_.armed() && (has_sessions || member_.is_leaving())) return;
        is_closed_ = true;
        close_timer_.disarm();
        network_.close();
        member_.coordinator().close();
        return std::exchange(on_closed_, {})();
    }
    if (!is_polling_) return;
    const auto group_error = member_.take_error();
    const auto error = std::exchange(error_, std::nullopt);
    if (!group_error && !error && buffered_.empty()) return;
    is_polling_ = false;
    member_.set_polling(false);
    if (group_error)
        callbacks_.on_group_error(*group_error);
    else if (error)
        callbacks_.on_error(error->first, error->second);
    else
        callbacks_.on_available();
}

std::vector<PolledRecords> ShareConsumer::poll() {
    if (!is_explicit()) acknowledge_all(AcknowledgeType::accept);
    for (const Delivery& delivery : std::exchange(polled_, {}))
        ASSERT(std::ranges::count(delivery.is_acknowledged, false) == 0,
               "Kafka throws IllegalStateException");
    std::vector<PolledRecords> records;
    for (std::int64_t count = 0; !buffered_.empty() && count < options_.config.max_poll_records;
         buffered_.pop_front()) {
        // `acknowledge` could not tell two deliveries of a record apart.
        if (std::ranges::count(polled_, buffered_.front().partition, &Delivery::partition) > 0)
            break;
        const Delivery& delivery = polled_.emplace_back(std::move(buffered_.front()));
        const trace::Partition traced{env_.tracer().intern(delivery.partition.topic),
                                      delivery.partition.partition};
        for (const FetchedRange& range : delivery.ranges) {
            env_.tracer().emit(trace::RecordPolled{traced, range.offset, range.count,
                                                   range.batch_offset, range.place(), range.content,
                                                   range.epoch});
            records.push_back({delivery.partition, range});
            count += range.count;
        }
    }
    is_polling_ = records.empty();
    member_.set_polling(is_polling_);
    if (!is_polling_) flush();  // no fetch will carry them
    run();
    return records;
}

void ShareConsumer::acknowledge(const TopicPartition& partition, Offset offset,
                                AcknowledgeType type) {
    ASSERT(is_explicit());
    const auto delivery = std::ranges::find(polled_, partition, &Delivery::partition);
    ASSERT(delivery != polled_.end(), "the record is from the last poll");
    const auto at = static_cast<std::size_t>(std::ranges::lower_bound(delivery->offsets, offset) -
                                             delivery->offsets.begin());
    if (delivery->is_acknowledged.at(at)) return;
    delivery->is_acknowledged[at] = type != AcknowledgeType::renew;
    queue(*delivery, offset, offset + 1, type);
}

void ShareConsumer::acknowledge_all(AcknowledgeType type) {
    for (Delivery& delivery : polled_) {
        const std::vector<Offset>& offsets = delivery.offsets;
        for (std::size_t first = 0, end = 1; first < offsets.size(); first = end++) {
            if (delivery.is_acknowledged[first]) continue;
            while (end < offsets.size() && !delivery.is_acknowledged[end] &&
                   offsets[end] == offsets[end - 1] + 1)
                ++end;
            queue(delivery, offsets[first], offsets[end - 1] + 1, type);
        }
        if (type != AcknowledgeType::renew) delivery.is_acknowledged.assign(offsets.size(), true);
    }
    // An application renews from its poll loop.
    if (type == AcknowledgeType::renew) member_.set_polling(is_polling_);
}

void ShareConsumer::queue(const Delivery& delivery, Offset first, Offset end,
                          AcknowledgeType type) {
    if (first >= end) return;
    auto& batches = sessions_[delivery.broker].unsent[delivery.id];
    if (batches.empty() || batches.back().last_offset + 1 != first.value ||
        batches.back().acknowledge_types.front() != std::to_underlying(type))
        batches.push_back({first.value, first.value, {std::to_underlying(type)}});
    batches.back().last_offset = end.value - 1;
}

void ShareConsumer::flush() {
    commit_deadline_ = env_.clock().now() + options_.config.default_api_timeout;
    for (auto& [broker, session] : sessions_) session.must_acknowledge = !session.unsent.empty();
}

void ShareConsumer::commit(std::function<void()> done) {
    if (!is_explicit()) acknowledge_all(AcknowledgeType::accept);
    flush();
    if (done) on_committed_.push_back(std::move(done));
    wake_timer_.arm(Duration{});
}

bool ShareConsumer::has_acknowledgments() const {
    return std::ranges::any_of(sessions_, [](const auto& entry) {
        const Session& session = entry.second;
        return !session.sent.empty() || (session.must_acknowledge && !session.unsent.empty());
    });
}

void ShareConsumer::close(std::function<void()> done) {
    is_polling_ = false;
    on_closed_ = std::move(done);
    close_timer_.arm(share_close_timeout);
    run();
}

}  // namespace brokerscope::core
