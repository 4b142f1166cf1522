// The top of the file, the cluster and the clients.

#include "sim/scenario/shape.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

using Words = std::string_view;

const Shape template_shape{.what = "a text", .scalar = Form::text_with_n};
const Shape value_shape{.what = "a text or null", .scalar = Form::text_with_n, .may_be_null = true};
const Shape expression_shape{.what = "an expression", .scalar = Form::expression};
const Shape size_shape{.what = "a size", .scalar = Form::size};
const Shape rate_shape{.what = "a rate", .scalar = Form::rate};

constexpr Words disk_profiles[] = {"hdd", "ssd", "nvme", "memory", "none"};
constexpr Words off_word[] = {"off"};
const Shape disk_like_shape{.what = "a disk's profile", .words = disk_profiles};
const Shape disk_time_shape{
    .what = "a time of a disk", .scalar = Form::duration, .words = off_word};
const Shape disk_speed_shape{
    .what = "a disk's throughput", .scalar = Form::bandwidth, .words = off_word};
const Shape disk_memory_shape{.what = "memory for a disk", .scalar = Form::size, .words = off_word};
const Shape disk_share_shape{
    .what = "a share of the page cache", .scalar = Form::share, .words = off_word};
constexpr Key disk_profile_keys[] = {
    {"like", &disk_like_shape, "ssd",
     "the profile whose parts these are, where nothing is written"},
    {"latency", &disk_time_shape, {}, "of every request to the device"},
    {"seek", &disk_time_shape, {}, "of a request that does not continue the one before"},
    {"rotation", &disk_time_shape, {}, "one turn; such a request also waits for half of it"},
    {"throughput", &disk_speed_shape, {}, "of the device"},
    {"pieces", &disk_memory_shape, {}, "in which a file lies here and there; off: in one"},
    {"page.cache", &disk_memory_shape, {}, "what the machine keeps in memory; 1GiB"},
    {"read.ahead", &disk_memory_shape, {}, "at most so much more than was asked for; 128KiB"},
    {"writeback", &disk_time_shape, {}, "age at which content is written without a sync; 30s"},
    {"dirty.background", &disk_share_shape, {}, "more of the page cache is written at once; 10%"},
    {"dirty.limit", &disk_share_shape, {}, "above it writers wait; 20%"},
};
const Shape disk_profile_shape{.what = "a disk's profile",
                               .words = disk_profiles,
                               .keys = disk_profile_keys,
                               .word_key = "like"};
constexpr Words file_systems[] = {"ext4", "posix"};
const Shape file_system_shape{.what = "a file system", .words = file_systems};
constexpr Key disk_keys[] = {
    {"profile", &disk_profile_shape, "ssd",
     "hdd, ssd, nvme, memory or none, or a map of its parts"},
    {"file.system", &file_system_shape, "ext4",
     "posix: the sync of a file does not make its name durable"},
};
const Shape disk_shape{
    .what = "a disk", .words = disk_profiles, .keys = disk_keys, .word_key = "profile"};

const Shape broker_settings_shape{.what = "broker settings", .names = Names::broker_settings};
const Shape topic_settings_shape{.what = "topic settings", .names = Names::topic_settings};

