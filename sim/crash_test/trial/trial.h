#pragma once
// One run of the program against a cluster of its own, with one fault or a storm (storms.h).
//
//   setup ─▶ the input is written ─▶ the program runs, and is restarted whenever it ends
//     ─▶ it has caught up and is quiet ─▶ SIGTERM ─▶ queries ─▶ teardown ─▶ the topics are read
//
// This class only steers that course. Each of its parts has one job, and uses only earlier parts.

#include "sim/crash_test/trial/end_watch.h"
#include "sim/crash_test/trial/fault_injector.h"
#include "sim/crash_test/trial/result_reader.h"

namespace brokerscope::sim::crash_test {

class Trial {
public:
    /// All arguments outlive it. `folder` is empty. It gives up as soon as `is_cancelled` says so.
    Trial(const Spec& spec, const TrialPlan& plan, Server& server, const std::string& folder,
          const std::function<bool()>& is_cancelled);
    Trial(const Trial&) = delete;
    Trial& operator=(const Trial&) = delete;

    Outcome run();

private:
    void warm_up();
    void run_program();
    Ending watch();
    void begin_part();
    bool is_out_of_time() const;
    void tick();
    bool wait_until(const std::function<bool()>& is_done, Seconds limit);
    void complete_baseline();
    void stop_program();

    TrialContext trial_;
    const WaitUntil wait_until_ = std::bind_front(&Trial::wait_until, this);
    Instances instances_{trial_};
    History history_{trial_};
    FaultAim aim_{trial_};
    Outage outage_{trial_};
    Activity activity_{trial_, instances_, aim_};
    ProcessingWatch processing_{trial_, instances_, aim_, activity_};
    InputWriter input_{trial_, instances_, history_, aim_, processing_};
    Consumption consumption_{trial_, instances_, history_, processing_, input_};
    Membership membership_{trial_, instances_};
    RequestWatch requests_{trial_,    instances_,  history_, aim_,         outage_,
                           activity_, processing_, input_,   consumption_, membership_};
    ProxyGate proxies_{trial_, instances_, history_, aim_, outage_, activity_, processing_};
    Traffic traffic_{trial_, instances_, history_, requests_, proxies_};
    Supervisor supervisor_{trial_,      instances_,   history_,    outage_,
                           processing_, consumption_, membership_, traffic_};
    TimeSkipper skipper_{trial_, instances_, aim_, membership_, traffic_};
    EndWatch end_{trial_,       instances_,  aim_,     activity_,   processing_, input_,
                  consumption_, membership_, traffic_, supervisor_, skipper_};
    FaultInjector injector_{trial_,   history_,    aim_,     outage_,  membership_, requests_,
                            traffic_, supervisor_, skipper_, proxies_, wait_until_};
    ResultReader results_{trial_, history_};
    Seconds part_began_ = 0;
};

}  // namespace brokerscope::sim::crash_test
