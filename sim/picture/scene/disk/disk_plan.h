#pragma once
// Where things stand in the picture of a disk, and which of many segments and batches have a place
// of their own.

#include "sim/judge/view/disk_view.h"
#include "sim/picture/scene/drawing/draw_list.h"
#include "sim/picture/scene/moment.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace brokerscope::sim::scene {

/// Segments [first, end) in one box.
struct SegmentBox {
    std::size_t first = 0;
    std::size_t end = 0;
    Rect rect;
};

/// A batch: a column through memory and disk.
struct DiskCell {
    const StoredBatch* batch = nullptr;
    Rect rect;
};

struct DiskPlan {
    /// `view` may be null, and outlives the plan.
    DiskPlan(const Look& look, const DiskView* view);

    double scale = 1, text = 16, small = 13;
    Rect tabs, labels;
    Rect arm;                    ///< the device's way over the files
    Rect files;                  ///< the segments
    Rect others;                 ///< all other files of the disk
    Rect index, memory, device;  ///< of the close-up
    Rect steps;                  ///< of a look-up; height 0: there is none
    Rect charts;                 ///< what is left below
    Rect earlier;                ///< batches of the segment before the first cell; width 0: none
    bool goes_on = false;        ///< there are batches behind the last cell
    std::vector<SegmentBox> segments;
    std::vector<DiskCell> cells;

private:
    void place_segments(const DiskView& view);
    void place_batches(const DiskView& view);
};

/// `510 B`, `12.3 MB`.
std::string bytes_text(std::int64_t bytes);
/// `3`, `3–7`.
std::string offsets_text(const StoredBatch& batch);
/// The name of a segment's files without the zeros in front: `…4711.log`.
std::string segment_text(core::Offset base);

}  // namespace brokerscope::sim::scene
