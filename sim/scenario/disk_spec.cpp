#include "sim/scenario/disk_spec.h"

#include "sim/scenario/read/readers.h"
#include "sim/scenario/write/writer_parts.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

using Part = Disk::Part;

constexpr std::array<std::string_view, 5> profile_words = {"hdd", "ssd", "nvme", "memory", "none"};

struct PartKey {
    std::string_view name;
    Part part;
};
/// In the format's order.
constexpr std::array<PartKey, 10> parts = {{{"latency", Part::latency},
                                            {"seek", Part::seek},
                                            {"rotation", Part::rotation},
                                            {"throughput", Part::throughput},
                                            {"pieces", Part::piece},
                                            {"page.cache", Part::page_cache},
                                            {"read.ahead", Part::read_ahead},
                                            {"writeback", Part::writeback},
                                            {"dirty.background", Part::dirty_background},
                                            {"dirty.limit", Part::dirty_limit}}};

/// The page cache gives memory back in pieces of this size.
constexpr std::int64_t page_cache_least = std::int64_t{64} * 1024;
/// Enough for the metadata that a broker writes when it starts.
constexpr std::int64_t disk_size_least = std::int64_t{64} * 1024;
/// What a file system gives out.
constexpr std::int64_t page_bytes = 4096;
constexpr core::Duration longest = core::seconds(86'400);

Disk::Profile read_profile(std::string_view word) {
    const auto known = std::ranges::find(profile_words, word);
    return known == profile_words.end() ? Disk::Profile::ssd
                                        : static_cast<Disk::Profile>(known - profile_words.begin());
}

std::int64_t read_part(const ShapedValue& view) {
    switch (view.shape().scalar) {
        case Form::duration: return view.duration().ns;
        case Form::bandwidth: return view.bandwidth();
        case Form::size: return parse_size(view.text()).value_or(0);
        case Form::share: return parse_share(view.text()).value_or(0);
        default: UNREACHABLE("a part of a disk that is no quantity");
    }
}

std::string write_part(Part part, std::int64_t value) {
    if (value == 0) return "off";
    switch (part) {
        case Part::latency:
        case Part::seek:
        case Part::rotation:
        case Part::writeback: return to_string(core::Duration{value});
        case Part::throughput: return size_to_string(value) + "/s";
        case Part::piece:
        case Part::page_cache:
        case Part::read_ahead: return size_to_string(value);
        case Part::dirty_background:
        case Part::dirty_limit: return fmt::format("{}%", value);
    }
    UNREACHABLE("a part that is none");
}

/// What is wrong with the parts together, and where.
void check(const ShapedValue& view, const Disk& disk, Diagnostics& diagnostics) {
    const auto written = [&](Part part) {
        const auto found = disk.changed.find(part);
        return found == disk.changed.end() ? 0 : found->second;
    };
    const std::int64_t piece = written(Part::piece);
    if (piece % page_bytes != 0)
        diagnostics.add(view["pieces"].place(),
                        fmt::format("pieces: must be a multiple of {}, or off",  //
                                    size_to_string(page_bytes)));
    const std::int64_t cache = written(Part::page_cache);
    const std::int64_t ahead = written(Part::read_ahead);
    if (cache > 0 && cache < page_cache_least)
        diagnostics.add(view["page.cache"].place(),
                        fmt::format("page.cache: must be at least {}, or off",  //
                                    size_to_string(page_cache_least)));
    else if (disk.changed.contains(Part::page_cache) && ahead > cache)
        diagnostics.add(view["read.ahead"].place(),
                        fmt::format("read.ahead: {} does not fit in a page cache of {}; decrease "
                                    "read.ahead or increase page.cache",
                                    size_to_string(ahead), size_to_string(cache)));
    const std::int64_t limit = written(Part::dirty_limit);
    if (limit > 0 && written(Part::dirty_background) >= limit)
        diagnostics.add(view["dirty.background"].place(),
                        fmt::format("dirty.background: {}% must be less than dirty.limit ({}%)",
                                    written(Part::dirty_background), limit));
}

}  // namespace

Disk read_disk(const ShapedValue& view, Diagnostics& diagnostics) {
    if (view.is_scalar()) return {.profile = read_profile(view.text())};
    const ShapedValue profile = view["profile"];
    Disk disk{.profile =
                  read_profile(profile.is_scalar() ? profile.text() : profile["like"].text())};
    if (view["file.system"].text() == "posix") disk.file_system = Disk::FileSystem::posix;
    if (const auto size = parse_size(view["size"].text())) {
        disk.size = *size;
        if (disk.size < disk_size_least)
            diagnostics.add(view["size"].place(),
                            fmt::format("size: a disk needs at least {}; omit it for no limit",
                                        size_to_string(disk_size_least)));
    }
    if (profile.is_scalar()) return disk;
    for (const auto& [name, part] : parts) {
        const ShapedValue value = profile[name];
        if (!value.in_file()) continue;
        disk.changed[part] = read_part(value);
        if (value.shape().scalar == Form::duration && value.duration() > longest)
            diagnostics.add(value.place(),
                            fmt::format("{}: must be at most {}, found {}", name,
                                        to_string(longest), to_string(value.duration())));
    }
    check(profile, disk, diagnostics);
    return disk;
}

std::string write_disk_profile(const Disk& disk) {
    const std::string_view like = profile_words[static_cast<std::size_t>(disk.profile)];
    if (disk.changed.empty()) return std::string(like);
    FlowMap map;
    map.add("like", like);
    for (const auto& [name, part] : parts)
        if (const auto changed = disk.changed.find(part); changed != disk.changed.end())
            map.add(name, yaml_scalar(write_part(part, changed->second)));
    return map.text();
}

}  // namespace brokerscope::sim::scenario
