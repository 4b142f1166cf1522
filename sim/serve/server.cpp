#include "sim/serve/server.h"

#include "core/base/hash.h"
#include "core/base/printable.h"
#include "core/broker/broker.h"
#include "core/metadata/metadata_image.h"
#include "sim/run/process_of.h"
#include "sim/serve/data/data_folder.h"
#include "sim/serve/users.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

namespace brokerscope::sim {

namespace {

/// A world that is behind works slice by slice, and after `work_max` looks at its sockets again.
constexpr core::Duration slice = core::milliseconds(10);
constexpr std::chrono::milliseconds work_max{10};
constexpr std::chrono::milliseconds ask_every{50};
constexpr std::chrono::seconds exchange_limit{10};
constexpr core::Duration shutdown_limit = core::seconds(60);

core::WallTime wall_clock() {
    using namespace std::chrono;
    return core::WallTime{
        duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count()};
}

}  // namespace

std::expected<std::unique_ptr<Server>, std::string> Server::start(scenario::Scenario scenario,
                                                                  ServerOptions options) {
    options.gateway.ports.resize(scenario.cluster.brokers.size());
    options.gateway.release = scenario.cluster.fixes.release();
    options.gateway.is_recorded = options.records;
    options.gateway.tells_identities =
        !options.gateway.security.rules().is_plaintext() ||
        has_port(options.gateway.listeners, &security::PortRules::needs_sasl) ||
        std::ranges::any_of(scenario.cluster.brokers, [](const scenario::Broker& broker) {
            return broker.config.contains("authorizer.class.name");
        });
    auto gateway = Gateway::open(options.gateway);
    if (!gateway) return std::unexpected(gateway.error());
    std::unique_ptr<Server> server(new Server(*std::move(gateway), options.speed));
    ASSERT(!options.data || !options.records);
    server->data_ = options.data;
    // Only now, so that a port that is taken leaves the folder unchanged.
    if (options.data) {
        const auto changes = options.data->prepare();
        if (!changes) return std::unexpected(changes.error());
        for (const std::string& change : *changes)
            if (options.on_data_change) options.on_data_change(change);
    }
    Outside outside = server->describe_outside(options);
    // The same seed would draw the topic IDs of another folder, and the IDs of this one's existing
    // topics and earlier broker processes.
    if (options.data) scenario.seed += core::hash64(outside.cluster_id) >> 32;
    if (outside.has_earlier_data) scenario.seed += static_cast<std::uint64_t>(wall_clock().value);
    outside.before = std::make_shared<scenario::Scenario>(scenario);
    scenario.came.outside = std::make_shared<Outside>(std::move(outside));
    GuestCarrier* carrier = &server->switchboard_;
    if (options.data) carrier = &server->gate_;
    scenario.came.time_zero = wall_clock();
    server->run_ =
        std::make_unique<Run>(std::move(scenario), RunOptions{.record = options.records,
                                                              .store_trace = options.records,
                                                              .listener = server.get(),
                                                              .carrier = carrier,
                                                              .keep_inputs = options.records});
    server->switchboard_.connect(*server->run_);
    if (options.data) options.data->attach(server->run_->world(), server->run_->scenario().cluster);
    if (server->run_->scenario().came.outside->has_earlier_data)
        if (const auto recovered = server->recover(); !recovered)
            return std::unexpected(recovered.error());
    server->run_->run_until(core::Instant{0});
    if (!server->run_->error().empty())
        return std::unexpected(core::printable(server->run_->error()));
    if (const auto added = add_users(*server); !added) return std::unexpected(added.error());
    return server;
}

/// It stops just before time 0, when a scenario's fault may crash a broker that has started well.
std::expected<void, std::string> Server::recover() {
    run_->run_until(core::Instant{-1});
    const std::vector<scenario::Broker>& brokers = run_->scenario().cluster.brokers;
    for (std::size_t i = 0; i < brokers.size(); ++i)
        if (!brokers[i].joins_later() && !run_->guests()->is_listening(i))
            return std::unexpected(fmt::format(
                "--data: {0} did not start. If its files are the cause, move the subfolder {0} "
                "away; the next start restores its replicas from the other brokers",
                brokers[i].id));
    return {};
}

Outside Server::describe_outside(const ServerOptions& options) {
    Outside outside{.advertised = endpoints(),
                    .history_max = options.history_max,
                    .authorizer_log = std::bind_front(&Gateway::note, gateway_.get())};
    for (const ServedListener& listener : gateway_->listeners() | std::views::drop(1))
        for (const ListenerPort& port : listener.ports)
            outside.more_advertised.push_back(port.advertised);
    if (!data_) return outside;
    outside.history_max = options.history_max.value_or(INT64_MAX);
    outside.cluster_id = data_->cluster_id();
    outside.has_earlier_data = data_->is_used();
    outside.is_earlier_data_whole = data_->inspection().is_whole;
    outside.ignores_file_name_case = data_->ignores_case();
    return outside;
}

std::string Server::topic_id_at(core::trace::Name node, const std::string& topic) {
    World& world = run_->world();
    const auto* broker = process_of<core::Broker>(world, world.node(world.names().text(node)));
    const core::TopicImage* known = broker != nullptr ? broker->image().find_topic(topic) : nullptr;
    return known != nullptr ? core::to_string(known->id) : "";
}

void Server::on_event(const core::trace::Event& event) {
    if (data_ && run_) {
        gate_.on_event(event);
        data_->on_event(event, run_->world().names(),
                        [this](core::trace::Name node, const std::string& topic) {
                            return topic_id_at(node, topic);
                        });
    }
    if (const auto* changed = std::get_if<core::trace::TxnChanged>(&event.payload)) {
        if (changed->state == core::trace::TxnState::ongoing)
            open_transactions_.insert(changed->transactional_id);
        else
            open_transactions_.erase(changed->transactional_id);
    }
    const auto* rejected = std::get_if<core::trace::RequestRejected>(&event.payload);
    if (rejected == nullptr) return;
    const core::trace::NameTable& names = run_->world().names();
    gateway_->note_closed(
        program_name(names.text(rejected->client)),
        fmt::format("its {} v{} request is malformed: {}", core::to_string(rejected->api),
                    rejected->version, names.text(rejected->reason)));
}

std::string Server::bootstrap_servers() const {
    return gateway_->listeners().front().bootstrap_servers();
}

std::vector<std::string> Server::notes() {
    std::vector<std::string> lines = gateway_->notes();
    const std::vector<std::string>& advice = run_->guests()->advice();
    for (; advice_told_ < advice.size(); ++advice_told_)
        lines.push_back(core::printable(advice[advice_told_]));
    return lines;
}

core::Duration Server::behind() const {
    return std::max(core::Duration{}, time_.now() - run_->now());
}

bool Server::catch_up() {
    time_.notice_suspend();
    const core::Instant now = time_.now();
    const auto deadline = RealTime::Clock::now() + work_max;
    do {
        run_->run_until(std::min(now, run_->now() + slice));
        gate_.release(run_->now());
        switchboard_.release();
        report_progress();
        for (std::size_t broker = 0; broker < endpoints().size(); ++broker)
            gateway_->set_listening(broker, run_->guests()->is_listening(broker));
        gateway_->flush();
    } while (run_->now() < now && !run_->has_ended() && RealTime::Clock::now() < deadline);
    if (control_) control_->answer_waits();
    return run_->now() >= now;
}

std::vector<GuestInput> Server::take(std::chrono::milliseconds at_most) {
    const auto until =
        catch_up() ? time_.when(run_->world().next_time(), at_most) : RealTime::Clock::time_point{};
    std::vector<GuestInput> inputs = gateway_->take(until);
    // What has come is of now, not of when the wait began: else its latency would be over.
    catch_up();
    if (const core::Duration jump = time_.take_wall_jump(); jump != core::Duration{}) {
        run_->receive({.kind = GuestInput::Kind::clock, .gain = jump});
        report_progress();
    }
    inputs.insert(inputs.begin(), deferred_.begin(), deferred_.end());
    deferred_.clear();
    return inputs;
}

void Server::serve_meanwhile(std::chrono::milliseconds at_most) {
    std::vector<GuestInput> inputs = take(at_most);
    if (defers_clients_)
        deferred_ = std::move(inputs);
    else
        for (const GuestInput& input : inputs) deliver(input);
}

void Server::deliver(const GuestInput& input) {
    switchboard_.deliver(input);
    report_progress();
    gateway_->flush();
}

void Server::report_progress() const {
    if (on_progress_) on_progress_();
}

void Server::skip(core::Duration time) {
    time_.skip(time);
    const core::Instant until = time_.now();
    while (run_->now() < until && !run_->has_ended()) catch_up();
}

std::optional<core::SharedBytes> Server::exchange(std::size_t broker, core::Bytes request) {
    const GuestLink link = switchboard_.send_own(broker, std::move(request));
    const auto deadline = RealTime::Clock::now() + exchange_limit;
    while (switchboard_.awaits_response(link) && !run_->has_ended() &&
           RealTime::Clock::now() < deadline)
        serve_meanwhile(std::chrono::milliseconds(1));
    auto response = switchboard_.close_own(link);
    report_progress();
    return response;
}

void Server::serve(const std::function<bool()>& go_on) {
    RealTime::Clock::time_point next_ask{};
    while (!run_->has_ended()) {
        for (const GuestInput& input : take(ask_every)) deliver(input);
        if (control_) {
            control_->serve();
            if (control_->wants_end()) return;
        }
        if (const auto now = RealTime::Clock::now(); now >= next_ask) {
            if (!go_on()) return;
            next_ask = now + ask_every;
        }
    }
}

void Server::end(const std::function<bool()>& go_on) {
    run_->receive({.kind = GuestInput::Kind::end});
    run_->run_until(run_->now() + slice);
    gate_.release(run_->now());
    gateway_->flush();
    if (data_ && !open_transactions_.empty() && !run_->has_ended())
        run_->end_with_open_transactions();
    run_->finish(go_on);
}

void Server::close_data() {
    if (!data_ || !run_->has_ended()) return;
    data_->begin_closing();
    World& world = run_->world();
    const auto stop = [&](const std::string& name) {
        const NodeId node = world.node(name);
        if (world.has_process(node)) world.shutdown(node);
        const core::Instant deadline = world.now() + shutdown_limit;
        while (world.has_process(node) && world.now() < deadline)
            world.run_until(world.now() + slice);
    };
    for (const scenario::Broker& broker : run_->scenario().cluster.brokers) stop(broker.id);
    for (const scenario::Controller& one : run_->scenario().cluster.controllers) stop(one.id);
}

}  // namespace brokerscope::sim
