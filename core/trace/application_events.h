#pragma once
// What applications do beside sending and receiving: databases, derived records, direct calls.

#include "core/base/error_code.h"
#include "core/trace/field_types.h"

#include <string_view>

namespace brokerscope::core::trace {

/// An application made its business record `record` of the one that lies at `offset`.
struct RecordDerived {
    static constexpr std::string_view kind_name = "record.derived";
    EVENT_FIELDS(
        (RecordNumber, record)
        (Partition, partition)
        (Offset, offset)
    )
};

/// An application set a record aside until an earlier one of its key is done.
struct RecordParked {
    static constexpr std::string_view kind_name = "record.parked";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, offset)
    )
};

/// A worker found a record's business id in its inbox: it has no effect a second time.
struct RecordRecognised {
    static constexpr std::string_view kind_name = "record.recognised";
    EVENT_FIELDS(
        (Partition, partition)
        (Offset, offset)
        (std::int32_t, worker)
    )
};

/// A database committed a row for the business record `record` of `client`.
struct RowWritten {
    static constexpr std::string_view kind_name = "row.written";
    EVENT_FIELDS(
        (Name, table)
        (Name, client)
        (RecordNumber, record)
    )
};

/// A database undid the row of the business record `record` of `client`.
struct RowUndone {
    static constexpr std::string_view kind_name = "row.undone";
    EVENT_FIELDS(
        (Name, table)
        (Name, client)
        (RecordNumber, record)
    )
};

/// An application called a service directly for a business record.
struct CallMade {
    static constexpr std::string_view kind_name = "call.made";
    EVENT_FIELDS(
        (Name, service)
        (RecordNumber, record)
        (std::int32_t, correlation_id)
    )
};

/// An application learned what became of its call: `error` none is success.
struct CallAnswered {
    static constexpr std::string_view kind_name = "call.answered";
    EVENT_FIELDS(
        (Name, service)
        (RecordNumber, record)
        (core::ErrorCode, error)
    )
};

/// A service had no room for a call.
struct CallRefused {
    static constexpr std::string_view kind_name = "call.refused";
    EVENT_FIELDS(
        (Name, client)
        (RecordNumber, record)
    )
};

/// A side effect happened in a service for the business record `record` of `client`.
struct ServiceEffect {
    static constexpr std::string_view kind_name = "service.effect";
    EVENT_FIELDS(
        (Name, client)
        (RecordNumber, record)
        (Name, effect)
    )
};

}  // namespace brokerscope::core::trace
