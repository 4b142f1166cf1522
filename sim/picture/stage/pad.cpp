#include "sim/picture/stage/pad.h"

#include "core/base/hash.h"
#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "sim/picture/scene/record_label.h"

#include <charconv>

namespace brokerscope::sim::stage {
namespace {

/// The trace has only the hashes of keys, so the texts come from the scenario's first records.
std::set<std::string> keys_written_in(const Source& source) {
    constexpr std::int64_t records_max = 100;
    std::set<std::string> keys;
    const auto add = [&](const scenario::Send& send) {
        if (!send.key) return;
        const scenario::Template& pattern = *send.key;
        for (std::int64_t n = 1; n <= std::min(send.count, records_max); ++n)
            if (const auto key = pattern.expand(n)) keys.insert(*key);
    };
    for (const scenario::Client& client : source.scenario.clients)
        if (client.producer) std::ranges::for_each(client.producer->send, add);
    for (const auto faults : {std::span(source.scenario.faults), source.edits})
        for (const scenario::Fault& fault : faults)
            if (const auto* more = std::get_if<scenario::SendMore>(&fault.action.what))
                add(more->entry);
    return keys;
}

/// `cust 1` for `customer-1`: as many letters as fit, and always its number.
std::string abbreviated(const std::string& key, const TextStyle& style, double width) {
    if (text_width(key, style) <= width) return key;
    const std::string number = short_name(key) == key ? "" : " " + short_name(key);
    std::string text;
    for (std::size_t letters = number.empty() ? 6 : 4; letters > 0; --letters) {
        text = std::string(core::first_characters(key, letters)) + number;
        if (text_width(text, style) <= width) break;
    }
    return text;
}

}  // namespace

std::string short_name(std::string_view name) {
    // A client that restarted with other settings, such as `consumer-1-v2`, keeps its number.
    if (const std::size_t version = name.rfind("-v");
        version != std::string_view::npos && version > 0 &&
        name.find_first_of("0123456789", version - 1) == version - 1)
        name = name.substr(0, version);
    const std::size_t digits = name.find_last_not_of("0123456789") + 1;
    return std::string(digits < name.size() ? name.substr(digits) : name);
}

Pad::Pad(scene::DrawList& into, const scene::Theme& look, const Source& of)
    : Marks(into, look, of.language), source(of) {
    if (!shows(Layer::keys)) return;
    for (const std::string& key : keys_written_in(source))
        keys_.emplace(core::hash64(key), Key{core::printable(key), keys_.size()});
    const std::set<RecordId>& named = source.emphasis.records;
    const Key* first = named.size() > 1 ? key_of(*named.begin()) : nullptr;
    if (std::ranges::all_of(named, [&](RecordId one) { return key_of(one) == first; }))
        subject_key_ = first;
}

const Pad::Key* Pad::key_of(RecordId record) const {
    if (keys_.empty()) return nullptr;
    const auto found = keys_.find(source.history.key_of(source.input_of(record).value_or(record)));
    return found == keys_.end() ? nullptr : &found->second;
}

void Pad::begin(EntityKind kind, std::string id, Rect bounds, std::string name, std::string state) {
    if (const int use = ++uses_[id]; use > 1) id += fmt::format(".{}", use);
    sketch.begin(kind, std::move(id), bounds, std::move(name), std::move(state));
}

void Pad::node_card(Rect rect, const std::string& node, const std::string& suffix) {
    sketch.begin(EntityKind::node, "node:" + node + suffix, rect, node, source.description(node));
    const double radius = std::min(12.0, std::min(rect.width, rect.height) / 4);
    if (source.emphasis.ringed.contains("node:" + node))
        sketch.box(rect.inset(-4), radius + 3, {theme.attention}, {theme.ink, 1});
    const bool is_target = source.is_target(node);
    if (source.condition(node).empty())
        sketch.box(rect, radius, {theme.panel},
                   {is_target ? theme.ink : theme.hairline, is_target ? 2 : 1.5});
    else
        sketch.box(rect, radius, {theme.frame},
                   {is_target ? theme.ink : theme.edge, 2, scene::Dash::dashed});
    sketch.end();
}

double Pad::node_title(Rect line, const std::string& node, Icon icon, bool with_condition) {
    const std::string& name = node;
    if (const std::string wrong = with_condition ? source.condition(node) : "";
        !wrong.empty() &&
        pill_width(wrong) + text_width(short_name(name), bold(12)) + 3 <= line.width)
        line.width -= badge(line.right(), line.centre().y, wrong) + 3;
    const bool has_icon = icon != Icon::none && text_width(name, bold()) + 23 <= line.width;
    if (has_icon) {
        scene::draw_icon(sketch, icon, {line.x + 8, line.centre().y}, 17, theme.ink);
        line = {line.x + 23, line.y, line.width - 23, line.height};
    }
    const bool is_whole = text_width(name, bold(12)) <= line.width;
    return line.x + write_name(line, {is_whole ? name : short_name(name)},
                               bold(has_icon && line.height >= 18 ? 16 : 14));
}

std::uint64_t Pad::record_at(std::string_view node, std::optional<RecordId> record) const {
    return record ? sprite_id(node, source.view.names().text(record->client), record->number.value)
                  : sprite_id(node);
}

void Pad::card(Rect rect, const Card& card) {
    // The flow has no messages, so a card comes straight from its record's card at another node.
    const std::uint64_t here = shows(Layer::flow)
                                   ? record_at({}, card.shown_as.value_or(card.record))
                                   : record_at(card.node, card.record);
    const scene::SpriteScope moving(sketch,
                                    {.id = sprite_id(here, card.serial, card.node),
                                     .rect = rect,
                                     .origins = {here, record_at(card.node, std::nullopt)},
                                     .offers = {here}},
                                    true);
    const std::string usual =
        !card.entity.empty() ? card.entity
                             : fmt::format("mark:record:{}/{}@{}", source.text(card.record.client),
                                           card.record.number.value, card.node);
    const std::string id = source.card_entity(card.record, usual, card.place);
    if (card.is_ringed || source.emphasis.ringed.contains(id) ||
        (card.sign && (source.emphasis.marked.contains(card.record) ||
                       source.emphasis.marked.contains(card.shown_as.value_or(card.record)))) ||
        (id.starts_with("record:") && source.is_ringed(card.record, card.sign.has_value())))
        scene::draw_attention(sketch, rect, theme);
    std::string state = card.state;
    if (const Key* key = key_of(card.record)) state += say(", key {}", key->text);
    if (source.is_tombstone(card.record))
        state += say(", {}", scene::tombstone_words.in(source.language));
    if (!source.emphasis.is_aiming)
        begin(id.starts_with("record:") ? EntityKind::record : EntityKind::mark, id, rect,
              source.record_name(card.record, card.node), std::move(state));
    card_face(rect, card);
    labels.push_back({rect.x, rect.centre().y - 7, rect.width, 14});
    sketch.end();
}

void Pad::tie(Rect duplicate, Rect original, std::int64_t serial) {
    const auto moving = token_part(duplicate, sprite_id("tie", serial));
    scene::draw_tie(sketch, {duplicate.centre().x, duplicate.y}, {original.centre().x, duplicate.y},
                    6, theme);
}

void Pad::card_face(Rect rect, const Card& card) {
    const Key* key = key_of(card.record);
    // A picture about one key fades the records of the others.
    const bool is_faded = subject_key_ != nullptr && key != subject_key_;
    const scene::CardStyle style = is_faded ? scene::idle_card(theme) : card.style;
    TextStyle text{.size = 13, .align = Align::centre, .colour = style.ink};
    const std::string detail = card.detail.empty() && key != nullptr
                                   ? abbreviated(key->text, text, rect.width - 3)
                                   : card.detail;
    if (detail.empty() || rect.height < two_lines ||
        text_width(detail, plain(11)) > rect.width - 2) {
        scene::draw_card(sketch, rect, source.label(card.shown_as.value_or(card.record)), style);
    } else {
        scene::draw_card(sketch, rect, "", style);
        const double middle = rect.centre().y;
        write({rect.x + 1, middle, rect.width - 2, 16}, {detail}, text);
        text.bold = true;
        text.size = 16;
        write({rect.x + 1, middle - 19, rect.width - 2, 20},
              {source.label(card.shown_as.value_or(card.record))}, text);
    }
    // The first colors are also those of a group's first members.
    if (constexpr std::size_t member_colors = 2; key != nullptr && !is_faded)
        sketch.box({rect.x, rect.bottom() - 4, rect.width, 5}, 1,
                   {scene::series_color(key->number + member_colors)}, {theme.panel, 0.8});
    if (source.is_tombstone(card.record)) scene::draw_tombstone(sketch, rect, theme, 1.5);
    if (card.sign && !is_faded)
        scene::draw_harm_sign(sketch, {rect.right() - 4, rect.bottom() - 2},
                              rect.height < 36 ? 7 : 8, *card.sign, theme);
}

scene::CardStyle Pad::member_style(std::string_view node) const {
    // A member keeps the color of its number when others come and go.
    std::size_t number = 0;
    const std::string digits = short_name(node);
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    if (number > 0) return scene::member_card(theme, number - 1);
    const auto& readers = source.cast.readers;
    const auto own = std::ranges::find_if(readers, [&](const Cast::Reader& one) {
        return std::ranges::count(one.members, node) > 0;
    });
    return scene::member_card(theme, static_cast<std::size_t>(own - readers.begin()));
}

std::string Pad::harm_word(HarmSign sign) const {
    return sign == HarmSign::lost        ? say("lost")
           : sign == HarmSign::duplicate ? say("duplicated")
                                         : say("out of order");
}

}  // namespace brokerscope::sim::stage
