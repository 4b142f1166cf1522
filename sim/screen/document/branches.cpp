#include "sim/screen/document/branches.h"

#include "core/base/assert.h"

#include <fmt/format.h>

namespace brokerscope::sim {

Branches::Branches(RecordingPtr first, std::string name) {
    enter({std::move(name), std::move(first)});
}

void Branches::enter(Branch branch) {
    ASSERT(branch.recording != nullptr && branch.parent < std::ssize(all_));
    current_ = static_cast<int>(all_.size());
    undone_.clear();
    all_.push_back(std::move(branch));
}

void Branches::add(RecordingPtr recording, core::Instant from, std::string name, std::string act) {
    enter({name.empty() ? fmt::format("what-if {}", ++unnamed_) : std::move(name),
           std::move(recording), current_, from, std::move(act), current().document});
}

void Branches::add_rewrite(RecordingPtr recording, RunDocument document, std::string name) {
    int parent = current_;
    if (current_ + 1 == std::ssize(all_) && can_undo() && current().name == name &&
        current().act.empty()) {
        parent = current().parent;
        all_.pop_back();
    }
    enter({.name = std::move(name),
           .recording = std::move(recording),
           .parent = parent,
           .document = std::make_shared<const RunDocument>(std::move(document))});
}

void Branches::set_document(RunDocument document) {
    all_.at(static_cast<std::size_t>(current_)).document =
        std::make_shared<const RunDocument>(std::move(document));
}

void Branches::extend(RecordingPtr longer) {
    ASSERT(all_.size() == 1, "a run that still goes on has no branches");
    all_.front().recording = std::move(longer);
}

bool Branches::go_to(int index) {
    if (index < 0 || index >= std::ssize(all_) || index == current_) return false;
    current_ = index;
    return true;
}

bool Branches::can_redo() const {
    return !undone_.empty() && all_[static_cast<std::size_t>(undone_.back())].parent == current_;
}

bool Branches::undo() {
    if (!can_undo()) return false;
    undone_.push_back(current_);
    return go_to(current().parent);
}

bool Branches::redo() {
    if (!can_redo()) return false;
    current_ = undone_.back();
    undone_.pop_back();
    return true;
}

}  // namespace brokerscope::sim
