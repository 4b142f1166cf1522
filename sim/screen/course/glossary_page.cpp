#include "sim/screen/course/glossary_page.h"

#include <algorithm>

namespace brokerscope::sim::ui {

Block glossary_page(const lesson::Glossary& glossary, std::string_view filter,
                    std::string_view first, const Speech& say) {
    using Kind = Block::Kind;
    Block page{.label = say("Glossary")};
    page.add_text(page.label, Tone::banner);
    page.add_text(say("The terms of the course, in the order in which you meet them."), Tone::lead);
    page.add_field(Kind::filter, "glossarySearch", say("Search terms"), {Verb::find}, filter);
    Block& terms = page.add(Kind::article, "glossaryPage");
    terms.label = page.label;
    for (const lesson::Term& term : glossary.terms) {
        const std::string& name = term.name(say.language());
        const std::string& text = term.text(say.language());
        if (!has_words(fmt::format("{} {} {}", term.id, name, text), filter)) continue;
        terms.add_text(name, Tone::title, "term-" + term.id);
        terms.add(Kind::text, {}, text);
        if (term.id == first) std::ranges::rotate(terms.parts, terms.parts.end() - 2);
    }
    if (terms.parts.empty()) terms.add_text(say("Nothing matches your search."), Tone::quiet);
    return page;
}

}  // namespace brokerscope::sim::ui
