#include "sim/search/sweep/seeds.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstdlib>

namespace brokerscope::sim {

namespace {

std::optional<std::uint64_t> parse_number(std::string_view text) {
    std::uint64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    // The largest one would make ranges that cannot be counted.
    if (error != std::errc{} || end != text.data() + text.size() || value > INT64_MAX)
        return std::nullopt;
    return value;
}

std::optional<std::uint64_t> variable(const char* name) {
    const char* text = std::getenv(name);
    return text == nullptr ? std::nullopt : parse_number(text);
}

}  // namespace

std::optional<SeedRange> parse_seeds(std::string_view text) {
    const std::size_t dots = text.find("..");
    const auto first = parse_number(text.substr(0, dots));
    const auto last = dots == std::string_view::npos ? first : parse_number(text.substr(dots + 2));
    if (!first || !last || *last < *first) return std::nullopt;
    return SeedRange{*first, *last};
}

std::optional<Shard> parse_shard(std::string_view text) {
    const std::size_t slash = text.find('/');
    if (slash == std::string_view::npos) return std::nullopt;
    const auto number = parse_number(text.substr(0, slash));
    const auto of = parse_number(text.substr(slash + 1));
    if (!number || !of || *number < 1 || *number > *of) return std::nullopt;
    return Shard{*number, *of};
}

bool is_interactive_slurm_shell() { return std::getenv("SLURM_PTY_PORT") != nullptr; }

std::optional<Shard> shard_from_environment() {
    // The script of a Slurm job has a rank too, though it is one process: only srun tells a step.
    const bool is_batch_script =
        std::getenv("SLURM_JOB_ID") != nullptr && std::getenv("SLURM_STEP_ID") == nullptr;
    struct Names {
        const char* rank;
        const char* size;
    };
    for (const Names& names :
         {Names{"OMPI_COMM_WORLD_RANK", "OMPI_COMM_WORLD_SIZE"}, Names{"PMI_RANK", "PMI_SIZE"},
          Names{"SLURM_PROCID", "SLURM_STEP_NUM_TASKS"}, Names{"SLURM_PROCID", "SLURM_NTASKS"}}) {
        const auto rank = variable(names.rank);
        const auto size = variable(names.size);
        const bool is_slurm = std::string_view(names.rank).starts_with("SLURM");
        if (rank && size && *rank < *size &&
            !(is_slurm && (is_batch_script || is_interactive_slurm_shell())))
            return Shard{*rank + 1, *size};
    }
    return std::nullopt;
}

SeedRange part_of(SeedRange seeds, Shard shard) {
    const std::uint64_t share = seeds.count() / shard.of;
    const std::uint64_t larger = seeds.count() % shard.of;  // so many parts have one more
    const std::uint64_t before = shard.number - 1;
    const std::uint64_t first = seeds.first + before * share + std::min(before, larger);
    const std::uint64_t count = share + (before < larger ? 1 : 0);
    return count == 0 ? SeedRange{} : SeedRange{first, first + count - 1};
}

std::uint64_t shard_of(std::uint64_t seed, SeedRange seeds, std::uint64_t shards) {
    const std::uint64_t share = seeds.count() / shards;
    const std::uint64_t larger = seeds.count() % shards;
    const std::uint64_t in_larger = larger * (share + 1);
    const std::uint64_t index = seed - seeds.first;
    if (index < in_larger || share == 0) return index / (share + 1) + 1;
    return larger + (index - in_larger) / share + 1;
}

void SeedSet::add(SeedRange range) {
    if (range.count() == 0) return;
    const auto begin = std::ranges::find_if(
        ranges_, [&](const SeedRange& other) { return other.last + 1 >= range.first; });
    auto end = begin;
    for (; end != ranges_.end() && end->first <= range.last + 1; ++end) {
        range.first = std::min(range.first, end->first);
        range.last = std::max(range.last, end->last);
    }
    ranges_.insert(ranges_.erase(begin, end), range);
}

std::optional<std::uint64_t> SeedSet::overlap(const SeedSet& other) const {
    for (const SeedRange& one : ranges_)
        for (const SeedRange& two : other.ranges_)
            if (one.first <= two.last && two.first <= one.last)
                return std::max(one.first, two.first);
    return std::nullopt;
}

std::vector<SeedRange> SeedSet::missing(SeedRange range) const {
    std::vector<SeedRange> missing;
    std::uint64_t next = range.first;
    for (const SeedRange& have : ranges_) {
        if (have.last < next) continue;
        if (have.first > range.last) break;
        if (have.first > next) missing.push_back({next, have.first - 1});
        next = have.last + 1;
    }
    if (next <= range.last) missing.push_back({next, range.last});
    return missing;
}

std::uint64_t SeedSet::count() const {
    std::uint64_t count = 0;
    for (const SeedRange& range : ranges_) count += range.count();
    return count;
}

std::string SeedSet::text() const {
    std::string text;
    for (const SeedRange& range : ranges_) {
        if (!text.empty()) text += ", ";
        text += range.first == range.last ? fmt::format("{}", range.first)
                                          : fmt::format("{}..{}", range.first, range.last);
    }
    return text;
}

std::optional<SeedSet> SeedSet::parse(std::string_view text) {
    SeedSet set;
    while (!text.empty()) {
        const std::size_t comma = text.find(", ");
        const auto range = parse_seeds(text.substr(0, comma));
        if (!range) return std::nullopt;
        set.add(*range);
        text = comma == std::string_view::npos ? std::string_view{} : text.substr(comma + 2);
    }
    return set;
}

}  // namespace brokerscope::sim
