#include "sim/screen/course/library_page.h"

#include "sim/picture/scene/library_groups.h"
#include "sim/scenario/load.h"
#include "sim/session/confirmed.h"
#include "sim/session/library.h"

#include <algorithm>
#include <set>

namespace brokerscope::sim::ui {

namespace {

void add_card(Block& tiles, const LibraryCard& card, const Speech& say) {
    using Kind = Block::Kind;
    Block& frame = tiles.add(Kind::card, "card-" + card.id);
    const auto add_link = [&](const std::string& variant) -> Block& {
        Block& link =
            frame.add(Kind::tile, "scenario-" + card.id + (variant.empty() ? "" : "-") + variant,
                      {}, {Verb::open_scenario, card.id, variant});
        link.value = "#scenario=" + card.id + (variant.empty() ? "" : "&variant=") + variant;
        link.tone = Tone::flat;
        return link;
    };
    Block& words = add_link({});
    words.add(Kind::picture, "cardPicture").value = card.id;
    words.add_text(card.title.in(say.language()), Tone::title);
    words.add_text(card.summary.in(say.language()));
    words.add_text(card.id, Tone::quiet);
    if (!card.confirmed_on.empty())
        words.add_text("✓ " + confirmed_on(card.confirmed_on, say.language()), Tone::quiet);
    for (const scenario::VariantInfo& variant : card.variants) {
        const std::string& title = variant.title.in(say.language());
        add_link(variant.name).add_text("→ " + (title.empty() ? variant.name : title), Tone::link);
    }
}

}  // namespace

bool LibraryCard::fits(std::string_view filter, std::string_view term) const {
    std::string text = id + ' ' + group;
    for (const scenario::Text* part : {&title, &summary})
        for (const auto& [language, words] : part->by_language) text += ' ' + words;
    for (const std::string& taught : teaches) text += ' ' + taught;
    return (term.empty() || std::ranges::contains(teaches, term)) && has_words(text, filter);
}

std::vector<LibraryCard> read_library_cards(const std::function<bool()>& go_on) {
    std::vector<LibraryCard> cards;
    const Confirmations confirmations;
    for (const LibraryEntry& entry : list_library(library_folder())) {
        if (go_on && !go_on()) break;
        const auto one = scenario::load_file(entry.path);
        if (!one) continue;
        // After the others of its group.
        const auto rank = [](const LibraryCard& card) { return scene::rank_of_group(card.group); };
        cards.insert(
            std::ranges::upper_bound(cards, scene::rank_of_group(one->group), {}, rank),
            {one->id, one->title, one->summary, one->group, one->teaches, one->variants,
             confirmations.lists(one->id) ? confirmations.version_for(fingerprint(*one)) : ""});
    }
    return cards;
}

void LibraryPage::set_cards(std::vector<LibraryCard> cards) {
    cards_ = std::move(cards);
    std::set<std::string> terms{""};
    for (const LibraryCard& card : cards_) terms.insert(card.teaches.begin(), card.teaches.end());
    terms_.assign(terms.begin(), terms.end());
    term_ = 0;
}

Block LibraryPage::describe(const lesson::Glossary& glossary, std::span<const std::string> recent,
                            const Speech& say) const {
    using Kind = Block::Kind;
    Block page{.label = say("Library")};
    page.add_text(page.label, Tone::banner);
    page.add_text(say("Each scenario reproduces one behavior or incident. Play it, add your own "
                      "faults, and have the result explained."),
                  Tone::lead);
    Block& tools = page.add(Kind::row, "libraryTools");
    tools.add_field(Kind::filter, "library-search", say("Search scenarios"), {Verb::find}, filter_);
    std::vector<std::string> names;
    for (const std::string& id : terms_) {
        const lesson::Term* term = glossary.find(id);
        names.emplace_back(term != nullptr ? term->short_name(say.language()) : id);
    }
    names.front() = say("All concepts");
    tools.add_choice("library-concepts", say("Filter by concept"), {Verb::choose_concept}, names,
                     term_);
    if (!recent.empty() && filter_.empty()) {
        Block& grid = page.add(Kind::grid, "recent");
        for (std::size_t i = 0; i < recent.size(); ++i)
            grid.add(Kind::button, "recent-" + std::to_string(i + 1),
                     say("Continue: {}", recent[i]), {Verb::open_recent, std::to_string(i)});
    }
    const LibraryCard* last = nullptr;
    for (const LibraryCard& card : cards_) {
        if (!card.fits(filter_, terms_[term_])) continue;
        if (last == nullptr && !filter_.empty()) page.action = {Verb::open_scenario, card.id};
        if (last == nullptr || last->group != card.group) {
            page.add_text(scene::name_of_group(card.group, say.language()), Tone::heading);
            page.add(Kind::tiles, "group-" + card.group);
        }
        add_card(page.parts.back(), *(last = &card), say);
    }
    if (last == nullptr)
        page.add_text(
            say(has_cards() ? msg("No scenarios match your search.") : msg("Reading the library…")),
            Tone::quiet);
    return page;
}

bool LibraryPage::perform(const Action& action) {
    if (action.verb == Verb::find)
        filter_ = action.value;
    else if (action.verb == Verb::choose_concept && action.number() < terms_.size())
        term_ = static_cast<std::size_t>(action.number());
    else
        return false;
    return true;
}

}  // namespace brokerscope::sim::ui
