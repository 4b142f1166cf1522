#pragma once
// What is wrong with a broker's disks at the cursor, and its sign: a drum that is brim-full, has a
// cross in it where it has failed, two bars where it hangs, a zigzag where it is slow.

#include "sim/language/catalog.h"
#include "sim/picture/scene/drawing/sketch.h"
#include "sim/picture/scene/lasting_faults.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scene {

/// The first that holds is told: why a disk failed says more than that it did.
enum class DiskTrouble : std::uint8_t { full, hangs, failed, slow };
/// For a legend: `disk is full`.
Translatable words_of(DiskTrouble trouble);

struct DiskSign {
    DiskTrouble trouble = DiskTrouble::full;
    std::vector<std::string> log_dirs;  ///< that lie on such disks; empty: all
    std::int64_t factor = 1;            ///< so many times as long takes a slow one
    bool given_up = false;              ///< the broker uses them no more until it starts again
    core::Instant since;

    std::string id(std::string_view broker) const;         ///< `mark:disk:full@broker-1`
    std::string title(std::string_view language) const;    ///< `disk full`, `/data/2 full`
    std::string meaning(std::string_view language) const;  ///< what it does to the broker
};

/// A disk is full, slow or hangs until the fault ends; one that has failed counts as such until its
/// broker starts again.
class DiskSigns {
public:
    explicit DiskSigns(const FaultMoment& moment);

    /// Each trouble once.
    const std::vector<DiskSign>& of(std::string_view broker) const;
    bool has(DiskTrouble trouble) const;

private:
    std::map<std::string, std::vector<DiskSign>, std::less<>> signs_;  // by broker
};

/// `line`: width of an ordinary line in this picture.
void draw_disk(Sketch& sketch, DiskTrouble trouble, Rect rect, const Theme& theme, double line);
/// The width of a drum that is so high.
constexpr double disk_width(double height) { return height * 0.85; }

/// At a record of whose batch the disk has another bit than was written.
void draw_crack(Sketch& sketch, const Rect& cell, const Theme& theme, double line);

}  // namespace brokerscope::sim::scene
