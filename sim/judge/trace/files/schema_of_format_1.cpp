// The events of format 1, which did not carry them: those of the one product that wrote it.
//
// This is history. It stays as it is, whatever becomes of today's events.

#include "sim/judge/trace/files/stored_schema.h"

#include "core/base/assert.h"

namespace brokerscope::sim {

namespace {

constexpr std::string_view format_1 = R"(
node.started
 incarnation p integer
node.stopped
node.crashed
 power p boolean
node.paused
node.resumed
connection.opened
 from n name
 to n name
 connection i integer
connection.closed
 from n name
 to n name
 connection i integer
 reason i enumerator orderly reset refused timed-out
message.sent
 message c integer
 connection i integer
 from n name
 to n name
 api i api
 kind i enumerator request response
 version p integer
 correlation_id c integer
 bytes p integer
 quiet p boolean
message.delivered
 message c integer
 connection i integer
 from n name
 to n name
 api i api
 kind i enumerator request response
 version p integer
 correlation_id c integer
 bytes p integer
 quiet p boolean
message.lost
 message c integer
 connection i integer
 from n name
 to n name
 api i api
 kind i enumerator request response
 version p integer
 correlation_id c integer
 bytes p integer
 quiet p boolean
message.held
 message c integer
 fault p integer
fault.fired
 fault p integer
 action n name
 target n name
fault.touched
 fault p integer
 what i enumerator message bytes process connection
 amount p integer
 message c integer
fault.ended
 fault p integer
disk.synced
 file n name
 size p integer
disk.lost
 file n name
 size p integer
 bytes p integer
run.phase
 phase i enumerator boot story settle audit ended
idle
 from n name
 to n name
 api i api
 exchanges p integer
 first p event
 until p instant
broker.registered
 broker p integer
 broker_epoch p integer
broker.fenced
 broker p integer
broker.unfenced
 broker p integer
topic.created
 topic n name
 partitions p integer
 replication_factor p integer
topic.deleted
 topic n name
leader.elected
 partition ni partition
 leader p integer
 epoch p integer
 partition_epoch p integer
 unclean p boolean
 first p boolean
 isr ppppppppp brokers
isr.shrunk
 partition ni partition
 removed p integer
 partition_epoch p integer
 isr ppppppppp brokers
isr.expanded
 partition ni partition
 added p integer
 partition_epoch p integer
 isr ppppppppp brokers
isr.proposed
 partition ni partition
 epoch p integer
 isr ppppppppp brokers
isr.adopted
 partition ni partition
 epoch p integer
 partition_epoch p integer
 isr ppppppppp brokers
leader.started
 partition ni partition
 epoch p integer
 log_end_offset c integer
 hw c integer
 isr ppppppppp brokers
follower.started
 partition ni partition
 epoch p integer
 leader p integer
 log_end_offset c integer
 hw c integer
batch.appended
 partition ni partition
 base_offset c integer
 count p integer
 epoch p integer
 bytes p integer
 content h hash
 role i enumerator leader follower
 control p boolean
 producer_id p integer
 producer_epoch p integer
 base_sequence c integer
batch.deduplicated
 partition ni partition
 base_offset c integer
 count p integer
 producer_id p integer
 base_sequence c integer
batch.rejected
 partition ni partition
 error p error
 count p integer
 producer_id p integer
 base_sequence c integer
produce.handled
 partition ni partition
 client n name
 correlation_id c integer
 base_offset c integer
 count p integer
 duplicate p boolean
 error p error
produce.answered
 partition ni partition
 client n name
 correlation_id c integer
 error p error
 base_offset c integer
request.parked
 client n name
 api i api
 correlation_id c integer
hw.advanced
 partition ni partition
 hw c integer
 log_end_offset c integer
 role i enumerator leader follower
hw.lowered
 partition ni partition
 hw c integer
 from c integer
log.truncated
 partition ni partition
 to c integer
 from c integer
 hw c integer
log.recovered
 partition ni partition
 log_start_offset c integer
 log_end_offset c integer
 hw c integer
 cut_bytes p integer
 clean p boolean
log.deleted
 partition ni partition
 log_end_offset c integer
producers.expired
 partition ni partition
 count p integer
segment.rolled
 partition ni partition
 base_offset c integer
log.flushed
 partition ni partition
 offset c integer
state.digest
 partition ni partition
 role i enumerator leader follower
 epoch p integer
 log_start_offset c integer
 hw c integer
 log_end_offset c integer
 log_hash h hash
 producers_hash h hash
 producers p integer
record.made
 record c integer
 key h hash
 number p integer
record.sent
 partition ni partition
 record c integer
 count p integer
 batch c integer
 index p integer
record.refused
 record c integer
 count p integer
 error p error
batch.sent
 partition ni partition
 batch c integer
 attempt p integer
 to n name
 correlation_id c integer
 count p integer
 bytes p integer
 content h hash
 producer_id p integer
 producer_epoch p integer
 base_sequence c integer
batch.retried
 partition ni partition
 batch c integer
 attempt p integer
 error p error
batch.split
 partition ni partition
 batch c integer
 index p integer
 count p integer
 into c integer
batch.acknowledged
 partition ni partition
 batch c integer
 base_offset c integer
 count p integer
batch.failed
 partition ni partition
 batch c integer
 count p integer
 error p error
 outcome i enumerator failed unknown
producer.identified
 producer_id p integer
 producer_epoch p integer
leader.learned
 partition ni partition
 leader p integer
 epoch p integer
alarm.raised
 record c integer
 count p integer
application.stopped
 error p error
record.polled
 partition ni partition
 offset c integer
 count p integer
 batch_offset c integer
 index p integer
 content h hash
 epoch p integer
position.reset
 partition ni partition
 from c integer
 to c integer
 policy n name
record.taken
 partition ni partition
 offset c integer
 worker p integer
record.processed
 partition ni partition
 offset c integer
 worker p integer
 failed p boolean
record.effect
 partition ni partition
 offset c integer
 effect n name
 worker p integer
audit.read
 partition ni partition
 base_offset c integer
 count p integer
 content h hash
 epoch p integer
 control p boolean
audit.ended
 partition ni partition
 leader p integer
 log_start_offset c integer
 hw c integer
coordinator.started
 partition ni partition
 groups p integer
 offsets p integer
coordinator.stopped
 partition ni partition
member.joined
 group n name
 member n name
 client n name
 instance n name
member.left
 group n name
 member n name
 client n name
 departure i enumerator left expired late replaced
group.rebalancing
 group n name
 generation p integer
 client n name
 why i enumerator joined left subscription topics unstored
group.rebalanced
 group n name
 generation p integer
 members p integer
 protocol n name
partition.assigned
 group n name
 generation p integer
 partition ni partition
 member n name
 client n name
offsets.committed
 group n name
 partition ni partition
 offset c integer
 generation p integer
 client n name
offsets.expired
 group n name
 partition ni partition
 offset c integer
commit.rejected
 group n name
 partition ni partition
 offset c integer
 client n name
 error p error
partition.acquired
 group n name
 generation p integer
 partition ni partition
partition.revoked
 group n name
 generation p integer
 partition ni partition
 lost p boolean
commit.sent
 group n name
 partition ni partition
 offset c integer
 correlation_id c integer
 automatic p boolean
commit.answered
 group n name
 partition ni partition
 offset c integer
 error p error
record.derived
 record c integer
 partition ni partition
 offset c integer
record.parked
 partition ni partition
 offset c integer
record.recognised
 partition ni partition
 offset c integer
 worker p integer
row.written
 table n name
 client n name
 record c integer
row.undone
 table n name
 client n name
 record c integer
call.made
 service n name
 record c integer
 correlation_id c integer
call.answered
 service n name
 record c integer
 error p error
call.refused
 client n name
 record c integer
service.effect
 client n name
 record c integer
 effect n name
)";

}  // namespace

const StoredSchema& schema_of_format_1() {
    static const StoredSchema schema = [] {
        auto parsed = parse_schema(format_1.substr(1));
        ASSERT(parsed.has_value(), "history cannot be misspelt");
        return std::move(*parsed);
    }();
    return schema;
}

}  // namespace brokerscope::sim
