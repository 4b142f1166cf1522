#pragma once
// The runs that have come of what was opened. An action or a new text makes a branch, and nothing
// is discarded: undo goes to the parent, and redo to the child that was left last.

#include "sim/screen/document/run_document.h"
#include "sim/session/recording.h"

#include <memory>
#include <string>
#include <vector>

namespace brokerscope::sim {

struct Branch {
    std::string name;
    std::shared_ptr<const Recording> recording;
    int parent = -1;          ///< an index; -1 for the first
    core::Instant from = {};  ///< where it leaves its parent
    std::string act = {};     ///< the action's word in a scenario file: `lose`; may be empty
    /// Its text, which the branches of actions share. Null: it cannot be edited.
    std::shared_ptr<const RunDocument> document = {};
};

class Branches {
public:
    using RecordingPtr = std::shared_ptr<const Recording>;

    Branches() = default;
    Branches(RecordingPtr first, std::string name);

    const std::vector<Branch>& all() const { return all_; }
    /// -1 if there are none.
    int index() const { return current_; }

    // Pre, for the rest: there are some. A new branch becomes the current one.
    const Branch& current() const { return all_.at(static_cast<std::size_t>(current_)); }
    /// The same text with one more action. An empty `name` is the next "what-if N".
    void add(RecordingPtr recording, core::Instant from, std::string name = {},
             std::string act = {});
    /// Another text. It replaces the current branch if that has the same name and no branches of
    /// its own, so that typing makes only one.
    void add_rewrite(RecordingPtr recording, RunDocument document, std::string name);
    void set_document(RunDocument document);
    /// The same run, known for longer.
    void extend(RecordingPtr longer);

    /// These three return false if they do nothing.
    bool go_to(int index);
    bool undo();
    bool redo();
    bool can_undo() const { return current_ >= 0 && current().parent >= 0; }
    bool can_redo() const;

private:
    void enter(Branch branch);

    std::vector<Branch> all_;
    std::vector<int> undone_;
    int current_ = -1;
    int unnamed_ = 0;
};

}  // namespace brokerscope::sim
