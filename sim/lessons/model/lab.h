#pragma once
// Labs: lessons whose last step is a graded task, in a variant for each student.
//
//   break it      a challenge with faults
//   fix it        a challenge with settings, and a fault search that must then find nothing
//   diagnose it   a question, whose answers each name the variant that has their fault

#include "sim/lessons/model/lesson.h"

namespace brokerscope::sim::lesson {

/// What is wrong with a lab, or with a lesson that uses a lab's keys; empty: nothing.
std::string lab_mistake(const Lesson& lesson);

/// Without surrounding spaces, and in lower case.
std::string normal_student_id(std::string_view typed);

// Pre for these: `lab` is a lab as it was loaded.
std::uint64_t variant_count(const Lesson& lab);
/// From 0. Stored submissions depend on it, so it never changes.
std::uint64_t variant_number(const Lesson& lab, std::string_view student);
/// The variant with the same values of `vary`, and the task as it is written.
std::uint64_t without_case(const Lesson& lab, std::uint64_t number);
Lesson lab_variant(Lesson lab, std::uint64_t number);
Lesson for_student(const Lesson& lab, std::string_view student);

/// The values of the student's variant, followed by `more`. Any lesson will do.
std::vector<std::string> sets_of(const Lesson& lesson, const std::vector<std::string>& more = {});

}  // namespace brokerscope::sim::lesson
