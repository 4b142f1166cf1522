// A shard's life, and what becomes of its groups' records.
#include "core/group/group_shard.h"

#include "core/base/assert.h"
#include "core/base/mutant.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// A random UUID in Java's text form.
std::string draw_uuid_text(RandomStream& stream) {
    const std::uint64_t high = (stream.next() & ~std::uint64_t{0xf000}) | 0x4000;
    const std::uint64_t low = (stream.next() & ~(std::uint64_t{3} << 62)) | std::uint64_t{1} << 63;
    return fmt::format("{:08x}-{:04x}-{:04x}-{:04x}-{:012x}", high >> 32, high >> 16 & 0xffff,
                       high & 0xffff, low >> 48, low & 0xffff'ffff'ffff);
}

}  // namespace

GroupShard::GroupShard(GroupContext& context, Partition& partition)
    : context_(context),
      log_(context.env, partition, context.config.offsets_commit_timeout,
           [this] {
               log_.expire();
               finish();
           }),
      consumer_groups_(context, log_,
                       [this](ClassicGroup group, const ConsumerGroup::Downgrade& how) {
                           on_downgrade(std::move(group), how);
                       }),
      // A stream an epoch: a coordinator that begins again must not give the same ids once more.
      member_ids_(context.env.random(fmt::format("member-ids/{}/{}", partition.name().partition,
                                                 partition.leader_epoch().value))),
      loader_(context.env.clock(), partition,
              {.on_batch = [this](const BatchView& batch) { load(batch); },
               .on_step =
                   [this] {
                       offsets_.commit_up_to(log_.partition().high_watermark(), [](const auto&) {});
                   },
               .on_loaded = [this] { begin(); },
               .on_failed = [this] { context_.settle(log_.partition()); }}),
      group_timer_(context.env.clock(), [this] { on_time(); }),
      expiry_timer_(context.env.clock(), [this] { expire_offsets(); }) {
    loader_.start();
}

void GroupShard::load(const BatchView& batch) {
    if (const auto marker = read_marker(batch)) apply_marker(*marker, batch.base_offset());
    if (batch.is_control()) return;
    const ProducerId transaction = batch.is_transactional() ? batch.producer_id() : no_producer_id;
    (void)for_each_record(batch, scratch_,
                          [&](const RecordView& record) { load(record, transaction); });
}

void GroupShard::load(const RecordView& record, ProducerId transaction) {
    if (!record.key) return;
    const auto key = decode_group_key(*record.key);
    // Kafka skips what a later version wrote, too.
    if (!key) return;
    std::optional<GroupRecordValue> value;
    if (record.value) {
        auto decoded = decode_group_value(*key, *record.value);
        if (!decoded) return;
        value = std::move(*decoded);
    }
    if (const auto* offset = std::get_if<OffsetCommitKey>(&*key)) {
        if (mutated(Mutant::commits_unread)) return;
        if (value && !groups_.contains(offset->group) &&
            consumer_groups_.find(offset->group) == nullptr)
            create(offset->group);
        apply_offset(
            *offset,
            value ? std::optional(std::get<OffsetCommitValue>(*std::move(value))) : std::nullopt,
            record.offset, {}, transaction);
    } else if (const auto* group = std::get_if<GroupMetadataKey>(&*key)) {
        groups_.erase(group->group);
        if (!value) return;
        groups_.emplace(group->group,
                        Known{ClassicGroup(group->group, context_.config, context_.env.tracer(),
                                           std::get<GroupMetadataValue>(*value)),
                              next_life_++});
    } else {
        // Its offsets may have come first, as those of a group that nobody knew.
        groups_.erase(ConsumerGroups::group_of(*key));
        const GroupRecord decoded{*key, std::move(value)};
        if (!share_groups_.load(decoded)) consumer_groups_.load(decoded);
    }
}

void GroupShard::begin() {
    Partition& partition = log_.partition();
    context_.env.tracer().emit(trace::CoordinatorStarted{
        .partition = partition.trace_name(),
        .groups = static_cast<std::int32_t>(groups_.size() + share_groups_.all().size()) +
                  consumer_groups_.count(),
        .offsets = offsets_.count()});
    for (auto& [id, known] : groups_) {
        GroupTurn turn = this->turn();
        known.group.resume(turn);
        settle(known, turn);
    }
    consumer_groups_.begin();
    share_groups_.begin();
    arm(consumer_groups_.due());
    expiry_timer_.arm(context_.config.offsets_retention_check_interval);
    finish();
}

