#include "sim/run/controllers.h"

#include "sim/run/process_of.h"

#include <set>
#include <utility>
#include <variant>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

/// It listens to the trace, because what a dying process reports may not get there.
class ReportedCommits final : public trace::EventSink {
public:
    void on_event(const trace::Event& event) override {
        if (const auto* batch = std::get_if<trace::MetadataCommitted>(&event.payload))
            batches_.emplace(batch->base_offset, batch->epoch);
    }
    bool contains(const trace::MetadataCommitted& batch) const {
        return batches_.contains({batch.base_offset, batch.epoch});
    }

private:
    std::set<std::pair<core::Offset, core::LeaderEpoch>> batches_;
};

template <class... Facts>
bool is_one_of(const trace::Payload& payload) {
    return (std::holds_alternative<Facts>(payload) || ...);
}

/// A voter's env. It omits the facts that follow a commit which was already reported.
class VoterEnv : public core::Env, private core::Tracer {
public:
    VoterEnv(core::Env& env, std::shared_ptr<const ReportedCommits> reported)
        : env_(env), reported_(std::move(reported)) {}

    core::Clock& clock() override { return env_.clock(); }
    core::Network& network() override { return env_.network(); }
    core::Storage& storage() override { return env_.storage(); }
    core::Tracer& tracer() override { return *this; }
    core::RandomStream& random(std::string_view purpose) override { return env_.random(purpose); }
    const std::string& name() const override { return env_.name(); }
    void exit() override { env_.exit(); }

private:
    void emit(const trace::Payload& payload) override {
        if (const auto* batch = std::get_if<trace::MetadataCommitted>(&payload))
            is_repeating_ = reported_->contains(*batch);
        const bool is_decision =
            is_one_of<trace::BrokerRegistered, trace::BrokerFenced, trace::BrokerUnfenced,
                      trace::TopicCreated, trace::TopicDeleted, trace::LeaderElected,
                      trace::IsrShrunk, trace::IsrExpanded>(payload);
        if (!is_repeating_ || !is_decision) env_.tracer().emit(payload);
    }
    trace::Name intern(std::string_view text) override { return env_.tracer().intern(text); }

    core::Env& env_;
    std::shared_ptr<const ReportedCommits> reported_;
    bool is_repeating_ = false;
};

}  // namespace

std::vector<MakeProcess> controller_makers(World& world,
                                           const std::vector<core::ControllerOptions>& options) {
    if (options.size() == 1)
        return {[only = options.front()](core::Env& env) {
            return std::make_unique<core::Controller>(env, only);
        }};
    const auto reported = std::make_shared<ReportedCommits>();
    world.subscribe(*reported);
    std::vector<MakeProcess> makers;
    makers.reserve(options.size());
    for (const core::ControllerOptions& own : options)
        makers.emplace_back([own, reported](core::Env& env) {
            return std::make_unique<core::Controller>(std::make_unique<VoterEnv>(env, reported),
                                                      own);
        });
    return makers;
}

const core::MetadataImage* committed_metadata(const World& world,
                                              const scenario::Cluster& cluster) {
    const core::Controller* best = nullptr;
    for (const scenario::Controller& node : cluster.controllers) {
        const auto* controller = process_of<core::Controller>(world, world.node(node.id));
        if (controller != nullptr &&
            (best == nullptr || controller->applied_offset() > best->applied_offset()))
            best = controller;
    }
    return best == nullptr ? nullptr : &best->image();
}

}  // namespace brokerscope::sim
