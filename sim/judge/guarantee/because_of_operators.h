#pragma once
// Reasons like those in because.h, for what an operator does through the Admin API.

#include <string_view>

namespace brokerscope::sim::because {

inline constexpr std::string_view elr_cleared =
    "setting min.insync.replicas cleared the ELR of a partition that had no leader";

}  // namespace brokerscope::sim::because
