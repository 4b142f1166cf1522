#pragma once
// The labels of an explanation, for the terminal, the GUI and the web page.

#include "sim/scenario/bilingual.h"

namespace brokerscope::sim::narrative {

namespace title {

inline constexpr Bilingual cause{"Cause:", "原因："};
inline constexpr Bilingual fix{"Fix:", "修复："};
inline constexpr Bilingual reruns{"Reruns", "重跑"};
inline constexpr Bilingual delivered{"delivered", "送达"};
inline constexpr Bilingual story{"What happened", "发生了什么"};
inline constexpr Bilingual marks{"(* marks the needed faults and the decisive steps)",
                                 "（* 标出必要的故障和决定性的步骤）"};
inline constexpr Bilingual why{"Why", "为什么"};
inline constexpr Bilingual prevention{"Changes that were tried", "尝试过的修改"};
inline constexpr Bilingual groups{"All findings", "全部发现"};
inline constexpr Bilingual logs{"What a real cluster would log", "真实集群的日志会显示什么"};
inline constexpr Bilingual metrics{
    "What its metrics would show (start → peak → end; rates as counts)",
    "它的指标会显示什么（开始 → 峰值 → 结束；速率按累计次数）"};

}  // namespace title

}  // namespace brokerscope::sim::narrative
