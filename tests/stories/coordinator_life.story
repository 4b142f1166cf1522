# Nobody has ever asked for a coordinator: the first who does has the offsets topic made, and is to
# ask again.
find
wait 1
find from=3
----
-> COORDINATOR_NOT_AVAILABLE
controller-1 topic.created topic=__consumer_offsets
broker-3 coordinator.started partition=__consumer_offsets/0 groups=0 offsets=0
-> broker-3:9092

# Any other broker sends the client away.
groups from=2
offsets from=2
----
-> NOT_COORDINATOR

# A group of two comes to its assignment.
enter a
enter b
wait 10
sync b
sync a a=orders/0,orders/1 b=orders/2
describe
groups
----
broker-3 group.rebalancing generation=0 client=a why=joined
…
…
-> b joined generation 1
-> a joined generation 1, leads 2
…
broker-3 group.rebalanced generation=1 members=2 protocol=range
broker-3 partition.assigned partition=orders/0 client=a
broker-3 partition.assigned partition=orders/1 client=a
broker-3 partition.assigned partition=orders/2 client=b
-> b has orders/2
-> a has orders/0 orders/1
-> Stable range, a: orders/0 orders/1, b: orders/2
-> billing classic Stable consumer

# Both read on and commit. A commit is answered when it is replicated.
commit a orders/0=5 orders/1=7
commit b orders/2=3
offsets
heartbeat a
----
broker-3 offsets.committed partition=orders/0 offset=5 generation=1 client=a
broker-3 offsets.committed partition=orders/1 offset=7 generation=1 client=a
-> a orders/0 NONE
-> a orders/1 NONE
broker-3 offsets.committed partition=orders/2 offset=3 generation=1 client=b
-> b orders/2 NONE
-> orders/0=5 orders/1=7 orders/2=3
-> a NONE

# b leaves; a learns it from its heartbeat, joins again and has everything.
leave b
heartbeat a
join a
sync a a=orders/0,orders/1,orders/2
offsets
----
broker-3 member.left client=b departure=left
broker-3 group.rebalancing generation=1 client=b why=left
-> b NONE
-> a REBALANCE_IN_PROGRESS
-> a joined generation 2, leads 1
broker-3 group.rebalanced generation=2 members=1 protocol=range
broker-3 partition.assigned partition=orders/0 client=a
broker-3 partition.assigned partition=orders/1 client=a
broker-3 partition.assigned partition=orders/2 client=a
-> a has orders/0 orders/1 orders/2
-> orders/0=5 orders/1=7 orders/2=3

# a dies without a word: after its session the group is empty. Its offsets stay.
wait 11
groups
offsets
----
broker-3 member.left client=a departure=expired
broker-3 group.rebalancing generation=2 client=a why=left
broker-3 group.rebalanced generation=3 members=0
-> billing classic Empty consumer
-> orders/0=5 orders/1=7 orders/2=3