constexpr Key broker_keys[] = {
    {"id", &id_shape, {}, "its name, ending in its number: broker-1", true},
    {"rack", &id_shape, {}, "where it stands"},
    {"disk", &disk_shape, {}, "its disk, where it differs from the cluster's"},
    {"config", &broker_settings_shape, {}, "settings of this broker alone"},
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

const Shape fix_shape{.what = "a fix", .scalar = Form::fix};
const Shape fixes_shape{.what = "a list of fixes", .item = &fix_shape};

constexpr Words no_cpu[] = {"none"};
constexpr Words copies_words[] = {"zero", "four"};
const Shape copies_shape{.what = "a number of copies", .words = copies_words};
constexpr Key cpu_keys[] = {
    {"per.request", &duration_shape, "50us", "processing time of a request"},
    {"per.KiB", &duration_shape, "500ns", "processing time of 1024 bytes of a request"},
    {"copies", &copies_shape, "zero", "zero: bytes go from page cache to socket; four: by copies"},
};
const Shape cpu_shape{.what = "processing times", .words = no_cpu, .keys = cpu_keys};

const Shape between_shape{
    .what = "two ends of a link", .item = &id_shape, .items_least = 2, .items_most = 2};
constexpr Key link_keys[] = {
    {"between", &between_shape, {}, "two nodes, or rack-NAME for the switch of a rack", true},
    {"latency", &latency_shape, {}, "one way; the network's where it is left out"},
    {"bandwidth", &bandwidth_shape, {}, "the network's where it is left out"},
};
const Shape link_shape{.what = "a link", .keys = link_keys};
const Shape links_shape{.what = "a list of links", .item = &link_shape};
constexpr Key network_keys[] = {
    {"latency", &latency_shape, "500us", "from one node to another, one way"},
    {"bandwidth", &bandwidth_shape, "1GB/s", "of each direction of a link"},
    {"links", &links_shape, {}, "a topology; without it every pair has a direct link"},
};
const Shape network_shape{.what = "a network", .keys = network_keys};

const Shape broker_number_shape{
    .what = "the number of a broker", .scalar = Form::integer, .least = 0, .most = 2'999};
const Shape replica_list_shape{.what = "the replicas of a partition, leader first",
                               .item = &broker_number_shape,
                               .items_least = 1,
                               .items_most = 8};
const Shape replicas_shape{.what = "a list of replicas for each partition",
                           .item = &replica_list_shape,
                           .items_least = 1,
                           .items_most = 1'000};
const Shape factor_shape{
    .what = "a number of replicas", .scalar = Form::integer, .least = 1, .most = 8};
constexpr Key topic_keys[] = {
    {"partitions", &partitions_shape, {}, "how many; 1"},
    {"replication.factor", &factor_shape, {}, "copies of each partition; 1"},
    {"replicas", &replicas_shape, {}, "explicit placement: brokers by number, leader first"},
    {"config", &topic_settings_shape, {}, "settings of this topic"},
};
constexpr std::string_view topic_words[] = {"automatic"};
const Shape topic_shape{.what = "a topic", .words = topic_words, .keys = topic_keys};
const Shape topics_shape{.what = "a map of topics", .own_names = Form::name, .value = &topic_shape};

constexpr auto create_topic_keys = [] {
    std::array<Key, std::size(topic_keys) + 1> keys{};
    keys.front() = {"topic", &topic_name_shape, {}, "its name", true};
    std::ranges::copy(topic_keys, keys.begin() + 1);
    return keys;
}();

constexpr Key cluster_keys[] = {
    {"brokers", &brokers_shape, "3", "how many, or a list with ids, racks and disks"},
    {"controllers", &controllers_shape, "1", "nodes of the controller quorum"},
    {"config", &broker_settings_shape, {}, "broker settings, by Kafka's names"},
    {"without", &fixes_shape, {}, "history: fixes of Kafka taken out"},
    {"cpu", &cpu_shape, {}, "virtual processing time"},
    {"network", &network_shape, {}, "latency, bandwidth, topology"},
    {"disk", &disk_shape, {}, "the disks of brokers and controllers"},
    {"topics", &topics_shape, {}, "topics that exist when the story begins, or are automatic"},
};

const Shape compress_shape{.what = "a ratio", .scalar = Form::integer, .least = 1, .most = 1'000};
const Shape partition_number_shape{
    .what = "the number of a partition", .scalar = Form::integer, .least = 0, .most = INT32_MAX};
const Shape record_count_shape{
    .what = "a number of records", .scalar = Form::integer, .least = 1, .most = 1'000'000'000};
const Shape calls_shape{.what = "a service, or a list of them",
                        .scalar = Form::id,
                        .item = &id_shape,
                        .items_least = 1,
                        .items_most = 100};
constexpr Key send_keys[] = {
    {"topic", &topic_name_shape, {}, "where the records go"},
    {"calls", &calls_shape, {}, "services to call instead, one after the other"},
    {"parallel", &boolean_shape, "false", "all of these services at once"},
    {"partition", &partition_number_shape, {}, "an explicit partition"},
    {"count", &record_count_shape, {}, "how many records"},
    {"every", &duration_shape, {}, "time between two records; at once where it is left out"},
    {"rate", &rate_shape, {}, "records a second, instead of every"},
    {"start", &instant_shape, {}, "when the first is sent; 0s"},
    {"from", &instant_shape, {}, "the same as start"},
    {"to", &instant_shape, {}, "nothing is sent at or after this moment"},
    {"key", &template_shape, {}, "the records' keys; {n} counts from 1"},
    {"value", &value_shape, {}, "the records' values; null: none, a tombstone"},
    {"size", &size_shape, {}, "values of that many bytes from the seed"},
    {"ratio", &compress_shape, {}, "how many times smaller they compress"},
    {"number", &expression_shape, {}, "place in the business order over all clients"},
    {"wait", &boolean_shape, "false", "each record waits for the answer to the one before"},
};
constexpr auto send_more_keys = [] {
    std::array<Key, std::size(send_keys) + 1> keys{};
    keys.front() = {"client", &id_shape, {}, "who sends", true};
    std::ranges::copy(send_keys, keys.begin() + 1);
    return keys;
}();
const Shape send_entry_shape{.what = "an entry of send", .keys = send_keys};
const Shape send_shape{.what = "an entry of send, or a list of them",
                       .item = &send_entry_shape,
                       .items_least = 1,
                       .items_most = 1'000,
                       .keys = send_keys};

constexpr Key takes_keys[] = {
    {"record", &record_shape, {}, "the record that takes this long; any where it is left out"},
    {"is", &latency_shape, {}, "how long", true},
};
const Shape takes_entry_shape{
    .what = "a time of processing", .scalar = Form::latency, .keys = takes_keys};
const Shape takes_shape{.what = "a time of processing, or a list of them",
                        .scalar = Form::latency,
                        .item = &takes_entry_shape,
                        .items_least = 1,
                        .items_most = 1'000};
const Shape thread_count_shape{
    .what = "a number of threads", .scalar = Form::integer, .least = 1, .most = 1'000};
constexpr Words by_words[] = {"record", "key", "partition"};
const Shape by_shape{.what = "how records are dealt out", .words = by_words};
constexpr Key threads_keys[] = {
    {"count", &thread_count_shape, "1", "workers"},
    {"by", &by_shape, "record", "which worker takes a record: any, one a key, one a partition"},
};
const Shape threads_shape{
    .what = "threads", .scalar = Form::integer, .least = 1, .most = 1'000, .keys = threads_keys};
constexpr Key fails_keys[] = {
    {"record", &record_shape, {}, "the record whose processing fails", true},
    {"until", &instant_shape, {}, "from when on it succeeds; never where it is left out"},
};
const Shape fails_entry_shape{.what = "a failure", .keys = fails_keys};
const Shape fails_shape{.what = "a list of failures", .item = &fails_entry_shape};
constexpr Words on_error_words[] = {"retry", "skip", "park-key", "stop"};
constexpr Key dead_letter_keys[] = {
    {"dead-letter", &topic_name_shape, {}, "the topic to which it goes instead", true},
};
const Shape on_error_shape{
    .what = "what follows a failure", .words = on_error_words, .keys = dead_letter_keys};
constexpr Words on_revoke_words[] = {"commit", "nothing"};
const Shape on_revoke_shape{.what = "what is done when partitions are taken away",
                            .words = on_revoke_words};
constexpr Words when_words[] = {"after", "before", "stored", "with-output", "auto", "never"};
const Shape when_shape{.what = "when an offset is committed", .words = when_words};
constexpr Words every_words[] = {"poll", "record"};
const Shape every_shape{.what = "how often an offset is committed",
                        .scalar = Form::integer,
                        .words = every_words,
                        .least = 1,
                        .most = 1'000'000};
constexpr Words offset_words[] = {"next", "last"};
const Shape offset_shape{.what = "which offset is committed", .words = offset_words};
constexpr Words upto_words[] = {"contiguous", "highest"};
const Shape upto_shape{.what = "how far is committed", .words = upto_words};
constexpr Key commit_keys[] = {
    {"when", &when_shape, "after", "when the group is told"},
    {"every", &every_shape, "poll", "once a poll, after each record, or after so many"},
    {"async", &boolean_shape, "false", "goes on without the answer"},
    {"offset", &offset_shape, "next", "next: the one to read next; last: off by one"},
    {"upto", &upto_shape, "contiguous", "highest: whatever is still open below"},
    {"rescan", &boolean_shape, "false", "with stored: look for unfinished work after a start"},
};
const Shape commit_shape{.what = "a commit", .words = when_words, .keys = commit_keys};
constexpr Words inbox_words[] = {"none", "check-first", "insert-first"};
const Shape inbox_shape{.what = "an inbox", .words = inbox_words};
constexpr Words unique_words[] = {"id"};
const Shape unique_shape{.what = "what is unique in an inbox", .words = unique_words};
constexpr Key sink_keys[] = {
    {"sqlite", &id_shape, {}, "the table into which effects are written", true},
    {"inbox", &inbox_shape, "none", "how a record that comes again is recognised"},
    {"unique", &unique_shape, "id", "by the business record"},
    {"ttl", &duration_shape, {}, "the inbox forgets after that"},
};
const Shape sink_shape{.what = "a sink", .keys = sink_keys};
constexpr Key process_keys[] = {
    {"takes", &takes_shape, "0s", "how long a record takes; the first entry that fits it"},
    {"threads", &threads_shape, {}, "how many workers, and who takes what"},
    {"fails", &fails_shape, {}, "records whose processing fails"},
    {"on.error", &on_error_shape, "retry",
     "after a failure: retry, skip, {dead-letter: TOPIC}, park-key or stop"},
    {"hands.over", &boolean_shape, "false", "to its workers, and polls on while they work"},
    {"on.revoke", &on_revoke_shape, "commit",
     "when partitions are taken away: commit what is done, or nothing"},
    {"effect", &id_shape, {}, "a side effect counted per record, e.g. charge"},
    {"commit", &commit_shape, {}, "when its group is told how far it is"},
    {"sink", &sink_shape, {}, "the database into which it writes its effects"},
};
const Shape process_shape{.what = "processing", .keys = process_keys};

constexpr Words profile_words[] = {"java-4.1", "java-3.0", "librdkafka-2.0", "librdkafka-1.8",
                                   "outside"};
const Shape profile_shape{.what = "a client's profile", .words = profile_words};
constexpr Words on_failure_words[] = {"alarm", "ignore", "stop", "resend"};
const Shape on_failure_shape{.what = "what follows a record given up", .words = on_failure_words};
constexpr Words on_restart_words[] = {"next", "resend", "again"};
const Shape on_restart_shape{.what = "what follows a restart", .words = on_restart_words};
const Shape producer_shape{.what = "producer settings", .names = Names::producer_settings};
const Shape consumer_shape{.what = "consumer settings", .names = Names::consumer_settings};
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
    .what = "beginning, end or a moment", .scalar = Form::duration, .words = seek_words};
constexpr Words write_words[] = {"database-first", "queue-first", "outbox"};
const Shape write_shape{.what = "what is written first", .words = write_words};
const Shape rollback_shape{.what = "a list of records", .item = &record_shape};
constexpr Key database_keys[] = {
    {"write", &write_shape, "database-first", "database-first, queue-first or outbox"},
    {"rollback", &rollback_shape, {}, "records whose row is undone"},
    {"relay.every", &duration_shape, "100ms", "outbox: how often it looks for unsent messages"},
};
const Shape table_shape{.what = "a table of orders", .keys = database_keys};
const Shape database_shape{
    .what = "a map of topics", .own_names = Form::name, .value = &table_shape};
const Shape instances_shape{
    .what = "a number of instances", .scalar = Form::integer, .least = 0, .most = 100};
constexpr Words no_quota[] = {"none"};
const Shape byte_rate_shape{.what = "bytes a second", .scalar = Form::bandwidth, .words = no_quota};
const Shape percentage_shape{.what = "a percentage, without its sign",
                             .scalar = Form::integer,
                             .words = no_quota,
                             .least = 1,
                             .most = 100'000};
constexpr Key quota_keys[] = {
    {"producer.byte.rate", &byte_rate_shape, {}, "what it may send to each broker"},
    {"consumer.byte.rate", &byte_rate_shape, {}, "what it may read from each broker"},
    {"request.percentage", &percentage_shape, {}, "its share of the time of a broker's thread"},
};
const Shape quota_shape{.what = "a quota", .keys = quota_keys};
constexpr auto set_quota_keys = [] {
    std::array<Key, std::size(quota_keys) + 1> keys{};
    keys.front() = {"client", &id_shape, {}, "whose; all that have none of their own if left out"};
    std::ranges::copy(quota_keys, keys.begin() + 1);
    return keys;
}();
constexpr Key client_keys[] = {
    {"profile", &profile_shape, "java-4.1", "whose defaults and behaviour it has"},
    {"instances", &instances_shape, "1", "more than one: NAME-1, NAME-2 …"},
    {"start", &duration_shape, "0s", "when its process starts"},
    {"quota", &quota_shape, {}, "how much of each broker it may have"},
    {"producer", &producer_shape, {}, "producer settings, by Kafka's names"},
    {"send", &send_shape, {}, "what it sends"},
    {"on.failure", &on_failure_shape, "alarm", "after the last retry"},
    {"on.restart", &on_restart_shape, "next", "what its next life begins with"},
    {"close.timeout", &duration_shape, {}, "how long its producer waits for answers on closing"},
    {"consumer", &consumer_shape, {}, "consumer settings, by Kafka's names"},
    {"assign", &assign_shape, {}, "the partitions that it reads"},
    {"seek", &seek_shape, {}, "where it begins, whatever its group has committed"},
    {"process", &process_shape, {}, "what it does with what it reads"},
    {"subscribe", &subscribe_shape, {}, "the topics that its group shares out"},
    {"database", &database_shape, {}, "rows that it writes beside its records"},
    {"transactional", &pending_shape, {}, {}, false, true},
    {"transactions", &pending_shape, {}, {}, false, true},
};
const Shape client_shape{.what = "a client", .keys = client_keys};

const Shape queue_shape{
    .what = "a number of calls", .scalar = Form::integer, .least = 0, .most = 1'000'000};
constexpr Key service_keys[] = {
    {"takes", &latency_shape, "0s", "from the beginning of a call to its effect and answer"},
    {"rate", &rate_shape, {}, "calls that it begins a second; as many as come where left out"},
    {"queue", &queue_shape, "100", "calls that may wait; more are refused"},
    {"effect", &id_shape, {}, "a side effect counted per record"},
};
const Shape service_shape{.what = "a service", .keys = service_keys};
const Shape services_shape{
    .what = "a map of services", .own_names = Form::id, .value = &service_shape};

constexpr Words group_words[] = {"basics",      "ordering",     "duplicates",    "loss",
                                 "durability",  "disk",         "groups",        "offsets",
                                 "idempotence", "transactions", "control-plane", "clients",
                                 "performance", "patterns"};
const Shape group_shape{.what = "a group of scenarios", .words = group_words};
const Shape teaches_shape{.what = "words of the glossary", .scalar = Form::id, .item = &id_shape};
const Shape source_shape{.what = "a source", .scalar = Form::text, .item = &words_shape};
const Shape seed_shape{.what = "a seed", .scalar = Form::integer, .least = 0};
constexpr Words quiet_word[] = {"quiet"};
constexpr Words settle_words[] = {"all", "core", "none"};
const Shape run_until_shape{.what = "an end", .words = quiet_word, .names = Names::event};
const Shape settle_shape{.what = "how the run ends", .words = settle_words};
const Shape version_shape{.what = "a version", .scalar = Form::integer, .least = 0, .most = 100};
const Shape versions_shape{
    .what = "a map of requests and versions", .names = Names::apis, .value = &version_shape};
const Shape choice_value_shape{.what = "the value of a draw", .scalar = Form::choice};
const Shape index_shape{.what = "the number of a draw", .scalar = Form::integer, .least = 0};
constexpr Key choice_keys[] = {
    {"stream", &words_shape, {}, "the stream of draws: link/shop/broker-1", true},
    {"index", &index_shape, {}, "which draw, from 0", true},
    {"value", &choice_value_shape, {}, "what it gives", true},
};
const Shape choice_shape{.what = "a choice", .keys = choice_keys};
const Shape choices_shape{.what = "a list of choices", .item = &choice_shape};
const Shape set_shape{.what = "a map of paths and values", .names = Names::set_paths};
constexpr Key variant_keys[] = {
    {"name", &id_shape, {}, "its name", true},
    {"title", &text_shape, {}, "for people"},
    {"set", &set_shape, {}, "what is different, by dotted path"},
    {"faults", &fault_list_shape, {}, "instead of the story's"},
    {"expect", &expect_shape, {}, "instead of the story's"},
};
const Shape variant_shape{.what = "a variant", .keys = variant_keys};
const Shape variants_shape{.what = "a list of variants", .item = &variant_shape, .items_most = 100};

constexpr Key scenario_keys[] = {
    {"scenario", &id_shape, {}, "its id, the same as the file's name", true},
    {"title", &text_shape, {}, "for people", true},
    {"summary", &text_shape, {}, "for people"},
    {"group", &group_shape, "basics", "where it stands in the library"},
    {"teaches", &teaches_shape, {}, "words of the glossary"},
    {"source", &source_shape, {}, "where the story comes from"},
    {"seed", &seed_shape, "1", "of all that is left to chance"},
    {"duration", &duration_shape, "10min", "a bound of virtual time"},
    {"until", &run_until_shape, "quiet", "quiet, or an event that ends the run"},
    {"settle", &settle_shape, "all", "how the run ends"},
    {"cluster", &cluster_shape, {}, "brokers, controllers, topics, network, disks", true},
    {"clients", &client_list_shape, {}, "who uses the cluster", true},
    {"services", &services_shape, {}, "nodes that clients call directly, without a queue"},
    {"faults", &fault_list_shape, {}, "what goes wrong"},
    {"expect", &expect_shape, {}, "what must come out", true},
    {"versions", &versions_shape, {}, "the highest versions that clients may use"},
    {"choices", &choices_shape, {}, "single draws that are not left to chance"},
    {"variants", &variants_shape, {}, "the same story with something changed"},
    {"lesson", &lesson_shape, {}, "what a person is asked and shown"},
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
const Shape instant_shape{.what = "a moment", .scalar = Form::instant};
const Shape integer_shape{.what = "a whole number", .scalar = Form::integer};
const Shape count_shape{.what = "a count", .scalar = Form::integer, .least = 1};
const Shape boolean_shape{.what = "true or false", .scalar = Form::boolean};
const Shape id_shape{.what = "a name", .scalar = Form::id};
const Shape words_shape{.what = "a text", .scalar = Form::text};
const Shape text_shape{.what = "a text, or a map of languages",
                       .scalar = Form::text,
                       .names = Names::languages,
                       .value = &words_shape};
const Shape any_shape{.what = "a value", .scalar = Form::any};
const Shape bandwidth_shape{.what = "a bandwidth", .scalar = Form::bandwidth};
const Shape partition_shape{.what = "a partition", .scalar = Form::partition};
const Shape record_shape{.what = "a record", .scalar = Form::record};
const Shape pending_shape{.what = "something not modelled yet"};

}  // namespace brokerscope::sim::scenario
