// The top of the file, the cluster and the clients.

#include "sim/scenario/fault_models.h"
#include "sim/scenario/shape.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

using Words = std::string_view;

const Shape template_shape{.what = "a string", .scalar = Form::text_with_n};
const Shape value_shape{
    .what = "a string or null", .scalar = Form::text_with_n, .may_be_null = true};
const Shape expression_shape{.what = "an expression", .scalar = Form::expression};
const Shape size_shape{.what = "a size", .scalar = Form::size};
const Shape rate_shape{.what = "a rate", .scalar = Form::rate};

constexpr Words disk_profiles[] = {"hdd", "ssd", "nvme", "memory", "none"};
constexpr Words off_word[] = {"off"};
const Shape disk_like_shape{.what = "a disk profile", .words = disk_profiles};
const Shape disk_time_shape{.what = "a disk time", .scalar = Form::duration, .words = off_word};
const Shape disk_speed_shape{
    .what = "a disk throughput", .scalar = Form::bandwidth, .words = off_word};
const Shape disk_memory_shape{.what = "a size", .scalar = Form::size, .words = off_word};
const Shape disk_share_shape{
    .what = "a percentage of the page cache", .scalar = Form::share, .words = off_word};
constexpr Key disk_profile_keys[] = {
    {"like", &disk_like_shape, "ssd",
     "the built-in profile that supplies every value not set here"},
    {"latency", &disk_time_shape, {}, "latency of every request to the device"},
    {"seek",
     &disk_time_shape,
     {},
     "seek time of a request that is not sequential with the previous one"},
    {"rotation",
     &disk_time_shape,
     {},
     "time of one rotation; a request that seeks also waits half of it"},
    {"throughput", &disk_speed_shape, {}, "throughput of the device"},
    {"pieces",
     &disk_memory_shape,
     {},
     "size of the fragments that files are stored in; off: files are contiguous"},
    {"page.cache", &disk_memory_shape, {}, "size of the page cache; default 1GiB"},
    {"read.ahead",
     &disk_memory_shape,
     {},
     "maximum read-ahead beyond the requested bytes; default 128KiB"},
    {"writeback",
     &disk_time_shape,
     {},
     "age at which dirty pages are written without an fsync; default 30s"},
    {"dirty.background",
     &disk_share_shape,
     {},
     "percentage of dirty pages at which writeback starts immediately; default 10%"},
    {"dirty.limit",
     &disk_share_shape,
     {},
     "percentage of dirty pages at which writers block; default 20%"},
};
const Shape disk_profile_shape{.what = "a disk profile",
                               .words = disk_profiles,
                               .keys = disk_profile_keys,
                               .word_key = "like"};
constexpr Words file_systems[] = {"ext4", "posix"};
const Shape file_system_shape{.what = "a file system", .words = file_systems};
constexpr Key disk_keys[] = {
    {"profile", &disk_profile_shape, "ssd",
     "hdd, ssd, nvme, memory or none, or a map of disk parameters"},
    {"file.system", &file_system_shape, "ext4",
     "ext4, or posix, where an fsync of a file does not make its directory entry durable"},
    {"size", &size_shape, {}, "the capacity of the disk; default: unlimited"},
};
const Shape disk_shape{
    .what = "a disk", .words = disk_profiles, .keys = disk_keys, .word_key = "profile"};

const Shape broker_settings_shape{.what = "broker settings", .names = Names::broker_settings};
const Shape topic_settings_shape{.what = "topic settings", .names = Names::topic_settings};

const Shape include_shape{
    .what = "a file name, or a list of them", .scalar = Form::text, .item = &words_shape};
constexpr Key include_keys[] = {
    {"include", &include_shape, {}, "real configuration files, relative to the scenario file"},
};

