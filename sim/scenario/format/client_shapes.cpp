// The clients: what they send, and how they process what they read.

#include "sim/scenario/format/binding.h"
#include "sim/scenario/scenario.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

const Shape template_shape{.what = "a string", .scalar = Form::text_with_n};
const Shape value_shape{
    .what = "a string or null", .scalar = Form::text_with_n, .may_be_null = true};
const Shape expression_shape{.what = "an expression", .scalar = Form::expression};

const Shape compress_shape{
    .what = "a compression ratio", .scalar = Form::integer, .least = 1, .most = 1'000};
const Shape partition_number_shape{
    .what = "a partition number", .scalar = Form::integer, .least = 0, .most = INT32_MAX};
const Shape record_count_shape{
    .what = "a number of records", .scalar = Form::integer, .least = 1, .most = 1'000'000'000};
const Shape send_count_shape{
    .what = "a number of records", .scalar = Form::integer, .least = 0, .most = 1'000'000'000};
const Shape calls_shape{.what = "a service, or a list of them",
                        .scalar = Form::id,
                        .item = &service_name_shape,
                        .items_least = 1,
                        .items_most = 100};
const Shape aborts_shape{.what = "a transaction number, or a list of them",
                         .scalar = Form::integer,
                         .least = 1,
                         .item = &count_shape,
                         .items_most = 1'000};
constexpr std::string_view ending_words[] = {"commit", "abort", "never", "next"};
const Shape ending_shape{.what = "the end of a transaction", .words = ending_words};
constexpr Key transaction_keys[] = {
    {"records",
     &record_count_shape,
     {},
     "records in each transaction; default: the whole entry",
     member<&Transactions::records>},
    {"abort",
     &aborts_shape,
     {},
     "the transactions that the application aborts, counted from 1",
     member<&Transactions::abort>},
    {"end", &ending_shape, "commit",
     "after the last record: commit, abort, never, or next to continue with the next entry",
     member<&Transactions::end>},
};
const Shape transaction_shape{
    .what = "transactions", .words = ending_words, .keys = transaction_keys, .word_key = "end"};
constexpr Key send_keys[] = {
    {"topic", &topic_name_shape, {}, "the topic to produce to", member<&Send::topic>},
    {"calls",
     &calls_shape,
     {},
     "services to call, in order, instead of producing to a topic",
     member<&Send::calls>},
    {"parallel", &boolean_shape, "false", "call all the services in parallel",
     member<&Send::parallel>.only_with("calls")},
    {"partition",
     &partition_number_shape,
     {},
     "the partition to produce to, regardless of the key",
     member<&Send::partition>},
    {"count",
     &send_count_shape,
     {},
     "number of records; with 0, only send actions send any",
     member<&Send::count>.always()},
    {"every",
     &duration_shape,
     {},
     "interval between records; by default all are sent immediately",
     member<&Send::every>.always()},
    {"rate", &rate_shape, {}, "records per second, as an alternative to every"},
    {"start",
     &instant_shape,
     {},
     "time of the first record; default 0s",
     member<&Send::start>.always()},
    {"from", &instant_shape, {}, "an alias for start"},
    {"to", &instant_shape, {}, "end time; no record is sent at or after it", member<&Send::to>},
    {"key",
     &template_shape,
     {},
     "key template; {n} is the record number, from 1, and {{ is a literal brace",
     member<&Send::key>},
    {"value",
     &value_shape,
     {},
     "value template, like key, or JSON; null sends a tombstone",
     member<&Send::value>},
    {"size",
     &size_shape,
     {},
     "size of random values, generated from the seed",
     member<&Send::size>},
    {"ratio",
     &compress_shape,
     {},
     "compression ratio of the random values",
     member<&Send::ratio>.only_with("size")},
    {"timestamp",
     &words_shape,
     {},
     "milliseconds since 1970, which may use n, or a time such as now - 7d; default: now",
     member<&Send::timestamp>},
    {"number",
     &expression_shape,
     {},
     "an expression for the record's position in the business order across all clients",
     member<&Send::number>},
    {"wait", &boolean_shape, "false",
     "wait for the result of each send before sending the next record", member<&Send::wait>},
    {"transaction",
     &transaction_shape,
     {},
     "how a transactional producer commits these records",
     member<&Send::transactions>},
};
constexpr auto send_more_keys = [] {
    std::array<Key, std::size(send_keys) + 1> keys{};
    keys.front() = {"client", &id_shape, required, "the client that sends the records",
                    member<&SendMore::client>};
    std::ranges::copy(send_keys, keys.begin() + 1);
    return keys;
}();
const Shape send_shape{.what = "a send entry, or a list of them",
                       .item = &send_entry_shape,
                       .items_least = 1,
                       .items_most = 1'000,
                       .keys = send_keys};

const Shape script_end_shape{.what = "the end of a transaction",
                             .words = std::span(ending_words).first(3)};
constexpr Key scripted_keys[] = {
    {"send", &send_shape, required, "the records of the transaction, entry after entry"},
    {"end", &script_end_shape, "commit", "commit, abort, or never to leave it open"},
    {"at", &instant_shape, {}, "when it begins; default: after the previous one"},
};
const Shape scripted_shape{.what = "a transaction", .keys = scripted_keys};
const Shape script_shape{.what = "a list of transactions",
                         .item = &scripted_shape,
                         .items_least = 1,
                         .items_most = 1'000};

constexpr Key takes_keys[] = {
    {"record",
     &record_shape,
     {},
     "the record that this entry applies to; default: all records",
     member<&Takes::record>},
    {"is", &latency_shape, required, "the processing time", member<&Takes::is>},
};
const Shape takes_entry_shape{
    .what = "a processing time", .scalar = Form::latency, .keys = takes_keys, .word_key = "is"};
const Shape takes_shape{.what = "a processing time, or a list of them",
                        .scalar = Form::latency,
                        .item = &takes_entry_shape,
                        .items_least = 1,
                        .items_most = 1'000};
const Shape thread_count_shape{
    .what = "a number of threads", .scalar = Form::integer, .least = 1, .most = 1'000};
constexpr std::string_view by_words[] = {"record", "key", "partition"};
const Shape by_shape{.what = "the assignment of records to threads", .words = by_words};
constexpr Key threads_keys[] = {
    {"count", &thread_count_shape, "1", "number of worker threads", member<&Process::threads>},
    {"by", &by_shape, "record",
     "record: any thread takes any record; key or partition: one thread per key or partition",
     member<&Process::threads_by>},
};
const Shape threads_shape{.what = "threads",
                          .scalar = Form::integer,
                          .least = 1,
                          .most = 1'000,
                          .keys = threads_keys,
                          .word_key = "count"};
constexpr Key fails_keys[] = {
    {"record", &record_shape, required, "the record that fails to process", member<&Fails::record>},
    {"until",
     &instant_shape,
     {},
     "the time from which processing succeeds; default: never",
     member<&Fails::until>},
};
const Shape fails_entry_shape{.what = "a failure", .keys = fails_keys};
const Shape fails_shape{.what = "a list of failures", .item = &fails_entry_shape};
constexpr std::string_view on_error_words[] = {"retry", "skip",    "park-key",
                                               "stop",  "release", "reject"};
constexpr Key dead_letter_keys[] = {
    {"dead-letter", &topic_name_shape, required, "the dead-letter topic for records that fail",
     member<&Process::dead_letter>},
};
const Shape on_error_shape{
    .what = "the error policy", .words = on_error_words, .keys = dead_letter_keys};
/// Each policy is a word, except that a dead-letter topic is a map.
struct ErrorPolicy {
    using Owner = Process;
    static void read(const ShapedValue& view, Process& process, const Reading& reading) {
        read_value(view, process.on_error, reading);
        if (view.is_map()) process.on_error = OnError::dead_letter;
        read_keys(view, process, reading);
    }
    static std::string write(const Process& process, const Shape& shape) {
        return process.on_error == OnError::dead_letter ? write_value(process, shape)
                                                        : write_value(process.on_error, shape);
    }
};
constexpr std::string_view on_revoke_words[] = {"commit", "nothing"};
const Shape on_revoke_shape{.what = "the action on partition revocation", .words = on_revoke_words};
constexpr std::string_view when_words[] = {"after",          "before", "stored", "with-output",
                                           "in-transaction", "auto",   "never"};
const Shape when_shape{.what = "the commit mode", .words = when_words};
constexpr std::string_view every_words[] = {"poll", "record"};
const Shape every_shape{.what = "the commit frequency",
                        .scalar = Form::integer,
                        .words = every_words,
                        .least = 1,
                        .most = 1'000'000};
constexpr std::string_view offset_words[] = {"next", "last"};
const Shape offset_shape{.what = "the offset to commit", .words = offset_words};
constexpr std::string_view upto_words[] = {"contiguous", "highest"};
const Shape upto_shape{.what = "the commit range", .words = upto_words};
constexpr std::string_view on_refusal_words[] = {"ignore", "retry", "stop"};
const Shape on_refusal_shape{.what = "the policy for rejected commits", .words = on_refusal_words};
constexpr Key commit_keys[] = {
    {"when", &when_shape, "after", "when offsets are committed", member<&Commit::when>},
    {"every", &every_shape, "poll",
     "commit once per poll, after each record, or after this number of records",
     member<&Commit::every>},
    {"async", &boolean_shape, "false", "commit asynchronously, without waiting for the response",
     member<&Commit::async>},
    {"offset", &offset_shape, "next",
     "next: the next offset to read; last: the last processed offset (an off-by-one bug)",
     member<&Commit::last>},
    {"upto", &upto_shape, "contiguous",
     "contiguous: up to the first unfinished record; highest: past unfinished records",
     member<&Commit::highest>},
    {"rescan", &boolean_shape, "false",
     "with when: stored, process stored but unfinished records after a restart",
     member<&Commit::rescan>},
    {"epoch", &boolean_shape, "false",
     "commit each offset with its leader epoch, so that a restart detects a truncation (KIP-320)",
     member<&Commit::has_epoch>.if_changed()},
    {"on.refusal", &on_refusal_shape, "ignore", "what the application does when a commit fails",
     member<&Commit::on_refusal>.if_changed()},
};
const Shape commit_shape{
    .what = "a commit", .words = when_words, .keys = commit_keys, .word_key = "when"};
constexpr std::string_view inbox_words[] = {"none", "check-first", "insert-first"};
const Shape inbox_shape{.what = "an inbox", .words = inbox_words};
constexpr std::string_view unique_words[] = {"id"};
const Shape unique_shape{.what = "the inbox's unique key", .words = unique_words};
constexpr Key sink_keys[] = {
    {"sqlite", &id_shape, required,
     "the database's name; clients with the same name share it and its inbox",
     member<&Sink::table>},
    {"inbox", &inbox_shape, "none", "how duplicate records are detected", member<&Sink::inbox>},
    {"unique", &unique_shape, "id", "the inbox's unique key: the record's business ID",
     member<&Sink::unique>},
    {"ttl", &duration_shape, {}, "time after which inbox entries expire", member<&Sink::ttl>},
};
const Shape sink_shape{.what = "a sink", .keys = sink_keys};
constexpr std::string_view on_abort_words[] = {"rewind", "continue"};
const Shape on_abort_shape{.what = "the action after an abort", .words = on_abort_words};
constexpr Key process_keys[] = {
    {"takes", &takes_shape, "0s",
     "processing time per record; in a list, the first matching entry applies",
     member<&Process::takes>},
    {"threads",
     &threads_shape,
     {},
     "the number of worker threads, and how records are assigned to them",
     nested<Process>.always()},
    {"fails", &fails_shape, {}, "records that fail to process", member<&Process::fails>},
    {"on.error", &on_error_shape, "retry",
     "what to do when processing fails: retry, skip, {dead-letter: TOPIC}, park-key or stop; a "
     "share consumer can also release or reject",
     converted<ErrorPolicy>},
    {"renew",
     &duration_shape,
     {},
     "how often a share consumer renews the locks of unfinished records",
     member<&Process::renew>},
    {"hands.over", &boolean_shape, "false",
     "hand records to the worker threads and keep polling while they work",
     member<&Process::hands_over>.if_changed()},
    {"on.revoke", &on_revoke_shape, "commit",
     "what to do when partitions are revoked: commit finished work, or nothing",
     negated<&Process::commits_on_revoke>.if_changed()},
    {"effect",
     &id_shape,
     {},
     "the name of a side effect that is counted per record, such as charge",
     member<&Process::effect>},
    {"emit",
     &topic_name_shape,
     {},
     "the topic that gets one record for each processed record",
     member<&Process::emit>},
    {"commit", &commit_shape, "auto", "when and how offsets are committed",
     member<&Process::commit>.if_changed()},
    {"abort",
     &aborts_shape,
     {},
     "the transactions that the application aborts, counted from 1",
     member<&Process::abort>},
    {"on.abort", &on_abort_shape, "rewind",
     "after an abort: rewind to the transaction's first record, or continue after its last",
     negated<&Process::rewinds>.if_changed()},
    {"sink",
     &sink_shape,
     {},
     "the database that side effects are written to",
     member<&Process::sink>},
};
const Shape process_shape{.what = "the processing settings", .keys = process_keys};

constexpr std::string_view profile_words[] = {
    "java-4.1", "java", "java-3.0", "librdkafka-2.0", "librdkafka-1.8", "sarama", "outside"};
const Shape profile_shape{.what = "a client profile", .words = profile_words};
constexpr std::string_view on_failure_words[] = {"alarm", "ignore", "stop", "resend"};
const Shape on_failure_shape{.what = "the policy for failed sends", .words = on_failure_words};
constexpr std::string_view on_restart_words[] = {"next", "resend", "again"};
const Shape on_restart_shape{.what = "the restart policy", .words = on_restart_words};
const Shape producer_shape{
    .what = "producer settings", .keys = include_keys, .names = Names::producer_settings};
const Shape consumer_shape{
    .what = "consumer settings", .keys = include_keys, .names = Names::consumer_settings};
const Shape assign_shape{.what = "a list of partitions",
                         .scalar = Form::partition,
                         .item = &partition_shape,
                         .items_least = 1,
                         .items_most = 1'000};
const Shape subscribe_shape{.what = "a topic, or a list of them",
                            .scalar = Form::name,
                            .item = &topic_name_shape,
                            .items_least = 1,
                            .items_most = 1'000};
constexpr std::string_view seek_words[] = {"beginning", "end"};
const Shape seek_shape{
    .what = "beginning, end or a time", .scalar = Form::duration, .words = seek_words};
struct SeekTarget {
    using Owner = ConsumerSpec;
    static void read(const ShapedValue& view, ConsumerSpec& consumer, const Reading& reading) {
        if (!view.in_file()) return;
        Seek& seek = consumer.seek.emplace(Seek::To::time, view.instant());
        if (std::ranges::contains(seek_words, view.text())) read_value(view, seek.to, reading);
    }
    static std::string write(const ConsumerSpec& consumer, const Shape& shape) {
        if (!consumer.seek) return {};
        const auto [to, time] = *consumer.seek;
        return to == Seek::To::time ? write_value(time - core::Instant{}, shape)
                                    : write_value(to, shape);
    }
};
constexpr std::string_view write_order_words[] = {"database-first", "queue-first", "outbox"};
const Shape write_shape{.what = "the write order", .words = write_order_words};
const Shape rollback_shape{.what = "a list of records", .item = &record_shape};
constexpr Key database_keys[] = {
    {"write", &write_shape, "database-first",
     "the order of the database write and the send: database-first, queue-first or outbox",
     member<&DatabaseSpec::write>},
    {"rollback",
     &rollback_shape,
     {},
     "records whose database transaction is rolled back",
     member<&DatabaseSpec::rollback>},
    {"relay.every", &duration_shape, "100ms",
     "with outbox, how often the relay polls for unsent records",
     member<&DatabaseSpec::relay_every>},
};
const Shape table_shape{.what = "a database table", .keys = database_keys};
const Shape database_shape{
    .what = "a map of topics", .own_names = Form::name, .value = &table_shape};
const Shape instances_shape{
    .what = "a number of instances", .scalar = Form::integer, .least = 0, .most = 100};
constexpr std::string_view no_quota[] = {"none"};
const Shape byte_rate_shape{.what = "a byte rate", .scalar = Form::bandwidth, .words = no_quota};
const Shape percentage_shape{.what = "a percentage, without the % sign",
                             .scalar = Form::integer,
                             .words = no_quota,
                             .least = 1,
                             .most = 100'000};
constexpr Key quota_keys[] = {
    {"producer.byte.rate",
     &byte_rate_shape,
     {},
     "bytes per second that the client may produce to each broker",
     member<&Quota::producer_byte_rate>},
    {"consumer.byte.rate",
     &byte_rate_shape,
     {},
     "bytes per second that the client may fetch from each broker",
     member<&Quota::consumer_byte_rate>},
    {"request.percentage",
     &percentage_shape,
     {},
     "percentage of one broker thread's time that the client's requests may use",
     member<&Quota::request_percentage>},
};
const Shape quota_shape{.what = "a quota", .keys = quota_keys};
constexpr auto set_quota_keys = [] {
    std::array<Key, std::size(quota_keys) + 1> keys{};
    keys.front() = {"client",
                    &id_shape,
                    {},
                    "the client; if omitted, sets the default quota for clients without their own",
                    member<&SetQuota::client>};
    std::ranges::copy(quota_keys, keys.begin() + 1);
    return keys;
}();
constexpr Key client_keys[] = {
    {"profile", &profile_shape, "java-4.1", "the client library whose defaults and behavior apply",
     member<&Client::profile>},
    {"instances", &instances_shape, "1",
     "number of instances; several are named NAME-1, NAME-2 and so on"},
    {"start", &duration_shape, "0s", "when the client's process starts", member<&Client::start>},
    {"rack", &id_shape, {}, "the rack or site with which the client fails", member<&Client::rack>},
    {"restart.after",
     &duration_shape,
     {},
     "restarts the application this long after it stops with an error, at most five times",
     member<&Client::restart_after>},
    {"quota", &quota_shape, {}, "the client's quota on each broker", member<&Client::quota>},
    {"producer", &producer_shape, {}, "producer settings, by their Kafka names"},
    {"send", &send_shape, {}, "the records that the client produces"},
    {"on.failure", &on_failure_shape, "alarm",
     "what the application does when a send fails after the last retry",
     member<&ProducerSpec::on_failure>},
    {"on.restart", &on_restart_shape, "next", "what the application sends after a restart",
     member<&ProducerSpec::on_restart>},
    {"close.timeout",
     &duration_shape,
     {},
     "how long the producer waits for outstanding responses when it closes",
     member<&ProducerSpec::close_timeout>},
    {"database",
     &database_shape,
     {},
     "database rows that the application writes along with its records"},
    {"consumer", &consumer_shape, {}, "consumer settings, by their Kafka names"},
    {"share-consumer", &consumer_shape, {}, "the same for a member of a share group (Kafka 4.2)"},
    {"assign",
     &assign_shape,
     {},
     "the partitions to consume, assigned manually",
     member<&ConsumerSpec::assign>},
    {"subscribe",
     &subscribe_shape,
     {},
     "the topics to consume as a member of a consumer group",
     member<&ConsumerSpec::subscribe>},
    {"seek",
     &seek_shape,
     {},
     "where to start consuming, regardless of committed offsets",
     converted<SeekTarget>},
    {"process", &process_shape, {}, "how the application processes consumed records"},
    {"transactions", &script_shape, {}, "transactions, one after the other, instead of send"},
};

}  // namespace

const Shape send_entry_shape{.what = "a send entry", .keys = send_keys};
const Shape client_shape{.what = "a client", .keys = client_keys};
const Shape send_more_shape{.what = "records to send", .keys = send_more_keys};
const Shape set_quota_shape{.what = "a client and its quota", .keys = set_quota_keys};
const Shape client_list_shape{
    .what = "a map of clients", .own_names = Form::id, .value = &client_shape};

}  // namespace brokerscope::sim::scenario
