#pragma once
// The fixes and changes of Kafka that are modeled, and which of them a run has. A scenario selects
// them with `version` and takes some out with `without`. The default is Kafka 4.1.
//
// The core asks `fixes.has(Fix::…)` wherever the behavior differs.

#include "core/base/releases.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope::core {

/// In the order of `fix_table`.
enum class Fix : std::uint8_t {
    kafka_3968,
    kafka_5211,
    kafka_12257,
    kafka_14196,
    kafka_15583,
    kafka_19012,
    kip_211,
    kip_320,
    kip_794,
    kip_841,
    kip_903,
    kip_966,
    kafka_8350,
    kafka_19233,
    kafka_19431,
    kip_1251,
    kip_1263,
    kafka_20434,
    kafka_20442,
    kafka_6119,
    kip_447,
    kip_890,
    kip_1228,
    kafka_19999,
    librdkafka_3575,
    kip_101,
    kip_279,
    kafka_7128,
    kafka_7395,
    kip_207,
    kafka_14704,
};

struct FixRow {
    enum class Of : std::uint8_t { broker, client };

    std::string_view name;
    Of of;
    std::string_view what;  ///< the behavior with the fix
    Release since;
    /// The first release with the fix on each older line that got it.
    std::array<Release, 3> backports = {};
    /// Releases before this one never had the problem.
    Release needed_since = {};

    constexpr bool is_in(Release release) const {
        return release >= since || release < needed_since ||
               std::ranges::any_of(
                   backports,
                   [&](Release first) { return release.is_on_line_of(first) && release >= first; });
    }
};

// The releases are from Kafka's Git history, and since 3.9 from its published jars.
// clang-format off
inline constexpr auto fix_table = std::to_array<FixRow>({
    {"KAFKA-3968", FixRow::Of::broker, "flushing a log also fsyncs its directory", {3, 0}},
    {"KAFKA-5211", FixRow::Of::client, "consumers stop at a corrupt batch instead of skipping it",
     {0, 11}},
    {"KAFKA-12257", FixRow::Of::client, "clients accept the leader epochs of a recreated topic",
     {3, 0}, {{{2, 8, 1}}}, {2, 2}},
    {"KAFKA-14196", FixRow::Of::client,
     "a consumer stops fetching from revoked partitions while it commits their offsets",
     {3, 2, 3}, {}, {3, 2}},
    {"KAFKA-15583", FixRow::Of::broker,
     "min.insync.replicas is capped at the replication factor; with a smaller ISR, the high "
     "watermark does not advance", {3, 7}},
    {"KAFKA-19012", FixRow::Of::client,
     "producers reuse a request's buffer only after the response arrives",
     {4, 1, 2}, {{{3, 9, 2}, {4, 0, 2}}}, {2, 8}},
    {"KIP-211", FixRow::Of::broker, "committed offsets do not expire while the group has members",
     {2, 1}},
    {"KIP-320", FixRow::Of::client, "consumers detect log truncation", {2, 3}},
    {"KIP-794", FixRow::Of::client,
     "the sticky partitioner switches partitions by bytes and sends less to slow brokers", {3, 3}},
    {"KIP-841", FixRow::Of::broker, "a fenced replica cannot join the ISR", {3, 3}},
    {"KIP-903", FixRow::Of::broker, "a replica with a stale broker epoch cannot join the ISR",
     {3, 5}},
    {"KIP-966", FixRow::Of::broker,
     "eligible leader replicas (ELR) can become leader when the ISR is empty", {4, 1}},
    {"KAFKA-8350", FixRow::Of::client, "a split batch that is still too large is halved", {4, 2}},
    {"KAFKA-19233", FixRow::Of::broker, "a known KIP-848 member can rejoin with epoch 0", {4, 2}},
    {"KAFKA-19431", FixRow::Of::broker,
     "a KIP-848 member is assigned only topics that it still subscribes to", {4, 2}},
    {"KIP-1251", FixRow::Of::broker,
     "a KIP-848 member can commit with an older epoch if it has had the partition since then",
     {4, 3}},
    {"KIP-1263", FixRow::Of::broker,
     "a KIP-848 group gets a new assignment at most once per "
     "group.consumer.assignment.interval.ms, and starts at epoch 1", {4, 3}},
    {"KAFKA-20434", FixRow::Of::broker,
     "a KIP-848 group gets a new assignment when its members prefer another assignor", {4, 3, 2}},
    {"KAFKA-20442", FixRow::Of::broker,
     "the assignment epoch of an empty KIP-848 group equals its group epoch", {4, 3, 2}},
    {"KAFKA-6119", FixRow::Of::broker,
     "the coordinator bumps the producer epoch when it aborts a transaction that timed out",
     {1, 0}},
    {"KIP-447", FixRow::Of::client,
     "offsets in a transaction carry the consumer's generation, and a new owner waits for them",
     {2, 5}},
    {"KIP-890", FixRow::Of::broker,
     "a leader verifies with the coordinator that a transaction is open before its first append",
     {3, 6}},
    {"KIP-1228", FixRow::Of::broker,
     "with transaction version 2, a marker needs a higher epoch than the records that it decides",
     {4, 2}},
    {"KAFKA-19999", FixRow::Of::broker,
     "a leader accepts the retry of a marker that it has already appended", {4, 2}, {}, {4, 2}},
    {"librdkafka-3575", FixRow::Of::client,
     "a sequence error makes the application abort, instead of bumping the epoch inside its "
     "transaction", {0, 11}},
    {"KIP-101", FixRow::Of::broker,
     "a follower truncates by leader epoch, not to its high watermark", {0, 11}},
    {"KIP-279", FixRow::Of::broker,
     "a follower also truncates the records of epochs that its leader does not have", {2, 0}},
    {"KAFKA-7128", FixRow::Of::broker,
     "a follower joins the ISR only after it reaches the start of the leader's epoch", {2, 0, 1}},
    {"KAFKA-7395", FixRow::Of::broker,
     "a leader rejects a follower's Fetch that has an old leader epoch", {2, 1}},
    {"KIP-207", FixRow::Of::broker,
     "a new leader reports no latest offset until its high watermark has caught up", {2, 2}},
    {"KAFKA-14704", FixRow::Of::broker,
     "a follower truncates before it takes its leader's high watermark",
     {3, 5}, {{{3, 3, 3}, {3, 4, 1}}}, {2, 7}},
});
// clang-format on
inline constexpr std::size_t fix_count = fix_table.size();
static_assert(fix_count <= 64, "Fixes has one bit for each");

