#pragma once
// A user of the sandbox, who can press only what it shows.

#include "sim/picture/scene/side_by_side.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/screen/sandbox/controls/controls.h"
#include "sim/screen/sandbox/model/saved_sandbox.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <initializer_list>
#include <string>

namespace brokerscope::tests {

struct SandboxPlayer {
    /// The stage, and the transport bar below it. Without a height, they are a phone's.
    sim::scene::DrawList picture(std::string_view language = "en",
                                 sim::scene::Size size = {1366, 430}) const {
        const sim::scene::Theme& theme = sim::scene::light_theme();
        sim::scene::DrawList list = controls.picture({theme, language, size});
        size.height = sim::stage::transport_height(size.width);
        sim::scene::append(list,
                           sim::stage::draw(controls.transport(language), {theme, language, size}),
                           {0, list.size.height});
        return list;
    }
    /// The texts and the buttons of the callout and of the controls.
    std::vector<sim::ui::Block> blocks(std::string_view language = "en") const {
        std::vector<sim::ui::Block> all;
        const auto add = [&](this const auto& self, const sim::ui::Block& block) -> void {
            if (!block.text.empty()) all.push_back(block);
            for (const sim::ui::Block& part : block.parts) self(part);
        };
        add(controls.callout(language));
        add(controls.page(language));
        return all;
    }
    bool shows(const std::string& entity) const {
        return picture().find(entity) != nullptr ||
               std::ranges::any_of(
                   blocks(), [&](const sim::ui::Block& one) { return one.action.value == entity; });
    }
    /// Everything that is written on the screen, a line for each text.
    std::string texts() const {
        std::string all;
        for (const sim::scene::Item& item : picture().items)
            if (!item.text.empty()) all += item.text + "\n";
        for (const sim::ui::Block& block : blocks()) all += block.text + "\n";
        return all;
    }
    std::string described(const std::string& id) const {
        const sim::scene::DrawList list = picture();
        const sim::scene::Entity* entity = list.find(id);
        return entity != nullptr ? entity->description : "(not on the screen)";
    }
    /// 0 if the scoreboard does not show it.
    std::int64_t score(const std::string& name) const {
        return std::strtoll(described("button:score:" + name).c_str(), nullptr, 10);
    }
    /// The host's part of finding a cause and a fix, which a long run waits to be asked for.
    void answer(const std::string& language = "en") {
        if (shows("button:find-fix")) controls.press("button:find-fix");
        if (const auto inquiry = controls.take_inquiry(language))
            controls.show_answer(*inquiry, sim::sandbox::answer_to(*inquiry, [] { return true; }));
    }
    /// Opens the further controls for one press if that needs them.
    void press(std::initializer_list<std::string> entities) {
        for (const std::string& entity : entities) {
            const bool is_hidden = !shows(entity);
            if (is_hidden) controls.press("button:more");
            EXPECT_TRUE(shows(entity)) << entity << " is not on the screen";
            controls.press(entity);
            EXPECT_FALSE(std::holds_alternative<sim::sandbox::Refusal>(controls.state().notice))
                << entity << " is refused";
            if (is_hidden) controls.press("button:more");
            while (controls.sandbox().is_catching_up()) controls.advance(0);
        }
    }
    void wait(int seconds) {
        for (int i = 0; i < seconds * 10; ++i) controls.advance(0.1);
    }
    const sim::sandbox::Playthrough& run() const { return controls.sandbox().run(); }
    std::int64_t counted(sim::Score score) const {
        return controls.sandbox().account().scores()[score];
    }
    std::int64_t processed() const { return counted(sim::Score::processed); }
    std::int64_t acked() const { return counted(sim::Score::acked); }
    sim::HarmCounts harm() const {
        return sim::count_harm(controls.sandbox().account().harms(), run().view().last_event());
    }

    /// The report of `brokerscope run` on the saved file.
    sim::Report saved_report() const {
        auto loaded = sim::scenario::load(controls.sandbox().scenario_text(), "saved.yaml");
        if (!loaded) {
            ADD_FAILURE() << loaded.error().lines().front();
            return {};
        }
        sim::Run saved(std::move(*loaded));
        saved.finish();
        return saved.report();
    }

    sim::sandbox::Controls controls;
};

inline std::int64_t found_by(const sim::Report& report, std::string_view check) {
    for (const sim::CheckRow& row : report.checks)
        if (row.name == check && !row.scope) return row.found;
    return -1;
}

inline std::int64_t sent_by_producers(const sim::sandbox::Playthrough& run) {
    std::int64_t sent = 0;
    for (const sim::ProducerView& producer : run.view().producers()) sent += producer.sent;
    return sent;
}

/// Each record with its fate, and each harm with its time.
inline std::string history_of(const sim::sandbox::Playthrough& run) {
    std::string text;
    const sim::sandbox::LiveAccount& account = run.account();
    for (const sim::RecordId id : run.account().records_in(sim::Score::sent)) {
        const sim::sandbox::LiveAccount::Record record = account.record(id);
        text += fmt::format("{} {}@{} {} {} {}\n", sim::scenario::to_string(run.name_of(id)),
                            record.partition, record.offset.value, run.is_acked(id),
                            record.is_processed,
                            std::to_underlying(account.term_of(id).value_or(sim::Score::sent)));
    }
    for (const sim::Harm& harm : account.harms())
        text += fmt::format("harm {} at {}\n", static_cast<int>(harm.kind), harm.time.ns);
    return text;
}

}  // namespace brokerscope::tests
