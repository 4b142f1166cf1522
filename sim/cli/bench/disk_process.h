#pragma once
// A process that has a disk and nobody to talk to: what a log alone needs. Nobody listens to its
// trace, and its timers never fire.

#include "core/env/env.h"

namespace brokerscope::sim {

class DiskProcess final : public core::Env {
public:
    /// `storage` outlives the process.
    explicit DiskProcess(core::Storage& storage) : storage_(storage) {}

    core::Clock& clock() override { return clock_; }
    core::Network& network() override { UNREACHABLE("a process without a network"); }
    core::Storage& storage() override { return storage_; }
    core::Tracer& tracer() override { return tracer_; }
    core::RandomStream& random(std::string_view) override { return random_; }
    const std::string& name() const override { return name_; }
    void exit() override {}

private:
    struct StoppedClock final : core::Clock {
        core::Instant now() const override { return {}; }
        core::WallTime wall() const override { return core::WallTime{0}; }
        std::uint64_t arm(core::Timer&, core::Instant) override { return 1; }
        void disarm(std::uint64_t) override {}
    };
    struct Unheard final : core::Tracer {
        void emit(const core::trace::Payload&) override {}
        core::trace::Name intern(std::string_view) override { return {}; }
        bool is_heard() const override { return false; }
    };

    core::Storage& storage_;
    StoppedClock clock_;
    Unheard tracer_;
    core::RandomStream random_;
    std::string name_ = "broker-1";
};

}  // namespace brokerscope::sim
