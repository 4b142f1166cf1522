#pragma once
// The Inspector: the selected entity with its facts at the cursor, and the earlier selections.

#include "sim/language/speech.h"
#include "sim/screen/page/page.h"
#include "sim/screen/playback/playhead.h"

namespace brokerscope::sim::ui {

class Inspector {
public:
    /// An entity's ID; empty: none.
    const std::string& selected() const { return selected_; }
    void select(const std::string& entity);
    /// To the previous or the next selection, if there is one.
    void go_back();
    void go_forward();

    Block page(Playhead& run, const Speech& say) const;

private:
    std::string selected_;
    std::vector<std::string> visited_;
    std::size_t behind_ = 0;  // how many of them lead up to the present one, including it
};

/// The name of the record that a `record:` entity is at the cursor; empty for other entities.
std::string record_of(const Playhead& run, std::string_view entity);

}  // namespace brokerscope::sim::ui
