#pragma once
// The record that the user follows: what to highlight for it, and its history up to the cursor.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"
#include "sim/screen/playback/playhead.h"

#include <set>

namespace brokerscope::sim::ui {

class FollowedRecord {
public:
    /// Such as `shop/3`; empty: none.
    const std::string& name() const { return name_; }
    void follow(std::string_view name, const Playhead& run);
    /// Call it when the cursor has moved, or is on another recording.
    void move_to(const Playhead& run);
    /// The messages that carry the record, and its replicas in the logs.
    const std::set<std::string, std::less<>>& lit() const { return lit_; }

    Block page(Playhead& run, const Speech& say) const;

private:
    std::string name_;
    std::set<std::string, std::less<>> lit_;
    std::size_t lit_place_ = SIZE_MAX;
    // These depend on the recording, but not on the cursor.
    std::shared_ptr<const Recording> recording_;
    std::vector<trace::MessageId> messages_;
    std::vector<RecordInBatch> batches_;
};

}  // namespace brokerscope::sim::ui
