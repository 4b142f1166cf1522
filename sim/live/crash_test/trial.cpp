#include "sim/live/crash_test/trial.h"

#include "core/base/printable.h"
#include "core/protocol/find_coordinator.h"
#include "core/protocol/init_producer_id.h"
#include "core/protocol/message.h"
#include "sim/live/serve/control_json.h"
#include "sim/run/acts_from_outside.h"
#include "sim/session/inspect/topic_content.h"
#include "sim/session/served_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>

namespace brokerscope::sim::crash_test {

namespace {

constexpr Seconds query_limit = 60;
constexpr Seconds stop_limit = 3;
constexpr Seconds patient_stop_limit = 10;
constexpr std::size_t moments_max = 100'000;

std::string item_of(const StoredRecord& record) {
    const std::string value = record.value ? core::printable(*record.value) : "(null)";
    return record.key ? fmt::format("{} → {}", core::printable(*record.key), value) : value;
}

Items lines_of(const std::string& path) {
    Items lines;
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
        if (line.ends_with('\r')) line.pop_back();
        if (!line.empty()) lines.push_back(core::printable(line));
    }
    return lines;
}

/// Kafka Streams rewrites these freely.
bool is_internal(const std::string& topic) {
    return topic.ends_with("-changelog") || topic.ends_with("-repartition");
}

}  // namespace

Trial::Trial(const Spec& spec, const TrialPlan& plan, Server& server, const std::string& folder,
             const std::function<bool()>& is_cancelled)
    : spec_(spec),
      plan_(plan),
      server_(server),
      folder_(folder),
      is_cancelled_(is_cancelled),
      say_(spec.language),
      groups_(server.run()),
      clock_(folder + "/" + work_folder),
      baseline_(plan.baseline) {
    for (int number = 1; number <= spec.instances; ++number) instances_.push_back({number});
    if (plan.fault) awaited_ = plan.fault->step;
}

Outcome Trial::run() {
    std::error_code ignored;
    std::filesystem::create_directory(folder_ + "/" + work_folder, ignored);
    warm_up();
    write_input();
    began_ = clock_now();
    for (Instance& instance : instances_) start(instance);
    outcome_.ending = watch();
    outcome_.has_committed_all = !baseline_.commits.empty() && has_committed_all();
    if (outcome_.ending == Ending::stalled) outcome_.detail = backlog();
    if (is_reference()) complete_baseline();
    stop_program();
    if (outcome_.ending <= Ending::keeps_exiting && !is_cancelled_()) collect_results();
    outcome_.baseline = baseline_;
    return std::move(outcome_);
}

/// A new cluster rejects the first requests for a producer ID or a coordinator. Clients would wait
/// in real time before they retry, and some would go on without idempotence.
void Trial::warm_up() {
    const auto send = [this]<class Request>(std::size_t broker, const Request& request) {
        const core::RequestHeader header{Request::api, 0, 1, std::string(own_client_id)};
        const GuestLink link =
            server_.switchboard().send_own(broker, core::encode_request(header, request));
        server_.skip(core::milliseconds(50));
        server_.switchboard().close_own(link);
    };
    for (std::size_t broker = 0; broker < server_.endpoints().size(); ++broker)
        send(broker, core::InitProducerIdRequest{});
    send(0, core::FindCoordinatorRequest{.key = std::string(own_client_id)});
}

/// In simulated time, before the program starts.
void Trial::write_input() {
    Run& run = server_.run();
    const auto skip_to_rest = [&] {
        const core::Instant limit = run.now() + spec_.scenario.duration;
        do server_.skip(core::milliseconds(100));
        while (!run.is_at_rest() && run.now() < limit && !is_cancelled_());
    };
    skip_to_rest();
    for (const std::string& group : plan_.rewound_groups)
        for (const scenario::Topic& topic : spec_.scenario.cluster.topics) {
            act({{"do",
                  {{"reset-offsets",
                    {{"group", group}, {"topic", topic.name}, {"to", "earliest"}}}}}});
            skip_to_rest();
        }
}

Ending Trial::watch() {
    while (!is_cancelled_()) {
        tick();
        if (early_ending_) return *early_ending_;
        if (target_ && plan_.fault && !std::exchange(outcome_.is_injected, true)) {
            inject(*plan_.fault, *target_->instance);
            target_.reset();
            clock_.restart();
        }
        if (!clock_.is_sample_due()) continue;
        sample();
        if (const auto ending = is_reference() ? ending_of_reference() : ending_of_trial())
            return *ending;
        if (elapsed() > plan_.time_limit)
            return has_connected_ ? Ending::never_idle : Ending::never_connects;
    }
    return Ending::defect;
}

