#include "sim/world/app/record_deletion.h"

#include <utility>

namespace brokerscope::sim {

namespace {

constexpr core::Duration deletion_backoff = core::milliseconds(100);
constexpr core::Duration deletion_timeout =
    core::seconds(60);  // default.api.timeout.ms of an admin client
constexpr std::int32_t request_timeout_ms = 30'000;

}  // namespace

RecordDeletion::RecordDeletion(core::Env& env, std::vector<core::Endpoint> bootstrap,
                               scenario::DeleteRecords order,
                               std::function<void(core::ErrorCode)> done)
    : env_(env),
      order_(std::move(order)),
      done_(std::move(done)),
      network_(env, {.client_id = "admin", .purpose = "record-deletion"}),
      metadata_(env, network_, {.bootstrap = std::move(bootstrap)}, [this] { go_on(); }),
      give_up_at_(env.clock().now() + deletion_timeout),
      again_(env.clock(), [this] { go_on(); }) {
    network_.on_change([this] {
        metadata_.poll();
        go_on();
    });
}

void RecordDeletion::start() {
    metadata_.add_topic(order_.partition.topic);
    metadata_.poll();
}

void RecordDeletion::go_on() {
    if (waiting_ || !done_) return;
    if (env_.clock().now() >= give_up_at_) return finish(core::ErrorCode::request_timed_out);
    const core::TopicPartition& partition = order_.partition;
    const auto leader =
        metadata_.endpoint(metadata_.leader(partition.topic, partition.partition).leader);
    if (!leader) return try_again();
    core::DeleteRecordsRequest request{.timeout_ms = request_timeout_ms};
    request.topics.push_back(
        {.name = partition.topic,
         .partitions = {{.partition_index = partition.partition, .offset = order_.before.value}}});
    waiting_ = true;
    network_.send<core::DeleteRecordsRequest>(
        *leader, std::move(request),
        [this](const core::Answer<core::DeleteRecordsResponse>& answer) { on_answer(answer); },
        {.timeout = core::milliseconds(request_timeout_ms) * 2});
}

void RecordDeletion::on_answer(const core::Answer<core::DeleteRecordsResponse>& answer) {
    waiting_ = false;
    if (!answer || answer->topics.empty() || answer->topics.front().partitions.empty())
        return try_again();
    const core::ErrorCode error = answer->topics.front().partitions.front().error_code;
    if (core::is_retriable(error)) return try_again();
    finish(error);
}

void RecordDeletion::try_again() {
    metadata_.request_update();
    metadata_.poll();
    again_.arm(deletion_backoff);
}

void RecordDeletion::finish(core::ErrorCode error) {
    again_.disarm();
    std::exchange(done_, {})(error);
}

}  // namespace brokerscope::sim
