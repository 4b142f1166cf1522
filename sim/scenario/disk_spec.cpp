#include "sim/scenario/disk_spec.h"

#include "sim/scenario/read/readers.h"

#include <fmt/format.h>

namespace brokerscope::sim::scenario {
namespace {

using Part = Disk::Part;

/// The page cache gives memory back in pieces of this size.
constexpr std::int64_t page_cache_least = std::int64_t{64} * 1024;
/// Enough for the metadata that a broker writes when it starts.
constexpr std::int64_t disk_size_least = std::int64_t{64} * 1024;
/// What a file system gives out.
constexpr std::int64_t page_bytes = 4096;
constexpr core::Duration longest = core::seconds(86'400);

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
    Disk disk;
    read_keys(view, disk, {diagnostics});
    if (parse_size(view["size"].text()) && disk.size < disk_size_least)
        diagnostics.add(view["size"].place(),
                        fmt::format("size: a disk needs at least {}; omit it for no limit",
                                    size_to_string(disk_size_least)));
    const ShapedValue profile = view["profile"];
    for (const Key& key : profile.shape().keys)
        if (const ShapedValue value = profile[key];
            key.shape->scalar == Form::duration && value.duration() > longest)
            diagnostics.add(value.place(),
                            fmt::format("{}: must be at most {}, found {}", key.name,
                                        to_string(longest), to_string(value.duration())));
    check(profile, disk, diagnostics);
    return disk;
}

}  // namespace brokerscope::sim::scenario