void Trial::tick() {
    const bool had_target = target_.has_value();
    pump(std::chrono::milliseconds(fetcher_ != nullptr ? 1 : 10));
    look_for_processing(false);
    // The fault must not wait for the rest.
    if (target_.has_value() != had_target) return;
    for (Instance& instance : instances_) supervise(instance);
    skip_rebalance_delay();
}

bool Trial::wait_until(const std::function<bool()>& is_done, Seconds limit) {
    for (const Seconds until = clock_now() + limit; !is_done();) {
        if (clock_now() > until || is_cancelled_()) return false;
        tick();
        if (clock_.is_sample_due()) sample();
    }
    return true;
}

void Trial::stop_program() {
    is_stopping_ = true;
    awaited_.reset();
    release();
    for (Instance& instance : instances_) {
        instance.starts_at.reset();
        if (instance.life.process) instance.life.process->signal(SIGTERM);
    }
    const Seconds limit = plan_.is_patient || is_reference() ? patient_stop_limit : stop_limit;
    clock_.restart();
    wait_until(
        [&] {
            return clock_.quiet() > limit ||
                   std::ranges::none_of(
                       instances_, [](const Instance& one) { return one.life.process != nullptr; });
        },
        5 * limit);
    for (Instance& instance : instances_)
        if (instance.life.process) kill(instance);
}

void Trial::run_query(const ResultCheck& check) {
    Launch launch = launch_of({"/bin/sh", "-c", check.argument()});
    launch.output = folder_ + "/query.out";
    launch.errors = folder_ + "/query.err";
    const auto query = ProcessTree::start(launch);
    if (query) wait_until([&] { return (*query)->status().has_value(); }, query_limit);
    outcome_.results[check.what] = lines_of(launch.output);
    constexpr int not_ended = -1;
    const int status = query ? (*query)->status().value_or(not_ended) : not_ended;
    const Items errors = lines_of(launch.errors);
    // grep exits with 1 when it has no lines to print.
    const bool has_failed = status != 0 && !(status == 1 << 8 && errors.empty());
    if (has_failed && outcome_.ending == Ending::caught_up) {
        outcome_.ending = Ending::query_failed;
        outcome_.detail = fmt::format(
            "{}: {}", core::printable(check.what),
            !query ? query.error()
            : status == not_ended
                ? say_.fill("it did not end within {} s", "{} 秒内没有结束", query_limit)
            : !errors.empty()
                ? errors.back()
                : std::string(say_("it failed without a message", "失败了，但没有错误信息")));
    }
    std::error_code ignored;
    for (const std::string& path : {launch.output, launch.errors})
        std::filesystem::remove(path, ignored);
}

void Trial::collect_results() {
    std::set<std::string> topics;
    for (const ResultCheck& check : spec_.checks) {
        if (check.is_topic())
            topics.insert(check.argument());
        else if (!outcome_.results.contains(check.what))
            run_query(check);
    }
    if (spec_.checks.empty())
        for (const std::string& topic : outcome_.written_topics)
            if (!is_internal(topic)) topics.insert(topic);

    server_.end([this] { return !is_cancelled_(); });
    Run& run = server_.run();
    const scenario::Scenario whole = run.whole_scenario();
    for (const std::string& name : topics) {
        Items& items = outcome_.results[std::string(topic_prefix) + name];
        if (const scenario::Topic* topic = whole.topic(name))
            for (const StoredRecord& record :
                 content_of(run, *topic, ContentChoice{.reads_committed = true}))
                items.push_back(item_of(record));
    }
    const Report report = run.report();
    for (const CheckRow& row : report.checks) {
        if (row.name == "lost-acked")
            outcome_.lost_acked = std::max(outcome_.lost_acked, row.found);
        if (row.name == "dup-log")
            outcome_.duplicated_by_retry = std::max(outcome_.duplicated_by_retry, row.found);
    }
    run.recorder().finish();
    // The program writes to the same disk, so if that is full, its results prove nothing either.
    if (const auto saved = save_recording(folder_ + "/" + recording_file, spec_.header, run);
        !saved) {
        outcome_.ending = Ending::cannot_serve;
        outcome_.detail = saved.error() + ". Free some space, or set TMPDIR to another folder.";
    }
}

void Trial::act(const nlohmann::ordered_json& fault) {
    nlohmann::ordered_json entry = fault;
    if (!entry.contains("when")) entry["at"] = "0s";
    const auto done = perform_act(server_.run(), json_text(entry));
    if (done || early_ending_) return;
    early_ending_ = Ending::defect;
    outcome_.detail = fmt::format("{}: {}", json_text(entry), done.error());
}

void Trial::note(const Instance& instance, std::string text, bool is_fault) {
    if (!is_stopping_ && !is_reference() && outcome_.timeline.size() < moments_max)
        outcome_.timeline.push_back({elapsed(), instance.number, std::move(text), is_fault});
}

}  // namespace brokerscope::sim::crash_test
