// The settings and the further faults. At first there are the few that a newcomer needs, and a
// button for the rest. See controls.h.

#include "sim/picture/stage/scoreboard.h"
#include "sim/screen/sandbox/controls/buttons.h"
#include "sim/screen/sandbox/controls/commands.h"
#include "sim/screen/sandbox/controls/controls.h"

#include <fmt/format.h>

namespace brokerscope::sim::sandbox {

namespace {

using ui::Block;
using Kind = Block::Kind;

class ControlsWriter {
public:
    ControlsWriter(const Sandbox& sandbox, const ViewState& state, const stage::Options& staging,
                   std::string_view language)
        : sandbox_(sandbox),
          deployment_(sandbox.deployment()),
          state_(state),
          staging_(staging),
          topic_(deployment_.topics()[shown_topic(deployment_, state)]),
          now_(topic_.settings),
          say_(language) {}

    Block write() {
        // They open above the first ones, which keep their places at the bottom of the window.
        if (state_.shows_all_controls) further_ones();
        first_ones();
        return std::move(page_);
    }

private:
    using Choices = std::vector<std::pair<std::string, std::string>>;  // values and their texts

    void first_ones() {
        page_.add(Kind::grid, "firstControls");
        choice("sending", say_("Send records"), now_.sends_by_hand ? 1 : 0,
               {{"auto", say_("auto")}, {"by-hand", say_("by hand")}});
        choice("acks", "acks", std::to_underlying(now_.acks),
               {{"0", "0"}, {"1", "1"}, {"all", "all"}});
        stepper("min-isr", "min.insync.replicas", now_.min_insync_replicas);
        stepper("brokers", say_("Brokers"), deployment_.brokers());
        stepper("partitions", say_("Partitions"), now_.partitions);
        const Group& group = topic_.groups[chosen_group(topic_, state_)];
        stepper("consumers",
                topic_.groups.size() == 1 ? say_("Consumers") : say_("In {}", group.name),
                std::ssize(group.consumers));
        Block& buttons = named(Kind::row, {});
        add_button(buttons, "more",
                   state_.shows_all_controls ? say_("Fewer controls") : say_("More controls"));
        add_button(buttons, "break", say_("Break it for me")).tone = ui::Tone::primary;
        Choices topics;
        for (const Topic& one : deployment_.topics())
            topics.emplace_back(fmt::to_string(topics.size()), one.name);
        if (topics.size() > 1)
            choice("topic", say_("Topic"), shown_topic(deployment_, state_), topics);
    }

    void further_ones() {
        page_.add(Kind::grid, "furtherControls");
        stepper("topics", say_("Topics"), std::ssize(deployment_.topics()));
        stepper("producers", say_("Producers"), std::ssize(topic_.producers));
        stepper("groups", say_("Groups"), std::ssize(topic_.groups));
        stepper("controllers", say_("Controllers"), deployment_.controllers());
        stepper("replicas", say_("Replication factor"), now_.replication_factor);
        Block& faults = named(Kind::row, say_("More faults"));
        for (const Tool tool : {Tool::pause, Tool::drop_request, Tool::other}) {
            const stage::Button one = button_of(tool, staging_.tool, say_.language());
            add_button(faults, one.id, one.text).is_on = staging_.tool == tool;
        }
        const Choices toggle{{"off", say_("off")}, {"on", say_("on")}};
        choice("idempotence", say_("Idempotence"), now_.idempotence ? 1 : 0, toggle);
        const bool is_share = now_.is_share_group(chosen_group(topic_, state_));
        choice("group-type", say_("Group type"), is_share ? 1 : 0,
               {{"consumer", say_(msg("a group of them", "consumer"))}, {"share", say_("share")}});
        if (!is_share)
            choice("commit", say_("Commit offsets"), std::to_underlying(now_.commit),
                   {{"auto", say_("auto")},
                    {"before", say_(msg("before processing", "before"))},
                    {"after", say_("after processing")}});
        const bool has_watermarks = staging_.shown.has(stage::Layer::watermarks) ||
                                    (state_.zoom && !staging_.hidden.has(stage::Layer::watermarks));
        choice("watermarks", say_("Show watermarks"), has_watermarks ? 1 : 0, toggle);
        Block& record = named(Kind::row, say_("Send a record"));
        add_button(record, "key",
                   state_.key.empty() ? say_("No key…") : say_("Key: {}…", state_.key));
        add_button(record, "value",
                   state_.value.empty() ? say_("Value…") : say_("Value: {}…", state_.value));
        Block& rest = named(Kind::row, {});
        add_button(rest, "layers", say_("Layers")).is_on = staging_.is_menu_open;
        add_button(rest, "score:acked",
                   say_("{} acked", sandbox_.account().scores()[Score::acked]));
    }

    /// Appends a place for buttons, below their name.
    Block& named(Kind kind, const std::string& name) {
        Block& both = page_.parts.back().add(Kind::column);
        both.add_text(name, ui::Tone::quiet);
        return both.add(kind);
    }

    Block& control(Block& group, const std::string& id, std::string_view text, std::string label) {
        Block& button = add_button(group, id, text);
        button.label = std::move(label);
        const auto command = command_of(id, deployment_, state_);
        const auto refused = command ? sandbox_.refusal(*command) : std::nullopt;
        if (refused && *refused != Refusal::no_change && *refused != Refusal::catching_up)
            button.tone = ui::Tone::quiet;
        return button;
    }

    void choice(const std::string& id, const std::string& name, std::size_t chosen,
                const Choices& choices) {
        Block& group = named(Kind::group, name);
        for (std::size_t place = 0; const auto& [value, text] : choices)
            control(group, fmt::format("{}:{}", id, value), text, fmt::format("{}: {}", name, text))
                .is_on = place++ == chosen;
    }

    void stepper(const std::string& id, const std::string& name, std::int64_t value) {
        Block& group = named(Kind::group, name);
        control(group, id + ":-", "−", say_("{}: fewer", name));
        group.add_text(fmt::to_string(value), ui::Tone::title, id);
        control(group, id + ":+", "+", say_("{}: more", name));
    }

    const Sandbox& sandbox_;
    const Deployment& deployment_;
    const ViewState& state_;
    const stage::Options& staging_;
    const Topic& topic_;
    const Settings& now_;
    Speech say_;
    Block page_;
};

}  // namespace

ui::Block Controls::page(std::string_view language) const {
    return ControlsWriter(sandbox_, state_, viewer_.staging(), language).write();
}

}  // namespace brokerscope::sim::sandbox
