// Of a real program only its requests are seen. What rests on how an application behaves is
// promised of our own applications alone.

#include "sim/judge/guarantee/promises.h"

#include "sim/scenario/check_table.h"

namespace brokerscope::sim {

void take_back_for_programs(Promises& promises, const scenario::Scenario& scenario) {
    for (const scenario::Client& client : scenario.clients) {
        if (!client.is_real()) continue;
        take_back(promises, {Check::commit_regress}, "a real program commits what it likes");
        if (client.consumer)
            take_back(promises, {Check::nonmonotonic_poll, Check::poll_skip, Check::unseen},
                      "a real program reads where it likes");
        if (!client.producer) continue;
        take_back(promises, {Check::lost_unheard},
                  "what a real program does about a failure is not seen");
        take_back(promises, {Check::order_key, Check::order_global},
                  "a real program chooses its partitions");
    }
    if (scenario.came.producers_share_a_name)
        take_back(promises, {Check::order_log, Check::dup_log, Check::dup_effect},
                  "several producers have one client.id");
}

}  // namespace brokerscope::sim
