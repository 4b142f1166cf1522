#include "sim/world/app/offset_reset.h"
#include "core/protocol/share/share_offsets.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

constexpr core::Duration reset_backoff = core::milliseconds(100);
constexpr core::Duration reset_timeout =
    core::seconds(60);  // default.api.timeout.ms of an admin client
// ListOffsetsRequest.LATEST_TIMESTAMP, EARLIEST_TIMESTAMP
constexpr std::int64_t latest = -1;
constexpr std::int64_t earliest = -2;

}  // namespace

OffsetReset::OffsetReset(core::Env& env, std::vector<core::Endpoint> bootstrap,
                         scenario::ResetOffsets order, std::function<void(core::ErrorCode)> done)
    : env_(env),
      order_(std::move(order)),
      done_(std::move(done)),
      network_(env, {.client_id = "admin", .purpose = "offset-reset"}),
      metadata_(env, network_, {.bootstrap = std::move(bootstrap)}, [this] { go_on(); }),
      coordinator_(env, network_, metadata_,
                   {.key = order_.group, .network = {.client_id = "admin"}}, [this] { go_on(); }),
      questions_(questions()),
      give_up_at_(env.clock().now() + reset_timeout),
      again_(env.clock(), [this] { go_on(); }) {
    network_.on_change([this] {
        metadata_.poll();
        go_on();
    });
}

void OffsetReset::start() {
    metadata_.add_topic(order_.topic);
    metadata_.poll();
}

std::vector<std::int64_t> OffsetReset::questions() const {
    using To = scenario::ResetOffsets::To;
    switch (order_.to) {
        case To::earliest: return {earliest};
        case To::latest: return {latest};
        case To::offset: return {earliest, latest};
        case To::time: {
            const core::Duration ahead = order_.time - env_.clock().now();
            return {env_.clock().wall().value + ahead.ns / 1'000'000, latest};
        }
    }
    UNREACHABLE("a place that is none");
}

core::Offset OffsetReset::target(std::size_t partition) const {
    const core::Offset first = answers_[partition * questions_.size()];
    const core::Offset last = answers_[(partition + 1) * questions_.size() - 1];
    // The tool brings a number into what the log holds, and takes the end where all is older.
    if (order_.to == scenario::ResetOffsets::To::offset)
        return std::clamp(order_.offset, first, last);
    return first < core::Offset{0} ? last : first;
}

void OffsetReset::go_on() {
    if (waiting_ || !done_) return;
    if (env_.clock().now() >= give_up_at_) return finish(core::ErrorCode::request_timed_out);
    const core::TopicMetadata* topic = metadata_.topic(order_.topic);
    if (topic == nullptr || topic->partitions.empty()) return try_again();
    const std::size_t asked = answers_.size() / questions_.size();
    if (asked < topic->partitions.size())
        return look_up(static_cast<std::int32_t>(asked),
                       questions_[answers_.size() % questions_.size()]);
    if (coordinator_.ready()) return commit();
    if (const auto refusal = coordinator_.take_refusal()) finish(*refusal);
}

void OffsetReset::look_up(std::int32_t partition, std::int64_t timestamp) {
    const auto leader = metadata_.endpoint(metadata_.leader(order_.topic, partition).leader);
    if (!leader) return try_again();
    core::ListOffsetsRequest request{.replica_id = -1};
    request.topics.push_back({.name = order_.topic});
    request.topics.back().partitions.push_back(
        {.partition_index = partition, .timestamp = timestamp});
    waiting_ = true;
    network_.send<core::ListOffsetsRequest>(
        *leader, std::move(request),
        [this](const core::Answer<core::ListOffsetsResponse>& answer) { on_offset(answer); });
}

void OffsetReset::on_offset(const core::Answer<core::ListOffsetsResponse>& answer) {
    waiting_ = false;
    if (!answer || answer->topics.empty() || answer->topics.front().partitions.empty())
        return try_again();
    const auto& told = answer->topics.front().partitions.front();
    if (core::is_retriable(told.error_code)) return try_again();
    if (told.error_code != core::ErrorCode::none) return finish(told.error_code);
    answers_.emplace_back(told.offset);
    go_on();
}

void OffsetReset::alter_start_offsets() {
    core::AlterShareGroupOffsetsRequest request{order_.group, {{order_.topic}}};
    for (std::size_t i = 0; i < answers_.size() / questions_.size(); ++i)
        request.topics.front().partitions.push_back(
            {static_cast<std::int32_t>(i), target(i).value});
    waiting_ = true;
    coordinator_.send<core::AlterShareGroupOffsetsRequest>(
        std::move(request), [this](const auto& response) {
            waiting_ = false;
            if (response && !core::is_retriable(response->error_code))
                return finish(response->error_code);
            try_again();
            coordinator_.forget();
        });
}

void OffsetReset::commit() {
    if (is_share_group_) return alter_start_offsets();
    core::OffsetCommitRequest request{.group_id = order_.group};
    auto& topic = request.topics.emplace_back();
    topic.name = order_.topic;
    for (std::size_t i = 0; i < answers_.size() / questions_.size(); ++i)
        topic.partitions.push_back({.partition_index = static_cast<std::int32_t>(i),
                                    .committed_offset = target(i).value,
                                    .committed_metadata = ""});
    waiting_ = true;
    coordinator_.send<core::OffsetCommitRequest>(
        std::move(request),
        [this](const core::Answer<core::OffsetCommitResponse>& answer) { on_committed(answer); });
}

void OffsetReset::on_committed(const core::Answer<core::OffsetCommitResponse>& answer) {
    waiting_ = false;
    if (!answer) return try_again();
    for (const auto& topic : answer->topics)
        for (const auto& partition : topic.partitions) {
            if (partition.error_code == core::ErrorCode::none) continue;
            if (!core::is_retriable(partition.error_code)) return finish(partition.error_code);
            coordinator_.forget();
            return try_again();
        }
    finish(core::ErrorCode::none);
}

void OffsetReset::try_again() {
    metadata_.request_update();
    metadata_.poll();
    again_.arm(reset_backoff);
}

void OffsetReset::finish(core::ErrorCode error) {
    again_.disarm();
    std::exchange(done_, {})(error);
}

bool OffsetReset::handles(core::ConnectionId connection) const {
    return network_.handles(connection) || coordinator_.handles(connection);
}

void OffsetReset::on_connected(core::ConnectionId connection) {
    (network_.handles(connection) ? network_ : coordinator_.network()).on_connected(connection);
}

void OffsetReset::on_frame(core::ConnectionId connection, const core::Frame& frame) {
    (network_.handles(connection) ? network_ : coordinator_.network()).on_frame(connection, frame);
}

void OffsetReset::on_closed(core::ConnectionId connection, core::CloseReason reason) {
    (network_.handles(connection) ? network_ : coordinator_.network())
        .on_closed(connection, reason);
}

}  // namespace brokerscope::sim
