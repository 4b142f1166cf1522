# Every broker drops its replicas, and the group its offsets.
find
wait 1
find
commit nobody orders/0=10 orders/1=20
drop
offsets
drop
----
-> COORDINATOR_NOT_AVAILABLE
controller-1 topic.created topic=__consumer_offsets
broker-3 coordinator.started partition=__consumer_offsets/0 groups=0 offsets=0
-> broker-3:9092
broker-3 offsets.committed partition=orders/0 offset=10 generation=-1 client=nobody
broker-3 offsets.committed partition=orders/1 offset=20 generation=-1 client=nobody
-> nobody orders/0 NONE
-> nobody orders/1 NONE
controller-1 topic.deleted topic=orders
broker-1 log.deleted partition=orders/0 log_end_offset=0
broker-1 log.deleted partition=orders/1 log_end_offset=0
broker-1 log.deleted partition=orders/2 log_end_offset=0
broker-2 log.deleted partition=orders/0 log_end_offset=0
broker-2 log.deleted partition=orders/1 log_end_offset=0
broker-2 log.deleted partition=orders/2 log_end_offset=0
broker-3 log.deleted partition=orders/0 log_end_offset=0
broker-3 log.deleted partition=orders/1 log_end_offset=0
broker-3 log.deleted partition=orders/2 log_end_offset=0
-> orders NONE
broker-3 offsets.expired partition=orders/0 offset=10
broker-3 offsets.expired partition=orders/1 offset=20
->
-> orders UNKNOWN_TOPIC_OR_PARTITION

# What is made again under the old name is another topic: nobody has an offset in it.
make
offsets
commit nobody orders/0=1
----
controller-1 topic.created topic=orders
->
broker-3 offsets.committed partition=orders/0 offset=1 generation=-1 client=nobody
-> nobody orders/0 NONE

# A broker that was away finds a log of a topic that is no more, and does not take it for the new one.
crash 2
drop
make
start 2
wait 15
offsets
----
controller-1 topic.deleted topic=orders
broker-1 log.deleted partition=orders/0 log_end_offset=0
broker-1 log.deleted partition=orders/1 log_end_offset=0
broker-1 log.deleted partition=orders/2 log_end_offset=0
broker-3 log.deleted partition=orders/0 log_end_offset=0
broker-3 log.deleted partition=orders/1 log_end_offset=0
broker-3 log.deleted partition=orders/2 log_end_offset=0
-> orders NONE
controller-1 topic.created topic=orders
broker-2 log.deleted partition=orders/0 log_end_offset=0
broker-2 log.deleted partition=orders/1 log_end_offset=0
broker-2 log.deleted partition=orders/2 log_end_offset=0
broker-3 offsets.expired partition=orders/0 offset=1
->
