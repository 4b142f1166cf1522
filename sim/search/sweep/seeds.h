#pragma once
// Which seeds: a range as a person writes it, one machine's share of it, and those that are done.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// Both ends included.
struct SeedRange {
    std::uint64_t first = 1;
    std::uint64_t last = 0;
    std::uint64_t count() const { return last < first ? 0 : last - first + 1; }
    friend bool operator==(const SeedRange&, const SeedRange&) = default;
};

/// `1..1000`, or one seed.
std::optional<SeedRange> parse_seeds(std::string_view text);

/// The `number`-th of `of` equal parts, from 1.
struct Shard {
    std::uint64_t number = 1;
    std::uint64_t of = 1;
    friend bool operator==(const Shard&, const Shard&) = default;
};
/// `2/5`.
std::optional<Shard> parse_shard(std::string_view text);
/// What the launcher of several processes tells each: OpenMPI's mpirun, MPICH's, Slurm's srun.
std::optional<Shard> shard_from_environment();
/// Whether this process runs under `srun --pty`. Only task 0 of such a step has a shell, so the
/// other tasks' shards would never run.
bool is_interactive_slurm_shell();
/// That part of `seeds`; parts differ by at most one seed, and together they are all.
SeedRange part_of(SeedRange seeds, Shard shard);

/// The number of the shard that runs `seed` when `seeds` is split into `shards` parts.
/// Pre: `seed` is in `seeds`.
std::uint64_t shard_of(std::uint64_t seed, SeedRange seeds, std::uint64_t shards);

/// Seeds as ranges, in order, none touching another.
class SeedSet {
public:
    void add(SeedRange range);
    void add(std::uint64_t seed) { add({seed, seed}); }
    /// The first that both have.
    std::optional<std::uint64_t> overlap(const SeedSet& other) const;
    /// What is in `range` and not here.
    std::vector<SeedRange> missing(SeedRange range) const;
    std::uint64_t count() const;
    const std::vector<SeedRange>& ranges() const { return ranges_; }
    /// `1..100, 105`; empty: nothing.
    std::string text() const;
    static std::optional<SeedSet> parse(std::string_view text);
    friend bool operator==(const SeedSet&, const SeedSet&) = default;

private:
    std::vector<SeedRange> ranges_;
};

}  // namespace brokerscope::sim
