#include "gui/engine/served_world.h"

#include "gui/engine/text.h"
#include "sim/screen/document/run_document.h"
#include "sim/serve/listener_settings.h"
#include "sim/serve/server.h"
#include "sim/session/served_run.h"

#include <utility>

namespace brokerscope::gui {

namespace {

constexpr qsizetype notes_shown = 3;

}  // namespace

QString whyNotServable(const sim::RunDocument* document, std::string_view language) {
    if (document == nullptr) return {};
    const auto served = sim::scenario::load_to_serve(document->text, document->name(),
                                                     {.variant = document->variant});
    const auto rules =
        served ? sim::plan_loopback_ports(*served, {}) : std::unexpected(served.error().lines());
    if (rules) return {};
    return toQt(sim::Speech(language)(
        msg("Not served, because the GUI cannot apply this setting. Use brokerscope serve. {}"),
        rules.error().front()));
}

ServedWorld::~ServedWorld() { stop(); }

void ServedWorld::start(sim::scenario::Scenario scenario) {
    stopping_ = false;
    is_asked_ = false;
    state_ = {};
    happened_.reset();
    acts_.clear();
    thread_ = std::thread([this, scenario = std::move(scenario)] { serve(scenario); });
}

void ServedWorld::stop() {
    if (!thread_.joinable()) return;
    stopping_ = true;
    thread_.join();
}

ServedState ServedWorld::state() {
    const std::lock_guard lock(mutex_);
    return state_;
}

std::optional<sim::scenario::Scenario> ServedWorld::takeWhatHappened() {
    const std::lock_guard lock(mutex_);
    return std::exchange(happened_, std::nullopt);
}

void ServedWorld::act(sim::scenario::Action action, sim::scenario::End end) {
    const std::lock_guard lock(mutex_);
    acts_.emplace_back(std::move(action), std::move(end));
}

void ServedWorld::doActs(sim::Run& run) {
    Acts acts;
    {
        const std::lock_guard lock(mutex_);
        acts.swap(acts_);
    }
    for (auto& [action, end] : acts) sim::act_now(run, std::move(action), std::move(end));
}

void ServedWorld::serve(sim::scenario::Scenario scenario) {
    auto started = sim::Server::start(std::move(scenario), {.records = true});
    if (!started) {
        Q_EMIT failed(toQt(started.error()));
        return;
    }
    sim::Server& server = **started;
    const auto tell = [&](bool is_last) {
        doActs(server.run());
        std::unique_lock lock(mutex_);
        state_.bootstrap = toQt(server.bootstrap_servers());
        state_.programs.clear();
        for (const std::string& name : server.run().guests()->present())
            state_.programs << toQt(name);
        for (const std::string& note : server.notes()) state_.notes << toQt(note);
        while (state_.notes.size() > notes_shown) state_.notes.removeFirst();
        state_.seconds = static_cast<double>(server.run().now().ns) / 1e9;
        if (is_asked_.exchange(false) || is_last) happened_ = sim::what_happened(server.run());
        lock.unlock();
        Q_EMIT changed();
    };
    server.serve([&] {
        tell(false);
        return !stopping_.load();
    });
    tell(true);
    if (!server.run().error().empty()) Q_EMIT failed(toQt(server.run().error()));
}

}  // namespace brokerscope::gui
