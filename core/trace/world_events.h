#pragma once
// What happens to processes, connections, messages and disks, and what a run does to them.

#include "core/base/api_key.h"
#include "core/base/error_code.h"
#include "core/base/time.h"
#include "core/trace/field_types.h"

#include <string_view>

namespace brokerscope::core::trace {

enum class Kind : std::uint8_t { request, response };
enum class CloseCause : std::uint8_t { orderly, reset, refused, timed_out };
enum class Touched : std::uint8_t { message, bytes, process, connection };
/// dropped: a sync failed, and what it was to write counts as written; lost: confirmed, and never
/// written; misplaced: written over another page; flipped: a bit of it was turned over.
enum class Damage : std::uint8_t { dropped, lost, misplaced, flipped };
/// What a disk did not do; full: a write found no room.
enum class DiskRefusal : std::uint8_t { write, read, sync, full };
/// boot: before time 0; story: faults may act; settle: they have ended; audit: the run is over.
enum class Phase : std::uint8_t { boot, story, settle, audit, ended };

constexpr std::string_view name_of(Kind kind) {
    return kind == Kind::request ? "request" : "response";
}
constexpr std::string_view name_of(CloseCause cause) {
    constexpr std::string_view names[] = {"orderly", "reset", "refused", "timed-out"};
    return names[static_cast<std::size_t>(cause)];
}
constexpr std::string_view name_of(Touched touched) {
    constexpr std::string_view names[] = {"message", "bytes", "process", "connection"};
    return names[static_cast<std::size_t>(touched)];
}
constexpr std::string_view name_of(Damage how) {
    constexpr std::string_view names[] = {"dropped", "lost", "misplaced", "flipped"};
    return names[static_cast<std::size_t>(how)];
}
constexpr std::string_view name_of(DiskRefusal refusal) {
    constexpr std::string_view names[] = {"write", "read", "sync", "full"};
    return names[static_cast<std::size_t>(refusal)];
}
constexpr std::string_view name_of(Phase phase) {
    constexpr std::string_view names[] = {"boot", "story", "settle", "audit", "ended"};
    return names[static_cast<std::size_t>(phase)];
}

/// What the events of one message share: it can be read without the others.
struct Message {
    EVENT_FIELDS(
        (MessageId, message)
        (LinkId, connection)
        (Name, from)
        (Name, to)
        (core::ApiKey, api, core::ApiKey::none)
        (Kind, kind, Kind::request)
        (std::int16_t, version)
        (std::int32_t, correlation_id)
        (std::int32_t, bytes)
        (bool, quiet)
    )
};

/// A process began; its state is what its disk holds.
struct NodeStarted {
    static constexpr std::string_view kind_name = "node.started";
    EVENT_FIELDS(
        (std::int32_t, incarnation)
    )
};

/// A process ended by itself: in good order, or because its disk failed.
struct NodeStopped {
    static constexpr std::string_view kind_name = "node.stopped";
    EVENT_FIELDS()
};

/// A process died at once; `power`: the machine too, what was not synced may be gone.
struct NodeCrashed {
    static constexpr std::string_view kind_name = "node.crashed";
    EVENT_FIELDS(
        (bool, power)
    )
};

/// A process stands still: alive, silent, its timers late.
struct NodePaused {
    static constexpr std::string_view kind_name = "node.paused";
    EVENT_FIELDS()
};

/// A paused process goes on.
struct NodeResumed {
    static constexpr std::string_view kind_name = "node.resumed";
    EVENT_FIELDS()
};

/// A connection is established.
struct ConnectionOpened {
    static constexpr std::string_view kind_name = "connection.opened";
    EVENT_FIELDS(
        (Name, from)
        (Name, to)
        (LinkId, connection)
    )
};

/// One end learns that its connection is gone, or closed it; `timed-out`: it was never opened, and
/// nobody had answered by then.
struct ConnectionClosed {
    static constexpr std::string_view kind_name = "connection.closed";
    EVENT_FIELDS(
        (Name, from)
        (Name, to)
        (LinkId, connection)
        (CloseCause, reason, CloseCause::orderly)
    )
};

/// A frame left its sender.
struct MessageSent : Message {
    static constexpr std::string_view kind_name = "message.sent";
};

/// A frame reached its receiver and is handled next.
struct MessageDelivered : Message {
    static constexpr std::string_view kind_name = "message.delivered";
};

/// A frame will never arrive.
struct MessageLost : Message {
    static constexpr std::string_view kind_name = "message.lost";
};

/// A frame is kept back by a fault.
struct MessageHeld {
    static constexpr std::string_view kind_name = "message.held";
    EVENT_FIELDS(
        (MessageId, message)
        (std::int32_t, fault)
    )
};

/// A fault of the scenario acts; `fault` counts from 0 in file order.
struct FaultFired {
    static constexpr std::string_view kind_name = "fault.fired";
    EVENT_FIELDS(
        (std::int32_t, fault)
        (Name, action)
        (Name, target)
    )
};

/// What a fault did something to: one message, or `amount` bytes, or one process.
struct FaultTouched {
    static constexpr std::string_view kind_name = "fault.touched";
    EVENT_FIELDS(
        (std::int32_t, fault)
        (Touched, what, Touched::message)
        (std::int64_t, amount)
        (MessageId, message)
    )
};

/// A fault that lasts came to its end.
struct FaultEnded {
    static constexpr std::string_view kind_name = "fault.ended";
    EVENT_FIELDS(
        (std::int32_t, fault)
    )
};

/// From here on `size` bytes of a file survive a power loss.
struct DiskSynced {
    static constexpr std::string_view kind_name = "disk.synced";
    EVENT_FIELDS(
        (Name, file)
        (std::int64_t, size)
    )
};

/// A power loss, or a fault, took `bytes` bytes of a file that ended at `size` before.
struct DiskLost {
    static constexpr std::string_view kind_name = "disk.lost";
    EVENT_FIELDS(
        (Name, file)
        (std::int64_t, size)
        (std::int64_t, bytes)
    )
};

/// A device keeps something else of `bytes` bytes of a file than it was given. Who wrote them sees
/// it when they are read from the device: after a power loss, or at once where a bit was flipped.
struct DiskDamaged {
    static constexpr std::string_view kind_name = "disk.damaged";
    EVENT_FIELDS(
        (Name, file)
        (std::int64_t, position)
        (std::int64_t, bytes)
        (Damage, how, Damage::dropped)
    )
};

/// A disk told the process that it did not do what it was asked for.
struct DiskFailed {
    static constexpr std::string_view kind_name = "disk.failed";
    EVENT_FIELDS(
        (Name, file)
        (DiskRefusal, refusal, DiskRefusal::write)
    )
};

/// The run goes on to its next phase.
struct RunPhase {
    static constexpr std::string_view kind_name = "run.phase";
    EVENT_FIELDS(
        (Phase, phase, Phase::boot)
    )
};

/// Periodic exchanges that changed nothing, `exchanges` in a row, folded into one entry. Stands
/// in a stored trace for the events from `first` on; never emitted.
struct Idle {
    static constexpr std::string_view kind_name = "idle";
    EVENT_FIELDS(
        (Name, from)
        (Name, to)
        (core::ApiKey, api, core::ApiKey::none)
        (std::int64_t, exchanges)
        (EventId, first)
        (core::Instant, until)
    )
};

}  // namespace brokerscope::core::trace
