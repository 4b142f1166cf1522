#pragma once
// What the sandbox calls things, and its short messages.

#include "sim/language/speech.h"
#include "sim/screen/sandbox/controls/view_state.h"
#include "sim/screen/sandbox/model/sandbox.h"

#include <fmt/format.h>

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::sandbox {

class Words {
public:
    Words(const Sandbox& sandbox, std::string_view language)
        : say(language), sandbox_(sandbox), language_(language) {}

    Speech say;

    /// The line below the tools.
    std::string hint(const ViewState& state, std::optional<Tool> tool) const;

    /// `orders/0 and 2`, `12 partitions`.
    std::string partitions(const Topic& topic, std::vector<int> indices) const;
    /// What a node does for `topic`.
    std::string role(std::string_view name, const Topic& topic) const;

private:
    std::string refusal(Refusal refusal) const;
    std::string effect(const Command& command, const Settings& before) const;

    const Sandbox& sandbox_;
    std::string_view language_;
};

/// Its settings, if they are short and read well in a sentence.
std::string name_of(const TestedFix& fix, const Speech& say);

/// `42 s`, `3:05`.
std::string clock_text(core::Instant time);

}  // namespace brokerscope::sim::sandbox
