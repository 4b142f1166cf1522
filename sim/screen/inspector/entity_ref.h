#pragma once
// What an entity's id says (the forms are those of sim/picture/scene/drawing/draw_list.h), in a
// trace's own names, and whether an event concerns it.

#include "core/trace/events.h"
#include "sim/picture/scene/drawing/draw_list.h"

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::ui {

namespace trace = core::trace;

/// The mark of a broker's disks: of a node, not of a replica.
inline constexpr std::string_view disk_mark = "disk";

/// Only what the kind has is filled in.
struct EntityRef {
    scene::EntityKind kind = scene::EntityKind::node;
    trace::Name node;                         ///< of node, replica, record, mark, effect, group
    trace::Name other;                        ///< the link's second node
    trace::Partition partition;               ///< of partition, replica, record, mark
    core::Offset offset;                      ///< of a record
    trace::MessageId message;                 ///< of a message
    trace::EventId event = trace::no_event;   ///< of an event
    trace::Name what;                         ///< the effect, or the group
    std::string mark;                         ///< `hw`, `disk`; of a button its name
    core::BrokerId broker = core::no_broker;  ///< the 1 of broker-1, if the node is so called
};

/// Nothing if it is no id, or names what the trace does not know.
std::optional<EntityRef> parseEntity(std::string_view id, const trace::NameTable& names);

/// `orders/0`, if the trace has the topic.
std::optional<trace::Partition> parsePartition(std::string_view text,
                                               const trace::NameTable& names);
/// `orders/0`
std::string textOf(trace::Partition partition, const trace::NameTable& names);

/// It happened at the thing, to it, or names it.
bool concerns(const trace::Event& event, const EntityRef& entity);

/// Ids of things.
std::string nodeId(std::string_view node);
std::string messageId(trace::MessageId message);
std::string partitionId(std::string_view partition);
std::string replicaId(std::string_view partition, std::string_view node);
std::string groupId(std::string_view group, std::string_view node);
std::string recordId(std::string_view partition, std::string_view node, core::Offset offset);

}  // namespace brokerscope::sim::ui
