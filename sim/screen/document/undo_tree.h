#pragma once
// The states that a user's work has been in, for a document and for the sandbox. Nothing is
// discarded: a change makes a child of the current state, undo goes to the parent, and redo to the
// child that was left last.

#include "core/base/assert.h"

#include <utility>
#include <vector>

namespace brokerscope::sim {

/// A `State` has an `int parent`: an index, or -1 for none.
template <class State>
class UndoTree {
public:
    const std::vector<State>& all() const { return all_; }
    /// -1 if there are none.
    int index() const { return current_; }
    /// Pre: there are some.
    const State& current() const { return all_.at(static_cast<std::size_t>(current_)); }
    State& current() { return all_.at(static_cast<std::size_t>(current_)); }

    /// It becomes the current one.
    void add(State state) {
        state.parent = std::exchange(current_, static_cast<int>(all_.size()));
        undone_.clear();
        all_.push_back(std::move(state));
    }
    /// Gives the current one a parent, for work whose earlier states were not stored.
    void add_before(State state) {
        ASSERT(!can_undo(), "a state has one parent");
        state.parent = std::exchange(current().parent, static_cast<int>(all_.size()));
        all_.push_back(std::move(state));
    }

    /// These three return false if they do nothing.
    bool go_to(int index) {
        if (index < 0 || index >= std::ssize(all_) || index == current_) return false;
        current_ = index;
        return true;
    }
    bool undo() {
        if (!can_undo()) return false;
        undone_.push_back(current_);
        return go_to(current().parent);
    }
    bool redo() {
        if (!can_redo()) return false;
        current_ = undone_.back();
        undone_.pop_back();
        return true;
    }
    bool can_undo() const { return current_ >= 0 && current().parent >= 0; }
    bool can_redo() const {
        return !undone_.empty() &&
               all_[static_cast<std::size_t>(undone_.back())].parent == current_;
    }

private:
    std::vector<State> all_;
    std::vector<int> undone_;
    int current_ = -1;
};

}  // namespace brokerscope::sim
