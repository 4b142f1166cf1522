# The first member of a group of KIP-848 gets all partitions with its first heartbeat.
find
wait 1
find
beat a
members
----
-> COORDINATOR_NOT_AVAILABLE
controller-1 topic.created topic=__consumer_offsets
broker-3 coordinator.started partition=__consumer_offsets/0 groups=0 offsets=0
-> broker-3:9092
broker-3 group.rebalancing generation=0 client=a why=joined
broker-3 group.rebalanced generation=1 members=1 protocol=uniform
broker-3 partition.assigned partition=orders/0 client=a
broker-3 partition.assigned partition=orders/1 client=a
broker-3 partition.assigned partition=orders/2 client=a
-> a epoch 1: 0 1 2
-> Stable uniform, epoch 1, a@1: orders/0 orders/1 orders/2

# Another one comes. It gets what a has given back, and only when a has said so.
beat b
beat a
beat b
beat a
beat b
members
----
broker-3 group.rebalancing generation=1 client=b why=joined
broker-3 group.rebalanced generation=2 members=2 protocol=uniform
broker-3 partition.assigned partition=orders/0 client=a
broker-3 partition.assigned partition=orders/1 client=a
broker-3 partition.assigned partition=orders/2 client=b
-> b epoch 2:
-> a epoch 1: 0 1
-> b epoch 2:
-> a epoch 2: 0 1
-> b epoch 2: 2
-> Stable uniform, epoch 2, a@2: orders/0 orders/1, b@2: orders/2

# The coordinator dies. The next one reads the group from its log, and nobody has to move.
crash 3
wait 10
find from=2
beat a
beat b
members
commit a orders/0=5
commit b orders/2=5 generation=1
----
broker-1 coordinator.started partition=__consumer_offsets/0 groups=1 offsets=0
-> broker-1:9092
-> a epoch 2: 0 1
-> b epoch 2: 2
-> Stable uniform, epoch 2, a@2: orders/0 orders/1, b@2: orders/2
broker-1 offsets.committed partition=orders/0 offset=5 generation=2 client=a
-> a orders/0 NONE
broker-1 commit.rejected partition=orders/2 offset=5 client=b error=STALE_MEMBER_EPOCH
-> b orders/2 STALE_MEMBER_EPOCH

# a leaves, and b gets the rest with its next heartbeats. Nobody hears of b for a session.
beat a leaves=1
beat b
beat b
members
wait 46
members
groups
----
broker-1 member.left client=a departure=left
broker-1 group.rebalancing generation=2 client=a why=left
-> a epoch -1: 0 1
broker-1 group.rebalanced generation=3 members=1 protocol=uniform
broker-1 partition.assigned partition=orders/0 client=b
broker-1 partition.assigned partition=orders/1 client=b
broker-1 partition.assigned partition=orders/2 client=b
-> b epoch 3: 0 1 2
-> b epoch 3: 0 1 2
-> Stable uniform, epoch 3, b@3: orders/0 orders/1 orders/2
broker-1 member.left client=b departure=expired
broker-1 group.rebalancing generation=3 client=b why=left
broker-1 group.rebalanced generation=4 members=0
-> Empty uniform, epoch 4
-> billing consumer Empty consumer

# A classic member turns the empty group into a classic one.
join c
groups
delete
----
-> c MEMBER_ID_REQUIRED
-> billing classic Empty 
broker-1 offsets.expired partition=orders/0 offset=5
-> billing NONE
-> unheard-of GROUP_ID_NOT_FOUND
