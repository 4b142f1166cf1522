#pragma once
// Where a line of English or Chinese text may end, apart from its spaces. Terminals and pictures
// share this rule. Unicode's own rules (UAX 14) would also break names such as orders/0 and
// broker-1.

namespace brokerscope::sim {

/// True next to an ideograph, unless punctuation would be cut off from what it belongs to.
bool may_break_between(char32_t before, char32_t after);

}  // namespace brokerscope::sim