constexpr Key broker_keys[] = {
    {"id", &id_shape, {}, "the broker's ID, or a name that ends in it, such as broker-1", true},
    {"rack", &id_shape, {}, "the broker's rack"},
    {"disk", &disk_shape, {}, "the broker's disk, if it differs from cluster.disk"},
    {"config", &broker_settings_shape, {}, "settings for this broker only"},
    include_keys[0],
};
const Shape broker_shape{.what = "a broker", .keys = broker_keys};
const Shape brokers_shape{.what = "a number of brokers, or a list of them",
                          .scalar = Form::integer,
                          .least = 1,
                          .most = 100,
                          .item = &broker_shape,
                          .items_least = 1,
                          .items_most = 100};

constexpr Words one_controller[] = {"1"};
constexpr Words quorums[] = {"3", "5"};
const Shape controllers_shape{.what = "a number of controllers",
                              .words = one_controller,
                              .pending_words = quorums,
                              .pending_map = true};

const Shape release_shape{.what = "a version of Kafka", .scalar = Form::release};
const Shape fix_shape{.what = "a Kafka fix", .scalar = Form::fix};
const Shape fixes_shape{.what = "a list of fixes", .item = &fix_shape};

constexpr Words no_cpu[] = {"none"};
constexpr Words copies_words[] = {"zero", "four"};
const Shape copies_shape{.what = "the number of memory copies", .words = copies_words};
constexpr Key cpu_keys[] = {
    {"per.request", &duration_shape, "50us", "CPU time per request"},
    {"per.KiB", &duration_shape, "500ns", "CPU time per KiB of a request"},
    {"copies", &copies_shape, "zero",
     "zero: zero-copy transfer from page cache to socket; four: the bytes are copied four times"},
};
const Shape cpu_shape{.what = "the CPU settings", .words = no_cpu, .keys = cpu_keys};

const Shape between_shape{
    .what = "the two ends of a link", .item = &id_shape, .items_least = 2, .items_most = 2};
constexpr Key link_keys[] = {
    {"between",
     &between_shape,
     {},
     "the two ends: node names, or rack-NAME for a rack's switch",
     true},
    {"latency", &latency_shape, {}, "one-way latency; default: the network's latency"},
    {"bandwidth", &bandwidth_shape, {}, "bandwidth of this link; default: the network's bandwidth"},
};
const Shape link_shape{.what = "a link", .keys = link_keys};
const Shape links_shape{.what = "a list of links", .item = &link_shape};
constexpr Key network_keys[] = {
    {"latency", &latency_shape, "500us", "one-way latency between two nodes"},
    {"bandwidth", &bandwidth_shape, "1GB/s", "bandwidth of a link in each direction"},
    {"links",
     &links_shape,
     {},
     "the network topology; by default every pair of nodes has a direct link"},
};
const Shape network_shape{.what = "a network", .keys = network_keys};

