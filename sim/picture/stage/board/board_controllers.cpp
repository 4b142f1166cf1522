// Below the logs: the coordinators of transactions, and the controllers. See board.h.

#include "core/base/printable.h"
#include "sim/judge/view/coordinators.h"
#include "sim/picture/scene/sentences/voter_words.h"
#include "sim/picture/stage/board/board.h"
#include "sim/scenario/transactions.h"

#include <ranges>

namespace brokerscope::sim::stage {
namespace {

void draw_chip(Pad& pad, Rect rect, const std::string& name) {
    const Source& source = pad.source;
    const NodeView* node = source.node(name);
    const bool is_voter = node != nullptr && node->voter;
    const bool is_active = is_voter && node == source.view.active_controller();
    std::string state = source.condition(name);
    std::string epoch;
    if (state.empty() && is_voter) {
        state = scene::voter_words(*node, source.view).in(source.language);
        epoch = pad.say(", epoch {}", node->quorum_epoch.value);
    }
    if (!state.empty()) state = pad.say(": {}", state);
    const auto moving = pad.frame(rect, sprite_id("node", name));
    pad.node_card(rect, name);
    if (is_active) {
        pad.crown({rect.x + 7, rect.centre().y - 5.5, 14, 11}, pad.theme.ink, "quorum");
        rect = {rect.x + 18, rect.y, rect.width - 18, rect.height};
    }
    const TextStyle style = is_active ? pad.bold(14, Align::centre) : pad.quiet(14, Align::centre);

    const std::string digit = short_name(name);
    if (!is_voter && text_width(name + state, pad.quiet(11)) <= rect.width - 4) {
        pad.write_name(rect.inset(2), {name + state}, style);
        return;
    }
    pad.write_name(rect,
                   {first_that_fits({name + state + epoch, name + state, digit + state + epoch,
                                     digit + state, digit},
                                    style, rect.width - 4)},
                   style);
}

/// The current state last, after as many earlier ones as fit.
void draw_states(Pad& pad, Rect line, const std::string& id) {
    const auto changes = pad.source.history.transactions.of(pad.source.name(id), pad.source.now());
    std::vector<std::string> states;
    double width = 0;
    for (const auto& entry : changes | std::views::reverse) {
        std::string word(name_of(entry.value.state));
        if (entry.value.cause == trace::TxnCause::fenced) word += pad.say(" (fenced)");
        if (entry.value.cause == trace::TxnCause::timeout) word += pad.say(" (timeout)");
        if (!states.empty() && states.back() == word) continue;
        width += pad.pill_width(word) + 6;
        if (width > line.width) break;
        states.push_back(std::move(word));
    }
    const double y = line.centre().y;
    for (const std::string& word : states | std::views::reverse) {
        if (&word == &states.front())
            return pad.pill({line.x, y - 11, pad.pill_width(word), 22}, word, pad.theme.leader);
        line.x += pad.sketch.text(line, word, pad.quiet()) + 22;
        pad.sketch.polygon({{line.x - 14, y - 4}, {line.x - 14, y + 4}, {line.x - 7, y}},
                           {pad.theme.edge});
    }
}

}  // namespace

std::map<std::string, Rect, std::less<>> draw_chips(Pad& pad, Rect area,
                                                    const std::vector<std::string>& nodes) {
    const auto count = static_cast<double>(nodes.size());
    const double gap = std::min(8.0, area.width / std::max(count, 1.0) / 8);
    const double pitch =
        std::min((area.width + gap) / std::max(count, 1.0), count == 1 ? 190.0 : 260.0);
    std::map<std::string, Rect, std::less<>> places;
    for (double x = area.x; const std::string& node : nodes) {
        places[node] = {x, area.y, pitch - gap, area.height};
        draw_chip(pad, places[node], node);
        x += pitch;
    }
    return places;
}

std::vector<std::string> transactional_ids(const Source& source) {
    constexpr std::size_t lines_max = 2;
    std::vector<std::string> ids;
    if (!source.shows(Layer::transactions)) return ids;
    for (const scenario::Client& client : source.scenario.clients)
        if (std::string id = scenario::transactional_id_of(client);
            !id.empty() && ids.size() < lines_max && std::ranges::count(ids, id) == 0)
            ids.push_back(std::move(id));
    return ids;
}

void draw_transaction_coordinators(Pad& pad, Rect area) {
    const Source& source = pad.source;
    const std::vector<std::string> ids = transactional_ids(source);
    if (ids.empty()) return;
    const auto broker_of = [&](const std::string& id) {
        const core::BrokerId broker = transaction_coordinator(source.view, id);
        return broker == core::no_broker ? "" : pad.say(" on broker-{}", broker.value);
    };
    const std::string title =
        pad.say("Transaction coordinator") + (ids.size() == 1 ? broker_of(ids.front()) : "");
    const auto* last = source.history.transactions.latest(source.name(ids.front()), source.now());
    pad.begin(
        EntityKind::mark, "mark:transactions", area, title,
        last != nullptr ? std::string(name_of(last->value.state)) : pad.say("no transaction yet"));
    pad.sketch.box(area, 12, {pad.theme.panel}, {pad.theme.hairline, 1.5});
    Rect line{area.x + Board::padding, area.y, area.width - 2 * Board::padding, 26};
    pad.write(line, {title}, pad.bold(14));
    line.y -= 3;
    for (const std::string& id : ids) {
        line.y += line.height;
        const std::string name = core::printable(id);
        const double lead =
            pad.write({line.x, line.y, line.width / 3, line.height},
                      {name + (ids.size() > 1 ? broker_of(id) : ""), name}, pad.plain()) +
            14;
        draw_states(pad, {line.x + lead, line.y, line.width - lead, line.height}, id);
    }
    pad.sketch.end();
}

}  // namespace brokerscope::sim::stage
