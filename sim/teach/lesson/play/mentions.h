#pragma once
// What a step's words refer to, so that the picture can show it: records, keys and computed values.

#include "sim/teach/lesson/model/lesson.h"

#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim::lesson {

/// The texts of a step that are on the screen before or after it is told.
std::vector<const Text*> texts_of(const Step& step, bool told);
/// Their words and glossary links, without computed values.
std::string english_of(std::span<const Text* const> texts);

/// The values that the step quotes there. Once it is told, also the number that it asked for, and
/// no longer those of the question, which belong to an earlier moment.
std::vector<Value> values_in(const Step& step, bool told);

/// `shop/3`, and "order 3", "orders 1, 6 and 11", "orders 5 to 10" or "订单 3" as records of the
/// scenario's first producer.
std::vector<Thing> records_named(std::span<const Text* const> texts, const scenario::Scenario& run);

/// Does any step speak of keys, or of one customer's orders?
bool speaks_of_keys(const Lesson& lesson);

}  // namespace brokerscope::sim::lesson
