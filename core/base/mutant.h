#pragma once
// Deliberate mistakes, each at one place of the core or of the applications, to prove that the
// checks notice them.
//
// In the product `mutated(...)` is a constant false, and no trace of a mutant is compiled. The
// program tests/mutants/mutant_probe is built with BROKERSCOPE_MUTANTS: there one mutant at a time
// can be chosen, and with none chosen the core behaves, to the last bit of a trace hash, like the
// product.

#include <cstdint>

namespace brokerscope::core {

enum class Mutant : std::uint8_t {
    none,
    // The leader
    append_lost,              ///< a batch is acknowledged, and never written
    acks_all_as_one,          ///< acks=all does not wait for the replicas
    answer_lost,              ///< the dispatcher drops one answer and keeps the connection
    deduplication_off,        ///< a batch that was written before is written again
    hw_from_leader_alone,     ///< the high watermark is the end of the leader's own log
    isr_joined_too_early,     ///< a follower joins the ISR before it has what is committed
    leader_skips_offset,      ///< one batch is written an offset too far
    sequence_unchecked,       ///< a producer's batch is taken although one before it is missing
    sequence_unchecked_once,  ///< the same, for one batch in the middle
    fetch_unfenced,           ///< a follower of an older leader epoch is served, and counted
    wrong_partition,          ///< whatever is sent goes to partition 0
    // The follower
    fetch_ignores_epochs,    ///< nobody compares the histories of leader and follower
    truncates_one_too_few,   ///< a follower that must cut its log leaves one record too many
    truncates_one_too_many,  ///< a follower that must cut its log cuts one record more
    truncates_to_hw,         ///< a new follower cuts to its own watermark (before KIP-101)
    // The log
    index_off_by_one,            ///< the index answers with the entry behind the one asked for
    index_entry_misplaced,       ///< an entry in an index file points a byte too far
    recovery_cuts_one_too_many,  ///< a restart loses the last batch
    recovery_forgets_producers,  ///< a restart loses what is known of producers
    torn_tail_kept,              ///< a restart appends behind what a power loss left half written
    // The controller
    elects_outside_isr,  ///< any running replica may lead
    epoch_reused,        ///< a new leader gets the old one's epoch
    // The coordinator of a group
    commits_unread,      ///< a new coordinator forgets what was committed
    commit_unfenced,     ///< whoever was a member may commit, whatever generation it is of
    given_while_in_use,  ///< a member gets partitions that another one has not given back
    // Transactions
    aborts_unindexed,     ///< an aborted transaction gets no entry in the transaction index
    lso_ignored,          ///< the last stable offset is always the high watermark
    marker_skipped,       ///< the coordinator forgets the last partition of a transaction
    marker_flipped,       ///< the last partition of a commit gets an abort marker
    commit_aborts,        ///< every partition of a commit gets an abort marker
    txn_offsets_at_once,  ///< offsets in a transaction count before its marker
    txn_state_unread,     ///< a new coordinator forgets the partitions of open transactions
    // The clients
    assignment_incomplete,     ///< the member that assigns forgets a partition
    commit_too_far,            ///< a commit is one offset beyond what was processed
    consumer_goes_back,        ///< one poll ends an offset too early
    consumer_skips_record,     ///< one fetch begins an offset too late
    consumer_stalls,           ///< it stops fetching before the end
    failure_told_as_success,   ///< the application never hears of a failure
    moved_at_once,             ///< a cooperative group moves a partition without a pause between
    resent_with_new_sequence,  ///< a retry gets a sequence number of its own
    retry_goes_last,           ///< a retry queues up behind later batches
    unknown_told_as_failed,    ///< "certainly not written" where nobody can know
    // The applications
    inbox_without_key,      ///< the inbox takes the same record twice
    outbox_marked_at_once,  ///< a message counts as sent before anybody has it
    // The controller quorum
    votes_twice,               ///< a voter grants a second vote in the same epoch
    commits_without_majority,  ///< a leader commits metadata that only it has stored
    metadata_tail_kept,        ///< a follower keeps metadata records that its leader does not have
                               // Share groups
    share_lock_ignored,        ///< a leader delivers records that another member has locked
    share_updates_unread,      ///< a new share coordinator loads only the snapshots
    share_release_accepts,     ///< a leader treats a release like an accept
};

#ifdef BROKERSCOPE_MUTANTS

struct ChosenMutant {
    Mutant mutant = Mutant::none;
    int asked = 0;  ///< how often `mutated_once` was asked for it
};
inline ChosenMutant chosen_mutant;

inline bool mutated(Mutant mutant) { return chosen_mutant.mutant == mutant; }
/// True at one place in time only: the third time it is asked.
inline bool mutated_once(Mutant mutant) { return mutated(mutant) && ++chosen_mutant.asked == 3; }

#else

constexpr bool mutated(Mutant) { return false; }
constexpr bool mutated_once(Mutant) { return false; }

#endif

}  // namespace brokerscope::core
