// Of a real program only its requests are seen. What rests on how an application behaves is
// promised of our own applications alone.

#include "sim/judge/guarantee/promises.h"

#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"

namespace brokerscope::sim {

void take_back_for_programs(Promises& promises, const scenario::Scenario& scenario) {
    for (const scenario::Client& client : scenario.clients) {
        if (!client.is_real()) continue;
        take_back(promises, {Check::commit_regress}, because::real_client_commits);
        if (client.consumer)
            take_back(promises, {Check::nonmonotonic_poll, Check::poll_skip, Check::unseen},
                      because::real_client_seeks);
        if (!client.producer) continue;
        take_back(promises, {Check::lost_unheard}, because::real_client_error_handling);
        take_back(promises, {Check::order_key, Check::order_global},
                  because::real_client_partitions);
    }
    if (scenario.came.producers_share_a_name)
        take_back(promises, {Check::order_log, Check::dup_log, Check::dup_effect},
                  because::shared_client_id);
}

}  // namespace brokerscope::sim