void GroupShard::resign() {
    loader_.stop();
    group_timer_.disarm();
    expiry_timer_.disarm();
    if (is_loading()) return;
    for (auto& [id, known] : std::exchange(groups_, {})) {
        GroupTurn turn = this->turn();
        known.group.dissolve(ErrorCode::not_coordinator, turn);
        settle(known, turn);
    }
    log_.fail(ErrorCode::not_coordinator);
    context_.env.tracer().emit(
        trace::CoordinatorStopped{.partition = log_.partition().trace_name()});
}

void GroupShard::check() {
    if (is_loading()) return;
    commit_up_to_watermark();
    consumer_groups_.commit_up_to(log_.partition().high_watermark());
    log_.check();
    finish();
}

void GroupShard::finish() {
    if (log_.take_appended()) context_.settle(log_.partition());
}

void GroupShard::arm(Instant due) {
    // A timer that rings too early costs less than setting it anew for every request.
    if (due < group_timer_.due()) group_timer_.arm_at(due);
}

std::int32_t GroupShard::expire(std::string_view group, std::string_view who) {
    const Instant now = context_.env.clock().now();
    const auto classic = groups_.find(group);
    const std::int32_t count = classic != groups_.end() ? classic->second.group.expire(who, now)
                                                        : consumer_groups_.expire(group, who);
    if (count > 0) arm(now);
    return count + share_groups_.expire(group, who);
}

void GroupShard::on_time() {
    const Instant now = context_.env.clock().now();
    Instant next = Instant::never();
    for (auto& [id, known] : groups_) {
        if (known.group.due() <= now) {
            GroupTurn turn = this->turn();
            known.group.on_time(turn);
            settle(known, turn);
        }
        next = std::min(next, known.group.due());
    }
    if (consumer_groups_.due() <= now) consumer_groups_.on_time();
    arm(std::min(next, consumer_groups_.due()));
    finish();
}

GroupTurn GroupShard::turn() const {
    Clock& clock = context_.env.clock();
    return {.now = clock.now(), .wall = clock.wall()};
}

std::string GroupShard::new_member_id(const JoinGroupRequest& request,
                                      const std::string& client_id) {
    return fmt::format("{}-{}", request.group_instance_id.value_or(client_id),
                       draw_uuid_text(member_ids_));
}

GroupShard::Known& GroupShard::create(const std::string& group) {
    Known known{
        ClassicGroup(group, context_.config, context_.env.tracer(), context_.env.clock().wall()),
        next_life_++};
    return groups_.emplace(group, std::move(known)).first->second;
}

/// Does what an input of the group left to be done. The group may be gone afterwards.
void GroupShard::settle(Known& known, GroupTurn& turn) {
    for (const auto& [ticket, response] : turn.joins) {
        const auto node = joining_.extract(ticket);
        ASSERT(!node.empty(), "a request is answered once");
        node.mapped()(response);
    }
    for (const auto& [ticket, response] : turn.syncs) {
        const auto node = syncing_.extract(ticket);
        ASSERT(!node.empty(), "a request is answered once");
        node.mapped()(response);
    }
    arm(known.group.due());
    if (turn.write) store(known, *std::exchange(turn.write, std::nullopt));
}

void GroupShard::store(Known& known, GroupWrite write) {
    const std::string& id = known.group.id();
    const GroupRecord record{GroupMetadataKey{id}, write.record};
    const auto kept = std::make_shared<const GroupWrite>(std::move(write));
    const auto written =
        log_.append(std::span(&record, 1), [this, id, life = known.life, kept](ErrorCode error) {
            on_written(id, life, *kept, error);
        });
    if (!written) on_written(id, known.life, *kept, written.error());
}

void GroupShard::on_written(const std::string& group, std::uint64_t life, const GroupWrite& write,
                            ErrorCode error) {
    const auto found = groups_.find(group);
    if (found == groups_.end() || found->second.life != life) return;
    GroupTurn turn = this->turn();
    found->second.group.on_written(write, error, turn);
    settle(found->second, turn);
}

}  // namespace brokerscope::core
