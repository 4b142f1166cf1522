#pragma once
// The runs that have come of what was opened. An action or a new text makes a branch.

#include "sim/screen/document/run_document.h"
#include "sim/screen/document/undo_tree.h"
#include "sim/session/recording.h"

#include <memory>
#include <string>

namespace brokerscope::sim {

struct Branch {
    std::string name;
    std::shared_ptr<const Recording> recording = {};
    int parent = -1;          ///< an index; -1 for the first
    core::Instant from = {};  ///< where it leaves its parent
    std::string act = {};     ///< the action's word in a scenario file: `lose`; may be empty
    /// Its text, which the branches of actions share. Null: it cannot be edited.
    std::shared_ptr<const RunDocument> document = {};
};

class Branches : public UndoTree<Branch> {
public:
    using RecordingPtr = std::shared_ptr<const Recording>;

    Branches() = default;
    Branches(RecordingPtr first, std::string name);

    // Pre: there are some. A new branch becomes the current one.
    /// The same text with one more action. An empty `name` is the next "what-if N".
    void add(RecordingPtr recording, core::Instant from, std::string name = {},
             std::string act = {});
    /// Another text. It replaces the current branch if that has the same name and no branches of
    /// its own, so that typing makes only one.
    void add_rewrite(RecordingPtr recording, RunDocument document, std::string name);
    void set_document(RunDocument document);
    /// The same run, known for longer.
    void extend(RecordingPtr longer);

private:
    int unnamed_ = 0;
};

}  // namespace brokerscope::sim
