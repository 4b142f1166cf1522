#pragma once
// Looks at a broker's disk at any moment of a recorded run.
//
// A trace holds no disk: the scenario runs a second time, up to the moment asked for, and waits
// there for the next. To go on is quick, to go back begins a new run. The run is only looked at, so
// it stays the one that was recorded.

#include "sim/judge/view/disk_view.h"
#include "sim/session/recording.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim {

/// A partition's log on one broker, and what is looked for in it.
struct DiskPlace {
    std::string node;
    core::TopicPartition partition;
    std::optional<Sought> sought = {};
    friend bool operator==(const DiskPlace&, const DiskPlace&) = default;
};

/// `4711`, an offset; `3.2s`, a time of the story.
std::optional<Sought> parse_sought(std::string_view text, core::WallTime time_zero);

class DiskLook {
public:
    explicit DiskLook(std::shared_ptr<const Recording> recording);
    ~DiskLook();
    DiskLook(const DiskLook&) = delete;
    DiskLook& operator=(const DiskLook&) = delete;

    /// What the disk is like behind the event `behind`, at `time`. `go_on` is asked now and then;
    /// nothing if it said no. Pre: `time` is not before the event, nor behind the next one.
    std::optional<DiskView> at(const DiskPlace& place, trace::EventId behind, core::Instant time,
                               const std::function<bool()>& go_on = {});

private:
    class SecondRun;  // the world's headers are not for who only asks
    std::unique_ptr<SecondRun> run_;
};

}  // namespace brokerscope::sim
