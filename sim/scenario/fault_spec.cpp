#include "sim/scenario/fault_spec.h"

namespace brokerscope::sim::scenario {

Action::Action() = default;
Action::Action(const Action&) = default;
Action::Action(Action&&) noexcept = default;
Action& Action::operator=(const Action&) = default;
Action& Action::operator=(Action&&) noexcept = default;
Action::~Action() = default;

bool operator==(const OneOf& a, const OneOf& b) { return a.actions == b.actions; }
bool operator==(const Action&, const Action&) = default;

Fault::Fault() = default;
Fault::Fault(const Fault&) = default;
Fault::Fault(Fault&&) noexcept = default;
Fault& Fault::operator=(const Fault&) = default;
Fault& Fault::operator=(Fault&&) noexcept = default;
Fault::~Fault() = default;

bool operator==(const Fault& a, const Fault& b) {
    return a.id == b.id && a.trigger == b.trigger && a.action == b.action && a.end == b.end;
}

std::optional<core::trace::MessageId> message_number(const Action& action) {
    return std::visit(
        [](const auto& what) -> std::optional<core::trace::MessageId> {
            if constexpr (requires { what.filter->fields; }) {
                if (!what.filter) return std::nullopt;
                for (const FieldCondition& field : what.filter->fields)
                    if (const auto* number = std::get_if<std::int64_t>(&field.value);
                        number != nullptr && field.name == "message")
                        return core::trace::MessageId{*number};
            }
            return std::nullopt;
        },
        action.what);
}

}  // namespace brokerscope::sim::scenario
