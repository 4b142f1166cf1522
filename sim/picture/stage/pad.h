#pragma once
// What every part of the stage draws with: a node's card and a record's card.

#include "sim/picture/stage/marks.h"
#include "sim/picture/stage/source.h"

namespace brokerscope::sim::stage {

struct Card {
    RecordId record;
    scene::CardStyle style;
    std::string node = {};    ///< that has it
    std::string entity = {};  ///< empty: a mark that is named after the record and `place`
    std::string place = {};
    std::string state = {};  ///< for a screen reader and the tooltip
    std::optional<HarmSign> sign = {};
    std::string detail = {};  ///< a second line; empty: its key, if that layer is on
    std::int64_t serial = 0;  ///< tells it from other cards of its record in the same row
    bool is_ringed = false;
    std::optional<RecordId> shown_as = {};  ///< whose number it has, if not its own
};

class Pad : public Marks {
public:
    static constexpr double two_lines = 44;  ///< the height of a card with a detail

    Pad(scene::DrawList& into, const scene::Theme& look, const Source& of);

    bool shows(Layer layer) const { return source.shows(layer); }
    bool shows_keys() const { return !keys_.empty(); }

    /// Marks from here on belong to a new entity. A repeated `id` gets `.2`, `.3` and so on.
    void begin(EntityKind kind, std::string id, Rect bounds, std::string name, std::string state);
    /// Dashed and gray if something is wrong with the node.
    void node_card(Rect rect, const std::string& node, const std::string& suffix = {});
    /// Its icon, its name and, if `with_condition`, a badge. Returns where the name ends.
    double node_title(Rect line, const std::string& node, Icon icon, bool with_condition);

    /// As a sprite's origin or offer. A message with more records than it names brings any.
    std::uint64_t record_at(std::string_view node, std::optional<RecordId> record) const;

    void card(Rect rect, const Card& card);
    /// From the card of a duplicate, which has this serial, to that of its original.
    void tie(Rect duplicate, Rect original, std::int64_t serial);
    /// Without an entity.
    void card_face(Rect rect, const Card& card);
    double card_width(RecordId record) const {
        return text_width(source.label(record), bold(14)) + 5;
    }
    scene::CardStyle waiting_style() const { return {theme.panel, {theme.leader, 1.5}, theme.ink}; }
    scene::CardStyle harmed_style() const {
        return {theme.harm_tint, {theme.harm, 1.5}, theme.violation};
    }
    scene::CardStyle member_style(std::string_view node) const;
    std::string harm_word(HarmSign sign) const;

    const Source& source;

private:
    struct Key {
        std::string text;
        std::size_t number = 0;
    };
    const Key* key_of(RecordId record) const;

    std::map<std::uint64_t, Key> keys_;
    const Key* subject_key_ = nullptr;
    std::map<std::string, int> uses_;  // by entity
};

/// `17` for `billing-17`, which tells it from its like.
std::string short_name(std::string_view name);

}  // namespace brokerscope::sim::stage
