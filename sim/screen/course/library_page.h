#pragma once
// The library: its scenarios as cards by group, found by words and by what they teach.

#include "sim/language/speech.h"
#include "sim/lessons/model/glossary.h"
#include "sim/scenario/scenario.h"
#include "sim/screen/page/page.h"

#include <functional>
#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim::ui {

struct LibraryCard {
    std::string id;
    scenario::Text title;
    scenario::Text summary;
    std::string group;
    std::vector<std::string> teaches;
    std::vector<scenario::VariantInfo> variants;
    std::string confirmed_on;  ///< the version of Kafka that had the same outcome, if any

    /// Whether it has each word of `filter` in any language, and teaches `term` unless that is
    /// empty.
    bool fits(std::string_view filter, std::string_view term) const;
};

/// Reads every scenario of the library, which takes a moment. Safe on any thread.
std::vector<LibraryCard> read_library_cards(const std::function<bool()>& go_on = {});

class LibraryPage {
public:
    /// Until then, the page says that it is reading them.
    void set_cards(std::vector<LibraryCard> cards);
    bool has_cards() const { return !cards_.empty(); }

    /// `recent` has the titles of the documents that the user can continue.
    Block describe(const lesson::Glossary& glossary, std::span<const std::string> recent,
                   const Speech& say) const;
    /// False: the action is for the front end.
    bool perform(const Action& action);

private:
    std::vector<LibraryCard> cards_;
    std::vector<std::string> terms_{""};  // that the cards teach, after one for all of them
    std::string filter_;
    std::size_t term_ = 0;
};

}  // namespace brokerscope::sim::ui