constexpr const FixRow& row_of(Fix fix) { return fix_table[static_cast<std::size_t>(fix)]; }
constexpr std::string_view to_string(Fix fix) { return row_of(fix).name; }

constexpr std::optional<Fix> fix_from(std::string_view name) {
    for (std::size_t i = 0; i < fix_count; ++i)
        if (fix_table[i].name == name) return static_cast<Fix>(i);
    return std::nullopt;
}

namespace detail {
constexpr std::uint64_t fixes_missing_in(Release release) {
    std::uint64_t bits = 0;
    for (std::size_t i = 0; i < fix_count; ++i)
        if (!fix_table[i].is_in(release)) bits |= std::uint64_t{1} << i;
    return bits;
}
inline constexpr std::uint64_t fixes_after_default = fixes_missing_in(default_release);
}  // namespace detail

/// The fixes that are in force: those of a release, except those that were taken out.
class Fixes {
public:
    constexpr bool has(Fix fix) const { return ((taken_out_ | missing_) & bit(fix)) == 0; }
    constexpr bool is_taken_out(Fix fix) const { return (taken_out_ & bit(fix)) != 0; }
    /// Whether a fix of the default release is not in force.
    constexpr bool is_behind() const {
        return ((taken_out_ | missing_) & ~detail::fixes_after_default) != 0;
    }
    constexpr Release release() const { return release_; }

    constexpr Fixes without(Fix fix) const {
        Fixes other = *this;
        other.taken_out_ |= bit(fix);
        return other;
    }
    /// What was taken out stays out.
    constexpr Fixes in(Release release) const {
        Fixes other = *this;
        other.release_ = release;
        other.missing_ = detail::fixes_missing_in(release);
        return other;
    }
    friend constexpr bool operator==(Fixes, Fixes) = default;

private:
    static constexpr std::uint64_t bit(Fix fix) {
        return std::uint64_t{1} << static_cast<std::uint64_t>(fix);
    }
    std::uint64_t taken_out_ = 0;
    std::uint64_t missing_ = detail::fixes_after_default;
    Release release_ = default_release;
};

}  // namespace brokerscope::core
