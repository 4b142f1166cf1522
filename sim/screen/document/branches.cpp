#include "sim/screen/document/branches.h"

#include "core/base/assert.h"

#include <fmt/format.h>

namespace brokerscope::sim {

Branches::Branches(RecordingPtr first, std::string name) {
    ASSERT(first != nullptr);
    UndoTree::add({std::move(name), std::move(first)});
}

void Branches::add(RecordingPtr recording, core::Instant from, std::string name, std::string act) {
    ASSERT(recording != nullptr);
    UndoTree::add({.name = name.empty() ? fmt::format("what-if {}", ++unnamed_) : std::move(name),
                   .recording = std::move(recording),
                   .from = from,
                   .act = std::move(act),
                   .document = current().document});
}

void Branches::add_rewrite(RecordingPtr recording, RunDocument document, std::string name) {
    ASSERT(recording != nullptr);
    const bool replaces = index() + 1 == std::ssize(all()) && can_undo() &&
                          current().name == name && current().act.empty();
    if (!replaces) UndoTree::add({.name = std::move(name)});
    current().recording = std::move(recording);
    set_document(std::move(document));
}

void Branches::set_document(RunDocument document) {
    current().document = std::make_shared<const RunDocument>(std::move(document));
}

void Branches::extend(RecordingPtr longer) {
    ASSERT(all().size() == 1, "a run that still goes on has no branches");
    current().recording = std::move(longer);
}

}  // namespace brokerscope::sim
