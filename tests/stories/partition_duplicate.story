# Follower 3 has caught up but is not in the ISR yet, so the high watermark waits for it.
leader epoch=1 isr=1
fetch replica=2 offset=0 epoch=1
fetch replica=3 offset=0 epoch=1
verdict pe=2 isr=1,2
produce pid=7 pepoch=0 seq=0
fetch replica=2 offset=1 epoch=1
wait 31
acked hw=1
----
leader.started epoch=1 log_end_offset=0 hw=0 isr=[1]
isr.proposed isr=[1, 2]
read nothing, hw 0
read nothing, hw 0
isr.adopted partition_epoch=2 isr=[1, 2]
batch.appended base_offset=0 count=1 epoch=1 role=leader
offset 0, to be answered at hw 1
read nothing, hw 0
waiting

# After replica.lag.time.max.ms it no longer counts. A retry appends nothing, but the leader still
# recomputes the high watermark (Partition.appendRecordsToLeader).
produce pid=7 pepoch=0 seq=0
acked hw=1
----
batch.deduplicated base_offset=0 count=1
hw.advanced hw=1 log_end_offset=1
offset 0, to be answered at hw 1
acknowledged