const Shape broker_number_shape{
    .what = "a broker ID", .scalar = Form::integer, .least = 0, .most = 2'999};
const Shape replica_list_shape{.what = "the replicas of a partition, leader first",
                               .item = &broker_number_shape,
                               .items_least = 1,
                               .items_most = 8};
const Shape replicas_shape{.what = "a list of replicas for each partition",
                           .item = &replica_list_shape,
                           .items_least = 1,
                           .items_most = 1'000};
const Shape factor_shape{
    .what = "the replication factor", .scalar = Form::integer, .least = 1, .most = 8};
constexpr Key topic_keys[] = {
    {"partitions",
     &partitions_shape,
     {},
     "number of partitions; default: the brokers' num.partitions"},
    {"replication.factor",
     &factor_shape,
     {},
     "number of replicas of each partition; default: the brokers' default.replication.factor"},
    {"replicas",
     &replicas_shape,
     {},
     "replica assignment: a list of broker IDs for each partition, preferred leader first"},
    {"config", &topic_settings_shape, {}, "topic settings, by their Kafka names"},
    include_keys[0],
};
constexpr std::string_view topic_words[] = {"automatic"};
const Shape topic_shape{.what = "a topic", .words = topic_words, .keys = topic_keys};
const Shape topics_shape{.what = "a map of topics", .own_names = Form::name, .value = &topic_shape};

constexpr auto create_topic_keys = [] {
    std::array<Key, std::size(topic_keys)> keys{};
    keys.front() = {"topic", &topic_name_shape, {}, "the name of the new topic", true};
    std::copy_n(topic_keys, keys.size() - 1, keys.begin() + 1);  // without "include"
    return keys;
}();

constexpr Key cluster_keys[] = {
    {"brokers", &brokers_shape, "3",
     "the number of brokers, or a list of brokers with names, racks and disks"},
    {"controllers", &controllers_shape, "1", "number of KRaft controllers"},
    {"config", &broker_settings_shape, {}, "broker settings, by their Kafka names"},
    {"version", &release_shape, "4.1", "the release of Kafka whose behavior is simulated"},
    {"without",
     &fixes_shape,
     {},
     "Kafka fixes to disable, to reproduce the behavior of older versions"},
    {"cpu", &cpu_shape, {}, "simulated CPU time of the brokers"},
    {"network", &network_shape, {}, "latency, bandwidth and topology of the network"},
    {"disk", &disk_shape, {}, "the disks of brokers and controllers"},
    {"topics",
     &topics_shape,
     {},
     "topics that exist from the start, or that are created automatically"},
    include_keys[0],
};

const Shape compress_shape{
    .what = "a compression ratio", .scalar = Form::integer, .least = 1, .most = 1'000};
const Shape partition_number_shape{
    .what = "a partition number", .scalar = Form::integer, .least = 0, .most = INT32_MAX};
const Shape record_count_shape{
    .what = "a number of records", .scalar = Form::integer, .least = 1, .most = 1'000'000'000};
const Shape calls_shape{.what = "a service, or a list of them",
                        .scalar = Form::id,
                        .item = &id_shape,
                        .items_least = 1,
                        .items_most = 100};
constexpr Key send_keys[] = {
    {"topic", &topic_name_shape, {}, "the topic to produce to"},
    {"calls", &calls_shape, {}, "services to call, in order, instead of producing to a topic"},
    {"parallel", &boolean_shape, "false", "call all the services in parallel"},
    {"partition",
     &partition_number_shape,
     {},
     "the partition to produce to, regardless of the key"},
    {"count", &record_count_shape, {}, "number of records"},
    {"every", &duration_shape, {}, "interval between records; by default all are sent immediately"},
    {"rate", &rate_shape, {}, "records per second, as an alternative to every"},
    {"start", &instant_shape, {}, "time of the first record; default 0s"},
    {"from", &instant_shape, {}, "an alias for start"},
    {"to", &instant_shape, {}, "end time; no record is sent at or after it"},
    {"key",
     &template_shape,
     {},
     "key template; {n} is the record number, from 1, and {{ is a literal brace"},
    {"value", &value_shape, {}, "value template, like key, or JSON; null sends a tombstone"},
    {"timestamp",
     &words_shape,
     {},
     "milliseconds since 1970, which may use n, or a time such as now - 7d; default: now"},
    {"size", &size_shape, {}, "size of random values, generated from the seed"},
    {"ratio", &compress_shape, {}, "compression ratio of the random values"},
    {"number",
     &expression_shape,
     {},
     "an expression for the record's position in the business order across all clients"},
    {"wait", &boolean_shape, "false",
     "wait for the result of each send before sending the next record"},
};
constexpr auto send_more_keys = [] {
    std::array<Key, std::size(send_keys) + 1> keys{};
    keys.front() = {"client", &id_shape, {}, "the client that sends the records", true};
    std::ranges::copy(send_keys, keys.begin() + 1);
    return keys;
}();
const Shape send_entry_shape{.what = "a send entry", .keys = send_keys};
const Shape send_shape{.what = "a send entry, or a list of them",
                       .item = &send_entry_shape,
                       .items_least = 1,
                       .items_most = 1'000,
                       .keys = send_keys};

constexpr Key takes_keys[] = {
    {"record", &record_shape, {}, "the record that this entry applies to; default: all records"},
    {"is", &latency_shape, {}, "the processing time", true},
};
const Shape takes_entry_shape{
    .what = "a processing time", .scalar = Form::latency, .keys = takes_keys};
const Shape takes_shape{.what = "a processing time, or a list of them",
                        .scalar = Form::latency,
                        .item = &takes_entry_shape,
                        .items_least = 1,
                        .items_most = 1'000};
const Shape thread_count_shape{
    .what = "a number of threads", .scalar = Form::integer, .least = 1, .most = 1'000};
constexpr Words by_words[] = {"record", "key", "partition"};
const Shape by_shape{.what = "the assignment of records to threads", .words = by_words};
constexpr Key threads_keys[] = {
    {"count", &thread_count_shape, "1", "number of worker threads"},
    {"by", &by_shape, "record",
     "record: any thread takes any record; key or partition: one thread per key or partition"},
};
const Shape threads_shape{
    .what = "threads", .scalar = Form::integer, .least = 1, .most = 1'000, .keys = threads_keys};
constexpr Key fails_keys[] = {
    {"record", &record_shape, {}, "the record that fails to process", true},
    {"until", &instant_shape, {}, "the time from which processing succeeds; default: never"},
};
const Shape fails_entry_shape{.what = "a failure", .keys = fails_keys};
const Shape fails_shape{.what = "a list of failures", .item = &fails_entry_shape};
constexpr Words on_error_words[] = {"retry", "skip", "park-key", "stop"};
constexpr Key dead_letter_keys[] = {
    {"dead-letter", &topic_name_shape, {}, "the dead-letter topic for records that fail", true},
};
const Shape on_error_shape{
    .what = "the error policy", .words = on_error_words, .keys = dead_letter_keys};
constexpr Words on_revoke_words[] = {"commit", "nothing"};
const Shape on_revoke_shape{.what = "the action on partition revocation", .words = on_revoke_words};
constexpr Words when_words[] = {"after", "before", "stored", "with-output", "auto", "never"};
const Shape when_shape{.what = "the commit mode", .words = when_words};
constexpr Words every_words[] = {"poll", "record"};
const Shape every_shape{.what = "the commit frequency",
                        .scalar = Form::integer,
                        .words = every_words,
                        .least = 1,
                        .most = 1'000'000};
constexpr Words offset_words[] = {"next", "last"};
const Shape offset_shape{.what = "the offset to commit", .words = offset_words};
constexpr Words upto_words[] = {"contiguous", "highest"};
const Shape upto_shape{.what = "the commit range", .words = upto_words};
constexpr Words on_refusal_words[] = {"ignore", "retry", "stop"};
const Shape on_refusal_shape{.what = "the policy for rejected commits", .words = on_refusal_words};
constexpr Key commit_keys[] = {
    {"when", &when_shape, "after", "when offsets are committed"},
    {"every", &every_shape, "poll",
     "commit once per poll, after each record, or after this number of records"},
    {"async", &boolean_shape, "false", "commit asynchronously, without waiting for the response"},
    {"offset", &offset_shape, "next",
     "next: the next offset to read; last: the last processed offset (an off-by-one bug)"},
    {"upto", &upto_shape, "contiguous",
     "contiguous: up to the first unfinished record; highest: past unfinished records"},
    {"rescan", &boolean_shape, "false",
     "with when: stored, process stored but unfinished records after a restart"},
    {"on.refusal", &on_refusal_shape, "ignore", "what the application does when a commit fails"},
};
const Shape commit_shape{.what = "a commit", .words = when_words, .keys = commit_keys};
constexpr Words inbox_words[] = {"none", "check-first", "insert-first"};
const Shape inbox_shape{.what = "an inbox", .words = inbox_words};
constexpr Words unique_words[] = {"id"};
const Shape unique_shape{.what = "the inbox's unique key", .words = unique_words};
constexpr Key sink_keys[] = {
    {"sqlite", &id_shape, {}, "the SQLite table that side effects are written to", true},
    {"inbox", &inbox_shape, "none", "how duplicate records are detected"},
    {"unique", &unique_shape, "id", "the inbox's unique key: the record's business ID"},
    {"ttl", &duration_shape, {}, "time after which inbox entries expire"},
};
const Shape sink_shape{.what = "a sink", .keys = sink_keys};
constexpr Key process_keys[] = {
    {"takes", &takes_shape, "0s",
     "processing time per record; in a list, the first matching entry applies"},
    {"threads",
     &threads_shape,
     {},
     "the number of worker threads, and how records are assigned to them"},
    {"fails", &fails_shape, {}, "records that fail to process"},
    {"on.error", &on_error_shape, "retry",
     "what to do when processing fails: retry, skip, {dead-letter: TOPIC}, park-key or stop"},
    {"hands.over", &boolean_shape, "false",
     "hand records to the worker threads and keep polling while they work"},
    {"on.revoke", &on_revoke_shape, "commit",
     "what to do when partitions are revoked: commit finished work, or nothing"},
    {"effect",
     &id_shape,
     {},
     "the name of a side effect that is counted per record, such as charge"},
    {"emit", &topic_name_shape, {}, "the topic that gets one record for each processed record"},
    {"commit", &commit_shape, {}, "when and how offsets are committed"},
    {"sink", &sink_shape, {}, "the database that side effects are written to"},
};
const Shape process_shape{.what = "the processing settings", .keys = process_keys};

constexpr Words profile_words[] = {"java-4.1",       "java",           "java-3.0",
                                   "librdkafka-2.0", "librdkafka-1.8", "outside"};
const Shape profile_shape{.what = "a client profile", .words = profile_words};
constexpr Words on_failure_words[] = {"alarm", "ignore", "stop", "resend"};
const Shape on_failure_shape{.what = "the policy for failed sends", .words = on_failure_words};
constexpr Words on_restart_words[] = {"next", "resend", "again"};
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
constexpr Words seek_words[] = {"beginning", "end"};
const Shape seek_shape{
    .what = "beginning, end or a time", .scalar = Form::duration, .words = seek_words};
constexpr Words write_order_words[] = {"database-first", "queue-first", "outbox"};
const Shape write_shape{.what = "the write order", .words = write_order_words};
const Shape rollback_shape{.what = "a list of records", .item = &record_shape};
constexpr Key database_keys[] = {
    {"write", &write_shape, "database-first",
     "the order of the database write and the send: database-first, queue-first or outbox"},
    {"rollback", &rollback_shape, {}, "records whose database transaction is rolled back"},
    {"relay.every", &duration_shape, "100ms",
     "with outbox, how often the relay polls for unsent records"},
};
const Shape table_shape{.what = "a database table", .keys = database_keys};
const Shape database_shape{
    .what = "a map of topics", .own_names = Form::name, .value = &table_shape};
const Shape instances_shape{
    .what = "a number of instances", .scalar = Form::integer, .least = 0, .most = 100};
constexpr Words no_quota[] = {"none"};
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
     "bytes per second that the client may produce to each broker"},
    {"consumer.byte.rate",
     &byte_rate_shape,
     {},
     "bytes per second that the client may fetch from each broker"},
    {"request.percentage",
     &percentage_shape,
     {},
     "percentage of one broker thread's time that the client's requests may use"},
};
const Shape quota_shape{.what = "a quota", .keys = quota_keys};
constexpr auto set_quota_keys = [] {
    std::array<Key, std::size(quota_keys) + 1> keys{};
    keys.front() = {"client",
                    &id_shape,
                    {},
                    "the client; if omitted, sets the default quota for clients without their own"};
    std::ranges::copy(quota_keys, keys.begin() + 1);
    return keys;
}();
constexpr Key client_keys[] = {
    {"profile", &profile_shape, "java-4.1", "the client library whose defaults and behavior apply"},
    {"instances", &instances_shape, "1",
     "number of instances; several are named NAME-1, NAME-2 and so on"},
    {"start", &duration_shape, "0s", "when the client's process starts"},
    {"quota", &quota_shape, {}, "the client's quota on each broker"},
    {"producer", &producer_shape, {}, "producer settings, by their Kafka names"},
    {"send", &send_shape, {}, "the records that the client produces"},
    {"on.failure", &on_failure_shape, "alarm",
     "what the application does when a send fails after the last retry"},
    {"on.restart", &on_restart_shape, "next", "what the application sends after a restart"},
    {"close.timeout",
     &duration_shape,
     {},
     "how long the producer waits for outstanding responses when it closes"},
    {"consumer", &consumer_shape, {}, "consumer settings, by their Kafka names"},
    {"assign", &assign_shape, {}, "the partitions to consume, assigned manually"},
    {"seek", &seek_shape, {}, "where to start consuming, regardless of committed offsets"},
    {"process", &process_shape, {}, "how the application processes consumed records"},
    {"subscribe", &subscribe_shape, {}, "the topics to consume as a member of a consumer group"},
    {"database",
     &database_shape,
     {},
     "database rows that the application writes along with its records"},
    {"transactional", &pending_shape, {}, {}, false, true},
    {"transactions", &pending_shape, {}, {}, false, true},
};
const Shape client_shape{.what = "a client", .keys = client_keys};

const Shape queue_shape{
    .what = "a number of calls", .scalar = Form::integer, .least = 0, .most = 1'000'000};
constexpr Key service_keys[] = {
    {"takes", &latency_shape, "0s",
     "time from the start of a call to its side effect and response"},
    {"rate", &rate_shape, {}, "maximum number of calls started per second; default: unlimited"},
    {"queue", &queue_shape, "100", "maximum number of waiting calls; further calls are rejected"},
    {"effect", &id_shape, {}, "the name of a side effect that is counted per record"},
};
const Shape service_shape{.what = "a service", .keys = service_keys};
const Shape services_shape{
    .what = "a map of services", .own_names = Form::id, .value = &service_shape};

constexpr Words group_words[] = {"basics",      "ordering",     "duplicates",    "loss",
                                 "durability",  "disk",         "groups",        "offsets",
                                 "idempotence", "transactions", "control-plane", "clients",
                                 "performance", "patterns"};
const Shape group_shape{.what = "a scenario group", .words = group_words};
const Shape teaches_shape{.what = "glossary terms", .scalar = Form::id, .item = &id_shape};
const Shape source_shape{.what = "a source", .scalar = Form::text, .item = &words_shape};
const Shape seed_shape{.what = "a seed", .scalar = Form::integer, .least = 0};
constexpr Words quiet_word[] = {"quiet"};
constexpr Words settle_words[] = {"all", "core", "none"};
const Shape run_until_shape{.what = "an end condition", .words = quiet_word, .names = Names::event};
const Shape settle_shape{.what = "the settle mode", .words = settle_words};
const Shape version_shape{.what = "a version", .scalar = Form::integer, .least = 0, .most = 100};
const Shape versions_shape{
    .what = "a map of APIs and versions", .names = Names::apis, .value = &version_shape};
const Shape choice_value_shape{.what = "the value of a random draw", .scalar = Form::choice};
const Shape index_shape{.what = "the index of a random draw", .scalar = Form::integer, .least = 0};
constexpr Key choice_keys[] = {
    {"stream", &words_shape, {}, "the random stream, such as link/shop/broker-1", true},
    {"index", &index_shape, {}, "the index of the draw in the stream, from 0", true},
    {"value", &choice_value_shape, {}, "the value that the draw returns", true},
};
const Shape choice_shape{.what = "a choice", .keys = choice_keys};
const Shape choices_shape{.what = "a list of choices", .item = &choice_shape};
const Shape set_shape{.what = "a map of paths and values", .names = Names::set_paths};
constexpr Key variant_keys[] = {
    {"name", &id_shape, {}, "the variant's name", true},
    {"title", &text_shape, {}, "the variant's title"},
    {"set", &set_shape, {}, "the values to change, by dotted path"},
    {"faults", &fault_list_shape, {}, "replaces the base scenario's faults"},
    {"expect", &expect_shape, {}, "replaces the base scenario's expected results"},
};
const Shape variant_shape{.what = "a variant", .keys = variant_keys};
const Shape variants_shape{.what = "a list of variants", .item = &variant_shape, .items_most = 100};

const Shape fault_model_shape{.what = "a fault model", .words = fault_model_names};
const Shape fault_models_shape{
    .what = "a fault model", .words = fault_model_names, .item = &fault_model_shape};

constexpr Key scenario_keys[] = {
    {"scenario", &id_shape, {}, "the scenario's ID, the same as the file name", true},
    {"title", &text_shape, {}, "the scenario's title", true},
    {"summary", &text_shape, {}, "a short description"},
    {"group", &group_shape, "basics", "the scenario's group in the library"},
    {"teaches", &teaches_shape, {}, "glossary terms"},
    {"source", &source_shape, {}, "references for the scenario"},
    {"seed", &seed_shape, "1", "the seed for all random choices"},
    {"duration", &duration_shape, "10min", "the maximum virtual time before the run settles"},
    {"until", &run_until_shape, "quiet",
     "quiet (the clients have finished), or an event that ends the run"},
    {"settle", &settle_shape, "all", "how faults end before the checks run"},
    {"cluster", &cluster_shape, {}, "brokers, controllers, topics, network and disks", true},
    {"clients", &client_list_shape, {}, "the producers and consumers", true},
    {"services", &services_shape, {}, "services that clients call directly, without Kafka"},
    {"faults", &fault_list_shape, {}, "the faults to inject"},
    {"fault.models", &fault_models_shape, {}, "the kinds of failure that sweep adds to each run"},
    {"expect", &expect_shape, {}, "the expected results", true},
    {"versions", &versions_shape, {}, "the highest API versions that clients may use"},
    {"choices", &choices_shape, {}, "fixed values for individual random draws"},
    {"variants", &variants_shape, {}, "variations of this scenario"},
    {"lesson", &lesson_shape, {}, "a lesson based on this scenario"},
};

}  // namespace

const Key* Shape::key(std::string_view name) const {
    for (const Key& candidate : keys)
        if (candidate.name == name) return &candidate;
    return nullptr;
}

const Shape scenario_shape{.what = "a scenario", .keys = scenario_keys};
const Shape cluster_shape{.what = "a cluster", .keys = cluster_keys};
const Shape topic_name_shape{.what = "a topic", .scalar = Form::name};
const Shape partitions_shape{
    .what = "a number of partitions", .scalar = Form::integer, .least = 1, .most = 1'000};
const Shape create_topic_shape{.what = "a new topic", .keys = create_topic_keys};
const Shape send_more_shape{.what = "records to send", .keys = send_more_keys};
const Shape set_quota_shape{.what = "a client and its quota", .keys = set_quota_keys};
const Shape client_list_shape{
    .what = "a map of clients", .own_names = Form::id, .value = &client_shape};
const Shape latency_shape{.what = "a latency", .scalar = Form::latency};
const Shape duration_shape{.what = "a duration", .scalar = Form::duration};
const Shape instant_shape{.what = "a time", .scalar = Form::instant};
const Shape integer_shape{.what = "an integer", .scalar = Form::integer};
const Shape count_shape{.what = "a count", .scalar = Form::integer, .least = 1};
const Shape boolean_shape{.what = "true or false", .scalar = Form::boolean};
const Shape id_shape{.what = "a name", .scalar = Form::id};
const Shape words_shape{.what = "a string", .scalar = Form::text};
const Shape text_shape{.what = "a string, or a map of languages",
                       .scalar = Form::text,
                       .names = Names::languages,
                       .value = &words_shape};
const Shape any_shape{.what = "a value", .scalar = Form::any};
const Shape bandwidth_shape{.what = "a bandwidth", .scalar = Form::bandwidth};
const Shape partition_shape{.what = "a partition", .scalar = Form::partition};
const Shape record_shape{.what = "a record", .scalar = Form::record};
const Shape pending_shape{.what = "something that is not modeled yet"};

}  // namespace brokerscope::sim::scenario
