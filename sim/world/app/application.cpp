#include "sim/world/app/application.h"

namespace brokerscope::sim {

namespace {

std::unique_ptr<Sink> make_sink(core::Env& env, const scenario::Client& client,
                                const SinkShare& share) {
    using Inbox = scenario::Sink::Inbox;
    const scenario::Process& process = client.consumer->process;
    if (!process.sink) return nullptr;
    const std::string group = client.consumer->group();
    DatabaseSinkOptions options{.database = {.table = process.sink->table,
                                             .consumer = group.empty() ? client.id : group,
                                             .suffix = share.suffix,
                                             .inbox = share.inbox,
                                             .ttl = process.sink->ttl},
                                .effect = process.effect};
    if (process.sink->inbox == Inbox::check_first) options.inbox = InboxRule::check_first;
    if (process.sink->inbox == Inbox::insert_first) options.inbox = InboxRule::insert_first;
    return std::make_unique<DatabaseSink>(env, std::move(options), *share.rows);
}

}  // namespace

Application::Application(core::Env& env, core::Clock& work_clock, const ApplicationOptions& options,
                         ApplicationMemory& memory, const RecordDirectory& records)
    : env_(env) {
    if (options.producer)
        producing_ = std::make_unique<ProducingApplication>(
            env, *options.producer, *options.spec.producer, memory.outbox, memory.told, memory.rows,
            options.seed, !memory.lived);
    if (options.consumer) {
        sink_ = make_sink(env, options.spec, options.sink);
        consuming_ =
            std::make_unique<ConsumingApplication>(env,
                                                   ConsumingParts{.consumer = *options.consumer,
                                                                  .output = options.output,
                                                                  .numbers = memory.outbox,
                                                                  .records = records,
                                                                  .work_clock = work_clock,
                                                                  .sink = sink_.get()},
                                                   *options.spec.consumer);
    }
    memory.lived = true;
}

void Application::on_start() {
    if (producing_) producing_->start();
    if (consuming_) consuming_->start();
}

void Application::on_connected(core::ConnectionId connection) {
    if (producing_ && producing_->handles(connection))
        producing_->on_connected(connection);
    else if (consuming_ && consuming_->handles(connection))
        consuming_->on_connected(connection);
}

void Application::on_frame(core::ConnectionId connection, core::Frame frame) {
    if (producing_ && producing_->handles(connection))
        producing_->on_frame(connection, frame);
    else if (consuming_ && consuming_->handles(connection))
        consuming_->on_frame(connection, frame);
}

void Application::on_closed(core::ConnectionId connection, core::CloseReason reason) {
    if (producing_ && producing_->handles(connection))
        producing_->on_closed(connection, reason);
    else if (consuming_ && consuming_->handles(connection))
        consuming_->on_closed(connection, reason);
}

void Application::on_shutdown() {
    if (sides_open_ > 0) return;  // asked twice: it is on its way out
    sides_open_ = (producing_ ? 1 : 0) + (consuming_ ? 1 : 0);
    if (sides_open_ == 0) return env_.exit();
    // A side may close at once.
    if (consuming_) consuming_->shut_down([this] { on_side_closed(); });
    if (producing_) producing_->shut_down([this] { on_side_closed(); });
}

void Application::on_side_closed() {
    if (--sides_open_ == 0) env_.exit();
}

bool Application::is_done() const {
    return (!producing_ || producing_->is_done()) && (!consuming_ || consuming_->is_done());
}

}  // namespace brokerscope::sim
