#pragma once
// Passes on the program's requests to its dependencies, and counts them without parsing them.
//
// A request is what a client sends between two responses. Polls and pings repeat the same bytes,
// and their number depends on timing. So a request is a step only if its bytes are new, or if it
// directly follows such a request, as a COMMIT does.

#include "sim/crash_test/trial/history.h"
#include "sim/crash_test/trial/outage.h"
#include "sim/crash_test/trial/processing_watch.h"

namespace brokerscope::sim::crash_test {

class ProxyGate {
public:
    ProxyGate(TrialContext& trial, Instances& instances, History& history, FaultAim& aim,
              Outage& outage, Activity& activity, ProcessingWatch& processing)
        : trial_(trial),
          instances_(instances),
          history_(history),
          aim_(aim),
          outage_(outage),
          activity_(activity),
          processing_(processing) {}

    void pump();
    void release();
    std::size_t held() const { return held_.size(); }

    /// Holds back the next response on this connection. Without one, no response is held.
    void await_response(std::optional<int> connection) { awaited_response_ = connection; }
    bool awaits_response() const {
        return awaited_response_ && links_.contains(*awaited_response_);
    }
    /// Resets the program's connections to the dependency that has an outage.
    void reset_for_outage();
    /// What was held back never arrives. As with TCP, what it has already sent still does.
    void disown(const Instance& ended);

private:
    struct ProxyLink {
        Instance* owner = nullptr;
        std::string proxy = {};
        bool awaits_response = false;
        bool was_new = false;     ///< its latest request
        bool is_counted = false;  ///< likewise, as a step
        bool is_held = false;
        std::optional<std::size_t> send = std::nullopt;  ///< its latest request in the history
    };

    void on_data(ProxyLink& link, const RelayInput& input);

    TrialContext& trial_;
    Instances& instances_;
    History& history_;
    FaultAim& aim_;
    Outage& outage_;
    Activity& activity_;
    ProcessingWatch& processing_;
    std::map<int, ProxyLink> links_;
    std::vector<RelayInput> held_;
    std::optional<int> awaited_response_;
};

}  // namespace brokerscope::sim::crash_test
