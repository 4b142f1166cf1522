#pragma once
// What one file's reads ask of the device beyond what they need (Linux, mm/readahead.c).
//
//   start      mark              end        a window; 16 KiB after a small first read
//     |==========#=================|        whoever reads on to the mark has the next one fetched
//     in
//                                  |=====…  the background, twice as long, up to the largest
//
// A read that continues nothing gets what it asked for, and leaves the window alone.

#include "core/base/time.h"
#include "sim/world/disk/speed_change.h"

#include <cstdint>
#include <optional>

namespace brokerscope::sim {

/// Pages [first, end) of a file.
struct PageRange {
    std::int64_t first = 0;
    std::int64_t end = 0;
    friend bool operator==(const PageRange&, const PageRange&) = default;
};

class ReadAhead {
public:
    /// `wanted` has to come from the device. Returns what is fetched for it, from `wanted.first` on
    /// and no less. `pages_max`: of a window; 0: no read-ahead.
    PageRange on_miss(PageRange wanted, std::int64_t pages_max);
    /// `read` was asked for and is in memory. Returns the next window if it is time for it.
    std::optional<PageRange> on_read(PageRange read, std::int64_t pages_max);

    /// The window is in memory at `ready`.
    void set_ready(core::Instant ready);
    /// When the page is there, if it was fetched by the window or the one before.
    core::Instant ready(std::int64_t page) const { return page < start_ ? before_ : ready_; }
    void change_speed(const SpeedChange& change) {
        change.move(ready_);
        change.move(before_);
    }

private:
    void move_on(std::int64_t pages_max);

    std::int64_t start_ = 0;
    std::int64_t size_ = 0;  ///< 0: there is no window
    std::int64_t mark_ = 0;
    std::int64_t expected_ = 0;  ///< a read from here, or from the page before, reads on
    core::Instant ready_{INT64_MIN};
    core::Instant before_{INT64_MIN};  ///< the window before this one
};

}  // namespace brokerscope::sim
